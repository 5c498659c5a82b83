//! The options of [`KvServer::open`](super::KvServer::open).

use super::session_rule::SessionRule;
use crate::raft::{Config, Limits};

/// The number of sessions that a cluster keeps by default.
const SESSIONS: u32 = 10_000;

/// How a server starts. The defaults suit a real program, with a millisecond as a tick.
///
/// ```
/// use kvraft_engine::kv::KvOptions;
///
/// let mut options = KvOptions::default();
/// options.raft.election_timeout_min = 500;
/// options.raft.election_timeout_max = 1000;
/// ```
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct KvOptions {
    /// The timing and the options of Raft. By default [`Config::production`].
    pub raft: Config,
    /// By default a message has at most 1 MiB of entries. A follower that is behind at a compaction
    /// gets entries instead of the snapshot, if those fit into [`Limits::kept_bytes`].
    pub limits: Limits,
    /// When the server takes a snapshot. By default [`Compaction::Proportional`], from 64 KiB on.
    pub compaction: Compaction,
    /// The session rule of a new cluster, which its first leader writes into the log. By default the
    /// cluster keeps the 10,000 sessions that were used last, so writes must come from a
    /// [`Clerk`](super::Clerk). With none, this server writes no rule, but follows one that the
    /// cluster has. Choose that only while a server has a release before 0.1.6.
    ///
    /// In a cluster that has data or another rule, the option has no effect, and the server gives a
    /// [`KvWarning`](super::KvWarning).
    pub session_rule: Option<SessionRule>,
    /// The seed of the election timeouts; 1 by default. The server mixes its id into the seed, so all
    /// servers may have the same one.
    pub seed: u64,
    /// Tells this start from the server's earlier starts, see
    /// [`Server::with_start_id`](crate::raft::Server::with_start_id). By default the server counts
    /// its starts on its disk. A server that has had an id other than 0 needs one at every later start.
    pub start_id: Option<u64>,
    /// [`KvConfig::sessions_max`](super::KvConfig::sessions_max), which the bindings have released.
    #[doc(hidden)]
    pub sessions_max: Option<usize>,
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
            session_rule: Some(SessionRule::from_number(SESSIONS)),
            seed: 1,
            start_id: None,
            sessions_max: None,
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
    /// The same as the lab's option.
    #[doc(hidden)]
    pub fn of_max_raft_state(bytes: Option<u64>) -> Self {
        bytes.map_or(Self::Manual, Self::AfterBytes)
    }

    /// The most bytes of entries that may follow a snapshot of this size; none if there is no limit.
    pub(super) fn bytes_after(self, snapshot_bytes: usize) -> Option<u64> {
        match self {
            Self::Proportional { at_least } => Some(at_least.max(snapshot_bytes as u64)),
            Self::AfterBytes(bytes) => Some(bytes),
            Self::Manual => None,
        }
    }
}
