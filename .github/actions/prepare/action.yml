name: Prepare
description: Sets up Node, and restores what the same job has downloaded and compiled before.

inputs:
  job:
    description: The name under which this job keeps its cache.
    required: true

runs:
  using: composite
  steps:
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
        key: cargo-${{ inputs.job }}-${{ runner.os }}-${{ hashFiles('Cargo.lock', 'rust-toolchain.toml') }}
        restore-keys: cargo-${{ inputs.job }}-${{ runner.os }}-
