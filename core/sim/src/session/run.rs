//! A run with everything that determines how it continues. Repeating its recorded actions leads
//! through the same states.

use super::record::{Happened, LineError, Recorded};
use crate::check::Checker;
use crate::console;
use crate::scenario::{Scene, Script, Source};
use crate::sim::{Action, ActionError, Event, Outcome, World};
use kvraft_engine::meter::Meter;
use kvraft_engine::sentence::{Fact, Sentence};
use kvraft_engine::tape::Tape;
use kvraft_engine::types::Tick;
use std::collections::VecDeque;

/// A place in a run. Later places are greater.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Place {
    /// How many scheduled things have happened.
    pub(super) taken: u64,
    /// How many actions have been done.
    pub(super) done: usize,
    /// The tick.
    pub tick: Tick,
    /// How many events there have been.
    pub events: u64,
}

impl Place {
    /// How many actions have been done.
    pub fn actions(self) -> usize {
        self.done
    }

    /// After every place of any run.
    pub(super) const END: Self =
        Self { taken: u64::MAX, done: usize::MAX, tick: Tick(u64::MAX), events: u64::MAX };
}

/// A world with its judges and the script it follows.
#[derive(Clone, Debug)]
pub(super) struct Run {
    pub world: World,
    pub checker: Checker,
    pub script: Option<Script>,
    /// How many of the recorded actions have been done.
    done: usize,
    /// How many scheduled things have happened in total. `taken_at` has the latest tick and how
    /// many of them happened at that tick.
    taken: u64,
    taken_at: (Tick, u64),
    /// The events since the caller last took them.
    pub fresh: Vec<Event>,
    /// Actions of the script that are not in a recording yet.
    pub scripted: Vec<Recorded>,
    /// The value of `taken` when the last round of `compact auto` ended.
    shrunk_at: u64,
}

/// Where a series of routine steps ends.
#[derive(Clone, Copy)]
pub(super) struct Limits {
    /// Nothing that is due at this tick or later is executed.
    pub before: Tick,
    /// The number of events in the run.
    pub events: u64,
    /// The world's backlog.
    pub backlog: u64,
}

/// What comes next in a run.
enum Next {
    /// The next recorded action.
    Action,
    /// The next action of the script.
    Script,
    /// The next thing that is due in the world.
    World,
    /// Nothing until the end.
    Nothing,
}

impl Run {
    pub fn new(world: World, script: Option<Script>) -> Self {
        Self {
            checker: Checker::of(&world),
            world,
            script,
            done: 0,
            taken: 0,
            taken_at: (Tick(0), 0),
            fresh: Vec::new(),
            scripted: Vec::new(),
            shrunk_at: u64::MAX,
        }
    }

    pub fn place(&self) -> Place {
        let (tick, events) = (self.world.now(), self.world.counts().events);
        Place { taken: self.taken, done: self.done, tick, events }
    }

    /// Counts its memory, see [`World::measure`].
    pub fn measure(&self, meter: &mut Meter) {
        meter.add(size_of::<Self>());
        self.world.measure(meter);
        self.checker.measure(meter);
        if let Some(script) = &self.script {
            script.measure(meter);
        }
    }

    /// The first tick at which something from the recording or the script may come. Before it, only
    /// the world itself acts.
    pub fn undisturbed_until(&self, recording: &Tape<Recorded>) -> Tick {
        let recorded = recording.get(self.done).map_or(Tick(u64::MAX), |next| next.tick);
        let scripted = self.script.as_ref().and_then(Script::due);
        recorded.min(scripted.map_or(Tick(u64::MAX), |(tick, _)| tick))
    }

    /// Executes the next thing that is due up to `end`, in the world, the recording or the script.
    /// Returns false if there is none.
    pub fn take_next(&mut self, recording: &Tape<Recorded>, end: Tick) -> bool {
        match self.next(recording, end) {
            Next::World => self.step_world(),
            Next::Action => {
                let Recorded { tick, action, .. } = &recording[self.done];
                self.world.pass_time_until(*tick);
                // This cannot fail: it was possible when it was recorded, and the state is the
                // same.
                let _ = self.do_action(action);
            }
            Next::Script => self.follow_script(),
            Next::Nothing => return false,
        }
        true
    }

