//! One line in, one line out: a Raft in any language, in a world with virtual time.
//!
//! A *node* is a program that reads a line of JSON and prints a line of JSON. It has no threads, clock,
//! network or disk: the world here has them all, so a seed decides the whole run. [`Test::run`] runs a
//! test of the [course](kvraft_sim::course) on any [`Nodes`], and writes a trace for [`evidence`](crate::evidence).
//! A [`Hunt`] plays harsher runs of our own, and [`LiveNodes`] takes the orders of a person. [`Witness`]
//! is this crate's Raft as a node.
//!
//! ```
//! use kvraft_debugger::node::{OnNodes, Test, Witnesses};
//!
//! let test = Test::named("ReElection")[0];
//! let run = test.run(7, &mut Witnesses::default());
//! assert_eq!(run.failure, None);
//! assert!(run.trace.contains(r#""role":"leader""#));
//! ```
//!
//! The protocol is described in
//! `www/docs/en/nodes.md`.

mod json;

mod member;

mod message;

mod disk;

mod output;

mod places;

mod nodes;

mod witness;

mod words;

mod decisions;

mod mix;

mod naming;

mod trace;

mod links;

mod chain;

mod network;

mod ledger;

mod taught;

mod world;

mod untaught;

mod watch;

mod storm;

mod fates;

mod exchange;

mod clients;

mod our_raft;

mod run;

mod replay;

mod on_nodes;

mod hunt;

mod live;

#[doc(hidden)]
pub mod stages;

pub use hunt::Hunt;
pub use kvraft_sim::course::{Failure, Test, failure};
pub use live::LiveNodes;
pub use nodes::{LINE_MAX, Nodes};
pub use on_nodes::OnNodes;
pub use run::Run;
pub use witness::{AmongOurs, Witness, Witnesses};
pub use words::HUNT_WORDS;
#[doc(hidden)]
pub use world::HANDED_OVER;
