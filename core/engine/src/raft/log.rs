//! The replicated log of one server, in memory, and the snapshot that replaces its beginning. What
//! would survive a crash is a matter of the disk, see [`Write`](super::Write).

use super::membership::Membership;
use crate::meter::Meter;
use crate::tape::Tape;
use crate::types::{EntryId, LogIndex, Term};
use std::borrow::Cow;
use std::hash::{Hash, Hasher};
use std::sync::Arc;

/// What an entry tells the state machine to do.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub enum Payload<C> {
    /// The first entry of a new leader. It changes nothing, but once it is committed, so is
    /// everything before it (paper §8; diss. §6.4 step 1).
    Noop,
    /// A client's command, opaque to Raft.
    Command(C),
    /// A new membership. It is in force from the moment it is in the log, committed or not (paper
    /// §6).
    Membership(Arc<Membership>),
}

/// One log entry. It does not store its index: that follows from its position in the log, or after
/// `prev` in a message, so a batch cannot have gaps.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Entry<C> {
    /// The term of the leader that created the entry (Figure 2).
    pub term: Term,
    /// What to apply once the entry is committed.
    pub payload: Payload<C>,
}

/// Consecutive entries, shared by all messages and writes that carry them.
pub type Entries<C> = Arc<[Entry<C>]>;

/// The entries most recently copied out of the log or into it. One copy serves all followers that
/// are sent the same entries, and the disk.
#[derive(Clone, Debug)]
pub(super) struct Batch<C> {
    prev: LogIndex,
    entries: Option<Entries<C>>,
    /// Whether the entries came from the leader, so that only the disk will ask for them.
    is_received: bool,
    /// The empty list for heartbeats. `Entries::default` has one reference count for the whole
    /// process, so servers on different threads would wait for each other.
    empty: Option<Entries<C>>,
}

impl<C> Default for Batch<C> {
    fn default() -> Self {
        Self { prev: LogIndex::ZERO, entries: None, is_received: false, empty: None }
    }
}

/// A batch is a cache of the log: two servers that differ in nothing else are equal.
impl<C> PartialEq for Batch<C> {
    fn eq(&self, _: &Self) -> bool {
        true
    }
}

impl<C> Eq for Batch<C> {}

impl<C> Hash for Batch<C> {
    fn hash<H: Hasher>(&self, _: &mut H) {}
}

impl<C: Clone> Batch<C> {
    /// Notes that the log has appended these received entries after `prev`.
    pub fn receive(&mut self, prev: LogIndex, entries: &Entries<C>) {
        (self.prev, self.entries) = (prev, Some(entries.clone()));
        self.is_received = true;
    }

    /// A list without entries.
    pub fn empty(&mut self) -> Entries<C> {
        self.empty.get_or_insert_with(|| Arc::new([])).clone()
    }

    /// Up to `count` entries of `log` after `prev`. The caller must replace the batch whenever
    /// entries are removed from the log.
    #[inline]
    pub fn after(&mut self, log: &Log<C>, prev: LogIndex, count: usize) -> Entries<C> {
        let wanted = log.count_after(prev).min(count);
        match &self.entries {
            _ if wanted == 0 => self.empty(),
            Some(entries) if self.prev == prev && entries.len() == wanted => entries.clone(),
            _ => self.copy(log, prev, wanted),
        }
    }

    /// All entries of `log` after `prev`, for the disk. Giving a received batch away saves the two
    /// atomic instructions of a clone.
    pub fn for_write(&mut self, log: &Log<C>, prev: LogIndex) -> Entries<C> {
        let fits = |entries: &mut Entries<C>| {
            self.is_received && self.prev == prev && entries.len() == log.count_after(prev)
        };
        self.entries.take_if(fits).unwrap_or_else(|| self.after(log, prev, usize::MAX))
    }

    #[inline(never)]
    fn copy(&mut self, log: &Log<C>, prev: LogIndex, count: usize) -> Entries<C> {
        (self.prev, self.is_received) = (prev, false);
        self.entries.insert(log.after(prev, count).into()).clone()
    }
}

