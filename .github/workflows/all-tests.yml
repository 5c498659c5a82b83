# All groups of `--all`, and the other systems, in jobs that run side by side. Those of the page test one build, the
# artifact `page`; release.yml calls this workflow, and publishes that artifact.
name: All tests

on:
  workflow_call:
  workflow_dispatch:

permissions:
  contents: read

env:
  KVRAFT_REPOSITORY: ${{ github.server_url }}/${{ github.repository }}
  KVRAFT_SITE: ${{ vars.KVRAFT_SITE }} # only for a custom domain
  KVRAFT_SEED_FACTOR: 10 # as with --all

jobs:
  build:
    runs-on: ubuntu-latest
    timeout-minutes: 45
    outputs:
      release: ${{ steps.release.outputs.name }}
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: ./.github/actions/prepare
        with: { job: build }
      - name: The guides name this release, which is the version of the page, or else the newest one
        id: release
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          if [ "$GITHUB_REF_TYPE" = tag ]; then
            name=$GITHUB_REF_NAME
            test "$name" = "v$(node -p "require('./www/package.json').version")"
          else
            name=$(gh release list --json tagName,isLatest --jq '.[] | select(.isLatest) | .tagName')
          fi
          echo "name=$name" >> "$GITHUB_OUTPUT"
      - run: bash .ci/run --sudo --build
        env:
          KVRAFT_RELEASE: ${{ steps.release.outputs.name }}
      - uses: actions/upload-artifact@v7
        with: { name: page, path: www/dist, if-no-files-found: error, overwrite: true }
      - uses: actions/upload-artifact@v7
        with: { name: modules, path: wasm/pkg, if-no-files-found: error, overwrite: true }

  page:
    needs: build
    strategy:
      fail-fast: false
      matrix:
        groups: ['page,runs,lint,journeys,tools,e2e', 'details', 'looks,notes', 'release,tap,platforms']
    runs-on: ubuntu-latest
    timeout-minutes: 45
    env:
      KVRAFT_RELEASE: ${{ needs.build.outputs.release }}
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: ./.github/actions/prepare
        with: { job: 'page-${{ strategy.job-index }}' }
      - uses: actions/download-artifact@v8
        with: { name: page, path: www/dist }
      - uses: actions/download-artifact@v8
        with: { name: modules, path: wasm/pkg }
      - run: bash .ci/run --sudo --built --only=${{ matrix.groups }}

  # These need no build of the page, or test how it is made.
  source:
    strategy:
      fail-fast: false
      matrix:
        groups: ['unit,rust,nodes,starters,peers', 'wasm,upgrades,library', 'long', 'install', 'diagnosis']
    runs-on: ubuntu-latest
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # the public interfaces are compared with an earlier commit
          persist-credentials: false
      - uses: ./.github/actions/prepare
        with: { job: 'source-${{ strategy.job-index }}' }
      - run: bash .ci/run --sudo --only=${{ matrix.groups }}

  # The README's first two commands, on each system.
  checkout:
    strategy:
      fail-fast: false
      matrix:
        groups: ['checkout']
        os: [ubuntu-latest, macos-latest, windows-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version-file: .nvmrc
      - run: rustup toolchain install stable --profile minimal --no-self-update
      # PowerShell would drop the `--`.
      - shell: bash
        run: npm --prefix www test -- --sudo --verbose --only=${{ matrix.groups }}

  # The jobs `build`, `page` and `source` use the oldest Rust that is promised.
  newest-rust:
    runs-on: ubuntu-latest
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - run: rustup toolchain install stable --profile minimal --no-self-update
      - run: cargo test --locked

  # Each other system that gets a binary. release.yml tries the binaries themselves in the same way.
  servers:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-24.04-arm, macos-15-intel, macos-latest, windows-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version-file: .nvmrc
      - run: cargo build --locked --package kvraft-lab
      - run: node www/scripts/test/real-cluster.mjs target/debug/kvraft-lab
