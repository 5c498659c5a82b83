//! The course's tests on nodes.

use super::decisions::Decisions;
use super::failure::{self, Result, text_of};
use super::nodes::Nodes;
use super::run::{Run, is_always_wrong};
use super::world::NodeWorld;
use crate::hunt::Fault;
use kvraft_engine::kv::{ClerkInput, Command, Text};
use kvraft_sim::course::Test;
use kvraft_sim::course::cluster::{Cluster, Limits, Reliability, Snapshots, Storage, Traffic};
use serde_json::json;

/// Runs the course's tests on nodes.
pub trait OnNodes {
    /// The same seed gives the same run, if each node's output follows from its input.
    fn run(&self, seed: u64, nodes: &mut dyn Nodes) -> Run;

    /// The same run with its losses, late responses, partitions and crashes as decisions in the
    /// trace, for a [`Shrinker`](crate::hunt::Shrinker); with `only`, without all others.
    ///
    /// A test relies on its partitions and crashes. If one is switched off, a demand that is not
    /// met ends the run without a result.
    fn replay(&self, seed: u64, only: Option<&[u64]>, nodes: &mut dyn Nodes) -> Run;
}

impl OnNodes for Test {
    fn run(&self, seed: u64, nodes: &mut dyn Nodes) -> Run {
        run_in(self, NodeWorld::new(nodes, self.servers, seed), seed)
    }

    fn replay(&self, seed: u64, only: Option<&[u64]>, nodes: &mut dyn Nodes) -> Run {
        let mut world = NodeWorld::new(nodes, self.servers, seed);
        world.decisions = Some(Decisions::new(seed, only));
        run_in(self, world, seed)
    }
}

/// Plays the script of a test in a new world.
pub(super) fn play_in(test: &Test, world: &mut NodeWorld<'_>, seed: u64) -> Result {
    world.set_network(test.network());
    let every: u16 = if test.clients == 0 { 10 } else { 25 };
    world.snapshot_every = test.has_snapshots().then_some(every.into());
    world.add_clients(test.clients);
    let snapshots = test.has_snapshots().then_some(Snapshots {
        due: 2 * u64::from(every),
        log_max: 8 * usize::from(every),
        long_log: failure::LONG_LOG,
    });
    // Clients rest between calls, so that a test has about as many operations as in the course.
    let call_chance = 1000 / (2 + test.clients);
    let limits = Limits { snapshots, burst: None, in_churn: 0, call_every: 10, call_chance };
    test.play(world, limits, seed)
}

fn run_in(test: &Test, mut world: NodeWorld<'_>, seed: u64) -> Run {
    let failure = play_in(test, &mut world, seed).err();
    let failure = failure.filter(|failure| !world.is_off_script || is_always_wrong(failure));
    world.end_calls();
    // Persistence is a later part of the lab, also for a node among servers that have it.
    if world.nodes.are_mixed() && !world.machine(0).saved.is_written {
        world.trace.omit_writes();
    }
    if failure.is_some() || !world.is_off_script {
        world.trace_result(test.name, failure.as_ref());
    }
    world.into_run(test.name, seed, failure)
}

impl Cluster for NodeWorld<'_> {
    fn now(&self) -> u64 {
        self.now
    }

    fn step_until(&mut self, end: u64) -> Result<bool> {
        self.handle_next(end)
    }

    fn set_network(&mut self, network: Reliability) {
        self.network.reliability = network;
    }

    fn arrange(&mut self, sides: &[Option<u32>]) {
        let sides = self.decide_sides(sides);
        self.relink(|world| {
            world.machines.iter_mut().zip(sides).for_each(|(machine, side)| machine.side = side);
        });
    }

    fn traffic(&self) -> Traffic {
        self.traffic
    }

    fn crash(&mut self, server: u32) {
        if self.decide_outage(Fault::Crash, &[server]) {
            self.end_life(server);
        }
    }

    fn boot(&mut self, server: u32) -> Result {
        self.end_outages(|outage| outage.fault == Fault::Crash && outage.servers == [server]);
        self.begin_life(server)
    }

    fn is_up(&self, server: u32) -> bool {
        self.memory(server).is_up
    }

    fn is_leader(&self, server: u32) -> bool {
        self.memory(server).state.as_ref().is_some_and(|shown| shown.role == "leader")
    }

    fn term(&self, server: u32) -> u64 {
        self.memory(server).state.as_ref().map_or(0, |shown| shown.term)
    }

    fn applied(&self, server: u32) -> u64 {
        self.memory(server).applied
    }

    fn storage(&self, server: u32) -> Storage {
        let saved = &self.machine(server).saved;
        let snapshot = saved.snapshot.as_ref().map(|snapshot| snapshot.data.len());
        Storage { log: saved.entries().len(), snapshot }
    }

    fn propose(&mut self, server: u32, command: &str) -> Result<Option<u64>> {
        let accepted = self.offer(server, command, None)?;
        if let Some(index) = accepted.filter(|_| self.decisions.is_some()) {
            let step = json!({ "s": server, "command": text_of(Some(command)), "index": index });
            self.trace.step(self.now, "command", step);
        }
        Ok(accepted)
    }

    fn command(&self, index: u64) -> Option<&str> {
        self.ledger.command(index)
    }

    fn last_applied(&self) -> u64 {
        self.ledger.last()
    }

    fn attach(&mut self, client: u32, side: Option<u32>) {
        self.callers[client as usize].side = side;
    }

    fn call(&mut self, client: u32, command: Command) {
        self.step_clerk(client, Some(ClerkInput::Call(command)));
    }

    fn is_calling(&self, client: u32) -> bool {
        self.callers[client as usize].call.is_some()
    }

    fn take_read(&mut self, client: u32) -> Option<Text> {
        self.callers[client as usize].read.take()
    }
}
