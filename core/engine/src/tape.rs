//! A sequence that grows at its end and shares its older part between copies: a copy costs little,
//! however long the sequence is. Logs, disks and the judges' records are kept in it, so that a
//! session can keep many moments of a long run.

use crate::meter::Meter;
use std::borrow::Cow;
use std::hash::{Hash, Hasher};
use std::iter::FusedIterator;
use std::ops::{Index, Range};
use std::sync::Arc;

/// The number of items in a chunk that the tape makes from its tail.
const CHUNK: usize = 128;

/// The least number of items in a chunk that the tape adopts. Fewer are copied, so that the list
/// of chunks stays short.
const ADOPTED_MIN: usize = CHUNK / 2;

/// The sequence. All copies share the chunks with the older items. Each copy has its own tail with
/// the latest items, fewer than two chunks' worth.
#[derive(Clone, Debug)]
pub struct Tape<T> {
    sealed: Vec<Chunk<T>>,
    /// The number of items in all chunks, including those that are `gone`.
    sealed_len: usize,
    tail: Vec<T>,
    /// The number of items removed from the first chunk.
    gone: usize,
}

#[derive(Clone, Debug)]
struct Chunk<T> {
    /// The number of items in the chunks before this one.
    start: usize,
    /// Never empty.
    items: Arc<[T]>,
}

impl<T> Default for Tape<T> {
    fn default() -> Self {
        Self { sealed: Vec::new(), sealed_len: 0, tail: Vec::new(), gone: 0 }
    }
}

impl<T> Tape<T> {
    /// The number of items.
    pub fn len(&self) -> usize {
        self.sealed_len + self.tail.len() - self.gone
    }

    /// Whether the sequence is empty.
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    /// The item at a position from 0.
    pub fn get(&self, at: usize) -> Option<&T> {
        let at = at.checked_add(self.gone)?;
        // Nearly all lookups are for one of the last items.
        match at.checked_sub(self.sealed_len) {
            Some(at) => self.tail.get(at),
            None => self.rest_of_chunk(at).first(),
        }
    }

    /// The item at a position, and those after it that are stored beside it. Empty beyond the end.
    #[inline]
    pub(crate) fn contiguous_from(&self, at: usize) -> &[T] {
        let at = at.saturating_add(self.gone);
        match at.checked_sub(self.sealed_len) {
            Some(at) => self.tail.get(at..).unwrap_or_default(),
            None => self.rest_of_chunk(at),
        }
    }

    /// The sealed item at `at` and those after it in its chunk. `at` counts those that are `gone`.
    #[inline(never)]
    fn rest_of_chunk(&self, at: usize) -> &[T] {
        let Chunk { start, items } = &self.sealed[self.chunk_of(at)];
        &items[at - start..]
    }

    /// The position of the chunk with that item.
    fn chunk_of(&self, at: usize) -> usize {
        let holds = |chunk: &Chunk<T>| at.wrapping_sub(chunk.start) < chunk.items.len();
        if self.sealed.last().is_some_and(holds) {
            self.sealed.len() - 1
        } else if self.sealed.get(at / CHUNK).is_some_and(holds) {
            // Only adopted chunks make a search necessary.
            at / CHUNK
        } else {
            self.sealed.partition_point(|chunk| chunk.start <= at) - 1
        }
    }

    /// The last item.
    pub fn last(&self) -> Option<&T> {
        self.tail.last().or_else(|| self.get(self.len().checked_sub(1)?))
    }

