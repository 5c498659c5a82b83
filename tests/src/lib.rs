//! Code that several tests use: servers driven by hand, scripts, and the data of the command.

pub use kvraft_engine_tests::{hand, pinned, public_histories, script};
pub use kvraft_lab::{challenges, lab, observed};

pub mod made_histories;

pub mod fuzz;
