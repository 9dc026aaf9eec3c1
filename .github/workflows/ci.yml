name: ci
on: [push, pull_request, workflow_call]
permissions: {contents: read}
concurrency:
  group: ci-${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true

# Each job has a cache of its own: one that was written once stays as it is (github.com/actions/cache).
jobs:
  tests: # the linter is one of them
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
        with: {fetch-depth: 0} # the released API comes from the history
      - uses: ./.github/actions/prepare
      - uses: actions/cache@v6
        with: {path: "~/.m2/repository\n~/.jbang\n~/.cache/jbang-boot\n.cache/rust-client", key: "tests-${{ hashFiles('jbang', 'lib/Casebook.java', 'run_tests.java', 'reference/*.java', 'servers/*.java', 'drivers/**/*.java') }}"}
      - run: ./jbang run_tests.java

  cases:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    strategy:
      fail-fast: false
      matrix: {shard: [1, 2, 3]}
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/prepare
      - uses: actions/cache@v6
        with: {path: "~/.m2/repository\n~/.jbang\n~/.cache/jbang-boot", key: "cases-${{ matrix.shard }}-${{ hashFiles('jbang', 'lib/Casebook.java', 'run_tests.java', 'reference/*.java', 'servers/*.java', 'drivers/**/*.java') }}"}
      - run: ./jbang run_all.java --shard ${{ matrix.shard }}/3 --min 10
      - uses: actions/upload-artifact@v7
        if: failure() || cancelled() # a job that times out is cancelled
        with: {name: "runs-${{ matrix.shard }}", path: "runs\n!runs/latest\n!runs/**/data\n!**/finding*.zip"} # data have names that an upload refuses

  machines: # imitations of what users have
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/prepare
      - run: for machine in laptop ubuntu container macos; do .ci/machines/check $machine; done

  action:
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v7
      - run: go run github.com/rhysd/actionlint/cmd/actionlint@v1.7.7
      - uses: ./
        with: {driver: drivers/ApacheZooKeeper.java, minutes: "0.5"}
