//! The real crates of the last release and today's run in one cluster. The READMEs of the last release
//! are documentation tests of today's crates.

#[cfg(doctest)]
#[doc = include_str!("../../../target/released/last/core/README.md")]
mod core_readme {}

#[cfg(doctest)]
#[doc = include_str!("../../../target/released/last/core/replica/README.md")]
mod replica_readme {}

#[cfg(test)]
mod release;

#[cfg(test)]
mod cluster;

#[cfg(test)]
mod random;

#[cfg(test)]
mod jobs;

#[cfg(test)]
mod replicas;

#[cfg(test)]
#[path = "../../engine/src/seeds.rs"]
pub mod seeds;
