//! The conditions that decide safety, one function for each, in the order of the paper. Read it beside
//! Figures 2 and 13. Each also shows the teaching bugs that get this condition wrong; in a correct
//! server, `bugs.contains(…)` is false.

use super::bug::{BugId, BugSet};
use super::log::Log;
use super::membership::Membership;
use crate::sorted::sort_few;
use crate::types::{EntryId, LogIndex, NodeId, Term};

// Figure 2, RequestVote and candidates.

/// A server votes for one candidate per term, the first that asks. If the same candidate asks
/// again, it gets the same response (paper §5.2).
pub fn has_vote_for(bugs: BugSet, voted_for: Option<NodeId>, candidate: NodeId) -> bool {
    bugs.contains(BugId::VoteTwice) || voted_for.is_none_or(|voted| voted == candidate)
}

/// A voter only votes for a candidate whose log is at least as up-to-date as its own. A majority of
/// such votes means that the candidate holds every committed entry (paper §5.4.1). Ids of entries
/// compare by term first, and then by index.
pub fn is_up_to_date(bugs: BugSet, candidate: EntryId, own: EntryId) -> bool {
    if bugs.contains(BugId::CompareLengths) {
        return candidate.index >= own.index;
    }
    if bugs.contains(BugId::CompareAsVectors) {
        return candidate.index >= own.index && candidate.term >= own.term;
    }
    bugs.contains(BugId::IgnoreCandidateLog) || candidate >= own
}

/// Voters are counted, not responses, because the network may deliver a response twice (paper
/// §5.2).
pub fn is_another_vote(bugs: BugSet, known: &[NodeId], voter: NodeId) -> bool {
    bugs.contains(BugId::CountAnswers) || !known.contains(&voter)
}

/// A candidate asks the servers that have a vote (diss. §4.2.1).
pub fn electorate(bugs: BugSet, membership: &Membership, candidate: NodeId) -> Vec<NodeId> {
    if bugs.contains(BugId::CountLearners) {
        let mut members = membership.members();
        members.retain(|&member| member != candidate);
        return members;
    }
    membership.other_voters(candidate)
}

/// A candidate wins with a majority of distinct voters; during a change, with a majority of the old
/// voters and a majority of the new (paper §5.2, §6).
pub fn has_won(bugs: BugSet, membership: &Membership, supporters: &[NodeId]) -> bool {
    let (voters, outgoing) = (membership.voters(), membership.outgoing());
    let count = |half: &[NodeId]| half.iter().filter(|voter| supporters.contains(voter)).count();
    if bugs.contains(BugId::CountAnswers) || bugs.contains(BugId::CountLearners) {
        return 2 * supporters.len() > voters.len();
    }
    if bugs.contains(BugId::HalfIsEnough) {
        return 2 * count(voters) >= voters.len() && 2 * count(outgoing) >= outgoing.len();
    }
    if bugs.contains(BugId::JointAsOne) {
        let mut all: Vec<NodeId> = [voters, outgoing].concat();
        sort_few(&mut all, |a, b| a < b);
        all.dedup();
        return 2 * count(&all) > all.len();
    }
    membership.is_majority(supporters)
}

// Figure 2, AppendEntries.

/// AppendEntries rule 2: the follower has an entry at the index of `prev`, with the same term
/// (paper §5.3).
pub fn prev_matches<C: Clone>(bugs: BugSet, log: &Log<C>, prev: EntryId) -> bool {
    match log.term_at(prev.index) {
        Some(term) => term == prev.term || bugs.contains(BugId::IgnorePrevTerm),
        None => bugs.contains(BugId::MissingMatches),
    }
}

/// AppendEntries rule 3: a follower removes an entry only if it *conflicts*, together with all
/// entries after it. A delayed request must not remove what a later one has appended.
pub fn conflicts(bugs: BugSet, own: Term, leaders: Term) -> bool {
    bugs.contains(BugId::TruncateAlways) || own != leaders
}

