//! The rules of Figure 2 that decide safety, one function for each. This is the only file in `raft`
//! that asks for bugs. Read it beside the paper; everything else is bookkeeping.

use super::bug::{BugId, BugSet};
use super::log::Log;
use super::membership::Membership;
use crate::sorted::sort_few;
use crate::types::{EntryId, LogIndex, NodeId, Term};
use std::borrow::Cow;

/// A server votes for one candidate per term, the first that asks. If the same candidate asks
/// again, it gets the same response (paper §5.2).
pub fn has_vote_for(bugs: BugSet, voted_for: Option<NodeId>, candidate: NodeId) -> bool {
    bugs.contains(BugId::VoteTwice) || voted_for.is_none_or(|voted| voted == candidate)
}

/// A voter only votes for a candidate whose log is at least as up-to-date as its own. A majority of
/// such votes means that the candidate holds every committed entry (paper §5.4.1).
pub fn is_up_to_date(bugs: BugSet, candidate: EntryId, own: EntryId) -> bool {
    if bugs.contains(BugId::CompareLengths) {
        return candidate.index >= own.index;
    }
    if bugs.contains(BugId::CompareAsVectors) {
        return candidate.index >= own.index && candidate.term >= own.term;
    }
    bugs.contains(BugId::IgnoreCandidateLog) || candidate >= own
}

/// A leader commits by counting replicas only entries of its own term. Earlier entries are
/// committed with them, by Log Matching (paper §5.4.2). Figure 8 shows what happens otherwise.
pub fn commits_by_counting(bugs: BugSet, entry: Term, current: Term) -> bool {
    bugs.contains(BugId::CommitOldTerms) || entry == current
}

/// A leader changes the membership only after it has committed an entry of its own term. Otherwise
/// two leaders could start from the same membership and make changes with disjoint majorities.
pub fn may_change_membership(bugs: BugSet, committed: Option<Term>, current: Term) -> bool {
    bugs.contains(BugId::ChangeBeforeCommit) || committed == Some(current)
}

/// A leader knows what is committed only after it has committed an entry of its own term. Before
/// that, its commit index may be lower than that of its predecessor, which may have answered reads
/// (diss. §6.4, step 1).
pub fn knows_what_is_committed(bugs: BugSet, committed: Option<Term>, current: Term) -> bool {
    bugs.contains(BugId::ReadBeforeNoop) || committed == Some(current)
}

/// A leader never removes entries from its own log (Figure 3, Leader Append-Only).
pub fn starts_with_whole_log(bugs: BugSet) -> bool {
    !bugs.contains(BugId::LeaderDropsTail)
}

/// AppendEntries rule 2: the follower has an entry at the index of `prev`, with the same term
/// (paper §5.3).
#[inline]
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

/// A candidate wins with a majority of distinct voters; during a change, with one of the old voters
/// and one of the new (paper §5.2, §6).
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

/// A vote only counts in the term in which it was given (paper §5.1).
pub fn counts_old_votes(bugs: BugSet) -> bool {
    bugs.contains(BugId::CountOldVotes)
}

/// A vote is valid for the whole term: a server that steps down within a term remembers it (Figure
/// 2, votedFor).
pub fn keeps_vote(bugs: BugSet) -> bool {
    !bugs.contains(BugId::ForgetVote)
}

/// A vote is valid for one term only: a server that enters a later term can vote again (Figure 2,
/// votedFor).
pub fn vote_in_new_term(bugs: BugSet, voted_for: Option<NodeId>) -> Option<NodeId> {
    voted_for.filter(|_| bugs.contains(BugId::KeepOldVote))
}

/// A granted vote restarts the election timer, so that the candidate has time to win. A refusal
/// does not, because this server may be the one that has to lead (Figure 2, "or granting vote").
pub fn vote_restarts_timer(bugs: BugSet, granted: bool) -> bool {
    granted || bugs.contains(BugId::RefusalRestartsTimer)
}

/// A candidate's vote for itself counts like any other, even if the candidate is being removed
/// (diss. §4.2.2).
pub fn counts_own_vote(bugs: BugSet, membership: &Membership, own: NodeId) -> bool {
    !bugs.contains(BugId::LeavingForgetsOwnVote) || membership.voters().contains(&own)
}

