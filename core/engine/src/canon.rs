//! Canonical forms: a state is written as bytes, so that two states have the same bytes if, and
//! only if, they differ in nothing that matters. What does not matter is left out (clocks, random
//! numbers), written as a difference (numbers that only count up), or written in an order of its
//! own (sets). Servers are written with the names that a [`Naming`] gives them, so that states that
//! differ only by names can be recognised.

use crate::types::{EntryId, LogIndex, NodeId, Term};

/// Other names for servers: a permutation of the first server numbers.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Naming {
    /// The name of each server, by its number less one.
    names: Vec<u8>,
    /// The server that has each name, by the name less one. The inverse of `names`.
    bearers: Vec<NodeId>,
}

impl Naming {
    /// The naming that gives server 1 the first of `names`, and so on. They must be the numbers from 1 to
    /// their count, at most 255, in any order.
    pub fn new(names: &[u8]) -> Self {
        let mut bearers = vec![NodeId(0); names.len()];
        for (&name, number) in names.iter().zip(1..) {
            let place = usize::from(name).checked_sub(1).and_then(|at| bearers.get_mut(at));
            *place.expect("a name from 1 to their count") = NodeId(number);
        }
        assert!(!bearers.contains(&NodeId(0)), "each name is given once");
        Self { names: names.to_vec(), bearers }
    }

    /// All namings of this number of servers, the one that changes nothing first. There are
    /// `servers`! of them.
    pub fn all(servers: u8) -> Vec<Self> {
        let mut lists: Vec<Vec<u8>> = vec![Vec::new()];
        for name in 1..=servers {
            let longer = |list: &Vec<u8>| {
                let list = list.clone();
                (0..=list.len()).rev().map(move |at| {
                    let mut longer = list.clone();
                    longer.insert(at, name);
                    longer
                })
            };
            lists = lists.iter().flat_map(longer).collect();
        }
        lists.iter().map(|names| Self::new(names)).collect()
    }

    /// The server of each name, the first name first.
    pub fn bearers(&self) -> &[NodeId] {
        &self.bearers
    }

    /// The name of a server. Servers beyond the named ones keep their numbers.
    #[inline]
    pub fn name(&self, server: NodeId) -> u32 {
        let at = usize::try_from(server.0).unwrap_or(usize::MAX).wrapping_sub(1);
        self.names.get(at).map_or(server.0, |&name| name.into())
    }
}

/// A value that has a canonical form.
pub trait Canonical {
    /// Writes the canonical form.
    fn write(&self, out: &mut Writer<'_>);
}

/// Writes canonical forms.
#[derive(Debug)]
pub struct Writer<'a> {
    bytes: Vec<u8>,
    naming: &'a Naming,
    /// Whether the number of message rounds that a leader has begun matters. Only reads that bypass
    /// the log, notices of what is committed, and members that come back depend on it.
    pub has_rounds: bool,
    /// The positions of the items of the sets that are being written, those of the innermost last.
    items: Vec<(usize, usize)>,
}

impl<'a> Writer<'a> {
    /// An empty writer that reuses the memory of `bytes`.
    pub fn new(naming: &'a Naming, has_rounds: bool, mut bytes: Vec<u8>) -> Self {
        bytes.clear();
        Self { bytes, naming, has_rounds, items: Vec::with_capacity(32) }
    }

    /// The bytes written.
    pub fn into_bytes(self) -> Vec<u8> {
        self.bytes
    }

    /// The servers, in the order of their names.
    pub fn servers(&self) -> &'a [NodeId] {
        &self.naming.bearers
    }

    /// Writes a number in as few bytes as possible (LEB128).
    #[inline]
    pub fn number(&mut self, mut number: u64) {
        while number >= 0x80 {
            self.bytes.push(number.to_le_bytes()[0] | 0x80);
            number >>= 7;
        }
        self.bytes.push(number.to_le_bytes()[0]);
    }

    /// Writes a length.
    #[inline]
    pub fn length(&mut self, length: usize) {
        self.number(length as u64);
    }

    /// Writes a tag or a boolean.
    #[inline]
    pub fn tag(&mut self, tag: impl Into<u8>) {
        self.bytes.push(tag.into());
    }

    /// Writes the number of bytes, then the bytes.
    pub fn bytes(&mut self, bytes: &[u8]) {
        self.length(bytes.len());
        self.bytes.extend_from_slice(bytes);
    }

    /// Writes the number of items, then the items. Their order matters.
    pub fn list<T>(
        &mut self,
        items: impl IntoIterator<Item = T, IntoIter: ExactSizeIterator>,
        mut write: impl FnMut(&mut Self, T),
    ) {
        let items = items.into_iter();
        self.length(items.len());
        items.for_each(|item| write(self, item));
    }

    /// Writes the number of items, then the items, ordered by their written form: their own order
    /// does not matter.
    pub fn set<T>(
        &mut self,
        items: impl IntoIterator<Item = T>,
        mut write: impl FnMut(&mut Self, T),
    ) {
        let (start, first) = (self.bytes.len(), self.items.len());
        // The place for the number of items.
        self.bytes.push(0);
        for item in items {
            let from = self.bytes.len();
            write(self, item);
            self.items.push((from, self.bytes.len()));
        }
        if self.items.len() > first {
            self.finish_set(start, first);
        }
    }

    /// Counts and orders the items from `first` on, of the set whose bytes begin at `start`.
    fn finish_set(&mut self, start: usize, first: usize) {
        let (bytes, places) = (&self.bytes, &mut self.items[first..]);
        // Items are short, and most differ early: a loop is faster than a call of `memcmp`.
        let order =
            |a: &(usize, usize), b: &(usize, usize)| bytes[a.0..a.1].iter().cmp(&bytes[b.0..b.1]);
        if let Ok(count @ ..0x80) = u8::try_from(places.len())
            && places.is_sorted_by(|a, b| order(a, b).is_le())
        {
            self.bytes[start] = count;
        } else {
            places.sort_unstable_by(order);
            let unordered = start..self.bytes.len();
            self.length(self.items.len() - first);
            for &(from, end) in &self.items[first..] {
                self.bytes.extend_from_within(from..end);
            }
            self.bytes.drain(unordered);
        }
        self.items.truncate(first);
    }
}

