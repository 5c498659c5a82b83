//! Commands, log entries and the persistent state, as plain data.

use super::bytes::Bytes;
use super::read::counter;
use super::session_rule::SessionRule;
use crate::error::LabError;
use kvraft_engine::kv::{self, Op};
use kvraft_engine::raft::{ClusterId, Durable, Entry, Membership, Payload, Snapshot};
use kvraft_engine::types::{ClientId, EntryId, LogIndex, NodeId, RequestNumber, Term};
use serde::{Deserialize, Serialize};
use std::num::NonZeroU64;
use std::sync::Arc;
use tsify::Tsify;

/// Persistent state (Figure 2).
#[derive(Debug, Clone, Default, Deserialize, Serialize, Tsify)]
pub struct DurableState {
    #[serde(deserialize_with = "counter")]
    pub current_term: u64,
    /// Keep any number here. Release 0.1.4 counted restarts by votes for ids above 2,000,000,000.
    #[tsify(optional)]
    pub voted_for: Option<u32>,
    #[tsify(optional)]
    pub snapshot: Option<SnapshotState>,
    /// The entries after the snapshot, or from index 1 on if there is none.
    pub log: Vec<LogEntry>,
    /// The option `servers` of the server's first start. A state of a release before 0.2.0 has none.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[tsify(optional)]
    pub founders: Option<Vec<u32>>,
    /// The cluster that an added server has joined.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[tsify(optional, type = "number")]
    pub cluster: Option<NonZeroU64>,
}

/// A snapshot: the store and its sessions as bytes.
#[derive(Debug, Clone, Deserialize, Serialize, Tsify)]
pub struct SnapshotState {
    pub last: Id,
    pub members: Members,
    #[tsify(type = "number[]")]
    pub data: Bytes,
}

/// The members of the cluster. During a change, `outgoing` has the old voters.
#[derive(Debug, Clone, Deserialize, Serialize, Tsify)]
pub struct Members {
    pub voters: Vec<u32>,
    #[serde(default)]
    pub outgoing: Vec<u32>,
    #[serde(default)]
    pub learners: Vec<u32>,
}

/// A log entry. Without a request, members or a rule, it is a leader's no-op.
#[derive(Debug, Clone, Deserialize, Serialize, Tsify)]
pub struct LogEntry {
    #[serde(deserialize_with = "counter")]
    pub term: u64,
    #[tsify(optional)]
    pub request: Option<ClientRequest>,
    #[tsify(optional)]
    pub members: Option<Members>,
    /// The rule that this entry sets; `request` then holds the same in the engine's form. An earlier
    /// release refuses an entry with this field, and so does not take it for a client's request.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[tsify(optional)]
    pub session_rule: Option<SessionRule>,
}

/// A client's request. A client makes one request at a time, and each new one has a higher `number`.
/// A client that has lost its count, as after a reload, needs a new id. `Clerk` keeps these rules.
#[derive(Debug, Clone, Deserialize, Serialize, Tsify)]
pub struct ClientRequest {
    pub client: u32,
    pub number: u64,
    pub command: Command,
}

/// A command: `{ put: { key, value } }`.
#[derive(Debug, Clone, Deserialize, Serialize, Tsify)]
#[serde(rename_all = "lowercase")]
pub enum Command {
    /// `via` is `log` by default. With `version`, the reply has the version that `putat` needs.
    Get {
        #[tsify(type = "string")]
        key: kv::Text,
        #[serde(default)]
        #[tsify(type = r#""log" | "index" | "lease" | "version" | (string & {})"#)]
        via: Via,
    },
    Put {
        #[tsify(type = "string")]
        key: kv::Text,
        #[tsify(type = "string")]
        value: kv::Text,
    },
    PutAt {
        #[tsify(type = "string")]
        key: kv::Text,
        #[tsify(type = "string")]
        value: kv::Text,
        version: u64,
    },
    OpenSession {},
    Append {
        #[tsify(type = "string")]
        key: kv::Text,
        #[tsify(type = "string")]
        value: kv::Text,
    },
    Delete {
        #[tsify(type = "string")]
        key: kv::Text,
    },
    Cas {
        #[tsify(type = "string")]
        key: kv::Text,
        #[tsify(type = "string")]
        expected: kv::Text,
        #[tsify(type = "string")]
        new: kv::Text,
    },
}

