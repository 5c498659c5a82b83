//! The options of [`KvServer::open`](super::KvServer::open).

use super::legacy::OldLog;
use super::session_rule::SessionRule;
use crate::raft::{Config, Limits};

/// How a server starts. The defaults suit a real program, with a millisecond as a tick.
///
/// ```
/// use kvraft_engine::kv::{Compaction, KvOptions};
///
/// let mut options = KvOptions::default();
/// options.compaction = Compaction::AfterBytes(1 << 20);
/// ```
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct KvOptions {
    /// The timing and the options of Raft. By default [`Config::production`], which has leases. So
    /// give all servers the same `election_timeout_min`.
    pub raft: Config,
    /// By default a message has at most 1 MiB of entries. A follower that is behind at a compaction
    /// gets entries instead of the snapshot, if those fit into [`Limits::kept_bytes`].
    pub limits: Limits,
    /// When the server takes a snapshot. By default [`Compaction::Proportional`], from 64 KiB on.
    pub compaction: Compaction,
    /// The ticks for which a request waits for its entry to be applied; 500 by default. The server then
    /// replies [`Reply::Timeout`](super::Reply::Timeout). None: it waits as long as the server leads.
    pub handler_timeout: Option<u64>,
    /// The session rule that a leader writes into the log, if the cluster has none. By default a new
    /// cluster keeps the 10,000 sessions that were used last, so writes must come from a
    /// [`Clerk`](super::Clerk). A cluster with data of an earlier release keeps the limit that it had.
    ///
    /// If the cluster has another rule, the server gives a [`KvWarning`](super::KvWarning).
    pub session_rule: Option<SessionRule>,
    /// The seed of the election timeouts; 1 by default. The server mixes its id into the seed, so all
    /// servers may have the same one.
    pub seed: u64,
    /// Tells this start from the server's earlier starts, see
    /// [`Server::with_start_id`](crate::raft::Server::with_start_id). By default the server counts
    /// its starts on its disk. A server that has had an id other than 0 needs one at every later start.
    pub start_id: Option<u64>,
    /// Only for a cluster that a release before 0.2.0 has run without a session rule.
    pub log_before_rule: OldLog,
}

impl Default for KvOptions {
    fn default() -> Self {
        Self {
            raft: Config::production(),
            limits: Limits {
                message_bytes: Some(1 << 20),
                lag_entries: usize::MAX,
                ..Limits::default()
            },
            compaction: Compaction::Proportional { at_least: 64 << 10 },
            handler_timeout: Some(500),
            session_rule: None,
            seed: 1,
            start_id: None,
            log_before_rule: OldLog::default(),
        }
    }
}

/// When a server replaces its applied entries by a snapshot. An entry counts for
/// [`Request::size`](super::Request::size).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[non_exhaustive]
pub enum Compaction {
    /// When the entries since the last snapshot are larger than that snapshot. So all snapshots
    /// together cost at most about twice the bytes of all entries.
    Proportional {
        /// The entries must also have more than this many bytes.
        at_least: u64,
    },
    /// When the entries since the last snapshot have more than this many bytes (`maxraftstate` of the
    /// lab). Each snapshot has the whole store, so twice the data costs four times the bytes.
    AfterBytes(u64),
    /// Only at [`KvInput::Compact`](super::KvInput::Compact).
    Manual,
}

impl Compaction {
    /// The most bytes of entries that may follow a snapshot of this size; none if there is no limit.
    pub(super) fn bytes_after(self, snapshot_bytes: usize) -> Option<u64> {
        match self {
            Self::Proportional { at_least } => Some(at_least.max(snapshot_bytes as u64)),
            Self::AfterBytes(bytes) => Some(bytes),
            Self::Manual => None,
        }
    }
}
