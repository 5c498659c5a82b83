//! The actions that came after [`Action`] was released.
//!
//! `Action` cannot gain a variant. So each of these is stored as the latency of a disk that no
//! server has: `min` says which action it is, and `max` is its value.

use super::action::Action;
use super::options::{OPTIONS, OptionChange};
use super::setup::SERVERS_MAX;
use kvraft_engine::types::{ClientId, NodeId, RequestNumber};

/// The upper half of `min`. The lower half is the position of the option, or the client.
const OPTION: u64 = 0;
const PUT: u64 = 1;
const OPENING: u64 = 2;
const SESSIONS: u64 = 3;

/// An action that is no variant of [`Action`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LaterAction {
    /// `option 2 pre_vote on`.
    Option(OptionChange),
    /// `request 2 101 7`.
    Request(RawRequest),
    /// `sessions 2 100`: this server, the leader, proposes a session rule. The limit 0 keeps all.
    Sessions(NodeId, u64),
}

/// A request that arrives at a server at once.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RawRequest {
    pub server: NodeId,
    pub client: ClientId,
    pub number: RequestNumber,
    /// Whether it opens a session. Otherwise it is a Put.
    pub is_opening: bool,
}

impl LaterAction {
    /// Its verb in the action language.
    pub fn verb(self) -> &'static str {
        match self {
            Self::Option(_) => "option",
            Self::Request(_) => "request",
            Self::Sessions(..) => "sessions",
        }
    }

    /// The server that it names.
    pub fn server(self) -> NodeId {
        match self {
            Self::Option(change) => change.server,
            Self::Request(request) => request.server,
            Self::Sessions(server, _) => server,
        }
    }
}

impl From<LaterAction> for Action {
    fn from(action: LaterAction) -> Self {
        let (kind, subject, value) = match action {
            LaterAction::Option(change) => (OPTION, change.option as u64, change.value),
            LaterAction::Request(request) => {
                let kind = if request.is_opening { OPENING } else { PUT };
                (kind, request.client.0.into(), request.number.0)
            }
            LaterAction::Sessions(_, limit) => (SESSIONS, 0, limit),
        };
        let server = NodeId(u32::MAX - action.server().0.min(SERVERS_MAX + 1));
        Self::DiskLatency { server: Some(server), min: kind << 32 | subject, max: value }
    }
}

impl Action {
    #[doc(hidden)]
    pub fn later(&self) -> Option<LaterAction> {
        let Self::DiskLatency { server: Some(NodeId(id)), min, max: value } = *self else {
            return None;
        };
        let server = Some(u32::MAX - id).filter(|&id| id <= SERVERS_MAX + 1).map(NodeId)?;
        let subject = u32::try_from(min & u64::from(u32::MAX)).ok()?;
        match min >> 32 {
            OPTION if (subject as usize) < OPTIONS.len() => {
                Some(LaterAction::Option(OptionChange { server, option: subject as usize, value }))
            }
            kind @ (PUT | OPENING) => Some(LaterAction::Request(RawRequest {
                server,
                client: ClientId(subject),
                number: RequestNumber(value),
                is_opening: kind == OPENING,
            })),
            SESSIONS if subject == 0 => Some(LaterAction::Sessions(server, value)),
            _ => None,
        }
    }

    /// The server whose option this action changes, if it is a line such as `option 2 pre_vote on`.
    /// Such an action looks like [`Action::DiskLatency`] with an id that no server has.
    pub fn changes_option_of(&self) -> Option<NodeId> {
        let LaterAction::Option(change) = self.later()? else { return None };
        Some(change.server)
    }
}
