# Runs the project's one check on every change. The script installs what the tests need.
name: check

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: check-${{ github.ref }}
  cancel-in-progress: true

jobs:
  check:
    runs-on: ubuntu-24.04
    # Debian 12 with the compiler that `rust-version` names.
    container:
      image: rust:1.100-bookworm
      options: --init
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          node-version-file: crates/portal/browser/package.json
      - uses: actions/cache@v4
        with:
          path: |
            ~/.cache/quorate-ci
            /usr/local/cargo/registry
          key: check-${{ hashFiles('Cargo.lock', 'Cargo.toml', '.ci/*') }}
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: rustup component add clippy rustfmt
      - run: .ci/run
