# On each push and pull request: the shards of `.ci/run` on Debian, and `npm test` on macOS.
# Each night or on request: the shards of `npm run test:full`, and an audit of the runtime dependencies.
name: test

on:
  push:
  pull_request:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  debian:
    if: github.event_name == 'push' || github.event_name == 'pull_request'
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4]
    container:
      image: node:26-bookworm
      # The test bed needs root and namespaces. Its overlay file systems cannot be written to the container's own overlay, hence the volume.
      options: --privileged --init --volume /tmp
    steps:
      - uses: actions/checkout@v5
        with:
          # Tests build earlier releases from the history.
          fetch-depth: 0
      # The runner's user owns the clone, so git would refuse it to root.
      - run: git config --global --add safe.directory '*'
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - run: .ci/run --shard ${{ matrix.shard }}/4

  macos:
    if: github.event_name == 'push' || github.event_name == 'pull_request'
    runs-on: macos-15
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with:
          node-version: 26
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - run: npm test

  audit:
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    steps:
      - uses: actions/checkout@v5
      - run: npm audit --omit=dev

  full:
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12]
    container:
      image: node:26-bookworm
      options: --privileged --init --volume /tmp
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0
      - run: git config --global --add safe.directory '*'
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      # For MySQL and MinIO, without which their tests are skipped.
      - uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
          micromamba-binary-path: /usr/local/bin/micromamba
      # The suites for both Kafka generations alternate between them. A run on request has both.
      - if: github.event_name == 'schedule'
        run: |
          if [ $(($(date +%s) / 86400 % 2)) = 0 ]; then generation=0.8; else generation=4; fi
          echo "FAMS_OPS_TEST_GENERATION=$generation" >>"$GITHUB_ENV"
      - run: .ci/run --shard ${{ matrix.shard }}/${{ strategy.job-total }}
        env:
          FAMS_OPS_FULL: '1'
