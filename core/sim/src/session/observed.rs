//! A run that somebody besides the judges watches step by step, and may interrupt.

use super::Session;
use super::run::Limits;
use crate::sim::World;
use kvraft_engine::types::Tick;

impl Session {
    /// Lets time pass until `end`, and shows the world with the events of each step to `observe`.
    /// Stops after a step for which that returns false. The session must have no scenario, and must
    /// not be in its past.
    pub(crate) fn advance_observed(&mut self, end: Tick, mut observe: impl FnMut(&World) -> bool) {
        if self.event_count() >= self.next_keyframe {
            self.keep_keyframe();
        }
        let limits = Limits { before: end.plus(1), events: u64::MAX, backlog: u64::MAX };
        let mut goes_on = true;
        while goes_on && self.world().next_due().is_some_and(|due| due <= end) {
            self.run.step_routine(limits, &mut self.events, self.events_kept, |world| {
                goes_on = observe(world);
                goes_on
            });
            self.take_note();
        }
        if goes_on {
            self.run.world.pass_time_until(end);
        }
        self.reached();
    }

    /// The same up to a place within the tick `end`: after `after` of the things that are due at it, or
    /// after all of them.
    pub(crate) fn advance_observed_to(
        &mut self,
        end: Tick,
        after: Option<u64>,
        mut observe: impl FnMut(&World) -> bool,
    ) {
        let mut goes_on = true;
        while goes_on
            && !self.run.is_at(end, after)
            && let Some(due) = self.world().next_due().filter(|&due| due <= end)
        {
            self.advance_observed(due, |world| {
                goes_on = observe(world);
                goes_on && due < end
            });
        }
        if goes_on && self.world().now() < end {
            self.run.world.pass_time_until(end);
            self.reached();
        }
    }
}
