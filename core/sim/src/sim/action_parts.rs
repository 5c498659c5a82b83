//! The parts that many actions share: the verb, and the server, client or link that they name.

#![expect(clippy::wildcard_enum_match_arm, reason = "the other actions lack that part")]

use super::action::Action;
use super::message::Direction;
use kvraft_engine::types::{ClientId, NodeId};

impl Action {
    /// Its verb in the action language.
    #[doc(hidden)]
    pub fn verb(&self) -> &'static str {
        match self {
            Self::Submit { command, .. } => command.verb(),
            Self::Crash(_) | Self::CrashAfter { .. } => "crash",
            Self::Restart(_) => "restart",
            Self::Pause(_) => "pause",
            Self::Resume(_) => "resume",
            Self::Timeout(_) => "timeout",
            Self::Heartbeat(_) => "heartbeat",
            Self::Wipe(_) => "wipe",
            Self::AskAgain { .. } => "again",
            Self::Members { .. } => "members",
            Self::Add(_) => "add",
            Self::Remove(_) => "remove",
            Self::Compact(_) | Self::CompactAuto => "compact",
            Self::SetOption(_) => "option",
            Self::RawRequest(_) => "request",
            Self::ProposeRule { .. } => "sessions",
            Self::Timers(_) => "timers",
            Self::Propose { .. } => "propose",
            Self::Transfer(_) => "transfer",
            Self::Isolate(_) => "isolate",
            Self::Cut(..) => "cut",
            Self::Mend(..) => "mend",
            Self::Partition(_) => "partition",
            Self::Bridge(_) => "bridge",
            Self::OneWay { .. } => "oneway",
            Self::Heal => "heal",
            Self::Calm => "calm",
            Self::Work { .. } => "work",
            Self::Rest(_) => "rest",
            Self::Patience { .. } => "patience",
            Self::Retry { .. } => "retry",
            Self::Delay { .. } => "delay",
            Self::Loss { .. } => "loss",
            Self::Duplicate { .. } => "duplicate",
            Self::Late { .. } => "late",
            Self::Reorder { .. } => "reorder",
            Self::Order { .. } => "order",
            Self::Bandwidth { .. } => "bandwidth",
            Self::Clock { .. } => "clock",
            Self::Reach { reachable: true, .. } => "attach",
            Self::Reach { reachable: false, .. } => "detach",
            Self::DiskLatency { .. } => "disk",
            Self::Disk { fault, .. } => fault.word(),
            Self::Message { deed, .. } => deed.word(),
        }
    }

    /// The one server that it names; none for a link or a list of servers.
    #[doc(hidden)]
    pub fn server(&self) -> Option<NodeId> {
        match *self {
            Self::Crash(server)
            | Self::CrashAfter { server, .. }
            | Self::Restart(server)
            | Self::Pause(server)
            | Self::Resume(server)
            | Self::Timeout(server)
            | Self::Heartbeat(server)
            | Self::Wipe(server)
            | Self::Compact(server)
            | Self::Transfer(server)
            | Self::Add(server)
            | Self::Remove(server)
            | Self::Isolate(server)
            | Self::Reach { server, .. }
            | Self::Disk { server, .. }
            | Self::ProposeRule { server, .. }
            | Self::Propose { server, .. }
            | Self::Clock { server, .. } => Some(server),
            Self::SetOption(change) => Some(change.server),
            Self::RawRequest(request) => Some(request.server),
            Self::Submit { first: server, .. }
            | Self::AskAgain { server, .. }
            | Self::DiskLatency { server, .. } => server,
            _ => None,
        }
    }

    /// The one client that does it; none for `all`.
    #[doc(hidden)]
    pub fn client(&self) -> Option<ClientId> {
        match *self {
            Self::Submit { client, .. } | Self::AskAgain { client, .. } => Some(client),
            Self::Reach { client, .. }
            | Self::Work { client, .. }
            | Self::Rest(client)
            | Self::Patience { client, .. }
            | Self::Retry { client, .. } => client,
            _ => None,
        }
    }

    /// The one direction of a link that it names; none for all links.
    #[doc(hidden)]
    pub fn link(&self) -> Direction {
        match *self {
            Self::Cut(from, to) | Self::Mend(from, to) => Some((from, to)),
            Self::Delay { link, .. }
            | Self::Loss { link, .. }
            | Self::Duplicate { link, .. }
            | Self::Late { link, .. }
            | Self::Reorder { link, .. }
            | Self::Order { link, .. }
            | Self::Bandwidth { link, .. } => link,
            _ => None,
        }
    }
}
