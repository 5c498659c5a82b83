//! The messages between servers: the RPCs of Figures 2 and 13, and those of PreVote, reads and
//! leadership transfer. Most come in pairs of request and response. A response is a message like
//! any other; no call waits for it.

use super::cluster_id::ClusterId;
use super::log::{Conflict, Entries};
use super::membership::Membership;
use crate::types::{EntryId, LogIndex, NodeId, Term};
use std::sync::Arc;

/// A message with its sender, its receiver, and the sender's term, which every message carries
/// (paper §5.1).
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Envelope<C> {
    /// The sender's cluster. None if the sender does not know it, or is of a release before 0.3.0.
    pub cluster: Option<ClusterId>,
    /// The sender.
    pub from: NodeId,
    /// The receiver.
    pub to: NodeId,
    /// The sender's current term.
    pub term: Term,
    /// The content.
    pub message: Message<C>,
}

/// The messages, named as in the paper and the dissertation.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum Message<C> {
    /// A candidate asks for a vote.
    RequestVote {
        /// The candidate's last entry (`lastLogIndex`, `lastLogTerm`).
        last: EntryId,
        /// Why it is a candidate.
        campaign: Campaign,
    },
    /// The response to [`Message::RequestVote`].
    RequestVoteResponse {
        /// Whether the sender votes for the receiver in this term (`voteGranted`).
        granted: bool,
    },
    /// A server asks whether it would get a vote in the term after its own (diss. §9.6).
    RequestPreVote {
        /// The server's last entry.
        last: EntryId,
        /// The id of this attempt, so that a late response does not count for a later attempt, even
        /// after a restart. It is below 2^53.
        round: u64,
    },
    /// The response to [`Message::RequestPreVote`]. It is no promise, and nothing is written for
    /// it.
    RequestPreVoteResponse {
        /// The id of the attempt it belongs to.
        round: u64,
        /// Whether the sender would vote for the receiver.
        granted: bool,
    },
    /// A leader asks a server that has its whole log to start an election now (diss. §3.10).
    TimeoutNow,
    /// A leader replicates entries. Without entries the message is a heartbeat. That still
    /// checks `prev`, and announces the commit index.
    AppendEntries {
        /// The entry immediately before `entries` (`prevLogIndex`, `prevLogTerm`).
        prev: EntryId,
        /// The entries to append, the first at `prev.index + 1`.
        entries: Entries<C>,
        /// The leader's commit index (`leaderCommit`).
        leader_commit: LogIndex,
        /// The leader's current round. The response repeats it, which shows how recently the
        /// follower heard the leader.
        round: u64,
    },
    /// A leader sends a chunk of its snapshot (Figure 13).
    InstallSnapshot {
        /// The last entry the snapshot covers (`lastIncludedIndex`, `lastIncludedTerm`).
        last: EntryId,
        /// The membership as of that entry.
        membership: Arc<Membership>,
        /// Position of the chunk's first byte in the snapshot.
        offset: u64,
        /// The bytes of the chunk.
        #[cfg_attr(feature = "serde", serde(with = "super::bytes"))]
        chunk: Arc<[u8]>,
        /// Whether it is the last chunk.
        done: bool,
    },
    /// The response to a chunk that does not complete the snapshot. One that does is answered by an
    /// AppendEntriesResponse for the entries up to `last`.
    InstallSnapshotResponse {
        /// The last entry that the snapshot covers.
        last: EntryId,
        /// Position of the first byte of the chunk the follower needs next.
        next_offset: u64,
    },
    /// The response to AppendEntries.
    AppendEntriesResponse {
        /// The last index up to which the follower's log is now known to equal the leader's, or why
        /// the follower refused.
        outcome: Result<LogIndex, Mismatch>,
        /// The round of the request. 0 if this responds to something else, or to a request of an
        /// earlier term: each term counts its rounds from 1.
        round: u64,
    },
    /// A follower asks the leader for the index it must apply before it may answer a read (diss.
    /// §6.4).
    ReadIndex {
        /// The follower's id of the read.
        id: ReadId,
    },
    /// The response to [`Message::ReadIndex`].
    ReadIndexResponse {
        /// The follower's id of the read.
        id: ReadId,
        /// The index the follower must apply first.
        index: LogIndex,
    },
}

/// Why a server became a candidate.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum Campaign {
    /// It did not hear a leader for an election timeout.
    Timeout,
    /// The leader asked it to take over, so voters need not protect that leader (diss. §4.2.3).
    Transfer,
}

/// A refusal of an AppendEntries.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Mismatch {
    /// `prev.index` of the refused request. A refusal may arrive late: this ties it to its request
    /// (etcd-io/raft#149).
    pub prev_index: LogIndex,
    /// Where the follower's log disagrees with the leader's.
    pub conflict: Conflict,
}

/// The id of a read. The driver's ids are unique since the server started. The ids in messages are
/// also unique across restarts, so they may differ from the driver's. They are below 2^53.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct ReadId(pub u64);
