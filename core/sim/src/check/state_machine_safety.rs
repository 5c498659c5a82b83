//! State Machine Safety (Figure 3, §5.4.3): if a server has applied a log entry at a given index to its
//! state machine, no other server will ever apply a different log entry for the same index.

use super::breach::Breach;
use super::by_index::FirstEntries;
use super::property::Property;
use super::report::Report;
use kvraft_engine::canon::{Canonical, Writer};
use kvraft_engine::kv::Applied;
use kvraft_engine::meter::Meter;
use kvraft_engine::types::{LogIndex, NodeId, Term};

/// History variable: for each index, the entry applied there first, and by which server.
#[derive(Clone, Debug, Default)]
pub(super) struct StateMachineSafety {
    applied: FirstEntries,
}

impl StateMachineSafety {
    /// For logs that begin after a snapshot of `len` entries.
    pub(super) fn after(len: usize) -> Self {
        Self { applied: FirstEntries::after(len) }
    }

    pub(super) fn measure(&self, meter: &mut Meter) {
        self.applied.measure(meter);
    }

    pub(super) fn term_at(&self, index: LogIndex) -> Option<Term> {
        self.applied.term_at(index)
    }

    pub(super) fn observe(&mut self, server: NodeId, applied: &Applied, report: &mut Report) {
        report.checked(Property::StateMachineSafety);
        let id = applied.id;
        let at = usize::try_from(id.index.previous().0).expect("logs fit into memory");
        match self.applied.get(at) {
            // Entries with the same index and term are the same entry, which `log_matching` checks.
            Some((first, first_id)) if first_id != id => {
                report.breach(Breach::AppliedDifferent { server, id, first, first_id });
            }
            Some(_) => {}
            // Servers apply entries in order, so the first server to apply this
            // index extends the list by one.
            None => self.applied.push(server, id),
        }
    }
}

impl Canonical for StateMachineSafety {
    fn write(&self, out: &mut Writer<'_>) {
        // Which server was first matters only for the report.
        out.list(self.applied.ids(), |out, id| id.write(out));
    }
}
