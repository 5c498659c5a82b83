//! The views that are passed to JavaScript: plain data, read through getters. Their TypeScript
//! types are generated from these files (tsify), so that they are never written twice. Numbers are
//! ticks (virtual ms), log indexes, terms or ids; servers and clients count from 1.

#![expect(missing_docs, reason = "fields are named as in Figure 2; others have their line")]

mod action;
mod checks;
mod client;
mod command;
mod logs;
mod numbers;
mod server;
mod text;

pub use self::action::{ActionView, Outcome, TuningView};
pub(crate) use self::action::{action, percent, tuning};
pub use self::checks::{JudgeView, judge};
pub(crate) use self::client::call_of;
pub(crate) use self::client::result;
pub use self::client::{ClientView, OperationView, OutcomeName, client, operation};
pub use self::command::{AnswerView, CommandView};
pub use self::logs::{EntryView, LogView, LogsView, MembersView, logs};
pub(crate) use self::numbers::{asked, id, party};
pub use self::server::{
    DiskView, PairView, PeerView, RoleName, ServerView, SessionView, Status, WaitingView, server,
};
pub(crate) use self::server::{SnapshotView, pair, snapshot};
pub use self::text::answer;
pub(crate) use self::text::{VALUE_SHOWN, beginning, command, cut};
pub use crate::violation::{ViolationView, violation};

use serde::Serialize;
use tsify::Tsify;

/// The options of a session. Missing fields have their defaults.
#[derive(Debug, Clone, Default, Serialize, Tsify)]
pub struct SessionOptions {
    /// Number of servers, 1 to 9; 5 by default.
    #[tsify(optional)]
    pub servers: Option<u32>,
    /// Number of clients, 0 to 50; 2 by default.
    #[tsify(optional)]
    pub clients: Option<u32>,
    /// Seed: a decimal unsigned 64-bit integer; 1 by default. It is a string because JavaScript
    /// numbers are exact only up to 2^53.
    #[tsify(optional)]
    pub seed: Option<String>,
    /// Ticks after which a call gives up with `ErrTimeout`; 8000 by default.
    #[tsify(optional)]
    pub request_timeout: Option<u32>,
    /// How many of the servers, the first ones, are members at the start; all by default.
    #[tsify(optional)]
    pub members: Option<u32>,
    /// PreVote, CheckQuorum, leader stickiness and leases; off by default, as in the paper's Figure 2.
    #[tsify(optional)]
    pub production: Option<bool>,
    /// Bytes of applied entries after which a server takes a snapshot; never by default.
    #[tsify(optional)]
    pub max_raft_state: Option<u32>,
    /// The ticks after which a waiting request gets `ErrTimeout`; never by default.
    #[tsify(optional)]
    pub handler_timeout: Option<u32>,
    /// The behaviour of servers and Clerks: 3 is today's, and 1 that of release 0.1.5. Without a `seed`,
    /// it is the latest by default. A `seed` without a revision plays as in release 0.1.6.
    #[tsify(optional)]
    pub revision: Option<u32>,
}
