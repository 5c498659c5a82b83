//! What a server asks its driver to do, as plain data.

use super::data::{Id, LogEntry, Members, SnapshotState};
use super::message::MessageEnvelope;
use super::read::counter;
use super::reply::ServerReply;
use kvraft_engine::kv::{Execution, KvEffect, KvWarning, Op};
use kvraft_engine::raft::{Write, WriteId};
use kvraft_engine::types::{NodeId, Term};
use serde::{Deserialize, Serialize};
use std::fmt::Write as _;
use std::num::NonZeroU64;
use tsify::Tsify;

/// An action that a server asks its driver to carry out, in order.
#[derive(Debug, Serialize, Tsify)]
#[serde(tag = "kind", rename_all = "kebab-case")]
pub enum ServerEffect {
    PersistHardState(HardStateWrite),
    PersistLog(LogWrite),
    PersistSnapshot(SnapshotWrite),
    PersistFounders(FoundersWrite),
    PersistCluster(ClusterWrite),
    /// The store was replaced by a snapshot.
    Restored {
        last: Id,
    },
    /// Whether the requested membership change has started; if not, why.
    ChangeAccepted {
        accepted: bool,
        #[tsify(optional)]
        reason: Option<String>,
    },
    /// Send a message, but only when write `after` is durable.
    Send {
        after: u64,
        envelope: MessageEnvelope,
    },
    Reply(ServerReply),
    /// An entry was applied to the store; `executed` is false for no-ops and duplicates.
    Applied {
        entry: Id,
        executed: bool,
    },
    /// An event, in the words of the trace.
    Event {
        text: String,
        /// True if the operator should read the text, such as for a follower that has lost entries.
        #[serde(skip_serializing_if = "Option::is_none")]
        #[tsify(optional)]
        warning: Option<bool>,
    },
}

/// Make term and vote durable, and then call `persisted(id)`.
#[derive(Debug, Deserialize, Serialize, Tsify)]
pub struct HardStateWrite {
    pub id: u64,
    #[serde(deserialize_with = "counter")]
    pub current_term: u64,
    #[tsify(optional)]
    pub voted_for: Option<u32>,
}

/// Replace the log from index `first` on by `entries`, make that durable, and then call
/// `persisted(id)`.
#[derive(Debug, Deserialize, Serialize, Tsify)]
pub struct LogWrite {
    pub id: u64,
    pub first: u64,
    pub entries: Vec<LogEntry>,
    /// The server's term at this write. `Durable` recognises an old write by it; a disk need not keep it.
    #[tsify(optional)]
    pub in_term: Option<u64>,
}

/// Replace the log up to the snapshot's last entry by the snapshot, or the whole log if it does not
/// contain that entry. Make that durable, and then call `persisted(id)`.
#[derive(Debug, Deserialize, Serialize, Tsify)]
pub struct SnapshotWrite {
    pub id: u64,
    pub snapshot: SnapshotState,
}

/// Make the option `servers` durable for good, and then call `persisted(id)`. It is written once.
#[derive(Debug, Deserialize, Serialize, Tsify)]
pub struct FoundersWrite {
    pub id: u64,
    pub founders: Vec<u32>,
}

/// Make the cluster that the server joins durable for good, and then call `persisted(id)`. It is written
/// once.
#[derive(Debug, Deserialize, Serialize, Tsify)]
pub struct ClusterWrite {
    pub id: u64,
    #[tsify(type = "number")]
    pub cluster: NonZeroU64,
}

impl ServerEffect {
    /// An effect of the server `server`, whose latest write before it has left this `term` on the disk.
    pub fn of(server: NodeId, term: Term, effect: &KvEffect) -> Self {
        match effect {
            KvEffect::Persist { id, write } => Self::of_write(*id, term, write),
            KvEffect::Restored { last, .. } => Self::Restored { last: (*last).into() },
            KvEffect::ChangeAccepted(outcome) => Self::ChangeAccepted {
                accepted: outcome.is_ok(),
                reason: outcome.as_ref().err().map(ToString::to_string),
            },
            KvEffect::Send { after, envelope } => {
                Self::Send { after: after.0, envelope: envelope.into() }
            }
            KvEffect::Reply { client, number, reply } => {
                Self::Reply(ServerReply::new(server, *client, *number, reply))
            }
            KvEffect::Applied(applied) => Self::Applied {
                entry: applied.id.into(),
                executed: applied.outcome == Execution::Executed,
            },
            KvEffect::RaftEvent(event) => {
                // Most of these texts fit, so that the string need not grow.
                let mut text = String::with_capacity(32);
                write!(text, "{server} {event}").expect("a string takes any text");
                Self::Event { text, warning: None }
            }
        }
    }

    pub fn warning(server: NodeId, warning: KvWarning) -> Self {
        Self::Event { text: format!("{server}: {warning}"), warning: Some(true) }
    }

    fn of_write(WriteId(id): WriteId, term: Term, write: &Write<Op>) -> Self {
        match write {
            Write::HardState { current_term, voted_for } => {
                let voted_for = voted_for.map(|server| server.0);
                Self::PersistHardState(HardStateWrite {
                    id,
                    current_term: current_term.0,
                    voted_for,
                })
            }
            Write::Log { first, entries } => {
                let entries = entries.iter().map(Into::into).collect();
                Self::PersistLog(LogWrite { id, first: first.0, entries, in_term: Some(term.0) })
            }
            Write::Snapshot(snapshot) => {
                Self::PersistSnapshot(SnapshotWrite { id, snapshot: (&**snapshot).into() })
            }
            Write::Founders(founders) => {
                let founders = Members::from(&**founders).voters;
                Self::PersistFounders(FoundersWrite { id, founders })
            }
            Write::Cluster(cluster) => {
                Self::PersistCluster(ClusterWrite { id, cluster: cluster.0 })
            }
        }
    }
}
