//! Challenges: how a run begins, what the player may do, and what must be achieved.

use super::{Condition, Deadline, Expectation, Scenario, Step, Texts, Trigger};
use crate::sim::Action;
use std::sync::Arc;

/// A task for the player.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Challenge {
    /// The name in links.
    pub id: String,
    /// The title, in one line.
    pub title: Texts,
    /// The task, in a few sentences.
    pub caption: Texts,
    /// Where it comes from: `§5.4.2`, `Fig. 8`.
    pub source: String,
    /// The difficulty, from 1 to 3.
    pub level: u32,
    /// Hints, from a small one to nearly the whole solution.
    pub hints: Vec<Texts>,
    /// The verbs of the action language that the player may use. Empty: all of them.
    pub allow: Vec<&'static str>,
    /// Maximum number of actions. None: unlimited.
    pub moves: Option<u32>,
    /// What must become true, in this order.
    pub goals: Vec<Goal>,
    /// What must never become true.
    pub never: Vec<Goal>,
    /// How the run begins, and how long it may last.
    pub start: Scenario,
}

/// Something that must, or must never, become true.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Goal {
    /// The condition.
    pub that: Condition,
    /// The condition in words.
    pub say: Texts,
}

impl Challenge {
    /// The run as a scenario. The goals are its last steps, which do nothing but say that they are
    /// reached. What must never become true is an expectation.
    pub fn scenario(&self) -> Arc<Scenario> {
        let mut scenario = self.start.clone();
        scenario.id.clone_from(&self.id);
        scenario.title.clone_from(&self.title);
        scenario.caption.clone_from(&self.caption);
        scenario.source.clone_from(&self.source);
        scenario.steps.extend(self.goals.iter().map(|goal| Step {
            trigger: Trigger::When(goal.that.clone()),
            say: goal.say.clone(),
            ..Step::default()
        }));
        let never = self.never.iter().map(|goal| goal.that.clone());
        let never = never.map(|that| Expectation { that, deadline: Deadline::Never });
        scenario.expectations.extend(never);
        Arc::new(scenario)
    }

    /// Whether the player may use this action, apart from the number of actions.
    pub fn allows(&self, action: &Action) -> bool {
        self.allow.is_empty() || self.allow.contains(&verb_of(action).as_str())
    }
}

/// The verb of the line that an action prints as, without the client in front of it.
pub fn verb_of(action: &Action) -> String {
    action.verb().to_owned()
}
