//! A simulated disk: what survives a crash. Writes become durable in the order in which they
//! arrive. Those that arrive during a sync are written together by the next one (group commit),
//! unless the disk is set to disorder.

use super::message::entry_size;
use kvraft_engine::kv::Op;
use kvraft_engine::raft::{Durable, Write, WriteId};
use kvraft_engine::types::{EntryId, LogIndex, Term, Tick};
use std::collections::VecDeque;

/// How a disk behaves.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct DiskMode {
    /// Minimum and maximum duration of a sync, in ticks. If both are 0, writes are durable
    /// immediately.
    pub latency: (u64, u64),
    /// Whether it reports writes as durable that are only in its cache, so that a crash loses them.
    pub lies: bool,
    /// Whether it syncs each write separately, several at the same time, so that they finish out of
    /// order.
    pub disorder: bool,
    /// Whether it refuses writes.
    pub full: bool,
}

/// The disk of one server.
///
/// Its log is a file with one record per write. Records may be written in any order, but a restart
/// reads them from the beginning up to the first one that is missing and ignores everything after
/// the gap. So a write only counts as durable once all writes before it are on the disk, too.
#[derive(Clone, Debug)]
pub struct Disk {
    mode: DiskMode,
    durable: Durable<Op>,
    durable_write: WriteId,
    /// Writes that were reported as durable but are only in the cache. Empty unless the disk lies.
    claimed: Vec<(WriteId, Write<Op>)>,
    /// Writes not reported as durable yet, in order. The queued ones are at the end.
    pending: VecDeque<Pending>,
    /// How many of `pending` are queued, and how many are being written by a sync.
    queued: usize,
    syncing: usize,
    /// Whether entries were written that begin outside the log.
    has_misfit: bool,
}

#[derive(Clone, Debug)]
struct Pending {
    id: WriteId,
    write: Write<Op>,
    progress: Progress,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Progress {
    /// It waits for a sync.
    Queued,
    /// A sync is writing it and ends at this tick.
    Syncing(Tick),
    /// It is written, but an earlier write is not.
    Written,
}

/// The result of a sync that ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Synced {
    /// Nothing new: another sync that ended at the same tick has already reported these writes.
    Nothing,
    /// This write is on the disk, but an earlier one is not.
    Ahead(WriteId),
    /// The writes from `first` to `last` are now durable. `first` was the last of them to be
    /// written.
    Durable {
        /// The first of them.
        first: WriteId,
        /// The last of them.
        last: WriteId,
    },
}

impl Disk {
    /// A disk with this content, whose syncs take between the two numbers of `latency`, in ticks.
    pub fn new(durable: Durable<Op>, latency: (u64, u64)) -> Self {
        Self {
            mode: DiskMode { latency, lies: false, disorder: false, full: false },
            durable,
            durable_write: WriteId::default(),
            claimed: Vec::new(),
            pending: VecDeque::new(),
            queued: 0,
            syncing: 0,
            has_misfit: false,
        }
    }

    /// How it behaves.
    pub fn mode(&self) -> DiskMode {
        self.mode
    }

    /// Changes how it behaves from now on. A disk that stops lying writes its cache.
    pub fn set_mode(&mut self, mode: DiskMode) {
        self.mode = mode;
        if !mode.lies {
            for (_, write) in self.claimed.drain(..) {
                self.durable.apply(&write);
            }
        }
    }

    /// What the server would find after a restart.
    pub fn durable(&self) -> &Durable<Op> {
        &self.durable
    }

    /// The last write reported as durable since the last start; 0 if none.
    pub fn durable_write(&self) -> WriteId {
        self.durable_write
    }

    /// The writes that a crash would lose.
    pub(super) fn volatile_writes(&self) -> impl Iterator<Item = &Write<Op>> {
        let claimed = self.claimed.iter().map(|(_, write)| write);
        claimed.chain(self.pending.iter().map(|one| &one.write))
    }

    /// The number of writes it has not reported as durable yet.
    pub fn pending(&self) -> usize {
        self.pending.len()
    }

    /// The writes it has not reported as durable yet, in order, each with the tick at which its
    /// sync ends; none if none has begun.
    pub fn queue(&self) -> impl Iterator<Item = (&Write<Op>, Option<Tick>)> {
        self.pending.iter().map(|one| match one.progress {
            Progress::Syncing(end) => (&one.write, Some(end)),
            Progress::Queued | Progress::Written => (&one.write, None),
        })
    }

    /// The same writes with their numbers and their progress.
    pub(super) fn pending_writes(
        &self,
    ) -> impl ExactSizeIterator<Item = (WriteId, &Write<Op>, Progress)> {
        self.pending.iter().map(|one| (one.id, &one.write, one.progress))
    }

    /// The number of writes it has reported as durable although a crash would lose them.
    pub fn claimed(&self) -> usize {
        self.claimed.len()
    }

