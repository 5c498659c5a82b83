//! Runs of other people's Raft, as their traces and logs tell them.
//!
//! [`Evidence`] is a file that was read: one [`TestRun`] for each test. What a trace does not say is
//! unknown, never zero. The judges here therefore have three answers: a promise holds, is broken, or
//! cannot be told.
//!
//! The format `raft.jsonl` is described in
//! `www/docs/en/trace-format.md`.

pub use crate::analysis::Analysis;
pub use crate::check::{FINDING_WORDS, Review, review};
pub use crate::diagnose::account::{Account, Advice, Curve, Share, Span, Window};
pub use crate::diagnose::explanation::{Class, Explanation, Place, REPORT_LABELS, Step};
pub use crate::diagnose::{ACCOUNT_WORDS, REPORT_WORDS};
pub use crate::finding::catalogue::{ADVICE_WORDS, CAUSES, Harm};
pub use crate::finding::{Cause, DUTIES, Duty, Finding, STEP_WORDS, Standing, Suspect};
pub use crate::growing::{GrowingRun, Happening, Store};
pub use crate::quoting::{Separated, separate_source};
pub use crate::read::error::{READ_ERRORS, ReadError};
pub use crate::read::parts::{Parts, Speakers};
pub use crate::read::reader::{Limits, Reader, read};
pub use crate::read::source_file::SOURCE_ENDING;
#[doc(hidden)]
pub use crate::report::CauseKeys;
pub use crate::report::{CommonLine, Coverage, Report};
pub use crate::report::{Opening, SENDING_WORDS};
pub(crate) use crate::run::cue::Cue;
pub use crate::run::cue::{Members, SeenCall};
pub use crate::run::entries::{Entries, Entry, EntryNumber, TEXT_MAX};
pub use crate::run::file::{Evidence, Reading, SERVERS_MAX};
pub use crate::run::lines::{LINE_KEPT, Lines};
pub use crate::run::log::{Log, LogChange};
pub use crate::run::overview::{Lead, Overview, Point};
pub use crate::run::program::{Change, SOURCE_MAX, SOURCE_WORDS, Value, Write};
pub use crate::run::record::{
    Content, Record, Role, RoleMark, Rpc, Stall, StallReason, State, What,
};
#[doc(hidden)]
pub use crate::run::shards::Sharding;
pub use crate::run::source::{
    Excerpt, Function, Persisted, Section, SourceFile, Sources, Variable, Wait, split_place,
};
pub use crate::run::test_run::{Clock, Names, TestResult, TestRun};
pub use crate::run::usage::{Doubt, Use};
pub use crate::statement::Statement;
#[doc(inline)]
pub use kvraft_sim::sniff::{is_log, is_trace};

pub use crate::report::scenario::same_on_correct_raft;
pub use crate::run::picture;
