# The two test commands of the README, and all suites each night.
#
# This workflow has never run on GitHub. It passes actionlint, but a hosted runner's disk, kernel or time limit may need changes.
name: Test

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  quick:
    name: Quick tests
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    env:
      CARGO_INCREMENTAL: "0"
      CARGO_PROFILE_TEST_DEBUG: "false"
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - name: Install the toolchain of rust-toolchain.toml
        run: rustup toolchain install
      - run: cargo test --workspace --locked

  check:
    name: Check
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    container:
      # Debian 12 with rustup and git, as root.
      image: rust:bookworm
      # The rig creates namespaces and mounts, and its daemons need a process that reaps them. Chromium needs the shared memory.
      options: --privileged --init --shm-size 2g
    env:
      XDG_CACHE_HOME: /var/cache
    steps:
      - uses: actions/checkout@v7
        with:
          # The upgrade test builds the previous release from the history.
          fetch-depth: 0
          persist-credentials: false
      - name: Let git read the clone, which belongs to the runner's user
        run: git config --system --add safe.directory "$GITHUB_WORKSPACE"
      - name: Install the toolchain of rust-toolchain.toml
        run: rustup toolchain install
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - name: Cache the previous release's program
        uses: actions/cache@v6
        with:
          path: ${{ env.XDG_CACHE_HOME }}/passquorum
          key: previous-release-bookworm-${{ runner.arch }}-${{ hashFiles('ops/previous-release') }}
      - run: .ci/run ${{ github.event_name == 'schedule' && '--all' || '' }}
