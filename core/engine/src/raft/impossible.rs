//! Messages that no server sends while Raft's assumptions hold. They come from a server that has lost
//! its disk, from another cluster, or from a wrong driver.

use super::effects::{Event, Ignored, Sink};
use super::log::Entry;
use super::message::Mismatch;
use super::progress::Progress;
use super::role::Role;
use super::server::Server;
use super::switches;
use crate::types::{EntryId, LogIndex, NodeId};

impl<C: Clone> Server<C> {
    /// Whether the server ignores a message that would break its invariants.
    pub(super) fn ignores_impossible(&mut self, from: NodeId, effects: &mut impl Sink<C>) -> bool {
        self.ignores(from, Ignored::Impossible, effects)
    }

    #[cold]
    #[inline(never)]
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
        self.limits.revision.distrusts_peers() && switches::is_correct(self.bugs)
    }

    /// Whether the leader of the current term can have sent these entries after `prev`. Their terms
    /// must not decrease, and they must agree with what this server knows to be committed.
    #[inline]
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

    #[cold]
    fn agree_with_committed(&self, prev: EntryId, entries: &[Entry<C>]) -> bool {
        let mut committed = prev.index.up_to(self.commit_index).zip(entries);
        committed.all(|(index, entry)| self.log.term_at(index) == Some(entry.term))
    }

    /// A leader handles a refusal that shows lost entries, or that names an entry beyond its log.
    /// Returns false for any other refusal.
    #[cold]
    pub(super) fn handle_impossible_refusal(
        &mut self,
        follower: NodeId,
        mismatch: Mismatch,
        round: u64,
        effects: &mut impl Sink<C>,
    ) -> bool {
        let Role::Leader(leader) = &self.role else { return false };
        let Some(at) = leader.position(follower) else { return false };
        let progress = &leader.progress[at];
        if self.distrusts_peers() && progress.has_lost_entries(mismatch, round.min(leader.round)) {
            let acknowledged = progress.match_index;
            effects.event(Event::FollowerLostEntries { follower, acknowledged });
            self.forget_progress(at);
            self.try_now(at, effects);
            return true;
        }
        // A refusal of a request from an earlier term has the follower's term, which may be this one.
        let next = mismatch.prev_index.min(self.log.resume_after(mismatch.conflict));
        next > self.log.last_index().next() && self.ignores(follower, Ignored::OldAnswer, effects)
    }

    /// A leader forgets what a follower has acknowledged, as if it were removed and added again.
    fn forget_progress(&mut self, at: usize) {
        let Role::Leader(leader) = &mut self.role else { return };
        leader.begin_round();
        let Progress { server, leaves, .. } = leader.progress[at];
        let unknown = Progress::new(server, self.log.last_index());
        leader.progress[at] = Progress { since: leader.round, leaves, ..unknown };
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
