//! Maps and sorting for content that is small, often copied and sent to browsers.
//!
//! The standard library's ordered map and its sorts are made for large content, and are compiled
//! again for each type: they took a fifth of the WebAssembly. Here, a map is one contiguous block
//! of memory, which a keyframe copies at once, and long lists are sorted by one function over
//! numbers.

use std::borrow::Borrow;
use std::cmp::Ordering;
use std::ops::Index;

/// A map in key order. A lookup takes O(log n). Inserting and removing move the pairs after the
/// key, which costs nothing at the end, and little in maps of some hundred keys.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct SortedMap<K, V> {
    pairs: Vec<(K, V)>,
}

impl<K, V> SortedMap<K, V> {
    /// An empty map. It allocates no memory.
    pub const fn new() -> Self {
        Self { pairs: Vec::new() }
    }

    /// The number of keys.
    pub fn len(&self) -> usize {
        self.pairs.len()
    }

    /// Whether the map is empty.
    pub fn is_empty(&self) -> bool {
        self.pairs.is_empty()
    }

    /// Removes all pairs.
    pub fn clear(&mut self) {
        self.pairs.clear();
    }

    /// All pairs, by ascending key.
    pub fn iter(&self) -> Iter<'_, K, V> {
        self.pairs.iter().map(|(key, value)| (key, value))
    }

    /// All keys, ascending.
    pub fn keys(&self) -> impl DoubleEndedIterator<Item = &K> + ExactSizeIterator + Clone {
        self.pairs.iter().map(|(key, _)| key)
    }

    /// All values, by ascending key.
    pub fn values(&self) -> impl DoubleEndedIterator<Item = &V> + ExactSizeIterator + Clone {
        self.pairs.iter().map(|(_, value)| value)
    }

    /// Mutable references to all values, by ascending key.
    pub fn values_mut(&mut self) -> impl DoubleEndedIterator<Item = &mut V> + ExactSizeIterator {
        self.pairs.iter_mut().map(|(_, value)| value)
    }

    /// Keeps only the pairs for which `keeps` returns true.
    pub fn retain(&mut self, mut keeps: impl FnMut(&K, &mut V) -> bool) {
        self.pairs.retain_mut(|(key, value)| keeps(key, value));
    }
}

impl<K: Ord, V> SortedMap<K, V> {
    /// The value of a key.
    pub fn get<Q: Ord + ?Sized>(&self, key: &Q) -> Option<&V>
    where
        K: Borrow<Q>,
    {
        let at = self.place(key).ok()?;
        self.pairs.get(at).map(|(_, value)| value)
    }

    /// A mutable reference to the value of a key.
    pub fn get_mut<Q: Ord + ?Sized>(&mut self, key: &Q) -> Option<&mut V>
    where
        K: Borrow<Q>,
    {
        let at = self.place(key).ok()?;
        self.pairs.get_mut(at).map(|(_, value)| value)
    }

    /// Whether the map has the key.
    pub fn contains_key<Q: Ord + ?Sized>(&self, key: &Q) -> bool
    where
        K: Borrow<Q>,
    {
        self.place(key).is_ok()
    }

    /// Sets the value of a key, and returns the previous one.
    pub fn insert(&mut self, key: K, value: V) -> Option<V> {
        match self.place(&key) {
            Ok(at) => Some(std::mem::replace(&mut self.pairs[at].1, value)),
            Err(at) => {
                self.pairs.insert(at, (key, value));
                None
            }
        }
    }

    /// The value of a key. If the key is missing, it is inserted with `value`.
    pub fn get_or_insert(&mut self, key: K, value: V) -> &mut V {
        let at = match self.place(&key) {
            Ok(at) => at,
            Err(at) => {
                self.pairs.insert(at, (key, value));
                at
            }
        };
        &mut self.pairs[at].1
    }

    /// The value of a key. If the key is missing, it is inserted with the default value.
    pub fn get_or_default(&mut self, key: K) -> &mut V
    where
        V: Default,
    {
        let at = self.place(&key).unwrap_or_else(|at| {
            self.pairs.insert(at, (key, V::default()));
            at
        });
        &mut self.pairs[at].1
    }

    /// Removes a key, and returns its value.
    pub fn remove<Q: Ord + ?Sized>(&mut self, key: &Q) -> Option<V>
    where
        K: Borrow<Q>,
    {
        let at = self.place(key).ok()?;
        Some(self.pairs.remove(at).1)
    }

    /// The last pair whose key is below `key`.
    pub fn last_below(&self, key: &K) -> Option<(&K, &V)> {
        let (Ok(end) | Err(end)) = self.place(key);
        self.pairs[..end].last().map(|(key, value)| (key, value))
    }

    /// Removes the pairs whose keys are below `key`.
    pub fn remove_below(&mut self, key: &K) {
        let (Ok(end) | Err(end)) = self.place(key);
        self.pairs.drain(..end);
    }

    /// The position of a key, or the one at which it would be inserted.
    fn place<Q: Ord + ?Sized>(&self, key: &Q) -> Result<usize, usize>
    where
        K: Borrow<Q>,
    {
        self.pairs.binary_search_by(|(known, _)| known.borrow().cmp(key))
    }
}

impl<K: Ord + Borrow<Q>, Q: Ord + ?Sized, V> Index<&Q> for SortedMap<K, V> {
    type Output = V;

    /// Panics if the key is missing.
    fn index(&self, key: &Q) -> &V {
        self.get(key).expect("the key is there")
    }
}

/// The pairs of a map, by ascending key.
pub type Iter<'a, K, V> =
    std::iter::Map<std::slice::Iter<'a, (K, V)>, fn(&'a (K, V)) -> (&'a K, &'a V)>;

