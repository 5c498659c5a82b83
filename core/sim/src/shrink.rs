//! Shrinking: reduces a run in which a judge reports a violation to its shortest form. It does the
//! same for any other finding of the random search.
//! Deterministic. Each [`Shrinker::step`] plays one candidate, so that the caller can show progress
//! and stop at any time.
//!
//! The shrinker repeats a series of passes, each of which makes one thing smaller, until no pass
//! succeeds. The end is moved to the violation. Steps are removed in halves, quarters and so on, as
//! in delta debugging (Zeller and Hildebrandt 2002). Calls that clients generate are replaced by
//! single calls, which are then removed one by one. Servers, clients, faults of network and disks,
//! and unusual settings follow, and last the time between the steps.

use crate::check::Property;
use crate::console;
use crate::nemesis::{Finding, Kind, Nemesis, Repeated, Repeater};
use crate::scenario::{
    Condition, Deadline, Expectation, Scenario, Step, Texts, Trigger, action_sentence, narration,
};
use crate::session::Session;
use crate::sim::{Action, ActionError, Link, Setup};
use kvraft_engine::raft::Config;
use kvraft_engine::types::{NodeId, Tick};
use std::sync::Arc;

/// How much longer than the best scenario so far a candidate is played, in ticks, because a removed
/// step may have made the violation happen earlier.
const PATIENCE: u64 = 2_000;

/// A candidate is abandoned once it has this many times the events of the first run.
const EVENTS_FACTOR: u64 = 2;

/// Makes a failing scenario smaller.
#[derive(Clone, Debug)]
pub struct Shrinker {
    best: Scenario,
    goal: Goal,
    /// When the best scenario fails.
    fails_at: Tick,
    events_max: u64,
    pass: Pass,
    /// The position within the current pass.
    at: usize,
    /// The number of steps that the pass removes at a time.
    chunk: usize,
    /// Whether any pass of this round made the scenario smaller.
    progress: bool,
    trials: u64,
    is_done: bool,
}

/// What each smaller run must still have.
#[derive(Clone, Debug)]
enum Goal {
    Violation(Property),
    /// Another finding of the random search, and the smallest run with it so far.
    Finding(Box<(Repeater, Repeated)>),
}

/// The thing that a pass makes smaller.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Pass {
    Steps,
    Workloads,
    Servers,
    Clients,
    Surroundings,
    Times,
}

const PASSES: [Pass; 6] =
    [Pass::Steps, Pass::Workloads, Pass::Servers, Pass::Clients, Pass::Surroundings, Pass::Times];

/// An error: the scenario breaks no property, so there is nothing to shrink.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NoViolation {
    /// Why the rest of the run is unknown, if it has not reached its end.
    stopped: Option<ActionError>,
}

impl std::fmt::Display for NoViolation {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match &self.stopped {
            None => f.write_str("This run violates no property, so there is nothing to shrink."),
            Some(why) => write!(f, "{why} Until then it violates no property."),
        }
    }
}

impl std::error::Error for NoViolation {}

impl Shrinker {
    /// Starts with a scenario in which a judge reports a violation before the end. The steps of the
    /// scenario are replaced by what happened in its run: actions at their times.
    pub fn new(scenario: &Scenario) -> Result<Self, NoViolation> {
        let until = scenario.until.unwrap_or(Tick(60_000));
        let mut session = Session::play_unseen(Arc::new(scenario.clone()));
        session.seek(until);
        let violation = session
            .report()
            .violations()
            .first()
            .ok_or(NoViolation { stopped: session.ensure_room().err() })?;
        let (property, fails_at) = (violation.breach.property(), violation.tick);
        let mut best = session.export();
        for step in &mut best.steps {
            (step.say, step.show) = Default::default();
        }
        let events_max = session.event_count().saturating_mul(EVENTS_FACTOR);
        Ok(Self::beginning(best, Goal::Violation(property), fails_at, events_max))
    }

    /// Starts with the finding of a seed that has not run yet, of whatever kind.
    pub fn of_seed(nemesis: Nemesis) -> Result<Self, NoViolation> {
        let (repeater, first) = Repeater::of(nemesis).ok_or(NoViolation { stopped: None })?;
        if let Kind::Violation(_) = first.finding.kind {
            return Self::new(&first.whole);
        }
        let (best, fails_at) = (first.actions.clone(), first.actions.until.unwrap_or_default());
        Ok(Self::beginning(best, Goal::Finding(Box::new((repeater, first))), fails_at, u64::MAX))
    }

