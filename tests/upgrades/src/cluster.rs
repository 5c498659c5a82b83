//! Servers, clients, disks and a network in virtual time, and the checks of what they do.

use crate::release::{Clerk, Input, Options, Output, Release, Server};
use kvraft_engine::kv::{Answer, ClerkEffect, ClerkInput, Command, Op, SessionRule};
use kvraft_engine::raft::{Durable, Envelope, Write};
use kvraft_engine::rng::Rng;
use kvraft_engine::types::{ClientId, LogIndex, NodeId};
use kvraft_sim::check::linearizability::{Call, Outcome, Verdict, check_calls};
use std::collections::{BTreeMap, VecDeque};

/// The ticks by which all clocks advance at a time.
pub const STEP: u64 = 5;

/// The faults of the network and the disks. Chances are in permille.
#[derive(Clone, Debug, Default)]
pub struct Faults {
    pub loss: u32,
    /// The chance that a copy of a message arrives up to a second later.
    pub late_copies: u32,
    pub delay_max: u64,
    pub snapshot_ticks: u64,
    pub isolated: Option<NodeId>,
}

pub struct Node {
    pub release: Release,
    pub server: Box<dyn Server>,
    pub disk: Durable<Op>,
    starts: u64,
    /// The writes under way, each with its number and the time at which it may end.
    writes: VecDeque<(u64, u64, Write<Op>)>,
    saved: u64,
    /// The messages that wait for a write.
    held: Vec<(u64, Envelope<Op>)>,
}

#[derive(Clone)]
enum Packet {
    ToServer(NodeId, Input),
    ToClient(ClientId, ClerkInput),
}

pub struct Cluster {
    /// The options with which a server starts.
    pub options: Options,
    pub faults: Faults,
    pub nodes: BTreeMap<NodeId, Node>,
    pub history: Vec<Call>,
    /// By id: the Clerk, and the position of its running call in the history.
    clients: Vec<(Box<dyn Clerk>, Option<usize>)>,
    now: u64,
    rng: Rng,
    packets: BTreeMap<u64, Vec<Packet>>,
    /// The digest of the store after each entry, on the first server that applied it.
    digests: BTreeMap<LogIndex, (Release, u64)>,
    difference: Option<String>,
}

impl Cluster {
    /// A cluster of one release, which S1 leads.
    pub fn new(release: Release, options: Options, seed: u64) -> Self {
        let mut cluster = Self {
            options,
            faults: Faults::default(),
            nodes: BTreeMap::new(),
            history: Vec::new(),
            clients: Vec::new(),
            now: 0,
            rng: Rng::new(seed),
            packets: BTreeMap::new(),
            digests: BTreeMap::new(),
            difference: None,
        };
        for id in cluster.ids() {
            cluster.restart(id, release);
        }
        cluster.give(NodeId(1), Input::Timeout);
        cluster.run(100);
        cluster.give(NodeId(1), Input::Grow(cluster.options.servers));
        cluster.run(300);
        cluster
    }

    pub fn ids(&self) -> Vec<NodeId> {
        (1..=self.options.servers).map(NodeId).collect()
    }

    /// Crashes a server, and starts `release` on its disk.
    pub fn restart(&mut self, id: NodeId, release: Release) {
        let earlier = self.nodes.remove(&id);
        let (disk, starts) = earlier.map(|node| (node.disk, node.starts + 1)).unwrap_or_default();
        let server = release.server(id, &self.options, &disk, starts);
        let (writes, held) = Default::default();
        self.nodes.insert(id, Node { release, server, disk, starts, writes, saved: 0, held });
    }

    pub fn add_client(&mut self, make: impl FnOnce(ClientId, u32) -> Box<dyn Clerk>) -> ClientId {
        let id = ClientId(self.clients.len() as u32);
        self.clients.push((make(id, self.options.servers), None));
        id
    }

    pub fn is_busy(&self, client: ClientId) -> bool {
        self.clients[client.0 as usize].1.is_some()
    }

    pub fn begin_call(&mut self, client: ClientId, command: Command) {
        self.clients[client.0 as usize].1 = Some(self.history.len());
        self.history.push(Call {
            process: self.history.len() as u64,
            command: command.clone(),
            call: self.now + 1,
            returned: None,
            outcome: Outcome::Unknown,
        });
        self.tell(client, ClerkInput::Call(command));
    }

    /// Runs until the call returns.
    pub fn call(&mut self, client: ClientId, command: Command) -> Option<Answer> {
        self.begin_call(client, command);
        while self.is_busy(client) {
            self.run(STEP);
        }
        let Outcome::Answered(answer) = &self.history.last()?.outcome else { return None };
        Some(answer.clone())
    }

