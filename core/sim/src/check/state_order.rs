//! The order of a server's state (Figure 2, volatile state). Everything its snapshot covers is
//! applied, everything applied is committed, and everything committed is in its log. While it runs,
//! its term, its commit index and its last applied index never decrease.

use super::breach::Breach;
use super::facts::PerServer;
use super::property::Property;
use super::report::Report;
use crate::sim::{Node, World};
use kvraft_engine::canon::{Canonical, Writer};
use kvraft_engine::types::{LogIndex, NodeId, Term};

/// History variable: the state of each server when it was last checked since its start.
#[derive(Clone, Debug, Default)]
pub(super) struct StateOrder {
    seen: PerServer<(Term, LogIndex, LogIndex)>,
}

impl StateOrder {
    /// Checks the servers with events in this step, given as one bit for each.
    #[inline]
    pub(super) fn observe(&mut self, world: &World, touched: u64, report: &mut Report) {
        let mut left = touched;
        while left != 0 {
            let server = NodeId(left.trailing_zeros());
            left &= left - 1;
            if let Some(node) = world.node(server) {
                self.judge(node, report);
            }
        }
    }

    fn judge(&mut self, node: &Node, report: &mut Report) {
        let (server, raft) = (node.id(), node.raft());
        let (term, committed, applied) =
            (raft.current_term(), raft.commit_index(), raft.last_applied());
        report.checked(Property::StateOrder);
        let (base, last) = (raft.log().base().index, raft.log().last_index());
        if !(base <= applied && applied <= committed && committed <= last) {
            report.breach(Breach::StateDisordered { server, base, applied, committed, last });
        }
        let before = self.seen.of(server);
        if term < before.0 || committed < before.1 || applied < before.2 {
            let (before, now) = (*before, (term, committed, applied));
            report.breach(Breach::StateWentBack { server, before, now });
        }
        *before = (term, committed, applied);
    }

    /// The server will restart from its disk, without what was not durable.
    pub(super) fn crashed(&mut self, server: NodeId) {
        *self.seen.of(server) = Default::default();
    }
}

impl Canonical for StateOrder {
    fn write(&self, out: &mut Writer<'_>) {
        for &server in out.servers() {
            let (term, committed, applied) = self.seen.get(server).copied().unwrap_or_default();
            term.write(out);
            committed.write(out);
            applied.write(out);
        }
    }
}
