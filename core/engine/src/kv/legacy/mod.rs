//! Entries before the session rule. You need not read this folder to understand the service.
//!
//! Releases before 0.2.0 could run without a session rule. What they did with a request depended on the
//! release and on its `sessions_max`, and an entry shows neither. This folder reads such entries, through
//! one hook in `apply_request`. **Add no case here:** new behaviour belongs to the rule.
//!
//! | file | has |
//! | --- | --- |
//! | `old_log` | the option that says which program wrote the entries |
//! | `numbers` | what earlier releases wrote into request numbers |
//! | `admission`, `doubts` | what a committed entry means; a server stops if that is not certain |
//! | `check` | whether the log fits the option |
//! | `apply` | the hook |

mod old_log;

mod numbers;

mod doubts;

mod admission;

mod check;

mod apply;

pub(super) use admission::{Admission, Decides};
#[cfg(feature = "lab")]
pub(super) use numbers::is_below_session;
pub use old_log::{OldLog, OldWriter};