    /// Whether a place within a tick is reached: after `after` of the things due at it, or after
    /// all of them.
    pub fn is_at(&self, tick: Tick, after: Option<u64>) -> bool {
        let due = self.world.next_due();
        match after {
            // The place is in the middle of its tick.
            Some(count) => due.is_none_or(|due| due >= tick) && self.taken_at(tick) >= count,
            None => due.is_none_or(|due| due > tick),
        }
    }

    fn next(&self, recording: &Tape<Recorded>, end: Tick) -> Next {
        let due = self.world.next_due();
        let is_next = |tick: Tick, after: Option<u64>| self.is_at(tick, after);
        let recorded = recording.get(self.done).filter(|next| !next.is_scripted());
        let recorded = recorded.filter(|next| next.tick <= end);
        let scripted = self.script.as_ref().and_then(Script::due);
        let scripted = scripted.filter(|(tick, _)| *tick <= end);
        let first = scripted.is_none_or(|(tick, _)| recorded.is_some_and(|next| next.tick <= tick));
        if let Some(next) = recorded.filter(|next| first && is_next(next.tick, next.after)) {
            debug_assert!(next.tick >= self.world.now(), "its place was not missed");
            return Next::Action;
        }
        // If fewer things are due at a tick than a step waits for, its place is after all of them.
        let is_over = |tick: Tick| due.is_none_or(|due| due > tick);
        if scripted.is_some_and(|(tick, after)| is_next(tick, after) || is_over(tick)) {
            return Next::Script;
        }
        if due.is_some_and(|due| due <= end) { Next::World } else { Next::Nothing }
    }

    /// Executes the next thing that is due in the world.
    pub fn step_world(&mut self) {
        if let Some(due) = self.world.next_due() {
            self.taken += 1;
            self.taken_at = (due, self.taken_at(due) + 1);
            self.world.step();
            self.judge_events();
            if self.world.has_round_ended() {
                self.shrink();
            }
        }
    }

    /// Executes the next thing that is due in the world, and further ones until a limit is reached
    /// or a step is more than routine. The events of the last step go to `fresh`; the earlier ones
    /// go to `latest`, which keeps at most `kept`. No script may be watching. `observe` sees the
    /// world after each step, and ends the series by returning false.
    #[inline(never)]
    pub fn step_routine(
        &mut self,
        limits: Limits,
        latest: &mut VecDeque<Happened>,
        kept: usize,
        mut observe: impl FnMut(&World) -> bool,
    ) {
        let violations = self.checker.report().violations().len();
        loop {
            self.world.step();
            let tick = self.world.now();
            self.taken += 1;
            self.taken_at = (tick, self.taken_at(tick) + 1);
            self.checker.observe(&self.world, self.world.events());
            let goes_on = observe(&self.world)
                && self.world.is_routine()
                && self.checker.report().violations().len() == violations
                && self.world.counts().events < limits.events
                && self.world.backlog() < limits.backlog
                && self.world.next_due().is_some_and(|due| due.0 < limits.before.0);
            if !goes_on {
                break;
            }
            if kept > 0 {
                self.world.drain_events(|event| {
                    if latest.len() >= kept {
                        latest.pop_front();
                    }
                    latest.push_back(Happened { tick, event });
                });
            } else {
                self.world.clear_events();
            }
        }
        debug_assert!(self.fresh.is_empty(), "the session has taken the earlier events");
        self.fresh = self.world.take_events();
        if self.world.has_round_ended() {
            self.shrink();
        }
    }

    #[cold]
    fn shrink(&mut self) {
        self.checker.forget(&self.world);
        if self.world.end_round() {
            let stays = self.checker.calls_to_keep(&self.world);
            self.world.shorten_history(&stays);
        }
        self.shrunk_at = self.taken;
    }

    /// Whether the last step ended a round of `compact auto`, so that a clone is at its smallest.
    pub fn has_just_shrunk(&self) -> bool {
        self.shrunk_at == self.taken
    }

