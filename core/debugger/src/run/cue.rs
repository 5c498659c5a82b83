//! What the lines of a live run tell beyond their records: when messages are due, which are held,
//! which servers are paused, and what the clients wait for. Times are those of the records.

use super::mark::Mark;
use kvraft_engine::types::NodeId;

/// A fact of one line that has no record of its own.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Cue {
    /// A request or a response leaves.
    Leaves { due: Option<u64>, client: Option<u64>, is_copy: bool },
    /// It stands still.
    Holds { message: u64, is_response: bool },
    /// It goes on.
    Releases { message: u64, is_response: bool, due: Option<u64> },
    /// A server is paused, or resumes.
    Pauses { server: NodeId, is_paused: bool },
    /// The thread that has sent a command or a snapshot to the service.
    Thread(u64),
    /// A call begins or ends.
    Call(Box<SeenCall>),
    /// A hunt says something. Any run may have such a line.
    Mark(Box<Mark>),
    /// Lines of a server are missing.
    Gap(NodeId),
    /// The configuration changes.
    Members(Box<Members>),
    /// The commands up to an index leave these values; none is a key that is deleted.
    Store { index: i64, values: Vec<(String, Option<String>)>, is_whole: bool },
}

/// A call of a client, in the words of its line.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct SeenCall {
    /// The client.
    pub client: u64,
    /// Such as `put`.
    pub op: String,
    /// Its key.
    pub key: String,
    /// The value that it writes.
    pub value: Option<String>,
    /// Its beginning, in microseconds.
    pub begun: u64,
    /// Its end; none while the client waits.
    pub ended: Option<u64>,
    /// The value that it has read, or a word such as `ok`; none if the client has learned nothing.
    pub answer: Option<String>,
    /// Whether `answer` is a value. A value may look like a word, such as `ok`.
    pub is_value: bool,
    /// The line that tells this.
    pub line: u32,
}

/// The servers that make up a cluster.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Members {
    /// Those that vote, in ascending order.
    pub voters: Vec<NodeId>,
    /// During a change, those that voted before it.
    pub outgoing: Vec<NodeId>,
    /// Those that only get the log.
    pub learners: Vec<NodeId>,
}
