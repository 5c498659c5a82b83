//! Three KV servers whose disks take no time. A message arrives when the test says so.

use kvraft_engine::kv::{
    Command, KvConfig, KvEffect, KvError, KvInput, KvOptions, KvServer, OldLog, OldWriter, Op,
    Reply, Request, SessionRule, SessionRuleRefused,
};
use kvraft_engine::raft::{Config, Durable, Envelope, Input, Limits, Membership, Revision, Server};
use kvraft_engine::types::{ClientId, NodeId, RequestNumber};

/// How a server starts.
#[derive(Clone, Copy, Debug, Default)]
pub struct Options {
    pub sessions_max: Option<usize>,
    pub first_rule: Option<SessionRule>,
    /// `KvServer::open` with this writer. Otherwise the simulator's server, which can lead without a rule.
    pub writer: Option<OldWriter>,
}

impl Options {
    pub fn start(self, at: usize, disk: &Durable<Op>) -> Result<KvServer, KvError> {
        let Self { sessions_max, first_rule, writer } = self;
        let founders = [1, 2, 3].map(NodeId);
        if let Some(writer) = writer {
            let mut options = KvOptions::default();
            options.raft = Config::default();
            options.session_rule = first_rule;
            options.log_before_rule = OldLog { writer, sessions_max };
            return KvServer::open(id(at), &founders, disk.clone(), options);
        }
        let members = Membership::new(founders);
        let raft = Server::start(id(at), members, Config::default(), disk.clone(), at as u64);
        simulated(raft.expect("it is valid"), sessions_max, first_rule)
    }
}

/// A server of the simulator, or the error that it has at its start.
pub fn simulated(
    raft: Server<Op>,
    sessions_max: Option<usize>,
    first_rule: Option<SessionRule>,
) -> Result<KvServer, KvError> {
    let config = KvConfig { sessions_max, ..KvConfig::default() };
    // From revision 4 on, a server with `first_rule` is that of `KvServer::open`.
    let mut limits = Limits::default();
    limits.revision = Revision::R3;
    let server = KvServer::simulated(raft, &config, limits, first_rule);
    server.error().map_or(Ok(server), Err)
}

pub fn id(at: usize) -> NodeId {
    NodeId([1, 2, 3][at])
}

pub fn request(client: u32, number: u64, command: Command) -> KvInput {
    let (client, number) = (ClientId(client), RequestNumber(number));
    KvInput::Request(Request { client, number, command }.into())
}

pub struct Trio {
    pub options: Options,
    pub servers: [KvServer; 3],
    pub disks: [Durable<Op>; 3],
    pub mail: Vec<Envelope<Op>>,
    pub replies: Vec<Reply>,
}

impl Trio {
    /// A new cluster that the first server leads.
    pub fn new(options: Options) -> Self {
        let disks = [(); 3].map(|()| Durable::default());
        let servers = [0, 1, 2].map(|at| options.start(at, &disks[at]).expect("it is new"));
        let mut trio = Self { options, servers, disks, mail: Vec::new(), replies: Vec::new() };
        trio.elect(0);
        trio.settle();
        trio
    }

    pub fn restart(&mut self, at: usize) -> Result<(), KvError> {
        self.servers[at] = self.options.start(at, &self.disks[at])?;
        Ok(())
    }

    pub fn restart_all(&mut self) {
        self.mail.clear();
        for at in 0..3 {
            self.restart(at).expect("it can start");
        }
    }

    pub fn step(&mut self, at: usize, input: KvInput) {
        let mut effects = Vec::new();
        self.servers[at].step(input, &mut effects);
        self.carry_out(at, effects);
    }

    pub fn propose_rule(&mut self, at: usize, rule: SessionRule) -> Result<(), SessionRuleRefused> {
        let mut effects = Vec::new();
        let outcome = self.servers[at].propose_session_rule(rule, &mut effects);
        self.carry_out(at, effects);
        outcome
    }

    fn carry_out(&mut self, at: usize, effects: Vec<KvEffect>) {
        let mut last_write = None;
        for effect in effects {
            if let KvEffect::Persist { id, write } = effect {
                self.disks[at].apply(&write);
                last_write = Some(id);
            } else if let KvEffect::Send { envelope, .. } = effect {
                self.mail.push(envelope);
            } else if let KvEffect::Reply { reply, .. } = effect {
                self.replies.push(reply);
            }
        }
        if let Some(id) = last_write {
            self.step(at, KvInput::Raft(Input::Persisted(id)));
        }
    }

    pub fn deliver_oldest(&mut self) {
        if !self.mail.is_empty() {
            let envelope = self.mail.remove(0);
            self.step(envelope.to.0 as usize - 1, KvInput::Raft(Input::Receive(envelope)));
        }
    }

    /// Ends at the moment at which the server becomes leader, or has lost.
    pub fn elect(&mut self, at: usize) {
        self.step(at, KvInput::Raft(Input::ElectionTimeout));
        while !self.servers[at].raft().is_leader() && !self.mail.is_empty() {
            self.deliver_oldest();
        }
    }

    /// Delivers all messages, and then a heartbeat, so that the followers apply what is committed.
    pub fn settle(&mut self) {
        for _ in 0..2 {
            for at in 0..3 {
                self.step(at, KvInput::Raft(Input::Heartbeat));
            }
            while !self.mail.is_empty() {
                self.deliver_oldest();
            }
        }
    }

    /// The reply of the first server to a request.
    pub fn ask(&mut self, input: KvInput) -> Option<Reply> {
        self.replies.clear();
        self.step(0, input);
        self.settle();
        self.replies.pop()
    }

    pub fn errors(&self) -> Vec<KvError> {
        self.servers.iter().filter_map(KvServer::error).collect()
    }
}
