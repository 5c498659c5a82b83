# The tests that a commit must pass before it lands. all-tests.yml has the others.
name: CI

on:
  push:
    branches: [main, master]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  test:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # the interfaces and the engines of earlier releases come from their commits
          persist-credentials: false
      - uses: ./.github/actions/prepare
        with: { job: test }
      - run: bash .ci/run --sudo
