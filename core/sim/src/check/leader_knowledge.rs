//! A leader's knowledge of its followers is true (Figure 2, `matchIndex[]`; etcd-io/raft#149): up
//! to the match index, the follower's log equals the leader's, and the next index is above it.

use super::breach::Breach;
use super::property::Property;
use super::report::Report;
use crate::sim::{Node, Status, World};
use kvraft_engine::raft::{Progress, Role};
use kvraft_engine::types::NodeId;

/// What `leader` knows of `follower`; none if it is not leader, or has no such follower.
#[inline]
pub(super) fn progress(leader: &Node, follower: NodeId) -> Option<&Progress> {
    let Role::Leader(state) = leader.raft().role() else { return None };
    // Its position if all servers are members.
    let usual = follower.0.wrapping_sub(1 + u32::from(follower > leader.id()));
    let is_it = |one: &&Progress| one.server == follower;
    state.progress.get(usual as usize).filter(is_it).or_else(|| state.progress.iter().find(is_it))
}

/// `follower` has lost entries.
pub(super) fn changed(world: &World, follower: NodeId, report: &mut Report) {
    let Some(follower) = world.node(follower) else { return };
    for leader in world.nodes().iter().filter(|node| node.status() != Status::Crashed) {
        if let Some(progress) = progress(leader, follower.id()) {
            judge(leader, follower, progress, report);
        }
    }
}

/// Compares what `leader` knows of `follower` with the follower's log.
#[inline]
pub(super) fn judge(leader: &Node, follower: &Node, progress: &Progress, report: &mut Report) {
    let raft = leader.raft();
    let Progress { match_index, next_index, .. } = *progress;
    let (leader, server) = (leader.id(), follower.id());
    report.checked(Property::LeaderKnowledge);
    if next_index <= match_index {
        return report.breach(Breach::NextNotBehindMatch {
            leader,
            server,
            match_index,
            next_index,
        });
    }
    let log = follower.raft().log();
    // A follower in a later term may have removed entries that this former leader still counts on.
    if follower.raft().current_term() > raft.current_term() {
        return;
    }
    let agrees = match raft.log().id_at(match_index) {
        Some(id) => log.covers(id),
        None => match_index <= log.last_index(),
    };
    if !agrees {
        report.breach(Breach::MatchUntrue { leader, server, match_index, last: log.last() });
    }
}
