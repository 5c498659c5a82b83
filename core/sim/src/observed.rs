//! A world whose events are all checked by the judges. Unlike a session, it keeps no past.

use crate::check::linearizability::{self, Standing, Verdict};
use crate::check::{Checker, Report};
use crate::sim::{Action, ActionError, Node, Outcome, Setup, Workload, World};
use kvraft_engine::kv::{Answer, Command};
use kvraft_engine::types::{ClientId, NodeId, Tick};

/// The maximum number of configurations that the search for a linearization visits.
pub const LINEARIZABILITY_STEPS: u64 = 1_000_000;

/// A world that the judges watch.
#[derive(Clone, Debug)]
pub struct Observed {
    world: World,
    checker: Checker,
}

impl Observed {
    /// Creates a world at tick 0.
    pub fn new(setup: Setup) -> Self {
        let world = World::new(setup);
        Self { checker: Checker::of(&world), world }
    }

    /// The world.
    pub fn world(&self) -> &World {
        &self.world
    }

    /// What the judges have found.
    pub fn report(&self) -> &Report {
        self.checker.report()
    }

    /// Whether the clients' history is linearizable so far, according to the judge that watches it.
    pub fn standing(&self) -> Standing {
        self.checker.linearizability()
    }

    /// The current time.
    pub fn now(&self) -> Tick {
        self.world.now()
    }

    /// The ids of all servers.
    pub fn servers(&self) -> Vec<NodeId> {
        self.world.nodes().iter().map(Node::id).collect()
    }

    /// Does an action.
    pub fn act(&mut self, action: &Action) -> Result<Outcome, ActionError> {
        let outcome = self.world.act(action);
        self.judge();
        outcome
    }

    /// Does an action that must be possible.
    pub fn must(&mut self, action: &Action) {
        if let Err(error) = self.act(action) {
            panic!("`{action}` should be possible at {} ms: {error}", self.now());
        }
    }

    /// Gives a client a workload.
    pub fn set_workload(&mut self, client: ClientId, workload: Workload) {
        self.world.set_workload(client, workload);
    }

    /// Lets `ticks` pass.
    pub fn advance(&mut self, ticks: u64) {
        let end = self.now().plus(ticks);
        while self.world.next_due().is_some_and(|due| due <= end) {
            self.world.step();
            self.judge();
        }
        self.world.pass_time_until(end);
    }

    /// Runs until `done` returns true, for at most `ticks`. Returns whether it did.
    pub fn run_until(&mut self, ticks: u64, done: impl Fn(&World) -> bool) -> bool {
        let end = self.now().plus(ticks);
        while !done(&self.world) {
            if self.world.next_due().is_none_or(|due| due > end) {
                self.world.pass_time_until(end);
                return done(&self.world);
            }
            self.world.step();
            self.judge();
        }
        true
    }

    /// Runs until the client has no call under way or queued, for at most `ticks`. Returns whether
    /// it came to that.
    pub fn run_until_done(&mut self, ticks: u64, client: ClientId) -> bool {
        self.run_until(ticks, |world| is_done(world, client))
    }

    /// Makes a call for a client, and waits for the answer for at most `ticks`.
    pub fn call(&mut self, client: ClientId, command: Command, ticks: u64) -> Option<Answer> {
        self.must(&Action::Submit { client, command, first: None });
        self.run_until_done(ticks, client);
        let last = self.world.history().iter().rev().find(|one| one.client == client)?;
        last.answer.clone()
    }

    /// Whether the whole history of the clients is linearizable.
    pub fn linearizability(&self) -> Verdict {
        linearizability::check(self.world.history(), LINEARIZABILITY_STEPS)
    }

    /// The verdict on the history, if no judge reports a violation; else the first violation, in
    /// words.
    pub fn verdict(&self) -> Result<Verdict, String> {
        if let Some(violation) = self.report().violations().first() {
            return Err(violation.to_string());
        }
        match self.linearizability() {
            Verdict::Linearizable => Ok(Verdict::Linearizable),
            verdict @ (Verdict::Illegal { .. } | Verdict::Unknown { .. }) => {
                Err(format!("the history of the calls: {verdict:?}"))
            }
        }
    }

    fn judge(&mut self) {
        self.checker.observe(&self.world, self.world.events());
        self.world.clear_events();
    }
}

/// Whether the client has no call under way, queued, or still to be generated.
pub fn is_done(world: &World, client: ClientId) -> bool {
    world.client(client).is_none_or(|one| one.is_done(world.now()))
}
