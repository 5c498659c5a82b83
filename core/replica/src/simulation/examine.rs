//! Repeats the calls of a run on copies outside the cluster. That finds the mistakes of a state
//! machine where they are made, before any fault shows them, and with few calls.

use super::equality::same;
use super::failure::{Failure, FailureKind, contrasted, shown};
use super::model::{self, Returned, Step, Testable};
use super::panics::users;
use crate::digest::RECHECK_PAUSE;
use crate::state_machine::StateMachine;
use std::thread::sleep;
use std::time::Duration;

type OfState<'a, M> = dyn Fn(&M) -> bool + Sync + 'a;
type OfCommand<'a, M> =
    dyn Fn(&M, &<M as StateMachine>::Command, &<M as StateMachine>::Output, &M) -> bool + Sync + 'a;

/// Each with its words.
pub struct Invariants<'a, M: StateMachine> {
    pub of_states: Vec<(&'a str, Box<OfState<'a, M>>)>,
    pub of_commands: Vec<(&'a str, Box<OfCommand<'a, M>>)>,
}

/// A mistake that depends on chance is looked for so often.
const REPETITIONS: usize = 12;

/// The most calls that are repeated to find the few that matter.
const SHRINKING_CALLS_MAX: usize = 500_000;

/// The first mistake, after this many steps.
type Found = (usize, Failure);

fn differ(how: &str, lines: &str) -> Failure {
    let message = format!("replicas differ: {how}.{lines}");
    Failure::new(FailureKind::ReplicasDiffer, message)
}

fn broken(words: &str, lines: &str) -> Failure {
    Failure::new(FailureKind::InvariantBroken, format!("the invariant is broken: {words}{lines}"))
}

/// Checks what must hold of any state.
fn check_state<M: Testable>(
    [one, other]: &[M; 2],
    invariants: &Invariants<'_, M>,
) -> Result<(), Failure> {
    if !same(one, other) {
        let lines = contrasted(["one copy", "another"], [one, other]);
        return Err(differ("the same commands have led to different states", &lines));
    }
    let restored = model::restored(one)?;
    if !same(&restored, other) {
        let lines = contrasted(["original", "restored"], [other, &restored]);
        let message = format!("the snapshot loses state: `restore` returns another one.{lines}");
        return Err(Failure::new(FailureKind::SnapshotLosesState, message));
    }
    let mut all = invariants.of_states.iter();
    let found = users("invariant", || all.find(|(_, holds)| !holds(&restored)))?;
    found.map_or(Ok(()), |(words, _)| Err(broken(words, &format!("\n  state  {}", shown(one)))))
}

fn check_command<M: Testable>(
    [after, before]: &[M; 2],
    command: &M::Command,
    output: &M::Output,
    invariants: &Invariants<'_, M>,
) -> Result<(), Failure> {
    let mut all = invariants.of_commands.iter();
    let found = users("command_invariant", || {
        all.find(|(_, holds)| !holds(before, command, output, after))
    })?;
    found.map_or(Ok(()), |(words, _)| {
        Err(broken(words, &contrasted(["before", "after"], [before, after])))
    })
}

fn check_step<M: Testable>(
    step: &Step,
    copies: &mut [M; 2],
    invariants: &Invariants<'_, M>,
) -> Result<(), Failure> {
    let result = step.take(&mut copies[0])?;
    if matches!(step, Step::Query(_)) && !same(&copies[0], &copies[1]) {
        let lines = contrasted(["before", "after"], [&copies[1], &copies[0]]);
        let message =
            format!("a query changes the state, on the one server that answers it.{lines}");
        return Err(Failure::new(FailureKind::QueryChangesState, message));
    }
    if let (Step::Command(bytes), Returned::Output(output)) = (step, &result) {
        check_command(copies, &model::decoded(bytes)?, output, invariants)?;
    }
    let again = step.take(&mut copies[1])?;
    if !same(&result, &again) {
        let lines = contrasted(["one copy", "another"], [&result, &again]);
        return Err(differ("the same call in equal states has had different results", &lines));
    }
    if matches!(step, Step::Query(_)) { Ok(()) } else { check_state(copies, invariants) }
}

fn examine<M: Testable>(steps: &[Step], invariants: &Invariants<'_, M>) -> Result<(), Found> {
    let begin = || {
        let copies = [model::new()?, model::new()?];
        check_state(&copies, invariants).map(|()| copies)
    };
    let mut copies = begin().map_err(|failure| (0, failure))?;
    (1..).zip(steps).try_for_each(|(count, step)| {
        check_step(step, &mut copies, invariants).map_err(|failure| (count, failure))
    })
}

