//! The table of sessions is part of the state (§8; diss. §6.3): a server that starts from a
//! snapshot knows every request that took effect in the entries it covers. Otherwise it would
//! execute a retry again.

use super::breach::Breach;
use super::exactly_once::ExactlyOnce;
use super::property::Property;
use super::report::Report;
use crate::sim::World;
use kvraft_engine::kv::Seen;
use kvraft_engine::types::{LogIndex, NodeId};

/// A snapshot that covers entries up to `last` replaced the state of `server`.
pub(super) fn restored(
    world: &World,
    executed: &ExactlyOnce,
    (server, last): (NodeId, LogIndex),
    report: &mut Report,
) {
    // If sessions can be removed to make room, a missing one proves nothing.
    if world.removes_sessions() {
        return;
    }
    let Some(node) = world.node(server) else { return };
    report.checked(Property::SessionTable);
    for (client, number, index) in executed.last_requests() {
        if index <= last && node.server().sessions().look_up(client, number) == Seen::New {
            report.breach(Breach::SessionMissing { server, client, number, last });
        }
    }
}
