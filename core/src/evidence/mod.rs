//! Runs of other people's Raft, as their traces and logs tell them.
//!
//! [`Evidence`] is a file that was read: one [`TestRun`] for each test. What a trace does not say is
//! unknown, never zero. The judges here therefore have three answers: a promise holds, is broken, or
//! cannot be told.
//!
//! The format `raft.jsonl` is described in
//! [the manual](https://github.com/kvraft-lab/kvraft-lab/blob/main/www/docs/en/trace-format.md).

mod entries;

mod file;

mod finding;

mod lines;

mod log;

mod record;

mod run;

pub use entries::{Entries, Entry, EntryNumber, TEXT_MAX};
pub use file::{Evidence, Reading, SERVERS_MAX};
pub use finding::{Cause, Finding, Review, Standing, Statement, Suspect};
pub use lines::{LINE_KEPT, Lines};
pub use log::{Log, LogChange};
pub use record::{Content, Record, Role, RoleMark, Rpc, Stall, StallReason, State, What};
pub use run::{Clock, Names, TestResult, TestRun};
