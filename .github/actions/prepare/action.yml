name: prepare
description: Gives an Ubuntu runner the JDK, the tools of the tests, and user namespaces for private networks.
runs:
  using: composite
  steps:
    - uses: actions/setup-java@v6
      with: {distribution: temurin, java-version: 25}
    - shell: bash
      run: |
        sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
        .ci/install-tools
        echo "PYTHONPATH=$PWD/.cache/python" >>"$GITHUB_ENV"
