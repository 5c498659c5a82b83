//! Collects the values for the reasons that the rules report. Nothing here decides anything, and
//! nothing here runs unless a sink asks for reasons.

use super::membership::Membership;
use super::role::Leader;
use super::state::State;
use crate::reason::{Count, Reason};
use crate::types::{EntryId, LogIndex, NodeId};

impl<C: Clone> State<C> {
    /// This server grants its vote to a candidate whose log ends with this entry.
    pub(super) fn why_vote(&self, EntryId { index, term }: EntryId) -> Reason {
        let own = self.log.last();
        Reason::VoteGranted { index, term, last: own.index, own: own.term }
    }

    /// This candidate has counted another vote.
    pub(super) fn why_vote_counted(&self, votes: &[NodeId]) -> Reason {
        match self.count_votes(votes) {
            Votes::Simple(votes) => Reason::VoteCounted { votes },
            Votes::Joint([(old, old_voters), (new, new_voters)]) => {
                Reason::VoteCountedJointly { old, old_voters, new, new_voters }
            }
        }
    }

    /// The same for a pre-vote.
    pub(super) fn why_pre_vote_counted(&self, votes: &[NodeId]) -> Reason {
        match self.count_votes(votes) {
            Votes::Simple(votes) => Reason::PreVoteCounted { votes },
            Votes::Joint([(old, old_voters), (new, new_voters)]) => {
                Reason::PreVoteCountedJointly { old, old_voters, new, new_voters }
            }
        }
    }

    fn count_votes(&self, votes: &[NodeId]) -> Votes {
        let membership = self.membership();
        if membership.is_joint() {
            return Votes::Joint(tally(membership, |it| votes.contains(&it)));
        }
        // A server that is being removed has voted for itself, but is no voter.
        let counts = |voter: &&NodeId| **voter != self.id || membership.is_voter(self.id);
        Votes::Simple(votes.iter().filter(counts).count().into())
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

    /// This follower is about to commit the entries up to `index`. The leader's commit index is
    /// `commit`.
    pub(super) fn why_follower_commits(&self, index: LogIndex, commit: LogIndex) -> Reason {
        Reason::LearnsCommit { first: self.commit_index.next(), index, commit }
    }
}

impl Leader {
    /// No majority holds the entry after the commit index.
    pub(super) fn why_no_majority<C: Clone>(&self, state: &State<C>) -> Reason {
        let index = state.commit_index.next();
        let [(old, old_voters), (new, new_voters)] = self.copies_of(state, index);
        if state.membership().is_joint() {
            Reason::NoJointMajority { index, old, old_voters, new, new_voters }
        } else {
            Reason::NoMajority { index, copies: new, voters: new_voters }
        }
    }

    /// This leader is about to commit the entries up to `index`.
    pub(super) fn why_committed<C: Clone>(&self, state: &State<C>, index: LogIndex) -> Reason {
        let first = state.commit_index.next();
        let [(old, old_voters), (new, new_voters)] = self.copies_of(state, index);
        if state.membership().is_joint() {
            Reason::CommittedJointly { first, index, old, old_voters, new, new_voters }
        } else {
            Reason::Committed { first, index, copies: new, voters: new_voters }
        }
    }

    fn copies_of<C: Clone>(&self, state: &State<C>, index: LogIndex) -> [(Count, Count); 2] {
        let mut reached = self.reached(state);
        tally(state.membership(), |server| index <= reached(server))
    }
}

/// The votes that a server has: their number or, during a change, their [`tally`].
enum Votes {
    Simple(Count),
    Joint([(Count, Count); 2]),
}

/// For the old voters and for the new voters: how many of them count, and how many there are. Without
/// a change, all voters are new ones.
fn tally(membership: &Membership, mut counts: impl FnMut(NodeId) -> bool) -> [(Count, Count); 2] {
    [membership.outgoing(), membership.voters()].map(|voters| {
        let count = voters.iter().filter(|voter| counts(**voter)).count();
        (count.into(), voters.len().into())
    })
}
