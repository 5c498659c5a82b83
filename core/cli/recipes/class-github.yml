name: class
on:
  workflow_dispatch:
    inputs:
      lab:
        description: The folder to hunt in each submission
        default: src/raft
      runs:
        description: The number of runs of each submission
        default: "1000"
permissions: { contents: read }

jobs:
  hunt:
    runs-on: ubuntu-latest
    strategy:
      fail-fast: false # a lost machine must not cancel the others
      matrix:
        shard: [1, 2, 3, 4, 5, 6, 7, 8]
    steps:
      - uses: actions/checkout@v7
        with: { persist-credentials: false }
      - uses: actions/setup-go@v6
        with: { go-version: stable, cache: false }
      - env:
          LAB: ${{ inputs.lab }}
          RUNS: ${{ inputs.runs }}
          SHARE: ${{ matrix.shard }}/${{ strategy.job-total }}
          KVRAFT_SEED_SECRET: ${{ secrets.KVRAFT_SEED_SECRET }}
          KVRAFT_SECRET: ${{ secrets.KVRAFT_SECRET }} # Its earlier name, so that the hunt can refuse it.
        run: sh class.sh hunted "$LAB" "$SHARE" -seeds "$RUNS"
      - if: ${{ !cancelled() }}
        uses: actions/upload-artifact@v7
        with:
          name: part-${{ matrix.shard }}
          path: hunted
          overwrite: true

  table:
    needs: hunt
    if: ${{ !cancelled() }}
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v7
        with: { persist-credentials: false }
      - uses: actions/download-artifact@v8
        with: { path: hunted, merge-multiple: true }
      - run: sh class.sh hunted