    /// All items, from the first to the last.
    pub fn iter(&self) -> Iter<'_, T> {
        self.range(0..self.len())
    }

    /// The items of a range. Positions beyond the end are left out.
    pub fn range(&self, range: Range<usize>) -> Iter<'_, T> {
        let end = range.end.min(self.len());
        Iter { tape: self, range: range.start.min(end)..end }
    }

    /// The position of the first item for which `is_before` is false. It must be false for all
    /// later items, too.
    pub fn partition_point(&self, is_before: impl Fn(&T) -> bool) -> usize {
        let (mut low, mut high) = (0, self.len());
        while low < high {
            let middle = low + (high - low) / 2;
            if is_before(&self[middle]) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        low
    }

    /// Removes everything.
    pub fn clear(&mut self) {
        *self = Self::default();
    }

    /// Removes the first `count` items.
    pub fn drop_first(&mut self, count: usize) {
        self.gone += count.min(self.len());
        if let Some(count) = self.gone.checked_sub(self.sealed_len) {
            self.sealed.clear();
            self.tail.drain(..count);
            (self.sealed_len, self.gone) = (0, 0);
            return;
        }
        self.sealed.drain(..self.chunk_of(self.gone));
        let dropped = self.sealed[0].start;
        if dropped > 0 {
            self.sealed.iter_mut().for_each(|chunk| chunk.start -= dropped);
            self.sealed_len -= dropped;
            self.gone -= dropped;
        }
    }

    /// Counts its memory. An item points to about `behind` bytes that nobody else counts.
    #[doc(hidden)]
    pub fn measure(&self, meter: &mut Meter, behind: usize) {
        self.measure_with(meter, behind, |_, _| {});
    }

    /// The same, and `each` counts more for an item.
    #[doc(hidden)]
    pub fn measure_with(&self, meter: &mut Meter, behind: usize, each: impl Fn(&T, &mut Meter)) {
        let item = size_of::<T>() + behind;
        meter.add(size_of_val(self.sealed.as_slice()) + self.tail.len() * item);
        self.tail.iter().for_each(|item| each(item, meter));
        for Chunk { items, .. } in &self.sealed {
            if meter.add_shared(items, items.len() * item) {
                items.iter().for_each(|item| each(item, meter));
            }
        }
    }
}

impl<T: Clone> Tape<T> {
    /// Adds an item at the end.
    pub fn push(&mut self, item: T) {
        self.tail.push(item);
        if self.tail.len() >= 2 * CHUNK {
            self.seal();
        }
    }

    /// Adds items at the end.
    pub fn extend_from_slice(&mut self, items: &[T]) {
        self.tail.extend_from_slice(items);
        if self.tail.len() >= 2 * CHUNK {
            self.seal();
        }
    }

    /// Adds items at the end. If they are many, the tape shares them with the caller and clones none.
    #[inline]
    pub(crate) fn adopt(&mut self, items: &Arc<[T]>) {
        if items.len() < ADOPTED_MIN {
            return self.extend_from_slice(items);
        }
        if !self.tail.is_empty() {
            self.seal_chunks(1, self.tail.len());
        }
        self.sealed.push(Chunk { start: self.sealed_len, items: items.clone() });
        self.sealed_len += items.len();
    }

    /// Like [`Tape::drop_first`], which leaves removed items in the first chunk. This frees them,
    /// because each may own much memory. Clones of the first item that stays take their places.
    pub(crate) fn free_first(&mut self, count: usize) {
        self.drop_first(count);
        if let Some(Chunk { items, .. }) = self.sealed.first_mut().filter(|_| self.gone > 0) {
            *items = (0..items.len()).map(|at| items[at.max(self.gone)].clone()).collect();
        }
    }

    /// Moves full chunks out of the tail, so that one to two chunks' worth of items stay in it.
    fn seal(&mut self) {
        self.seal_chunks(self.tail.len() / CHUNK - 1, CHUNK);
    }

    /// Moves `count` chunks of `length` items out of the tail.
    #[cold]
    fn seal_chunks(&mut self, count: usize, length: usize) {
        let mut items = self.tail.drain(..count * length);
        for _ in 0..count {
            let items = items.by_ref().take(length).collect();
            self.sealed.push(Chunk { start: self.sealed_len, items });
            self.sealed_len += length;
        }
    }

    /// Keeps only the first `length` items.
    pub fn truncate(&mut self, length: usize) {
        if length >= self.len() {
            return;
        }
        let length = length + self.gone;
        if let Some(length) = length.checked_sub(self.sealed_len) {
            return self.tail.truncate(length);
        }
        let chunk = self.chunk_of(length);
        let Chunk { start, items } = self.sealed[chunk].clone();
        self.sealed.truncate(chunk);
        self.sealed_len = start;
        self.tail.clear();
        self.extend_from_slice(&items[..length - start]);
        self.drop_first(0);
    }

