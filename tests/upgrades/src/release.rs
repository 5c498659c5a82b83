//! A server and a Clerk of any release, behind today's types. All data crosses through serde, as
//! it does through a real disk or network.

use kvraft_engine::kv::{ClerkEffect, ClerkInput, KvConfig, Op, Reply, SessionRule};
use kvraft_engine::raft::{Durable, Envelope, Write};
use kvraft_engine::types::{ClientId, LogIndex, NodeId, RequestNumber};
use serde::Serialize;
use serde::de::DeserializeOwned;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Release {
    V013,
    V014,
    V015,
    V016,
    Today,
}

/// The options of a server.
#[derive(Clone, Debug, Default)]
pub struct Options {
    pub servers: u32,
    pub kv: KvConfig,
    pub is_production: bool,
    pub coalesce: bool,
    pub chunk_max: Option<usize>,
    /// `KvServer::start` instead of `new`, in the releases that have it.
    pub uses_start: bool,
    /// The first release in which the driver gives start ids.
    pub start_ids_from: Option<Release>,
}

#[derive(Clone)]
pub enum Input {
    Tick(u64),
    Timeout,
    Compact,
    Persisted(u64),
    Message(Envelope<Op>),
    Request(Op),
    /// Only for releases from 0.1.6 on.
    Rule(SessionRule),
}

pub enum Output {
    Persist(u64, Write<Op>),
    Send(u64, Envelope<Op>),
    Reply(ClientId, RequestNumber, Reply),
    /// The digest of the store after an entry, and the request if it was executed.
    State(LogIndex, u64, Option<Op>),
}

pub trait Server {
    fn step(&mut self, input: Input) -> Vec<Output>;
    fn error(&self) -> Option<String>;
    fn value(&self, key: &str) -> String;
}

pub trait Clerk {
    fn step(&mut self, input: ClerkInput) -> Vec<ClerkEffect>;
}

impl Release {
    pub fn server(
        self,
        id: NodeId,
        options: &Options,
        disk: &Durable<Op>,
        start: u64,
    ) -> Box<dyn Server> {
        let start_id = options.start_ids_from.filter(|&first| first <= self).map(|_| start);
        let make =
            [v013::server, v014::server, v015::server, v016::server, today::server][self as usize];
        make(id, options, disk, start_id)
    }

    pub fn clerk(self, id: ClientId, servers: u32) -> Box<dyn Clerk> {
        [v013::clerk, v014::clerk, v015::clerk, v016::clerk, today::clerk][self as usize](
            id, servers,
        )
    }
}

/// A Clerk of `Clerk::open`, which only today's release has.
pub fn opening_clerk(id: ClientId, servers: u32) -> Box<dyn Clerk> {
    use kvraft_engine::kv;
    let config = kv::ClerkConfig { give_up_after: Some(2000), ..Default::default() };
    Box::new(kv::Clerk::open(id, &(1..=servers).map(NodeId).collect::<Vec<_>>(), config))
}

/// The same data in the type of another release.
fn cross<T: DeserializeOwned>(data: &impl Serialize) -> T {
    postcard::from_bytes(&postcard::to_stdvec(data).unwrap()).expect("every release reads it")
}

/// What 0.1.3 lacks.
macro_rules! constructor {
    (new) => {
        fn construct(
            raft: raft::Server<kv::Op>,
            config: kv::KvConfig,
            _: bool,
            _: Option<u64>,
        ) -> kv::KvServer {
            kv::KvServer::new(raft, config)
        }

        fn error_of(_: &kv::KvServer) -> Option<String> {
            None
        }
    };
    (start) => {
        fn construct(
            raft: raft::Server<kv::Op>,
            config: kv::KvConfig,
            uses_start: bool,
            start_id: Option<u64>,
        ) -> kv::KvServer {
            let raft = start_id.into_iter().fold(raft, raft::Server::with_start_id);
            if uses_start {
                kv::KvServer::start(raft, config).unwrap()
            } else {
                kv::KvServer::new(raft, config)
            }
        }

        fn error_of(server: &kv::KvServer) -> Option<String> {
            server.error().map(|error| error.to_string())
        }
    };
}

/// What the releases before 0.1.6 lack.
macro_rules! session_rule {
    (without_rule) => {
        fn propose_rule(_: &mut kv::KvServer, _: SessionRule) -> Vec<kv::KvEffect> {
            panic!("all servers are upgraded first")
        }
    };
    (with_rule) => {
        fn propose_rule(server: &mut kv::KvServer, rule: SessionRule) -> Vec<kv::KvEffect> {
            let mut effects = Vec::new();
            let rule = kv::SessionRule::from_number(rule.number());
            // Only the leader accepts it.
            _ = server.propose_session_rule(rule, &mut effects);
            effects
        }
    };
}

