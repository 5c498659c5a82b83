//! What the frames between processes contain.
//!
//! Servers are upgraded one at a time, so no field may be added to these types, and each variant keeps
//! its position. A new variant goes to the end, and needs a new [`LEVEL`].

use crate::call::{Caller, Outcome, Request, Trouble};
use crate::digest::Digest;
use crate::identity::{Card, Identity};
use crate::loss::Loss;
use crate::members::Change;
use crate::proposal::size_of_payload;
use crate::service::Service;
use crate::unfit::Unfit;
use kvraft_engine::raft::{Envelope, Message};
use kvraft_engine::types::{EntryId, LogIndex, NodeId};
use serde::{Deserialize, Serialize};
use std::sync::Arc;

/// The maximum bytes of the entries in an AppendEntries with several, so that it fits into a frame.
pub const ENTRIES_BYTES: usize = 1 << 20;

/// The frames that this release knows. It is the value of a server's signs of life, which is 0 before
/// release 0.1.6.
pub const LEVEL: u8 = 1;

/// The process at the other end of a connection.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Origin {
    pub id: NodeId,
    /// A random number for each start.
    pub incarnation: u64,
}

/// The first frame of a connection.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Hello {
    /// A server. It receives the other's [`Card`], and then sends [`Frame`]s.
    Peer(Box<Card>),
    /// Only keeps the position of the next variant.
    Unused,
    /// A client. It sends one [`Ask`] at a time, and receives [`ToHandle`]s.
    Handle,
}

/// What a server tells its clients about its cluster.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Cluster {
    pub identity: Identity,
    /// A blank server belongs to no cluster yet.
    pub is_blank: bool,
    /// The `raft` addresses of the members.
    pub addresses: Vec<String>,
}

/// What a server sends after [`Hello::Handle`].
#[derive(Debug, Serialize, Deserialize)]
#[serde(bound = "")]
pub enum ToHandle<S: Service> {
    Tell(Tell<S>),
    /// The first frame. It comes again after each change, so that even an idle handle has it.
    Cluster(Arc<Cluster>),
}

/// What one server sends to another.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(bound = "")]
pub enum Frame<S: Service> {
    /// A message of Raft.
    Message(Envelope<S::Proposal>),
    /// What a client asked of the sender, passed to the leader with the sender's ticket.
    Ask(u64, Ask<S>),
    /// The result for a ticket. None: nothing was done, because the sender is not leader.
    Tell(u64, Option<Tell<S>>),
    /// The sender's card has changed.
    Card(Box<Card>),
    /// The sender's incarnation, before all other frames.
    Incarnation(u64),
    /// A vote or pre-vote of a server with this loss.
    Vote(Envelope<S::Proposal>, Loss),
    /// The receiver has acknowledged this entry, and then refused it.
    Acknowledged(EntryId),
    /// Only keeps the positions of the next variants.
    Unused,
    /// The version of a method, and by that method the digest of the sender's state after this entry.
    DigestBy(u32, LogIndex, Digest),
    /// Whether the sender is unfit.
    Fitness(Option<Unfit>),
    /// The sender's snapshots fail. It asks its leader for one that ends after this entry.
    Borrow(LogIndex),
}

impl<S: Service> Frame<S> {
    pub fn envelope(&self) -> Option<&Envelope<S::Proposal>> {
        if let Self::Message(it) | Self::Vote(it, _) = self { Some(it) } else { None }
    }

    /// Approximate size in memory, in bytes.
    pub fn size(&self) -> usize {
        let content = match self {
            Self::Message(Envelope { message: Message::AppendEntries { entries, .. }, .. }) => {
                entries.iter().map(|entry| size_of_payload(&entry.payload)).sum()
            }
            Self::Message(Envelope { message: Message::InstallSnapshot { chunk, .. }, .. }) => {
                chunk.len()
            }
            Self::Ask(_, ask) => ask.size(),
            Self::Tell(_, Some(tell)) => tell.size(),
            Self::Message(_)
            | Self::Tell(..)
            | Self::Card(_)
            | Self::Incarnation(_)
            | Self::Vote(..)
            | Self::Unused
            | Self::DigestBy(..)
            | Self::Fitness(_)
            | Self::Borrow(_)
            | Self::Acknowledged(_) => 0,
        };
        size_of::<Self>() + content
    }
}

/// What a client can ask.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(bound = "")]
pub enum Ask<S: Service> {
    Call(Arc<S::Call>),
    Change(Box<Change>),
    Status,
}

impl<S: Service> Ask<S> {
    /// Whether it can change anything.
    pub fn has_effect(&self) -> bool {
        match self {
            Self::Call(call) => !call.is_read(),
            Self::Change(_) => true,
            Self::Status => false,
        }
    }

    /// Whether doing it twice is the same as doing it once.
    pub fn may_be_repeated(&self) -> bool {
        !matches!(self, Self::Call(call) if !call.is_read() && call.caller().is_none())
    }

    pub fn caller(&self) -> Option<Caller> {
        if let Self::Call(call) = self { call.caller() } else { None }
    }

    /// Approximate size in memory, in bytes.
    pub fn size(&self) -> usize {
        if let Self::Call(call) = self { call.size() } else { 0 }
    }
}

/// The result of an [`Ask`].
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(bound = "")]
pub enum Tell<S: Service> {
    Done(S::Done),
    Changed,
    Status(Box<S::Status>),
    Trouble(Trouble),
}

impl<S: Service> Tell<S> {
    /// The length of its value.
    pub fn size(&self) -> usize {
        if let Self::Done(done) = self { done.size() } else { 0 }
    }

    pub fn done(self) -> Result<S::Done, Trouble> {
        if let Self::Done(done) = self { Ok(done) } else { Err(self.trouble()) }
    }

    pub fn changed(self) -> Result<(), Trouble> {
        if self == Self::Changed { Ok(()) } else { Err(self.trouble()) }
    }

    pub fn status(self) -> Result<S::Status, Trouble> {
        if let Self::Status(status) = self { Ok(*status) } else { Err(self.trouble()) }
    }

    fn trouble(self) -> Trouble {
        if let Self::Trouble(trouble) = self { trouble } else { Trouble::Unknown }
    }
}
