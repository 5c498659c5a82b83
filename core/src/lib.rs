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
that a small cluster can come to; [`nemesis`] makes random trouble, and judges how a cluster lives through it."
)]
// On docs.rs, each item shows the feature it needs.
#![cfg_attr(docsrs, feature(doc_cfg))]

pub mod types;

#[cfg(feature = "lab")]
pub mod sentence;

pub mod encoding;

pub mod rng;

pub mod hash;

pub mod tape;

pub mod sorted;
pub mod table;

#[cfg(feature = "lab")]
pub mod canon;

pub mod raft;

pub mod kv;

#[cfg(feature = "lab")]
pub mod sim;

#[cfg(feature = "lab")]
pub mod check;

#[cfg(feature = "lab")]
pub mod history;

#[cfg(feature = "lab")]
pub mod trace;

#[cfg(feature = "lab")]
pub mod console;

#[cfg(feature = "lab")]
pub mod scenario;

#[cfg(feature = "json")]
pub mod evidence;

#[cfg(feature = "json")]
pub mod document;

#[cfg(feature = "lab")]
pub mod session;

#[cfg(feature = "json")]
pub mod challenge;

#[cfg(feature = "lab")]
pub mod export;

#[cfg(feature = "lab")]
pub mod model;

#[cfg(feature = "lab")]
pub mod shrink;

#[cfg(feature = "lab")]
pub mod nemesis;

#[cfg(feature = "json")]
pub mod node;
