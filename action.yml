name: Casebook
description: Hunts for bugs in a server, or runs chosen cases, and uploads the report.
inputs:
  driver:
    description: The driver file, in Java or YAML.
  minutes:
    description: How long a hunt runs. One minute by default.
  cases:
    description: Numbers, ranges or case files, separated by spaces. Without it, the driver's hunt runs.
  binary:
    description: The server's program.
  options:
    description: Further options of the runner, separated by spaces.
  min:
    description: The run fails if fewer cases than this are checked. Without it, a skip of a named case or of all cases fails.
  artifact:
    description: The name of the artifact with the report. It must be unique in the workflow run.
    default: casebook-report
runs:
  using: composite
  steps:
    - uses: actions/setup-java@v6
      id: jdk
      with: # the job keeps its own JDK and Maven settings
        distribution: temurin
        java-version: 25
        set-default: false
        overwrite-settings: false
        settings-path: ${{ runner.temp }}/casebook-maven
        show-download-progress: true # or it sets MAVEN_ARGS
        problem-matcher: false
    # Forks can read a cache. So it gets only Casebook's own libraries, and is saved before any of the job's are resolved.
    - id: libraries
      shell: bash
      run: echo "key=casebook-libraries-$(cat "$GITHUB_ACTION_PATH"/{jbang,lib/Casebook.java} | sha256sum | cut -c1-32)" >>"$GITHUB_OUTPUT"
    - uses: actions/cache/restore@v6
      id: restored
      with:
        path: ${{ runner.temp }}/casebook-libraries
        key: ${{ steps.libraries.outputs.key }}
    - id: fetch
      if: steps.restored.outputs.cache-hit != 'true'
      shell: bash
      env:
        JAVA_HOME: ${{ steps.jdk.outputs.path }}
        JBANG_REPO: ${{ runner.temp }}/casebook-libraries
        MAVEN_OPTS: -Dmaven.repo.local=${{ runner.temp }}/casebook-libraries
      run: '"$GITHUB_ACTION_PATH/jbang" "$GITHUB_ACTION_PATH/run_all.java" --version'
    - uses: actions/cache/save@v6
      if: steps.restored.outputs.cache-hit != 'true'
      with:
        path: ${{ runner.temp }}/casebook-libraries
        key: ${{ steps.libraries.outputs.key }}
    - shell: bash
      run: mkdir -p ~/.m2/repository && cp -R --update "$RUNNER_TEMP/casebook-libraries/." ~/.m2/repository
    - shell: bash
      env:
        JAVA_HOME: ${{ steps.jdk.outputs.path }}
        CASEBOOK_HOME: ${{ github.action_path }}
        DRIVER: ${{ inputs.driver }}
        MINUTES: ${{ inputs.minutes }}
        CASES: ${{ inputs.cases }}
        BINARY: ${{ inputs.binary }}
        OPTIONS: ${{ inputs.options }}
        MIN: ${{ inputs.min }}
      run: |
        [ -n "$DRIVER$CASES" ] || { echo "::error::give the input driver or cases"; exit 2; }
        read -r -d '' -a words <<<"${CASES:-hunt} $OPTIONS" || true
        CASEBOOK_FOLDER=$PWD exec "$CASEBOOK_HOME/jbang" "$CASEBOOK_HOME/run_all.java" "${words[@]}" ${MIN:+--min "$MIN"} \
          ${DRIVER:+--driver "$DRIVER"} ${MINUTES:+--minutes "$MINUTES"} ${BINARY:+--binary "$BINARY"}
    - id: foreign # another tool may use runs/, too
      if: always()
      shell: bash
      run: |
        {
          echo "excluded<<END"
          for run in runs/*; do [ -f "$run/.casebook-run" ] || echo "!$run"; done
          echo END
        } >>"$GITHUB_OUTPUT"
    - uses: actions/upload-artifact@v7
      if: always() && steps.foreign.outcome == 'success'
      with:
        name: ${{ inputs.artifact }}
        path: "runs\n!runs/latest\n!runs/**/data\n!runs/**/finding*.zip\n${{ steps.foreign.outputs.excluded }}" # the servers' own files may hold secrets
