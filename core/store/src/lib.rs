//! A small replicated key/value store: keys, a quota and HTTP on the servers of
//! `kvraft-replica`. [`start`] starts a server, and its [`Handle`] takes calls.
#![cfg_attr(
    not(feature = "command"),
    allow(dead_code, unused_imports, reason = "backups and traces are used by the command line")
)]

mod call;

mod budget;

mod options;

mod proposal;

mod status;

mod machine;

mod format1;
mod format2;

mod service;

mod watcher;

mod remote;

mod handle;

// Public for the tests of other crates.
#[doc(hidden)]
pub mod watch;

#[cfg(feature = "command")]
mod spelling;

#[cfg(feature = "command")]
#[doc(hidden)]
pub mod text;

#[cfg(feature = "command")]
mod secret;

#[cfg(feature = "command")]
mod config;

#[cfg(feature = "command")]
mod open_files;

#[cfg(feature = "command")]
mod http;

#[cfg(feature = "command")]
mod client;

#[cfg(feature = "command")]
mod hub;

#[cfg(feature = "command")]
mod command;

#[cfg(test)]
mod simulation;

pub use call::{Call, Caller, Condition, Done, Trouble};
#[cfg(feature = "command")]
pub use command::Commands;
pub use handle::{Handle, start};
pub use kvraft_replica::{Change, Member, Metrics, Seat, Stop};
pub use options::Options;
pub use proposal::Proposal;
pub use remote::Remote;
pub use status::Status;
pub use watcher::{View, Watcher};

// For the other commands of `kvraft-lab`.
#[cfg(feature = "command")]
#[doc(hidden)]
pub use {
    client::line::VERBS as CLIENT_VERBS, command::client::piped_value, command::output,
    command::time, config::memory::limit as memory_limit,
};
