//! The membership in force is the last one in the log, committed or not, or else that of the
//! snapshot (§6; diss. §4.1). This judge determines it from scratch whenever entries with a
//! membership are added or removed.

use super::breach::Breach;
use super::property::Property;
use super::report::Report;
use crate::sim::{Node, World};
use kvraft_engine::raft::{Event, Membership, Payload};
use kvraft_engine::types::NodeId;
use std::borrow::Cow;

pub(super) fn observe(world: &World, server: NodeId, event: &Event, report: &mut Report) {
    if matches!(
        event,
        Event::MembershipEntered { .. }
            | Event::Truncated { .. }
            | Event::Compacted { .. }
            | Event::SnapshotInstalled { .. }
    ) {
        judge(world, server, report);
    }
    if let Event::Compacted { .. } = event {
        judge_snapshot(world, server, report);
    }
}

/// A snapshot names the members. Before the first entry with a membership, these are the founders.
fn judge_snapshot(world: &World, server: NodeId, report: &mut Report) {
    let snapshot = world.node(server).and_then(|node| node.raft().snapshot());
    if snapshot.is_some_and(|snapshot| snapshot.membership.voters().is_empty()) {
        let (expected, found) = (world.setup().founders().to_string(), String::new());
        report.breach(Breach::WrongConfiguration { server, expected, found });
    }
}

/// Compares the membership that `server` uses with the one in its log.
pub(super) fn judge(world: &World, server: NodeId, report: &mut Report) {
    let Some(node) = world.node(server) else { return };
    report.checked(Property::ConfigurationInForce);
    let expected = last_configuration(world, node);
    let found = node.raft().membership();
    if *expected != *found {
        let (expected, found) = (expected.to_string(), found.to_string());
        report.breach(Breach::WrongConfiguration { server, expected, found });
    }
}

fn last_configuration<'a>(world: &World, node: &'a Node) -> Cow<'a, Membership> {
    let raft = node.raft();
    let (log, base) = (raft.log(), raft.log().base().index);
    for index in base.up_to(log.last_index()).rev() {
        if let Some(Payload::Membership(membership)) = log.entry(index).map(|entry| &entry.payload)
        {
            return Cow::Borrowed(membership);
        }
    }
    if let Some(snapshot) = raft.snapshot() {
        return Cow::Borrowed(&snapshot.membership);
    }
    Cow::Owned(world.setup().first_membership(node.id()))
}
