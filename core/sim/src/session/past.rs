//! Going back in time, and changing between branches.

use super::Session;
use super::run::{Place, Run};
use super::timeline::{self, Branch, BranchId, MarkKind};
use kvraft_engine::types::Tick;

/// A step back leaves a keyframe about this many events before it.
const CLOSE_EVENTS: u64 = 500;

impl Session {
    /// Goes to the end of a tick, backward or forward, so that everything due up to it has
    /// happened. Past the furthest place seen, the run continues.
    pub fn seek(&mut self, tick: Tick) {
        self.seek_within(tick, u64::MAX);
    }

    /// The same, but simulates only about `budget` events. Returns false if the session is still
    /// before the tick; another call goes on from there.
    pub fn seek_within(&mut self, tick: Tick, budget: u64) -> bool {
        self.approach(tick < self.world().now(), |place| place.tick <= tick);
        let ahead = tick.since(self.world().now());
        self.advance(ahead, budget.max(1)) == ahead || self.has_stopped()
    }

    /// Goes to the place after this number of events, backward or forward, plus the rest of that
    /// step. Goes no further than the furthest place seen.
    pub fn seek_event(&mut self, events: u64) {
        self.seek_event_within(events, u64::MAX);
    }

    /// The same, but simulates only about `budget` events. Returns false if the session is still
    /// before that place; another call goes on from there.
    pub fn seek_event_within(&mut self, events: u64, budget: u64) -> bool {
        self.approach(events < self.event_count(), |place| place.events <= events);
        let most = self.event_count().saturating_add(budget.max(1));
        while self.event_count() < events && self.run.place() < self.branch().end {
            if most <= self.event_count() {
                return false;
            }
            let goal = events.min(most).min(self.branch().end.events);
            if !self.proceed_until(Tick(u64::MAX), goal) {
                break;
            }
        }
        true
    }

    /// Goes forward until this number of actions has been done, but not beyond `end`. An action may
    /// have no event, such as a request that is queued.
    pub fn advance_to_action(&mut self, count: usize, end: Tick) {
        while self.run.place().done < count && self.proceed(end) {}
        self.reached();
    }

    /// Undoes the last step in which an event happened. Returns false at the start, or if the
    /// session can no longer go back that far.
    pub fn step_back(&mut self) -> bool {
        let now = self.event_count();
        if !self.go_back(|place| place.events < now) {
            return false;
        }
        // The place before the last step is only known after the run has passed it, so the run is
        // repeated twice. A keyframe close by makes that short, also for the next steps back.
        if self.event_count() + 2 * CLOSE_EVENTS < now {
            self.seek_event(now - CLOSE_EVENTS);
            if self.event_count() < now {
                self.keyframes.keep_close(self.current, &self.run);
            } else {
                self.go_back(|place| place.events < now);
            }
        }
        let start = self.run.clone();
        let mut before = self.event_count();
        loop {
            self.proceed(Tick(u64::MAX));
            if self.event_count() >= now {
                break;
            }
            before = self.event_count();
        }
        self.restore(start);
        self.seek_event(before);
        true
    }

    /// Changes to another branch, at the same tick or, if the branch is shorter, at its end.
    /// Returns false if there is no such branch.
    pub fn switch(&mut self, branch: BranchId) -> bool {
        let Some(target) = self.branches.get(branch.position()) else { return false };
        let tick = self.world().now().min(target.end.tick);
        let run = self.keyframes.last_before(&self.branches, branch, |place| place.tick <= tick);
        let Some(run) = run.cloned() else { return false };
        self.current = branch;
        self.events.clear();
        self.restore(run);
        self.seek(tick);
        true
    }

    /// Names a branch. Returns false if there is no such branch.
    pub fn name_branch(&mut self, branch: BranchId, name: Option<String>) -> bool {
        let found = self.branches.get_mut(branch.position());
        found.map(|branch| branch.name = name).is_some()
    }

    pub(super) fn begin_branch(&mut self, place: Place) {
        // The new branch starts from the one that contains the place. That may be an earlier
        // branch, from which this one came.
        let lineage = timeline::lineage(&self.branches, self.current);
        let holder = lineage.iter().rev().find(|(_, limit)| place <= *limit);
        let origin = holder.map_or(self.current, |(branch, _)| *branch);
        let mut branch = Branch::new(Some((origin, place)));
        branch.recording = self.branch().recording.clone();
        branch.recording.truncate(place.done);
        let marks = self.branch().marks.iter();
        branch.marks = marks.take_while(|mark| mark.event < place.events).copied().collect();
        branch.marked = place.events;
        let violations = branch.marks.iter();
        let violations = violations.filter(|mark| matches!(mark.kind, MarkKind::Violation(_)));
        branch.violations = violations.count();
        let id = u32::try_from(self.branches.len()).expect("each takes an action");
        self.branches.push(branch);
        self.current = BranchId(id);
        self.count_growth(self.growth_by_branch());
        self.next_keyframe = self.keyframes.next_after(place.events);
    }

    /// Goes to the last keyframe for which `is_before` is true, if `must` is set or if that saves
    /// time.
    fn approach(&mut self, must: bool, is_before: impl Fn(Place) -> bool) {
        let run = self.keyframes.last_before(&self.branches, self.current, is_before);
        if let Some(run) = run.filter(|run| must || run.place() > self.run.place()).cloned() {
            self.restore(run);
        }
    }

    /// Goes to the last keyframe for which `is_before` is true. Returns false if there is none.
    pub(super) fn go_back(&mut self, is_before: impl Fn(Place) -> bool) -> bool {
        let run = self.keyframes.last_before(&self.branches, self.current, is_before);
        let Some(run) = run.cloned() else { return false };
        self.restore(run);
        true
    }

    fn restore(&mut self, run: Run) {
        self.run = run;
        let events = self.event_count();
        let end = self.first_kept + self.events.len() as u64;
        if !(self.first_kept..=end).contains(&events) {
            self.events.clear();
            self.first_kept = events;
        }
        let kept = usize::try_from(events.saturating_sub(self.first_kept)).unwrap_or(usize::MAX);
        self.events.truncate(kept);
        self.first_kept = events - self.events.len() as u64;
        self.next_keyframe = self.keyframes.next_after(events);
        self.measure_if_over();
    }
}