    /// Does an action now. It counts as the next recorded one.
    pub fn do_action(&mut self, action: &Action) -> Result<Outcome, ActionError> {
        let outcome = self.world.act(action);
        self.done += usize::from(outcome.is_ok());
        self.judge_events();
        outcome
    }

    /// Does an action of a person now, and returns it for the recording.
    pub fn do_own(&mut self, action: Action) -> Result<Recorded, ActionError> {
        let (tick, after) = (self.world.now(), self.place_in_tick());
        let outcome = self.do_action(&action)?;
        Ok(Recorded { tick, after, action, outcome, scripted: false, automatic: false })
    }

    /// The place within the current tick: how many things have happened at it, or none if all have.
    pub fn place_in_tick(&self) -> Option<u64> {
        let now = self.world.now();
        let more = self.world.next_due().is_some_and(|due| due <= now);
        more.then(|| self.taken_at(now))
    }

    fn taken_at(&self, tick: Tick) -> u64 {
        if self.taken_at.0 == tick { self.taken_at.1 } else { 0 }
    }

    /// Shows the new events to the judges, and lets the script react to them.
    pub fn judge_events(&mut self) {
        let seen = self.fresh.len();
        if seen == 0 {
            self.fresh = self.world.take_events();
        } else {
            let mut events = self.world.take_events();
            self.fresh.append(&mut events);
            self.world.recycle(events);
        }
        self.checker.observe(&self.world, &self.fresh[seen..]);
        if self.script.is_some() && self.fresh.len() > seen {
            self.answer(seen);
        }
    }

    /// Lets the script react to the events from position `seen` on, and to those that its own
    /// reactions cause.
    fn answer(&mut self, mut seen: usize) {
        loop {
            let Some(script) = &mut self.script else { return };
            let scene = Scene {
                world: &self.world,
                report: self.checker.report(),
                events: &self.fresh[seen..],
            };
            let Some(source) = script.react(scene) else { return };
            seen = self.fresh.len();
            self.run_lines(source);
        }
    }

    /// Executes what the script plans for its next tick.
    fn follow_script(&mut self) {
        let Some(script) = &mut self.script else { return };
        if let Some((tick, _)) = script.due() {
            self.world.pass_time_until(tick);
        }
        let scene = Scene { world: &self.world, report: self.checker.report(), events: &[] };
        if let Some(source) = script.settle(scene) {
            let seen = self.fresh.len();
            self.run_lines(source);
            self.answer(seen);
        }
    }

    fn run_lines(&mut self, source: Source) {
        let Some(script) = &self.script else { return };
        let scenario = script.scenario().clone();
        for (at, line) in scenario.lines(source).iter().enumerate() {
            let leader = self.world.leader();
            let place = self.place_in_tick();
            let done = console::parse(line, leader)
                .map_err(LineError::Parse)
                .and_then(|action| Ok((self.world.act(&action)?, action)));
            let mut events = self.world.take_events();
            self.checker.observe(&self.world, &events);
            self.fresh.append(&mut events);
            self.world.recycle(events);
            match done {
                Ok((outcome, action)) => {
                    self.done += 1;
                    let tick = self.world.now();
                    let (after, scripted, automatic) = (place, true, false);
                    self.scripted.push(Recorded {
                        tick,
                        after,
                        action,
                        outcome,
                        scripted,
                        automatic,
                    });
                }
                Err(error) => {
                    let tick = self.world.now();
                    if let Some(script) = &mut self.script {
                        script.trouble(tick, source, at, error.code(), reason_for(line, &error));
                    }
                }
            }
        }
    }
}

/// Why a line of a scenario is left out. The id of a message depends on the whole run before it, and a
/// file does not say which release has saved it.
pub(super) fn reason_for(line: &str, error: &LineError) -> Sentence {
    let LineError::Action(
        ActionError::NotOnItsWay(message) | ActionError::NoSuchMessage { message, .. },
    ) = error
    else {
        return error.sentence();
    };
    let template = "{message} is not on its way, so `{step}` is left out and the rest plays. \
                    The engine or the file may have changed since the file was saved.";
    Sentence::new(template, vec![("message", Fact::name(message)), ("step", Fact::name(&line))])
}
