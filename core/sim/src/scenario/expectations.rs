//! The expectations of a scenario, as they stand at a moment of its run. A file may have one for each
//! of thousands of requests, so a step evaluates only those that it can have changed.

use super::condition::Scene;
use super::{Condition, Deadline, Expectation, Scenario};
use crate::sim::{Event, Node, World};
use kvraft_engine::hash::fingerprint;
use kvraft_engine::raft;
use kvraft_engine::sorted::sort_by_number;
use kvraft_engine::types::Tick;
use std::sync::Arc;

/// The result of an expectation so far.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Verdict {
    /// It is still undecided.
    Open,
    /// It was fulfilled at this tick, and stays fulfilled.
    Met(Tick),
    /// It can no longer be fulfilled since this tick.
    Failed(Tick),
}

/// Positions of expectations, sorted by a number.
type Sorted = Vec<(u64, usize)>;

/// When each expectation needs a look.
#[derive(Debug, Default)]
struct Occasions {
    deadlines: Sorted,
    /// By the fingerprint of a key or a call. Only an event about that changes the condition, or
    /// its [`precondition`].
    by_subject: Sorted,
    /// All others, by the index that some log must reach before they can be decided; 0 for most.
    by_index: Sorted,
}

#[derive(Clone, Debug)]
pub(super) struct Expectations {
    occasions: Arc<Occasions>,
    verdicts: Vec<Verdict>,
    open: usize,
    /// The position in `deadlines` of the first open expectation.
    next_deadline: usize,
    /// The position in `by_index` of the first index that no log has reached.
    next_index: usize,
    /// The open expectations before `next_index`, and those whose precondition has held. Each step
    /// evaluates them.
    watched: Vec<usize>,
    /// The calls that the history had lost at the last step; none before the first step.
    calls_removed: Option<u64>,
    /// The number of conditions evaluated.
    #[cfg(test)]
    evaluated: u64,
}

impl Expectations {
    pub fn new(scenario: &Scenario) -> Self {
        let mut occasions = Occasions::default();
        let Occasions { deadlines, by_subject, by_index } = &mut occasions;
        for (at, Expectation { that, deadline }) in scenario.expectations.iter().enumerate() {
            let tick = match deadline {
                Deadline::At(tick) | Deadline::By(tick) => Some(*tick),
                Deadline::Always | Deadline::Never | Deadline::End => scenario.until,
            };
            deadlines.extend(tick.map(|tick| (tick.0, at)));
            if matches!(deadline, Deadline::At(_) | Deadline::End) || is_costly(that) {
                continue;
            }
            // `by` and `never` wait for their condition to become true, and `always` for it to become false.
            let is_always = matches!(deadline, Deadline::Always);
            let mut subjects = Vec::new();
            match if is_always { Some(that) } else { precondition(that) } {
                Some(Condition::Store { key, value: Some(value), .. }) if !is_always => {
                    by_subject.push((pair_subject(key, value), at));
                }
                Some(first) if add_subjects(first, &mut subjects) => {
                    by_subject.extend(subjects.into_iter().map(|subject| (subject, at)));
                }
                _ => by_index.push((if is_always { 0 } else { least_index(that) }, at)),
            }
        }
        for list in [deadlines, by_subject, by_index] {
            sort_by_number(list, |(number, _)| *number);
        }
        Self {
            occasions: Arc::new(occasions),
            verdicts: vec![Verdict::Open; scenario.expectations.len()],
            open: scenario.expectations.len(),
            next_deadline: 0,
            next_index: 0,
            watched: Vec::new(),
            calls_removed: None,
            #[cfg(test)]
            evaluated: 0,
        }
    }

    pub fn verdicts(&self) -> &[Verdict] {
        &self.verdicts
    }

    pub fn has_open(&self) -> bool {
        self.open > 0
    }

    /// The earliest deadline of an open expectation.
    pub fn next_deadline(&self) -> Option<Tick> {
        self.occasions.deadlines.get(self.next_deadline).map(|(tick, _)| Tick(*tick))
    }

    /// Decides the expectations whose deadline has come.
    pub fn settle(&mut self, scenario: &Scenario, scene: Scene) {
        let now = scene.world.now();
        while let Some(&(tick, at)) = self.occasions.deadlines.get(self.next_deadline)
            && tick <= now.0
        {
            let Expectation { that, deadline } = &scenario.expectations[at];
            let is_met = that.holds(scene) != matches!(deadline, Deadline::Never);
            self.decide(at, if is_met { Verdict::Met(now) } else { Verdict::Failed(now) });
        }
    }

    /// Decides the expectations that the events of a step fulfil or fail before their deadline.
    pub fn observe(&mut self, scenario: &Scenario, scene: Scene) {
        if self.open == 0 {
            return;
        }
        let occasions = self.occasions.clone();
        // With a bug, the commit index may lie beyond the log.
        let ends = scene.world.nodes().iter().map(Node::raft);
        let last = ends
            .map(|it| it.log().last_index().max(it.commit_index()).max(it.last_applied()).0)
            .max();
        while let Some(&(index, at)) = occasions.by_index.get(self.next_index)
            && Some(index) <= last
        {
            self.watched.push(at);
            self.next_index += 1;
        }
        let mut watched = std::mem::take(&mut self.watched);
        watched.retain(|&at| self.stays_open(scenario, at, scene));
        self.watched = watched;

        let removed = Some(scene.world.calls_removed());
        let mut touches_all = std::mem::replace(&mut self.calls_removed, removed) != removed;
        let all = &occasions.by_subject;
        for event in scene.events.iter().filter(|_| !all.is_empty()) {
            let Some(subjects) = subjects_of(event, scene.world) else {
                touches_all = true;
                break;
            };
            for subject in subjects.into_iter().flatten() {
                let first = all.partition_point(|(other, _)| *other < subject);
                for (_, at) in all[first..].iter().take_while(|(other, _)| *other == subject) {
                    self.wake(scenario, *at, scene);
                }
            }
        }
        for (_, at) in if touches_all { &all[..] } else { &[] } {
            self.wake(scenario, *at, scene);
        }
    }

