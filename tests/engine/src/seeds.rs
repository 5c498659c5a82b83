//! How many seeds a random test tries. Tests of other packages include this file by its path.

use std::env;
use std::ops::Range;

/// The value of `KVRAFT_SEED_FACTOR` in the tests before a release.
const RELEASE_FACTOR: u32 = 10;

/// A usual number of seeds or cases, times `KVRAFT_SEED_FACTOR`.
pub fn scaled(usual: u32) -> u32 {
    let Ok(text) = env::var("KVRAFT_SEED_FACTOR") else { return usual };
    let factor = text.parse::<u32>().ok().filter(|factor| *factor > 0);
    usual * factor.unwrap_or_else(|| panic!("KVRAFT_SEED_FACTOR is {text:?}; write it as 10"))
}

/// The seeds that `KVRAFT_SEEDS=500..600` chooses.
pub fn chosen() -> Option<Range<u64>> {
    let text = env::var("KVRAFT_SEEDS").ok()?;
    let ends = text.split_once("..").map(|(start, end)| (start.trim().parse(), end.trim().parse()));
    let Some((Ok(start), Ok(end))) = ends else {
        panic!("KVRAFT_SEEDS is {text:?}; write it as 500..600")
    };
    Some(start..end)
}

/// The chosen seeds, or else a scaled number of seeds from 0.
pub fn first(usual: u32) -> Range<u64> {
    chosen().unwrap_or_else(|| 0..scaled(usual).into())
}

/// Every tenth of these cases, and all of them before a release.
pub fn sample<T>(cases: impl Iterator<Item = T>) -> impl Iterator<Item = T> {
    let taken = scaled(1);
    (0..RELEASE_FACTOR).cycle().zip(cases).filter_map(move |(at, it)| (at < taken).then_some(it))
}
