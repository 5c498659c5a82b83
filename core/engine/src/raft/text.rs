//! Events and reasons in words.

use super::effects::{ChangeRefused, Event, Ignored, NotLeader, VoteRefusal};
use super::ids::counted_start;
use super::log::Conflict;
use std::error::Error;
use std::fmt;

/// Without the name of the server: `becomes leader t2`.
impl fmt::Display for Event {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match *self {
            Self::ElectionStarted { term } => write!(f, "starts election {term}"),
            Self::PreVoteStarted { term } => write!(f, "starts pre-vote {term}"),
            Self::PreVoteGranted { candidate, term } => {
                write!(f, "would vote for {candidate} {term}")
            }
            Self::PreVoteRefused { candidate, term, reason } => {
                write!(f, "would refuse {candidate} {term}: {reason}")
            }
            Self::TransferStarted { to } => write!(f, "transfers leadership to {to}"),
            Self::TransferAbandoned { to } => write!(f, "abandons handing over to {to}"),
            Self::MembershipEntered { index, ref membership } => {
                write!(f, "enters membership {membership} at {index}")
            }
            Self::ChangeAbandoned => write!(f, "abandons the change of members"),
            Self::Compacted { last } => write!(f, "compacts through {last}"),
            Self::SnapshotInstalled { last } => write!(f, "installs snapshot through {last}"),
            Self::QuorumLost { term } => write!(f, "hears no majority {term}"),
            Self::VoteGranted { candidate, term } => write!(f, "votes for {candidate} {term}"),
            Self::VoteRefused { candidate, term, reason } => {
                write!(f, "refuses vote to {candidate} {term}: {reason}")
            }
            Self::BecameLeader { term } => write!(f, "becomes leader {term}"),
            Self::SteppedDown { term, was_leader: true } => write!(f, "steps down {term}"),
            Self::SteppedDown { term, was_leader: false } => write!(f, "gives up candidacy {term}"),
            Self::Appended { prev, last } if prev.index.next() == last.index => {
                write!(f, "appends {last}")
            }
            Self::Appended { prev, last } => write!(f, "appends {}..{last}", prev.index.next()),
            Self::Truncated { from, last } => write!(f, "removes {from}..{last}"),
            Self::AppendRefused { leader, prev, conflict } => {
                write!(f, "refuses append from {leader} prev={prev} {conflict}")
            }
            Self::FollowerLostEntries { follower, acknowledged } => {
                write!(f, "notices that {follower} has lost entries up to {acknowledged}")
            }
            Self::Committed { to, .. } => write!(f, "commits {to}"),
            Self::Ignored { from, reason } => write!(f, "ignores message from {from}: {reason}"),
        }
    }
}

impl fmt::Display for VoteRefusal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::OldTerm => f.write_str("old term"),
            Self::LeaderAlive(leader) => write!(f, "hears leader {leader}"),
            Self::AlreadyVoted(voted) if counted_start(Some(*voted)).is_some() => {
                f.write_str("restarted in this term")
            }
            Self::AlreadyVoted(voted) => write!(f, "voted for {voted}"),
            Self::LogBehind { own, candidates } => write!(f, "log {candidates} behind {own}"),
        }
    }
}

impl fmt::Display for Ignored {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Misdirected => "not addressed to it",
            Self::Stranger => "not from another member",
            Self::OldAnswer => "old answer",
            Self::LeaderAlive => "leader alive",
            Self::RivalLeader => "rival leader of its own term",
            Self::OtherCluster => "another cluster",
            Self::UnknownCluster => "unknown cluster",
            Self::Impossible => "impossible index",
            Self::OldRequest => "old request",
            Self::NoVote => "has no vote",
        })
    }
}

impl fmt::Display for Conflict {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.term {
            Some(term) => write!(f, "conflict={}@{}", self.index, term.0),
            None => write!(f, "ends-before={}", self.index),
        }
    }
}

impl fmt::Display for NotLeader {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.leader {
            Some(leader) => write!(f, "this server does not lead: ask {leader}"),
            None => f.write_str("this server does not lead and knows no leader: try again later"),
        }
    }
}

impl Error for NotLeader {}

impl fmt::Display for ChangeRefused {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::NotLeader => "this server does not lead: ask the leader to change the members",
            Self::NoVoters => "a cluster needs at least one voter",
            Self::ChangeUnderWay => "another change of members is under way: wait for its end",
            Self::NothingCommittedYet => {
                "the leader has committed nothing in its term yet: try again soon"
            }
            Self::TooMuchAtOnce => {
                "without joint consensus, only one voter may join or leave at a time"
            }
        })
    }
}

impl Error for ChangeRefused {}
