//! What one line means, before it is held against the other lines of its test.

use crate::evidence::record::{Role, Rpc};

/// The meaning of a line.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Meaning {
    /// The server that speaks, or that the tester acts on.
    pub server: Option<i64>,
    /// The term that the line names.
    pub term: Option<i64>,
    /// A number of the prefix that has no label. In many logs it is the term.
    pub unlabelled: Option<i64>,
    /// The role that the prefix shows.
    pub role: Option<Role>,
    pub event: Option<Event>,
    /// Whether server, term and event can be read in only one way.
    pub is_sure: bool,
    /// Whether the line speaks of groups or shards.
    pub names_group: bool,
}

/// What a line says that its server does.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Event {
    Role(Role),
    /// It votes for this server.
    Vote(i64),
    Commit(i64),
    /// It applies an index, with this command. The commands of Raft's tests are numbers.
    Apply(i64, Option<i64>),
    /// It sends a request to this server.
    Send(Rpc, i64),
    /// It receives a request, from this server.
    Receive(Rpc, Option<i64>),
    Crash,
    Start,
    /// The tester connects it, or disconnects it.
    Link(bool),
}
