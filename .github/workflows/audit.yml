# Looks up the locked dependencies in the public lists of vulnerabilities. It is apart from ci.yml, because a new
# advisory is no fault of the commit that happens to be tested.
name: Audit

on:
  schedule:
    - cron: '17 4 * * 1'
  pull_request:
    paths: [Cargo.lock, www/package-lock.json]
  workflow_dispatch:

permissions:
  contents: read

jobs:
  audit:
    runs-on: ubuntu-latest
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version-file: .nvmrc
      - run: npm --prefix www audit --package-lock-only
      - if: '!cancelled()'
        run: cargo install --locked cargo-audit && cargo audit