    /// When the next sync ends; none if none is under way.
    pub fn sync_ends(&self) -> Option<Tick> {
        let ends = self.pending.iter().filter_map(|one| match one.progress {
            Progress::Syncing(end) => Some(end),
            Progress::Queued | Progress::Written => None,
        });
        ends.min()
    }

    /// Accepts a write. It is durable once a later [`Disk::finish_sync`] reports it.
    pub fn write(&mut self, id: WriteId, write: Write<Op>) {
        self.pending.push_back(Pending { id, write, progress: Progress::Queued });
        self.queued += 1;
    }

    /// Starts a sync of the queued writes (in disorder, of the first one) that ends at tick `end`.
    pub fn start_sync(&mut self, end: Tick) {
        let count = if self.mode.disorder { self.queued.min(1) } else { self.queued };
        let first = self.pending.len() - self.queued;
        for write in self.pending.iter_mut().skip(first).take(count) {
            write.progress = Progress::Syncing(end);
        }
        self.queued -= count;
        self.syncing += count;
    }

    /// Whether a sync should be started now.
    pub fn wants_sync(&self) -> bool {
        self.queued > 0 && (self.syncing == 0 || self.mode.disorder)
    }

    /// Ends the sync that was to end `now`.
    pub fn finish_sync(&mut self, now: Tick) -> Synced {
        // Usually there is one write.
        if self.pending.len() == 1
            && !self.mode.lies
            && let Some(Pending { id, write, .. }) =
                self.pending.pop_front_if(|one| one.progress == Progress::Syncing(now))
        {
            (self.syncing, self.durable_write) = (0, id);
            self.keep(&write);
            return Synced::Durable { first: id, last: id };
        }
        self.finish_any_sync(now)
    }

    #[inline]
    fn keep(&mut self, write: &Write<Op>) {
        if let Write::Log { first, .. } = write {
            let base = self.durable.snapshot.as_ref().map_or(LogIndex::ZERO, |it| it.last.index);
            self.has_misfit |= !(base..=self.last_index()).contains(&first.previous());
        }
        self.durable.apply(write);
    }

    /// Whether entries were written that begin before the log or after its end. A real disk has no
    /// place for those.
    pub(crate) fn has_misfit(&self) -> bool {
        self.has_misfit
    }

    #[inline(never)]
    fn finish_any_sync(&mut self, now: Tick) -> Synced {
        let mut written = None;
        for one in self.pending.iter_mut().filter(|one| one.progress == Progress::Syncing(now)) {
            one.progress = Progress::Written;
            written = Some(one.id);
            self.syncing -= 1;
        }
        let mut first = None;
        while let Some(Pending { id, write, .. }) =
            self.pending.pop_front_if(|one| one.progress == Progress::Written)
        {
            first = first.or(Some(id));
            self.durable_write = id;
            if self.mode.lies {
                self.claimed.push((id, write));
            } else {
                self.keep(&write);
            }
        }
        match (first, written) {
            (Some(first), _) => Synced::Durable { first, last: self.durable_write },
            (None, Some(written)) => Synced::Ahead(written),
            (None, None) => Synced::Nothing,
        }
    }

    /// The server crashes. Everything that is not durable is lost, including the writes that were
    /// only in a lying disk's cache; the next start numbers its writes from 1 again. Returns how
    /// many writes were lost although they had been reported as durable.
    pub fn crash(&mut self) -> usize {
        let lost = self.claimed.len();
        self.claimed.clear();
        self.pending.clear();
        (self.queued, self.syncing) = (0, 0);
        self.durable_write = WriteId(0);
        lost
    }

    /// Removes the whole content but keeps the disk's behaviour. Returns how many writes would be
    /// needed to restore it: one for each entry, one for the snapshot, and one for term and vote.
    pub fn wipe(&mut self) -> u64 {
        self.crash();
        let Durable { current_term, snapshot, log, .. } = std::mem::take(&mut self.durable);
        log.len() as u64 + u64::from(snapshot.is_some()) + u64::from(current_term > Term(0))
    }

    /// Index of the last durable entry.
    pub fn last_index(&self) -> LogIndex {
        self.durable.last_index()
    }

    /// Whether the entry named `id` is durable, in the log or covered by the snapshot.
    pub fn holds(&self, id: EntryId) -> bool {
        let base = self.durable.snapshot.as_deref().map_or(EntryId::ZERO, |snapshot| snapshot.last);
        let Some(distance) = id.index.0.checked_sub(base.index.0) else { return true };
        if distance == 0 {
            return base == id;
        }
        let at = usize::try_from(distance - 1).unwrap_or(usize::MAX);
        self.durable.log.get(at).is_some_and(|entry| entry.term == id.term)
    }