/// Where a follower's log disagrees with the leader's. With it the leader need not go back one
/// entry at a time (paper §5.3, last paragraphs).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Conflict {
    /// The term of the follower's entry at `prev`; none if its log ends before `prev`.
    pub term: Option<Term>,
    /// The first index at which the follower has an entry of `term`. Without a term: the index
    /// after its last entry.
    pub index: LogIndex,
}

/// The log after the last entry that a snapshot covers. Its terms never decrease, and an entry is
/// only removed together with all entries after it.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Log<C> {
    /// The last compacted entry; [`EntryId::ZERO`] if none is compacted.
    base: EntryId,
    /// The entries after `base`, without gaps.
    entries: Tape<Entry<C>>,
}

impl<C: Clone> Log<C> {
    /// A log with these entries, the first at index 1.
    pub fn new(entries: Tape<Entry<C>>) -> Self {
        Self::after_base(EntryId::ZERO, entries)
    }

    /// A log with these entries after `base`.
    pub fn after_base(base: EntryId, entries: Tape<Entry<C>>) -> Self {
        Self { base, entries }
    }

    /// The last compacted entry; [`EntryId::ZERO`] if none is compacted.
    pub fn base(&self) -> EntryId {
        self.base
    }

    /// Index of the first entry after the base, whether it exists yet or not.
    pub fn first_index(&self) -> LogIndex {
        self.base.index.next()
    }

    /// Index of the last entry, compacted or not; 0 if the log never had one.
    pub fn last_index(&self) -> LogIndex {
        self.base.index.plus(self.entries.len())
    }

    /// Counts the memory of its entries, without their commands.
    #[doc(hidden)]
    pub fn measure(&self, meter: &mut Meter) {
        self.entries.measure(meter, 0);
    }

    /// The id of the last entry, compacted or not; [`EntryId::ZERO`] if the log never had one.
    pub fn last(&self) -> EntryId {
        match self.entries.last() {
            Some(entry) => EntryId::new(self.last_index(), entry.term),
            None => self.base,
        }
    }

    /// The term at `index`. Known from the base (`Some(t0)` at index 0) to the last entry, none
    /// elsewhere. A missing entry must not look like the one before the first, or an empty log
    /// matches anything (etcd-io/raft#31).
    pub fn term_at(&self, index: LogIndex) -> Option<Term> {
        if index == self.base.index {
            Some(self.base.term)
        } else {
            self.entry(index).map(|entry| entry.term)
        }
    }

    /// The id of the entry at `index`, if there is one (index 0 counts as one).
    pub fn id_at(&self, index: LogIndex) -> Option<EntryId> {
        self.term_at(index).map(|term| EntryId::new(index, term))
    }

    /// Whether this log holds the entry named `id`.
    pub fn contains(&self, id: EntryId) -> bool {
        self.term_at(id.index) == Some(id.term)
    }

    /// Whether this log holds the entry named `id`, or may have held it before compaction.
    pub fn covers(&self, id: EntryId) -> bool {
        id.index < self.base.index || self.contains(id)
    }

    /// The entry at `index`.
    pub fn entry(&self, index: LogIndex) -> Option<&Entry<C>> {
        self.entries.get(self.position(index)?)
    }

    /// One or more of the entries after `prev`, without a copy; none if there is no such entry.
    pub(super) fn some_after(&self, prev: LogIndex) -> &[Entry<C>] {
        self.position_behind(prev).map_or(&[], |at| self.entries.contiguous_from(at))
    }

