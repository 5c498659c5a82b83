//! Servers driven by hand, scripts for a simulated cluster, and what the tests in a browser share with
//! native ones.

pub mod hand;

pub mod script;

pub mod pinned;

pub mod seeds;

pub mod public_histories;

/// The public Jepsen histories, for a browser; empty if they were not found when this was built.
#[cfg(target_arch = "wasm32")]
pub const JEPSEN: &[&str] = include!(concat!(env!("OUT_DIR"), "/jepsen.rs"));
