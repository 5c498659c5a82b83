name: explore
on:
  workflow_dispatch:
    inputs:
      seeds:
        description: The seeds, without the last one
        default: v5:0..1000000
      options:
        description: More options for `kvraft-lab explore`
      source:
        description: The repository with KVRaft Lab, as OWNER/NAME, if it is not this one
permissions: {}

jobs:
  build:
    runs-on: ubuntu-latest
    permissions: { contents: read }
    steps:
      - uses: actions/checkout@v7
        with:
          repository: ${{ inputs.source || github.repository }}
          persist-credentials: false
      - run: cargo install --locked --path core/cli --root .
      - uses: actions/upload-artifact@v7
        with: { name: command, path: bin/kvraft-lab }

  explore:
    needs: build
    runs-on: ubuntu-latest
    strategy:
      fail-fast: false # a finding must not cancel the other shards
      matrix:
        shard: [1, 2, 3, 4, 5, 6, 7, 8]
    steps:
      - uses: actions/download-artifact@v8
        with: { name: command }
      - env:
          SEEDS: ${{ inputs.seeds }}
          OPTIONS: ${{ inputs.options }}
          SHARD: ${{ matrix.shard }}
          SHARDS: ${{ strategy.job-total }}
        run: |
          chmod +x kvraft-lab
          read -ra options <<< "$OPTIONS"
          ./kvraft-lab explore --seeds "$SEEDS" --shard "$SHARD/$SHARDS" --out "part-$SHARD.json" "${options[@]}"
      - if: ${{ !cancelled() }}
        uses: actions/upload-artifact@v7
        with:
          name: part-${{ matrix.shard }}
          path: part-${{ matrix.shard }}.json
          overwrite: true

  merge:
    needs: explore
    if: ${{ !cancelled() }}
    runs-on: ubuntu-latest
    steps:
      - uses: actions/download-artifact@v8
        with: { merge-multiple: true }
      - run: |
          chmod +x kvraft-lab
          ./kvraft-lab merge part-*.json
