//! Adds up the memory of values that share parts, such as a simulated run and its earlier copies.

use crate::table::Table;
use std::sync::Arc;

/// A sum of bytes in which each shared allocation counts once.
#[derive(Debug, Default)]
pub struct Meter {
    /// The addresses of the shared allocations that have been counted.
    seen: Table<usize>,
    own: u64,
    shared: u64,
    visits: u64,
}

impl Meter {
    /// Counts bytes that a clone would copy.
    pub fn add(&mut self, bytes: usize) {
        self.own += bytes as u64;
        self.visits += 1;
    }

    /// Counts the `bytes` behind a pointer, unless they have been counted through another pointer.
    /// Returns whether they were new.
    #[inline]
    pub fn add_shared<T: ?Sized>(&mut self, pointer: &Arc<T>, bytes: usize) -> bool {
        self.add_at(Arc::as_ptr(pointer).addr(), bytes)
    }

    /// Counts a table. `each` counts what an item points to.
    pub fn add_table<T>(&mut self, table: &Table<T>, each: impl Fn(&T, &mut Self)) {
        self.add(table.own_bytes());
        table.for_each(|item| each(item, self));
    }

    fn add_at(&mut self, address: usize, bytes: usize) -> bool {
        self.visits += 1;
        let is_new = self.seen.get(address as u64, |_| true).is_none();
        if is_new {
            self.seen.insert(address as u64, address);
            self.shared += bytes as u64;
        }
        is_new
    }

    /// All bytes so far.
    pub fn total(&self) -> u64 {
        self.own + self.shared
    }

    /// The bytes that clones would copy.
    pub fn own(&self) -> u64 {
        self.own
    }

    /// The number of things that were counted or skipped. The time of measuring is proportional to it.
    pub fn visits(&self) -> u64 {
        self.visits
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_shared_allocation_counts_once() {
        let (one, other) = (Arc::new(1), Arc::new(1));
        let mut meter = Meter::default();
        for pointer in [&one, &other, &one.clone()] {
            meter.add(1);
            meter.add_shared(pointer, 100);
        }
        assert_eq!((meter.total(), meter.own(), meter.visits()), (203, 3, 6));
    }
}
