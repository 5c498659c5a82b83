//! The queue of what is due, in the order of ticks and, within a tick, in the order of scheduling.
//!
//! Nearly everything is due soon. That goes into a timing wheel (Varghese and Lauck, 1987): a list
//! for each of the next ticks, so that nothing is compared or moved. The rest waits in a heap.

use kvraft_engine::types::Tick;
use std::cmp::Reverse;
use std::collections::BinaryHeap;

/// The number of ticks that the wheel covers: more than the usual election timeouts.
const SPAN: usize = 512;
const NEVER: Tick = Tick(u64::MAX);
/// The end of the list of free cells.
const NO_CELL: u32 = u32::MAX;

#[derive(Clone, Debug)]
pub(super) struct Agenda<T> {
    /// The latest tick that an item was taken for. The wheel covers [`SPAN`] ticks from here on.
    base: Tick,
    /// None until it is needed, because the search through all states clones worlds in which
    /// nothing is ever due soon.
    wheel: Option<Box<Wheel<T>>>,
    /// Items outside the wheel, each with a sequence number. Such an item was scheduled before all
    /// items of the wheel that have the same tick, because `base` never decreases.
    far: BinaryHeap<Reverse<(Tick, u64, T)>>,
    sequence: u64,
    /// The first tick in the wheel, and in the heap; [`NEVER`] if it is empty.
    first_near: Tick,
    first_far: Tick,
    len: usize,
}

#[derive(Clone, Debug)]
struct Wheel<T> {
    /// One bit for each slot: whether it has items.
    occupied: [u64; SPAN / 64],
    /// The last cell of each occupied slot. A slot's cells form a ring, so the next is its first.
    last: [u32; SPAN],
    /// Items, each with the position of the next cell.
    cells: Vec<(Option<T>, u32)>,
    /// The first cell that is not in use.
    free: u32,
}

impl<T: Copy + Ord> Agenda<T> {
    pub(super) fn new() -> Self {
        Self {
            base: Tick(0),
            wheel: None,
            far: BinaryHeap::new(),
            sequence: 0,
            first_near: NEVER,
            first_far: NEVER,
            len: 0,
        }
    }

    pub(super) fn len(&self) -> usize {
        self.len
    }

    /// Approximate memory that a clone needs, in bytes.
    pub(super) fn own_bytes(&self) -> usize {
        let bytes = |wheel: &Wheel<T>| size_of_val(wheel) + size_of_val(wheel.cells.as_slice());
        self.wheel.as_deref().map_or(0, bytes) + size_of_val(self.far.as_slice())
    }

    /// The tick of the first item.
    #[inline]
    pub(super) fn next_due(&self) -> Option<Tick> {
        (self.len > 0).then_some(Tick(self.first_near.0.min(self.first_far.0)))
    }

    /// Only the writing of the item is inlined, so that it goes from registers to its cell.
    #[inline(always)]
    pub(super) fn push(&mut self, at: Tick, item: T) {
        self.len += 1;
        match self.new_cell(at) {
            Some(cell) => *cell = Some(item),
            None => self.push_far((at, item)),
        }
    }

    /// The place for a new item in the wheel; none if the wheel does not cover its tick.
    #[inline(never)]
    fn new_cell(&mut self, at: Tick) -> Option<&mut Option<T>> {
        if at.0.checked_sub(self.base.0)? >= SPAN as u64 || at == NEVER {
            return None;
        }
        self.first_near.0 = self.first_near.0.min(at.0);
        Some(self.wheel.get_or_insert_with(Wheel::empty).push(slot_of(at)))
    }

    #[cold]
    fn push_far(&mut self, (at, item): (Tick, T)) {
        self.sequence += 1;
        self.first_far = self.first_far.min(at);
        self.far.push(Reverse((at, self.sequence, item)));
    }

    /// Removes and returns the first item.
    #[inline]
    pub(super) fn pop(&mut self) -> Option<(Tick, T)> {
        let at = self.first_near;
        if self.first_far <= at {
            return self.pop_far();
        }
        let wheel = self.wheel.as_mut()?;
        let item = wheel.pop(slot_of(at));
        self.len -= 1;
        self.base = at;
        self.first_near = if self.len == self.far.len() { NEVER } else { wheel.first_from(at) };
        Some((at, item?))
    }

