//! Sessions: what pages, tools and tests use. A session is a world with its judges and a recording
//! of all actions. Every moment of the run can be visited again, and an action in the past starts
//! another branch beside the existing one.

mod record;

mod run;

mod timeline;

mod fates;
mod keyframes;

mod long_run;

mod memory;

mod past;

mod planned;

mod reader;

mod comparison;

#[cfg(feature = "json")]
mod labels;

mod life;

mod explain;

mod stations;

mod export;

mod observed;

pub use comparison::{Comparison, Difference};
pub use life::{EntryStage, Life, Moment, Story};
pub use long_run::CallWindow;
pub use reader::Reader;
pub use record::{Happened, LineError, Planned, Recorded};
pub use run::Place;
#[doc(hidden)]
pub use stations::Station;
pub use timeline::{Branch, BranchId, MARKS_MAX, Mark, MarkKind};

/// Deprecated: the earlier name of [`EntryStage`].
pub use life::EntryStage as Turn;

use crate::check::Report;
use crate::check::linearizability::Standing;
use crate::console;
use crate::scenario::{Condition, Scenario, Scene, Script, Told, Trouble, Verdict};
use crate::sim::{Action, ActionError, Event, Outcome, Setup, Workload, World};
use keyframes::Keyframes;
use kvraft_engine::tape::Iter;
use kvraft_engine::types::{ClientId, LogIndex, Term, Tick};
use run::{Limits, Run};
use std::collections::VecDeque;
use std::sync::Arc;

/// How many events a session remembers by default.
pub const EVENTS_KEPT: usize = 20_000;

/// How much memory a session may use by default to go back in time: 64 MiB.
pub const MEMORY: u64 = 64 << 20;

/// The default of [`Session::limit_memory`]: 512 MiB.
pub const MEMORY_MAX: u64 = 512 << 20;

/// Maximum ticks that [`Session::step`] waits for an event.
pub const STEP_PATIENCE: u64 = 60_000;

/// A run under observation.
#[derive(Clone, Debug)]
pub struct Session {
    /// The scenario that the run started from.
    origin: Arc<Scenario>,
    run: Run,
    branches: Vec<Branch>,
    current: BranchId,
    keyframes: Keyframes,
    /// The number of events at which the next keyframe is due.
    next_keyframe: u64,
    /// The latest events. `first_kept` is the position in the run of the first one.
    events: VecDeque<Happened>,
    first_kept: u64,
    events_kept: usize,
    /// The condition at which time stops, and whether it has become true.
    stop: Option<(Condition, bool)>,
    /// See [`Self::compact_after`].
    backlog_max: u64,
    /// See [`Self::limit_memory`].
    memory_max: u64,
    /// Whether the last measurement has exceeded `memory_max` even without keyframes.
    is_over_limit: bool,
    /// The number of events until the next measurement.
    measure_in: u64,
}

impl Session {
    /// A session at tick 0. The numbers in the setup must be in range, see [`World::new`].
    pub fn new(setup: Setup) -> Self {
        Self::start_with(Arc::new(Scenario { setup, ..Scenario::default() }), None)
    }

    /// A session that plays a scenario.
    pub fn play(scenario: Arc<Scenario>) -> Self {
        let script = Script::new(scenario.clone());
        Self::start_with(scenario, Some(script))
    }

    /// A session that plays a scenario only for its outcome. It remembers no events and can only go
    /// back to the start.
    pub(crate) fn play_unseen(scenario: Arc<Scenario>) -> Self {
        let mut session = Self::play(scenario);
        session.keep_events(0);
        session.keep_memory(0);
        session
    }

    fn start_with(origin: Arc<Scenario>, script: Option<Script>) -> Self {
        Self {
            run: Run::new(World::new(origin.setup.clone()), script),
            origin,
            branches: vec![Branch::new(None)],
            current: BranchId(0),
            keyframes: Keyframes::new(MEMORY),
            next_keyframe: 0,
            events: VecDeque::new(),
            first_kept: 0,
            events_kept: EVENTS_KEPT,
            stop: None,
            backlog_max: u64::MAX,
            memory_max: MEMORY_MAX,
            is_over_limit: false,
            measure_in: 0,
        }
    }

