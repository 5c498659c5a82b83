//! Messages on the network: their addresses, their content, and where they are.

use kvraft_engine::kv::{Answer, Op, Reply};
use kvraft_engine::raft::{Campaign, Entry, Envelope, Message, Mismatch, Payload};
use kvraft_engine::types::{ClientId, EntryId, LogIndex, NodeId, RequestNumber, Term, Tick};
use std::fmt;

/// The id of a message. A run counts its messages from 1.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct MessageId(pub u64);

impl fmt::Display for MessageId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "m{}", self.0)
    }
}

/// The sender or receiver of a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Address {
    /// A server.
    Server(NodeId),
    /// A client.
    Client(ClientId),
}

impl From<NodeId> for Address {
    fn from(server: NodeId) -> Self {
        Self::Server(server)
    }
}

impl From<ClientId> for Address {
    fn from(client: ClientId) -> Self {
        Self::Client(client)
    }
}

impl fmt::Display for Address {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Server(server) => server.fmt(f),
            Self::Client(client) => client.fmt(f),
        }
    }
}

/// One direction of a link, as sender and receiver. None: all links, including those of clients, in
/// both directions.
pub type Direction = Option<(Address, Address)>;

/// The content of a message on the network.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Packet {
    /// A message from server to server.
    Raft(Envelope<Op>),
    /// A request from a client to a server.
    Request(Op),
    /// A reply from a server to a client.
    Reply {
        /// The number of the client's request.
        number: RequestNumber,
        /// The reply.
        reply: Reply,
    },
}

/// Approximate size in bytes of everything but the content: addresses, term, kind, numbers.
const ENVELOPE_SIZE: u64 = 40;

impl Packet {
    /// Approximate size on the wire, in bytes.
    pub fn size(&self) -> u64 {
        let content = match self {
            Self::Raft(Envelope { message, .. }) => match message {
                Message::AppendEntries { entries, .. } => entries.iter().map(entry_size).sum(),
                Message::InstallSnapshot { chunk, .. } => chunk.len() as u64,
                Message::RequestVote { .. }
                | Message::RequestVoteResponse { .. }
                | Message::RequestPreVote { .. }
                | Message::RequestPreVoteResponse { .. }
                | Message::TimeoutNow
                | Message::ReadIndex { .. }
                | Message::ReadIndexResponse { .. }
                | Message::InstallSnapshotResponse { .. }
                | Message::AppendEntriesResponse { .. } => 0,
            },
            Self::Request(request) => request.size(),
            Self::Reply { reply: Reply::Executed(answer), .. } => answer_size(answer),
            Self::Reply { .. } => 0,
        };
        ENVELOPE_SIZE + content
    }

    /// What events say about it: everything except the content of entries.
    #[inline(always)]
    pub fn summary(&self) -> Summary {
        match self {
            Self::Raft(Envelope { term, message, .. }) => {
                let term = *term;
                match *message {
                    Message::RequestVote { last, campaign } => {
                        Summary::RequestVote { term, last, campaign }
                    }
                    Message::RequestPreVote { last, .. } => Summary::RequestPreVote { term, last },
                    Message::RequestPreVoteResponse { granted, .. } => {
                        Summary::RequestPreVoteResponse { term, granted }
                    }
                    Message::InstallSnapshot { last, offset, ref chunk, done, .. } => {
                        let bytes = chunk.len() as u64;
                        Summary::InstallSnapshot { term, last, offset, bytes, done }
                    }
                    Message::InstallSnapshotResponse { last, next_offset } => {
                        Summary::InstallSnapshotResponse { term, last, next_offset }
                    }
                    Message::ReadIndex { .. } => Summary::ReadIndex { term },
                    Message::ReadIndexResponse { index, .. } => {
                        Summary::ReadIndexResponse { term, index }
                    }
                    Message::TimeoutNow => Summary::TimeoutNow { term },
                    Message::RequestVoteResponse { granted } => {
                        Summary::RequestVoteResponse { term, granted }
                    }
                    Message::AppendEntries { prev, ref entries, leader_commit, .. } => {
                        let count = entries.len() as u64;
                        Summary::AppendEntries { term, prev, count, leader_commit }
                    }
                    Message::AppendEntriesResponse { outcome, .. } => {
                        Summary::AppendEntriesResponse { term, outcome }
                    }
                }
            }
            Self::Request(request) => {
                Summary::Request { client: request.client, number: request.call() }
            }
            Self::Reply { number, reply } => Summary::Reply {
                number: number.call(),
                definite: matches!(reply, Reply::Executed(_)),
            },
        }
    }
}

