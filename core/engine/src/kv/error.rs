//! Why a KV server cannot start, or has stopped.

use crate::raft::ConfigError;
use crate::types::{EntryId, LogIndex, NodeId};
use std::error::Error;
use std::fmt;

/// Why a [`KvServer`](super::KvServer) cannot start, or has stopped.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[non_exhaustive]
pub enum KvError {
    /// The options are not valid.
    Config(ConfigError),
    /// The data of a snapshot, from the disk or from the leader, is not a state of this service.
    #[non_exhaustive]
    BadSnapshot {
        /// The last entry that the snapshot covers.
        last: EntryId,
        /// The length of its data.
        bytes: usize,
    },
    /// Releases disagree about which requests up to this committed entry were executed, and the log
    /// does not show which release has written them.
    #[non_exhaustive]
    AmbiguousEntry {
        /// The index of the entry.
        index: LogIndex,
    },
    /// The cluster has no [`SessionRule`](super::SessionRule), and its log shows that `sessions_max`
    /// was switched on or off.
    #[non_exhaustive]
    SessionsMaxChanged {
        /// The entry that shows it.
        index: LogIndex,
        /// Whether this server has `sessions_max`.
        is_set: bool,
    },
    /// The list of founders is not empty, and lacks this server.
    #[non_exhaustive]
    NotAFounder {
        /// This server.
        id: NodeId,
    },
    /// The start id is 0, but the stored state shows an earlier start.
    StartIdReused,
}

impl fmt::Display for KvError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Config(error) => error.fmt(f),
            Self::BadSnapshot { last, bytes } => write!(
                f,
                "the snapshot up to entry {} cannot be decoded: its {bytes} bytes are damaged, or \
                 are from another program",
                last.index
            ),
            Self::AmbiguousEntry { index } => write!(
                f,
                "the log up to entry {index} means different things to different releases. Run the \
                 program that wrote it, with the same options, stop the clients, and take a snapshot \
                 on every server. Then upgrade again; see \"Upgrading\" in the manual"
            ),
            Self::NotAFounder { id } => write!(
                f,
                "{id} is not one of the founders. To add it to a running cluster, start it with an \
                 empty list of founders"
            ),
            Self::StartIdReused => f.write_str(
                "`start_id` is 0 at a restart; give the number of earlier starts, or leave it out",
            ),
            Self::SessionsMaxChanged { index, is_set } => {
                let (now, then) = if *is_set { ("set", "without") } else { ("not set", "with") };
                write!(
                    f,
                    "`sessions_max` is {now}, but entry {index} is one that a leader {then} that \
                     option writes. After such a change, a write could be executed twice. Start the \
                     server as before. Then set the limit with `propose_session_rule`, or stop the \
                     clients, wait until all servers have applied the same entries, and take a \
                     snapshot on every server before the change"
                )
            }
        }
    }
}

impl Error for KvError {}