    /// Makes [`Self::advance`] stop as soon as a condition is true. Time then stands still until
    /// this is called again. None: time does not stop.
    pub fn stop_when(&mut self, condition: Option<Condition>) {
        self.stop = condition.map(|condition| {
            let holds = self.holds(&condition);
            (condition, holds)
        });
    }

    /// Whether time stands still, because the condition of [`Self::stop_when`] has become true, or
    /// because the session [is full](Self::is_full).
    pub fn has_stopped(&self) -> bool {
        matches!(self.stop, Some((_, true))) || self.is_full()
    }

    /// Whether a condition is true now. Conditions on single events are false, because their moment
    /// is over.
    pub fn holds(&self, condition: &Condition) -> bool {
        let (world, report) = (self.world(), self.report());
        condition.holds(Scene { world, report, events: &[] })
    }

    /// Remembers only the last `count` events from now on. The judges and the trace hash still see
    /// all of them.
    pub fn keep_events(&mut self, count: usize) {
        self.events_kept = count;
        self.forget_events();
    }

    /// Sets after how many events the first keyframes are kept; 32,768 by default. With fewer
    /// events, going back is faster and going forward slower.
    pub fn keep_moments(&mut self, events: u64) {
        self.keyframes.set_gap(events.max(1));
        self.next_keyframe = self.next_keyframe.min(self.keyframes.next_after(self.event_count()));
    }

    /// Lets at most `ticks` pass, and stops after `events` events (plus the rest of the last step).
    /// Returns how many ticks have passed; everything due in them has happened. In the past, the
    /// recorded actions are repeated.
    pub fn advance(&mut self, ticks: u64, events: u64) -> u64 {
        // Before time passes, so that the start of the run is a keyframe.
        self.keep_keyframe_if_due();
        let start = self.world().now();
        let end = start.plus(ticks);
        let most = self.event_count().saturating_add(events);
        loop {
            if self.has_stopped() {
                self.reached();
                return self.world().now().since(start);
            }
            let next = self.next_stop();
            if next > end {
                break;
            }
            if self.event_count() >= most && next > self.world().now() {
                self.reached();
                return self.world().now().since(start);
            }
            // Time also passes when no further events are scheduled.
            if !self.proceed_until(end, most) {
                break;
            }
        }
        self.run.world.pass_time_until(end);
        self.reached();
        ticks
    }

    /// Executes the next step: one thing that is due, with everything that follows from it
    /// immediately. Returns false if no event happens within [`STEP_PATIENCE`] ticks, as in a
    /// cluster of one idle server.
    pub fn step(&mut self) -> bool {
        let before = self.event_count();
        let end = self.world().now().plus(STEP_PATIENCE);
        while !self.is_full() && self.proceed(end) {
            if self.event_count() > before {
                self.reached();
                return true;
            }
        }
        self.reached();
        false
    }

    /// The tick of the next thing that is due in the world, the recording or the script.
    fn next_stop(&self) -> Tick {
        let due = self.world().next_due().unwrap_or(Tick(u64::MAX));
        due.min(self.run.undisturbed_until(&self.branch().recording))
            .min(self.branch().next_planned())
    }

    /// Executes one thing that is due up to `end`, and records its events.
    fn proceed(&mut self, end: Tick) -> bool {
        self.proceed_until(end, 0)
    }

    /// The same. While the steps are routine, it may continue until the run has `events` events.
    fn proceed_until(&mut self, end: Tick, events: u64) -> bool {
        if self.event_count() >= self.next_keyframe || self.run.has_just_shrunk() {
            self.keep_keyframe();
        }
        let (due, planned) = (self.run.world.next_due(), self.branch().next_planned());
        let before =
            self.run.undisturbed_until(&self.branch().recording).min(planned).min(end.plus(1));
        if due.is_some_and(|due| due < before) {
            if self.stop.is_some() || self.run.script.as_ref().is_some_and(Script::is_watching) {
                self.run.step_world();
            } else {
                let limits = Limits {
                    before,
                    events: events.min(self.next_keyframe),
                    backlog: self.backlog_max,
                };
                self.run.step_routine(limits, &mut self.events, self.events_kept, |_| true);
            }
        } else if (end < planned || !self.take_planned(end))
            && !self.run.take_next(&self.branches[self.current.position()].recording, end)
        {
            return false;
        }
        self.take_note();
        if self.world().backlog() >= self.backlog_max {
            self.start_compacting();
        }
        true
    }