/// Approximate size of an entry in bytes, on the wire and on disk.
pub(super) fn entry_size(entry: &Entry<Op>) -> u64 {
    match &entry.payload {
        Payload::Noop => 8,
        Payload::Membership(membership) => 8 + 4 * membership.members().len() as u64,
        Payload::Command(request) => 8 + request.size(),
    }
}

fn answer_size(answer: &Answer) -> u64 {
    match answer {
        Answer::Value(text)
        | Answer::Versioned { value: text, .. }
        | Answer::CasFailed { actual: text } => text.len() as u64,
        Answer::Ok
        | Answer::WrongVersion { .. }
        | Answer::Maybe
        | Answer::NoKey
        | Answer::ValueTooLong => 0,
    }
}

/// A message without the content of its entries. Its numbers are those of calls, without a session.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[expect(missing_docs, reason = "the fields are those of the messages themselves")]
pub enum Summary {
    RequestVote { term: Term, last: EntryId, campaign: Campaign },
    RequestVoteResponse { term: Term, granted: bool },
    RequestPreVote { term: Term, last: EntryId },
    RequestPreVoteResponse { term: Term, granted: bool },
    TimeoutNow { term: Term },
    ReadIndex { term: Term },
    ReadIndexResponse { term: Term, index: LogIndex },
    InstallSnapshot { term: Term, last: EntryId, offset: u64, bytes: u64, done: bool },
    InstallSnapshotResponse { term: Term, last: EntryId, next_offset: u64 },
    AppendEntries { term: Term, prev: EntryId, count: u64, leader_commit: LogIndex },
    AppendEntriesResponse { term: Term, outcome: Result<LogIndex, Mismatch> },
    Request { client: ClientId, number: RequestNumber },
    Reply { number: RequestNumber, definite: bool },
}

impl Summary {
    /// The sender's term; none for messages to and from clients.
    #[inline]
    pub fn term(&self) -> Option<Term> {
        match *self {
            Self::RequestVote { term, .. }
            | Self::RequestVoteResponse { term, .. }
            | Self::RequestPreVote { term, .. }
            | Self::RequestPreVoteResponse { term, .. }
            | Self::TimeoutNow { term }
            | Self::ReadIndex { term }
            | Self::ReadIndexResponse { term, .. }
            | Self::InstallSnapshot { term, .. }
            | Self::InstallSnapshotResponse { term, .. }
            | Self::AppendEntries { term, .. }
            | Self::AppendEntriesResponse { term, .. } => Some(term),
            Self::Request { .. } | Self::Reply { .. } => None,
        }
    }

    /// Whether it is a remote procedure call as the lab counts them: a request from a server or
    /// client, not a response.
    #[inline]
    pub fn is_rpc(&self) -> bool {
        matches!(
            self,
            Self::RequestVote { .. }
                | Self::RequestPreVote { .. }
                | Self::TimeoutNow { .. }
                | Self::ReadIndex { .. }
                | Self::InstallSnapshot { .. }
                | Self::AppendEntries { .. }
                | Self::Request { .. }
        )
    }
}

/// Why a message did not arrive.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Loss {
    /// It was lost by chance.
    Chance,
    /// The link is cut.
    Cut,
    /// The receiver is down.
    Down,
    /// The link's queue is full or, under `compact auto`, that of a paused server.
    Full,
    /// An action dropped it.
    Hand,
}

/// A message on its way.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct InFlight {
    /// Its id.
    pub id: MessageId,
    /// The sender.
    pub from: Address,
    /// The receiver.
    pub to: Address,
    /// The content.
    pub parcel: Packet,
    /// When it was sent. While it is held, time does not count: on release, the tick is moved by as
    /// long as it was held.
    pub sent: Tick,
    /// When it arrives, or is lost if `loss` says so. Moved in the same way as `sent`.
    pub due: Tick,
    /// Why it will be lost; none if it will arrive.
    pub loss: Option<Loss>,
    /// Whether the network made it as a copy of another message.
    pub is_copy: bool,
    /// When it was stopped on its way; none unless it is held.
    pub held: Option<Tick>,
}

impl InFlight {
    /// The ticks between which to draw it at moment `now`. For a held message both move with the
    /// clock, so that it stays where it is.
    pub fn journey(&self, now: Tick) -> (Tick, Tick) {
        let stands = self.held.map_or(0, |since| now.since(since));
        (self.sent.plus(stands), self.due.plus(stands))
    }
}
