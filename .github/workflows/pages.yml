# Serves the branch gh-pages, which publish.yml writes. Needs Settings > Pages > Source: GitHub Actions.
#
# It is a workflow of its own so that it runs on main, also for a release. By default the environment github-pages
# refuses a tag, and Pages may ignore a tag whose commit it has deployed: github.com/actions/deploy-pages/issues/383
name: Pages

on:
  workflow_run:
    workflows: [Publish]
    types: [completed]
  workflow_dispatch:

permissions: {}

# A run may replace a waiting one. That loses nothing, because every run serves the whole branch as it is then. So it
# must also run after a failure of Publish.
concurrency:
  group: pages
  cancel-in-progress: false

jobs:
  deploy:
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
      # A release has the commit of the push before it, and Pages may then go on serving that push.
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