    /// Gives a client a workload. This is part of the setup, so do it at tick 0. It is not
    /// recorded, and the session can no longer go back to before this moment.
    pub fn set_workload(&mut self, client: ClientId, workload: Workload) {
        self.run.world.set_workload(client, workload);
        self.forget_the_past();
    }

    fn forget_the_past(&mut self) {
        self.keyframes.clear();
        self.next_keyframe = self.event_count();
    }

    /// Does something now, and records it. In the past, or before a planned action, this starts
    /// another branch.
    pub fn act(&mut self, action: Action) -> Result<Outcome, ActionError> {
        self.act_observed(action, &mut |_, _| {})
    }

    /// The same, and shows the events of the action to `observe`.
    pub(crate) fn act_observed(
        &mut self,
        action: Action,
        observe: &mut dyn FnMut(&World, &[Event]),
    ) -> Result<Outcome, ActionError> {
        self.keep_keyframe_if_due();
        // Also shortly before the end of a full session, because a new branch needs memory.
        if self.is_over_limit {
            return Err(self.memory_error());
        }
        let (before, growth) = (self.run.place(), self.growth_by(&action));
        let recorded = self.run.do_own(action)?;
        let outcome = recorded.outcome;
        observe(&self.run.world, &self.run.fresh);
        if before < self.branch().end || !self.branch().planned.is_empty() {
            self.begin_branch(before);
        }
        let branch = &mut self.branches[self.current.position()];
        branch.planned_end = Tick(0);
        branch.recording.push(recorded);
        self.take_note();
        self.reached();
        self.count_growth(growth);
        Ok(outcome)
    }

    /// Executes a line of the [action language](crate::console). Also returns the action that it
    /// meant.
    pub fn run_line(&mut self, line: &str) -> Result<(Action, Outcome), LineError> {
        let action = self.parsed(line)?;
        let outcome = self.act(action.clone())?;
        Ok((action, outcome))
    }

    fn parsed(&self, line: &str) -> Result<Action, LineError> {
        console::parse(line, self.world().leader()).map_err(LineError::Parse)
    }

    /// The world at this moment.
    pub fn world(&self) -> &World {
        &self.run.world
    }

    /// The term of the entry that was first committed at `index`, even if no server knows it now.
    #[doc(hidden)]
    pub fn committed_term(&self, index: LogIndex) -> Option<Term> {
        self.run.checker.committed_term(index)
    }

    /// Whether an entry of a log that differs from [`Self::committed_term`] was committed too.
    #[doc(hidden)]
    pub fn is_committed_rival(&self, index: LogIndex, term: Term) -> bool {
        self.run.checker.is_committed_rival(index, term)
    }

    /// What the judges have found.
    pub fn report(&self) -> &Report {
        self.run.checker.report()
    }

    /// Whether the clients' history is linearizable so far.
    pub fn linearizability(&self) -> Standing {
        self.run.checker.linearizability()
    }

