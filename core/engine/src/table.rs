//! A hash table that behaves the same on every machine and in every run. The caller gives each item
//! a name of 64 bits (the fingerprint of its key, or the key itself if it is a number). Items can
//! only be listed in sorted order.
//!
//! ```text
//! items:   0: A1   1: B1   2: C1   3: A2    side by side, so that they take few lines of the cache
//! slots:   . 0 1 3 . . 2 .                  the position of an item is in the home slot of its name,
//!            ^ home of A1 and A2            or after it; a search ends at the first free slot
//! ```
//!
//! Names need not be well distributed, because the table multiplies them. But a party that can
//! choose many names can make the table slow.

use crate::sorted::sort_by_order;
use std::cmp::Ordering;

/// Items by name.
#[derive(Clone, Debug)]
pub struct Table<T> {
    items: Vec<Named<T>>,
    slots: Slots,
}

#[derive(Clone, Debug)]
struct Named<T> {
    name: u64,
    item: T,
}

impl<T> Default for Table<T> {
    fn default() -> Self {
        Self { items: Vec::new(), slots: Slots::default() }
    }
}

/// Two tables are equal if they have equal items, in whatever order.
impl<T: PartialEq> PartialEq for Table<T> {
    fn eq(&self, other: &Self) -> bool {
        let is_there = |one: &Named<T>| other.get(one.name, |item| *item == one.item).is_some();
        self.len() == other.len() && self.items.iter().all(is_there)
    }
}

impl<T: Eq> Eq for Table<T> {}

impl<T> Table<T> {
    /// The number of items.
    pub fn len(&self) -> usize {
        self.items.len()
    }

    /// Whether the table is empty.
    pub fn is_empty(&self) -> bool {
        self.items.is_empty()
    }

    /// The item with this name for which `is` returns true.
    #[inline]
    pub fn get(&self, name: u64, is: impl Fn(&T) -> bool) -> Option<&T> {
        let (_, at) = self.find(name, is)?;
        Some(&self.items[at].item)
    }

    /// A mutable reference to that item. Its name and its key must not be changed.
    #[inline]
    pub fn get_mut(&mut self, name: u64, is: impl Fn(&T) -> bool) -> Option<&mut T> {
        let (_, at) = self.find(name, is)?;
        Some(&mut self.items[at].item)
    }

    /// Adds an item. The caller must know that its key is not in the table yet. Panics if the table
    /// has 2³² − 1 items.
    pub fn insert(&mut self, name: u64, item: T) {
        if SLOTS_PER_ITEM * self.len() == self.slots.0.len() {
            self.grow();
        }
        self.slots.put(name, self.items.len());
        self.items.push(Named { name, item });
    }

    /// Removes the item with this name for which `is` returns true, and returns it.
    pub fn remove(&mut self, name: u64, is: impl Fn(&T) -> bool) -> Option<T> {
        let (slot, at) = self.find(name, is)?;
        let Self { items, slots } = self;
        // The last item takes the position of the removed one.
        let last = items.len() - 1;
        let (slot_of_last, _) = slots.find(items[last].name, |at| at == last)?;
        slots.0[slot_of_last] = slots.0[slot];
        let removed = items.swap_remove(at);
        slots.free(slot, &|at| items[at].name);
        Some(removed.item)
    }

    /// Visits all items. The result must not depend on their order.
    pub(crate) fn for_each<'a>(&'a self, mut visit: impl FnMut(&'a T)) {
        self.items.iter().for_each(|one| visit(&one.item));
    }

    /// The bytes that it holds, without what the items point to.
    pub(crate) fn own_bytes(&self) -> usize {
        self.items.capacity() * size_of::<Named<T>>() + size_of_val(self.slots.0.as_slice())
    }

    /// All items, sorted. No two of them may be equal in this order.
    pub fn sorted_by(&self, order: impl Fn(&T, &T) -> Ordering) -> Vec<&T> {
        let mut items: Vec<&T> = self.items.iter().map(|one| &one.item).collect();
        if items.len() > 1 {
            sort_by_order(&mut items, |a, b| order(a, b));
        }
        items
    }

    /// The slot and the position of an item.
    #[inline]
    fn find(&self, name: u64, is: impl Fn(&T) -> bool) -> Option<(usize, usize)> {
        self.slots.find(name, |at| self.items[at].name == name && is(&self.items[at].item))
    }

    #[cold]
    fn grow(&mut self) {
        self.slots = Slots(vec![FREE; SLOTS_PER_ITEM * (2 * self.len()).max(4)]);
        for (at, one) in self.items.iter().enumerate() {
            self.slots.put(one.name, at);
        }
    }
}

