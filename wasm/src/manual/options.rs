//! The options of a server, and the server that they describe.

use super::data::{DurableState, distinct};
use super::durable::check_state;
use super::read::{SAFE_MAX, Wrong};
use super::session_rule::SessionRule;
use crate::convert;
use crate::error::{LabError, code};
use kvraft_engine::kv::{Compaction, KvError, KvOptions, KvServer, Op};
use kvraft_engine::raft::{Config, Durable, Limits};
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
    /// only `compact()` does that. Each snapshot has the whole store, so twice the data costs four times the writes.
    #[tsify(optional)]
    pub max_raft_state: Option<u32>,
    /// The session rule of a new cluster: `{ sessions_max: 1000 }`, or `{}` to keep all sessions. Give it
    /// to all servers. In a cluster that has data or another rule, it has no effect, and the server says so
    /// in an event with `warning`. Such a cluster gets its rule from `propose_session_rule`.
    #[tsify(optional)]
    pub session_rule: Option<SessionRule>,
    /// The maximum number of sessions, until the cluster has a session rule. A new cluster should have
    /// `session_rule` instead. Set this option on all servers or on none, and do not switch it on or off.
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
    /// Each default is the one that the bindings have released.
    pub fn start(self) -> Result<KvServer, LabError> {
        let founders = distinct(WHAT, &self.servers)?;
        let size = |given: Option<u32>| given.map(|size| size as usize);
        let mut options = KvOptions::default();
        options.raft = self.config();
        options.limits = Limits::default();
        options.limits.message_bytes = size(self.message_bytes);
        options.limits.lag_entries = size(self.lag_entries).unwrap_or(0);
        options.compaction = Compaction::of_max_raft_state(self.max_raft_state.map(u64::from));
        options.sessions_max = size(self.sessions_max);
        let rule = self.session_rule.map(SessionRule::checked).transpose();
        options.session_rule =
            rule.map_err(|wrong| wrong.in_field("session_rule").in_argument(WHAT))?;
        options.seed = self.seed.as_deref().map_or(Ok(1), convert::seed)?;
        let stored = self.durable.unwrap_or_default();
        check_state(&stored).map_err(|wrong| wrong.in_field("durable").in_argument(WHAT))?;
        let stored: Durable<Op> = stored.into();
        options.start_id = Some(self.start_id.map_or_else(|| new_start_id(&stored), u64::from));
        KvServer::open(NodeId(self.id), &founders, stored, options).map_err(stopped)
    }

    fn config(&self) -> Config {
        let default = if self.production { Config::production() } else { Config::default() };
        let or = |given: Option<u32>, default: u64| given.map_or(default, u64::from);
        Config {
            election_timeout_min: or(self.election_timeout_min, default.election_timeout_min),
            election_timeout_max: or(self.election_timeout_max, default.election_timeout_max),
            heartbeat_interval: or(self.heartbeat_interval, default.heartbeat_interval),
            chunk_max: self.chunk_max.map_or(default.chunk_max, |bytes| bytes as usize),
            ..default
        }
    }
}

/// A server that has stored nothing has sent nothing that needs an id.
fn new_start_id(stored: &Durable<Op>) -> u64 {
    if stored.is_empty() {
        return 0;
    }
    // The id is no secret, so a server also restarts in a host without `crypto`.
    let weak = |_| convert::from_number(js_sys::Math::random() * convert::number(SAFE_MAX));
    getrandom::u64().unwrap_or_else(weak).max(1)
}

/// The error of a server that cannot start, or has stopped.
pub fn stopped(error: KvError) -> LabError {
    if let KvError::NotAFounder { id, .. } = error {
        let template = "Server {server} is not one of the servers given. To add it to a \
                        running cluster, start it with `servers: []`.";
        let facts = vec![("server", Fact::Number(id.0.into()))];
        return LabError::new(code::BAD_OPTIONS, Sentence::new(template, facts));
    }
    if error == KvError::StartIdReused {
        let problem = "is 0 at a restart; give the number of earlier starts, or leave it out";
        return Wrong::because(problem.to_owned()).in_field("start_id").in_argument(WHAT);
    }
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
