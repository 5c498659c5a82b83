//! Collects the values for the reasons that the rules report. Nothing here decides anything, and
//! nothing here runs unless a sink asks for reasons.

use super::membership::Membership;
use super::role::{Leader, Role};
use super::server::Server;
use crate::reason::{Count, Reason};
use crate::types::{EntryId, LogIndex, NodeId};

impl<C: Clone> Server<C> {
    /// This server grants its vote to a candidate whose log ends with this entry.
    pub(super) fn why_vote(&self, EntryId { index, term }: EntryId) -> Reason {
        let own = self.log.last();
        Reason::VoteGranted { index, term, last: own.index, own: own.term }
    }

    /// This server has counted another vote or pre-vote.
    #[cold]
    pub(super) fn why_counted(&self) -> Reason {
        let (votes, is_pre_vote) = match &self.role {
            Role::PreCandidate { votes, .. } => (votes, true),
            Role::Candidate { votes } => (votes, false),
            Role::Follower { .. } | Role::Leader(_) => return Reason::ElectionOver,
        };
        let membership = self.membership();
        if !membership.is_joint() {
            // A server that is being removed has voted for itself, but is no voter.
            let counts = |voter: &&NodeId| **voter != self.id || membership.is_voter(self.id);
            let votes = votes.iter().filter(counts).count().into();
            return if is_pre_vote {
                Reason::PreVoteCounted { votes }
            } else {
                Reason::VoteCounted { votes }
            };
        }
        let [(old, old_voters), (new, new_voters)] = tally(membership, |it| votes.contains(&it));
        if is_pre_vote {
            Reason::PreVoteCountedJointly { old, old_voters, new, new_voters }
        } else {
            Reason::VoteCountedJointly { old, old_voters, new, new_voters }
        }
    }

    /// This log does not hold the entry before those of an AppendEntries.
    pub(super) fn why_mismatch(&self, EntryId { index, term }: EntryId) -> Reason {
        match self.log.term_at(index) {
            Some(own) => Reason::PrevDiffers { index, term, own },
            None => Reason::PrevMissing { index, last: self.log.last_index() },
        }
    }

    /// This follower has appended `count` entries. With a bug, they may not begin after `prev`.
    pub(super) fn why_appended(&self, count: usize) -> Reason {
        let index = self.log.last_index();
        Reason::Appended { first: LogIndex(index.0 - count as u64).next(), index }
    }

    /// No majority holds the entry after the commit index.
    #[cold]
    pub(super) fn why_no_majority(&self, leader: &Leader) -> Reason {
        let index = self.commit_index.next();
        let [(old, old_voters), (new, new_voters)] = self.copies_of(index, leader);
        if self.membership().is_joint() {
            Reason::NoJointMajority { index, old, old_voters, new, new_voters }
        } else {
            Reason::NoMajority { index, copies: new, voters: new_voters }
        }
    }

    /// This leader is about to commit the entries up to `index`.
    #[cold]
    pub(super) fn why_committed(&self, index: LogIndex, leader: &Leader) -> Reason {
        let first = self.commit_index.next();
        let [(old, old_voters), (new, new_voters)] = self.copies_of(index, leader);
        if self.membership().is_joint() {
            Reason::CommittedJointly { first, index, old, old_voters, new, new_voters }
        } else {
            Reason::Committed { first, index, copies: new, voters: new_voters }
        }
    }

    fn copies_of(&self, index: LogIndex, leader: &Leader) -> [(Count, Count); 2] {
        let mut reached = self.reached(leader);
        tally(self.membership(), |server| index <= reached(server))
    }
}

/// For the old voters and for the new voters: how many of them count, and how many there are. Without
/// a change, all voters are new ones.
fn tally(membership: &Membership, mut counts: impl FnMut(NodeId) -> bool) -> [(Count, Count); 2] {
    [membership.outgoing(), membership.voters()].map(|voters| {
        let count = voters.iter().filter(|voter| counts(**voter)).count();
        (count.into(), voters.len().into())
    })
}
