//! What became of a test on this crate's servers.

use super::failure::Failure;
use crate::check::Violation;
use crate::scenario::{Scenario, Step};
use crate::sim::{Action, Setup};
use kvraft_engine::types::{ClientId, RequestNumber, Tick};

/// A run of a test. The test's own checks are kept apart from those of our checkers.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Outcome {
    /// Why the test has failed; none if it has passed.
    pub complaint: Option<Complaint>,
    /// The first violation that a checker has seen. The test cannot see it.
    pub violation: Option<Violation>,
    /// Whether the clients' history is known to be linearizable. It is not if the test has no clients
    /// or has failed, or if the search has run out of steps. As in the course, that fails no test.
    pub is_linearizable: bool,
    /// The cost of each stage that has begun. `OnePartition4B` has a preparation and three stages.
    pub stages: Vec<Cost>,
    /// The number of elections started.
    pub elections: u64,
    /// The number of checks that the checkers made.
    pub checks: u64,
    /// The tick at which the run has ended.
    pub end: Tick,
    /// The number of its events.
    pub events: u64,
    /// Its trace hash at the end of that tick.
    pub hash: u64,
    pub(super) setup: Setup,
    pub(super) actions: Vec<Done>,
}

/// What the tester says about a failed test.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Complaint {
    /// The reason.
    pub failure: Failure,
    /// The call that it is about, if any.
    pub call: Option<(ClientId, RequestNumber)>,
    /// When that call returned, or else began. Without a call: the end of the run.
    pub tick: Tick,
}

/// The figures of a test that has passed in the simulation.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Passed {
    /// The cost of each stage. `OnePartition4B` has a preparation and three stages; all others have one.
    pub stages: Vec<Cost>,
    /// The number of elections started.
    pub elections: u64,
    /// The number of checks that the checkers made.
    pub checks: u64,
}

/// The cost of a stage of a test.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Cost {
    /// The virtual time in ms.
    pub virtual_ms: u64,
    /// The number of requests between servers and from clients, counted as in the course.
    pub rpcs: u64,
    /// The number of calls that clients made.
    pub ops: u64,
}

/// An action of the tester, with its place as in a [`Step`].
#[derive(Clone, Debug)]
pub(super) struct Done {
    pub tick: Tick,
    pub after: Option<u64>,
    pub action: Action,
}

impl Outcome {
    /// The run as a scenario, which has the same hash at its end.
    pub fn scenario(&self) -> Scenario {
        let steps = self.actions.iter().map(|Done { tick, after, action }| Step {
            lines: vec![action.to_string()],
            ..Step::at(*tick, *after)
        });
        let mut joined: Vec<Step> = Vec::new();
        for step in steps {
            match joined.last_mut() {
                Some(last) if last.trigger == step.trigger && is_within_tick(last) => {
                    last.lines.extend(step.lines);
                }
                _ => joined.push(step),
            }
        }
        let setup = self.setup.clone();
        Scenario { setup, steps: joined, until: Some(self.end), ..Scenario::default() }
    }
}

/// Between two actions at the end of a tick, the world may have done what the first has caused.
fn is_within_tick(step: &Step) -> bool {
    matches!(step.trigger, crate::scenario::Trigger::At { after: Some(_), .. })
}
