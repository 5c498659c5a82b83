//! The reasons that events already contain.

use super::effects::{Event, Ignored, VoteRefusal};
use super::ids::without_count;
use crate::reason::Reason;

impl Reason {
    /// The reason in an event; none if the event lacks values, so that one is reported beside it.
    pub fn of(event: &Event) -> Option<Self> {
        Some(match *event {
            Event::ElectionStarted { term } => Self::ElectionStarted { term },
            Event::PreVoteStarted { .. } => Self::PreVoteStarted,
            Event::PreVoteGranted { .. } => Self::PreVoteGranted,
            Event::PreVoteRefused { term, reason, .. }
            | Event::VoteRefused { term, reason, .. } => match reason {
                VoteRefusal::OldTerm => return None,
                VoteRefusal::AlreadyVoted(vote) => match without_count(Some(vote)) {
                    Some(candidate) if candidate == vote => Self::AlreadyVoted { term, candidate },
                    Some(_) | None => Self::MayHaveVoted { term },
                },
                VoteRefusal::LeaderAlive(_) => Self::ProtectsLeader,
                VoteRefusal::LogBehind { own, candidates: its } => Self::LogBehind {
                    index: its.index,
                    term: its.term,
                    last: own.index,
                    own: own.term,
                },
            },
            Event::BecameLeader { term } => Self::BecameLeader { term },
            Event::SteppedDown { term, .. } => Self::SteppedDown { term },
            Event::QuorumLost { .. } => Self::QuorumLost,
            Event::Truncated { from, last } => Self::Truncated { first: from, index: last.index },
            Event::SnapshotInstalled { last } => Self::SnapshotInstalled { index: last.index },
            Event::Ignored { reason, .. } => match reason {
                Ignored::Misdirected
                | Ignored::Stranger
                | Ignored::OtherCluster
                | Ignored::UnknownCluster => Self::Stranger,
                Ignored::LeaderAlive => Self::ProtectsLeader,
                Ignored::RivalLeader => Self::RivalLeader,
                Ignored::Impossible => Self::Impossible,
                Ignored::NoVote => Self::NoVote,
                Ignored::OldAnswer | Ignored::OldRequest => return None,
            },
            Event::VoteGranted { .. }
            | Event::TransferStarted { .. }
            | Event::TransferAbandoned { .. }
            | Event::Appended { .. }
            | Event::MembershipEntered { .. }
            | Event::ChangeAbandoned
            | Event::Compacted { .. }
            | Event::AppendRefused { .. }
            | Event::FollowerLostEntries { .. }
            | Event::Committed { .. } => return None,
        })
    }
}
