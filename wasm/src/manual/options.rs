//! The options of a server, and the server that they describe.

use super::data::{DurableState, distinct};
use super::durable::check_state;
use super::read::{SAFE_MAX, Wrong};
use super::session_rule::SessionRule;
use crate::convert;
use crate::error::{LabError, code};
use kvraft_engine::kv::{KvConfig, KvError, KvServer};
use kvraft_engine::raft::{self, BugSet, Config, Limits, Membership};
use kvraft_engine::rng::Rng;
use kvraft_engine::sentence::{Fact, Sentence};
use kvraft_engine::types::NodeId;
use serde::Deserialize;
use tsify::Tsify;

/// The name of the argument in errors.
pub const WHAT: &str = "server options";

/// How a server starts. `durable` is the content of its disk; leave it out for a new server.
#[derive(Debug, Deserialize, Tsify)]
pub struct ServerOptions {
    pub id: u32,
    /// The servers that found the cluster, this one included. Give the same list at every restart,
    /// also after the members have changed. A server that is to be added later gets `[]`: then it
    /// starts no election until the leader has made it a voter.
    pub servers: Vec<u32>,
    /// The seed of its random election timeouts, as a decimal string.
    #[tsify(optional)]
    pub seed: Option<String>,
    /// Tells this start from the server's earlier starts, so that it ignores late responses to them.
    /// By default it is 0 for a new server, and random at a restart. To repeat a run exactly, give
    /// the number of its earlier starts. It must differ at each start, or a read may be stale.
    #[tsify(optional)]
    pub start_id: Option<u32>,
    /// In ticks; 150 by default.
    #[tsify(optional)]
    pub election_timeout_min: Option<u32>,
    /// In ticks; 300 by default.
    #[tsify(optional)]
    pub election_timeout_max: Option<u32>,
    /// In ticks; 50 by default. It must be shorter than `election_timeout_min`.
    #[tsify(optional)]
    pub heartbeat_interval: Option<u32>,
    /// The maximum bytes of entries, or of a snapshot, in one message. A larger entry is sent alone.
    #[tsify(optional)]
    pub message_bytes: Option<u32>,
    /// The maximum bytes of a snapshot in one message; 16,384 by default. A leader sends one such
    /// chunk in each round trip. A smaller `message_bytes` also limits a chunk.
    #[tsify(optional)]
    pub chunk_max: Option<u32>,
    /// A follower that lacks at most this many entries at a compaction receives those, and not the
    /// snapshot; 0 by default.
    #[tsify(optional)]
    pub lag_entries: Option<u32>,
    /// The server compacts its log whenever it has applied this many bytes of entries. By default
    /// only `compact()` does that.
    #[tsify(optional)]
    pub max_raft_state: Option<u32>,
    /// The session rule of a new cluster: `{ sessions_max: 1000 }`, or `{}` to keep all sessions. Give it
    /// to all servers. A cluster that has data ignores it, see `propose_session_rule`.
    #[tsify(optional)]
    pub session_rule: Option<SessionRule>,
    /// The maximum number of sessions, until the cluster has a session rule. Prefer that rule. Set this
    /// option on all servers or on none, and do not switch it on or off.
    #[tsify(optional)]
    pub sessions_max: Option<u32>,
    /// PreVote, CheckQuorum, leader stickiness and leases; off by default. For leases to be safe, all
    /// servers need this option, and the same `election_timeout_min`.
    #[serde(default)]
    #[tsify(optional)]
    pub production: bool,
    #[tsify(optional)]
    pub durable: Option<DurableState>,
}

impl ServerOptions {
    pub fn start(self) -> Result<KvServer, LabError> {
        let (membership, config) = (self.founders()?, self.config()?);
        let seed = self.seed.as_deref().map_or(Ok(1), convert::seed)?;
        let durable = self.durable.unwrap_or_default();
        check_state(&durable).map_err(|wrong| wrong.in_field("durable").in_argument(WHAT))?;
        let start_id = start_id(self.start_id, &durable)?;
        let (id, rng) = (NodeId(self.id), Rng::new(seed).fork(self.id.into()));
        let raft = raft::Server::new(id, membership, config, BugSet::NONE, durable.into(), rng)
            .with_start_id(start_id);
        let size = |given: Option<u32>| given.map(|size| size as usize);
        let kv = KvConfig {
            max_raft_state: self.max_raft_state.map(u64::from),
            sessions_max: size(self.sessions_max),
        };
        let mut limits = Limits::default();
        limits.message_bytes = size(self.message_bytes);
        limits.lag_entries = size(self.lag_entries).unwrap_or(limits.lag_entries);
        let rule = self.session_rule.map(SessionRule::checked).transpose();
        let rule = rule.map_err(|wrong| wrong.in_field("session_rule").in_argument(WHAT))?;
        let server = KvServer::start(raft, kv).map_err(stopped)?.with_limits(limits);
        Ok(rule.into_iter().fold(server, KvServer::with_session_rule))
    }

    fn founders(&self) -> Result<Membership, LabError> {
        if !self.servers.is_empty() && !self.servers.contains(&self.id) {
            let template = "Server {server} is not one of the servers given. To add it to a \
                            running cluster, start it with `servers: []`.";
            let facts = vec![("server", Fact::Number(self.id.into()))];
            return Err(LabError::new(code::BAD_OPTIONS, Sentence::new(template, facts)));
        }
        Ok(Membership::new(distinct(WHAT, &self.servers)?))
    }

    fn config(&self) -> Result<Config, LabError> {
        let default = if self.production { Config::production() } else { Config::default() };
        let or = |given: Option<u32>, default: u64| given.map_or(default, u64::from);
        let config = Config {
            election_timeout_min: or(self.election_timeout_min, default.election_timeout_min),
            election_timeout_max: or(self.election_timeout_max, default.election_timeout_max),
            heartbeat_interval: or(self.heartbeat_interval, default.heartbeat_interval),
            chunk_max: self.chunk_max.map_or(default.chunk_max, |bytes| bytes as usize),
            ..default
        };
        config.validate().map_err(|error| LabError::said(code::BAD_OPTIONS, &error))?;
        Ok(config)
    }
}

/// The id of this start. A server that has stored nothing has sent nothing that needs an id.
fn start_id(given: Option<u32>, durable: &DurableState) -> Result<u64, LabError> {
    match given {
        Some(0) if !durable.is_blank() => {
            let problem = "is 0 at a restart; give the number of earlier starts, or leave it out";
            Err(Wrong::because(problem.to_owned()).in_field("start_id").in_argument(WHAT))
        }
        Some(id) => Ok(id.into()),
        None if durable.is_blank() => Ok(0),
        None => {
            // The id is no secret, so a server also restarts in a host without `crypto`.
            let weak = |_| convert::from_number(js_sys::Math::random() * convert::number(SAFE_MAX));
            Ok(getrandom::u64().unwrap_or_else(weak).max(1))
        }
    }
}

/// The error of a server that cannot start, or has stopped.
pub fn stopped(error: KvError) -> LabError {
    let code = if matches!(error, KvError::Config(_)) {
        code::BAD_OPTIONS
    } else if matches!(error, KvError::BadSnapshot { .. }) {
        "bad-snapshot"
    } else if matches!(error, KvError::SessionsMaxChanged { .. }) {
        "sessions-max-changed"
    } else {
        "ambiguous-log"
    };
    LabError::said(code, &error)
}