/// The first mistake that these steps show, with the few of them that it needs. After any sign of
/// a mistake, such as a symptom in the cluster, they are repeated more often, and once slowly.
pub fn diagnose<M: Testable>(
    steps: &[Step],
    invariants: &Invariants<'_, M>,
    has_symptom: bool,
) -> Option<Failure> {
    let find = |repetitions| (0..repetitions).find_map(|_| examine(steps, invariants).err());
    let first = find(1);
    if first.is_none() && !has_symptom {
        return None;
    }
    // A slow clock shows only at the moment when it moves.
    let Some(found) = find(REPETITIONS) else {
        let once = first.map(|(count, it)| it.after(model::spell::<M>(&steps[..count])));
        return Earlier::<M>::of(steps).differs_after(RECHECK_PAUSE).or(once);
    };
    let (steps, mut failure) = shrink(steps, found, invariants);
    if failure.kind == FailureKind::ReplicasDiffer {
        failure.message += guess::<M>(&steps);
    }
    Some(failure.after(model::spell::<M>(&steps)))
}

/// Leaves out ever shorter runs of steps, as long as a mistake of the same kind stays.
fn shrink<M: Testable>(
    steps: &[Step],
    (count, mut failure): Found,
    invariants: &Invariants<'_, M>,
) -> (Vec<Step>, Failure) {
    let (mut steps, kind, mut calls) = (steps[..count].to_vec(), failure.kind, 0);
    let repetitions = if kind == FailureKind::ReplicasDiffer { REPETITIONS } else { 1 };
    let mut length = steps.len().div_ceil(2);
    while length > 0 {
        let (before, mut at) = (steps.len(), 0);
        while at < steps.len() && calls < SHRINKING_CALLS_MAX {
            let fewer = [&steps[..at], &steps[steps.len().min(at + length)..]].concat();
            calls += fewer.len() * repetitions;
            let again = |_| examine(&fewer, invariants).err().filter(|(_, it)| it.kind == kind);
            match (0..repetitions).find_map(again) {
                Some((count, found)) => (steps, failure) = (fewer[..count].to_vec(), found),
                None => at += length,
            }
        }
        if length > 1 || steps.len() == before {
            length /= 2;
        }
    }
    (steps, failure)
}

/// Why the outcome of these steps varies. The order of a few keys comes back, and a time does not.
fn guess<M: Testable>(steps: &[Step]) -> &'static str {
    let outcome = |_| {
        let mut machine = model::new::<M>().ok()?;
        let results: Vec<_> = steps.iter().map(|step| step.take(&mut machine).ok()).collect();
        Some((results, machine))
    };
    let mut outcomes: Vec<_> = (0..4 * REPETITIONS).filter_map(outcome).collect();
    outcomes.dedup_by(|one, other| same(one, other));
    if outcomes.iter().enumerate().any(|(at, one)| outcomes[..at].iter().any(|it| same(it, one))) {
        "\nThese calls always end in one of a few ways, so the cause may be the order of a `HashMap` or a `HashSet`."
    } else {
        "\nThese calls keep ending in new ways, so the cause may be the clock, a random number or a `static`."
    }
}

/// Steps with the result of each and the state after it, to compare them with those of a later time.
pub struct Earlier<M: Testable>(Vec<(Step, Returned<M>, M)>);

impl<M: Testable> Earlier<M> {
    pub fn of(steps: &[Step]) -> Self {
        let mut machine = model::new::<M>().ok();
        let take = |step: &Step| {
            let machine = machine.as_mut()?;
            Some((step.clone(), step.take(machine).ok()?, model::restored(machine).ok()?))
        };
        Self(steps.iter().map_while(take).collect())
    }

    pub fn differs_after(&self, pause: Duration) -> Option<Failure> {
        sleep(pause);
        let mut machine = model::new::<M>().ok()?;
        self.0.iter().find_map(|(step, result, state)| {
            let (again, labels) = (step.take(&mut machine).ok()?, ["at first", "later"]);
            let lines = match (same(&again, result), same(&machine, state)) {
                (true, true) => return None,
                (true, false) => contrasted(labels, [state, &machine]),
                (false, _) => contrasted(labels, [result, &again]),
            };
            let how = "the same call in equal states has had another effect at a later time";
            let failure = differ(how, &format!("{lines}\nThe cause may be the clock."));
            Some(failure.after(vec![step.spell::<M>()]))
        })
    }
}
