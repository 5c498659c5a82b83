//! Messages that no server sends while Raft's assumptions hold. They come from a server that has lost
//! its disk, from another cluster, or from a wrong driver. A leader also doubts a response from the
//! time before a follower was removed and added again.

use super::effects::{Event, Ignored, Sink};
use super::log::Entry;
use super::message::Mismatch;
use super::progress::{Progress, Proof};
use super::role::Leader;
use super::state::State;
use crate::reason::Reason;
use crate::types::{EntryId, LogIndex, NodeId};

impl<C: Clone> State<C> {
    /// Whether the server ignores a message that would break its invariants.
    pub(super) fn ignores_impossible(&mut self, from: NodeId, effects: &mut impl Sink<C>) -> bool {
        self.ignores(from, Ignored::Impossible, effects)
    }

    fn ignores(&mut self, from: NodeId, reason: Ignored, effects: &mut impl Sink<C>) -> bool {
        if self.distrusts_peers() {
            effects.event(Event::Ignored { from, reason });
        } else {
            self.is_sound = false;
        }
        self.distrusts_peers()
    }

    /// Whether it looks for impossible messages, and for followers that have lost entries.
    fn distrusts_peers(&self) -> bool {
        self.limits.revision.distrusts_peers() && !self.bugs.any()
    }

    /// Whether this server lacks committed entries, and needs no vote but its own. That is a sole founder
    /// that has lost its state, until the leader has refilled it up to the addition of other voters.
    pub(super) fn would_lead_without_lost_entries(&self) -> bool {
        self.log.last_index() < self.heard_commit
            && self.limits.revision.awaits_lost_entries()
            && self.membership().is_majority(&[self.id])
    }

    /// Whether the leader of the current term can have sent these entries after `prev`. Their terms
    /// must not decrease, and they must agree with what this server knows to be committed.
    pub(super) fn are_possible(&self, prev: EntryId, entries: &[Entry<C>]) -> bool {
        let mut term = prev.term;
        for entry in entries {
            if entry.term < term {
                return false;
            }
            term = entry.term;
        }
        term <= self.current_term
            && (self.commit_index <= prev.index || self.agree_with_committed(prev, entries))
    }

    fn agree_with_committed(&self, prev: EntryId, entries: &[Entry<C>]) -> bool {
        let mut committed = prev.index.up_to(self.commit_index).zip(entries);
        committed.all(|(index, entry)| self.log.term_at(index) == Some(entry.term))
    }
}

impl Leader {
    /// Whether a response to an AppendEntries proves what it says. Any other is handled here.
    pub(super) fn believes_response<C: Clone>(
        &mut self,
        state: &mut State<C>,
        at: usize,
        outcome: Result<LogIndex, Mismatch>,
        round: u64,
        effects: &mut impl Sink<C>,
    ) -> bool {
        if let Err(mismatch) = outcome
            && self.handle_impossible_refusal(state, at, mismatch, round, effects)
        {
            return false;
        }
        let follower = &mut self.progress[at];
        match follower.weigh(outcome, round) {
            Proof::Full => return true,
            Proof::ToBeTried(index) => {
                follower.heard = true;
                follower.set_back(index.next());
                effects.reason(|| Reason::BacksUp { index: follower.next_index });
                state.try_now(follower, self.round, effects);
            }
            Proof::None => {
                effects.reason(|| Reason::LateResponse);
                effects.event(Event::Ignored { from: follower.server, reason: Ignored::OldAnswer });
            }
        }
        false
    }

    /// Handles a refusal that shows lost entries, or that names an entry beyond the leader's log.
    /// Returns false for any other refusal.
    fn handle_impossible_refusal<C: Clone>(
        &mut self,
        state: &mut State<C>,
        at: usize,
        mismatch: Mismatch,
        round: u64,
        effects: &mut impl Sink<C>,
    ) -> bool {
        let Progress { server: follower, match_index: acknowledged, leaves, .. } =
            self.progress[at];
        let last = state.log.last_index();
        if state.distrusts_peers()
            && self.progress[at].has_lost_entries(mismatch, round.min(self.round))
        {
            effects.event(Event::FollowerLostEntries { follower, acknowledged });
            // The leader forgets what the follower has acknowledged, as if the follower were removed
            // and added again.
            self.begin_round();
            self.progress[at] =
                Progress { since: self.round, leaves, ..Progress::new(follower, last) };
            state.try_now(&mut self.progress[at], self.round, effects);
            return true;
        }
        // A refusal of a request from an earlier term has the follower's term, which may be this one.
        let next = mismatch.prev_index.min(state.log.resume_after(mismatch.conflict));
        next > last.next() && state.ignores(follower, Ignored::OldAnswer, effects)
    }
}

impl Progress {
    /// Whether this refusal proves that the follower has lost entries that it has acknowledged. Only a
    /// request that was sent after the acknowledgement can prove that.
    pub(super) fn has_lost_entries(&self, mismatch: Mismatch, round: u64) -> bool {
        let Mismatch { prev_index, conflict } = mismatch;
        let first_missing = if conflict.term.is_none() { conflict.index } else { prev_index };
        self.match_round < round && (LogIndex(1)..=self.match_index).contains(&first_missing)
    }
}
