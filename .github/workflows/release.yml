# Tests a tag such as v1.2.3 on all platforms. Then it adds the tested page to the branch gh-pages, in a folder of that
# name, and makes a release with compiled commands. pages.yml then serves that branch.
name: Release

on:
  push:
    tags: ['v*']

permissions:
  contents: read

env:
  KVRAFT_REPOSITORY: ${{ github.server_url }}/${{ github.repository }}
  KVRAFT_SITE: ${{ vars.KVRAFT_SITE }} # only for a custom domain

jobs:
  # What its jobs have built and tested is what is published.
  page:
    uses: ./.github/workflows/all-tests.yml

  command:
    strategy:
      matrix:
        include: # each on a machine that can run it
          - { target: x86_64-unknown-linux-musl, os: ubuntu-latest }
          - { target: aarch64-unknown-linux-musl, os: ubuntu-24.04-arm }
          - { target: x86_64-apple-darwin, os: macos-15-intel }
          - { target: aarch64-apple-darwin, os: macos-latest }
          - { target: x86_64-pc-windows-msvc, os: windows-latest }
    runs-on: ${{ matrix.os }}
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version-file: .nvmrc
      - run: rustup toolchain install stable --profile minimal --no-self-update --target ${{ matrix.target }}
      - run: node www/scripts/build/prebuilt.mjs --target ${{ matrix.target }}
      - uses: actions/upload-artifact@v7
        with:
          name: command-${{ matrix.target }}
          path: target/prebuilt/*.tgz
          if-no-files-found: error
          overwrite: true

  # The only job that may write. It installs no package.
  store:
    needs: [page, command]
    runs-on: ubuntu-latest
    timeout-minutes: 15
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v7
        with:
          # All commits, to tell which of two builds is newer.
          fetch-depth: 0
          filter: blob:none
      - uses: actions/setup-node@v7
        with:
          node-version-file: .nvmrc
      - uses: actions/download-artifact@v8
        with: { name: page, path: www/dist }
      - run: node www/scripts/build/publish.mjs --release
      - uses: actions/download-artifact@v8
        with: { pattern: command-*, merge-multiple: true, path: target/prebuilt }
      - env:
          GH_TOKEN: ${{ github.token }}
          EARLY: ${{ contains(github.ref_name, '-') }}
        run: |
          gh release create "$GITHUB_REF_NAME" target/prebuilt/*.tgz --verify-tag --prerelease="$EARLY" \
            --notes "[What changed]($KVRAFT_REPOSITORY/blob/$GITHUB_REF_NAME/CHANGELOG.md)"
