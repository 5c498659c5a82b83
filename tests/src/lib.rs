//! Code that several tests use: servers driven by hand, scripts, and the data of the command.

pub use kvraft_engine_tests::{hand, script};
pub use kvraft_lab::{challenges, lab, observed};

pub mod pinned;

pub mod made_histories;

pub mod public_histories;

/// The public Jepsen histories, for a browser; empty if they were not found when this was built.
#[cfg(target_arch = "wasm32")]
pub const JEPSEN: &[&str] = include!(concat!(env!("OUT_DIR"), "/jepsen.rs"));

#[cfg(not(target_family = "wasm"))]
pub mod fuzz;
