# This workflow has not run on GitHub yet; scripts/lint only checks it with actionlint.
name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

env:
  ARKEEPER_TEST_EXPECTED_SKIPS: .ci/expected-skips

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  # The README promises that these tests need neither root nor the git history.
  without-root:
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@11bd71901bbe5b1630ceea73d27597364c9af683 # v4.2.2
        with: {persist-credentials: false}
      - uses: actions/setup-java@dded0888837ed1f317902acf8a20df0ad188d165 # v5.0.0
        with: {distribution: temurin, java-version: "25", cache: maven}
      - run: scripts/fetch-maven "$RUNNER_TEMP" >>"$GITHUB_PATH"
      - run: .ci/beside-ensemble make test

  # It needs Debian 12, and root for namespaces, mounts and containers.
  all:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    container:
      image: debian:12
      options: --privileged --cgroupns=host --init
      # An overlay cannot keep its changes in the container's own overlay.
      volumes: [/tmp, /var/lib/arkeeper-cluster]
    steps:
      - name: Install what the container lacks
        run: |
          apt-get update -qq
          apt-get install -y -qq --no-install-recommends bzip2 ca-certificates curl git make maven openssl procps xz-utils
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@11bd71901bbe5b1630ceea73d27597364c9af683 # v4.2.2
        with: {persist-credentials: false, fetch-depth: 0} # the tests of upgrades build the last release
      - uses: actions/setup-java@dded0888837ed1f317902acf8a20df0ad188d165 # v5.0.0
        with: {distribution: temurin, java-version: "25"}
      - run: scripts/fetch-maven "$RUNNER_TEMP" >>"$GITHUB_PATH"
      - uses: actions/setup-node@49933ea5288caeca8642d1e84afbd3f7d6820020 # v4.4.0
        with: {node-version: "26"}
      - uses: mamba-org/setup-micromamba@f457c30a868e4760d3a6fcea5f25dc655b8edf39 # v3
        with: {init-shell: none}
      - run: .ci/run
