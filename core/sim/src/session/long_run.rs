//! Runs that last for days: when a session does `compact auto` by itself, and which calls a view
//! shows then.

use super::{BranchId, Happened, Session};
use crate::sim::{Action, Event, Operation};
use kvraft_engine::tape::Tape;
use kvraft_engine::types::Tick;

/// The number of latest calls that a [`CallWindow`] keeps when it is full.
const WINDOW: usize = 4096;

impl Session {
    /// Lets the session do [`Action::CompactAuto`] once this many calls and messages for paused
    /// servers have piled up. It is recorded like any action, so links replay it. It never happens
    /// in the past, or before the end of a scenario or of planned actions.
    pub fn compact_after(&mut self, count: u64) {
        self.backlog_max = count.max(1);
    }

    /// Whether this branch contains `compact auto`, before or after the current moment.
    pub fn compacts(&self) -> bool {
        let mut later = self.branch().recording.range(self.run.place().done..usize::MAX);
        self.world().compacts() || later.any(|one| matches!(one.action, Action::CompactAuto))
    }

    #[cold]
    pub(super) fn start_compacting(&mut self) {
        let is_scripted = self.run.script.as_ref().is_some_and(|script| match self.origin.until {
            Some(until) => self.world().now() <= until,
            None => script.next_step().is_some() || script.due().is_some(),
        });
        if !is_scripted
            && self.branch().planned_end < self.world().now()
            && self.branch().end < self.run.place()
            && self.act(Action::CompactAuto).is_ok()
            && let Some(recorded) =
                self.branches[self.current.position()].recording.get_mut(self.run.place().done - 1)
        {
            recorded.automatic = true;
        }
    }
}

/// Some thousand calls around the current moment of a session, with the older ones that explain
/// them. A world under `compact auto` keeps far fewer, because each keyframe has a copy.
#[derive(Clone, Debug, Default)]
pub struct CallWindow {
    calls: Tape<Operation>,
    /// The branch and the number of its events that have been read.
    seen: Option<(BranchId, u64)>,
    /// No call after this tick is missing.
    whole_from: Tick,
    /// The length at which `calls` is shortened.
    full: usize,
}

impl CallWindow {
    /// The calls, in the order in which they were made.
    pub fn calls(&self) -> &Tape<Operation> {
        &self.calls
    }

    /// Reads up to the session's current moment. Returns false if the calls read before no longer
    /// have their positions.
    pub fn follow(&mut self, session: &Session) -> bool {
        let (branch, now) = (session.current, session.event_count());
        let world = session.world();
        let seen = self.seen.filter(|seen| seen.0 == branch).map(|seen| seen.1);
        if seen.is_some_and(|seen| now <= seen) && self.whole_from <= world.now() {
            return true;
        }
        self.seen = Some((branch, now));
        let whole = if let Some(seen) = seen.filter(|seen| (session.first_kept..now).contains(seen))
        {
            session.events_since(seen).for_each(|(_, one)| note(&mut self.calls, one));
            if self.calls.len() < self.full {
                return true;
            }
            self.calls.retain_marked(&session.run.checker.needed_calls(&self.calls, WINDOW));
            WINDOW
        } else {
            self.calls = world.history().clone();
            if world.calls_removed() == 0 { usize::MAX } else { world.calls_kept() }
        };
        let first = self.calls.len().checked_sub(whole).and_then(|at| self.calls.get(at));
        self.whole_from = first.map_or(Tick(0), |one| one.call);
        self.full = 2 * self.calls.len().max(WINDOW);
        false
    }
}

fn note(calls: &mut Tape<Operation>, Happened { tick, event }: &Happened) {
    if let Event::Called { client, number, ref command } = *event {
        let (command, call) = (command.clone(), *tick);
        calls.push(Operation { client, number, command, call, returned: None, answer: None });
    } else if let Event::Returned { client, answer, .. } = event {
        let at = calls.iter().rposition(|one| one.client == *client);
        if let Some(call) = at.and_then(|at| calls.get_mut(at)) {
            (call.returned, call.answer) = (Some(*tick), answer.clone());
        }
    }
}

#[cfg(test)]
mod tests;