    /// Keeps the items whose mark is true. Those before the first false mark stay shared.
    pub fn retain_marked(&mut self, marks: &[bool]) {
        let Some(first) = marks.iter().position(|mark| !mark) else { return };
        let later = self.range(first..self.len()).zip(&marks[first..]);
        let later: Vec<T> =
            later.filter(|(_, mark)| **mark).map(|(item, _)| item.clone()).collect();
        self.truncate(first);
        self.extend_from_slice(&later);
    }

    /// A mutable reference to an item. If the item is shared, its chunk is copied first.
    pub fn get_mut(&mut self, at: usize) -> Option<&mut T> {
        let at = at.checked_add(self.gone)?;
        if let Some(at) = at.checked_sub(self.sealed_len) {
            return self.tail.get_mut(at);
        }
        let chunk = self.chunk_of(at);
        let Chunk { start, items } = &mut self.sealed[chunk];
        Arc::make_mut(items).get_mut(at - *start)
    }

    /// The items of a range as one slice: borrowed if they are contiguous, otherwise copied.
    /// Positions beyond the end are left out.
    #[inline]
    pub fn slice(&self, range: Range<usize>) -> Cow<'_, [T]> {
        // Nearly all lookups are for some of the last items.
        let start = range.start.saturating_add(self.gone);
        let Some(start) = start.checked_sub(self.sealed_len) else {
            return self.slice_of_sealed(range);
        };
        let items = self.tail.get(start..).unwrap_or_default();
        Cow::Borrowed(items.get(..range.len()).unwrap_or(items))
    }

    /// The same for a range that begins before the tail.
    #[inline(never)]
    fn slice_of_sealed(&self, range: Range<usize>) -> Cow<'_, [T]> {
        let end = range.end.min(self.len()) + self.gone;
        let start = (range.start + self.gone).min(end);
        if let Some(items) = self.rest_of_chunk(start).get(..end - start) {
            return Cow::Borrowed(items);
        }
        let mut items = Vec::with_capacity(end - start);
        while start + items.len() < end {
            let at = start + items.len();
            let more = if at < self.sealed_len { self.rest_of_chunk(at) } else { &self.tail };
            items.extend_from_slice(&more[..more.len().min(end - at)]);
        }
        Cow::Owned(items)
    }
}

impl<T> Index<usize> for Tape<T> {
    type Output = T;

    fn index(&self, at: usize) -> &T {
        self.get(at).expect("a position on the tape")
    }
}

impl<T: Clone> FromIterator<T> for Tape<T> {
    fn from_iter<I: IntoIterator<Item = T>>(items: I) -> Self {
        Self::from(Vec::from_iter(items))
    }
}

impl<T: Clone> From<Vec<T>> for Tape<T> {
    fn from(items: Vec<T>) -> Self {
        let mut tape = Self { sealed: Vec::new(), sealed_len: 0, tail: items, gone: 0 };
        if tape.tail.len() >= 2 * CHUNK {
            tape.seal();
            tape.tail.shrink_to(2 * CHUNK);
        }
        tape
    }
}

impl<T: PartialEq> PartialEq for Tape<T> {
    fn eq(&self, other: &Self) -> bool {
        self.len() == other.len() && self.iter().eq(other.iter())
    }
}

impl<T: Eq> Eq for Tape<T> {}

impl<T: Hash> Hash for Tape<T> {
    fn hash<H: Hasher>(&self, state: &mut H) {
        state.write_usize(self.len());
        self.iter().for_each(|item| item.hash(state));
    }
}

impl<'a, T> IntoIterator for &'a Tape<T> {
    type Item = &'a T;
    type IntoIter = Iter<'a, T>;

    fn into_iter(self) -> Iter<'a, T> {
        self.iter()
    }
}

#[cfg(feature = "serde")]
impl<T: serde::Serialize> serde::Serialize for Tape<T> {
    fn serialize<S: serde::Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
        to.collect_seq(self)
    }
}

#[cfg(feature = "serde")]
impl<'de, T: Clone + serde::Deserialize<'de>> serde::Deserialize<'de> for Tape<T> {
    fn deserialize<D: serde::Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
        Vec::deserialize(from).map(Self::from)
    }
}

/// An iterator over items of a tape.
#[derive(Clone, Debug)]
pub struct Iter<'a, T> {
    tape: &'a Tape<T>,
    range: Range<usize>,
}

