//! The options of a server, and the server that they describe.

use super::data::{DurableState, distinct};
use super::durable::checked;
use super::read::Wrong;
use super::session_rule::SessionRule;
use crate::convert;
use crate::error::{LabError, code};
use crate::write::SAFE_MAX;
use kvraft_engine::kv::{Compaction, KvError, KvOptions, KvServer, OldLog, OldWriter, Op};
use kvraft_engine::raft::{Config, Durable, Membership, StartError};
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
    /// The servers that found the cluster, this one included. The server stores the list, and refuses
    /// another one. A server that is to be added later gets `[]`: then it starts no election until the
    /// leader has made it a voter.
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
    /// The ticks after which a waiting request gets the reply `ErrTimeout`; 500 by default. With 0, it waits as
    /// long as the server leads.
    #[tsify(optional)]
    pub handler_timeout: Option<u32>,
    /// The maximum bytes of entries, or of a snapshot, in one message; 1 MiB by default. A larger entry
    /// is sent alone.
    #[tsify(optional)]
    pub message_bytes: Option<u32>,
    /// The maximum bytes of a snapshot in one message; 16,384 by default. A leader sends one such
    /// chunk in each round trip. A smaller `message_bytes` also limits a chunk.
    #[tsify(optional)]
    pub chunk_max: Option<u32>,
    /// A follower that lacks at most this many entries at a compaction receives those, and not the
    /// snapshot. By default it receives them if they have at most 64 MiB.
    #[tsify(optional)]
    pub lag_entries: Option<u32>,
    /// The server compacts its log whenever it has applied this many bytes of entries. By default it
    /// does that when they are larger than its last snapshot, and than 64 KiB.
    #[tsify(optional)]
    pub max_raft_state: Option<u32>,
    /// The session rule that a leader writes if the cluster has none: `{ sessions_max: 1000 }`, or `{}` to
    /// keep all sessions. By default a new cluster keeps 10,000. `propose_session_rule` changes the rule.
    #[tsify(optional)]
    pub session_rule: Option<SessionRule>,
    /// Only for a cluster that a release before 0.2.0 has run with this option, and without a session
    /// rule. The server needs it to read that log.
    #[tsify(optional)]
    pub sessions_max: Option<u32>,
    /// Only after the error `ambiguous-log`: the release that last ran on the log.
    #[tsify(optional, type = r#""0.1.3 or earlier" | "0.1.4" | "0.1.5 or later""#)]
    pub log_before_rule: Option<OldRelease>,
    /// PreVote, CheckQuorum, leader stickiness and leases; on by default. With `false`, the server is that
    /// of the paper's Figure 2. Give all servers the same value, and the same `election_timeout_min`.
    #[tsify(optional)]
    pub production: Option<bool>,
    #[tsify(optional)]
    pub durable: Option<DurableState>,
}

#[derive(Clone, Copy, Debug, Deserialize)]
pub enum OldRelease {
    #[serde(rename = "0.1.3 or earlier")]
    UpTo013,
    #[serde(rename = "0.1.4")]
    Only014,
    #[serde(rename = "0.1.5 or later")]
    From015,
}

impl ServerOptions {
    /// Each default is that of the engine, but for the start id: the engine has no source of randomness.
    pub fn start(self) -> Result<KvServer, LabError> {
        let founders = distinct(WHAT, &self.servers)?;
        let size = |given: Option<u32>| given.map(|size| size as usize);
        let mut options = KvOptions::default();
        options.raft = self.config(options.raft);
        let limits = &mut options.limits;
        limits.message_bytes = size(self.message_bytes).or(limits.message_bytes);
        limits.lag_entries = size(self.lag_entries).unwrap_or(limits.lag_entries);
        if let Some(bytes) = self.max_raft_state {
            options.compaction = Compaction::AfterBytes(bytes.into());
        }
        if let Some(ticks) = self.handler_timeout {
            options.handler_timeout = (ticks > 0).then_some(ticks.into());
        }
        let writer = match self.log_before_rule {
            None => OldWriter::Unknown,
            Some(OldRelease::UpTo013) => OldWriter::UpTo013,
            Some(OldRelease::Only014) => OldWriter::Start014,
            Some(OldRelease::From015) => OldWriter::StartFrom015,
        };
        options.log_before_rule = OldLog { writer, sessions_max: size(self.sessions_max) };
        let rule = self.session_rule.map(SessionRule::checked).transpose();
        options.session_rule =
            rule.map_err(|wrong| wrong.in_field("session_rule").in_argument(WHAT))?;
        options.seed = self.seed.as_deref().map_or(Ok(options.seed), convert::seed)?;
        let stored = checked(self.durable.unwrap_or_default());
        let stored = stored.map_err(|wrong| wrong.in_field("durable").in_argument(WHAT))?;
        options.start_id = Some(self.start_id.map_or_else(|| new_start_id(&stored), u64::from));
        KvServer::open(NodeId(self.id), &founders, stored, options).map_err(|it| stopped(&it))
    }

    fn config(&self, usual: Config) -> Config {
        let default = if self.production == Some(false) { Config::default() } else { usual };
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
pub fn stopped(error: &KvError) -> LabError {
    let list = |founders: &Membership| {
        Fact::name(&format!("{:?}", super::data::Members::from(founders).voters))
    };
    match error {
        KvError::Start(StartError::NotAFounder { id }) => {
            let template = "Server {server} is not one of the servers given. To add it to a \
                            running cluster, start it with `servers: []`.";
            let facts = vec![("server", Fact::Number(id.0.into()))];
            LabError::new(code::BAD_OPTIONS, Sentence::new(template, facts))
        }
        KvError::Start(StartError::OtherFounders { stored, given }) => {
            let template = "This server first started with `servers: {stored}`, not {given}. Stop each \
                            new server that got this list, and delete its state. Give this server the \
                            first list again, also after a change of members. To add a server, start it \
                            with `servers: []` and no stored state, and call `change_membership` on the \
                            leader.";
            let facts = vec![("stored", list(stored)), ("given", list(given))];
            LabError::new("other-founders", Sentence::new(template, facts))
        }
        KvError::StartIdReused => {
            let problem = "is 0 at a restart; give the number of earlier starts, or leave it out";
            Wrong::because(problem.to_owned()).in_field("start_id").in_argument(WHAT)
        }
        KvError::BadSnapshot { .. } => LabError::said("bad-snapshot", error),
        KvError::SessionsMaxChanged { .. } => LabError::said("sessions-max-changed", error),
        KvError::AmbiguousEntry { .. } => LabError::said("ambiguous-log", error),
        KvError::Start(_) | _ => LabError::said(code::BAD_OPTIONS, error),
    }
}