    /// Approximate size of the durable log in bytes, without the snapshot (the lab's
    /// `RaftStateSize`).
    pub fn log_size(&self) -> u64 {
        self.durable.log.iter().map(entry_size).sum()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use kvraft_engine::raft::{Entry, Payload, Snapshot};
    use kvraft_engine::types::NodeId;
    use std::sync::Arc;

    fn vote(term: u64) -> Write<Op> {
        Write::HardState { current_term: Term(term), voted_for: Some(NodeId(1)) }
    }

    fn log(first: u64, terms: &[u64]) -> Write<Op> {
        let entry = |&term: &u64| Entry { term: Term(term), payload: Payload::Noop };
        Write::Log { first: LogIndex(first), entries: terms.iter().map(entry).collect() }
    }

    fn through(first: u64, last: u64) -> Synced {
        Synced::Durable { first: WriteId(first), last: WriteId(last) }
    }

    fn terms(disk: &Disk) -> Vec<u64> {
        disk.durable().log.iter().map(|entry| entry.term.0).collect()
    }

    #[test]
    fn what_is_written_behind_a_gap_does_not_count() {
        let mut disk = Disk::new(Durable::default(), (1, 9));
        disk.set_mode(DiskMode { disorder: true, ..disk.mode() });
        for (id, end) in [(1, 5), (2, 3), (3, 9)] {
            disk.write(WriteId(id), log(id, &[id]));
            disk.start_sync(Tick(end));
        }
        assert_eq!(disk.sync_ends(), Some(Tick(3)));
        assert_eq!(disk.finish_sync(Tick(3)), Synced::Ahead(WriteId(2)));
        // A crash now would leave nothing, because the log ends where the first record is missing.
        assert_eq!((terms(&disk), disk.durable_write()), (vec![], WriteId(0)));
        assert_eq!(disk.finish_sync(Tick(5)), through(1, 2));
        assert_eq!(terms(&disk), [1, 2]);
        disk.crash();
        assert_eq!(disk.finish_sync(Tick(9)), Synced::Nothing);
        assert_eq!(terms(&disk), [1, 2]);
    }

    #[test]
    fn a_liars_writes_go_with_a_crash_or_are_written_once_it_stops_lying() {
        let sync = |disk: &mut Disk, id, write| {
            disk.write(WriteId(id), write);
            disk.start_sync(Tick(id));
            assert_eq!(disk.finish_sync(Tick(id)), through(id, id));
        };
        let mut disk = Disk::new(Durable::default(), (1, 1));
        sync(&mut disk, 1, log(1, &[1]));
        disk.set_mode(DiskMode { lies: true, ..disk.mode() });
        sync(&mut disk, 2, log(2, &[1]));
        assert_eq!((terms(&disk).len(), disk.claimed(), disk.durable_write()), (1, 1, WriteId(2)));
        let mut honest = disk.clone();
        assert_eq!((disk.crash(), terms(&disk).len()), (1, 1));
        honest.set_mode(DiskMode { lies: false, ..honest.mode() });
        assert_eq!((honest.crash(), terms(&honest).len()), (0, 2));
    }

    #[test]
    fn a_crash_loses_what_is_not_durable_and_nothing_else() {
        let mut disk = Disk::new(Durable::default(), (1, 1));
        disk.write(WriteId(1), vote(1));
        disk.start_sync(Tick(5));
        disk.write(WriteId(2), log(1, &[1, 1]));
        assert!(!disk.wants_sync());
        assert_eq!(disk.finish_sync(Tick(5)), through(1, 1));
        assert!(disk.wants_sync());
        disk.start_sync(Tick(9));
        assert_eq!(disk.crash(), 0);
        assert_eq!(disk.durable().current_term, Term(1));
        assert_eq!(disk.last_index(), LogIndex(0));
        assert_eq!(disk.pending(), 0);
    }

    #[test]
    fn a_snapshot_takes_the_place_of_what_it_covers() {
        let snapshot = |index, term| {
            let last = EntryId::new(LogIndex(index), Term(term));
            let membership = Arc::default();
            Write::Snapshot(Arc::new(Snapshot { last, membership, data: Arc::default() }))
        };
        let mut disk = Disk::new(Durable::default(), (1, 1));
        let sync = |disk: &mut Disk, write| {
            disk.write(WriteId(1), write);
            disk.start_sync(Tick(1));
            disk.finish_sync(Tick(1));
        };
        sync(&mut disk, log(1, &[1, 1, 2]));
        sync(&mut disk, snapshot(2, 1));
        assert_eq!((disk.durable().log.len(), disk.last_index()), (1, LogIndex(3)));
        sync(&mut disk, log(4, &[2, 2]));
        assert_eq!(disk.last_index(), LogIndex(5));
        // Another leader's snapshot, whose last entry this log does not hold: no entry can be kept.
        sync(&mut disk, snapshot(4, 3));
        assert_eq!((disk.durable().log.len(), disk.last_index()), (0, LogIndex(4)));
    }

    #[test]
    fn a_log_write_replaces_everything_from_its_first_index_on() {
        let mut disk = Disk::new(Durable::default(), (1, 1));
        disk.write(WriteId(1), log(1, &[1, 1, 1]));
        disk.write(WriteId(2), log(2, &[2]));
        disk.start_sync(Tick(1));
        assert_eq!(disk.finish_sync(Tick(1)), through(1, 2));
        assert_eq!(terms(&disk), [1, 2]);
    }
}
