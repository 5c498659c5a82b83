//! The manual binding: one server that does nothing by itself. The caller is its clock, its network
//! and its disk.

use crate::error::LabError;
use crate::frame::number;
use crate::manual::{self, ClientRequest, MessageEnvelope, ServerEffect, ServerOptions};
use crate::options;
use crate::session::to_js;
use kvraft_engine::kv::{KvConfig, KvEffect, KvError, KvInput, KvServer};
use kvraft_engine::raft::{
    self, BugSet, Change, Config, Durable, Input, Limits, Membership, WriteId,
};
use kvraft_engine::rng::Rng;
use kvraft_engine::sentence::{Fact, Sentence};
use kvraft_engine::types::NodeId;
use tsify::Ts;
use wasm_bindgen::prelude::*;

/// A KV server with its Raft server inside.
///
/// Call an input, then `take_effects()`, and carry out the effects in order. Make each write
/// durable and then call `persisted(id)`. Send a message once write `after` is durable, by passing
/// its envelope to `receive` of another server.
#[wasm_bindgen]
#[derive(Debug)]
pub struct Server {
    core: KvServer,
    effects: Vec<KvEffect>,
}

#[wasm_bindgen]
impl Server {
    /// Starts or restarts a server with the content of `durable`. Throws a `LabError` for invalid
    /// options, and for a snapshot that cannot be decoded.
    #[wasm_bindgen(constructor)]
    pub fn new(options: &Ts<ServerOptions>) -> Result<Self, JsValue> {
        let options =
            options.to_rust().map_err(|error| LabError::invalid("server options", &error))?;
        let id = NodeId(options.id);
        let membership = Membership::new(options.servers.iter().copied().map(NodeId));
        if !membership.contains(id) {
            let facts = vec![("server", Fact::Number(options.id.into()))];
            let sentence = Sentence::new("Server {server} is not one of the servers given.", facts);
            return Err(LabError::new("bad-options", sentence).into());
        }
        let config = config(&options)?;
        let seed = options.seed.as_deref().map_or(Ok(1), options::seed)?;
        let durable = options.durable.map_or_else(Durable::default, Into::into);
        let rng = Rng::new(seed).fork(options.id.into());
        let raft = raft::Server::new(id, membership, config, BugSet::NONE, durable, rng);
        let mut limits = Limits::default();
        limits.message_bytes = options.message_bytes.map(|bytes| bytes as usize);
        limits.lag_entries = options.lag_entries.map_or(0, |entries| entries as usize);
        let core = KvServer::start(raft, KvConfig::default()).map_err(stopped)?.with_limits(limits);
        Ok(Self { core, effects: Vec::new() })
    }

    /// Advances its clock by `elapsed` ticks. Its timer may fire. Call it before any other input
    /// when time has passed: a leader that does not know the time may trust a lease that is over.
    pub fn tick(&mut self, elapsed: u32) {
        self.step(KvInput::Raft(Input::Tick { elapsed: elapsed.into() }));
    }

    /// Delivers a message. Throws a `LabError` if `envelope` is not a message. A well-formed
    /// message that makes no sense is ignored, with an event that says why. If the leader's
    /// snapshot cannot be decoded, the server stops for good, and this throws from then on.
    pub fn receive(&mut self, envelope: &Ts<MessageEnvelope>) -> Result<(), JsValue> {
        let envelope = envelope.to_rust().map_err(|error| LabError::invalid("message", &error))?;
        let input = KvInput::Raft(Input::Receive(envelope.into()));
        Ok(self.core.try_step(input, &mut self.effects).map_err(stopped)?)
    }

    /// Delivers a client's request. It is proposed to Raft if this server is leader, and refused
    /// otherwise.
    pub fn propose(&mut self, request: &Ts<ClientRequest>) -> Result<(), JsValue> {
        let request = request.to_rust().map_err(|error| LabError::invalid("request", &error))?;
        self.step(KvInput::Request(request.into()));
        Ok(())
    }

    /// Fires its election timer now. A leader has none and does nothing. With `production`, the
    /// election waits until no leader's lease can rely on this server.
    pub fn election_timeout(&mut self) {
        self.step(KvInput::Raft(Input::ElectionTimeout));
    }

    /// Transfers leadership to `server`. Does nothing if this server is not leader.
    pub fn transfer_leadership(&mut self, server: u32) {
        self.step(KvInput::Raft(Input::TransferLeadership { to: NodeId(server) }));
    }

    /// Changes the members of the cluster. The effect `change-accepted` says whether the change has
    /// started.
    pub fn change_membership(&mut self, voters: Vec<u32>, learners: Vec<u32>) {
        let ids = |list: Vec<u32>| list.into_iter().map(NodeId).collect();
        let change = Change { voters: ids(voters), learners: ids(learners) };
        self.step(KvInput::Raft(Input::ChangeMembership(change)));
    }

    /// Takes a snapshot of the applied state, and removes the log up to there.
    pub fn compact(&mut self) {
        self.step(KvInput::Compact);
    }

    /// Reports that write `id` and all writes before it are durable.
    pub fn persisted(&mut self, id: f64) {
        #[expect(
            clippy::cast_possible_truncation,
            clippy::cast_sign_loss,
            reason = "`as` saturates"
        )]
        let id = WriteId(id as u64);
        self.step(KvInput::Raft(Input::Persisted(id)));
    }

    /// The effects of all inputs since the last call, in order.
    pub fn take_effects(&mut self) -> Result<Vec<Ts<ServerEffect>>, JsValue> {
        let id = self.core.raft().id();
        let effects = self.effects.drain(..);
        effects.map(|effect| to_js(&manual::effect(id, effect))).collect()
    }

    /// Its role: `follower`, `pre-candidate`, `candidate` or `leader`.
    pub fn role(&self) -> String {
        let role = match self.core.raft().role() {
            raft::Role::Follower { .. } => "follower",
            raft::Role::PreCandidate { .. } => "pre-candidate",
            raft::Role::Candidate { .. } => "candidate",
            raft::Role::Leader(_) => "leader",
        };
        role.to_owned()
    }

    /// Its current term.
    pub fn term(&self) -> f64 {
        number(self.core.raft().current_term().0)
    }

    /// Its commit index.
    pub fn commit_index(&self) -> f64 {
        number(self.core.raft().commit_index().0)
    }

    /// Ticks until its timer fires.
    pub fn timer(&self) -> f64 {
        number(self.core.raft().timer())
    }

    /// The value of `key` in its own store, without asking other servers: this may be a stale read.
    pub fn read_local(&self, key: &str) -> Option<String> {
        self.core.store().get(key).map(ToString::to_string)
    }
}

impl Server {
    fn step(&mut self, input: KvInput) {
        self.core.step(input, &mut self.effects);
    }
}

fn stopped(error: KvError) -> LabError {
    LabError::said("bad-snapshot", &error)
}

fn config(options: &ServerOptions) -> Result<Config, LabError> {
    let default = if options.production { Config::production() } else { Config::default() };
    let or = |given: Option<u32>, default: u64| given.map_or(default, u64::from);
    let config = Config {
        election_timeout_min: or(options.election_timeout_min, default.election_timeout_min),
        election_timeout_max: or(options.election_timeout_max, default.election_timeout_max),
        heartbeat_interval: or(options.heartbeat_interval, default.heartbeat_interval),
        ..default
    };
    config.validate_values().map_err(|error| LabError::said("bad-options", &error))?;
    Ok(config)
}
