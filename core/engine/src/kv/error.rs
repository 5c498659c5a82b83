//! Why a KV server cannot start, or has stopped.

use crate::raft::StartError;
use crate::types::{EntryId, LogIndex};
use std::error::Error;
use std::fmt;

/// Why a [`KvServer`](super::KvServer) cannot start, or has stopped.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[non_exhaustive]
pub enum KvError {
    /// The options, the founders or the stored state are not valid.
    Start(StartError),
    /// The data of a snapshot, from the disk or from the leader, is not a state of this service.
    #[non_exhaustive]
    BadSnapshot {
        /// The last entry that the snapshot covers.
        last: EntryId,
        /// The length of its data.
        bytes: usize,
    },
    /// Releases disagree about which requests up to this committed entry were executed, and the option
    /// `log_before_rule` does not say which release has written them.
    #[non_exhaustive]
    AmbiguousEntry {
        /// The index of the entry.
        index: LogIndex,
    },
    /// The cluster has no [`SessionRule`](super::SessionRule), and its log was written with
    /// another `sessions_max` than that of the option `log_before_rule`.
    #[non_exhaustive]
    SessionsMaxChanged {
        /// The entry that shows it.
        index: LogIndex,
        /// Whether this server has `sessions_max`.
        is_set: bool,
    },
    /// The start id is 0, but the stored state shows an earlier start.
    StartIdReused,
}

impl fmt::Display for KvError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Start(error) => error.fmt(f),
            Self::BadSnapshot { last, bytes } => write!(
                f,
                "the snapshot up to entry {} cannot be decoded: its {bytes} bytes are damaged, or \
                 are from another program",
                last.index
            ),
            Self::AmbiguousEntry { index } => write!(
                f,
                "the log up to entry {index} means different things to different releases. Say in the \
                 option `log_before_rule` which release last ran on it; see \"Upgrading\" in the manual"
            ),
            Self::StartIdReused => f.write_str(
                "`start_id` is 0 at a restart; give the number of earlier starts, or leave it out",
            ),
            Self::SessionsMaxChanged { index, is_set } => {
                let (now, then) = if *is_set { ("set", "without") } else { ("not set", "with") };
                write!(
                    f,
                    "`sessions_max` is {now}, but entry {index} is one that a leader {then} that \
                     option writes. Give the `sessions_max` of the program that last ran on the log; \
                     see \"Upgrading\" in the manual"
                )
            }
        }
    }
}

impl Error for KvError {}
