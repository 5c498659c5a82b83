//! What judges remember for each log index, in forms that stay small in a long run. Index 1 is at
//! position 0.

use kvraft_engine::meter::Meter;
use kvraft_engine::sorted::sort_by_number;
use kvraft_engine::tape::Tape;
use kvraft_engine::types::{EntryId, LogIndex, NodeId, Term};
use std::ops::Range;
use std::sync::Arc;

/// For each position, an entry and the server that had it first. Consecutive entries of one term
/// and one server are stored once, so nothing is ever forgotten.
#[derive(Clone, Debug, Default)]
pub(super) struct FirstEntries {
    /// Each stretch with its first position and its first entry.
    stretches: Tape<(usize, NodeId, EntryId)>,
    len: usize,
}

impl FirstEntries {
    /// Its first `len` positions have entries of no term.
    pub fn after(len: usize) -> Self {
        let mut entries = Self::default();
        entries.push(NodeId(0), EntryId::ZERO);
        Self { len, ..entries }
    }

    pub fn len(&self) -> usize {
        self.len
    }

    #[inline]
    pub fn get(&self, at: usize) -> Option<(NodeId, EntryId)> {
        if at < self.len { self.continued_to(at) } else { None }
    }

    /// The term of the entry at an index, if that entry was seen.
    pub fn term_at(&self, index: LogIndex) -> Option<Term> {
        let (_, id) = self.get(usize::try_from(index.0.checked_sub(1)?).ok()?)?;
        (id.term != Term(0)).then_some(id.term)
    }

    #[inline]
    pub fn push(&mut self, server: NodeId, id: EntryId) {
        if self.continued_to(self.len) != Some((server, id)) {
            self.stretches.push((self.len, server, id));
        }
        self.len += 1;
    }

    pub fn ids(&self) -> impl ExactSizeIterator<Item = EntryId> {
        (0..self.len).map(|at| self.get(at).map_or(EntryId::ZERO, |(_, id)| id))
    }

    pub fn measure(&self, meter: &mut Meter) {
        self.stretches.measure(meter, 0);
    }

    #[inline]
    fn continued_to(&self, at: usize) -> Option<(NodeId, EntryId)> {
        let mut stretch = self.stretches.last()?;
        if at < stretch.0 {
            stretch = &self.stretches[self.stretches.partition_point(|one| one.0 <= at) - 1];
        }
        let &(start, server, id) = stretch;
        Some((server, EntryId::new(id.index.plus(at - start), id.term)))
    }
}

/// The positions of spans of indexes, each with the index after it: sorted, without overlaps.
pub(super) fn positions(mut spans: Vec<(LogIndex, LogIndex)>) -> Vec<Range<usize>> {
    sort_by_number(&mut spans, |span| span.0.0);
    let position = |number: u64| usize::try_from(number).unwrap_or(usize::MAX);
    let mut merged: Vec<Range<usize>> = Vec::new();
    for (first, last) in spans {
        let span = position(first.0.saturating_sub(1))..position(last.0.saturating_add(1));
        match merged.last_mut() {
            Some(before) if span.start <= before.end => before.end = before.end.max(span.end),
            _ => merged.push(span),
        }
    }
    merged
}

/// A list that can forget positions anywhere: a server that is down for hours still has entries
/// from long before those of the others.
#[derive(Clone, Debug)]
pub(super) struct Sparse<T> {
    /// Older items that are still needed, each group with its first position.
    islands: Vec<(usize, Arc<[T]>)>,
    /// The position of the first item of `latest`.
    first: usize,
    latest: Tape<T>,
}

impl<T> Default for Sparse<T> {
    fn default() -> Self {
        Self { islands: Vec::new(), first: 0, latest: Tape::default() }
    }
}

impl<T: Clone> Sparse<T> {
    /// It has forgotten its first `len` positions.
    pub fn after(len: usize) -> Self {
        Self { first: len, ..Self::default() }
    }

    /// The number of positions, including the forgotten ones.
    pub fn len(&self) -> usize {
        self.first + self.latest.len()
    }

    #[inline]
    pub fn get(&self, at: usize) -> Option<&T> {
        match at.checked_sub(self.first) {
            Some(at) => self.latest.get(at),
            None => self.islands.iter().find_map(|(first, all)| all.get(at.checked_sub(*first)?)),
        }
    }

    /// None for the older items, because they are shared.
    pub fn get_mut(&mut self, at: usize) -> Option<&mut T> {
        self.latest.get_mut(at.checked_sub(self.first)?)
    }

    #[inline]
    pub fn push(&mut self, item: T) {
        self.latest.push(item);
    }

    /// Forgets items outside `needed`, which comes from [`positions`].
    pub fn keep_only(&mut self, needed: &[Range<usize>]) {
        self.islands.retain(|(first, all)| {
            needed.iter().any(|span| span.start < first + all.len() && *first < span.end)
        });
        let Some((last, earlier)) = needed.split_last() else { return };
        for span in earlier.iter().filter(|span| self.first < span.end) {
            let start = span.start.max(self.first);
            let items = self.latest.slice(start - self.first..span.end - self.first);
            self.islands.push((start, items.into()));
        }
        let gone = last.start.saturating_sub(self.first).min(self.latest.len());
        self.latest.drop_first(gone);
        self.first += gone;
    }

    /// See [`Tape::measure`].
    pub fn measure(&self, meter: &mut Meter, behind: usize) {
        self.latest.measure(meter, behind);
        for (_, items) in &self.islands {
            meter.add_shared(items, items.len() * (size_of::<T>() + behind));
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use kvraft_engine::rng::Rng;
    use kvraft_engine::types::Term;

    #[test]
    fn first_entries_are_a_list_that_grows_only_with_changes() {
        let (mut rng, mut entries, mut list) = (Rng::new(1), FirstEntries::default(), Vec::new());
        let (mut server, mut id) = (NodeId(1), EntryId::ZERO);
        for _ in 0..10_000 {
            match rng.below(100) {
                0 => server.0 += 1,
                1 => id.term = Term(rng.below(5)),
                2 => id.index = LogIndex(rng.below(5)),
                _ => {}
            }
            id.index = id.index.next();
            entries.push(server, id);
            list.push((server, id));
        }
        assert!((0..=list.len()).all(|at| entries.get(at) == list.get(at).copied()));
        assert!(entries.stretches.len() < 400);
    }

    #[test]
    fn a_sparse_list_keeps_exactly_the_spans_that_exist() {
        let mut list = Sparse::default();
        (1..=1000).for_each(|index| list.push(index));
        let mut kept = |spans: &[(u64, u64)]| -> Vec<u64> {
            let spans = spans.iter().map(|span| (LogIndex(span.0), LogIndex(span.1)));
            list.keep_only(&positions(spans.collect()));
            (0..list.len()).filter_map(|at| list.get(at).copied()).collect()
        };
        assert_eq!(kept(&[(998, 1000), (7, 8), (0, 0), (8, 9)]), [1, 7, 8, 9, 10, 998, 999, 1000]);
        assert_eq!(kept(&[(7, 9), (1000, 1000)]), [7, 8, 9, 10, 1000]);
        assert_eq!(kept(&[(1000, 1000)]), [1000]);
    }
}