/// The `ReadMode` of a Get.
#[derive(Debug, Clone, Copy, Default, Deserialize, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum Via {
    #[default]
    #[serde(alias = "")]
    Log,
    Index,
    Lease,
    Version,
}

/// Identifies an entry.
#[derive(Debug, Clone, Copy, Deserialize, Serialize, Tsify)]
pub struct Id {
    #[serde(deserialize_with = "counter")]
    pub index: u64,
    #[serde(deserialize_with = "counter")]
    pub term: u64,
}

impl From<&kv::Command> for Command {
    fn from(command: &kv::Command) -> Self {
        match command {
            kv::Command::Get { key, via } => {
                let via = match via {
                    kv::ReadMode::Log => Via::Log,
                    kv::ReadMode::Index => Via::Index,
                    kv::ReadMode::Lease => Via::Lease,
                    kv::ReadMode::Version => Via::Version,
                };
                Self::Get { key: key.clone(), via }
            }
            kv::Command::Put { key, value } => Self::Put { key: key.clone(), value: value.clone() },
            kv::Command::Append { key, value } => {
                Self::Append { key: key.clone(), value: value.clone() }
            }
            kv::Command::PutAt { key, value, version } => {
                Self::PutAt { key: key.clone(), value: value.clone(), version: *version }
            }
            kv::Command::OpenSession => Self::OpenSession {},
            kv::Command::Delete { key } => Self::Delete { key: key.clone() },
            kv::Command::Cas { key, expected, new } => {
                Self::Cas { key: key.clone(), expected: expected.clone(), new: new.clone() }
            }
        }
    }
}

impl From<Command> for kv::Command {
    fn from(command: Command) -> Self {
        match command {
            Command::Get { key, via } => {
                let via = match via {
                    Via::Log => kv::ReadMode::Log,
                    Via::Index => kv::ReadMode::Index,
                    Via::Lease => kv::ReadMode::Lease,
                    Via::Version => kv::ReadMode::Version,
                };
                Self::Get { key, via }
            }
            Command::Put { key, value } => Self::Put { key, value },
            Command::Append { key, value } => Self::Append { key, value },
            Command::PutAt { key, value, version } => Self::PutAt { key, value, version },
            Command::OpenSession {} => Self::OpenSession,
            Command::Delete { key } => Self::Delete { key },
            Command::Cas { key, expected, new } => Self::Cas { key, expected, new },
        }
    }
}

impl From<ClientRequest> for Op {
    fn from(request: ClientRequest) -> Self {
        Arc::new(kv::Request {
            client: ClientId(request.client),
            number: RequestNumber(request.number),
            command: request.command.into(),
        })
    }
}

impl From<&Op> for ClientRequest {
    fn from(request: &Op) -> Self {
        let command = (&request.command).into();
        Self { client: request.client.0, number: request.number.0, command }
    }
}

impl From<&Entry<Op>> for LogEntry {
    fn from(entry: &Entry<Op>) -> Self {
        let (request, members, rule) = match &entry.payload {
            Payload::Noop => (None, None, None),
            Payload::Membership(membership) => (None, Some((&**membership).into()), None),
            Payload::Command(request) => (Some(request.into()), None, request.session_rule()),
        };
        Self { term: entry.term.0, request, members, session_rule: rule.map(Into::into) }
    }
}