impl<'a, K, V> IntoIterator for &'a SortedMap<K, V> {
    type Item = (&'a K, &'a V);
    type IntoIter = Iter<'a, K, V>;

    fn into_iter(self) -> Iter<'a, K, V> {
        self.iter()
    }
}

impl<K, V> Default for SortedMap<K, V> {
    fn default() -> Self {
        Self::new()
    }
}

impl<K: Ord, V> FromIterator<(K, V)> for SortedMap<K, V> {
    /// If a key occurs several times, its last value counts.
    fn from_iter<I: IntoIterator<Item = (K, V)>>(pairs: I) -> Self {
        let mut map = Self::new();
        for (key, value) in pairs {
            map.insert(key, value);
        }
        map
    }
}

impl<K: Ord, V, const N: usize> From<[(K, V); N]> for SortedMap<K, V> {
    fn from(pairs: [(K, V); N]) -> Self {
        pairs.into_iter().collect()
    }
}

/// Sorts a short list. Equal items keep their order. O(n²), but O(n) if the list is sorted already.
pub fn sort_few<T>(list: &mut [T], mut is_less: impl FnMut(&T, &T) -> bool) {
    for end in 1..list.len() {
        let mut at = end;
        while 0 < at && is_less(&list[at], &list[at - 1]) {
            list.swap(at, at - 1);
            at -= 1;
        }
    }
}

/// Sorts by a number that each item has. Items with equal numbers keep their order.
pub fn sort_by_number<T>(list: &mut Vec<T>, number: impl Fn(&T) -> u64) {
    let mut numbers: Vec<(u64, u32)> = list.iter().map(number).zip(0..).collect();
    sort_numbers(&mut numbers);
    rearrange(list, numbers.into_iter().map(|(_, place)| place));
}

/// Sorts by a comparison. Equal items keep their order.
pub fn sort_by_order<T>(list: &mut Vec<T>, order: impl Fn(&T, &T) -> Ordering) {
    let mut places: Vec<u32> = (0..).take(list.len()).collect();
    sort_places(&mut places, &|a, b| order(&list[a as usize], &list[b as usize]));
    rearrange(list, places);
}

/// Sorts pairs of numbers by the first, and where that is equal by the second.
#[inline(never)]
pub fn sort_numbers(numbers: &mut [(u64, u32)]) {
    numbers.sort_unstable();
}

#[inline(never)]
fn sort_places(places: &mut [u32], order: &dyn Fn(u32, u32) -> Ordering) {
    places.sort_unstable_by(|&a, &b| order(a, b).then(a.cmp(&b)));
}

/// Reorders the items: the one at the first of these positions becomes the first, and so on.
fn rearrange<T>(list: &mut Vec<T>, places: impl IntoIterator<Item = u32>) {
    let mut items: Vec<Option<T>> = list.drain(..).map(Some).collect();
    list.extend(places.into_iter().filter_map(|place| items[place as usize].take()));
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::rng::Rng;
    use std::collections::BTreeMap;

    #[test]
    fn it_holds_what_the_ordered_map_of_the_standard_library_holds() {
        let mut rng = Rng::new(5);
        let (mut map, mut model) = (SortedMap::new(), BTreeMap::new());
        for step in 0..20_000_u64 {
            let key = rng.below(40);
            match rng.below(7) {
                0 | 1 => assert_eq!(map.insert(key, step), model.insert(key, step)),
                2 => assert_eq!(map.remove(&key), model.remove(&key)),
                3 => {
                    *map.get_or_insert(key, step) += 1;
                    *model.entry(key).or_insert(step) += 1;
                }
                4 => assert_eq!(map.last_below(&key), model.range(..key).next_back()),
                5 if step % 50 == 0 => {
                    map.remove_below(&key);
                    model = model.split_off(&key);
                }
                5 if step % 49 == 0 => {
                    map.retain(|_, value| *value % 3 != 0);
                    model.retain(|_, value| *value % 3 != 0);
                }
                _ => {
                    assert_eq!(map.get(&key), model.get(&key));
                    assert_eq!(map.get_mut(&key), model.get_mut(&key));
                    assert_eq!(map.contains_key(&key), model.contains_key(&key));
                }
            }
            assert!(map.iter().eq(&model));
            assert!(map.keys().eq(model.keys()) && map.values().eq(model.values()));
            assert_eq!((map.len(), map.is_empty()), (model.len(), model.is_empty()));
        }
        assert_eq!(model.into_iter().collect::<SortedMap<_, _>>(), map);
    }

    #[test]
    fn a_short_list_is_sorted_and_equal_items_stay_in_their_order() {
        let mut rng = Rng::new(6);
        for length in 0..40 {
            let mut list: Vec<(u64, u64)> = (0..length).map(|at| (rng.below(9), at)).collect();
            sort_few(&mut list, |a, b| a.0 < b.0);
            assert!(list.is_sorted());
        }
    }

    #[test]
    fn a_long_list_is_sorted_and_equal_items_stay_in_their_order() {
        let mut rng = Rng::new(7);
        for length in [0, 1, 2, 30, 1000] {
            let list: Vec<(u64, String)> =
                (0..length).map(|at| (rng.below(99), format!("{at:4}"))).collect();
            let (mut by_number, mut by_order) = (list.clone(), list);
            sort_by_number(&mut by_number, |item| item.0);
            assert!(by_number.is_sorted() && by_number.len() == length);
            sort_by_order(&mut by_order, |a, b| a.0.cmp(&b.0));
            assert_eq!(by_order, by_number);
        }
    }
}
