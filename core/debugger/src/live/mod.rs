//! Somebody else's Raft, live: a person crashes, cuts and calls it, or a [`Scenario`] does.
//!
//! [`Live`] turns lines of the [action language](kvraft_sim::console) into *orders* for a cluster, which
//! answers with lines of a trace. It calls no cluster itself, so the page can keep one in a Worker.
//! The same beginning and the same timed actions give the same trace: that is how a run is saved,
//! shared and branched.
//!
//! ```
//! use kvraft_debugger::evidence::GrowingRun;
//! use kvraft_debugger::live::Live;
//! use kvraft_debugger::node::{LiveNodes, Witnesses};
//!
//! let (mut cluster, mut run) = (LiveNodes::new(Witnesses::default()), GrowingRun::new());
//! let mut live = Live::new(7, 5, 0)?;
//! live.run_until(2000);
//! live.pump(&mut run, |order| cluster.order(order))?;
//! live.act("crash leader", &run)?;
//! live.pump(&mut run, |order| cluster.order(order))?;
//! assert!(run.text().contains(r#""e":"crash""#));
//! # Ok::<(), kvraft_debugger::live::LiveError>(())
//! ```
//!
//! The orders are described in `www/docs/en/trace-format.md`.

mod words;

mod error;

mod scene;

mod offer;

mod orders;

mod scenarios;

mod plan;

mod file;

mod refit;

mod answer;

mod driver;

mod branches;

pub use answer::Abilities;
pub use driver::{Done, Live};
pub use error::LiveError;
#[doc(hidden)]
pub use file::unknown_field;
pub use file::{FILE_MAX, module_of};
pub use scenarios::{Caption, Ending, Outcome, SCENARIO_WORDS, Scenario};
pub use words::WORDS;
