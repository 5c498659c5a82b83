//! The places at which a teaching bug changes what a server does. Without bugs, each function returns
//! a constant or one of its arguments, so you can skip its calls when you read the engine. Its comment
//! says what a correct server does. Conditions that decide something are in `rules.rs`.

use super::bug::{BugId, BugSet};
use super::membership::Membership;
use crate::types::{LogIndex, NodeId};
use std::borrow::Cow;

/// Whether no bug is switched on. A server with a bug checks neither its own state nor the messages
/// of its peers, so that the bug shows its whole effect.
pub fn is_correct(bugs: BugSet) -> bool {
    bugs == BugSet::NONE
}

/// A leader never removes entries from its own log (Figure 3, Leader Append-Only).
pub fn starts_with_whole_log(bugs: BugSet) -> bool {
    !bugs.contains(BugId::LeaderDropsTail)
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

/// A new leader appends a no-op first (paper §8, §5.4.2).
pub fn begins_with_noop(bugs: BugSet) -> bool {
    !bugs.contains(BugId::NoNoop)
}

/// Compacted entries are committed, so they match the leader's: a request that starts before the
/// base is shortened, not refused.
pub fn agrees_up_to_base(bugs: BugSet) -> bool {
    !bugs.contains(BugId::CompactedPrevConflicts)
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

/// A leader that asks another server to start an election gives up its lease, because no voter will
/// refuse that server (diss. §6.4.1).
pub fn gives_up_lease(bugs: BugSet) -> bool {
    !bugs.contains(BugId::LeaseOverTransfer)
}
