//! The tests of MIT 6.5840 (6.824) for Raft and for the key/value service, in virtual time.
//!
//! [`Test::ALL`] is their table, and each has one script. A script runs on two kinds of cluster: on
//! this crate's servers in the simulation, with [`Test::simulate`]; and, with the feature `json`,
//! on a Raft in any language, with `Test::run` (see the module `node`).
//!
//! ```
//! use kvraft_debugger::course::Test;
//! use kvraft_engine::raft::BugId;
//!
//! let test = Test::named("Rejoin")[0];
//! let mut setup = test.setup(7);
//! assert!(test.simulate(setup.clone()).is_ok());
//!
//! setup.bugs = setup.bugs.plus(BugId::IgnorePrevTerm);
//! assert!(test.simulate(setup).is_err());
//! ```

pub mod failure;

pub(crate) mod cluster;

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
