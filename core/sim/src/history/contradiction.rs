//! Finds the contradiction of a key that no first value explains.
//!
//! The judge stops at the first reply that an empty key cannot give. In a store that was used before,
//! that reply may be right, and the stale read comes later.

use super::events::Parsed;
use super::initial::{Beginning, UNSEEN};
use crate::check::linearizability::{
    Budget, Call, Counterexample, Culprit, Judgement, Outcome, Semantics,
};
use kvraft_engine::kv::{Answer, Command, Text};

/// A key that is linearizable only if it exists before the first call.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Needed {
    /// The key.
    pub key: Text,
    /// A first value that fits. None if no reply shows it.
    pub value: Option<Text>,
    /// Whether the whole history is linearizable if every key begins with that value, at version 1.
    pub fits_all_keys: bool,
}

/// The calls of one key, without the write of its first value.
pub(super) struct KeyCalls<'a> {
    parsed: &'a Parsed,
    semantics: Semantics,
    calls: Vec<Call>,
    /// The position of each in the whole history, in ascending order.
    places: Vec<usize>,
}

impl<'a> KeyCalls<'a> {
    pub fn new(parsed: &'a Parsed, operations: &[usize], semantics: Semantics) -> Self {
        let history = &parsed.history;
        let places: Vec<usize> =
            operations.iter().copied().filter(|&at| history.lines[at] > 0).collect();
        let calls = places.iter().map(|&at| history.calls[at].clone()).collect();
        Self { parsed, semantics, calls, places }
    }

    /// Whether a first value may explain all calls.
    pub fn may_be_explained(&self, budget: &mut Budget<'_>) -> bool {
        self.beginning(&self.calls, budget).is_some()
    }

    /// A first value that explains all calls. If there is none, `found` becomes the first contradiction
    /// that no first value explains.
    pub fn reconsider(
        &self,
        found: &mut Counterexample,
        budget: &mut Budget<'_>,
    ) -> Option<Needed> {
        let mut beginning = self.beginning(&self.up_to(found.stuck), budget)?;
        if let Some(needed) = self.beginning(&self.calls, budget) {
            let value = if let Beginning::At(value, _) = needed { Some(value) } else { None };
            let value = value.filter(|it| **it != *UNSEEN);
            return Some(Needed { key: found.key.clone(), value, fits_all_keys: false });
        }
        let (first, end) = (found.stuck, |at: usize| (self.parsed.history.calls[at].returned, at));
        while let Some(later) =
            self.contradiction(&beginning, budget).filter(|it| end(found.stuck) < end(it.stuck))
        {
            *found = later;
            let Some(next) = self.beginning(&self.up_to(found.stuck), budget) else { break };
            beginning = next;
        }
        self.add_witness(found, first, budget);
        None
    }

    fn beginning(&self, calls: &[Call], budget: &mut Budget<'_>) -> Option<Beginning> {
        self.parsed.needed_beginning(calls, &self.calls, self.semantics, budget)
    }

    /// The calls as they were known at the return of one. Later replies are unknown.
    fn up_to(&self, last: usize) -> Vec<Call> {
        self.known_up_to(last, |_| true)
    }

    /// The same, with only the replies of the calls at some positions.
    fn known_up_to(&self, last: usize, is_kept: impl Fn(usize) -> bool) -> Vec<Call> {
        let end = self.parsed.history.calls[last].returned.unwrap_or(u64::MAX);
        let known = |(call, &at): (&Call, &usize)| {
            let is_known = is_kept(at) && call.returned.is_some_and(|it| (it, at) <= (end, last));
            if is_known { call.clone() } else { Call { outcome: Outcome::Unknown, ..call.clone() } }
        };
        self.calls
            .iter()
            .zip(&self.places)
            .filter(|(call, _)| call.call <= end)
            .map(known)
            .collect()
    }

    /// The first contradiction after a beginning, without the write of the first value.
    fn contradiction(
        &self,
        beginning: &Beginning,
        budget: &mut Budget<'_>,
    ) -> Option<Counterexample> {
        let Beginning::At(value, first_version) = beginning else { return None };
        let history = self.parsed.begun(self.calls.clone(), value, *first_version);
        let Judgement::Illegal(mut found) = history.judge(self.semantics, budget).judgement else {
            return None;
        };
        let renumber = |at: &mut usize| self.places.get(*at).map(|place| *at = *place).is_some();
        found.stuck = *self.places.get(found.stuck)?;
        found.prefix.retain_mut(|point| renumber(&mut point.operation));
        found.culprits.retain_mut(|culprit| renumber(&mut culprit.operation));
        for Culprit { could_have_seen, .. } in &mut found.culprits {
            could_have_seen.retain_mut(|answer| {
                if let Answer::Versioned { version, .. }
                | Answer::WrongVersion { actual: version } = answer
                {
                    *version = version.saturating_add(first_version - 1);
                }
                !matches!(answer, Answer::Value(it) | Answer::Versioned { value: it, .. }
                    | Answer::CasFailed { actual: it } if it.contains(UNSEEN))
            });
        }
        Some(*found)
    }

    /// Adds the call that has shown the first value, if the contradiction needs it. Of two reads of
    /// different values before any write, each alone is legal.
    fn add_witness(&self, found: &mut Counterexample, witness: usize, budget: &mut Budget<'_>) {
        let calls = &self.parsed.history.calls;
        let is_culprit = |at| found.culprits.iter().any(|it| it.operation == at);
        let is_kept = |at: usize| {
            is_culprit(at) || at != witness && !matches!(calls[at].command, Command::Get { .. })
        };
        if !is_culprit(witness)
            && self.beginning(&self.known_up_to(found.stuck, is_kept), budget).is_some()
        {
            let at =
                found.culprits.partition_point(|it| calls[it.operation].call < calls[witness].call);
            found.culprits.insert(at, Culprit { operation: witness, could_have_seen: Vec::new() });
        }
    }
}
