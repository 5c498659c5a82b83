//! Entries before the session rule. You need not read this folder to understand the service.
//!
//! Releases 0.1.3 to 0.1.5 had no session rule. What they did with a request depended on the server's
//! `sessions_max`, and an entry does not say which release has written it. A cluster works in that way
//! until an entry sets a rule (`session_rule.rs`), so that programs keep their logs and upgrade one
//! server at a time. **Add no case here:** new behaviour belongs to the rule.
//!
//! | file | decides |
//! | --- | --- |
//! | `numbers` | what earlier releases wrote into request numbers |
//! | `admission`, `doubts` | what a committed entry means; a server stops if that is not certain |
//! | `unapplied` | which requests a leader holds back, so that their meaning is certain |
//! | `options` | whether a server may start with its `sessions_max` |
//!
//! `before_rule.rs` carries these decisions out.

mod numbers;

mod doubts;

mod admission;

mod unapplied;

mod options;

pub(super) use admission::{Admission, Decides};
pub(super) use doubts::Verdict;
pub(super) use numbers::{is_below_session, limit_in, opened_by_013};
pub(super) use unapplied::{Named, Unapplied};
