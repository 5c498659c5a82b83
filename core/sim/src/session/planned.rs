//! Actions that a branch has before it has been simulated that far, as in a run from a link.
//!
//! They are the person's own, and no script: each is recorded when its place comes, and another
//! action before that place starts a branch without it.

use super::record::{Planned, Recorded};
use super::run::{Place, reason_for};
use super::{BranchId, Session};
use crate::scenario::{Script, Trouble};
use crate::sim::Action;
use kvraft_engine::types::Tick;
use std::sync::Arc;

impl Session {
    /// Adds an action at the end of this branch. A place that the branch has passed means its end.
    pub fn plan(&mut self, mut action: Planned) {
        let branch = &mut self.branches[self.current.position()];
        let earliest = branch.planned.back().map_or(branch.end.tick, |last| last.tick);
        if action.tick < earliest {
            (action.tick, action.after) = (earliest, None);
        }
        branch.planned_end = branch.planned_end.max(action.tick);
        branch.planned.push_back(action);
    }

    /// Says that the recording of this branch lasts until `end`. It contains every `compact auto`
    /// up to there, so the session adds none.
    pub fn plan_end(&mut self, end: Tick) {
        let branch = &mut self.branches[self.current.position()];
        branch.planned_end = branch.planned_end.max(end);
    }

    /// Starts a branch at the place of `first`, and plans that action in it.
    pub fn plan_branch(&mut self, first: Planned) {
        self.keep_keyframe_if_due();
        if first.tick <= self.world().now() {
            self.go_back(|place| place.tick < first.tick || place == Place::default());
        }
        while !self.has_reached(&first) && self.proceed(first.tick) {}
        self.run.world.pass_time_until(first.tick);
        self.reached();
        self.begin_branch(self.run.place());
        self.reached();
        self.plan(first);
    }

    /// The actions of a branch that are not the scenario's, also those that are only planned.
    pub fn own_actions(&self, branch: BranchId) -> Vec<Planned> {
        self.own_actions_from(branch, 0)
    }

    /// The same from a position on.
    pub fn own_actions_from(&self, branch: BranchId, first: usize) -> Vec<Planned> {
        let Some(branch) = self.branches.get(branch.position()) else { return Vec::new() };
        let mut actions = Vec::new();
        for (position, one) in (first..).zip(branch.recording.range(first..usize::MAX)) {
            if !one.scripted {
                let Recorded { tick, after, .. } = *one;
                actions.push(Planned { tick, after, position, line: one.action.to_string() });
            }
        }
        for planned in &branch.planned {
            actions.push(planned.clone());
        }
        actions
    }

    /// Whether something is still due at the present tick.
    pub fn is_within_tick(&self) -> bool {
        self.next_stop() <= self.world().now()
    }

    /// Whether the next thing in the run would come after the place of an action.
    fn has_reached(&self, action: &Planned) -> bool {
        let is_over = self.world().next_due().is_none_or(|due| action.tick < due);
        let has_all_before = action.position <= self.run.place().done;
        let step = self.run.script.as_ref().and_then(Script::due).map(|(tick, _)| tick);
        let recorded = self.branch().recording.get(self.run.place().done).map(|next| next.tick);
        let comes_later = |tick: Tick| action.tick < tick || action.tick == tick && has_all_before;
        (is_over || self.run.is_at(action.tick, action.after))
            && step.is_none_or(comes_later)
            && recorded.is_none_or(comes_later)
            && self
                .branch()
                .planned
                .front()
                .is_none_or(|next| comes_later(next.tick) || next == action)
    }

    /// Does the next planned action if its place has come, at `end` at the latest.
    #[cold]
    pub(super) fn take_planned(&mut self, end: Tick) -> bool {
        let branch = self.branch();
        let is_due = |next: &Planned| next.tick <= end && self.has_reached(next);
        if self.run.place().done < branch.recording.len()
            || !branch.planned.front().is_some_and(is_due)
        {
            return false;
        }
        let at = self.current.position();
        let Some(Planned { tick, position, line, .. }) = self.branches[at].planned.pop_front()
        else {
            return false;
        };
        self.run.world.pass_time_until(tick);
        let done = self.parsed(&line).and_then(|action| {
            let automatic = action == Action::CompactAuto;
            Ok(Recorded { automatic, ..self.run.do_own(action)? })
        });
        match done {
            Ok(recorded) => {
                let growth = self.growth_by(&recorded.action);
                self.branches[at].recording.push(recorded);
                self.count_growth(growth);
            }
            Err(error) => self.branches[at].left_out.push(Trouble {
                tick,
                place: format!("steps[{position}].do[0]"),
                code: error.code(),
                reason: Arc::new(reason_for(&line, &error)),
            }),
        }
        true
    }
}