    pub fn run(&mut self, ticks: u64) {
        for _ in 0..ticks / STEP {
            self.now += STEP;
            for id in self.ids() {
                self.give(id, Input::Tick(STEP));
                self.finish_writes(id);
            }
            for client in (0..self.clients.len() as u32).map(ClientId) {
                self.tell(client, ClerkInput::Tick { elapsed: STEP });
            }
            let later = self.packets.split_off(&(self.now + 1));
            for packet in std::mem::replace(&mut self.packets, later).into_values().flatten() {
                match packet {
                    Packet::ToServer(id, input) => self.give(id, input),
                    Packet::ToClient(id, input) => self.tell(id, input),
                }
            }
        }
    }

    pub fn give(&mut self, id: NodeId, input: Input) {
        for output in self.node(id).server.step(input) {
            match output {
                Output::Persist(number, write) => {
                    let is_snapshot = matches!(write, Write::Snapshot(_));
                    let end = self.now + if is_snapshot { self.faults.snapshot_ticks } else { 0 };
                    self.node(id).writes.push_back((number, end, write));
                }
                Output::Send(after, envelope) => self.node(id).held.push((after, envelope)),
                Output::Reply(client, number, reply) => {
                    self.send(Packet::ToClient(
                        client,
                        ClerkInput::Reply { from: id, number, reply },
                    ));
                }
                Output::State(index, digest) => self.compare(id, index, digest),
            }
        }
        let Node { held, saved, .. } = self.node(id);
        for (_, envelope) in held.extract_if(.., |(after, _)| after <= saved).collect::<Vec<_>>() {
            if self.faults.isolated.is_none_or(|alone| alone != id && alone != envelope.to) {
                self.send(Packet::ToServer(envelope.to, Input::Message(envelope)));
            }
        }
    }

    /// Gives a session rule to whichever server leads.
    pub fn propose_rule(&mut self, rule: SessionRule) {
        for id in self.ids() {
            self.give(id, Input::Rule(rule));
        }
    }

    /// The error of a server that has stopped.
    pub fn error(&self) -> Option<String> {
        self.nodes.values().find_map(|node| node.server.error())
    }

    /// No server has stopped, and all starts of all servers had the same store after each entry.
    pub fn check_stores(&self) -> Result<(), String> {
        self.difference.clone().or(self.error()).map_or(Ok(()), Err)
    }

    pub fn check_history(&self) -> Result<(), String> {
        match check_calls(&self.history, 10_000_000) {
            Verdict::Linearizable => Ok(()),
            verdict => Err(format!("the history: {verdict:?}")),
        }
    }

    fn compare(&mut self, id: NodeId, index: LogIndex, digest: u64) {
        let release = self.node(id).release;
        let (first, expected) = *self.digests.entry(index).or_insert((release, digest));
        if digest != expected && self.difference.is_none() {
            self.difference = Some(format!("{first:?} and {release:?} differ after entry {index}"));
        }
    }

    fn node(&mut self, id: NodeId) -> &mut Node {
        self.nodes.get_mut(&id).unwrap()
    }

    fn finish_writes(&mut self, id: NodeId) {
        let now = self.now;
        while let Some((number, _, write)) =
            self.node(id).writes.pop_front_if(|(_, end, _)| *end <= now)
        {
            self.node(id).disk.apply(&write);
            self.node(id).saved = number;
            self.give(id, Input::Persisted(number));
        }
    }

    fn tell(&mut self, client: ClientId, input: ClerkInput) {
        for effect in self.clients[client.0 as usize].0.step(input) {
            match effect {
                ClerkEffect::Send { to, request } => {
                    self.send(Packet::ToServer(to, Input::Request(request)));
                }
                ClerkEffect::Return { answer, .. } => {
                    let call = &mut self.history[self.clients[client.0 as usize].1.take().unwrap()];
                    call.returned = Some(self.now);
                    call.outcome = answer.map_or(Outcome::Unknown, Outcome::Answered);
                }
            }
        }
    }

    fn send(&mut self, packet: Packet) {
        let Faults { loss, late_copies, delay_max, .. } = self.faults;
        for (chance, delay_max) in [(1000 - loss, delay_max), (late_copies, 1000)] {
            if self.rng.chance(chance) {
                let arrival = self.now + self.rng.between(0, delay_max);
                self.packets.entry(arrival).or_default().push(packet.clone());
            }
        }
    }
}
