//! Runs of other people's Raft, as their traces and logs tell them.
//!
//! [`Evidence`] is a file that was read: one [`TestRun`] for each test. What a trace does not say is
//! unknown, never zero. The judges here therefore have three answers: a promise holds, is broken, or
//! cannot be told.
//!
//! The format `raft.jsonl` is described in
//! `www/docs/en/trace-format.md`.

mod apply_error;

mod asides;

pub(crate) mod catalogue;

mod cue;

pub(crate) mod diagnosis;

mod entries;

mod error;

mod file;

mod finding;

mod growing;

mod judges;

mod lines;

mod log;

pub(crate) mod mark;

mod overview;

mod parts;

mod reader;

pub mod picture;

mod program;

mod record;

mod report;

mod run;

mod shards;

mod source;

mod spellings;

mod text;

mod trace;

mod usage;

mod scenario;

pub use catalogue::{ADVICE_WORDS, CAUSES, DUTIES, Duty, Harm, STEP_WORDS};
pub(crate) use cue::Cue;
pub use cue::{Members, SeenCall};
pub use diagnosis::{ACCOUNT_WORDS, REPORT_WORDS};
pub use entries::{Entries, Entry, EntryNumber, TEXT_MAX};
pub use error::{READ_ERRORS, ReadError};
pub use file::{Evidence, Reading, SERVERS_MAX};
pub use finding::{Cause, Finding, Review, Standing, Statement, Suspect};
pub use growing::{GrowingRun, Happening, Store};
pub use judges::{FINDING_WORDS, review};
#[doc(inline)]
pub use kvraft_sim::sniff::{is_log, is_trace};
pub use lines::{LINE_KEPT, Lines};
pub use log::{Log, LogChange};
pub use overview::{Lead, Overview, Point};
pub use parts::{Parts, Speakers};
pub use program::{Change, SOURCE_MAX, SOURCE_WORDS, Value, Write};
pub use reader::{Limits, Reader, read};
pub use record::{Content, Record, Role, RoleMark, Rpc, Stall, StallReason, State, What};
#[doc(hidden)]
pub use report::CauseKeys;
pub use report::{Account, Advice, Curve, Share, Span, Window};
pub use report::{Class, CommonLine, Coverage, Explanation, Place, REPORT_LABELS, Report, Step};
pub use run::{Clock, Names, TestResult, TestRun};
#[doc(hidden)]
pub use shards::Sharding;
pub use source::{
    Excerpt, Function, Persisted, Section, SourceFile, Sources, Variable, Wait, split_place,
};
pub use trace::{Opening, SENDING_WORDS};
pub use usage::{Doubt, Use};

pub use scenario::same_on_correct_raft;
