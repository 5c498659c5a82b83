//! A server and a Clerk of the last release or of today, behind today's types. All data crosses
//! through serde, as it does through a real disk or network.

use kvraft_engine::kv::{ClerkEffect, ClerkInput, Op, Reply, SessionRule};
use kvraft_engine::raft::{Durable, Envelope, Write};
use kvraft_engine::types::{ClientId, LogIndex, NodeId, RequestNumber};
use serde::Serialize;
use serde::de::DeserializeOwned;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Release {
    Last,
    Today,
}

/// The options of a server.
#[derive(Clone, Debug)]
pub struct Options {
    pub servers: u32,
    /// The number of founders. The other servers are added.
    pub founders: u32,
    pub max_raft_state: Option<u64>,
    /// The limit of the session rule.
    pub sessions_max: Option<u32>,
    pub is_production: bool,
    pub coalesce: bool,
    pub chunk_max: Option<usize>,
    pub has_start_ids: bool,
}

#[derive(Clone)]
pub enum Input {
    Tick(u64),
    Timeout,
    Compact,
    /// Asks the leader to make this many servers the voters.
    Grow(u32),
    Persisted(u64),
    Message(Envelope<Op>),
    Request(Op),
    Rule(SessionRule),
}

pub enum Output {
    Persist(u64, Write<Op>),
    Send(u64, Envelope<Op>),
    Reply(ClientId, RequestNumber, Reply),
    /// The digest of the store after an entry.
    State(LogIndex, u64),
}

pub trait Server {
    fn step(&mut self, input: Input) -> Vec<Output>;
    fn error(&self) -> Option<String>;
    fn has_rule(&self) -> bool;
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
        let start_id = options.has_start_ids.then_some(start);
        match self {
            Self::Last => Box::new(last::server(id, options, disk, start_id)),
            Self::Today => Box::new(today::server(id, options, disk, start_id)),
        }
    }

    pub fn clerk(self, id: ClientId, servers: u32) -> Box<dyn Clerk> {
        match self {
            Self::Last => Box::new(last::clerk(id, servers)),
            Self::Today => Box::new(today::clerk(id, servers)),
        }
    }
}

/// The same data in the type of another release.
fn cross<T: DeserializeOwned>(data: &impl Serialize) -> T {
    postcard::from_bytes(&postcard::to_vec(data).unwrap()).expect("every release reads it")
}

/// The same for an envelope. Only a format with field names lets a release skip a later field.
fn cross_by_name<T: DeserializeOwned>(data: &impl Serialize) -> T {
    serde_json::from_slice(&serde_json::to_vec(data).unwrap()).expect("every release reads it")
}

macro_rules! release {
    ($engine:ident) => {
        use super::*;
        use $engine::{kv, raft, types};

        pub fn ids(servers: u32) -> Vec<types::NodeId> {
            (1..=servers).map(types::NodeId).collect()
        }

        pub fn server(
            id: NodeId,
            options: &Options,
            disk: &Durable<Op>,
            start_id: Option<u64>,
        ) -> kv::KvServer {
            let mut own = kv::KvOptions::default();
            if !options.is_production {
                own.raft = raft::Config::default();
            }
            own.raft.coalesce = options.coalesce;
            own.raft.chunk_max = options.chunk_max.unwrap_or(own.raft.chunk_max);
            own.compaction =
                options.max_raft_state.map_or(own.compaction, kv::Compaction::AfterBytes);
            own.start_id = start_id;
            own.session_rule = options.sessions_max.map(kv::SessionRule::from_number);
            let founders = ids(if id.0 <= options.founders { options.founders } else { 0 });
            kv::KvServer::open(cross(&id), &founders, cross(disk), own).unwrap()
        }

        pub fn timeouts() -> kv::ClerkConfig {
            kv::ClerkConfig { give_up_after: Some(2000), ..Default::default() }
        }

        pub fn clerk(id: ClientId, servers: u32) -> kv::Clerk {
            kv::Clerk::open(cross(&id), &ids(servers), timeouts())
        }

        impl Server for kv::KvServer {
            fn step(&mut self, input: Input) -> Vec<Output> {
                use kv::KvInput::{Compact, Raft, Request};
                let input = match input {
                    Input::Tick(elapsed) => Raft(raft::Input::Tick { elapsed }),
                    Input::Timeout => Raft(raft::Input::ElectionTimeout),
                    Input::Compact => Compact,
                    Input::Grow(count) => Raft(raft::Input::ChangeMembership(raft::Change {
                        voters: ids(count),
                        learners: Vec::new(),
                    })),
                    Input::Persisted(id) => Raft(raft::Input::Persisted(raft::WriteId(id))),
                    Input::Message(envelope) => {
                        Raft(raft::Input::Receive(cross_by_name(&envelope)))
                    }
                    Input::Request(request) => Request(cross(&request)),
                    Input::Rule(rule) => {
                        let (rule, mut effects) =
                            (kv::SessionRule::from_number(rule.number()), Vec::new());
                        // Only the leader accepts it.
                        _ = self.propose_session_rule(rule, &mut effects);
                        return effects.into_iter().filter_map(output).collect();
                    }
                };
                let mut effects = Vec::new();
                self.step(input, &mut effects);
                effects.into_iter().filter_map(output).collect()
            }

            fn error(&self) -> Option<String> {
                self.error().map(|error| error.to_string())
            }

            fn has_rule(&self) -> bool {
                self.session_rule().is_some()
            }
        }

        fn output(effect: kv::KvEffect) -> Option<Output> {
            use kv::KvEffect::*;
            Some(match effect {
                Persist { id, write } => Output::Persist(id.0, cross(&write)),
                Send { after, envelope } => Output::Send(after.0, cross_by_name(&envelope)),
                Reply { client, number, reply } => {
                    Output::Reply(cross(&client), cross(&number), cross(&reply))
                }
                Applied(kv::Applied { id, digest, .. }) => Output::State(cross(&id.index), digest),
                Restored { last, digest } => Output::State(cross(&last.index), digest),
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
    };
}

mod last {
    release!(last_engine);
}

mod today {
    release!(kvraft_engine);
}

/// So "Upgrading" says to stop all servers whose envelopes have such a format.
#[test]
fn the_last_release_refuses_an_envelope_that_names_its_cluster_without_field_names() {
    use kvraft_engine::raft::{ClusterId, Membership, Message};
    for founders in 1..=9 {
        let cluster = ClusterId::of(&Membership::new(today::ids(founders)));
        let (from, to, term) = (NodeId(1), NodeId(2), kvraft_engine::types::Term(3));
        let envelope = Envelope::<Op> { cluster, from, to, term, message: Message::TimeoutNow };
        let bytes = postcard::to_vec(&envelope).unwrap();
        let read = postcard::from_bytes::<last_engine::raft::Envelope<last_engine::kv::Op>>(&bytes);
        assert!(read.is_err(), "{read:?}");
    }
}
