name: CI

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:

permissions:
  contents: read

concurrency:
  group: ci-${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
    - uses: actions/checkout@v5
      with:
        # The compatibility tests build earlier releases from the history.
        fetch-depth: 0
        persist-credentials: false
    - uses: actions/setup-java@v5
      with:
        distribution: temurin
        java-version: "25"
    - uses: actions/setup-go@v6
      with:
        go-version-file: run/go.mod
        cache: false
    - name: Run all tests
      # The embedded cluster needs root, and git refuses root a checkout that another user owns.
      run: |
        sudo git config --system --add safe.directory "$GITHUB_WORKSPACE"
        sudo env "PATH=$PATH" "JAVA_HOME=$JAVA_HOME" .ci/run
