//! Views of [`Action`] and [`Work`](super::Work) that can grow.

use super::action::Action;
use super::options::OptionChange;
use kvraft_engine::types::{ClientId, NodeId, RequestNumber};

/// What an action is, see [`Action::decoded`]. A later release may add variants.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum DecodedAction<'a> {
    /// The action is what its variant says.
    Plain(&'a Action),
    /// `compact auto`.
    CompactAuto,
    /// `option 2 pre_vote on`.
    Option(OptionChange),
    /// `request 2 101 7`.
    Request(RawRequest),
    /// `sessions 2 100`: the leader proposes a session rule.
    #[non_exhaustive]
    Sessions {
        /// The leader.
        server: NodeId,
        /// The most sessions to keep; 0 keeps all.
        limit: u64,
    },
    /// `timers 1000`: all servers get election timeouts from this many ticks to twice as many.
    Timers(u64),
}

/// A request of a client without a Clerk, which arrives at once.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct RawRequest {
    /// The server at which it arrives.
    pub server: NodeId,
    /// The client.
    pub client: ClientId,
    /// The number that the client has chosen.
    pub number: RequestNumber,
    /// Whether it opens a session. Otherwise it is a Put.
    pub is_opening: bool,
}

/// The keys of a workload, see [`Work::key_choice`](super::Work::key_choice).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum KeyChoice {
    /// This many keys, starting with k1.
    Count(u32),
    /// Keys and values are short words.
    Words,
}

impl Action {
    /// The server whose option this action changes, if it is a line such as `option 2 pre_vote on`.
    pub fn changes_option_of(&self) -> Option<NodeId> {
        let DecodedAction::Option(change) = self.decoded() else { return None };
        Some(change.server)
    }
}
