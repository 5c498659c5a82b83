#![doc = include_str!("../README.md")]
// On docs.rs, each item shows the feature it needs.
#![cfg_attr(docsrs, feature(doc_cfg))]

pub mod kv;
#[doc(hidden)]
pub mod printable;
pub mod raft;
pub mod types;

// Public for the simulator.
#[doc(hidden)]
pub mod reason;

// Containers, hashes, random numbers and texts that are the same on every machine.
#[cfg(feature = "lab")]
pub mod canon;
pub mod hash;
#[doc(hidden)]
pub mod meter;
pub mod rng;
#[cfg(feature = "lab")]
pub mod sentence;
pub mod sorted;
pub mod table;
pub mod tape;