    /// Evaluates an expectation of `by_subject`, and begins to watch it if only other parts are missing.
    fn wake(&mut self, scenario: &Scenario, at: usize, scene: Scene) {
        let that = &scenario.expectations[at].that;
        let holds = |part: &Condition| !std::ptr::eq(part, that) && part.holds(scene);
        if self.stays_open(scenario, at, scene)
            && precondition(that).is_some_and(holds)
            && !self.watched.contains(&at)
        {
            self.watched.push(at);
        }
    }

    /// Evaluates an expectation if it is open. Returns whether it is still open.
    fn stays_open(&mut self, scenario: &Scenario, at: usize, scene: Scene) -> bool {
        if self.verdicts[at] != Verdict::Open {
            return false;
        }
        #[cfg(test)]
        (self.evaluated += 1);
        let Expectation { that, deadline } = &scenario.expectations[at];
        let verdict = match (deadline, that.holds(scene)) {
            (Deadline::By(_), true) => Verdict::Met,
            (Deadline::Never, true) | (Deadline::Always, false) => Verdict::Failed,
            _ => return true,
        };
        self.decide(at, verdict(scene.world.now()));
        false
    }

    fn decide(&mut self, at: usize, verdict: Verdict) {
        self.verdicts[at] = verdict;
        self.open -= 1;
        while let Some(&(_, at)) = self.occasions.deadlines.get(self.next_deadline)
            && self.verdicts[at] != Verdict::Open
        {
            self.next_deadline += 1;
        }
    }
}

/// The condition, or else a part of its `all`, if that depends only on keys and calls.
fn precondition(condition: &Condition) -> Option<&Condition> {
    if add_subjects(condition, &mut Vec::new()) {
        return Some(condition);
    }
    let Condition::All(parts) = condition else { return None };
    parts.iter().find_map(precondition)
}

/// The subject of a key with a certain value. The end of a long value is enough to tell most apart.
fn pair_subject(key: &str, value: &str) -> u64 {
    fingerprint(&(key, value.len(), &value.as_bytes()[value.len().saturating_sub(32)..]))
}

/// Adds the keys and calls on which a condition depends. Returns false if it depends on more.
fn add_subjects(condition: &Condition, subjects: &mut Vec<u64>) -> bool {
    if let Condition::Store { key, .. } = condition {
        subjects.push(fingerprint(&key.as_str()));
    } else if let Condition::Returned { call, is_now: false, .. } = condition {
        subjects.push(fingerprint(&(call.client, call.number)));
    } else {
        let parts = parts_of(condition);
        return !parts.is_empty() && parts.iter().all(|part| add_subjects(part, subjects));
    }
    true
}

/// The keys and calls that an event may change; none if it may change all, as a crash does.
fn subjects_of(event: &Event, world: &World) -> Option<[Option<u64>; 2]> {
    if let Event::Applied { server, applied } = event {
        let key = applied.request.as_ref().map(|request| request.command.key());
        let pair = key.and_then(|key| {
            let value = world.node(*server)?.server().store().text(key)?;
            Some(value.with(|value| pair_subject(key, value)))
        });
        Some([key.map(|key| fingerprint(&key)), pair])
    } else if let Event::Returned { client, number, .. } = event {
        Some([Some(*number), None].map(|number| Some(fingerprint(&(client, &number)))))
    } else {
        let changes_nothing = matches!(
            event,
            Event::Sent { .. }
                | Event::Delivered { .. }
                | Event::Dropped { .. }
                | Event::Duplicated { .. }
                | Event::Written { .. }
                | Event::Persisted { .. }
                | Event::Called { .. }
                | Event::Raft {
                    event: raft::Event::Appended { .. } | raft::Event::Committed { .. },
                    ..
                }
        );
        changes_nothing.then_some([None, None])
    }
}

/// A condition is false while all logs end before this index.
fn least_index(condition: &Condition) -> u64 {
    if let Condition::Held { index, on: 1.., .. }
    | Condition::Compacted { index, on: 1.. }
    | Condition::Committed { index, on: 1.. }
    | Condition::Applied { index, on: 1.. } = condition
    {
        index.0
    } else if let Condition::All(parts) = condition {
        parts.iter().map(least_index).max().unwrap_or(0)
    } else {
        0
    }
}

/// Whether a condition takes long to check, so that it is only checked at its deadline.
fn is_costly(condition: &Condition) -> bool {
    matches!(condition, Condition::Linearizable(_)) || parts_of(condition).iter().any(is_costly)
}

/// The conditions that `all`, `any` or `not` combines.
fn parts_of(condition: &Condition) -> &[Condition] {
    if let Condition::All(parts) | Condition::Any(parts) = condition {
        parts
    } else if let Condition::Not(part) = condition {
        std::slice::from_ref(part)
    } else {
        &[]
    }
}

#[cfg(test)]
mod tests;