macro_rules! release {
    ($name:ident, $engine:ident, $constructor:ident, $rule:ident) => {
        mod $name {
            use super::*;
            use $engine::{kv, raft, types};

            constructor!($constructor);
            session_rule!($rule);

            pub fn server(
                id: NodeId,
                options: &Options,
                disk: &Durable<Op>,
                start_id: Option<u64>,
            ) -> Box<dyn Server> {
                let mut config = raft::Config::default();
                if options.is_production {
                    config = raft::Config::production();
                }
                config.coalesce = options.coalesce;
                config.chunk_max = options.chunk_max.unwrap_or(config.chunk_max);
                let members = raft::Membership::new((1..=options.servers).map(types::NodeId));
                let seed = id.0.into();
                let raft = raft::Server::start(cross(&id), members, config, cross(disk), seed);
                let KvConfig { max_raft_state, sessions_max } = options.kv;
                let config = kv::KvConfig { max_raft_state, sessions_max };
                Box::new(construct(raft.unwrap(), config, options.uses_start, start_id))
            }

            pub fn clerk(id: ClientId, servers: u32) -> Box<dyn Clerk> {
                let config = kv::ClerkConfig { give_up_after: Some(2000), ..Default::default() };
                let servers = (1..=servers).map(types::NodeId).collect();
                Box::new(kv::Clerk::new(cross(&id), servers, config))
            }

            impl Server for kv::KvServer {
                fn step(&mut self, input: Input) -> Vec<Output> {
                    use kv::KvInput::{Compact, Raft, Request};
                    let input = match input {
                        Input::Tick(elapsed) => Raft(raft::Input::Tick { elapsed }),
                        Input::Timeout => Raft(raft::Input::ElectionTimeout),
                        Input::Compact => Compact,
                        Input::Persisted(id) => Raft(raft::Input::Persisted(raft::WriteId(id))),
                        Input::Message(envelope) => Raft(raft::Input::Receive(cross(&envelope))),
                        Input::Request(request) => Request(cross(&request)),
                        Input::Rule(rule) => {
                            let effects = propose_rule(self, rule);
                            return effects.into_iter().filter_map(output).collect();
                        }
                    };
                    let mut effects = Vec::new();
                    self.step(input, &mut effects);
                    effects.into_iter().filter_map(output).collect()
                }

                fn error(&self) -> Option<String> {
                    error_of(self)
                }

                fn value(&self, key: &str) -> String {
                    self.store().get(key).unwrap_or_default().to_owned()
                }
            }

            fn output(effect: kv::KvEffect) -> Option<Output> {
                use kv::KvEffect::*;
                Some(match effect {
                    Persist { id, write } => Output::Persist(id.0, cross(&write)),
                    Send { after, envelope } => Output::Send(after.0, cross(&envelope)),
                    Reply { client, number, reply } => {
                        Output::Reply(cross(&client), cross(&number), cross(&reply))
                    }
                    Applied(kv::Applied { id, request, outcome, digest }) => {
                        let executed = request.filter(|_| outcome == kv::Execution::Executed);
                        Output::State(cross(&id.index), digest, cross(&executed))
                    }
                    Restored { last, digest } => Output::State(cross(&last.index), digest, None),
                    RaftEvent(_) | ChangeAccepted(_) => return None,
                })
            }

            impl Clerk for kv::Clerk {
                fn step(&mut self, input: ClerkInput) -> Vec<ClerkEffect> {
                    let input = match input {
                        ClerkInput::Call(command) => kv::ClerkInput::Call(cross(&command)),
                        ClerkInput::Tick { elapsed } => kv::ClerkInput::Tick { elapsed },
                        ClerkInput::AskAgain { server } => {
                            kv::ClerkInput::AskAgain { server: cross(&server) }
                        }
                        ClerkInput::Reply { from, number, reply } => {
                            let (from, number, reply) = cross(&(from, number, reply));
                            kv::ClerkInput::Reply { from, number, reply }
                        }
                    };
                    let mut effects = Vec::new();
                    self.step(input, &mut effects);
                    let crossed = effects.into_iter().map(|effect| match effect {
                        kv::ClerkEffect::Send { to, request } => {
                            ClerkEffect::Send { to: cross(&to), request: cross(&request) }
                        }
                        kv::ClerkEffect::Return { number, answer } => {
                            ClerkEffect::Return { number: cross(&number), answer: cross(&answer) }
                        }
                    });
                    crossed.collect()
                }
            }
        }
    };
}

release!(v013, engine_3, new, without_rule);
release!(v014, engine_4, start, without_rule);
release!(v015, engine_5, start, without_rule);
release!(v016, engine_6, start, with_rule);
release!(today, kvraft_engine, start, with_rule);

/// A client that numbers its requests itself, for example by the time: `first + n * stride`.
pub struct OwnNumbers {
    pub clerk: Box<dyn Clerk>,
    pub first: u64,
    pub stride: u64,
}

impl Clerk for OwnNumbers {
    fn step(&mut self, mut input: ClerkInput) -> Vec<ClerkEffect> {
        if let ClerkInput::Reply { number, .. } = &mut input {
            number.0 = number.0.saturating_sub(self.first) / self.stride;
        }
        let mut effects = self.clerk.step(input);
        for effect in &mut effects {
            // The opening of a session keeps the number 0.
            if let ClerkEffect::Send { request, .. } = effect
                && request.number.0 > 0
            {
                Op::make_mut(request).number.0 = self.first + request.number.0 * self.stride;
            }
        }
        effects
    }
}
