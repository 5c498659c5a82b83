//! A person's actions as data, so that the page can save a run and open it again.

use crate::convert::{number, to_js};
use crate::session::Session;
use crate::session::argument::{Number, Text, saturated};
use kvraft_engine::types::Tick;
use kvraft_sim::session::{Branch, BranchId, Planned};
use kvraft_sim::sim::Outcome;
use serde::Serialize;
use tsify::{Ts, Tsify};
use wasm_bindgen::prelude::*;

/// An action and its place, as `Session.plan` takes them.
#[derive(Debug, Serialize, Tsify)]
pub struct PlannedView {
    /// Its tick.
    pub at: f64,
    /// How many of the things due at that tick happen before it; none if all of them do.
    #[tsify(optional)]
    pub after: Option<f64>,
    /// The number of actions before it, with those of the scenario.
    pub position: f64,
    /// The line of the action language.
    pub line: String,
}

/// The actions of a branch that are not the scenario's.
#[derive(Debug, Serialize, Tsify)]
pub struct PlanView {
    /// The number of actions that the branch shares with its origin, with those of the scenario.
    pub shared: f64,
    /// See `Session.planned_end`.
    #[tsify(optional)]
    pub until: Option<f64>,
    /// The actions from the start of the run on, done or planned.
    pub steps: Vec<PlannedView>,
}

#[wasm_bindgen]
impl Session {
    /// Adds an action of a person at the end of this branch. It is done at the end of `tick`, or
    /// `after` so many of the things due at that tick. `position` is the number of actions before
    /// it. If it `branches`, it starts a new branch at its place instead.
    pub fn plan(
        &mut self,
        tick: &Number,
        position: &Number,
        line: &Text,
        branches: bool,
        after: Option<Number>,
    ) -> Result<(), JsValue> {
        let action = Planned {
            tick: Tick(tick.position("tick")?),
            after: after.map(|after| after.position("after")).transpose()?,
            position: saturated(position.position("position")?),
            line: line.read("line")?,
        };
        if branches {
            self.core.plan_branch(action);
        } else {
            self.core.plan(action);
        }
        Ok(())
    }

    /// Says up to which tick this branch has been recorded.
    pub fn plan_end(&mut self, tick: &Number) -> Result<(), JsValue> {
        self.core.plan_end(Tick(tick.position("tick")?));
        Ok(())
    }

    /// That tick; none if this branch has been seen so far.
    pub fn planned_end(&self) -> Option<f64> {
        self.current().planned_end().map(|tick| number(tick.0))
    }

    /// What `plan` and `plan_end` need to give a branch again. `is_own_part` leaves out the steps that
    /// it shares with its origin.
    pub fn plan_of(
        &self,
        branch: &Number,
        is_own_part: Option<bool>,
    ) -> Result<Ts<PlanView>, JsValue> {
        let id = BranchId(branch.whole("branch")?);
        let branch = self.core.branches().get(id.0 as usize);
        let shared = branch.and_then(Branch::origin).map_or(0, |(_, place)| place.actions());
        let first = if is_own_part == Some(true) { shared } else { 0 };
        let mut steps = Vec::new();
        for Planned { tick, after, position, line } in self.core.own_actions_from(id, first) {
            let (at, position) = (number(tick.0), number(position as u64));
            steps.push(PlannedView { at, after: after.map(number), position, line });
        }
        let until = branch.and_then(Branch::planned_end).map(|tick| number(tick.0));
        to_js(&PlanView { shared: number(shared as u64), until, steps })
    }

    /// Whether this branch has an action of a person, before or after the current moment.
    pub fn has_own_actions(&self) -> bool {
        self.current().has_own_actions()
    }

    /// The tick of a person's latest action up to the current moment.
    pub fn acted_at(&self) -> Option<f64> {
        self.core.recording().rfind(|one| one.is_own()).map(|one| number(one.tick.0))
    }

    /// The client and the number of a person's latest call, as far as this branch has been seen.
    /// Empty if there is none.
    pub fn own_call(&self) -> Vec<f64> {
        for one in self.current().recording().rev() {
            if let (true, Outcome::Submitted(client, call)) = (one.is_own(), one.outcome()) {
                return vec![client.0.into(), number(call.0)];
            }
        }
        Vec::new()
    }

    /// Moves forward until this number of actions has been done, but not beyond `tick`.
    pub fn advance_to_action(&mut self, count: &Number, tick: &Number) -> Result<(), JsValue> {
        let (count, tick) = (saturated(count.position("count")?), Tick(tick.position("tick")?));
        self.core.advance_to_action(count, tick);
        Ok(())
    }

    /// Whether something is still due at the current tick, as after `step`.
    pub fn is_within_tick(&self) -> bool {
        self.core.is_within_tick()
    }

    /// A second session with the same branches, at the same moment.
    #[must_use]
    pub fn copy(&self) -> Self {
        Self { core: self.core.clone() }
    }
}
