#![doc = include_str!("../README.md")]
#![allow(rustdoc::private_intra_doc_links, reason = "the hidden modules are read as source")]

// The hidden modules are for `kvraft-store`, and change with any release.

#[doc(hidden)]
pub mod codec;

#[doc(hidden)]
pub mod call;

#[doc(hidden)]
pub mod address;

#[doc(hidden)]
pub mod members;

mod options;

#[doc(hidden)]
pub mod proposal;

mod status;

mod loss;

mod unfit;

mod digest;

#[doc(hidden)]
pub mod reader;

#[doc(hidden)]
pub mod sections;

#[doc(hidden)]
pub mod sessions;

#[doc(hidden)]
pub mod service;

#[doc(hidden)]
pub mod machine;

#[doc(hidden)]
pub mod watcher;

#[doc(hidden)]
pub mod random;

mod clock;

#[doc(hidden)]
pub mod failure;

#[doc(hidden)]
pub mod disk;

#[doc(hidden)]
pub mod secret;

#[doc(hidden)]
pub mod budget;

#[doc(hidden)]
pub mod transit;

mod identity;

#[doc(hidden)]
pub mod wire;

#[doc(hidden)]
pub mod inbox;

mod news;

mod error;

mod watch;

#[doc(hidden)]
pub mod program;

mod host;

#[doc(hidden)]
pub mod net;

#[doc(hidden)]
pub mod running;

#[doc(hidden)]
pub mod driver;

#[doc(hidden)]
pub mod start;

#[doc(hidden)]
pub mod backup;

#[doc(hidden)]
pub mod restore;

#[doc(hidden)]
pub mod world;

mod guarded;

mod lossless;

mod stored;

mod state_machine;

mod own;

mod known_cluster;

mod route;

mod handle;

mod replica;

mod simulation;

#[cfg(test)]
mod sample;

pub use error::Error;
pub use handle::Handle;
pub use kvraft_engine::rng::Rng;
pub use kvraft_engine::types::NodeId;
pub use members::{Change, Member};
pub use options::Options;
pub use replica::Replica;
pub use running::Stop;
pub use simulation::{Failure, FailureKind, Simulation, Summary};
pub use state_machine::StateMachine;
pub use status::{Metrics, Seat, Status};
pub use stored::Stored;
pub use watch::Watch;

/// A thread that has panicked leaves nothing half done under the locks of this crate.
#[doc(hidden)]
pub fn locked<T>(mutex: &std::sync::Mutex<T>) -> std::sync::MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(std::sync::PoisonError::into_inner)
}
