//! Followers catch up (§5.3, §5.5; diss. §10.2.1): in a calm cluster with a leader, a server that
//! lacks an entry committed some heartbeats ago gets closer to it, and entries appended by the
//! leader become committed.

use super::breach::Breach;
use super::calm::Look;
use super::property::Property;
use super::report::Report;
use crate::sim::{Node, Status, World};
use kvraft_engine::raft::{Leader, Pace, Progress, Role};
use kvraft_engine::sorted::SortedMap;
use kvraft_engine::types::{LogIndex, NodeId, Term};

/// Maximum number of checks without any change. There are ten heartbeats between two checks.
const PATIENCE: u32 = 6;

/// Everything that changes while a server catches up: its own state, and what the leader knows
/// about it.
type State = ([LogIndex; 5], u64);

/// History variables: the leader, what it had committed and appended at the last check, and for
/// each lagging server the number of checks without a change.
#[derive(Clone, Debug, Default)]
pub(super) struct FollowersCatchUp {
    leader: Option<(NodeId, Term)>,
    committed: LogIndex,
    last: LogIndex,
    servers: SortedMap<NodeId, (State, u32)>,
}

impl FollowersCatchUp {
    pub(super) fn look(&mut self, world: &World, look: Look, report: &mut Report) {
        let Some(leader) = world.leader().and_then(|leader| world.node(leader)) else {
            return self.forget();
        };
        let raft = leader.raft();
        let Role::Leader(state) = raft.role() else { return };
        let name = (leader.id(), raft.current_term());
        if look.is_first || self.leader != Some(name) {
            self.forget();
            self.leader = Some(name);
        }
        // A leader cannot commit more than its followers have, so it may wait while one catches up.
        let mut is_waited_for = false;
        for node in world.nodes() {
            let follows = node.id() != leader.id() && raft.membership().contains(node.id());
            if follows && node.status() == Status::Up {
                is_waited_for |= self.judge(node, state, false, report);
            }
        }
        self.judge(leader, state, is_waited_for, report);
        (self.committed, self.last) = (raft.commit_index(), raft.log().last_index());
    }

    /// Judges one server. Returns whether it lags or lacks entries, but has come closer.
    fn judge(
        &mut self,
        node: &Node,
        leader: &Leader,
        is_excused: bool,
        report: &mut Report,
    ) -> bool {
        report.checked(Property::FollowersCatchUp);
        let (server, raft) = (node.id(), node.raft());
        let state = state_of(node, leader);
        let lags = raft.last_applied() < self.committed
            || (raft.is_leader() && raft.commit_index() < self.last);
        let (before, looks) = self.servers.get_or_insert(server, (state, 0));
        let has_moved = before.0 != state.0 || before.1 < state.1;
        let stands = lags && !has_moved && !is_excused;
        *looks = if stands { *looks + 1 } else { 0 };
        // A transfer that begins again is no progress until it gets further than before.
        *before = if has_moved { state } else { *before };
        if *looks >= PATIENCE {
            *looks = 0;
            let (applied, committed) = (raft.last_applied(), self.committed.max(self.last));
            report.breach(Breach::StuckBehind { server, applied, committed });
        }
        // A leader commits entries of earlier terms only when a follower has received all of them.
        (lags || state.0[3] < self.last) && has_moved
    }

    /// The cluster need not make progress now.
    pub(super) fn forget(&mut self) {
        *self = Self::default();
    }
}

fn state_of(node: &Node, leader: &Leader) -> State {
    let raft = node.raft();
    let mut indexes = [
        raft.last_applied(),
        raft.commit_index(),
        raft.log().last_index(),
        LogIndex::ZERO,
        LogIndex::ZERO,
    ];
    let mut sent = 0;
    if let Some(Progress { match_index, next_index, pace, .. }) =
        leader.progress.iter().find(|one| one.server == node.id())
    {
        (indexes[3], indexes[4]) = (*match_index, *next_index);
        // During a transfer, the next index only says which snapshot is being sent.
        if let Pace::Snapshot { offset, .. } = pace {
            (indexes[4], sent) = (LogIndex::ZERO, *offset);
        }
    }
    (indexes, sent)
}