/// AppendEntries rule 5: a follower commits up to the leader's commit index, but not past the last
/// entry that this request verified. Entries after it may come from another leader.
pub fn commit_limit(
    bugs: BugSet,
    leader_commit: LogIndex,
    verified: LogIndex,
    last: LogIndex,
) -> LogIndex {
    let limit = if bugs.contains(BugId::CommitUnverified) { last } else { verified };
    leader_commit.min(limit)
}

// Figure 2, leaders.

/// The highest index that a majority has reached (Figure 2, Leaders).
pub fn majority_index(
    bugs: BugSet,
    membership: &Membership,
    mut reached: impl FnMut(NodeId) -> LogIndex,
) -> LogIndex {
    if bugs.contains(BugId::UnsortedQuorum) {
        let voters = membership.voters();
        return voters.get(voters.len() / 2).map_or(LogIndex::ZERO, |&middle| reached(middle));
    }
    membership.majority_index(reached)
}

/// A leader commits by counting replicas only entries of its own term. Earlier entries are
/// committed with them, by Log Matching (paper §5.4.2). Figure 8 shows what happens otherwise.
pub fn commits_by_counting(bugs: BugSet, entry: Term, current: Term) -> bool {
    bugs.contains(BugId::CommitOldTerms) || entry == current
}

// Figure 13, InstallSnapshot.

/// A snapshot is of no use if this server has already committed all that it covers.
pub fn is_news(bugs: BugSet, last: LogIndex, committed: LogIndex) -> bool {
    last > committed || bugs.contains(BugId::InstallOldSnapshot)
}

/// The entries after a snapshot are kept if the log holds the snapshot's last entry, and removed
/// otherwise (Figure 13, rules 6 and 7).
pub fn keeps_tail(bugs: BugSet, holds_last: bool, is_longer: bool) -> bool {
    if holds_last {
        !bugs.contains(BugId::SnapshotCutsTail)
    } else {
        is_longer && bugs.contains(BugId::SnapshotKeepsTail)
    }
}

// The dissertation: members, PreVote and reads.

/// A leader changes the membership only after it has committed an entry of its own term. Otherwise
/// two leaders could start from the same membership and make changes with disjoint majorities.
pub fn may_change_membership(bugs: BugSet, committed: Option<Term>, current: Term) -> bool {
    bugs.contains(BugId::ChangeBeforeCommit) || committed == Some(current)
}

/// A pre-vote, like a vote, needs a log that is at least as up-to-date (diss. §9.6).
pub fn is_promising(bugs: BugSet, candidate: EntryId, own: EntryId) -> bool {
    bugs.contains(BugId::PreVoteWithoutLog) || is_up_to_date(bugs, candidate, own)
}

/// A leader is protected for the shortest election timeout after it was last heard, and no longer
/// (diss. §4.2.3).
pub fn sticks_to_leader(bugs: BugSet, ticks_since_leader_contact: u64, least_timeout: u64) -> bool {
    ticks_since_leader_contact < least_timeout || bugs.contains(BugId::StickForEver)
}

/// A leader knows what is committed only after it has committed an entry of its own term. Before
/// that, its commit index may be lower than that of its predecessor, which may have answered reads
/// (diss. §6.4, step 1).
pub fn knows_what_is_committed(bugs: BugSet, committed: Option<Term>, current: Term) -> bool {
    bugs.contains(BugId::ReadBeforeNoop) || committed == Some(current)
}

/// A read is confirmed by a round that begins after the read arrived (diss. §6.4; etcd#20418).
pub fn round_for_read(bugs: BugSet, current: u64) -> u64 {
    if bugs.contains(BugId::ReuseRound) { current } else { current + 1 }
}

/// A lease lasts as long as no other server can be elected, minus the allowance for clock drift
/// (diss. §6.4.1).
pub fn lease(bugs: BugSet, least_timeout: u64, kept_permille: u64) -> u64 {
    if bugs.contains(BugId::LeaseTooLong) {
        return least_timeout.saturating_mul(10);
    }
    least_timeout.saturating_mul(kept_permille) / 1000
}
