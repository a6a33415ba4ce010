# Started by hand. docs/develop/releasing.md describes the steps before and after it.
name: Release

on:
  workflow_dispatch:
    inputs:
      push:
        description: Also push images and chart to this repository's owner on GitHub's container registry
        type: boolean
        default: false

permissions:
  contents: read

concurrency:
  group: release

jobs:
  test:
    uses: ./.github/workflows/ci.yml

  suites:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    outputs:
      names: ${{ steps.list.outputs.names }}
    steps:
    - uses: actions/checkout@v5
      with:
        persist-credentials: false
    - id: list
      shell: bash
      run: ./fusebox test --release --list | grep -v ^build- | jq -Rnr '"names=\([inputs | split(" ")[0]])"' >>"$GITHUB_OUTPUT"

  # Together the suites take hours, so each gets a machine.
  long-test:
    needs: [test, suites]
    strategy:
      fail-fast: false
      matrix:
        suite: ${{ fromJSON(needs.suites.outputs.names) }}
    uses: ./.github/workflows/ci.yml
    with:
      suite: ${{ matrix.suite }}

  release:
    needs: long-test
    runs-on: ubuntu-24.04
    # The images for the second architecture are built from Debian's packages.
    container: debian:13
    timeout-minutes: 120
    permissions:
      contents: read
      packages: write
    steps:
    - name: Install what the actions and the build need
      run: |
        apt-get update -q
        apt-get install -q -y --no-install-recommends ca-certificates git openssl skopeo
    - uses: actions/checkout@v5
      with:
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
    - uses: actions/setup-go@v6
      with:
        go-version-file: run/go.mod
        cache: false
    - uses: azure/setup-helm@v4
    - name: Log in to the registry
      if: inputs.push
      shell: bash
      env:
        TOKEN: ${{ github.token }}
      run: |
        skopeo login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$TOKEN"
        helm registry login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<<"$TOKEN"
        echo "REGISTRY=ghcr.io/${GITHUB_REPOSITORY_OWNER,,}" >>"$GITHUB_ENV"
    - name: Build the release
      id: build
      shell: bash
      run: |
        ./fusebox release --install --multi-arch ${REGISTRY:+--registry "$REGISTRY"} | tee -a "$GITHUB_STEP_SUMMARY"
        echo "version=$(tools/version)" >>"$GITHUB_OUTPUT"
    - uses: actions/upload-artifact@v4
      with:
        name: fusebox-${{ steps.build.outputs.version }}
        path: target/release/${{ steps.build.outputs.version }}
        if-no-files-found: error
