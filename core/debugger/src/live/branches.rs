//! The ways in which a live run begins, and what can be asked of it.

use super::answer::Abilities;
use super::driver::{Done, Goal, Live};
use super::error::Result;
use super::offer::{LAST_CLIENT, VERBS};
use super::plan::{Origin, Plan, TIME_MAX};
use super::scenarios::{Caption, Outcome, Scenario};
use kvraft_sim::console;

/// Each new `Live` needs a new cluster and a new run. `module` is the hash of the program.
impl Live {
    /// A run of new servers.
    pub fn new(seed: u64, servers: u32, module: u32) -> Result<Self> {
        Ok(Self::of(Plan::new(module, seed, Origin::New { servers })?, module, Goal::End))
    }

    /// Plays on from a time of a run of the hunt or of a test. `only` has the decisions that stay on
    /// in a shrunk run, and `faults` those of a hunt that has not used the usual ones.
    pub fn from_run(
        (test, seed): (&str, u64),
        only: Option<Vec<String>>,
        faults: Option<String>,
        ms: u64,
        module: u32,
    ) -> Result<Self> {
        let origin = Origin::Run { test: test.to_owned(), only, faults, from: ms };
        Ok(Self::of(Plan::new(module, seed, origin)?, module, Goal::End))
    }

    /// A run that a scenario steers. Its goal is the outcome.
    pub fn directed(scenario: &'static Scenario, seed: u64, module: u32) -> Result<Self> {
        Ok(Self::of(Plan::new(module, seed, Origin::Scenario(scenario))?, module, Goal::End))
    }

    /// Repeats a file or a link, also on another build. Its goal is its end.
    pub fn open(text: &str, module: u32) -> Result<Self> {
        Ok(Self::of(Plan::read(text)?, module, Goal::End))
    }

    /// The same run with the actions up to a time, which is its goal.
    pub fn branch(&self, ms: u64) -> Self {
        let ms = ms.min(TIME_MAX);
        let mut plan = if ms <= self.now { self.so_far() } else { self.whole() };
        plan.cut_after(ms);
        Self::of(plan, self.module, Goal::Until(ms))
    }

    /// The same run up to its last action, without that; none if nothing was done.
    pub fn undone(&self) -> Option<Self> {
        let mut plan = if self.abilities.is_some() { self.so_far() } else { self.plan.clone() };
        let at = plan.deeds.pop()?.at;
        plan.end = at;
        Some(Self::of(plan, self.module, Goal::Until(at)))
    }

    /// The same run on another build. Its goal is its end.
    pub fn again(&self, module: u32) -> Self {
        Self::of(self.whole(), module, Goal::End)
    }

    /// The plan of what was done.
    fn so_far(&self) -> Plan {
        let done = self.done.iter().filter(|done| done.refusal.is_none());
        let deeds = done.map(|done| done.deed.clone()).collect();
        let Plan { seed, origin, .. } = &self.plan;
        Plan { module: self.module, seed: *seed, origin: origin.clone(), deeds, end: self.now }
    }

    /// The same, or the plan that is being repeated.
    fn whole(&self) -> Plan {
        let is_repeating =
            !self.planned.is_empty() || self.is_cut_short || self.abilities.is_none();
        if is_repeating { self.plan.clone() } else { self.so_far() }
    }
}

impl Live {
    /// The content of a `raft.live.json`.
    pub fn file(&self) -> String {
        self.whole().to_file()
    }

    /// The part of a link after `#own-raft&`.
    pub fn link(&self) -> String {
        self.whole().to_link()
    }

    /// The time of the cluster, in ms.
    pub fn now(&self) -> u64 {
        self.now
    }

    /// The time at which the file or link that is repeated ends, in ms.
    pub fn end(&self) -> u64 {
        self.plan.end + self.lag
    }

    /// Whether the cluster can go on no longer: after a panic, damage or a limit.
    pub fn has_ended(&self) -> bool {
        self.has_ended
    }

    /// Its seed.
    pub fn seed(&self) -> u64 {
        self.plan.seed
    }

    /// The hash of the program that plays.
    pub fn module(&self) -> u32 {
        self.module
    }

    /// The hash of the build that it was recorded on, if that is another one.
    pub fn made_with(&self) -> Option<u32> {
        Some(self.plan.module).filter(|module| *module != self.module)
    }

    /// What the cluster has; none until it has begun.
    pub fn abilities(&self) -> Option<Abilities> {
        self.abilities
    }

    /// The actions so far, also those that could not be done.
    pub fn actions(&self) -> &[Done] {
        &self.done
    }

    /// The time and the line of each recorded action that is still to come.
    pub fn planned(&self) -> impl Iterator<Item = (u64, &str)> {
        self.planned.iter().map(|deed| (deed.at + self.lag, &*deed.line))
    }

    /// The verbs that can be done now.
    pub fn offered(&self) -> Vec<&'static str> {
        let Some(abilities) = self.abilities.filter(|_| !self.has_ended) else { return Vec::new() };
        VERBS.into_iter().filter(|verb| *verb != "compact" || abilities.has_snapshots).collect()
    }

    /// The words that can complete a line.
    pub fn complete(&self, line: &str) -> Vec<String> {
        let typed = line.rsplit(char::is_whitespace).next().unwrap_or_default();
        let servers = self.abilities.map_or(0, |abilities| abilities.servers);
        let offered = self.offered();
        // The simulation counts its servers from 1.
        let own = |word: String| match word.parse::<u32>() {
            Ok(server) => Some((server - 1).to_string()),
            Err(_) => {
                (offered.contains(&&*word) || word == "leader" || word == "on").then_some(word)
            }
        };
        let words = console::complete(&line[..line.len() - typed.len()], servers, LAST_CLIENT);
        let words = words.into_iter().filter_map(own);
        words.filter(|word| word.starts_with(typed) && word != typed).collect()
    }

    /// The scenario that it began with.
    pub fn scenario(&self) -> Option<&'static Scenario> {
        self.director.as_ref().map(|director| director.scenario)
    }

    /// The captions of the scenario's stages so far.
    pub fn captions(&self) -> &[Caption] {
        self.director.as_ref().map_or(&[], |director| &director.captions)
    }

    /// The number of captions that the whole scenario has.
    pub fn stages(&self) -> usize {
        let has_service = self.abilities.is_some_and(|abilities| abilities.has_service);
        self.director.as_ref().map_or(0, |director| director.stages(has_service))
    }

    /// How the scenario has ended.
    pub fn outcome(&self) -> Option<&Outcome> {
        self.director.as_ref()?.outcome.as_ref()
    }
}
