//! The steps, rules and expectations of a scenario, as they stand at a moment of its run.

use super::condition::Scene;
use super::expectations::{Expectations, Verdict};
use super::{Scenario, Source, Texts, Trigger};
use kvraft_engine::meter::Meter;
use kvraft_engine::sentence::{Fact, Sentence};
use kvraft_engine::types::Tick;
use std::collections::VecDeque;
use std::sync::Arc;

/// How often rules may run at one tick. With more, they are triggering each other endlessly. Steps
/// need no limit, because each runs once.
const FIRINGS_MAX: u32 = 1000;

/// Something that the narrator has said.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Told {
    /// The tick.
    pub tick: Tick,
    /// The step that the text belongs to.
    pub step: usize,
}

/// A line of the scenario that could not be executed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Trouble {
    /// The tick.
    pub tick: Tick,
    /// Its place in the file: `steps[3].do[0]`.
    pub place: String,
    /// A stable code for the reason, for translations and programs.
    pub code: &'static str,
    /// The reason.
    pub reason: Arc<Sentence>,
}

/// How far a run has come in its scenario. It is cloned together with the run.
#[derive(Clone, Debug)]
pub(crate) struct Script {
    scenario: Arc<Scenario>,
    /// The step that comes next.
    next: usize,
    /// When that step is due; none until its trigger is true.
    due: Option<Tick>,
    /// For each rule, whether its condition was true at the last check, and how often the rule may
    /// still run.
    rules: Vec<(bool, u32)>,
    /// Rules whose condition has become true, and which must run now.
    begun: VecDeque<usize>,
    expectations: Expectations,
    told: Vec<Told>,
    troubles: Vec<Trouble>,
    /// The latest tick at which rules ran, and how often.
    firings: (Tick, u32),
}

impl Script {
    pub fn new(scenario: Arc<Scenario>) -> Self {
        let mut script = Self {
            next: 0,
            due: None,
            rules: scenario.rules.iter().map(|rule| (false, rule.times)).collect(),
            begun: VecDeque::new(),
            expectations: Expectations::new(&scenario),
            told: Vec::new(),
            troubles: Vec::new(),
            firings: (Tick(0), 0),
            scenario,
        };
        script.arm(Tick(0));
        script
    }

    pub fn scenario(&self) -> &Arc<Scenario> {
        &self.scenario
    }

    pub fn told(&self) -> &[Told] {
        &self.told
    }

    pub fn troubles(&self) -> &[Trouble] {
        &self.troubles
    }

    pub fn verdicts(&self) -> &[Verdict] {
        self.expectations.verdicts()
    }

    /// Counts its memory, without the scenario.
    pub fn measure(&self, meter: &mut Meter) {
        let lists = size_of_val(self.verdicts()) + size_of_val(self.told());
        meter.add(lists + self.troubles.len() * 4 * size_of::<Trouble>());
    }

    /// The step that comes next; none after the last one.
    pub fn next_step(&self) -> Option<usize> {
        (self.next < self.scenario.steps.len()).then_some(self.next)
    }

    /// When that step is due; none while it waits for its condition.
    pub fn step_due(&self) -> Option<Tick> {
        self.due
    }

    /// The next tick at which a step must be done or an expectation judged. The second value says
    /// after how many of the things due at that tick; none means after all of them.
    pub fn due(&self) -> Option<(Tick, Option<u64>)> {
        let step = self.due.map(|due| (due, self.precise_place()));
        // At the same tick, steps come before expectations.
        let deadlines = self.expectations.next_deadline().map(|tick| (tick, None));
        step.into_iter().chain(deadlines).min_by_key(|(tick, _)| *tick)
    }

    /// The place within its tick of the next step, if the step names one.
    fn precise_place(&self) -> Option<u64> {
        match &self.scenario.steps.get(self.next)?.trigger {
            Trigger::At { after, .. } => *after,
            Trigger::Then | Trigger::When(_) => None,
        }
    }

    /// Whether it must see every step, because a rule, an expectation or its next step depends on
    /// what happens.
    pub(crate) fn is_watching(&self) -> bool {
        let next = self.scenario.steps.get(self.next);
        !self.scenario.rules.is_empty()
            || self.expectations.has_open()
            || next.is_some_and(|step| matches!(step.trigger, Trigger::When(_)))
    }

    /// Checks what has just happened. Returns the step or rule that must run now, if any.
    pub fn react(&mut self, scene: Scene) -> Option<Source> {
        let now = scene.world.now();
        self.expectations.observe(&self.scenario, scene);
        self.watch(scene);
        if self.due.is_none()
            && let Some(step) = self.scenario.steps.get(self.next)
            && let Trigger::When(condition) = &step.trigger
            && condition.holds(scene)
        {
            self.due = Some(now.plus(step.wait));
            if step.wait == 0 {
                return self.fire(now, Source::Step(self.next));
            }
        }
        let rule = self.begun.pop_front()?;
        self.fire(now, Source::Rule(rule))
    }

    /// Checks which rules' conditions have become true.
    fn watch(&mut self, scene: Scene) {
        let watched = self.scenario.rules.iter().zip(&mut self.rules).enumerate();
        for (at, (rule, (held, left))) in watched {
            let holds = rule.whenever.holds(scene);
            if holds && !*held && *left > 0 {
                *left -= 1;
                self.begun.push_back(at);
            }
            *held = holds;
        }
    }

    /// Returns the step that is due at this tick, if any, after everything else that is due has
    /// happened. Also judges the expectations of this tick.
    pub fn settle(&mut self, scene: Scene) -> Option<Source> {
        let now = scene.world.now();
        if self.due.is_some_and(|due| due <= now) {
            return self.fire(now, Source::Step(self.next));
        }
        self.expectations.settle(&self.scenario, scene);
        None
    }

    /// Records that a line of `source` could not be executed.
    pub fn trouble(
        &mut self,
        tick: Tick,
        source: Source,
        line: usize,
        code: &'static str,
        reason: Sentence,
    ) {
        let place = match source {
            Source::Step(at) => format!("steps[{at}].do[{line}]"),
            Source::Rule(at) => format!("rules[{at}].do[{line}]"),
        };
        self.troubles.push(Trouble { tick, place, code, reason: Arc::new(reason) });
    }

    fn fire(&mut self, now: Tick, source: Source) -> Option<Source> {
        if let Source::Step(step) = source {
            if says_something(&self.scenario.steps[step].say) {
                self.told.push(Told { tick: now, step });
            }
            self.next += 1;
            self.arm(now);
            return Some(source);
        }
        self.firings = if self.firings.0 == now { (now, self.firings.1 + 1) } else { (now, 1) };
        if self.firings.1 == FIRINGS_MAX + 1 {
            let reason = Sentence::new(
                "Rules ran more than {max} times at one moment; the rest is left out.",
                vec![("max", Fact::Number(FIRINGS_MAX.into()))],
            );
            self.trouble(now, source, 0, "too-many-steps", reason);
        }
        (self.firings.1 <= FIRINGS_MAX).then_some(source)
    }

    /// Starts to wait for the next step.
    fn arm(&mut self, now: Tick) {
        self.due = self.scenario.steps.get(self.next).and_then(|step| match step.trigger {
            Trigger::Then => Some(now.plus(step.wait)),
            Trigger::At { tick, .. } => Some(tick.max(now).plus(step.wait)),
            Trigger::When(_) => None,
        });
    }
}

fn says_something(say: &Texts) -> bool {
    !say.is_empty()
}