    fn beginning(mut best: Scenario, goal: Goal, fails_at: Tick, events_max: u64) -> Self {
        (best.id, best.until) = (String::new(), Some(fails_at));
        best.steps.retain(|step| is_before(step, fails_at));
        Self {
            best,
            goal,
            fails_at,
            events_max,
            pass: Pass::Steps,
            at: 0,
            chunk: usize::MAX,
            progress: false,
            trials: 0,
            is_done: false,
        }
    }

    /// The violated property, or another kind of finding. It is the same in the first run and in all
    /// smaller ones.
    pub fn kind(&self) -> Kind {
        match &self.goal {
            Goal::Violation(property) => Kind::Violation(*property),
            Goal::Finding(found) => found.1.finding.kind,
        }
    }

    /// The finding of the smallest run so far; none for a violation.
    pub fn finding(&self) -> Option<&Finding> {
        if let Goal::Finding(found) = &self.goal { Some(&found.1.finding) } else { None }
    }

    /// The number of candidates played.
    pub fn trials(&self) -> u64 {
        self.trials
    }

    /// Whether nothing can be made smaller.
    pub fn is_done(&self) -> bool {
        self.is_done
    }

    /// The smallest failing scenario so far.
    pub fn best(&self) -> &Scenario {
        if let Goal::Finding(found) = &self.goal { &found.1.whole } else { &self.best }
    }

    /// The number of its actions.
    pub fn actions(&self) -> usize {
        self.best().steps.iter().map(|step| step.lines.len()).sum()
    }

    /// The smallest failing scenario so far, narrated step by step in English and Chinese. It ends with
    /// the finding. A violation is also its expectation.
    pub fn story(&self) -> Scenario {
        let mut story = self.best().clone();
        for step in &mut story.steps {
            if let Some(Ok(action)) = step.lines.first().map(|line| console::parse(line, None)) {
                step.say = action_sentence::of_action(&action);
            }
        }
        // These were about the first run, whose servers and actions may be gone.
        (story.caption, story.source) = (Texts::new(), String::new());
        match &self.goal {
            Goal::Violation(property) => self.end_with_violation(&mut story, *property),
            Goal::Finding(found) => {
                let Finding { kind, at, .. } = found.1.finding;
                story.steps.retain(|step| is_before(step, at));
                (story.until, story.title) = (Some(at), narration::title_of_finding(kind.id()));
            }
        }
        story
    }

    fn end_with_violation(&self, story: &mut Scenario, property: Property) {
        let violation = Condition::Violation(Some(property));
        story.steps.push(Step {
            trigger: Trigger::When(violation.clone()),
            say: self.last_words(property),
            ..Step::default()
        });
        let until = self.fails_at.plus(1);
        story.expectations = vec![Expectation { that: violation, deadline: Deadline::By(until) }];
        story.until = Some(until.plus(1_000));
        story.title = narration::title(property);
    }

    fn last_words(&self, property: Property) -> Texts {
        let mut session = Session::play_unseen(Arc::new(self.best.clone()));
        session.seek(self.fails_at);
        let violations = session.report().violations();
        let found = violations.iter().find(|found| found.breach.property() == property);
        let sentence = found.map_or_default(|found| found.breach.to_string());
        narration::of_violation(property, sentence)
    }

    /// Plays one candidate, and keeps it if it fails in the same way. False if there is nothing
    /// left to try.
    pub fn step(&mut self) -> bool {
        while !self.is_done {
            if let Some(candidate) = self.candidate() {
                self.try_out(candidate);
                return true;
            }
            self.next_pass();
        }
        false
    }

    fn try_out(&mut self, candidate: Scenario) {
        self.trials += 1;
        let is_repaired = matches!(&self.goal, Goal::Finding(found) if found.0.needs_repair());
        let end = self.fails_at.plus(if is_repaired { 0 } else { PATIENCE });
        let until = Scenario { until: Some(end), ..candidate };
        let mut repeated = None;
        let failed = match &self.goal {
            Goal::Violation(property) => failure(until, *property, self.events_max),
            Goal::Finding(found) => {
                repeated = found.0.repeat(&until);
                repeated.as_ref().and_then(|it| Some((it.actions.until?, it.actions.clone())))
            }
        };
        let Some((fails_at, mut smaller)) = failed else { return self.skip() };
        smaller.until = Some(fails_at);
        smaller.steps.retain(|step| is_before(step, fails_at));
        if size(&smaller, fails_at) < size(&self.best, self.fails_at) {
            (self.best, self.fails_at) = (smaller, fails_at);
            if let (Goal::Finding(found), Some(repeated)) = (&mut self.goal, repeated) {
                found.1 = repeated;
            }
            self.progress = true;
            // After a removal, the next step is at this position already.
            if self.pass != Pass::Steps {
                self.at = 0;
            }
        } else {
            self.skip();
        }
    }

