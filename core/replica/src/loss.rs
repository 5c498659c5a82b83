//! Entries that a server may have acknowledged, but no longer has.
//!
//! Raft relies on a voter to refuse a candidate that lacks such entries. A server with a loss cannot
//! tell whether they were committed, so its vote for a candidate whose log ends before them is
//! *doubtful*. The candidate wins only if its other votes share a server with every majority: that
//! server has each committed entry, and would have refused.
//!
//! A torn last write looks like an acknowledged one that was damaged later, and a power failure can
//! leave one on every server. If only one disk has a fault, only one of those losses is real. So
//! together they cost one vote, and the votes of all servers always suffice.

use kvraft_engine::raft::Membership;
use kvraft_engine::types::{EntryId, NodeId};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Loss {
    /// A log that is at least this up-to-date has all of the lost entries that were committed.
    pub last: EntryId,
    /// False if a torn write, or a server that never had data, would look the same.
    pub is_certain: bool,
}

impl Loss {
    /// The loss, unless a log that ends with `last` makes up for it.
    pub fn beyond(self, last: EntryId) -> Option<Self> {
        (last < self.last).then_some(self)
    }

    pub fn and(self, other: Option<Self>) -> Self {
        let other = other.unwrap_or(self);
        Self { last: self.last.max(other.last), is_certain: self.is_certain || other.is_certain }
    }
}

/// Whether these votes, each with the loss that makes it doubtful, prove that their candidate has
/// all committed entries.
pub fn are_conclusive(votes: &BTreeMap<NodeId, Option<Loss>>, membership: &Membership) -> bool {
    [membership.voters(), membership.outgoing()].into_iter().all(|voters| {
        let given = voters.iter().filter_map(|id| votes.get(id));
        let losses = given.clone().flatten();
        let certain = losses.clone().filter(|loss| loss.is_certain).count();
        // A single voter has no other server to ask, and takes a torn write for what it seems.
        let possible = usize::from(voters.len() > 1 && losses.count() > 0);
        2 * (given.count() - certain.max(possible)) >= voters.len()
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    /// A letter for each voter: a sure vote, a torn write, lost entries, or no vote.
    fn is_enough(letters: &str) -> bool {
        let voters = (1..).map(NodeId).zip(letters.chars());
        let loss = |it| (it != 's').then_some(Loss { last: EntryId::ZERO, is_certain: it == 'l' });
        let given = voters.clone().filter(|(_, it)| *it != '-').map(|(id, it)| (id, loss(it)));
        are_conclusive(&given.collect(), &Membership::new(voters.map(|(id, _)| id)))
    }

    #[test]
    fn each_certain_loss_costs_a_vote_and_all_torn_writes_cost_one() {
        for letters in ["t", "sl", "tt", "ss-", "ttt", "ltt", "ssl-", "tttt-", "sssll"] {
            assert!(is_enough(letters), "{letters}");
        }
        for letters in ["l", "ll", "st-", "sl-", "sll", "sst--", "ssll-"] {
            assert!(!is_enough(letters), "{letters}");
        }
    }
}
