name: Prepare
description: Sets up Rust and Node, and restores what the same job has downloaded and compiled before.

inputs:
  job:
    description: The name under which this job keeps its cache.
    required: true

runs:
  using: composite
  steps:
    # The oldest Rust that the crates promise. It is fixed, so a new lint of a later Rust fails no commit.
    - shell: bash
      run: |
        version=$(sed -n 's/^rust-version = "\(.*\)"/\1/p' Cargo.toml)
        rustup toolchain install "$version" --profile minimal --no-self-update --component clippy,rustfmt --target wasm32-unknown-unknown
        echo "RUSTUP_TOOLCHAIN=$version" >> "$GITHUB_ENV"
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
        key: cargo-${{ inputs.job }}-${{ runner.os }}-${{ hashFiles('Cargo.lock', 'Cargo.toml') }}
        restore-keys: cargo-${{ inputs.job }}-${{ runner.os }}-
