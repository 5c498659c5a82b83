//! The kinds of events that a fault can follow. The first ones are the kinds of messages.

use super::situations::Kind as Message;
use crate::nemesis::fault::Fault;
use kvraft_engine::raft::Event;

/// A kind of event that a fault can follow.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Cue {
    Sent(Message),
    BecameLeader,
    SteppedDown,
    Appended,
    Committed,
    Truncated,
    MembershipEntered,
    Compacted,
    SnapshotInstalled,
    Restarted,
    /// A client has learned that its write is done.
    Written,
}

const OTHERS: [Cue; 10] = [
    Cue::BecameLeader,
    Cue::SteppedDown,
    Cue::Appended,
    Cue::Committed,
    Cue::Truncated,
    Cue::MembershipEntered,
    Cue::Compacted,
    Cue::SnapshotInstalled,
    Cue::Restarted,
    Cue::Written,
];

impl Cue {
    pub const COUNT: usize = Message::ALL.len() + OTHERS.len();

    pub fn all() -> impl Iterator<Item = Self> {
        Message::ALL.into_iter().map(Self::Sent).chain(OTHERS)
    }

    /// Its position in [`Cue::all`].
    #[inline]
    pub fn position(self) -> usize {
        let other = || Message::ALL.len() + OTHERS.iter().take_while(|it| **it != self).count();
        if let Self::Sent(message) = self { message as usize } else { other() }
    }

    /// The cue for an event inside a server, if it is one.
    #[inline]
    pub fn of(event: &Event) -> Option<Self> {
        Some(match event {
            Event::BecameLeader { .. } => Self::BecameLeader,
            Event::SteppedDown { .. } => Self::SteppedDown,
            Event::Appended { .. } => Self::Appended,
            Event::Committed { .. } => Self::Committed,
            Event::Truncated { .. } => Self::Truncated,
            Event::MembershipEntered { .. } => Self::MembershipEntered,
            Event::Compacted { .. } => Self::Compacted,
            Event::SnapshotInstalled { .. } => Self::SnapshotInstalled,
            Event::ElectionStarted { .. }
            | Event::PreVoteStarted { .. }
            | Event::PreVoteGranted { .. }
            | Event::PreVoteRefused { .. }
            | Event::VoteGranted { .. }
            | Event::VoteRefused { .. }
            | Event::TransferStarted { .. }
            | Event::TransferAbandoned { .. }
            | Event::QuorumLost { .. }
            | Event::ChangeAbandoned
            | Event::FollowerLostEntries { .. }
            | Event::AppendRefused { .. }
            | Event::Ignored { .. } => return None,
        })
    }

    /// The faults that bring such an event about. Without them it would be rare.
    pub fn causes(self) -> &'static [Fault] {
        use Message as M;
        match self {
            Self::Sent(
                M::RequestVote
                | M::RequestVoteResponse
                | M::RequestPreVote
                | M::RequestPreVoteResponse,
            )
            | Self::BecameLeader
            | Self::SteppedDown => &[Fault::Timeout, Fault::Isolate],
            Self::Sent(M::TimeoutNow) => &[Fault::Transfer],
            Self::Sent(M::InstallSnapshot | M::InstallSnapshotResponse)
            | Self::SnapshotInstalled => &[Fault::Compact, Fault::Isolate],
            Self::Sent(M::ReadIndex | M::ReadIndexResponse) => &[Fault::Call],
            Self::Truncated => &[Fault::Isolate],
            Self::MembershipEntered => &[Fault::Members],
            Self::Compacted => &[Fault::Compact],
            Self::Restarted => &[Fault::Crash],
            Self::Sent(M::AppendEntries | M::AppendEntriesResponse | M::Request | M::Reply)
            | Self::Appended
            | Self::Committed
            | Self::Written => &[],
        }
    }
}
