//! A compact set of 128-bit fingerprints, because a hundred million of them must fit into memory.

/// The set.
#[derive(Clone, Debug, Default)]
pub(super) struct Fingerprints {
    /// The length is a power of two, or 0. At least a quarter of the slots are free, which means
    /// zero.
    slots: Vec<u128>,
    len: usize,
}

impl Fingerprints {
    /// The number of fingerprints.
    pub fn len(&self) -> usize {
        self.len
    }

    /// The memory they take, in bytes.
    pub fn bytes(&self) -> u64 {
        (self.slots.capacity() * size_of::<u128>()) as u64
    }

    /// Whether the set has this fingerprint.
    pub fn contains(&self, fingerprint: u128) -> bool {
        !self.slots.is_empty() && self.slots[self.place(fingerprint)] != 0
    }

    /// Adds a fingerprint. False if the set had it already.
    pub fn insert(&mut self, fingerprint: u128) -> bool {
        assert!(self.make_room(1, u64::MAX), "there is no memory for a further state");
        let place = self.place(fingerprint);
        let is_new = self.slots[place] == 0;
        if is_new {
            self.slots[place] = some(fingerprint);
            self.len += 1;
        }
        is_new
    }

    /// The slot of a fingerprint, or the free one where it would be inserted.
    fn place(&self, fingerprint: u128) -> usize {
        let (sought, mask) = (some(fingerprint), self.slots.len() - 1);
        // Fingerprints are hashes already, so any of their bits can be used.
        let home = usize::try_from(fingerprint >> 64 & u128::from(u32::MAX));
        let mut at = home.expect("32 bits") & mask;
        while self.slots[at] != 0 && self.slots[at] != sought {
            at = (at + 1) & mask;
        }
        at
    }

    /// Makes room for `more` fingerprints. False if that needs over `bytes_max`, or if the system refuses it.
    pub fn make_room(&mut self, more: usize, bytes_max: u64) -> bool {
        let needed = (self.len + more).div_ceil(3) * 4;
        if needed <= self.slots.len() {
            return true;
        }
        let (mut slots, count) = (Vec::new(), needed.next_power_of_two().max(64));
        if (count * size_of::<u128>()) as u64 > bytes_max || slots.try_reserve_exact(count).is_err()
        {
            return false;
        }
        slots.resize(count, 0);
        let old = std::mem::replace(&mut self.slots, slots);
        for fingerprint in old.into_iter().filter(|&slot| slot != 0) {
            let place = self.place(fingerprint);
            self.slots[place] = fingerprint;
        }
        true
    }
}

/// Replaces zero, which marks a free slot.
fn some(fingerprint: u128) -> u128 {
    fingerprint.max(1)
}

#[cfg(test)]
mod tests {
    use super::*;
    use kvraft_engine::rng::Rng;
    use std::collections::BTreeSet;

    #[test]
    fn it_does_not_grow_beyond_a_limit() {
        let mut set = Fingerprints::default();
        assert!(set.make_room(96, 2048) && !set.make_room(97, 2048));
        assert_eq!(set.bytes(), 2048);
    }

    #[test]
    fn it_is_a_set() {
        let mut rng = Rng::new(9);
        let (mut set, mut model) = (Fingerprints::default(), BTreeSet::new());
        assert!(!set.contains(7));
        for _ in 0..5000 {
            // The upper half has few different values, so that several fingerprints share a home.
            let one = u128::from(rng.below(40)) << 64 | u128::from(rng.below(60));
            assert_eq!(set.contains(one), model.contains(&one.max(1)));
            assert_eq!(set.insert(one), model.insert(one.max(1)));
            assert_eq!(set.len(), model.len());
        }
        assert!(model.iter().all(|&one| set.contains(one)));
        assert!(4 * set.len() <= 3 * set.slots.len());
    }
}
