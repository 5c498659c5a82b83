//! What judges remember for each term. Clones share the older terms, because a long run on a bad
//! network has many thousands.

use kvraft_engine::tape::Tape;
use kvraft_engine::types::Term;

/// Values in the order of their terms.
#[derive(Clone, Debug)]
pub(super) struct ByTerm<V>(Tape<(Term, V)>);

impl<V> Default for ByTerm<V> {
    fn default() -> Self {
        Self(Tape::default())
    }
}

impl<V: Clone> ByTerm<V> {
    pub fn all(&self) -> &Tape<(Term, V)> {
        &self.0
    }

    /// The value of a term, which is `value` if it had none.
    #[inline]
    pub fn get_or_insert(&mut self, term: Term, value: V) -> &mut V {
        let is_last = self.0.last().is_some_and(|last| last.0 == term);
        let at = if is_last { self.0.len() - 1 } else { self.find_or_insert(term, value) };
        &mut self.0.get_mut(at).expect("it was found or inserted").1
    }

    #[cold]
    fn find_or_insert(&mut self, term: Term, value: V) -> usize {
        let at = self.0.partition_point(|one| one.0 < term);
        if self.0.get(at).is_none_or(|one| one.0 != term) {
            let later = self.0.slice(at..self.0.len()).into_owned();
            self.0.truncate(at);
            self.0.push((term, value));
            self.0.extend_from_slice(&later);
        }
        at
    }

    /// The highest term below `term`, with its value.
    pub fn last_below(&self, term: Term) -> Option<&(Term, V)> {
        self.0.get(self.0.partition_point(|one| one.0 < term).checked_sub(1)?)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use kvraft_engine::rng::Rng;
    use std::collections::BTreeMap;

    #[test]
    fn it_is_a_map_whose_clones_are_small() {
        let (mut rng, mut terms, mut map) = (Rng::new(1), ByTerm::default(), BTreeMap::new());
        for value in 0..5000 {
            let term = Term(value + rng.below(400));
            assert_eq!(terms.get_or_insert(term, value), map.entry(term).or_insert(value));
            let below = terms.last_below(term).map(|(term, value)| (term, value));
            assert_eq!(below, map.range(..term).next_back());
        }
        let mut meter = kvraft_engine::meter::Meter::default();
        terms.all().measure(&mut meter, 0);
        assert!(terms.all().iter().copied().eq(map) && meter.own() < 5000);
    }
}
