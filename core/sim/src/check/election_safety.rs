//! Election Safety (Figure 3, §5.2): at most one leader can be elected in a given term.

use super::breach::Breach;
use super::by_term::ByTerm;
use super::property::Property;
use super::report::Report;
use kvraft_engine::canon::{Canonical, Writer};
use kvraft_engine::meter::Meter;
use kvraft_engine::raft;
use kvraft_engine::types::NodeId;

/// History variable: the leader elected in each term. Two leaders of the same term need not be
/// alive at the same time.
#[derive(Clone, Debug, Default)]
pub(super) struct ElectionSafety {
    leaders: ByTerm<NodeId>,
}

impl ElectionSafety {
    pub(super) fn measure(&self, meter: &mut Meter) {
        self.leaders.all().measure(meter, 0);
    }

    pub(super) fn observe(&mut self, server: NodeId, event: &raft::Event, report: &mut Report) {
        if let raft::Event::BecameLeader { term } = *event {
            report.checked(Property::ElectionSafety);
            let first = *self.leaders.get_or_insert(term, server);
            if first != server {
                report.breach(Breach::TwoLeaders { term, first, second: server });
            }
        }
    }
}

impl Canonical for ElectionSafety {
    fn write(&self, out: &mut Writer<'_>) {
        out.list(self.leaders.all(), |out, (term, leader)| {
            term.write(out);
            leader.write(out);
        });
    }
}
