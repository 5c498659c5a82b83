//! The messages between servers, as plain data.

use super::bytes::Bytes;
use super::data::{Id, LogEntry, Members};
use super::read::counter;
use kvraft_engine::kv::Op;
use kvraft_engine::raft::{Campaign, ClusterId, Conflict, Envelope, Message, Mismatch, ReadId};
use kvraft_engine::types::{LogIndex, NodeId, Term};
use serde::{Deserialize, Serialize};
use std::num::NonZeroU64;
use std::sync::Arc;
use tsify::Tsify;

/// A message between servers.
#[derive(Debug, Clone, Deserialize, Serialize, Tsify)]
pub struct MessageEnvelope {
    /// The sender's cluster, a hash of its founders. A server of a release before 0.3.0 sends none.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[tsify(optional, type = "number")]
    pub cluster: Option<NonZeroU64>,
    pub from: u32,
    pub to: u32,
    #[serde(deserialize_with = "counter")]
    pub term: u64,
    pub message: RaftMessage,
}

/// The messages of Figure 2: `{ RequestVote: { last } }`.
#[derive(Debug, Clone, Deserialize, Serialize, Tsify)]
pub enum RaftMessage {
    /// `transfer` says that the leader asked for this election.
    RequestVote {
        last: Id,
        #[serde(default)]
        transfer: bool,
    },
    RequestPreVote {
        last: Id,
        round: u64,
    },
    RequestPreVoteResponse {
        round: u64,
        granted: bool,
    },
    TimeoutNow {},
    RequestVoteResponse {
        granted: bool,
    },
    AppendEntries {
        prev: Id,
        entries: Vec<LogEntry>,
        leader_commit: u64,
        round: u64,
    },
    AppendEntriesAccepted {
        match_index: u64,
        round: u64,
    },
    /// `conflict_term` is missing if the follower's log ends before `prev_index`.
    AppendEntriesRefused {
        prev_index: u64,
        #[tsify(optional)]
        conflict_term: Option<u64>,
        conflict_index: u64,
        round: u64,
    },
    InstallSnapshot {
        last: Id,
        members: Members,
        offset: u64,
        #[tsify(type = "number[]")]
        chunk: Bytes,
        done: bool,
    },
    InstallSnapshotResponse {
        last: Id,
        next_offset: u64,
    },
    ReadIndex {
        id: u64,
    },
    ReadIndexResponse {
        id: u64,
        index: u64,
    },
}

impl From<&Envelope<Op>> for MessageEnvelope {
    fn from(envelope: &Envelope<Op>) -> Self {
        let message = match &envelope.message {
            Message::RequestVote { last, campaign } => RaftMessage::RequestVote {
                last: (*last).into(),
                transfer: *campaign == Campaign::Transfer,
            },
            Message::RequestPreVote { last, round } => {
                RaftMessage::RequestPreVote { last: (*last).into(), round: *round }
            }
            Message::RequestPreVoteResponse { round, granted } => {
                RaftMessage::RequestPreVoteResponse { round: *round, granted: *granted }
            }
            Message::TimeoutNow => RaftMessage::TimeoutNow {},
            Message::RequestVoteResponse { granted } => {
                RaftMessage::RequestVoteResponse { granted: *granted }
            }
            Message::AppendEntries { prev, entries, leader_commit, round } => {
                RaftMessage::AppendEntries {
                    prev: (*prev).into(),
                    entries: entries.iter().map(Into::into).collect(),
                    leader_commit: leader_commit.0,
                    round: *round,
                }
            }
            Message::AppendEntriesResponse { outcome: Ok(index), round } => {
                RaftMessage::AppendEntriesAccepted { match_index: index.0, round: *round }
            }
            Message::AppendEntriesResponse { outcome: Err(mismatch), round } => {
                RaftMessage::AppendEntriesRefused {
                    prev_index: mismatch.prev_index.0,
                    conflict_term: mismatch.conflict.term.map(|term| term.0),
                    conflict_index: mismatch.conflict.index.0,
                    round: *round,
                }
            }
            Message::InstallSnapshot { last, membership, offset, chunk, done } => {
                RaftMessage::InstallSnapshot {
                    last: (*last).into(),
                    members: (&**membership).into(),
                    offset: *offset,
                    chunk: Bytes(Arc::clone(chunk)),
                    done: *done,
                }
            }
            Message::InstallSnapshotResponse { last, next_offset } => {
                RaftMessage::InstallSnapshotResponse {
                    last: (*last).into(),
                    next_offset: *next_offset,
                }
            }
            Message::ReadIndex { id } => RaftMessage::ReadIndex { id: id.0 },
            Message::ReadIndexResponse { id, index } => {
                RaftMessage::ReadIndexResponse { id: id.0, index: index.0 }
            }
        };
        let cluster = envelope.cluster.map(|cluster| cluster.0);
        Self { cluster, from: envelope.from.0, to: envelope.to.0, term: envelope.term.0, message }
    }
}

impl From<MessageEnvelope> for Envelope<Op> {
    fn from(envelope: MessageEnvelope) -> Self {
        let message = match envelope.message {
            RaftMessage::RequestVote { last, transfer } => {
                let campaign = if transfer { Campaign::Transfer } else { Campaign::Timeout };
                Message::RequestVote { last: last.into(), campaign }
            }
            RaftMessage::RequestPreVote { last, round } => {
                Message::RequestPreVote { last: last.into(), round }
            }
            RaftMessage::RequestPreVoteResponse { round, granted } => {
                Message::RequestPreVoteResponse { round, granted }
            }
            RaftMessage::TimeoutNow {} => Message::TimeoutNow,
            RaftMessage::RequestVoteResponse { granted } => {
                Message::RequestVoteResponse { granted }
            }
            RaftMessage::AppendEntries { prev, entries, leader_commit, round } => {
                Message::AppendEntries {
                    prev: prev.into(),
                    entries: entries.into_iter().map(Into::into).collect(),
                    leader_commit: LogIndex(leader_commit),
                    round,
                }
            }
            RaftMessage::AppendEntriesAccepted { match_index, round } => {
                Message::AppendEntriesResponse { outcome: Ok(LogIndex(match_index)), round }
            }
            RaftMessage::AppendEntriesRefused {
                prev_index,
                conflict_term,
                conflict_index,
                round,
            } => {
                let conflict =
                    Conflict { term: conflict_term.map(Term), index: LogIndex(conflict_index) };
                let mismatch = Mismatch { prev_index: LogIndex(prev_index), conflict };
                Message::AppendEntriesResponse { outcome: Err(mismatch), round }
            }
            RaftMessage::InstallSnapshot { last, members, offset, chunk, done } => {
                Message::InstallSnapshot {
                    last: last.into(),
                    membership: Arc::new(members.into()),
                    offset,
                    chunk: chunk.0,
                    done,
                }
            }
            RaftMessage::InstallSnapshotResponse { last, next_offset } => {
                Message::InstallSnapshotResponse { last: last.into(), next_offset }
            }
            RaftMessage::ReadIndex { id } => Message::ReadIndex { id: ReadId(id) },
            RaftMessage::ReadIndexResponse { id, index } => {
                Message::ReadIndexResponse { id: ReadId(id), index: LogIndex(index) }
            }
        };
        Self {
            cluster: envelope.cluster.map(ClusterId),
            from: NodeId(envelope.from),
            to: NodeId(envelope.to),
            term: Term(envelope.term),
            message,
        }
    }
}
