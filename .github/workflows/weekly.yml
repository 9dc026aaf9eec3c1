name: weekly
on:
  schedule: [{cron: "43 4 * * 0"}]
  workflow_dispatch:
permissions: {contents: read}

jobs:
  real-bugs: # the hunts must go on finding them; docs/results/benchmark.md explains the minimum
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/prepare
      - name: Put the releases on the PATH
        run: |
          mkdir ~/bin && echo ~/bin >>"$GITHUB_PATH"
          go build -C docs/examples/badger -o ~/bin/badger-engine-4.9.6
          for v in 3.5.1 3.5.5 3.5.33; do
            curl -fsSL "https://github.com/etcd-io/etcd/releases/download/v$v/etcd-v$v-linux-amd64.tar.gz" |
              tar -xzO "etcd-v$v-linux-amd64/etcd" >~/bin/etcd-$v
            chmod +x ~/bin/etcd-$v
          done
      - run: ./jbang tests/tools/find_bugs.java --subset --seeds 3 --min 6 | tee -a "$GITHUB_STEP_SUMMARY"
        shell: bash
      - uses: actions/upload-artifact@v7
        if: always()
        with: {name: benchmark, path: "runs/benchmark\n!**/latest\n!**/data\n!**/finding*.zip"}