impl From<LogEntry> for Entry<Op> {
    fn from(entry: LogEntry) -> Self {
        let payload = match (entry.session_rule, entry.request, entry.members) {
            (_, Some(request), _) => Payload::Command(request.into()),
            // `log()` shows the rule without its request.
            (Some(rule), None, _) => {
                let rule = kv::SessionRule::from_number(rule.sessions_max.unwrap_or(0));
                Payload::Command(rule.entry())
            }
            (None, None, Some(members)) => Payload::Membership(Arc::new(members.into())),
            (None, None, None) => Payload::Noop,
        };
        Self { term: Term(entry.term), payload }
    }
}

impl From<&Membership> for Members {
    fn from(membership: &Membership) -> Self {
        let ids = |servers: &[NodeId]| servers.iter().map(|server| server.0).collect();
        Self {
            voters: ids(membership.voters()),
            outgoing: ids(membership.outgoing()),
            learners: ids(membership.learners()),
        }
    }
}

impl From<Members> for Membership {
    fn from(members: Members) -> Self {
        let ids = |list: Vec<u32>| list.into_iter().map(NodeId).collect::<Vec<_>>();
        let target = Self::new(ids(members.voters)).with_learners(ids(members.learners));
        if members.outgoing.is_empty() {
            return target;
        }
        Self::new(ids(members.outgoing)).joint_with(&target)
    }
}

impl From<&Snapshot> for SnapshotState {
    fn from(snapshot: &Snapshot) -> Self {
        Self {
            last: snapshot.last.into(),
            members: (&*snapshot.membership).into(),
            data: Bytes(Arc::clone(&snapshot.data)),
        }
    }
}

impl From<SnapshotState> for Snapshot {
    fn from(state: SnapshotState) -> Self {
        Self {
            last: state.last.into(),
            membership: Arc::new(state.members.into()),
            data: state.data.0,
        }
    }
}

impl From<EntryId> for Id {
    fn from(id: EntryId) -> Self {
        Self { index: id.index.0, term: id.term.0 }
    }
}

impl From<Id> for EntryId {
    fn from(id: Id) -> Self {
        Self::new(LogIndex(id.index), Term(id.term))
    }
}

impl From<DurableState> for Durable<Op> {
    fn from(state: DurableState) -> Self {
        Self {
            snapshot: state.snapshot.map(|snapshot| Arc::new(snapshot.into())),
            current_term: Term(state.current_term),
            voted_for: state.voted_for.map(NodeId),
            log: state.log.into_iter().map(Into::into).collect(),
            founders: state.founders.map(founders),
            cluster: state.cluster.map(ClusterId),
        }
    }
}

impl From<&Durable<Op>> for DurableState {
    fn from(durable: &Durable<Op>) -> Self {
        Self {
            current_term: durable.current_term.0,
            voted_for: durable.voted_for.map(|server| server.0),
            snapshot: durable.snapshot.as_deref().map(Into::into),
            log: durable.log.iter().map(Into::into).collect(),
            founders: durable.founders.as_deref().map(|it| Members::from(it).voters),
            cluster: durable.cluster.map(|cluster| cluster.0),
        }
    }
}

pub fn founders(servers: Vec<u32>) -> Arc<Membership> {
    Arc::new(Membership::new(servers.into_iter().map(NodeId)))
}

/// Refuses a key or value that is longer than the store allows.
pub fn check_lengths(command: &kv::Command) -> Result<(), LabError> {
    command.validate().map_err(|error| {
        let is_key = matches!(error, kv::CommandError::KeyTooLong { .. });
        LabError::said(if is_key { "key-too-long" } else { "value-too-long" }, &error)
    })
}

/// The ids of a list of servers, in which none may be twice. `what` is the name of the list.
pub fn distinct(what: &str, servers: &[u32]) -> Result<Vec<NodeId>, LabError> {
    let mut sorted = servers.to_vec();
    sorted.sort_unstable();
    match sorted.windows(2).find(|pair| pair[0] == pair[1]) {
        Some(pair) => Err(LabError::invalid(what, &format!("server {} is named twice", pair[0]))),
        None => Ok(servers.iter().copied().map(NodeId).collect()),
    }
}
