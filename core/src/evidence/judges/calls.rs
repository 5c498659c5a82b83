//! The calls of the clients are linearizable (§8).

use super::case::Case;
use super::docket::Docket;
use super::{causes, words};
use crate::check::linearizability::{Judgement, MissingKey, judge_calls_with};
use crate::check::{Breach, Property};
use crate::evidence::finding::Finding;

/// The maximum number of operations that the search looks at.
const BUDGET: u64 = 10_000_000;

pub(super) fn judge(case: &Case<'_>, docket: &mut Docket) {
    let (history, records) = (&case.run.history, &case.run.records);
    let record_of = |operation: usize| {
        let at =
            records.partition_point(|record| u64::from(record.line) <= history.lines[operation]);
        at.saturating_sub(1)
    };
    match judge_calls_with(&history.calls, BUDGET, MissingKey::AsShown).judgement {
        Judgement::Linearizable(_) => {
            docket.checks[Property::Linearizability as usize] = history.calls.len() as u64;
        }
        Judgement::Unknown { .. } => {}
        Judgement::Illegal(example) => docket.violation(Property::Linearizability, || {
            let breach = Breach::NotLinearizable { key: example.key.clone() };
            let found = Finding::new(record_of(example.stuck), None, breach, words::LOOK_SERVICE)
                .caused_by(&[causes::NO_DEDUPLICATION, causes::LOCAL_READ, causes::WRONG_WAITER]);
            let culprits = example.culprits.iter().take(20).map(|one| record_of(one.operation));
            culprits.fold(found, |found, at| found.shown_by(at, words::OPERATION))
        }),
    }
}
