//! The calls of the clients are linearizable (§8).

use super::case::Case;
use super::docket::{Docket, say};
use super::{words, writers};
use crate::evidence::catalogue::{Topic, causes, kinds};
use crate::evidence::finding::{Finding, Statement};
use crate::evidence::record::What;
use kvraft_engine::sentence::Word;
use kvraft_sim::check::linearizability::{
    Call, Counterexample, Judgement, MissingKey, Semantics, judge_calls_as,
};
use kvraft_sim::check::{Breach, Property};
use std::collections::{BTreeMap, BTreeSet};

/// The maximum number of operations that the search looks at.
const BUDGET: u64 = 10_000_000;
/// The maximum number of keys that are set aside, one after the other, because of other writers.
const DOUBTED: usize = 20;

/// Returns the reason to give if nothing is checked.
pub(super) fn judge(case: &Case<'_>, docket: &mut Docket) -> &'static Word {
    let (all, origin) = (&case.run.history.calls, case.origin);
    if all.is_empty() {
        return words::NO_CALLS;
    } else if origin.is_joined {
        return words::JOINED;
    } else if origin.has_calls_apart {
        return words::OWN_CLOCKS;
    } else if origin.is_open && !origin.is_live {
        return words::OPEN_CALLS;
    }
    let mut keys: BTreeSet<&str> = all.iter().map(|call| call.command.key()).collect();
    let count = keys.len();
    keys.retain(|key| !writers::is_declared(case, key));
    let mut doubt = (keys.len() < count).then_some(words::UNSEEN_WRITERS);
    for _ in 0..DOUBTED {
        let places: Vec<usize> =
            (0..all.len()).filter(|at| keys.contains(all[*at].command.key())).collect();
        let calls: Vec<Call> = places.iter().map(|at| all[*at].clone()).collect();
        let example = match judge_calls_as(&calls, BUDGET, Semantics::InTurn(MissingKey::AsShown))
            .judgement
        {
            Judgement::Illegal(example) => example,
            Judgement::Linearizable(_) if doubt.is_none() => {
                docket.checks[Property::Linearizability as usize] = calls.len() as u64;
                return words::NO_CALLS;
            }
            Judgement::Linearizable(_) | Judgement::Unknown { .. } => break,
        };
        let Some(reason) = writers::doubt(case, &example.key) else {
            let breach = Breach::NotLinearizable { key: example.key.clone() };
            let found = explain(case, &places, &example, breach.into());
            docket.violation(Property::Linearizability, || found);
            break;
        };
        let headline = say(kinds::CALLS_UNEXPLAINED, &[("key", &example.key)]);
        docket.note(explain(case, &places, &example, headline));
        keys.remove(&*example.key);
        doubt = doubt.or(Some(reason));
    }
    doubt.unwrap_or(words::NO_BUDGET)
}

/// `places` has the position in the run's history of each call that was judged.
fn explain(
    case: &Case<'_>,
    places: &[usize],
    example: &Counterexample,
    headline: Statement,
) -> Finding {
    let record_of = |operation: usize| {
        let line = case.run.history.lines[places[operation]];
        case.run.records.partition_point(|record| u64::from(record.line) <= line).saturating_sub(1)
    };
    let found = Finding::new(record_of(example.stuck), None, headline, Topic::Service)
        .caused_by(&[causes::LOCAL_READ, causes::WRONG_WAITER, causes::NO_DEDUPLICATION])
        .mostly_by_if(may_repeat(case, &example.key), causes::NO_DEDUPLICATION);
    let culprits = example.culprits.iter().take(20).map(|one| record_of(one.operation));
    culprits.fold(found, |found, at| found.shown_by(at, words::OPERATION))
}

/// Whether a command on a key may be in the log twice. It is not if all that were applied differ.
fn may_repeat(case: &Case<'_>, key: &str) -> bool {
    let mut indexes = BTreeMap::new();
    let repeats = case.facts().any(|(_, what)| {
        let What::Applied { index, entry: Some(entry), .. } = *what else { return false };
        let text = &case.entries.get(entry).text;
        text.contains(key) && *indexes.entry(text).or_insert(index) != index
    });
    repeats || indexes.is_empty()
}