impl<T: Canonical + ?Sized> Canonical for &T {
    fn write(&self, out: &mut Writer<'_>) {
        (**self).write(out);
    }
}

impl<T: Canonical + ?Sized> Canonical for std::sync::Arc<T> {
    fn write(&self, out: &mut Writer<'_>) {
        (**self).write(out);
    }
}

impl<T: Canonical> Canonical for Option<T> {
    fn write(&self, out: &mut Writer<'_>) {
        out.tag(self.is_some());
        if let Some(inner) = self {
            inner.write(out);
        }
    }
}

impl<A: Canonical, B: Canonical> Canonical for (A, B) {
    fn write(&self, out: &mut Writer<'_>) {
        self.0.write(out);
        self.1.write(out);
    }
}

impl Canonical for u64 {
    fn write(&self, out: &mut Writer<'_>) {
        out.number(*self);
    }
}

impl Canonical for Term {
    fn write(&self, out: &mut Writer<'_>) {
        out.number(self.0);
    }
}

impl Canonical for LogIndex {
    fn write(&self, out: &mut Writer<'_>) {
        out.number(self.0);
    }
}

impl Canonical for EntryId {
    fn write(&self, out: &mut Writer<'_>) {
        self.index.write(out);
        self.term.write(out);
    }
}

impl Canonical for NodeId {
    fn write(&self, out: &mut Writer<'_>) {
        out.number(out.naming.name(*self).into());
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn written(naming: &Naming, write: impl FnOnce(&mut Writer<'_>)) -> Vec<u8> {
        let mut out = Writer::new(naming, true, Vec::new());
        write(&mut out);
        out.into_bytes()
    }

    #[test]
    fn there_are_as_many_namings_as_orders_and_the_first_changes_nothing() {
        for (servers, count) in [(1, 1), (2, 2), (3, 6), (4, 24), (5, 120)] {
            let all = Naming::all(servers);
            let mut names: Vec<_> = all.iter().map(|naming| naming.names.clone()).collect();
            assert!(names[0].is_sorted());
            names.sort_unstable();
            names.dedup();
            assert_eq!(names.len(), count);
        }
    }

    #[test]
    fn bearers_and_names_are_each_others_inverse() {
        for naming in Naming::all(4) {
            for (&bearer, name) in naming.bearers.iter().zip(1..) {
                assert_eq!(naming.name(bearer), name);
            }
        }
        assert_eq!(Naming::new(&[2, 1]).name(NodeId(9)), 9);
    }

    #[test]
    fn a_set_is_the_same_in_any_order_and_under_any_names() {
        let sets = [[1, 2, 3], [3, 1, 2], [2, 3, 1]];
        let form = |naming: &Naming, ids: &[u32]| {
            written(naming, |out| out.set(ids, |out, &id| NodeId(id).write(out)))
        };
        let naming = &Naming::all(3)[0];
        assert!(sets.iter().all(|set| form(naming, set) == form(naming, &sets[0])));
        assert!(Naming::all(3).iter().all(|other| form(other, &sets[1]) == form(naming, &sets[0])));
        assert_ne!(form(naming, &[1, 2]), form(naming, &[1, 3]));
        let swapped = Naming::new(&[1, 3, 2]);
        assert_eq!(form(naming, &[1, 2]), form(&swapped, &[1, 3]));
    }

    #[test]
    fn a_set_of_any_size_is_written_like_its_sorted_list() {
        let naming = &Naming::all(1)[0];
        for count in [0u8, 1, 2, 127, 128, 200] {
            let inner = |out: &mut Writer<'_>, item| out.set([item, 0], Writer::tag);
            let list = written(naming, |out| out.list(0..count, inner));
            assert_eq!(written(naming, |out| out.set(0..count, inner)), list);
            assert_eq!(written(naming, |out| out.set((0..count).rev(), inner)), list);
        }
    }

    #[test]
    fn numbers_tell_their_own_ends() {
        let naming = &Naming::all(1)[0];
        let form = |number| written(naming, |out| out.number(number));
        assert_eq!(form(127), [127]);
        assert_eq!(form(128), [0x80, 1]);
        assert_eq!(form(u64::MAX).len(), 10);
    }
}
