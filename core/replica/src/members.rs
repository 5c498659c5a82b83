//! The servers of a cluster, and the changes that an operator can ask for.

use kvraft_engine::types::NodeId;
use serde::{Deserialize, Serialize};

/// A server and its addresses. Each is `host:port`; a name is resolved for every connection.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Member {
    /// Its id. A cluster never uses an id twice.
    pub id: NodeId,
    /// Where the other servers reach it.
    pub raft: String,
    /// Where clients reach it; empty if it has no HTTP.
    pub http: String,
}

impl Member {
    /// The server with this id and these addresses.
    pub fn new(id: NodeId, raft: impl Into<String>, http: impl Into<String>) -> Self {
        Self { id, raft: raft.into(), http: http.into() }
    }
}

/// A change of the members or of the leader. Asking again for one that is done succeeds.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub enum Change {
    /// Adds a server. It is a learner until it has caught up, and then gets a vote.
    Add(Member),
    /// Removes a server for good.
    Remove(NodeId),
    /// Adds a server, and removes another at the moment when the new one gets its vote.
    Replace {
        /// The server that leaves.
        old: NodeId,
        /// The server that comes. It needs a new id, but may have the addresses of the old one.
        new: Member,
    },
    /// Transfers leadership to this server.
    Transfer(NodeId),
}

/// The ids of these servers, ascending.
pub fn ids(members: &[Member]) -> Vec<NodeId> {
    let mut ids: Vec<NodeId> = members.iter().map(|member| member.id).collect();
    ids.sort_unstable();
    ids
}

/// A list such as `S1, S2, S3`.
pub fn spell(ids: &[NodeId]) -> String {
    ids.iter().map(ToString::to_string).collect::<Vec<String>>().join(", ")
}