    fn skip(&mut self) {
        self.at += if self.pass == Pass::Steps { self.chunk.max(1) } else { 1 };
    }

    fn next_pass(&mut self) {
        if self.pass == Pass::Steps && self.chunk > 1 {
            self.chunk = self.chunk.min(self.best.steps.len()) / 2;
            self.at = 0;
            return;
        }
        let place = PASSES.iter().position(|pass| *pass == self.pass).unwrap_or_default() + 1;
        if place == PASSES.len() && !self.progress {
            self.is_done = true;
        }
        self.progress &= place < PASSES.len();
        self.pass = PASSES[place % PASSES.len()];
        self.at = 0;
        self.chunk = self.best.steps.len();
    }

    /// The next candidate of this pass.
    fn candidate(&mut self) -> Option<Scenario> {
        let mut smaller = self.best.clone();
        let (steps, setup) = (&mut smaller.steps, &mut smaller.setup);
        match self.pass {
            Pass::Steps => {
                self.chunk = self.chunk.min(steps.len());
                if self.chunk == 0 || self.at >= steps.len() {
                    return None;
                }
                steps.drain(self.at..(self.at + self.chunk).min(steps.len()));
            }
            Pass::Workloads => {
                let found = steps.iter().enumerate().filter(|(_, step)| is_work(step));
                let (place, _) = found.clone().nth(self.at)?;
                return Some(with_single_calls(&self.best, place));
            }
            Pass::Servers => {
                let fewer = setup.servers.checked_sub(1 + u32::try_from(self.at).ok()?)?;
                if fewer == 0 || self.at > 0 {
                    return None;
                }
                setup.keep_servers(fewer);
                drop_impossible(&mut smaller);
            }
            Pass::Clients => {
                if self.at > 0 || setup.clients == 0 {
                    return None;
                }
                setup.clients -= 1;
                drop_impossible(&mut smaller);
            }
            // The rules and demands of the search are fair only with the settings that it has drawn.
            Pass::Surroundings if matches!(self.goal, Goal::Finding(_)) => return None,
            Pass::Surroundings => {
                *setup = simplifications(setup, setup.link).into_iter().nth(self.at)?;
            }
            Pass::Times => {
                let gap = steps.get(self.at).map(time_of)?;
                let before = self.at.checked_sub(1).map_or(Tick(0), |at| time_of(&steps[at]));
                let saved = gap.since(before) / 2;
                if saved < 10 {
                    self.at += 1;
                    return self.candidate();
                }
                for step in &mut steps[self.at..] {
                    if let Trigger::At { tick, after } = &mut step.trigger {
                        (*tick, *after) = (Tick(tick.0 - saved), None);
                    }
                }
            }
        }
        Some(smaller)
    }
}

/// The size that must become smaller. It compares first what makes a scenario longest to read.
fn size(scenario: &Scenario, end: Tick) -> impl Ord + use<> {
    let setup = &scenario.setup;
    (
        scenario.steps.iter().filter(|step| is_work(step)).count(),
        setup.servers,
        scenario.steps.len(),
        setup.clients,
        simplifications(setup, setup.link).len(),
        end,
    )
}

/// Plays a candidate until the property is broken. Returns when that was and the actions up to
/// then; none if the property holds.
fn failure(scenario: Scenario, property: Property, events_max: u64) -> Option<(Tick, Scenario)> {
    let until = scenario.until?;
    let mut session = Session::play_unseen(Arc::new(scenario));
    while session.world().now() < until && session.event_count() < events_max && !session.is_full()
    {
        let left = until.since(session.world().now());
        session.advance(left.min(100), events_max);
        let violations = session.report().violations();
        let found = violations.iter().find(|found| found.breach.property() == property);
        if let Some(found) = found {
            return Some((found.tick, session.export()));
        }
    }
    None
}

/// Whether a step makes clients generate calls.
fn is_work(step: &Step) -> bool {
    let is_work = |line: &String| matches!(console::parse(line, None), Ok(Action::Work { .. }));
    step.lines.iter().any(is_work)
}

fn is_before(step: &Step, end: Tick) -> bool {
    time_of(step) <= end
}

fn time_of(step: &Step) -> Tick {
    match step.trigger {
        Trigger::At { tick, .. } => tick,
        Trigger::Then | Trigger::When(_) => Tick(0),
    }
}

