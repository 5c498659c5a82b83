//! A server's variables of Figure 2, as plain data.

use super::data::Id;
use kvraft_engine::kv::Op;
use kvraft_engine::raft::{Progress, Role, Server, without_count};
use serde::Serialize;
use tsify::Tsify;

/// The variables of Figure 2 in a server's memory. Its disk may be behind them.
#[derive(Debug, Serialize, Tsify)]
pub struct ServerState {
    id: u32,
    #[tsify(type = r#""follower" | "pre-candidate" | "candidate" | "leader""#)]
    role: &'static str,
    /// The leader of its term, if it knows one.
    leader: Option<u32>,
    current_term: u64,
    /// The candidate that has its vote in this term, if any.
    voted_for: Option<u32>,
    commit_index: u64,
    last_applied: u64,
    /// The index of the first entry of `log()`; `last_index + 1` if the log is empty.
    first_index: u64,
    /// The index of its last entry, which may be in the snapshot; 0 if there is no entry.
    last_index: u64,
    /// The term of its last entry, which may be in the snapshot; 0 if there is no entry.
    last_term: u64,
    /// The last entry that its snapshot includes, if it has a snapshot.
    snapshot: Option<Id>,
    /// The servers to which a leader sends, learners included, in the order of their ids. Empty in
    /// any other role.
    followers: Vec<FollowerState>,
}

/// What a leader knows of another server's log.
#[derive(Debug, Serialize, Tsify)]
pub struct FollowerState {
    id: u32,
    /// The index of the next entry to send. It advances when entries are sent, before the response.
    next_index: u64,
    /// The highest index up to which that log is known to equal the leader's log.
    match_index: u64,
}

impl From<&Server<Op>> for ServerState {
    fn from(server: &Server<Op>) -> Self {
        let last = server.log().last();
        let progress: &[Progress] =
            if let Role::Leader(leader) = server.role() { &leader.progress } else { &[] };
        Self {
            id: server.id().0,
            role: role_name(server.role()),
            leader: server.leader().map(|leader| leader.0),
            current_term: server.current_term().0,
            // A state that release 0.1.4 has stored may count restarts in place of a vote.
            voted_for: without_count(server.voted_for()).map(|candidate| candidate.0),
            commit_index: server.commit_index().0,
            last_applied: server.last_applied().0,
            first_index: server.log().first_index().0,
            last_index: last.index.0,
            last_term: last.term.0,
            snapshot: server.snapshot().map(|snapshot| snapshot.last.into()),
            followers: progress.iter().map(FollowerState::from).collect(),
        }
    }
}

impl From<&Progress> for FollowerState {
    fn from(progress: &Progress) -> Self {
        Self {
            id: progress.server.0,
            next_index: progress.next_index.0,
            match_index: progress.match_index.0,
        }
    }
}

/// The name of a role in JavaScript.
pub fn role_name(role: &Role) -> &'static str {
    match role {
        Role::Follower { .. } => "follower",
        Role::PreCandidate { .. } => "pre-candidate",
        Role::Candidate { .. } => "candidate",
        Role::Leader(_) => "leader",
    }
}
