# Follows docs/start/quickstart.md word for word, with the real Docker and kind, and without root.
name: Quickstart

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: quickstart-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  kind:
    strategy:
      fail-fast: false
      matrix:
        runner: [ubuntu-24.04, ubuntu-24.04-arm]
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 60
    steps:
    - uses: actions/checkout@v5
      with:
        persist-credentials: false
    - uses: actions/setup-python@v6
      with:
        python-version-file: .python-version
    - uses: azure/setup-helm@v4
    - uses: helm/kind-action@v1
      with:
        install_only: true
        version: v0.32.0
        kubectl_version: v1.36.1
    - run: testing/quickstart/on-kind
