name: CI

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:
    inputs:
      suite:
        description: A suite of ./fusebox test --release, to run in place of the usual tests
        type: string
        default: ""

permissions:
  contents: read

concurrency:
  group: ci-${{ github.workflow }}-${{ github.ref }}-${{ inputs.suite }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: ${{ inputs.suite && 300 || 120 }}
    steps:
    - uses: actions/checkout@v5
      with:
        # The compatibility tests build the last release from the history.
        fetch-depth: 0
        persist-credentials: false
    - uses: actions/setup-java@v5
      with:
        distribution: temurin
        java-version: "25"
    - uses: stCarolas/setup-maven@v5
      with:
        maven-version: 3.10.3
    - uses: actions/setup-python@v6
      with:
        python-version-file: .python-version
    - uses: actions/setup-node@v5
      with:
        node-version-file: plugin/page/package.json
    - uses: actions/setup-go@v6
      with:
        go-version-file: run/go.mod
        cache: false
    - uses: actions/cache@v4
      with:
        path: |
          ~/.cache/fusebox/cluster
          ~/.cache/fusebox/controllers
          ~/.cache/fusebox/releases
        key: cluster-${{ hashFiles('testing/cluster/build/**', 'testing/cluster/controllers/**', 'testing/cluster/embedded/**', 'testing/compat/releases.tsv') }}
    - name: Run the tests
      env:
        SUITE: ${{ inputs.suite }}
      # The embedded cluster needs root, and git refuses root a checkout that another user owns.
      run: |
        sudo git config --system --add safe.directory "$GITHUB_WORKSPACE"
        if [ -n "$SUITE" ]; then set -- ./fusebox test --release --install "$SUITE"; else set -- .ci/run; fi
        sudo env CI=true "PATH=$PATH" "JAVA_HOME=$JAVA_HOME" "XDG_CACHE_HOME=$HOME/.cache" "$@"
    - uses: actions/upload-artifact@v4
      if: failure()
      with:
        name: reports-${{ inputs.suite || 'ci' }}
        path: |
          target/test-reports
          target/jobs/**/*.log
