//! What all hunts share, whether they drive [nodes](crate::node::Hunt) or a Go lab.
//!
//! A *hunt* is a tester of our own: each seed has its own mix of [`Faults`], and then calm, in which
//! progress is owed. Each fault and each command is a numbered *decision* in the trace, and a run is
//! a seed with the decisions that stay on. A [`Verdict`] has the findings of a trace. A [`Shrinker`]
//! switches off the decisions that a [`Finding`] does not need, and its story tells those that are left.
//!
//! ```
//! use kvraft_debugger::hunt::{Class, Verdict};
//!
//! let trace = r#"{"e":"run","version":1,"test":"Hunt","servers":3,"first":0}
//! {"t":400,"e":"decision","n":7,"what":"crash","s":1}
//! {"t":650,"e":"say","ends":7}
//! {"t":900,"e":"say","finding":"gap","damage":true,"text":"S1 skipped index 2."}"#;
//! let finding = &Verdict::read(trace)?.findings[0];
//! assert_eq!((&*finding.kind, finding.class), ("gap", Class::Network));
//! let story = finding.story(trace);
//! assert_eq!(story[0].statement.sentence.to_string(), "S1 crashes, and is down until 0.650 s.");
//! # Ok::<(), kvraft_debugger::evidence::ReadError>(())
//! ```

mod faults;

mod shrinker;

mod by_hand;

mod verdict;

#[doc(hidden)]
pub mod search;

use crate::report::hunt_words as words;
#[doc(hidden)]
pub use crate::report::needed_steps;
pub use crate::report::story::Step;
pub(crate) use crate::report::story::text_of_mark;
pub(crate) use faults::FIRST_BULKY_SEED;
pub use faults::{Class, Fault, Faults};
pub use shrinker::Shrinker;
#[doc(hidden)]
pub use verdict::Summary;
pub use verdict::{Finding, NAME, Verdict};
pub use words::WORDS;
pub(crate) use words::statement;
