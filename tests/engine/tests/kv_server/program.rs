//! A cluster with disks, as a reader of the README writes it. Messages arrive at once, unless the
//! test keeps them in `late`.

use kvraft_engine::kv::{
    Answer, Clerk, ClerkEffect, ClerkInput, Command, KvEffect, KvInput, KvOptions, KvServer,
    KvWarning, Op, SessionRule,
};
use kvraft_engine::raft::{Durable, Envelope, Input, Write};
use kvraft_engine::types::{ClientId, NodeId};
use std::collections::{BTreeMap, VecDeque};

pub const FOUNDERS: [NodeId; 3] = [NodeId(1), NodeId(2), NodeId(3)];

pub fn with_rule(rule: Option<SessionRule>) -> KvOptions {
    let mut options = KvOptions::default();
    options.session_rule = rule;
    options
}

pub fn at_most(sessions: u32) -> SessionRule {
    SessionRule::keep_at_most(sessions).expect("it is not 0")
}

#[derive(Default)]
pub struct Program {
    pub options: KvOptions,
    pub servers: BTreeMap<NodeId, KvServer>,
    pub disks: BTreeMap<NodeId, Durable<Op>>,
    pub delays: Option<fn(&Envelope<Op>) -> bool>,
    pub late: Vec<Envelope<Op>>,
    pub replies: Vec<(ClientId, ClerkInput)>,
    pub warnings: Vec<(NodeId, KvWarning)>,
    pub snapshot_bytes: usize,
}

impl Program {
    pub fn new(options: KvOptions) -> Self {
        let mut program = Self { options, ..Self::default() };
        program.restart_all();
        program
    }

    pub fn restart_all(&mut self) {
        for id in FOUNDERS {
            self.start(id);
        }
    }

    pub fn start(&mut self, id: NodeId) {
        let founders: &[NodeId] = if FOUNDERS.contains(&id) { &FOUNDERS } else { &[] };
        self.start_with(&[id], founders);
    }

    pub fn start_with(&mut self, ids: &[NodeId], founders: &[NodeId]) {
        for &id in ids {
            let disk = self.disks.entry(id).or_default().clone();
            let server = KvServer::open(id, founders, disk, self.options.clone());
            self.servers.insert(id, server.expect("it can start"));
        }
    }

    pub fn step(&mut self, id: NodeId, input: KvInput) {
        let (Some(server), mut effects) = (self.servers.get_mut(&id), Vec::new()) else { return };
        server.try_step(input, &mut effects).expect("it works");
        self.carry_out(id, effects);
    }

    pub fn carry_out(&mut self, id: NodeId, effects: Vec<KvEffect>) {
        let mut pending = VecDeque::from([(id, effects)]);
        while let Some((from, effects)) = pending.pop_front() {
            let warnings = self.servers.get_mut(&from).expect("it runs").take_warnings();
            self.warnings.extend(warnings.into_iter().map(|warning| (from, warning)));
            for effect in effects {
                let Some((to, input)) = self.follows_from(from, effect) else { continue };
                let (Some(server), mut effects) = (self.servers.get_mut(&to), vec![]) else {
                    continue;
                };
                server.try_step(KvInput::Raft(input), &mut effects).expect("it works");
                pending.push_back((to, effects));
            }
        }
    }

    fn follows_from(&mut self, from: NodeId, effect: KvEffect) -> Option<(NodeId, Input<Op>)> {
        if let KvEffect::Persist { id, write } = effect {
            if let Write::Snapshot(snapshot) = &write {
                self.snapshot_bytes += snapshot.data.len();
            }
            self.disks.entry(from).or_default().apply(&write);
            return Some((from, Input::Persisted(id)));
        } else if let KvEffect::Send { envelope, .. } = effect {
            if !self.delays.is_some_and(|delays| delays(&envelope)) {
                return Some((envelope.to, Input::Receive(envelope)));
            }
            self.late.push(envelope);
        } else if let KvEffect::Reply { client, number, reply } = effect {
            self.replies.push((client, ClerkInput::Reply { from, number, reply }));
        }
        None
    }

    pub fn all(&mut self, input: &KvInput) {
        for id in self.servers.keys().copied().collect::<Vec<_>>() {
            self.step(id, input.clone());
        }
    }

    pub fn pass(&mut self, ticks: u64) {
        for _ in 0..ticks / 10 {
            self.all(&KvInput::Raft(Input::Tick { elapsed: 10 }));
        }
    }

    pub fn leader(&self) -> NodeId {
        let leaders = self.servers.values().map(KvServer::raft).filter(|raft| raft.is_leader());
        leaders.max_by_key(|raft| raft.current_term()).expect("a server leads").id()
    }

    /// Panics if the call does not return within 30 seconds.
    pub fn call(&mut self, clerk: &mut Clerk, command: Command) -> Option<Answer> {
        let mut effects = Vec::new();
        self.replies.clear();
        clerk.step(ClerkInput::Call(command), &mut effects);
        for _ in 0..3000 {
            for effect in std::mem::take(&mut effects) {
                match effect {
                    ClerkEffect::Send { to, request } => self.step(to, KvInput::Request(request)),
                    ClerkEffect::Return { answer, .. } => return answer,
                }
            }
            if self.replies.is_empty() {
                self.pass(10);
                clerk.step(ClerkInput::Tick { elapsed: 10 }, &mut effects);
            }
            for (_, reply) in self.replies.drain(..) {
                clerk.step(reply, &mut effects);
            }
        }
        panic!("the call has not returned");
    }

    pub fn value(&self, key: &str) -> &str {
        self.servers[&self.leader()].store().get(key).map_or("", |value| value)
    }
}