/// Only voters start elections (diss. §4.2.1).
pub fn may_stand(bugs: BugSet, has_vote: bool) -> bool {
    bugs.contains(BugId::LearnerStands) || has_vote
}

/// A server votes even if it does not know yet that it has a vote (diss. §4.1; etcd-io/etcd#10998).
pub fn votes_unasked(bugs: BugSet, has_vote: bool) -> bool {
    has_vote || !bugs.contains(BugId::LearnerRefuses)
}

/// A server adopts the term of every message from a later term (paper §5.1), including requests for
/// a pre-vote. Its response then has the sender's term, so the sender counts it.
pub fn teaches_term(bugs: BugSet, is_pre_vote: bool) -> bool {
    !(is_pre_vote && bugs.contains(BugId::PreVoteOwnTerm))
}

/// A server responds to pre-votes even if its own PreVote option is off, because the option is
/// switched on one server at a time.
pub fn answers_pre_votes(bugs: BugSet, is_option_on: bool) -> bool {
    is_option_on || !bugs.contains(BugId::PreVoteUnanswered)
}

/// A request for a pre-vote does not restart the election timer. The response is no promise, so it
/// must not delay this server's own election (hashicorp/raft#609).
pub fn pre_vote_leaves_timer(bugs: BugSet) -> bool {
    !bugs.contains(BugId::PreVoteRestartsTimer)
}

/// A pre-vote is refused for every reason for which a vote would be refused (diss. §9.6).
pub fn is_promising(bugs: BugSet, candidate: EntryId, own: EntryId) -> bool {
    bugs.contains(BugId::PreVoteWithoutLog) || is_up_to_date(bugs, candidate, own)
}

/// A leader is protected for the shortest election timeout after it was last heard, and no longer
/// (diss. §4.2.3).
pub fn sticks_to_leader(bugs: BugSet, ticks_since_leader_contact: u64, least_timeout: u64) -> bool {
    ticks_since_leader_contact < least_timeout || bugs.contains(BugId::StickForEver)
}

/// An acknowledgement covers what the request verified, not the rest of the log (Figure 2).
pub fn acknowledged(bugs: BugSet, verified: LogIndex, last: LogIndex) -> LogIndex {
    if bugs.contains(BugId::AcknowledgeAll) { verified.max(last) } else { verified }
}

/// A refusal only concerns the request it responds to (etcd-io/raft#149).
pub fn heeds_late_refusals(bugs: BugSet) -> bool {
    bugs.contains(BugId::HeedLateRefusals)
}

/// After a refusal the leader continues where the follower's hint says, however far back that is
/// (paper §5.3).
pub fn trusts_hint(bugs: BugSet, hint: LogIndex, prev: LogIndex) -> bool {
    prev.0.saturating_sub(hint.0) <= 4 || !bugs.contains(BugId::BackUpWindow)
}

/// The entries of a request follow its `prev` without a gap (Figure 2, AppendEntries).
pub fn follows(bugs: BugSet, prev: LogIndex, is_full: bool) -> LogIndex {
    if is_full && bugs.contains(BugId::GapInBatch) { prev.next() } else { prev }
}

/// A heartbeat names the last entry sent as `prev`. If that entry was lost, the follower refuses
/// and the leader notices.
pub fn heartbeat_asks_for_last_sent(bugs: BugSet) -> bool {
    !bugs.contains(BugId::HeartbeatFromMatch)
}

/// Every AppendEntries carries the commit index (Figure 2, leaderCommit).
pub fn told_commit(bugs: BugSet, commit: LogIndex, is_heartbeat: bool) -> LogIndex {
    if is_heartbeat && bugs.contains(BugId::SilentHeartbeats) { LogIndex::ZERO } else { commit }
}

/// All committed entries are applied (Figure 2, All servers), not just one page of them.
pub fn applied_at_once(bugs: BugSet, count: usize) -> usize {
    if bugs.contains(BugId::ForgetNextPage) { count.min(3) } else { count }
}

/// A leader counts its own log only as far as it is durable (diss. §10.2.1).
pub fn own_reach(bugs: BugSet, durable: LogIndex, last: LogIndex) -> LogIndex {
    if bugs.contains(BugId::CountUndurable) { last } else { durable }
}

/// Writes become durable in order. The furthest write that was reported counts, together with all
/// before it, whatever is reported later (openraft#1960).
pub fn counts_furthest_completion(bugs: BugSet) -> bool {
    !bugs.contains(BugId::LastCompletionCounts)
}

