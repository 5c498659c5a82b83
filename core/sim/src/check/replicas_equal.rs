//! Replicas equal (§2, the replicated state machine): servers that have applied the same entries have
//! the same store.

use super::breach::Breach;
use super::by_index::Sparse;
use super::property::Property;
use super::report::Report;
use kvraft_engine::canon::{Canonical, Writer};
use kvraft_engine::kv::Applied;
use kvraft_engine::meter::Meter;
use kvraft_engine::types::{EntryId, LogIndex, NodeId};
use std::ops::Range;

/// History variable: the digest of the store after each index, from the first server that applied
/// it.
#[derive(Clone, Debug, Default)]
pub(super) struct ReplicasEqual {
    digests: Sparse<(NodeId, u64)>,
}

impl ReplicasEqual {
    /// For logs that begin after a snapshot of `len` entries.
    pub(super) fn after(len: usize) -> Self {
        Self { digests: Sparse::after(len) }
    }

    pub(super) fn measure(&self, meter: &mut Meter) {
        self.digests.measure(meter, 0);
    }

    pub(super) fn keep_only(&mut self, needed: &[Range<usize>]) {
        self.digests.keep_only(needed);
    }

    /// `news` is true if no server has applied this index before.
    pub(super) fn observe(
        &mut self,
        server: NodeId,
        applied: &Applied,
        news: bool,
        report: &mut Report,
    ) {
        report.checked(Property::ReplicasEqual);
        if news {
            return self.digests.push((server, applied.digest));
        }
        self.compare(server, applied.id.index, applied.digest, report);
    }

    /// A snapshot of the state after `last` replaced a server's store.
    pub(super) fn restored(
        &mut self,
        server: NodeId,
        last: EntryId,
        digest: u64,
        report: &mut Report,
    ) {
        report.checked(Property::ReplicasEqual);
        self.compare(server, last.index, digest, report);
    }

    fn compare(&self, server: NodeId, index: LogIndex, digest: u64, report: &mut Report) {
        let at = usize::try_from(index.previous().0).expect("logs fit into memory");
        if let Some(&(first, other)) = self.digests.get(at)
            && other != digest
        {
            report.breach(Breach::StoresDiffer { server, first, index });
        }
    }
}

impl Canonical for ReplicasEqual {
    fn write(&self, out: &mut Writer<'_>) {
        let digest = |at| self.digests.get(at).map_or(0, |(_, digest)| *digest);
        out.list(0..self.digests.len(), |out, at| out.number(digest(at)));
    }
}
