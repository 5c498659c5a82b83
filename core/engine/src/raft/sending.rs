//! How a leader puts entries into messages: batches, the window of unanswered requests, and limits in
//! bytes (diss. §10.2.2).

use super::config::Config;
use super::effects::Sink;
use super::log::{Entries, Entry, Log};
use super::message::Message;
use super::progress::{Pace, Progress};
use super::role::Role;
use super::server::Server;
use super::switches;
use crate::types::{EntryId, LogIndex, NodeId};

impl<C: Clone> Server<C> {
    /// Sends `follower` the entries it lacks, as far as its window allows.
    #[inline]
    pub(super) fn send_to(&mut self, follower: NodeId, effects: &mut impl Sink<C>) {
        let Role::Leader(leader) = &self.role else { return };
        if let Some(at) = leader.position(follower) {
            self.send_new_entries(at, effects);
        }
    }

    #[cfg_attr(target_family = "wasm", inline(always))]
    #[cfg_attr(not(target_family = "wasm"), inline)]
    pub(super) fn send_new_entries(&mut self, at: usize, effects: &mut impl Sink<C>) {
        // This runs for each response, and most of them find that everything has been sent.
        let lacks_something = |progress: &Progress| {
            progress.next_index <= self.log.last_index()
                || matches!(progress.pace, Pace::Snapshot { .. })
                || (self.config.commit_notice && progress.awaits_notice(self.commit_index))
        };
        if self.follower(at).is_some_and(lacks_something) {
            self.send_lacking(at, effects);
        }
    }

    #[inline(never)]
    fn send_lacking(&mut self, at: usize, effects: &mut impl Sink<C>) {
        let Config { batch_max, in_flight_max, coalesce, commit_notice, .. } = self.config;
        let last = self.log.last_index();
        let holds_back = |progress: &Progress| coalesce && progress.awaits_batch(last, batch_max);
        if self.follower(at).is_none_or(holds_back) {
            return;
        }
        if self.gets_snapshot(at) {
            return self.send_chunk(at, effects);
        }
        while let Some(progress) = self.follower(at)
            && progress.next_index <= last
            && progress.may_send(in_flight_max)
            && !holds_back(progress)
        {
            self.send_append(at, batch_max, effects);
        }
        let awaits_notice = |progress: &Progress| progress.awaits_notice(self.commit_index);
        if commit_notice && self.follower(at).is_some_and(awaits_notice) {
            self.send_append(at, 0, effects);
        }
    }

    /// Finds out whether the follower's log matches up to where the leader would continue. The
    /// request carries entries if there are any.
    pub(super) fn try_now(&mut self, at: usize, effects: &mut impl Sink<C>) {
        self.send_new_entries(at, effects);
        if self.follower(at).is_some_and(|one| one.pace == Pace::Probe { waiting: false }) {
            self.send_append(at, 0, effects);
        }
    }

    #[inline]
    pub(super) fn send_append(&mut self, at: usize, count: usize, effects: &mut impl Sink<C>) {
        let Some(progress) = self.follower(at) else { return };
        let prev = progress.next_index.previous();
        self.send_append_after(prev, at, count, effects);
    }

    #[inline]
    pub(super) fn send_append_after(
        &mut self,
        prev: LogIndex,
        at: usize,
        count: usize,
        effects: &mut impl Sink<C>,
    ) {
        let (prev, entries) = match self.log.id_at(prev) {
            Some(id) if count == 0 => (id, self.batch.empty()),
            Some(id) => {
                let is_full = prev.plus(count) < self.log.last_index();
                let after = switches::follows(self.bugs, prev, is_full);
                let is_limited = self.limits.message_bytes.is_some();
                let count = if is_limited { self.fitting(&self.log, after, count) } else { count };
                (id, self.batch.after(&self.log, after, count))
            }
            None => self.entries_outside_log(prev, count),
        };
        let Role::Leader(leader) = &mut self.role else { return };
        let (progress, round) = (&mut leader.progress[at], leader.round);
        let leader_commit = switches::told_commit(self.bugs, self.commit_index, entries.is_empty());
        progress.sent(prev.index.plus(entries.len()), leader_commit);
        let to = progress.server;
        let message = Message::AppendEntries { prev, entries, leader_commit, round };
        self.send_as_leader(to, message, effects);
    }

    /// How many of the `count` entries after `prev` fit into one message. The first one always does.
    #[inline(never)]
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
    #[cold]
    fn entries_outside_log(&mut self, prev: LogIndex, count: usize) -> (EntryId, Entries<C>) {
        // The entry is kept. Only a bug truncates a leader's log, or sends no snapshot.
        self.kept_after(prev, count).unwrap_or_else(|| (self.log.last(), self.batch.empty()))
    }

    /// The progress of the follower at this position. None after the last one, and none unless this
    /// server is leader.
    #[inline]
    pub(super) fn follower(&self, at: usize) -> Option<&Progress> {
        let Role::Leader(leader) = &self.role else { return None };
        leader.progress.get(at)
    }
}