/// The same run, but with the calls of one client as single steps. The client generates none
/// itself.
fn with_single_calls(scenario: &Scenario, place: usize) -> Scenario {
    let mut session = Session::play_unseen(Arc::new(scenario.clone()));
    session.seek(scenario.until.unwrap_or_default());
    let mut single = scenario.clone();
    let removed = single.steps.remove(place);
    let worker = removed.lines.first().and_then(|line| match console::parse(line, None) {
        Ok(Action::Work { client, .. }) => Some(client),
        _ => None,
    });
    let Some(worker) = worker else { return single };
    let theirs = session.world().history().iter();
    for operation in theirs.filter(|call| worker.is_none_or(|client| client == call.client)) {
        let (client, command) = (operation.client, operation.command.clone());
        let line = Action::Submit { client, command, first: None }.to_string();
        let at = single.steps.partition_point(|step| time_of(step) <= operation.call);
        single.steps.insert(at, Step { lines: vec![line], ..Step::at(operation.call, None) });
    }
    single
}

/// Removes the steps that name a server or client that no longer exists.
fn drop_impossible(scenario: &mut Scenario) {
    let mut stage = crate::sim::World::new(scenario.setup.clone());
    scenario.steps.retain(|step| {
        step.lines.iter().all(|line| {
            let action = console::parse(line, Some(NodeId(1)));
            action.is_ok_and(|action| stage.rehearse(&action).is_ok())
        })
    });
}

/// Setups that are simpler than this one in one respect each: one for each possible simplification.
fn simplifications(setup: &Setup, link: Link) -> Vec<Setup> {
    let plain = Setup::default();
    let changed = |change: &dyn Fn(&mut Setup)| {
        let mut other = setup.clone();
        change(&mut other);
        other
    };
    let even = Link { delay_min: 10, delay_max: 10, ..Link::default() };
    let candidates = [
        changed(&|setup| setup.link.loss = 0),
        changed(&|setup| setup.link.duplicate = 0),
        changed(&|setup| setup.link.late = 0),
        changed(&|setup| setup.link.reorder = 0),
        changed(&|setup| setup.link.bandwidth = None),
        changed(&|setup| {
            setup.link = Link { delay_min: even.delay_min, delay_max: even.delay_max, ..link };
        }),
        changed(&|setup| setup.disk = (1, 1)),
        changed(&|setup| setup.deviations.clear()),
        changed(&|setup| setup.members = None),
        changed(&|setup| setup.kv = plain.kv.clone()),
        changed(&|setup| setup.clerk = plain.clerk.clone()),
        changed(&|setup| setup.raft = Config::default()),
    ];
    candidates.into_iter().filter(|other| other != setup).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scenario::Verdict;
    use kvraft_engine::raft::{BugId, BugSet};

    /// A long and noisy run in which servers vote twice.
    fn noisy(seed: u64) -> Option<Scenario> {
        let bugs = BugSet::NONE.plus(BugId::VoteTwice);
        let mut session = Session::new(Setup { seed, bugs, ..Setup::default() });
        for line in ["c1 work 0 30", "c2 work 0 30", "loss 10"] {
            session.run_line(line).expect("possible at the start");
        }
        for round in 0..20 {
            session.advance(300, u64::MAX);
            for line in ["crash leader", "restart 1", "timeout 2", "timeout 3", "restart 4"] {
                let _ = session.run_line(line);
            }
            session.advance(100 * (round % 3), u64::MAX);
            let _ = session.run_line("restart 2");
            let _ = session.run_line("restart 3");
            let _ = session.run_line("restart 5");
        }
        session.advance(1000, u64::MAX);
        (!session.report().is_clean()).then(|| session.export())
    }

    #[test]
    fn a_noisy_failure_becomes_a_short_story_that_still_fails() {
        let scenario = (1..50).find_map(noisy).expect("some seed votes twice");
        let before = scenario.steps.len();
        let mut shrinker = Shrinker::new(&scenario).expect("a judge objects");
        while shrinker.step() {
            assert!(shrinker.trials() < 5_000, "it comes to an end");
        }
        let best = shrinker.best();
        assert!(best.steps.len() <= 6 && before > 40, "{} of {before} steps", best.steps.len());
        assert!(best.setup.servers < 5, "{} servers", best.setup.servers);
        let story = shrinker.story();
        assert!(story.steps.iter().all(|step| step.say.len() == 2));
        let until = story.until.expect("it ends");
        let mut session = Session::play(Arc::new(story));
        session.seek(until);
        assert!(matches!(session.verdicts(), [Verdict::Met(_)]), "{:?}", session.verdicts());
        let mut again = Shrinker::new(&scenario).expect("a judge objects");
        while again.step() {}
        assert_eq!(again.best(), shrinker.best(), "it is deterministic");
    }

    #[test]
    fn a_clean_run_cannot_be_shrunk() {
        assert_eq!(Shrinker::new(&Scenario::default()).err(), Some(NoViolation { stopped: None }));
    }
}
