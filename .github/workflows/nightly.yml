name: nightly
on:
  schedule: [{cron: "17 3 * * *"}]
  workflow_dispatch:
permissions: {contents: read}

jobs:
  everything: # all tests, the linter on all files, and all cases, of which .ci/run takes a part
    uses: ./.github/workflows/ci.yml

  load: # light, and judged: ten manifests a second for a minute, and the cases under load
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/prepare
      - run: ./jbang load_test.java --qps 10 --duration 60 --json load-test.json
      - run: ./jbang run_all.java --tags load
        if: always()
      - uses: actions/upload-artifact@v7
        if: always()
        with: {name: load, path: "load-test.json\nruns\n!runs/latest\n!runs/**/data\n!**/finding*.zip"}

  integration: # pipelines whose parts are killed
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/prepare
      - run: INTEGRATION_TESTS=1 ./jbang run_all.java --system fetchbox --jobs 2
      - uses: actions/upload-artifact@v7
        if: failure() || cancelled() # a job that times out is cancelled
        with: {name: runs-integration, path: "runs\n!runs/latest\n!runs/**/data\n!**/finding*.zip"}

  other-machines: # the three ways to use the collection; what such a machine lacks is skipped
    strategy:
      fail-fast: false
      matrix:
        machine: [macos-latest, ubuntu-24.04-arm]
        shard: [1, 2, 3]
    runs-on: ${{ matrix.machine }}
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with: {distribution: temurin, java-version: 25}
      - run: /bin/bash -n jbang
      - run: ./jbang run_all.java doctor
      - run: ./jbang cases/013_s3_gateway_basic.java
      - run: ./jbang run_all.java new --from 078 my_case && ./jbang cases/my_case.java && rm cases/my_case.java
      - run: ./jbang run_all.java --shard ${{ matrix.shard }}/3 --min 10
      - uses: actions/upload-artifact@v7
        if: failure() || cancelled() # a job that times out is cancelled
        with: {name: "runs-${{ matrix.machine }}-${{ matrix.shard }}", path: "runs\n!runs/latest\n!runs/**/data\n!**/finding*.zip"}

  slow: # cases that no push waits for: behind a gate, or on more nodes than usual
    runs-on: ubuntu-24.04
    timeout-minutes: ${{ matrix.minutes }} # more than the deadlines of the cases together, so that a case ends before its job
    strategy:
      fail-fast: false
      matrix:
        include:
          - {system: object-store, minutes: 40, cases: 38-43 --slow --include-rfc0008 --min 6}
          - {system: log, minutes: 180, cases: "107,108,119,120,129,133 --slow --max-nodes 7 --min 6"}
          - {system: key-value, minutes: 125, cases: "220,221,229,230 --slow --min 4"}
          - {system: pipeline, minutes: 75, cases: 323 --slow --min 1}
          - {system: crash-points, minutes: 190, cases: "239,242,519 --slow --min 3"}
          - {system: random-searches, minutes: 140, cases: "144,436,438,510,535,558,717,767,802 --min 9"}
          - {system: s3-sizes, minutes: 70, cases: 433 --slow --min 1}
          - {system: highest-rate, minutes: 25, cases: 605 --find-max --min 1}
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/prepare
      - run: ./jbang run_all.java ${{ matrix.cases }} --jobs 1
      - uses: actions/upload-artifact@v7
        if: failure() || cancelled() # a job that times out is cancelled
        with: {name: "runs-${{ matrix.system }}", path: "runs\n!runs/latest\n!runs/**/data\n!**/finding*.zip"}

  self-checks:
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    strategy:
      fail-fast: false
      matrix:
        include:
          - {name: last-release, command: tests/released_cases.sh}
          - {name: benchmarks, command: ./jbang run_tests.java benchmark --jobs 1}
          - {name: nightly-tests, command: .ci/install-tools erlang-base libssl-dev ruby && ./jbang run_tests.java nightly --jobs 1}
          - {name: defects, command: "./jbang run_tests.java --defects --kills-only --part $((GITHUB_RUN_NUMBER % 14 + 1))/14"}
    steps:
      - uses: actions/checkout@v7
        with: {fetch-depth: 0} # the released cases come from the history
      - uses: ./.github/actions/prepare
      - run: ${{ matrix.command }}
      - uses: actions/upload-artifact@v7
        if: failure() || cancelled() # a job that times out is cancelled
        with:
          name: "runs-${{ matrix.name }}"
          path: "runs\n.cache/released/runs\n!**/latest\n!**/data\n!**/finding*.zip"
          include-hidden-files: true