/// The majority is counted among the members in force. A leader that is not one of them replicates
/// for the others and does not count itself (paper §6).
pub fn counted_members(
    bugs: BugSet,
    membership: &Membership,
    leader: NodeId,
) -> Cow<'_, Membership> {
    if bugs.contains(BugId::RemovedLeaderCounts) && !membership.is_voter(leader) {
        let voters = membership.voters().iter().copied().chain([leader]);
        return Cow::Owned(Membership::new(voters));
    }
    Cow::Borrowed(membership)
}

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

/// A new leader appends a no-op first (paper §8, §5.4.2).
pub fn begins_with_noop(bugs: BugSet) -> bool {
    !bugs.contains(BugId::NoNoop)
}

/// Compacted entries are committed, so they match the leader's: a request that starts before the
/// base is shortened, not refused.
pub fn agrees_up_to_base(bugs: BugSet) -> bool {
    !bugs.contains(BugId::CompactedPrevConflicts)
}

/// A snapshot that covers only committed entries is of no use (Figure 13).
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

/// Installing a snapshot also installs its membership (Figure 13).
pub fn takes_membership(bugs: BugSet) -> bool {
    !bugs.contains(BugId::ConfigurationNotInSnapshot)
}

/// When a membership's entry is removed from the log, the membership is no longer in force (paper
/// §6).
pub fn cuts_memberships(bugs: BugSet) -> bool {
    !bugs.contains(BugId::OutlivedConfiguration)
}

/// A follower that needs compacted entries receives the snapshot (paper §7), even if the leader's
/// log holds no entries after it.
pub fn starts_snapshot(bugs: BugSet, is_log_empty: bool) -> bool {
    !(is_log_empty && bugs.contains(BugId::NoSnapshotWhenEmpty))
}

/// A chunk of a snapshot is sent again until it is acknowledged, because it may have been lost.
pub fn repeats_chunks(bugs: BugSet) -> bool {
    !bugs.contains(BugId::SnapshotSentOnce)
}

/// A leader continues from C-old,new to C-new only once C-old,new is committed (Figure 11).
pub fn may_go_on(bugs: BugSet, is_committed: bool, is_joint: bool) -> bool {
    is_committed || (is_joint && bugs.contains(BugId::LeaveJointEarly))
}

/// A leader that is not part of the new membership steps down once that is committed (paper §6).
pub fn leaves_when_removed(bugs: BugSet) -> bool {
    !bugs.contains(BugId::RemovedLeaderStays)
}

/// A leadership transfer is abandoned after an election timeout, and the leader accepts proposals
/// again (diss. §3.10).
pub fn gives_up_transfer(bugs: BugSet) -> bool {
    !bugs.contains(BugId::TransferForEver)
}

/// A read is confirmed by a round that begins after the read arrived (diss. §6.4; etcd#20418).
pub fn round_for_read(bugs: BugSet, current: u64) -> u64 {
    if bugs.contains(BugId::ReuseRound) { current } else { current + 1 }
}

/// The id of a forwarded read contains the server's start id. Otherwise the response to a read from
/// before a restart could confirm a read after it.
pub fn start_of_read(bugs: BugSet, start_id: u64) -> u64 {
    if bugs.contains(BugId::ReuseReadIds) { 0 } else { start_id }
}

/// The response to a request of an earlier term names no round. Each term counts its rounds from 1,
/// and the same server may lead again: it would mistake the old number for one of its new rounds
/// (diss. §6.4).
pub fn round_of_old_request(bugs: BugSet, round: u64) -> u64 {
    if bugs.contains(BugId::EchoOldRound) { round } else { 0 }
}

/// A lease lasts as long as no other server can be elected, minus the allowance for clock drift
/// (diss. §6.4.1).
pub fn lease(bugs: BugSet, least_timeout: u64, kept_permille: u64) -> u64 {
    if bugs.contains(BugId::LeaseTooLong) {
        return least_timeout.saturating_mul(10);
    }
    least_timeout.saturating_mul(kept_permille) / 1000
}

/// A leader that asks another server to start an election gives up its lease, because no voter will
/// refuse that server (diss. §6.4.1).
pub fn gives_up_lease(bugs: BugSet) -> bool {
    !bugs.contains(BugId::LeaseOverTransfer)
}
