//! The crate as its users see it.

mod changed_program;
mod cluster;
mod founder;
mod handles;
mod jobs;
mod ledger;
mod limits;
mod logged;
mod mistakes;
#[cfg(target_os = "linux")]
mod processes;
mod queue;
mod releases;
#[path = "../../../../tests/engine/src/seeds.rs"]
pub mod seeds;
mod stored;
mod unfit;
mod unreadable;
mod values;
