//! What a server says about itself.

use kvraft_engine::types::{EntryId, LogIndex, NodeId, Term};
use kvraft_replica::{Metrics, Seat};
use serde::{Deserialize, Serialize};

/// The state of one server, as far as it knows.
// It cannot contain the replica's `Status`: the order of these fields is that of a frame, which has
// `keys` among them and no `problem`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Status {
    /// Its id.
    pub id: NodeId,
    /// The name of its cluster; may be empty.
    pub cluster: String,
    /// `leader`, `follower`, `candidate`, `pre-candidate`, `learner`, or `joining` while it waits
    /// to be added.
    pub role: String,
    /// Its term.
    pub term: Term,
    /// The server that it believes to be leader; its own id if it is leader.
    pub leader: Option<NodeId>,
    /// Its last entry.
    pub last: EntryId,
    /// The last entry that it knows to be committed.
    pub commit: LogIndex,
    /// The last entry that it has applied.
    pub applied: LogIndex,
    /// The last entry that its snapshot covers.
    pub snapshot: LogIndex,
    /// The number of keys in its store.
    pub keys: u64,
    /// The members by the latest membership in its log, ascending.
    pub members: Vec<Seat>,
    /// Its counters.
    pub metrics: Metrics,
    // A frame has no room for these: programs that use `Remote` decode exactly the fields above.
    #[serde(skip)]
    pub(crate) bytes: u64,
    #[serde(skip)]
    pub(crate) quota: u64,
    #[serde(skip)]
    pub(crate) problem: Option<String>,
    #[serde(skip)]
    pub(crate) replaced_bytes: u64,
}
