//! How a leader puts entries into messages: batches, the window of unanswered requests, and limits in
//! bytes (diss. §10.2.2).

use super::config::Config;
use super::effects::Sink;
use super::log::{Entries, Entry, Log};
use super::message::Message;
use super::progress::{Pace, Progress};
use super::role::Leader;
use super::state::State;
use crate::types::{EntryId, LogIndex};

/// With [`Config::coalesce`], new entries wait while the followers are busy.
impl Leader {
    /// Whether every follower is busy, and none lacks enough entries to fill a request.
    pub(super) fn all_await_batches<C: Clone>(&self, state: &State<C>) -> bool {
        let Config { coalesce, batch_max, .. } = state.config;
        let last = state.log.last_index();
        coalesce && self.progress.iter().all(|one| one.awaits_batch(last, batch_max))
    }

    /// Whether new entries wait because every follower still has an unanswered request.
    pub(super) fn is_holding_back<C: Clone>(&self, state: &State<C>) -> bool {
        let last = state.log.last_index();
        state.config.coalesce
            && !self.progress.is_empty()
            && self.progress.iter().all(|one| one.is_busy() && one.next_index <= last)
    }
}

/// Sending to one follower. `round` is the leader's current round.
impl<C: Clone> State<C> {
    /// Sends `follower` the entries it lacks, as far as its window allows.
    pub(super) fn send_new_entries(
        &mut self,
        follower: &mut Progress,
        round: u64,
        effects: &mut impl Sink<C>,
    ) {
        // This runs for each response, and most of them find that everything has been sent.
        if follower.next_index <= self.log.last_index()
            || follower.takes_snapshot()
            || (self.config.commit_notice && follower.awaits_notice(self.commit_index))
        {
            self.send_lacking(follower, round, effects);
        }
    }

    #[inline(never)]
    fn send_lacking(&mut self, follower: &mut Progress, round: u64, effects: &mut impl Sink<C>) {
        let Config { batch_max, in_flight_max, coalesce, commit_notice, .. } = self.config;
        let last = self.log.last_index();
        let holds_back = |follower: &Progress| coalesce && follower.awaits_batch(last, batch_max);
        if holds_back(follower) {
            return;
        }
        if self.start_snapshot_if_needed(follower) {
            return self.send_chunk(follower, round, effects);
        }
        while follower.next_index <= last
            && follower.may_send(in_flight_max)
            && !holds_back(follower)
        {
            self.send_append(follower, round, batch_max, effects);
        }
        if commit_notice && follower.awaits_notice(self.commit_index) {
            self.send_append(follower, round, 0, effects);
        }
    }

    /// Finds out whether the follower's log matches up to where the leader would continue. The
    /// request carries entries if there are any.
    pub(super) fn try_now(
        &mut self,
        follower: &mut Progress,
        round: u64,
        effects: &mut impl Sink<C>,
    ) {
        self.send_new_entries(follower, round, effects);
        if matches!(follower.pace, Pace::Probe { waiting: false }) {
            self.send_append(follower, round, 0, effects);
        }
    }

    /// Sends an AppendEntries with up to `count` entries, from the follower's nextIndex on.
    pub(super) fn send_append(
        &mut self,
        follower: &mut Progress,
        round: u64,
        count: usize,
        effects: &mut impl Sink<C>,
    ) {
        self.send_append_after(follower.next_index.previous(), follower, round, count, effects);
    }

    pub(super) fn send_append_after(
        &mut self,
        prev: LogIndex,
        follower: &mut Progress,
        round: u64,
        count: usize,
        effects: &mut impl Sink<C>,
    ) {
        let (prev, entries) = match self.log.id_at(prev) {
            Some(id) if count == 0 => (id, self.batch.empty()),
            Some(id) => (id, self.entries_after(prev, count)),
            None => self.entries_outside_log(prev, count),
        };
        let mut leader_commit = self.commit_index;
        if self.bugs.heartbeat_omits_commit() && entries.is_empty() {
            leader_commit = LogIndex::ZERO;
        }
        follower.sent(prev.index.plus(entries.len()), leader_commit);
        let message = Message::AppendEntries { prev, entries, leader_commit, round };
        self.send_as_leader(follower.server, message, effects);
    }

    /// Up to `count` entries after `prev`, as far as they fit into one message.
    fn entries_after(&mut self, mut prev: LogIndex, mut count: usize) -> Entries<C> {
        if self.bugs.leaves_gap_in_batch() && prev.plus(count) < self.log.last_index() {
            prev = prev.next();
        }
        if self.limits.message_bytes.is_some() {
            count = self.fitting(&self.log, prev, count);
        }
        self.batch.after(&self.log, prev, count)
    }

    /// How many of the `count` entries after `prev` fit into one message. The first one always does.
    pub(super) fn fitting(&self, log: &Log<C>, prev: LogIndex, count: usize) -> usize {
        let (most, mut bytes) = (self.limits.message_bytes.unwrap_or(usize::MAX), 0usize);
        let fits = |entry: &&Entry<C>| {
            bytes = bytes.saturating_add(self.size_of.entry(entry));
            bytes <= most
        };
        let entries = prev.up_to(prev.plus(count)).map_while(|index| log.entry(index));
        entries.take_while(fits).count().max(1).min(count)
    }

    /// The `prev` and the entries of a request, if the log has no entry at `prev`.
    fn entries_outside_log(&mut self, prev: LogIndex, count: usize) -> (EntryId, Entries<C>) {
        // The entry is compacted, but still in `kept`. Only a teaching bug reaches the fallback.
        self.kept_after(prev, count).unwrap_or_else(|| (self.log.last(), self.batch.empty()))
    }
}
