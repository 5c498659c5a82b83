//! Failures whose reason is a finding: damage that the tester has seen, a deadlock or a panic.

use super::hint::{Hint, SECOND, Spot};
use crate::check::Review;
use crate::finding::Finding;
use crate::finding::catalogue::{Complaint, Harm, OF_PROGRESS, Reach, advice as mistake};
use crate::run::indexed::Run;
use crate::run::record::{Record, StallReason, What};
use crate::run::source::Wait;
use kvraft_sim::check::Property;

pub(super) fn is_of_safety(found: &Finding) -> bool {
    found.property.is_some_and(|one| !OF_PROGRESS.contains(&one))
}

/// Whether a finding can leave logs or indexes in a state from which a correct Raft does not recover.
pub(super) fn may_last(found: &Finding) -> bool {
    found.property != Some(Property::OneVote) && found.kind.reach != Reach::Lowered
}

/// The note that the run cannot go on.
pub(super) fn stall<'a>(run: &Run<'_>, checked: &'a Review) -> Option<&'a Finding> {
    let is_stall = |at: usize| {
        matches!(run.records.get(at).map(|record| &record.what), Some(What::Stalled(_)))
    };
    checked.notes.iter().find(|note| note.harm() == Harm::Damage && is_stall(note.record))
}

/// The broken promise that the tester complains of. If its words are not known, that is damage
/// which the test has not outlived.
pub(super) fn damage<'a>(
    run: &Run<'_>,
    kind: Complaint,
    checked: &'a Review,
) -> Option<&'a Finding> {
    let Complaint::Damage(properties) = kind else {
        let end =
            run.records.last().filter(|_| kind == Complaint::Unknown && !run.test.is_hunt())?.time;
        let is_last = |at| run.records.get(at).is_some_and(|one: &Record| end - one.time < SECOND);
        let damage = checked
            .violations
            .iter()
            .filter(|found| found.harm() == Harm::Damage && is_last(found.record));
        return damage.min_by_key(|found| found.property != Some(Property::StateMachineSafety));
    };
    let of = |property: &Property| {
        checked.violations.iter().find(|found| found.property == Some(*property))
    };
    properties.iter().find_map(of)
}

/// The waits of a deadlock, by the names of their functions as far as those are known.
pub(super) fn deadlock(run: &Run<'_>, at: usize) -> Option<Hint> {
    let What::Stalled(stall) = &run.records[at].what else { return None };
    if stall.why != StallReason::Lock {
        return None;
    }
    let sources = run.sources();
    let named = |function: Option<&str>, place: &str| {
        let function =
            function.or(sources.function_at(place).map(|function| function.name.as_str()));
        function.map_or_else(|| place.to_owned(), |name| format!("`{name}`"))
    };
    let cycle = run.cycle(at);
    let name =
        |wait: &Wait| named(wait.function.as_deref(), wait.at.as_deref().unwrap_or_default());
    let holder = cycle
        .iter()
        .find(|wait| wait.holds.is_some() && wait.waits.is_some() && !name(wait).is_empty());
    if let Some(holder @ Wait { holds: Some(lock), waits: Some(awaited), .. }) = holder {
        let step =
            |wait: &Wait| format!("{} → `{}`", name(wait), wait.waits.as_deref().unwrap_or("?"));
        let chain: Vec<_> = cycle.iter().map(step).chain([name(&cycle[0])]).collect();
        let mistake = if lock == awaited {
            mistake::LOCKED_TWICE
        } else if cycle.len() > 1 {
            mistake::CYCLE
        } else {
            mistake::WAITS_LOCKED
        };
        let hint = Hint::new(
            mistake,
            at,
            &[
                ("function", &name(holder)),
                ("lock", lock),
                ("awaited", awaited),
                ("cycle", &chain.join(" → ")),
            ],
        );
        return Some(hint.at(Spot::of(at, holder.at.as_deref().or(Some(&stall.at)))));
    }
    let waiting: Vec<_> = stall.waiting.iter().take(8).map(|place| named(None, place)).collect();
    let hint = Hint::new(
        mistake::LOCK_KEPT,
        at,
        &[("function", &named(None, &stall.at)), ("places", &waiting.join(", "))],
    );
    (!stall.at.is_empty() && !waiting.is_empty()).then(|| hint.at(Spot::of(at, Some(&stall.at))))
}
