//! What a server says about itself.

use crate::members::Member;
use kvraft_engine::types::LogIndex;
use serde::{Deserialize, Serialize};
use std::time::Duration;

/// Declares a `Status` with the fields of every server, and with those of a service. The order of
/// the fields is that of the service's frames, so one struct cannot contain the other.
#[doc(hidden)]
#[macro_export]
macro_rules! status {
    (before_members { $($data:tt)* } last { $($last:tt)* }) => {
        /// The state of one server, as far as it knows.
        #[derive(Clone, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
        #[non_exhaustive]
        pub struct Status {
            /// Its id.
            pub id: kvraft_engine::types::NodeId,
            /// The name of its cluster; may be empty.
            pub cluster: String,
            /// `leader`, `follower`, `candidate`, `pre-candidate`, `learner`, or `joining` while it waits
            /// to be added.
            pub role: String,
            /// Its term.
            pub term: kvraft_engine::types::Term,
            /// The server that it believes to be leader; its own id if it is leader.
            pub leader: Option<kvraft_engine::types::NodeId>,
            /// Its last entry.
            pub last: kvraft_engine::types::EntryId,
            /// The last entry that it knows to be committed.
            pub commit: kvraft_engine::types::LogIndex,
            /// The last entry that it has applied.
            pub applied: kvraft_engine::types::LogIndex,
            /// The last entry that its snapshot covers.
            pub snapshot: kvraft_engine::types::LogIndex,
            $($data)*
            /// The members by the latest membership in its log, ascending.
            pub members: Vec<$crate::Seat>,
            /// Its counters.
            pub metrics: $crate::Metrics,
            $($last)*
        }
    };
}

status! {
    before_members {}
    last {
        /// Why it is of less use to its cluster than it seems, such as a disk that hangs.
        pub problem: Option<String>,
    }
}

/// A member's place in the cluster.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Seat {
    /// The server.
    pub member: Member,
    /// Whether it has a vote. Otherwise it is a learner.
    pub is_voter: bool,
    /// How far its log is known to equal the leader's. Only the leader knows.
    pub matched: Option<LogIndex>,
}

/// What a server has counted since it started.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Metrics {
    /// The calls that wait now.
    pub waiting: u64,
    /// The calls that it has passed to a leader.
    pub forwarded: u64,
    /// The elections that it has started.
    pub elections: u64,
    /// How often it has learned of a new leader.
    pub leader_changes: u64,
    /// The messages that it has queued for peers.
    pub messages_sent: u64,
    /// The messages that it has dropped, because a peer was not connected or too slow.
    pub messages_dropped: u64,
    /// The messages that it has received from peers.
    pub messages_received: u64,
    /// The groups of writes that it has synced.
    pub syncs: u64,
    /// The time that those syncs took.
    pub sync_time: Duration,
    /// The bytes in its log file now.
    pub log_bytes: u64,
    /// The snapshots that it has taken or installed.
    pub snapshots: u64,
    /// The bytes of its latest snapshot.
    pub snapshot_bytes: u64,
    /// The sessions that it has now.
    pub sessions: u64,
}
