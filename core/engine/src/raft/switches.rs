//! The switches of the teaching bugs. **Every switch is false in a correct server,** so when you read
//! a handler, take each `bugs.…()` for `false`. The comment of a switch says what a correct server
//! does instead. The other bugs are in the conditions of `rules.rs`.

use super::bug::{BugId, BugSet};

/// Declares each switch as a method of [`BugSet`] that is true only with its bug.
macro_rules! switches {
    ($($(#[doc = $doc:literal])* $name:ident = $bug:ident,)*) => {
        impl BugSet {
            $($(#[doc = $doc])* pub(crate) fn $name(self) -> bool {
                self.contains(BugId::$bug)
            })*
        }

        #[cfg(test)]
        const SWITCHES: &[(fn(BugSet) -> bool, BugId)] = &[$((BugSet::$name, BugId::$bug),)*];
    };
}

switches! {
    // Elections.

    /// A vote only counts in the term in which it was given (paper §5.1).
    counts_old_votes = CountOldVotes,
    /// A server that steps down within a term remembers its vote (Figure 2, votedFor).
    forgets_vote = ForgetVote,
    /// A server that enters a later term can vote again (Figure 2, votedFor).
    keeps_old_vote = KeepOldVote,
    /// Only a granted vote restarts the election timer. A server that refuses may be the one that
    /// has to lead (Figure 2, "or granting vote").
    refusal_restarts_timer = RefusalRestartsTimer,
    /// A candidate's vote for itself counts even if the candidate is being removed (diss. §4.2.2).
    leaving_forgets_own_vote = LeavingForgetsOwnVote,
    /// Only voters start elections (diss. §4.2.1).
    learner_starts_elections = LearnerStands,
    /// A server votes even if it does not know yet that it has a vote (diss. §4.1;
    /// etcd-io/etcd#10998).
    learner_refuses_votes = LearnerRefuses,
    /// A server adopts the later term of a pre-vote, too (paper §5.1). Its response then has the
    /// sender's term, so the sender counts it.
    ignores_term_of_pre_vote = PreVoteOwnTerm,
    /// A server responds to pre-votes even if its own PreVote option is off, because the option is
    /// switched on one server at a time.
    ignores_pre_votes = PreVoteUnanswered,
    /// The response to a pre-vote is no promise, so it must not delay this server's own election
    /// (hashicorp/raft#609).
    pre_vote_restarts_timer = PreVoteRestartsTimer,
    /// A leader never removes entries from its own log (Figure 3, Leader Append-Only).
    leader_drops_tail = LeaderDropsTail,
    /// A new leader appends a no-op first (paper §8, §5.4.2).
    omits_noop = NoNoop,

    // Replication.

    /// Compacted entries are committed, so they match the leader's: a request that starts before
    /// the base is shortened, not refused.
    compacted_prev_conflicts = CompactedPrevConflicts,
    /// An acknowledgement covers what the request verified, not the rest of the log (Figure 2).
    acknowledges_whole_log = AcknowledgeAll,
    /// A refusal only concerns the request it responds to (etcd-io/raft#149).
    heeds_late_refusals = HeedLateRefusals,
    /// After a refusal the leader continues where the follower's hint says, however far back that
    /// is (paper §5.3).
    distrusts_far_hints = BackUpWindow,
    /// The entries of a request follow its `prev` without a gap (Figure 2, AppendEntries).
    leaves_gap_in_batch = GapInBatch,
    /// A heartbeat names the last entry sent as `prev`. If that entry was lost, the follower
    /// refuses and the leader notices.
    heartbeat_names_match_index = HeartbeatFromMatch,
    /// Every AppendEntries carries the commit index (Figure 2, leaderCommit).
    heartbeat_omits_commit = SilentHeartbeats,
    /// All committed entries are applied (Figure 2, All servers).
    applies_one_page = ForgetNextPage,
    /// A leader counts its own log only as far as it is durable (diss. §10.2.1).
    counts_undurable_entries = CountUndurable,
    /// Writes become durable in order. The furthest write that was reported counts, together with
    /// all before it, whatever is reported later (openraft#1960).
    counts_last_reported_write = LastCompletionCounts,

    // Snapshots.

    /// A follower that needs compacted entries receives the snapshot (paper §7), even if the
    /// leader's log holds no entries after it.
    empty_log_sends_no_snapshot = NoSnapshotWhenEmpty,
    /// A chunk of a snapshot is sent again until it is acknowledged, because it may have been lost.
    sends_chunks_once = SnapshotSentOnce,
    /// Installing a snapshot also installs its membership (Figure 13).
    ignores_members_of_snapshot = ConfigurationNotInSnapshot,

    // Members and leadership transfer.

    /// When a membership's entry is removed from the log, the membership is no longer in force
    /// (paper §6).
    keeps_removed_membership = OutlivedConfiguration,
    /// A leader that is not one of the members in force replicates for them, and does not count
    /// itself (paper §6).
    removed_leader_counts_itself = RemovedLeaderCounts,
    /// A leader continues from C-old,new to C-new only once C-old,new is committed (Figure 11).
    leaves_joint_early = LeaveJointEarly,
    /// A leader that is not part of the new membership steps down once that is committed (paper §6).
    removed_leader_stays = RemovedLeaderStays,
    /// A leadership transfer is abandoned after an election timeout, and the leader accepts
    /// proposals again (diss. §3.10).
    transfers_for_ever = TransferForEver,

    // Reads.

    /// A leader confirms that it is still leader before it answers a read outside the log (diss.
    /// §6.4).
    reads_unconfirmed = ReadUnconfirmed,
    /// The id of a forwarded read contains the server's start id. Otherwise the response to a read
    /// from before a restart could confirm a read after it.
    reuses_read_ids = ReuseReadIds,
    /// The response to a request of an earlier term names no round. Each term counts its rounds
    /// from 1, and the same server may lead again: it would mistake the old number for one of its
    /// new rounds (diss. §6.4).
    echoes_old_round = EchoOldRound,
    /// A leader that asks another server to start an election gives up its lease, because no voter
    /// will refuse that server (diss. §6.4.1).
    keeps_lease_in_transfer = LeaseOverTransfer,

    // The sessions of the service.

    /// A request that was executed before is answered from the table of sessions (paper §8).
    forgets_duplicates = ForgetDuplicates,
    /// Every server recognises a duplicate, not only the one that the client asked.
    deduplicates_only_where_asked = DeduplicateWhereAsked,
    /// A late copy of an earlier request is a duplicate too, although its number is not the
    /// session's last.
    executes_earlier_numbers = EqualNumberOnly,
    /// A duplicate gets a reply, because its client has not received the first one.
    omits_reply_to_duplicate = SilentDuplicate,
    /// The table of sessions is part of every snapshot (paper §8, diss. §6.3).
    omits_sessions_from_snapshot = SessionsNotInSnapshot,
}

impl BugSet {
    /// Whether any bug is switched on. Such a server checks neither its own state nor the messages
    /// of its peers, so that the bug shows its whole effect.
    pub(super) fn any(self) -> bool {
        self != Self::NONE
    }

    /// Whether either bug about duplicates applies to a request. `asked_here` says whether this
    /// server received the request from the client.
    pub(crate) fn executes_duplicate(self, asked_here: bool) -> bool {
        self.forgets_duplicates() || (self.deduplicates_only_where_asked() && !asked_here)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_switch_is_false_in_a_correct_server() {
        let correct = BugSet::NONE;
        for (switch, bug) in SWITCHES {
            assert!(!switch(correct), "{bug}");
        }
        assert!(!correct.any());
        assert!(!correct.executes_duplicate(true) && !correct.executes_duplicate(false));
    }

    #[test]
    #[cfg(feature = "lab")]
    fn a_bug_turns_on_no_switch_but_its_own() {
        for (at, &(_, bug)) in SWITCHES.iter().enumerate() {
            let on = (0..SWITCHES.len()).filter(|&other| SWITCHES[other].0(BugSet::of([bug])));
            assert!(on.eq([at]), "{bug}");
        }
    }
}
