//! Containers, hashes, random numbers and texts that are the same on every machine. None of them
//! knows Raft.

#[cfg(feature = "lab")]
pub mod canon;
pub mod encoding;
pub mod hash;
pub mod rng;
#[cfg(feature = "lab")]
pub mod sentence;
pub mod sorted;
pub mod table;
pub mod tape;
