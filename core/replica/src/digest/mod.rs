//! A short summary of a state, by which servers notice that their states differ.
//!
//! Equal states can have different bytes, so the summary leaves out the order of items and of bytes.
//! It has one sum for each *place* in the state's type, such as `jobs[*].worker`. Only the places that
//! both servers have are compared, so a release may add or remove a field.

mod walk;

#[cfg(test)]
mod tests;

use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;
use walk::{Sums, Walk};

/// The version of the method. Raise it with any change that gives some state another digest: digests of
/// different methods are not compared.
pub const METHOD: u32 = 1;

/// What a peer gets in place of the count and the sum of a place that changes with the clock. No other
/// place has that count, so no release compares it.
const VARYING: (u64, u64) = (0, 0);

/// A clock that counts seconds has moved after this time.
pub const RECHECK_PAUSE: Duration = Duration::from_millis(1_050);

/// The names of the fields that a value has, and leaves out by `skip_serializing_if`.
pub fn skipped_fields(value: &impl Serialize) -> BTreeSet<&'static str> {
    let mut sums = Sums::default();
    let _ = value.serialize(Walk::new(&mut sums, 0));
    sums.skipped
}

/// The [`Digest::total`] of a value, without the cost of its places.
pub fn total(value: &impl Serialize) -> Option<(u64, u64)> {
    let mut sums = Sums { is_total_only: true, ..Sums::default() };
    value.serialize(Walk::new(&mut sums, 0)).ok()?;
    Some((sums.all_places.0, sums.all_values.0))
}

/// Hashes of places.
pub type Places = BTreeSet<u64>;

/// The default has no places, and so can be compared with none.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Digest {
    /// By the hash of a place: the number of values there, and the sum of their hashes.
    places: BTreeMap<u64, (u64, u64)>,
    /// The places that the state has, and that are not compared. Only its own server knows them.
    #[serde(skip)]
    left_out: Places,
    /// A hash of all values and places, for comparisons within one program.
    #[serde(skip)]
    pub total: (u64, u64),
}

impl Digest {
    /// Two versions of a type have no place in common. None if the value cannot be serialized.
    pub fn of(value: &impl Serialize, version: u32) -> Option<Self> {
        let mut sums = Sums::default();
        value.serialize(Walk::new(&mut sums, version.into())).ok()?;
        let total = (sums.all_places.0, sums.all_values.0);
        Some(Self { places: sums.places, left_out: Places::new(), total })
    }

    /// Whether the states are equal as far as the digests show. None if they have no place in common.
    ///
    /// A place with different numbers of values is left out, because one release may skip a field
    /// that the other writes. Most other causes show at the list, map, option or enum above it.
    pub fn agrees(&self, other: &Self) -> Option<bool> {
        self.places().filter_map(|place| self.agrees_at(other, place)).min()
    }

    /// Whether the values at one place are equal. None if the place cannot be compared.
    pub fn agrees_at(&self, other: &Self, place: u64) -> Option<bool> {
        let ((count, sum), theirs) = (self.places.get(&place)?, other.places.get(&place)?);
        (*count == theirs.0 && *theirs != VARYING).then_some(*sum == theirs.1)
    }

    /// Whether the state has a value at this place, also one that is left out.
    pub fn has(&self, place: u64) -> bool {
        self.places.contains_key(&place) || self.left_out.contains(&place)
    }

    pub fn places(&self) -> impl Iterator<Item = u64> {
        self.places.keys().copied()
    }

    /// Its places that another digest lacks, or at which that differs.
    pub fn changed_in(&self, other: &Self) -> Places {
        let changed =
            self.places.iter().filter(|(place, sum)| other.places.get(place) != Some(sum));
        changed.map(|(place, _)| *place).collect()
    }

    /// The digest for peers, which says that these places change with the clock.
    pub fn with_varying(&self, places: &Places) -> Self {
        let mut digest = self.clone();
        digest.places.extend(places.iter().map(|&place| (place, VARYING)));
        digest
    }

    pub fn varies(&self, place: u64) -> bool {
        self.places.get(&place) == Some(&VARYING)
    }

    pub fn leave_out(&mut self, places: &Places) {
        self.left_out.extend(places.iter().filter(|place| self.places.remove(place).is_some()));
    }
}