    /// Up to `count` entries after `prev`; none if the entry after `prev` is compacted.
    pub fn after(&self, prev: LogIndex, count: usize) -> Cow<'_, [Entry<C>]> {
        match self.position_behind(prev) {
            Some(start) => self.entries.slice(start..start.saturating_add(count)),
            None => Cow::default(),
        }
    }

    /// The number of entries after `prev`; 0 if the entry after `prev` is compacted.
    fn count_after(&self, prev: LogIndex) -> usize {
        self.position_behind(prev).map_or(0, |start| self.entries.len().saturating_sub(start))
    }

    /// Appends one entry and returns its id.
    pub fn push(&mut self, entry: Entry<C>) -> EntryId {
        self.entries.push(entry);
        self.last()
    }

    /// Appends entries in order.
    pub fn extend(&mut self, entries: &[Entry<C>]) {
        self.entries.extend_from_slice(entries);
    }

    /// Appends the entries of a message. Many entries are shared with it, not copied.
    pub(super) fn adopt(&mut self, entries: &Entries<C>) {
        self.entries.adopt(entries);
    }

    /// Removes the entry at `from` and all entries after it.
    pub fn truncate_from(&mut self, from: LogIndex) {
        if let Some(keep) = self.position(from) {
            self.entries.truncate(keep);
        }
    }

    /// Removes all entries up to `last`, which this log must hold, because a snapshot covers them.
    pub fn compact(&mut self, last: EntryId) {
        if let Some(at) = self.position(last.index) {
            self.entries.free_first(at + 1);
            self.base = last;
        }
    }

    /// Removes all entries, because a snapshot up to `base` replaces them.
    pub fn reset(&mut self, base: EntryId) {
        self.entries.clear();
        self.base = base;
    }

    /// The conflict to report to a leader whose `prev` this log does not hold.
    pub fn conflict_at(&self, prev: LogIndex) -> Conflict {
        match self.term_at(prev) {
            Some(term) => Conflict { term: Some(term), index: self.first_index_of(term) },
            None => Conflict { term: None, index: self.last_index().next() },
        }
    }

    /// The index a leader with this log should try next after `conflict`. If it has entries of the
    /// conflicting term: the index after the last of them. Otherwise the first index at which the
    /// follower has that term.
    pub fn resume_after(&self, conflict: Conflict) -> LogIndex {
        match conflict.term.and_then(|term| self.last_index_of(term)) {
            // Both logs have entries of this term. All entries of one term come from one leader, in
            // order, so the logs agree at least up to the end of the shorter run.
            Some(last) => last.next(),
            None => conflict.index,
        }
    }

    fn first_index_of(&self, term: Term) -> LogIndex {
        self.first_index().plus(self.entries.partition_point(|entry| entry.term < term))
    }

    fn last_index_of(&self, term: Term) -> Option<LogIndex> {
        let last = self.base.index.plus(self.entries.partition_point(|entry| entry.term <= term));
        (last > LogIndex::ZERO && self.term_at(last) == Some(term)).then_some(last)
    }

    /// The position of `index` in `entries`, whether there is an entry or not. None up to the base,
    /// and for positions that the machine cannot address.
    fn position(&self, index: LogIndex) -> Option<usize> {
        usize::try_from(index.0.checked_sub(self.first_index().0)?).ok()
    }

    /// The position of the entry after `prev`, with the same exceptions.
    fn position_behind(&self, prev: LogIndex) -> Option<usize> {
        usize::try_from(prev.0.checked_sub(self.base.index.0)?).ok()
    }
}

/// The state of the state machine after an entry, with what Raft must know about that entry.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct Snapshot {
    /// The last entry it covers (`lastIncludedIndex`, `lastIncludedTerm`).
    pub last: EntryId,
    /// The membership as of that entry.
    pub membership: Arc<Membership>,
    /// The state, opaque to Raft.
    #[cfg_attr(feature = "serde", serde(with = "super::bytes"))]
    pub data: Arc<[u8]>,
}

/// Compacted entries that a leader keeps, see `kept.rs`. They end at the base of its log.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Kept<C> {
    pub(super) log: Log<C>,
    /// Their size. At most `Limits::kept_bytes` between steps.
    pub(super) bytes: usize,
}

/// A snapshot of which some chunks have arrived.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Incoming {
    /// The term of the leader that sends it. Chunks of another leader must not be mixed in: its
    /// snapshot may be encoded differently.
    pub(super) term: Term,
    pub(super) last: EntryId,
    pub(super) bytes: Vec<u8>,
}

#[cfg(test)]
mod tests {
    use super::*;

    fn log(terms: &[u64]) -> Log<u8> {
        Log::new(terms.iter().map(|&t| Entry { term: Term(t), payload: Payload::Noop }).collect())
    }

