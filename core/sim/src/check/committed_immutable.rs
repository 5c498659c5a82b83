//! Committed entries stay (§5.3, §5.4): a server never removes entries that it knows to be
//! committed, and no two servers ever consider different entries at the same index committed.

use super::breach::Breach;
use super::by_index::FirstEntries;
use super::facts::Facts;
use super::property::Property;
use super::report::Report;
use crate::sim::World;
use kvraft_engine::canon::{Canonical, Writer};
use kvraft_engine::meter::Meter;
use kvraft_engine::raft::Event;
use kvraft_engine::types::{EntryId, LogIndex, NodeId, Term};

/// History variable: for each index up to the highest committed one, the entry, and the server that
/// first knew it to be committed.
#[derive(Clone, Debug, Default)]
pub(super) struct CommittedImmutable {
    committed: FirstEntries,
    /// For each term, its last entry that was committed at an index that already had a committed
    /// entry. Empty in a correct run. No verdict depends on it, so it is not in the canonical form.
    rivals: Vec<EntryId>,
}

impl CommittedImmutable {
    pub(super) fn measure(&self, meter: &mut Meter) {
        self.committed.measure(meter);
    }

    pub(super) fn term_at(&self, index: LogIndex) -> Option<Term> {
        self.committed.term_at(index)
    }

    pub(super) fn has_rival(&self, id: EntryId) -> bool {
        self.rivals.iter().any(|last| last.term == id.term && id.index <= last.index)
    }

    #[cold]
    fn add_rival(&mut self, id: EntryId) {
        match self.rivals.iter_mut().find(|last| last.term == id.term) {
            Some(last) => last.index = last.index.max(id.index),
            None => self.rivals.push(id),
        }
    }

    pub(super) fn observe(
        &mut self,
        world: &World,
        facts: &Facts,
        (server, event): (NodeId, &Event),
        report: &mut Report,
    ) {
        if let Event::Truncated { from, last } = *event {
            report.checked(Property::CommittedImmutable);
            let committed = facts.committed(server);
            if from <= committed {
                let last = last.index;
                report.breach(Breach::CommittedRemoved { server, from, last, committed });
            }
        } else if let Event::Committed { from, to } = *event {
            let Some(node) = world.node(server) else { return };
            let log = node.raft().log();
            // If these indexes were already known to be committed, comparing the last entry is
            // enough, by Log Matching. Entries compacted within the same step are checked by other
            // judges, or in the next step.
            let known = LogIndex(self.committed.len() as u64);
            let first = from.max(known.min(to.previous()));
            // Rivals among the skipped entries are at their end, also by Log Matching.
            let mut skipped = first;
            while from < skipped {
                match (log.id_at(skipped), self.term_at(skipped)) {
                    (Some(id), Some(term)) if id.term != term => self.add_rival(id),
                    _ => break,
                }
                skipped = skipped.previous();
            }
            for id in first.up_to(to).filter_map(|index| log.id_at(index)) {
                self.compare(server, id, report);
            }
        }
    }

    fn compare(&mut self, server: NodeId, id: EntryId, report: &mut Report) {
        report.checked(Property::CommittedImmutable);
        let at = usize::try_from(id.index.previous().0).expect("logs fit into memory");
        match self.committed.get(at) {
            Some((first, first_id)) if first_id != id && first_id != EntryId::ZERO => {
                self.add_rival(id);
                report.breach(Breach::CommittedDifferent { server, id, first, first_id });
            }
            Some(_) => {}
            None => {
                // The entries covered by a snapshot that was on a disk from the start were never
                // seen.
                while self.committed.len() < at {
                    self.committed.push(server, EntryId::ZERO);
                }
                self.committed.push(server, id);
            }
        }
    }
}

impl Canonical for CommittedImmutable {
    fn write(&self, out: &mut Writer<'_>) {
        out.list(self.committed.ids(), |out, id| id.write(out));
    }
}
