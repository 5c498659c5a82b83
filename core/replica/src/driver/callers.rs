//! How many calls in a list belong to each write. A full server asks this for every call that it
//! refuses, so a search of the list would take longest when there is least time.

use crate::call::Caller;
use std::collections::BTreeMap;
use std::collections::btree_map::Entry;

/// The counts, by client and number. None is zero.
#[derive(Debug, Default, PartialEq, Eq)]
pub struct Callers(BTreeMap<(u64, u64), usize>);

impl Callers {
    pub fn of(calls: impl Iterator<Item = Option<Caller>>) -> Self {
        let mut callers = Self::default();
        calls.for_each(|caller| callers.add(caller));
        callers
    }

    pub fn contains(&self, caller: Caller) -> bool {
        self.0.contains_key(&key(caller))
    }

    pub fn add(&mut self, caller: Option<Caller>) {
        if let Some(caller) = caller {
            *self.0.entry(key(caller)).or_default() += 1;
        }
    }

    pub fn remove(&mut self, caller: Option<Caller>) {
        if let Some(Entry::Occupied(mut count)) = caller.map(|it| self.0.entry(key(it))) {
            *count.get_mut() -= 1;
            if *count.get() == 0 {
                count.remove();
            }
        }
    }
}

fn key(Caller { client, number }: Caller) -> (u64, u64) {
    (client, number)
}
