#![doc = include_str!("../README.md")]
//!
//! In this reference: [`raft`] is one server's consensus, and its page an essay on how it works;
//! [`kv`] is the service on top. Begin with [`kv::KvServer::open`], [`kv::KvServer::step`] and
//! [`kv::Clerk::open`]. To replicate a state machine of your own, use [`raft::Server`] alone.
//! The examples of a module import from the crate that defines it, such as `kvraft_engine::raft`;
//! the same items are in `kvraft_core::raft`.
#![cfg_attr(
    feature = "lab",
    doc = "
# The simulator

What the feature `lab` adds, in reading order: [`sim`] is a deterministic world of
servers, disks, network and clients; [`check`] holds the checkers that watch a run; [`scenario`] tells how a run
begins and what is done in it; [`session`] is the boundary that pages and tools use; [`model`] searches all
that a small cluster can come to; [`nemesis`] makes random trouble, and checks how a cluster lives through it;
[`course`] has the tests of MIT 6.5840."
)]
// On docs.rs, each item shows the feature it needs.
#![cfg_attr(docsrs, feature(doc_cfg))]

#[doc(inline)]
pub use kvraft_engine::{kv, raft, rng, tape, types};

#[cfg(feature = "lab")]
#[doc(inline)]
pub use kvraft_sim::{check, course, export, history, model, nemesis, scenario, session, sim};

#[cfg(feature = "json")]
#[doc(inline)]
pub use kvraft_debugger::{live, node};
