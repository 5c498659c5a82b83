//! Log Matching (Figure 3, §5.3): if two logs contain an entry with the same index and term, then
//! the logs are identical in all entries up through the given index.
//!
//! By induction, one check is enough each time an entry enters a log: every server that ever had an
//! entry with this index and term had the same command in it, and the same term before it.

use super::breach::Breach;
use super::by_index::Sparse;
use super::property::Property;
use super::report::Report;
use crate::sim::World;
use kvraft_engine::canon::{Canonical, Writer};
use kvraft_engine::kv::{Op, Request};
use kvraft_engine::meter::Meter;
use kvraft_engine::raft::{Event, Payload};
use kvraft_engine::sorted::SortedMap;
use kvraft_engine::types::{EntryId, LogIndex, NodeId, Term};
use std::ops::Range;
use std::sync::Arc;

/// History variable: every entry that was ever in a log, by index.
#[derive(Clone, Debug, Default)]
pub(super) struct LogMatching {
    known: Sparse<Option<Known>>,
    /// Later entries of the same indexes, from other terms.
    others: SortedMap<LogIndex, Vec<Known>>,
}

#[derive(Clone, Debug)]
struct Known {
    term: Term,
    prev: Term,
    payload: Payload<Op>,
}

impl LogMatching {
    pub(super) fn measure(&self, meter: &mut Meter) {
        // Every entry is here once, so its request counts here.
        self.known.measure(meter, size_of::<Request>() + 32);
        meter.add(self.others.len() * size_of::<(LogIndex, Vec<Known>, Known)>());
    }

    pub(super) fn keep_only(&mut self, needed: &[Range<usize>]) {
        self.known.keep_only(needed);
        self.others.retain(|index, _| {
            let at = usize::try_from(index.previous().0).expect("logs fit into memory");
            needed.iter().any(|span| span.contains(&at))
        });
    }

    pub(super) fn observe(
        &mut self,
        world: &World,
        server: NodeId,
        event: &Event,
        report: &mut Report,
    ) {
        if let Event::SnapshotInstalled { .. } = event {
            return self.judge_tail(world, server, report);
        }
        let Event::Appended { prev, last } = *event else { return };
        let Some(node) = world.node(server) else { return };
        let log = node.raft().log();
        for index in prev.index.up_to(last.index) {
            let (Some(before), Some(entry)) = (log.term_at(index.previous()), log.entry(index))
            else {
                return;
            };
            report.checked(Property::LogMatching);
            let id = EntryId::new(index, entry.term);
            let at = usize::try_from(index.previous().0).expect("logs fit into memory");
            match self.known(at, index, entry.term) {
                None => {
                    let payload = entry.payload.clone();
                    self.remember(at, index, Known { term: entry.term, prev: before, payload });
                }
                Some(known) if known.prev != before => {
                    let (prev, other_prev) = (before, known.prev);
                    report.breach(Breach::LogsDiffer { server, id, prev, other_prev });
                }
                Some(known) if !same(&known.payload, &entry.payload) => {
                    report.breach(Breach::EntriesDiffer { server, id });
                }
                Some(_) => {}
            }
        }
    }
}

impl LogMatching {
    /// Entries kept after a snapshot must follow the snapshot's last entry.
    fn judge_tail(&self, world: &World, server: NodeId, report: &mut Report) {
        let Some(node) = world.node(server) else { return };
        let log = node.raft().log();
        let (prev, index) = (log.base().term, log.first_index());
        let Some(id) = log.id_at(index) else { return };
        let at = usize::try_from(index.previous().0).expect("logs fit into memory");
        report.checked(Property::LogMatching);
        if let Some(known) = self.known(at, index, id.term)
            && known.prev != prev
        {
            let other_prev = known.prev;
            report.breach(Breach::LogsDiffer { server, id, prev, other_prev });
        }
    }

    /// What is known about the entry with this index and term.
    fn known(&self, at: usize, index: LogIndex, term: Term) -> Option<&Known> {
        let first = self.known.get(at).and_then(Option::as_ref).filter(|known| known.term == term);
        first.or_else(|| self.others.get(&index)?.iter().find(|known| known.term == term))
    }

    fn remember(&mut self, at: usize, index: LogIndex, known: Known) {
        // A log may begin with entries that were on the disk from the start.
        while self.known.len() < at {
            self.known.push(None);
        }
        if self.known.len() == at {
            return self.known.push(Some(known));
        }
        match self.known.get_mut(at) {
            Some(first @ None) => *first = Some(known),
            None | Some(Some(_)) => self.others.get_or_default(index).push(known),
        }
    }
}

/// Whether two payloads are equal. Immediate if they are shared.
fn same(a: &Payload<Op>, b: &Payload<Op>) -> bool {
    match (a, b) {
        (Payload::Command(a), Payload::Command(b)) => Arc::ptr_eq(a, b) || a == b,
        (a, b) => a == b,
    }
}

impl Canonical for LogMatching {
    fn write(&self, out: &mut Writer<'_>) {
        out.length(self.known.len());
        for (index, at) in (1..).map(LogIndex).zip(0..self.known.len()) {
            let first = self.known.get(at).unwrap_or(&None);
            let others = self.others.get(&index).map_or_default(Vec::as_slice);
            out.set(first.iter().chain(others), |out, known| {
                known.term.write(out);
                known.prev.write(out);
                known.payload.write(out);
            });
        }
    }
}
