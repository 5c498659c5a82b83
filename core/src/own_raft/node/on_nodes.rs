//! The course's tests on nodes.

use super::failure::{self, Failure, Result};
use super::nodes::Nodes;
use super::world::{Memory, NodeWorld};
use crate::course::Test;
use crate::course::cluster::{Cluster, Limits, Reliability, Snapshots, Storage, Traffic};
use crate::kv::{ClerkInput, Command, Text};
use serde_json::json;

/// A test that was run with one seed.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Run {
    /// Why the test failed. A test may pass although the judges find a violation in its trace.
    pub failure: Option<Failure>,
    /// The content of a `raft.jsonl`.
    pub trace: String,
    /// The virtual time at its end, in ms.
    pub virtual_ms: u64,
    /// The number of lines that nodes were given.
    pub lines: u64,
    /// The number of requests between servers.
    pub rpcs: u64,
}

impl Test {
    /// Runs the test on nodes. The same seed gives the same run, if each node's output follows from its input.
    pub fn run(&self, seed: u64, nodes: &mut dyn Nodes) -> Run {
        let mut world = NodeWorld::new(nodes, self.servers, seed);
        world.set_network(self.network());
        let every: u16 = if self.clients == 0 { 10 } else { 25 };
        world.snapshot_every = self.has_snapshots().then_some(every.into());
        world.add_clients(self.clients);
        let snapshots = self.has_snapshots().then_some(Snapshots {
            due: 2 * u64::from(every),
            log_max: 8 * usize::from(every),
            long_log: failure::LONG_LOG,
        });
        // Clients rest between calls, so that a test has about as many operations as in the course.
        let call_chance = 1000 / (2 + self.clients);
        let limits = Limits { snapshots, burst: None, in_churn: 0, call_every: 10, call_chance };
        let failure = self.play(&mut world, limits, seed).err();
        (0..self.clients).for_each(|client| world.end_call(client, None));
        // Persistence is a later part of the lab, also for a node among servers that have it.
        if world.nodes.are_mixed() && !world.machine(0).saved.is_written {
            world.trace.omit_writes();
        }

        let NodeWorld { mut trace, now, lines, traffic, .. } = world;
        let text = failure.as_ref().map(ToString::to_string).unwrap_or_default();
        trace.object(
            now,
            "test",
            &json!({ "name": self.name, "ok": failure.is_none(), "text": text }),
        );
        let mut head = json!({
            "e": "run", "version": 1, "test": self.name, "seed": seed,
            "servers": self.servers, "first": 0, "unit": "ms", "nodes": true,
        });
        if !trace.has_own_kinds {
            head["messages"] = "all".into();
        }
        trace.text.insert_str(0, &format!("{head}\n"));
        Run { failure, trace: trace.text, virtual_ms: now, lines, rpcs: traffic.requests as u64 }
    }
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
        let pairs = self.all().flat_map(|from| self.all().map(move |to| (from, to)));
        let before: Vec<_> =
            pairs.map(|(from, to)| (from, to, self.are_linked(from, to))).collect();
        for (server, &side) in self.all().zip(sides) {
            self.machine_mut(server).side = side;
        }
        for (from, to, was_linked) in before {
            if from != to && was_linked != self.are_linked(from, to) {
                let event = if was_linked { "cut" } else { "mend" };
                self.trace.line(self.now, event, format_args!(r#""from":{from},"to":{to}"#));
            }
        }
    }

    fn traffic(&self) -> Traffic {
        self.traffic
    }

    fn crash(&mut self, server: u32) {
        let Memory { asked, .. } = std::mem::take(self.memory_mut(server));
        self.trace.server(self.now, "crash", server);
        for (_, id) in asked.into_values() {
            self.trace.message(self.now, "lost", id);
        }
    }

    fn boot(&mut self, server: u32) -> Result {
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
        self.offer(server, command, None)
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
