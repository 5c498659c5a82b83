//! Judges each key of a history separately, to show all of them.

use super::history::{Call, View};
use super::table::{Table, hash_of};
use super::{Budget, Judged, Judgement, MissingKey, Point, Semantics, judge_calls_within};
use kvraft_engine::kv::Text;

/// A key with its judgement. Operations are identified by their positions in the whole history.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct JudgedKey {
    /// The key.
    pub key: Text,
    /// Its operations.
    pub operations: Vec<usize>,
    /// The judgement.
    pub judged: Judged,
}

impl JudgedKey {
    /// Gives its operations other positions.
    #[doc(hidden)]
    pub fn renumber(&mut self, place: impl Fn(usize) -> usize) {
        self.operations.iter_mut().for_each(|at| *at = place(*at));
        let move_point = |point: &mut Point| point.operation = place(point.operation);
        match &mut self.judged.judgement {
            Judgement::Linearizable(points) => points.iter_mut().for_each(move_point),
            Judgement::Illegal(found) => {
                found.prefix.iter_mut().for_each(move_point);
                found.stuck = place(found.stuck);
                for culprit in &mut found.culprits {
                    culprit.operation = place(culprit.operation);
                }
            }
            Judgement::Unknown { .. } => {}
        }
    }
}

/// Judges each key like [`judge_calls_with`](super::judge_calls_with) judges a history, with `steps` for each. The keys are
/// in the order in which they first occur.
pub fn judge_keys(history: &[Call], steps: u64, missing: MissingKey) -> Vec<JudgedKey> {
    judge_keys_as(history, steps, Semantics::AnyStore(missing))
}

/// Like [`judge_keys`], for answers that mean what `semantics` says.
pub fn judge_keys_as(history: &[Call], steps: u64, semantics: Semantics) -> Vec<JudgedKey> {
    judge_keys_within(history, steps, semantics, &mut Budget::new(u64::MAX))
}

/// Like [`judge_keys_as`], and all keys also share `budget`. A key uses at most half of what is left.
pub(crate) fn judge_keys_within(
    history: &[Call],
    steps: u64,
    mut semantics: Semantics,
    budget: &mut Budget<'_>,
) -> Vec<JudgedKey> {
    // What one key shows about missing keys is true for the whole store.
    if let Semantics::AnyStore(missing) | Semantics::InTurn(missing) = &mut semantics
        && !missing.may_be_empty(history.iter().map(View::from))
    {
        *missing = MissingKey::Told;
    }
    let mut keys: Vec<(&str, Vec<usize>)> = Vec::new();
    let mut places = Table::new(history.len());
    for (at, call) in history.iter().enumerate() {
        let key = call.command.key();
        let next = u32::try_from(keys.len()).expect("fewer than 2^32 operations");
        let same = |place: u32| keys[place as usize].0 == key;
        let place =
            places.find_or_put(hash_of(key.as_bytes()), next, same).unwrap_or(next) as usize;
        if place == keys.len() {
            keys.push((key, Vec::new()));
        }
        keys[place].1.push(at);
    }
    let judge = |(key, operations): (&str, Vec<usize>)| {
        let calls: Vec<Call> = operations.iter().map(|&at| history[at].clone()).collect();
        let judged = budget
            .part(budget.left() / 2, |budget| judge_calls_within(&calls, steps, semantics, budget));
        let mut one = JudgedKey { key: key.into(), operations: (0..calls.len()).collect(), judged };
        one.renumber(|at| operations[at]);
        one
    };
    keys.into_iter().map(judge).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::linearizability::Outcome;
    use kvraft_engine::kv::{Answer, Command};

    #[test]
    fn keys_are_judged_apart_and_operations_keep_their_places() {
        let call = |at: u64, command: Command, answer: Answer| Call {
            process: 1,
            command,
            call: at,
            returned: Some(at + 1),
            outcome: Outcome::Answered(answer),
        };
        let put = |key: &str, value: &str| Command::Put { key: key.into(), value: value.into() };
        let history = [
            call(0, put("y", "b"), Answer::Ok),
            call(2, put("x", "a"), Answer::Ok),
            call(4, Command::get("y"), Answer::Value("b".into())),
            call(6, Command::get("x"), Answer::Value("".into())),
        ];
        let keys = judge_keys(&history, 10_000, MissingKey::AsShown);
        let names: Vec<&str> = keys.iter().map(|one| &*one.key).collect();
        assert_eq!((names, &keys[1].operations), (vec!["y", "x"], &vec![1, 3]));
        let Judgement::Linearizable(points) = &keys[0].judged.judgement else { panic!() };
        assert_eq!(points.iter().map(|point| point.operation).collect::<Vec<_>>(), [0, 2]);
        let Judgement::Illegal(found) = &keys[1].judged.judgement else { panic!() };
        let culprits: Vec<usize> = found.culprits.iter().map(|one| one.operation).collect();
        assert_eq!((found.stuck, culprits), (3, vec![1, 3]));
    }
}
