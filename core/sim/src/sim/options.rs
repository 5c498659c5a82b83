//! The options with which a server starts, and the action `option` that changes one of them.

use super::setup::Setup;
use kvraft_engine::kv::{KvConfig, SessionRule};
use kvraft_engine::raft::{Config, Limits, Revision};
use kvraft_engine::types::NodeId;

/// The options of one server.
#[derive(Clone, Debug)]
pub(crate) struct Options {
    pub raft: Config,
    pub kv: KvConfig,
    pub limits: Limits,
    /// Whether the world gives the server a start id. Otherwise the server counts its starts.
    pub has_start_id: bool,
    /// The session rule that it writes if it leads a new cluster.
    pub first_rule: Option<SessionRule>,
}

impl Options {
    pub(super) fn of(server: NodeId, setup: &Setup) -> Self {
        let raft = setup.deviations.get(&server).unwrap_or(&setup.raft).clone();
        let mut limits = Limits::default();
        limits.revision = setup.revision_of_servers;
        Self { raft, kv: setup.kv.clone(), limits, has_start_id: true, first_rule: None }
    }
}

/// The values that an option can have.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Values {
    /// `on` is 1, and `off` is [`OFF`].
    Switch,
    /// From the first number to the second.
    Number(u64, u64),
    /// The same, or [`OFF`].
    NumberOrOff(u64, u64),
}

/// The value `off`.
pub(crate) const OFF: u64 = u64::MAX;

const TICKS: Values = Values::Number(1, 3_600_000);
const SIZE_MAX: u64 = 1 << 30;
const SIZE: Values = Values::Number(1, SIZE_MAX);
const SIZE_OR_ZERO: Values = Values::Number(0, SIZE_MAX);
const SIZE_OR_OFF: Values = Values::NumberOrOff(1, SIZE_MAX);

/// An option that the action can change.
pub(crate) struct ServerOption {
    pub name: &'static str,
    pub values: Values,
    pub(super) set: fn(&mut Options, u64),
}

const fn option(name: &'static str, values: Values, set: fn(&mut Options, u64)) -> ServerOption {
    ServerOption { name, values, set }
}

fn size(value: u64) -> usize {
    usize::try_from(value).unwrap_or(usize::MAX)
}

/// All options. A new one goes at the end, because the position of an option is part of trace hashes.
pub(crate) const OPTIONS: [ServerOption; 22] = [
    option("election_timeout_min", TICKS, |to, value| {
        to.raft.election_timeout_min = value;
        to.raft.election_timeout_max = to.raft.election_timeout_max.max(value);
    }),
    option("election_timeout_max", TICKS, |to, value| {
        to.raft.election_timeout_max = value;
        to.raft.election_timeout_min = to.raft.election_timeout_min.min(value);
    }),
    option("heartbeat_interval", TICKS, |to, value| to.raft.heartbeat_interval = value),
    option("batch_max", SIZE, |to, value| to.raft.batch_max = size(value)),
    option("in_flight_max", SIZE, |to, value| to.raft.in_flight_max = size(value)),
    option("chunk_max", SIZE, |to, value| to.raft.chunk_max = size(value)),
    option("coalesce", Values::Switch, |to, value| to.raft.coalesce = value != OFF),
    option("commit_notice", Values::Switch, |to, value| to.raft.commit_notice = value != OFF),
    option("pre_vote", Values::Switch, |to, value| to.raft.pre_vote = value != OFF),
    option("check_quorum", Values::Switch, |to, value| to.raft.check_quorum = value != OFF),
    option("leader_stickiness", Values::Switch, |to, value| {
        to.raft.leader_stickiness = value != OFF;
    }),
    option("lease_drift", Values::NumberOrOff(0, 999), |to, value| {
        to.raft.lease_drift = u32::try_from(value).ok();
    }),
    option("joint_consensus", Values::Switch, |to, value| to.raft.joint_consensus = value != OFF),
    option("max_raft_state", SIZE_OR_OFF, |to, value| {
        to.kv.max_raft_state = (value != OFF).then_some(value);
    }),
    option("sessions_max", SIZE_OR_OFF, |to, value| {
        to.kv.sessions_max = (value != OFF).then(|| size(value));
    }),
    option("message_bytes", SIZE_OR_OFF, |to, value| {
        to.limits.message_bytes = (value != OFF).then(|| size(value));
    }),
    option("lag_entries", SIZE_OR_ZERO, |to, value| to.limits.lag_entries = size(value)),
    option("kept_bytes", SIZE_OR_ZERO, |to, value| to.limits.kept_bytes = size(value)),
    option("start_id", Values::Switch, |to, value| to.has_start_id = value != OFF),
    option("revision", Values::Number(1, Revision::LATEST.number() as u64), |to, value| {
        to.limits.revision = Revision::from_number(value).unwrap_or(Revision::LATEST);
    }),
    option("session_rule", Values::NumberOrOff(0, SIZE_MAX), |to, value| {
        to.first_rule = u32::try_from(value).ok().map(SessionRule::from_number);
    }),
    option("handler_timeout", Values::NumberOrOff(1, 3_600_000), |to, value| {
        to.kv.handler_timeout = (value != OFF).then_some(value);
    }),
];

/// An action that changes an option of a server.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct OptionChange {
    /// The server.
    pub server: NodeId,
    /// Its position in [`OPTIONS`].
    pub(crate) option: usize,
    /// The new value, unless [`OptionChange::word`] has one.
    pub value: u64,
}

impl OptionChange {
    /// The name of the option.
    pub fn name(&self) -> &'static str {
        OPTIONS[self.option].name
    }

    /// The value as `on` or `off`; none if it is a number.
    pub fn word(&self) -> Option<&'static str> {
        match (OPTIONS[self.option].values, self.value) {
            (Values::Switch | Values::NumberOrOff(..), OFF) => Some("off"),
            (Values::Switch, _) => Some("on"),
            (Values::Number(..) | Values::NumberOrOff(..), _) => None,
        }
    }
}