    /// All actions up to this moment. Together with the setup they determine the run.
    pub fn recording(&self) -> Iter<'_, Recorded> {
        self.branch().recording.range(0..self.run.place().done)
    }

    /// The remembered events from position `since` in the run on, with their positions.
    pub fn events_since(&self, since: u64) -> impl DoubleEndedIterator<Item = (u64, &Happened)> {
        let skip = usize::try_from(since.saturating_sub(self.first_kept)).unwrap_or(usize::MAX);
        let kept = self.events.iter().enumerate().skip(skip);
        kept.map(|(at, happened)| (self.first_kept + at as u64, happened))
    }

    /// The number of events so far.
    pub fn event_count(&self) -> u64 {
        self.run.world.counts().events
    }

    /// The scenario being played, if any.
    pub fn scenario(&self) -> Option<&Arc<Scenario>> {
        self.run.script.as_ref().map(Script::scenario)
    }

    /// Its next step; none after the last one, and without a scenario.
    pub fn next_step(&self) -> Option<usize> {
        self.run.script.as_ref().and_then(Script::next_step)
    }

    /// When that step is due; none while it waits for its condition.
    #[doc(hidden)]
    pub fn next_step_due(&self) -> Option<Tick> {
        self.run.script.as_ref()?.step_due()
    }

    /// What its narrator has said so far.
    pub fn told(&self) -> &[Told] {
        self.run.script.as_ref().map_or(&[], Script::told)
    }

    /// Its lines that could not be executed.
    pub fn troubles(&self) -> &[Trouble] {
        self.run.script.as_ref().map_or(&[], Script::troubles)
    }

    /// The results of its expectations so far, in their order.
    pub fn verdicts(&self) -> &[Verdict] {
        self.run.script.as_ref().map_or(&[], Script::verdicts)
    }

    /// Advances to the place at which an action was done, in a run that begins like this one.
    /// Everything that happened before the action has then happened.
    pub fn go_to(&mut self, recorded: &Recorded) {
        let Recorded { tick, after, .. } = recorded;
        while !self.is_at(*tick, *after) && self.proceed(*tick) {}
        self.run.world.pass_time_until(*tick);
        self.reached();
    }

    /// Whether everything before that place has happened, including the actions of the script.
    fn is_at(&self, tick: Tick, after: Option<u64>) -> bool {
        let scripted = self.run.script.as_ref().and_then(Script::due);
        self.run.is_at(tick, after) && scripted.is_none_or(|(due, _)| tick <= due)
    }

    /// Records what has just happened.
    fn take_note(&mut self) {
        if !self.run.scripted.is_empty() {
            self.record_scripted();
        }
        let tick = self.run.world.now();
        let branch = &mut self.branches[self.current.position()];
        let mut fresh = std::mem::take(&mut self.run.fresh);
        if let Some((condition, is_met @ false)) = &mut self.stop {
            let (world, report) = (&self.run.world, self.run.checker.report());
            *is_met = condition.holds(Scene { world, report, events: &fresh });
        }
        let from = self.run.world.counts().events - fresh.len() as u64;
        branch.mark(&self.run.world, from, &fresh);
        branch.mark_violations(from, self.run.checker.report().violations());
        if self.events_kept > 0 {
            self.events.extend(fresh.drain(..).map(|event| Happened { tick, event }));
            self.forget_events();
        }
        self.run.world.recycle(fresh);
    }

    fn record_scripted(&mut self) {
        let growth = self.run.scripted.iter().map(|one| self.growth_by(&one.action)).sum();
        let branch = &mut self.branches[self.current.position()];
        let done = self.run.place().done;
        let first = done - self.run.scripted.len();
        for (at, scripted) in (first..done).zip(self.run.scripted.drain(..)) {
            if at >= branch.recording.len() {
                branch.recording.push(scripted);
            }
        }
        self.count_growth(growth);
    }

    fn forget_events(&mut self) {
        while self.events.len() > self.events_kept {
            self.events.pop_front();
        }
        self.first_kept = self.event_count() - self.events.len() as u64;
    }

    fn branch(&self) -> &Branch {
        &self.branches[self.current.position()]
    }

    /// Records how far this branch has been seen.
    fn reached(&mut self) {
        let place = self.run.place();
        let hash = self.run.world.trace_hash();
        let branch = &mut self.branches[self.current.position()];
        if branch.end <= place {
            branch.end = place;
            branch.end_hash = hash;
        }
    }

    fn keep_keyframe_if_due(&mut self) {
        if self.event_count() >= self.next_keyframe {
            self.keep_keyframe();
        }
    }

    fn keep_keyframe(&mut self) {
        let shrinks_soon = self.world().compacts() && !self.run.has_just_shrunk();
        self.keyframes.offer(&self.branches, self.current, &self.run, shrinks_soon);
        if self.keyframes.is_over_limit() {
            self.keep_within_memory();
        } else {
            self.count_growth(self.keyframes.spacing());
        }
        self.next_keyframe = self.keyframes.next_after(self.event_count());
    }

    /// The current branch.
    pub fn current(&self) -> BranchId {
        self.current
    }

    /// All branches, ordered by id.
    pub fn branches(&self) -> &[Branch] {
        &self.branches
    }

    /// The current place in the run.
    pub fn place(&self) -> Place {
        self.run.place()
    }

    /// The number of keyframes.
    pub fn keyframes(&self) -> usize {
        self.keyframes.len()
    }
}

#[cfg(test)]
mod claims;

#[cfg(test)]
mod tests;
