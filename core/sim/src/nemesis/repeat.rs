//! Looks for a seed's finding in a changed run. The shrinker needs that for a finding that no checker
//! reports: a rule of the `contract`, or a demand on the repaired cluster.

use super::swarm::Swarm;
use super::swarm::cue::Cue;
use super::swarm::watch::{Watch, has_run_away};
use super::{Finding, Nemesis};
use crate::console;
use crate::scenario::{Scenario, Trigger};
use crate::session::Session;
use crate::sim::{Action, Setup};
use kvraft_engine::raft::{BugSet, Membership};
use kvraft_engine::types::Tick;

/// The most ticks between two checks of the rules that concern no single event.
const LOOK: u64 = 100;

/// Plays actions in the cluster of a seed, and says whether that seed's finding comes again.
#[derive(Clone, Debug)]
pub struct Repeater {
    /// The seed's run at the end of its faults.
    after_faults: Nemesis,
    code: &'static str,
    /// Whether the finding is a demand on the repaired cluster. Then only the faults may change, and the
    /// search repairs the cluster again. A run that is never repaired would fail the demand too.
    needs_repair: bool,
}

/// A run with the finding.
#[derive(Clone, Debug)]
pub struct Repeated {
    pub finding: Finding,
    /// The actions that may change. It ends with them, or at the finding.
    pub actions: Scenario,
    /// All actions, and the finding as a caption.
    pub whole: Scenario,
}

impl Repeater {
    /// Plays a seed that has not run yet. None if it has no finding.
    pub fn of(mut nemesis: Nemesis) -> Option<(Self, Repeated)> {
        nemesis.inject_faults(nemesis.length);
        let after_faults = nemesis.clone();
        let finding = nemesis.finish().err()?;
        let needs_repair = nemesis.broken_rule() != Some(&finding);
        let repeater = Self { code: finding.code, needs_repair, after_faults };
        let faults = repeater.after_faults.session.export();
        let first = repeater.repeated(nemesis, faults, finding);
        Some((repeater, first))
    }

    pub fn needs_repair(&self) -> bool {
        self.needs_repair
    }

    /// The run of `candidate`, if it has the finding. With bugs, the same actions must not have that
    /// finding without them: removed actions can leave options that do not fit together.
    pub fn repeat(&self, candidate: &Scenario) -> Option<Repeated> {
        let setup = &candidate.setup;
        let repeated = self.play(setup.clone(), candidate)?;
        let correct = Setup { bugs: BugSet::NONE, ..setup.clone() };
        (setup.bugs == BugSet::NONE || self.play(correct, candidate).is_none()).then_some(repeated)
    }

    fn play(&self, setup: Setup, candidate: &Scenario) -> Option<Repeated> {
        if self.needs_repair && setup.clients == 0 {
            return None;
        }
        let mut nemesis = self.after_faults.restarted(setup);
        nemesis.play_steps(candidate);
        let faults = nemesis.session.export();
        let verdict = if self.needs_repair { nemesis.finish() } else { nemesis.judge() };
        let finding = verdict.err().filter(|finding| finding.code == self.code)?;
        Some(self.repeated(nemesis, faults, finding))
    }

    fn repeated(&self, mut nemesis: Nemesis, faults: Scenario, finding: Finding) -> Repeated {
        let up_to_finding = || Scenario { until: Some(finding.at), ..nemesis.session.export() };
        let actions = if self.needs_repair { faults } else { up_to_finding() };
        nemesis.finding = Some(finding.clone());
        Repeated { finding, actions, whole: nemesis.export() }
    }
}

impl Nemesis {
    /// The same plan and generator, with a new cluster in which no fault comes by itself.
    fn restarted(&self, setup: Setup) -> Self {
        // With bugs, `repeat` sees whether correct servers need more time, so a short wait is enough.
        let has_bugs = self.session.world().setup().bugs != BugSet::NONE;
        let swarm = self.swarm.as_deref().map(|swarm| {
            let mut watch = Watch::new(self.seed, &setup, &swarm.plan);
            watch.armed = [Tick(u64::MAX); Cue::COUNT];
            Box::new(Swarm {
                cluster: swarm.cluster.clone(),
                plan: swarm.plan.clone(),
                sessions: swarm.sessions,
                watch,
                agenda: Vec::new(),
                target: None,
                entries_per_client: if has_bugs { 0 } else { swarm.entries_per_client },
            })
        });
        let mut session = Session::new(setup);
        session.keep_events(0);
        session.keep_memory(0);
        let (faults, skipped) = (self.faults.clone(), self.skipped.clone());
        Self { session, swarm, faults, skipped, rng: self.rng.clone(), finding: None, ..*self }
    }

    /// Plays an exported run up to its end, or up to the first finding.
    fn play_steps(&mut self, scenario: &Scenario) {
        for step in &scenario.steps {
            let Trigger::At { tick, after } = step.trigger else { continue };
            self.pass_to(tick, after);
            if self.has_objection() {
                return;
            }
            for action in step.lines.iter().filter_map(|line| console::parse(line, None).ok()) {
                if self.act(action.clone()).is_ok()
                    && let (Action::Members { voters, .. }, Some(swarm)) = (action, &mut self.swarm)
                {
                    swarm.target = Some(Membership::new(voters));
                }
            }
        }
        self.pass_to(scenario.until.unwrap_or_default(), None);
    }

    fn pass_to(&mut self, tick: Tick, after: Option<u64>) {
        while !self.has_objection() && !self.has_run_away() {
            let end = self.session.world().now().plus(LOOK).min(tick);
            let mut watch = self.swarm.as_mut().map(|swarm| &mut swarm.watch);
            self.session.advance_observed_to(end, after.filter(|_| end == tick), |world| {
                watch.as_mut().is_none_or(|watch| {
                    watch.observe(world, world.events());
                    watch.broken_rule().is_none() && !has_run_away(world)
                })
            });
            if let Some(watch) = watch {
                watch.look(self.session.world());
            }
            if end == tick {
                return;
            }
        }
    }
}