    #[test]
    fn index_zero_is_before_the_first_entry_and_beyond_the_end_is_nothing() {
        let log = log(&[1, 1, 2]);
        assert_eq!(log.term_at(LogIndex(0)), Some(Term(0)));
        assert_eq!(log.term_at(LogIndex(3)), Some(Term(2)));
        assert_eq!(log.term_at(LogIndex(4)), None);
        assert_eq!(log.term_at(LogIndex(u64::MAX)), None);
        assert!(log.contains(EntryId::ZERO));
        assert!(!log.contains(EntryId::new(LogIndex(4), Term(0))));
    }

    #[test]
    fn slices_clamp_to_what_exists() {
        let log = log(&[1, 1, 2]);
        assert_eq!(log.after(LogIndex(1), 10).len(), 2);
        assert_eq!(log.after(LogIndex(3), 10).len(), 0);
        assert_eq!(log.after(LogIndex(u64::MAX), usize::MAX).len(), 0);
    }

    #[test]
    fn truncation_removes_the_tail_and_index_zero_removes_nothing() {
        let mut log = log(&[1, 1, 2, 3]);
        log.truncate_from(LogIndex(3));
        assert_eq!(log.last(), EntryId::new(LogIndex(2), Term(1)));
        log.truncate_from(LogIndex(0));
        log.truncate_from(LogIndex(9));
        assert_eq!(log.last_index(), LogIndex(2));
    }

    #[test]
    fn a_compacted_log_knows_its_base_and_forgets_what_is_before() {
        let mut log = log(&[1, 1, 2, 3]);
        log.compact(EntryId::new(LogIndex(2), Term(1)));
        assert_eq!((log.first_index(), log.last_index()), (LogIndex(3), LogIndex(4)));
        assert_eq!(log.term_at(LogIndex(2)), Some(Term(1)));
        assert_eq!(log.term_at(LogIndex(1)), None);
        assert!(log.after(LogIndex(0), 9).is_empty(), "what follows index 0 is gone");
        assert_eq!(log.after(LogIndex(2), 9).len(), 2);
        assert!(log.covers(EntryId::new(LogIndex(1), Term(1))));
        log.truncate_from(LogIndex(1));
        assert_eq!(log.last_index(), LogIndex(4), "nothing before the base can be cut");
        log.compact(log.last());
        assert_eq!(log.last(), EntryId::new(LogIndex(4), Term(3)));
        assert_eq!(log.conflict_at(LogIndex(9)), Conflict { term: None, index: LogIndex(5) });
        log.reset(EntryId::new(LogIndex(9), Term(5)));
        assert_eq!((log.first_index(), log.last_index()), (LogIndex(10), LogIndex(9)));
    }

    #[test]
    fn a_conflict_names_the_first_entry_of_its_term() {
        let log = log(&[1, 4, 4, 4, 5]);
        assert_eq!(
            log.conflict_at(LogIndex(4)),
            Conflict { term: Some(Term(4)), index: LogIndex(2) }
        );
        assert_eq!(log.conflict_at(LogIndex(9)), Conflict { term: None, index: LogIndex(6) });
    }

    #[test]
    fn a_leader_resumes_behind_its_own_run_of_the_term_or_before_the_followers() {
        let leader = log(&[1, 1, 4, 4, 5, 5, 6]);
        let at = |term: u64, index| Conflict { term: Some(Term(term)), index: LogIndex(index) };
        assert_eq!(leader.resume_after(at(4, 2)), LogIndex(5));
        assert_eq!(leader.resume_after(at(2, 3)), LogIndex(3));
        assert_eq!(leader.resume_after(Conflict { term: None, index: LogIndex(4) }), LogIndex(4));
    }

    #[test]
    fn compaction_frees_the_commands_that_it_removes() {
        let commands: Vec<Arc<usize>> = (0..600).map(Arc::new).collect();
        let entry =
            |it: &Arc<usize>| Entry { term: Term(1), payload: Payload::Command(it.clone()) };
        let mut log = Log::new(commands.iter().map(entry).collect());
        log.compact(EntryId::new(LogIndex(200), Term(1)));
        assert_eq!(commands.iter().position(|it| Arc::strong_count(it) > 1), Some(200));
        assert!(
            log.after(LogIndex(200), 400).iter().cloned().eq(commands[200..].iter().map(entry))
        );
    }
}
