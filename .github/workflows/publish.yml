# Tests each push to main and each tag such as v1.2.3, and adds what it has built to the branch gh-pages, which keeps
# the whole site. A tag also becomes a release with compiled commands. pages.yml then serves that branch.
name: Publish

on:
  push:
    branches: [main]
    tags: ['v*']

permissions:
  contents: read

# A push replaces a waiting run of its group. Each tag has a group of its own, so nothing replaces a release.
concurrency:
  group: publish-${{ github.ref }}
  cancel-in-progress: false

env:
  KVRAFT_REPOSITORY: ${{ github.server_url }}/${{ github.repository }}
  KVRAFT_SITE: ${{ vars.KVRAFT_SITE }} # only for a custom domain

jobs:
  page:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version-file: .nvmrc
          cache: npm
          cache-dependency-path: www/package-lock.json
      - uses: actions/cache@v6
        with:
          path: |
            ~/.cargo/registry
            target
          key: cargo-${{ runner.os }}-${{ hashFiles('Cargo.lock', 'rust-toolchain.toml') }}
          restore-keys: cargo-${{ runner.os }}-
      - name: The guides name this release, which is the version of the page
        if: github.ref_type == 'tag'
        run: |
          test "$GITHUB_REF_NAME" = "v$(node -p "require('./www/package.json').version")"
          echo "KVRAFT_RELEASE=$GITHUB_REF_NAME" >> "$GITHUB_ENV"
      - name: The guides name the newest release, if there is one
        if: github.ref_type != 'tag'
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          newest=$(gh release list --json tagName,isLatest --jq '.[] | select(.isLatest) | .tagName')
          echo "KVRAFT_RELEASE=$newest" >> "$GITHUB_ENV"
      # What the tests have built and tested is what is published.
      - run: bash .ci/run --sudo
      - uses: actions/upload-artifact@v7
        with: { name: page, path: www/dist, if-no-files-found: error, overwrite: true }

  command:
    if: github.ref_type == 'tag'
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
    # Also after a push to main, for which `command` is skipped.
    if: >-
      !cancelled() && needs.page.result == 'success'
      && (github.ref_type != 'tag' || needs.command.result == 'success')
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
      - run: node www/scripts/build/publish.mjs ${{ github.ref_type == 'tag' && '--release' || '' }}
      - if: github.ref_type == 'tag'
        uses: actions/download-artifact@v8
        with: { pattern: command-*, merge-multiple: true, path: target/prebuilt }
      - if: github.ref_type == 'tag'
        env:
          GH_TOKEN: ${{ github.token }}
          EARLY: ${{ contains(github.ref_name, '-') }}
        run: |
          gh release create "$GITHUB_REF_NAME" target/prebuilt/*.tgz --verify-tag --prerelease="$EARLY" \
            --notes "[What changed]($KVRAFT_REPOSITORY/blob/$GITHUB_REF_NAME/CHANGELOG.md)"
