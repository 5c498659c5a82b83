//! One step of a cluster in a search.

use crate::sim::{Address, InFlight};
use kvraft_engine::types::{ClientId, NodeId};

/// The ticks between two steps when a finding is replayed. Nothing happens in them, but a viewer
/// can follow.
pub const PACE: u64 = 100;

/// One step of a cluster.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Step {
    /// A server's election timer fires.
    Timeout(NodeId),
    /// A leader's heartbeat timer fires.
    Heartbeat(NodeId),
    /// A message arrives. It is removed, or leaves a copy that may arrive later.
    Deliver {
        /// The message.
        message: InFlight,
        /// Whether it leaves a copy.
        keeps_copy: bool,
    },
    /// A client makes its next call.
    Call {
        /// The position of the call among those of the scope.
        call: usize,
        /// The leader that receives it.
        to: NodeId,
    },
    /// A client retries its current call.
    AskAgain {
        /// The client.
        client: ClientId,
        /// The leader that receives it.
        to: NodeId,
    },
    /// A server crashes.
    Crash(NodeId),
    /// It restarts from its disk.
    Restart(NodeId),
    /// The disk of a server stalls: nothing is written before the next crash.
    Stall(NodeId),
    /// A server takes a snapshot.
    Snapshot(NodeId),
    /// The leader of the highest term transfers leadership.
    Transfer(NodeId),
    /// That leader is asked for the scope's next change of membership.
    Change,
}

impl Step {
    /// The server, if the step needs and changes only that one, besides messages and judges.
    pub(super) fn server(&self) -> Option<NodeId> {
        match *self {
            Self::Timeout(server)
            | Self::Heartbeat(server)
            | Self::Crash(server)
            | Self::Restart(server)
            | Self::Stall(server)
            | Self::Snapshot(server)
            | Self::Deliver { message: InFlight { to: Address::Server(server), .. }, .. } => {
                Some(server)
            }
            Self::Deliver { .. }
            | Self::Call { .. }
            | Self::AskAgain { .. }
            | Self::Transfer(_)
            | Self::Change => None,
        }
    }
}
