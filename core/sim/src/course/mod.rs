//! The tests of MIT 6.5840 (6.824) for Raft and for the key/value service, in virtual time. Programs
//! use them through `kvraft_core::course`.
//!
//! `suite.rs` is their table, and each has one script. A script runs on any `Cluster`: on this
//! crate's servers (`on_sim.rs`), or on the debugger's nodes. `rows.rs` has the table that the lab prints.

pub mod failure;

#[doc(hidden)]
pub mod cluster;

mod tester;

mod raft;

mod durable;

mod kv;

mod suite;

mod on_sim;

mod outcome;

mod simulate;

mod rows;

mod gaps;

pub use failure::{FailedCall, Failure, Mismatch};
pub use gaps::Gap;
pub use kv::Stress;
pub use outcome::{Complaint, Cost, Outcome, Passed};
pub use rows::{Part, Row, RowResult, Verdict};
pub use simulate::{LINEARIZABILITY_STEPS, MAX_RAFT_STATE};
pub use suite::Test;
