# Builds the page, runs its journeys, and puts it online. Needs Settings > Pages > Source: GitHub Actions, and
# on a free account a public repository. The branch gh-pages keeps the whole site, with the folders of all releases.
name: Pages

on:
  push:
    branches: [main, master]
  workflow_dispatch:
  # A release only deploys. It does so here because, by default, the environment github-pages refuses a tag.
  workflow_run:
    workflows: [Release]
    types: [completed]

permissions:
  contents: read

jobs:
  build:
    if: github.event_name != 'workflow_run'
    runs-on: ubuntu-latest
    timeout-minutes: 45
    env:
      KVRAFT_REPOSITORY: ${{ github.server_url }}/${{ github.repository }}
      KVRAFT_SITE: ${{ vars.KVRAFT_SITE }} # only for a custom domain
    steps:
      - uses: actions/checkout@v7
        with: { persist-credentials: false }
      - uses: ./.github/actions/prepare
        with: { job: build }
      - name: The guides name the newest release
        run: echo "KVRAFT_RELEASE=$(gh release list --json tagName,isLatest --jq '.[] | select(.isLatest) | .tagName')" >> "$GITHUB_ENV"
        env: { GH_TOKEN: '${{ github.token }}' }
      - run: bash .ci/run --sudo --build
      - run: bash .ci/run --sudo --built --only=journeys
      - uses: actions/upload-artifact@v7
        with: { name: page, path: www/dist, if-no-files-found: error, overwrite: true }

  # The only job that may write to the repository. It installs no package.
  store:
    needs: build
    runs-on: ubuntu-latest
    timeout-minutes: 15
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v7
        with: { fetch-depth: 0, filter: 'blob:none' } # to tell which of two builds is newer
      - uses: actions/setup-node@v7
        with: { node-version-file: .nvmrc }
      - uses: actions/download-artifact@v8
        with: { name: page, path: www/dist }
      - run: node www/scripts/build/publish.mjs

  deploy:
    needs: store
    if: ${{ !cancelled() && (needs.store.result == 'success' || github.event_name == 'workflow_run') }}
    # A job may replace a waiting one. That loses nothing, because each serves the whole branch as it is then.
    concurrency: pages
    runs-on: ubuntu-latest
    timeout-minutes: 20
    permissions:
      contents: read
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - uses: actions/checkout@v7
        with:
          ref: gh-pages
          persist-credentials: false
      - uses: actions/upload-pages-artifact@v5
        with:
          path: .
      - id: deployment
        uses: actions/deploy-pages@v5
      # A release has the commit of the push before it, and Pages may then go on serving that push:
      # github.com/actions/deploy-pages/issues/383
      - name: The site serves this branch
        env:
          SITE: ${{ steps.deployment.outputs.page_url }}
        run: |
          is_served() { curl --fail --silent --location "${SITE%/}/$1?run=$GITHUB_RUN_ID-$try" | cmp --silent - "$1"; }
          for try in $(seq 24); do
            if is_served versions.json && is_served commit.txt; then exit 0; fi
            sleep 30
          done
          echo "::error::$SITE does not serve the files of gh-pages. Run this workflow again after the next push to main."
          exit 1
