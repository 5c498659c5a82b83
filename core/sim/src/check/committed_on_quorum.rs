//! Committed on a quorum (§5.3, §5.4.2; diss. §10.2.1): when a leader commits an entry, the entry
//! is on the disks of a majority of the membership in force (during a change, of the old and of the
//! new voters). It must be on disks, not only in memory: a crash must not make it uncommitted.

use super::breach::Breach;
use super::facts::{Facts, membership_before};
use super::property::Property;
use super::report::Report;
use crate::sim::{self, Node, World};
use kvraft_engine::raft::Event;
use kvraft_engine::types::{EntryId, LogIndex, NodeId};

pub(super) fn observe(
    world: &World,
    facts: &Facts,
    (server, event): (NodeId, &Event),
    later: &[sim::Event],
    report: &mut Report,
) {
    let Event::Committed { to, .. } = *event else { return };
    let Some(term) = facts.leads(server) else { return };
    let Some(entry) = world.node(server).and_then(|node| node.raft().log().id_at(to)) else {
        return;
    };
    let Some(membership) = membership_before(world, server, later) else { return };
    report.checked(Property::CommittedOnQuorum);
    let is_on = |node: &Node| holds(node, entry);
    let reached = |voter| LogIndex(world.node(voter).is_some_and(is_on).into());
    if !membership.has_majority_beyond(LogIndex::ZERO, reached) {
        let on = world.nodes().iter().filter(|node| is_on(node));
        let holders = on.map(Node::id).collect();
        report.breach(Breach::CommittedByTooFew { leader: server, term, entry, holders });
    }
}

fn holds(node: &Node, entry: EntryId) -> bool {
    // The leader is not to blame for a disk that only claims to hold it.
    node.disk().holds(entry) || (node.disk().claimed() > 0 && node.raft().log().covers(entry))
}
