//! The requests of Figures 2 and 13 and their responses, as JSON. Other members travel unread.

use super::failure::Result;
use super::json::{List, OrNull, Quoted};
use super::member::Member;
use kvraft_engine::types::{EntryId, LogIndex, Term};
use std::borrow::Cow;
use std::fmt;

/// An entry. It is displayed as JSON.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LogEntry<'a> {
    pub term: u64,
    /// None for a no-op.
    pub command: Option<Cow<'a, str>>,
}

impl<'a> LogEntry<'a> {
    pub fn read(entry: Member<'a, '_>) -> Result<Self> {
        entry.object()?;
        let command = entry.get("command").optional(Member::text)?;
        Ok(Self { term: entry.get("term").number()?, command })
    }

    pub fn into_owned(self) -> LogEntry<'static> {
        LogEntry { term: self.term, command: self.command.map(|text| text.into_owned().into()) }
    }
}

impl fmt::Display for LogEntry<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(r#"{"term":"#)?;
        self.term.fmt(f)?;
        f.write_str(r#","command":"#)?;
        OrNull(self.command.as_deref().map(Quoted)).fmt(f)?;
        f.write_str("}")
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
    pub fn read(message: Member<'_, '_>, allows_own: bool) -> Result<Option<Self>> {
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
pub struct RpcRequest<'a> {
    pub kind: RpcKind,
    pub term: u64,
    /// A candidate's last entry, the entry before `entries`, or the last one in the snapshot.
    pub entry: EntryId,
    pub entries: Vec<LogEntry<'a>>,
    pub commit: u64,
    pub data: Cow<'a, str>,
}

impl<'a> RpcRequest<'a> {
    pub fn new(kind: RpcKind, term: u64, entry: EntryId) -> Self {
        Self { kind, term, entry, entries: Vec::new(), commit: 0, data: "".into() }
    }

    /// Reads only the term and the entry that it refers to.
    pub fn read_head(kind: RpcKind, message: Member<'a, '_>) -> Result<Self> {
        let own_term = message.get("term").number()?;
        let [index, term] = kind.entry_names().map(|name| message.get(name).number());
        Ok(Self::new(kind, own_term, EntryId::new(LogIndex(index?), Term(term?))))
    }

    pub fn read(kind: RpcKind, message: Member<'a, '_>) -> Result<Self> {
        let mut request = Self::read_head(kind, message)?;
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

    /// The members that are numbers, as JSON without its braces.
    pub fn numbers(&self) -> impl fmt::Display {
        fmt::from_fn(|f| {
            let ([index, term], entry) = (self.kind.entry_names(), self.entry);
            let (own, at, of) = (self.term, entry.index.0, entry.term.0);
            write!(f, r#""term":{own},"{index}":{at},"{term}":{of}"#)?;
            if self.kind == RpcKind::Append {
                write!(f, r#","leaderCommit":{}"#, self.commit)?;
            }
            Ok(())
        })
    }

    pub fn to_json(&self, to: u32) -> impl fmt::Display {
        fmt::from_fn(move |f| {
            write!(f, r#"{{{},"to":{to},"kind":"{}""#, self.numbers(), self.kind.name())?;
            match self.kind {
                RpcKind::Vote | RpcKind::PreVote => f.write_str("}"),
                RpcKind::Append => write!(f, r#","entries":{}}}"#, List(&self.entries)),
                RpcKind::Snapshot => write!(f, r#","data":{}}}"#, Quoted(&self.data)),
            }
        })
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

    pub fn read(kind: RpcKind, response: Member<'_, '_>) -> Result<Self> {
        // Programs write 0, -1 or null where they have no hint.
        let hint = |name| response.get(name).as_number().filter(|&hint| hint > 0);
        Ok(Self {
            term: response.get("term").number()?,
            is_granted: kind.verdict_name().map_or(Ok(true), |name| response.get(name).flag())?,
            conflict_index: hint("conflictIndex"),
            conflict_term: hint("conflictTerm"),
        })
    }

    pub fn to_json(self, kind: RpcKind) -> impl fmt::Display {
        fmt::from_fn(move |f| {
            write!(f, r#"{{"term":{}"#, self.term)?;
            if let Some(name) = kind.verdict_name() {
                write!(f, r#","{name}":{}"#, self.is_granted)?;
            }
            if let Some(index) = self.conflict_index {
                let term = OrNull(self.conflict_term);
                write!(f, r#","conflictIndex":{index},"conflictTerm":{term}"#)?;
            }
            f.write_str("}")
        })
    }
}