    #[cold]
    fn pop_far(&mut self) -> Option<(Tick, T)> {
        let Reverse((at, _, item)) = self.far.pop()?;
        self.len -= 1;
        self.base = self.base.max(at);
        self.first_far = self.far.peek().map_or(NEVER, |Reverse((next, ..))| *next);
        Some((at, item))
    }
}

impl<T: Copy> Wheel<T> {
    #[cold]
    fn empty() -> Box<Self> {
        Box::new(Self { occupied: [0; _], last: [0; _], cells: Vec::new(), free: NO_CELL })
    }

    #[inline]
    fn push(&mut self, slot: usize) -> &mut Option<T> {
        if self.free == NO_CELL {
            self.grow();
        }
        let (cells, new) = (self.cells.as_mut_slice(), self.free);
        self.free = cells[new as usize].1;
        cells[new as usize].1 = new;
        let (word, bit) = (&mut self.occupied[slot / 64], 1 << (slot % 64));
        let last = std::hint::select_unpredictable(*word & bit == 0, new, self.last[slot]);
        cells[new as usize].1 = std::mem::replace(&mut cells[last as usize].1, new);
        self.last[slot] = new;
        *word |= bit;
        &mut cells[new as usize].0
    }

    #[cold]
    fn grow(&mut self) {
        self.free = u32::try_from(self.cells.len()).expect("memory runs out first");
        self.cells.push((None, NO_CELL));
    }

    /// Removes the first item of an occupied slot.
    #[inline]
    fn pop(&mut self, slot: usize) -> Option<T> {
        let (cells, last) = (self.cells.as_mut_slice(), self.last[slot]);
        let first = cells[last as usize].1;
        let (item, second) = cells[first as usize];
        cells[last as usize].1 = second;
        cells[first as usize].1 = std::mem::replace(&mut self.free, first);
        self.occupied[slot / 64] ^= u64::from(first == last) << (slot % 64);
        item
    }

    /// The first tick from `at` on that has items. The wheel must not be empty.
    #[inline]
    fn first_from(&self, mut at: Tick) -> Tick {
        loop {
            let ahead = self.occupied[slot_of(at) / 64] >> (at.0 % 64);
            if ahead != 0 {
                return Tick(at.0 + u64::from(ahead.trailing_zeros()));
            }
            at = Tick((at.0 | 63) + 1);
        }
    }
}

#[expect(clippy::cast_possible_truncation, reason = "only the lowest bits count")]
fn slot_of(at: Tick) -> usize {
    at.0 as usize % SPAN
}

#[cfg(test)]
mod tests {
    use super::*;
    use kvraft_engine::rng::Rng;

    #[test]
    fn items_come_in_the_order_of_a_heap() {
        let span = SPAN as u64;
        let delays = [0, 0, 1, 2, 63, 64, 65, span - 2, span - 1, span, span + 1, 3 * span];
        for seed in 0..60 {
            let mut rng = Rng::new(seed);
            let (mut agenda, mut heap) = (Agenda::new(), BinaryHeap::new());
            let mut now = if seed % 4 == 0 { u64::MAX - 20 * span } else { 0 };
            for number in 0..3000 {
                if rng.chance(if number < 1500 { 520 } else { 400 }) {
                    let at = now.saturating_add(*rng.pick(&delays).expect("there are some"));
                    // A few are overdue from the start.
                    let at = Tick(at.saturating_sub(rng.chance(20).into()));
                    // The items' own order is the opposite one, and must not count.
                    agenda.push(at, Reverse(number));
                    heap.push(Reverse((at, number)));
                } else {
                    let first = heap.pop().map(|Reverse((at, number))| (at, Reverse(number)));
                    assert_eq!(agenda.pop(), first, "seed {seed}");
                    now = first.map_or(now, |(at, _)| at.0);
                }
                assert_eq!(agenda.next_due(), heap.peek().map(|Reverse((at, _))| *at));
                assert_eq!(agenda.len(), heap.len());
            }
        }
    }

    #[test]
    fn memory_follows_what_is_scheduled() {
        let mut agenda = Agenda::new();
        agenda.push(Tick(60_000), 0);
        assert!(agenda.own_bytes() < 100);
        for at in 0..10_000 {
            agenda.push(Tick(at), 0);
            agenda.pop();
        }
        assert!(agenda.own_bytes() < 2500);
    }
}
