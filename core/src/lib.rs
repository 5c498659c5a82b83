#![doc = include_str!("../README.md")]
//!
//! In this reference: [`raft`] is one server's consensus, and its page an essay on how it works;
//! [`kv`] is the service on top. Begin with [`raft::Server::start`], [`kv::KvServer::step`] and
//! [`raft::Config`]. To replicate a state machine of your own, use [`raft::Server`] alone.
#![cfg_attr(
    feature = "lab",
    doc = "
# The laboratory

What the feature `lab` adds, in reading order: [`sim`] is a deterministic world of
servers, disks, network and clients; [`check`] holds the judges that watch a run; [`scenario`] tells how a run
begins and what is done in it; [`session`] is the boundary that pages and tools use; [`model`] searches all
that a small cluster can come to; [`nemesis`] makes random trouble, and judges how a cluster lives through it;
[`course`] has the tests of MIT 6.5840."
)]
// On docs.rs, each item shows the feature it needs.
#![cfg_attr(docsrs, feature(doc_cfg))]

// The library.
pub mod kv;
pub mod raft;
pub mod types;

// These folders are private, so that each item has one path: `kvraft_core::sim`, and `crate::sim`.
mod support;
#[cfg(feature = "lab")]
pub use support::{canon, sentence};
pub use support::{encoding, hash, rng, sorted, table, tape};

#[cfg(feature = "lab")]
mod lab;
#[cfg(feature = "json")]
pub use lab::{challenge, document};
#[cfg(feature = "lab")]
pub use lab::{check, console, event_text as trace, export, history, scenario, session, sim};

#[cfg(feature = "lab")]
mod search;
#[cfg(feature = "lab")]
pub use search::{model, nemesis, shrink};

#[cfg(feature = "lab")]
pub mod course;

#[cfg(feature = "json")]
mod own_raft;
#[cfg(feature = "json")]
pub use own_raft::{evidence, hunt, live, node};
