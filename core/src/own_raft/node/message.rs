//! The requests of Figures 2 and 13 and their responses, as JSON. Other members travel unread.

use super::failure::Result;
use super::member::Member;
use crate::types::{EntryId, LogIndex, Term};
use serde_json::{Value, json};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LogEntry {
    pub term: u64,
    /// None for a no-op.
    pub command: Option<String>,
}

impl LogEntry {
    pub fn read(entry: Member<'_>) -> Result<Self> {
        entry.object()?;
        let command = entry.get("command").optional(Member::text)?;
        Ok(Self { term: entry.get("term").number()?, command })
    }

    pub fn to_json(&self) -> Value {
        json!({ "term": self.term, "command": self.command })
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RpcKind {
    Vote,
    PreVote,
    Append,
    Snapshot,
}

impl RpcKind {
    const ALL: [Self; 4] = [Self::Vote, Self::PreVote, Self::Append, Self::Snapshot];

    pub fn name(self) -> &'static str {
        match self {
            Self::Vote => "vote",
            Self::PreVote => "prevote",
            Self::Append => "append",
            Self::Snapshot => "snapshot",
        }
    }

    /// The kind of a message; none for a kind of the node's own, if those are allowed.
    pub fn read(message: Member<'_>, allows_own: bool) -> Result<Option<Self>> {
        let kind = message.get("kind");
        if !allows_own {
            kind.choice(&Self::ALL.map(Self::name))?;
        }
        let name = kind.text()?;
        Ok(Self::ALL.into_iter().find(|kind| kind.name() == name))
    }

    /// The names of the index and the term of the entry that a request refers to.
    fn entry_names(self) -> [&'static str; 2] {
        match self {
            Self::Vote | Self::PreVote => ["lastLogIndex", "lastLogTerm"],
            Self::Append => ["prevLogIndex", "prevLogTerm"],
            Self::Snapshot => ["lastIncludedIndex", "lastIncludedTerm"],
        }
    }

    /// The member in which a response says yes or no.
    fn verdict_name(self) -> Option<&'static str> {
        match self {
            Self::Vote | Self::PreVote => Some("voteGranted"),
            Self::Append => Some("success"),
            Self::Snapshot => None,
        }
    }
}

/// A request. The fields that its kind does not have are empty.
#[derive(Clone, Debug)]
pub struct RpcRequest {
    pub kind: RpcKind,
    pub term: u64,
    /// A candidate's last entry, the entry before `entries`, or the last one in the snapshot.
    pub entry: EntryId,
    pub entries: Vec<LogEntry>,
    pub commit: u64,
    pub data: String,
}

impl RpcRequest {
    pub fn new(kind: RpcKind, term: u64, entry: EntryId) -> Self {
        Self { kind, term, entry, entries: Vec::new(), commit: 0, data: String::new() }
    }

    pub fn read(kind: RpcKind, message: Member<'_>) -> Result<Self> {
        let own_term = message.get("term").number()?;
        let [index, term] = kind.entry_names().map(|name| message.get(name).number());
        let mut request = Self::new(kind, own_term, EntryId::new(LogIndex(index?), Term(term?)));
        match kind {
            RpcKind::Vote | RpcKind::PreVote => {}
            RpcKind::Append => {
                request.entries = message.get("entries").list(LogEntry::read)?;
                request.commit = message.get("leaderCommit").number()?;
            }
            RpcKind::Snapshot => request.data = message.get("data").text()?,
        }
        Ok(request)
    }

    /// The members that are numbers.
    pub fn numbers(&self) -> Value {
        let [index, term] = self.kind.entry_names();
        let mut numbers =
            json!({ "term": self.term, index: self.entry.index.0, term: self.entry.term.0 });
        if self.kind == RpcKind::Append {
            numbers["leaderCommit"] = self.commit.into();
        }
        numbers
    }

    pub fn to_json(&self, to: u32) -> Value {
        let mut message = self.numbers();
        message["to"] = to.into();
        message["kind"] = self.kind.name().into();
        match self.kind {
            RpcKind::Vote | RpcKind::PreVote => {}
            RpcKind::Append => {
                message["entries"] = self.entries.iter().map(LogEntry::to_json).collect();
            }
            RpcKind::Snapshot => message["data"] = self.data.as_str().into(),
        }
        message
    }
}

#[derive(Clone, Copy, Debug)]
pub struct RpcResponse {
    pub term: u64,
    /// `voteGranted` or `success`; always true for a snapshot.
    pub is_granted: bool,
    pub conflict_index: Option<u64>,
    pub conflict_term: Option<u64>,
}

impl RpcResponse {
    pub fn new(term: u64, is_granted: bool) -> Self {
        Self { term, is_granted, conflict_index: None, conflict_term: None }
    }

    pub fn read(kind: RpcKind, response: Member<'_>) -> Result<Self> {
        // Programs write 0, -1 or null where they have no hint.
        let hint = |name| response.get(name).value.as_u64().filter(|&hint| hint > 0);
        Ok(Self {
            term: response.get("term").number()?,
            is_granted: kind.verdict_name().map_or(Ok(true), |name| response.get(name).flag())?,
            conflict_index: hint("conflictIndex"),
            conflict_term: hint("conflictTerm"),
        })
    }

    pub fn to_json(self, kind: RpcKind) -> Value {
        let mut response = json!({ "term": self.term });
        if let Some(name) = kind.verdict_name() {
            response[name] = self.is_granted.into();
        }
        if let Some(index) = self.conflict_index {
            response["conflictIndex"] = index.into();
            response["conflictTerm"] = self.conflict_term.into();
        }
        response
    }
}