/// The positions of the items. The length is a power of two, or 0.
#[derive(Clone, Debug, Default)]
struct Slots(Vec<u32>);

const FREE: u32 = u32::MAX;

/// The least number of slots for each item. Most searches then end in their first slot.
const SLOTS_PER_ITEM: usize = 4;

impl Slots {
    /// The slot where the search for a name begins. There must be slots.
    #[inline]
    fn home(&self, name: u64) -> usize {
        // The upper bits of the product depend on all bits of the name. The table uses as many of
        // them as its length needs.
        let spread = name.wrapping_mul(0x9E37_79B9_7F4A_7C15);
        let bits = self.0.len().trailing_zeros();
        usize::try_from(spread >> (64 - bits)).expect("below the number of slots")
    }

    #[inline]
    fn behind(&self, slot: usize) -> usize {
        (slot + 1) & (self.0.len() - 1)
    }

    /// The first slot from the home of `name` on for whose position `is` returns true, with that
    /// position.
    #[inline]
    fn find(&self, name: u64, is: impl Fn(usize) -> bool) -> Option<(usize, usize)> {
        if self.0.is_empty() {
            return None;
        }
        let mut slot = self.home(name);
        while self.0[slot] != FREE {
            let at = self.0[slot] as usize;
            if is(at) {
                return Some((slot, at));
            }
            slot = self.behind(slot);
        }
        None
    }

    fn put(&mut self, name: u64, at: usize) {
        let mut slot = self.home(name);
        while self.0[slot] != FREE {
            slot = self.behind(slot);
        }
        self.0[slot] = u32::try_from(at + 1).expect("fewer than 2^32 items") - 1;
    }

    /// Frees a slot. A position after it, up to the next free slot, moves into the gap if that is
    /// not before its home.
    fn free(&mut self, mut gap: usize, name_at: &dyn Fn(usize) -> u64) {
        let mask = self.0.len() - 1;
        let mut slot = self.behind(gap);
        while self.0[slot] != FREE {
            let home = self.home(name_at(self.0[slot] as usize));
            if slot.wrapping_sub(gap) & mask <= slot.wrapping_sub(home) & mask {
                self.0[gap] = self.0[slot];
                gap = slot;
            }
            slot = self.behind(slot);
        }
        self.0[gap] = FREE;
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::rng::Rng;
    use std::collections::BTreeMap;

    type Pair = (u64, u64);

    /// A name that about four keys share. There are so few names that different ones share a home,
    /// too.
    fn name(key: u64) -> u64 {
        key / 4
    }

    fn check(table: &Table<Pair>, model: &BTreeMap<u64, u64>) {
        assert_eq!((table.len(), table.is_empty()), (model.len(), model.is_empty()));
        let listed: Vec<Pair> = table.sorted_by(Ord::cmp).into_iter().copied().collect();
        let modelled: Vec<Pair> = model.iter().map(|(&key, &value)| (key, value)).collect();
        assert_eq!(listed, modelled);
    }

    #[test]
    fn it_does_what_an_ordered_map_does() {
        let mut rng = Rng::new(5);
        for keys in [1, 7, 40, 300] {
            let (mut table, mut model) = (Table::default(), BTreeMap::new());
            for step in 0..4000 {
                let key = rng.below(keys);
                let is = |pair: &Pair| pair.0 == key;
                match rng.below(3) {
                    0 => assert_eq!(
                        table.remove(name(key), is),
                        model.remove(&key).map(|value| (key, value))
                    ),
                    1 => assert_eq!(table.get(name(key), is).map(|pair| &pair.1), model.get(&key)),
                    _ => {
                        match table.get_mut(name(key), is) {
                            Some(pair) => pair.1 = step,
                            None => table.insert(name(key), (key, step)),
                        }
                        model.insert(key, step);
                    }
                }
            }
            check(&table, &model);
        }
    }

    #[test]
    fn tables_of_equal_items_are_equal_whatever_their_past() {
        let (mut grown, mut other) = (Table::default(), Table::default());
        for key in 0..100 {
            grown.insert(name(key), key);
        }
        for key in 10..100 {
            grown.remove(name(key), |&item| item == key);
        }
        for key in (0..10).rev() {
            assert_ne!(grown, other);
            other.insert(name(key), key);
        }
        assert_eq!(grown, other);
        assert_ne!(grown.slots.0.len(), other.slots.0.len());
    }

    #[test]
    fn an_empty_table_takes_no_memory_and_holds_nothing() {
        let mut table: Table<u8> = Table::default();
        assert_eq!((table.items.capacity(), table.slots.0.capacity()), (0, 0));
        assert_eq!(table.get(0, |_| true), None);
        assert_eq!(table.remove(0, |_| true), None);
    }
}
