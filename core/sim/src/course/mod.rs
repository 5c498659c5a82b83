//! The tests of MIT 6.5840 (6.824) for Raft and for the key/value service, in virtual time. Programs
//! use them through `kvraft_core::course`.
//!
//! `suite.rs` is their table, and each has one script. A script runs on any `Cluster`: on this
//! crate's servers (`on_sim.rs`), or on the debugger's nodes.

pub mod failure;

#[doc(hidden)]
pub mod cluster;

mod tester;

mod raft;

mod durable;

mod kv;

mod suite;

mod on_sim;

pub use failure::Failure;
pub use kv::Stress;
pub use on_sim::{Cost, LINEARIZABILITY_STEPS, MAX_RAFT_STATE, Passed};
pub use suite::Test;