impl<'a, T> Iterator for Iter<'a, T> {
    type Item = &'a T;

    fn next(&mut self) -> Option<&'a T> {
        self.tape.get(self.range.next()?)
    }

    fn nth(&mut self, count: usize) -> Option<&'a T> {
        self.tape.get(self.range.nth(count)?)
    }

    fn size_hint(&self) -> (usize, Option<usize>) {
        self.range.size_hint()
    }
}

impl<T> DoubleEndedIterator for Iter<'_, T> {
    fn next_back(&mut self) -> Option<Self::Item> {
        self.tape.get(self.range.next_back()?)
    }
}

impl<T> ExactSizeIterator for Iter<'_, T> {}

impl<T> FusedIterator for Iter<'_, T> {}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::rng::Rng;

    /// Does the same operations on a tape and a vector, and checks that they stay equal.
    #[test]
    fn a_tape_is_a_vector() {
        let mut rng = Rng::new(1);
        for _ in 0..200 {
            let (mut tape, mut vector) = (Tape::default(), Vec::new());
            let mut copies: Vec<(Tape<u64>, Vec<u64>)> = Vec::new();
            for _ in 0..60 {
                let length = vector.len() as u64;
                let some = |rng: &mut Rng| usize::try_from(rng.below(length + 2)).expect("small");
                match rng.below(12) {
                    0..=2 => {
                        tape.push(length);
                        vector.push(length);
                    }
                    3..=5 => {
                        let items: Arc<[u64]> = (0..rng.below(400)).collect();
                        if rng.chance(500) {
                            tape.adopt(&items);
                        } else {
                            tape.extend_from_slice(&items);
                        }
                        vector.extend_from_slice(&items);
                    }
                    6 => {
                        let length = some(&mut rng);
                        tape.truncate(length);
                        vector.truncate(length);
                    }
                    7 => {
                        let count = some(&mut rng).min(300);
                        tape.drop_first(count);
                        vector.drain(..count.min(vector.len()));
                    }
                    8 => {
                        let at = some(&mut rng);
                        assert_eq!(tape.get_mut(at).is_some(), vector.get(at).is_some());
                        if let (Some(item), Some(same)) = (tape.get_mut(at), vector.get_mut(at)) {
                            (*item, *same) = (7, 7);
                        }
                    }
                    9 => copies.push((tape.clone(), vector.clone())),
                    _ => {
                        let (a, b) = (some(&mut rng), some(&mut rng));
                        let range = a.min(b)..a.max(b);
                        let end = range.end.min(vector.len());
                        let expected = &vector[range.start.min(end)..end];
                        assert_eq!(*tape.slice(range.clone()), *expected);
                        assert!(tape.range(range).rev().eq(expected.iter().rev()));
                    }
                }
                assert_eq!(tape.len(), vector.len());
                assert_eq!(tape.last(), vector.last());
                assert!(tape.tail.len() < 2 * CHUNK && (!tape.sealed.is_empty() || tape.gone == 0));
            }
            copies.push((tape, vector));
            for (tape, vector) in copies {
                assert!(tape.iter().eq(&vector), "copies are left alone");
                assert_eq!(tape, Tape::from(vector));
            }
        }
    }

    #[test]
    fn the_partition_point_is_where_the_order_changes() {
        let tape: Tape<u64> = (0..1000).collect();
        for at in [0, 1, 500, 999, 1000] {
            assert_eq!(tape.partition_point(|&item| item < at) as u64, at);
        }
    }

    #[test]
    fn a_copy_shares_what_is_old() {
        let tape: Tape<u64> = (0..100_000).collect();
        let mut meter = Meter::default();
        tape.measure(&mut meter, 0);
        assert!(meter.own() < 24_000 && meter.total() > 800_000);
        assert!(Arc::ptr_eq(&tape.sealed[5].items, &tape.clone().sealed[5].items));
    }

    #[test]
    fn many_items_are_adopted_and_few_are_copied() {
        let mut tape = Tape::default();
        for (count, owners) in [(ADOPTED_MIN - 1, 1), (ADOPTED_MIN, 2)] {
            let items: Arc<[usize]> = (0..count).collect();
            tape.adopt(&items);
            assert_eq!(Arc::strong_count(&items), owners);
        }
    }
}
