//! The order of writes and messages. State is written before the messages that rely on it, and
//! counts as durable once the disk has reported it.

use super::effects::{Effect, Sink, Write, WriteId};
use super::log::Snapshot;
use super::message::{Envelope, Message};
use super::role::Role;
use super::server::Server;
use super::state::{State, Unsaved};
use crate::types::{LogIndex, NodeId};
use std::sync::Arc;

impl<C: Clone> Server<C> {
    /// The disk has reported write `id`. What is now durable may complete a majority.
    pub(super) fn persisted(&mut self, id: WriteId, effects: &mut impl Sink<C>) {
        self.state.advance_durable_index(id);
        if self.state.snapshot_write.is_some() {
            self.state.advance_snapshot_write(id, effects);
        }
        if id >= self.state.last_hard_state_write {
            self.count_own_vote(effects);
        }
        // A leader's own copy may complete a majority with followers that are ahead of the commit
        // index, or be a majority by itself.
        if let Self { state, role: Role::Leader(leader) } = self
            && (leader.progress.iter().any(|one| one.match_index > state.commit_index)
                || state.membership().is_majority(&[state.id]))
            && leader.advance_commit_index(state, effects).is_break()
        {
            self.become_follower(None, effects);
        }
    }
}

impl<C: Clone> State<C> {
    /// Notes that write `id` and all writes before it are durable.
    fn advance_durable_index(&mut self, id: WriteId) {
        if self.bugs.counts_last_reported_write() {
            let reported = self.writing.iter().find(|(write, _)| *write == id);
            self.durable_index = reported.map_or(self.durable_index, |&(_, index)| index);
            return;
        }
        while let Some((_, index)) = self.writing.pop_front_if(|(write, _)| *write <= id) {
            self.durable_index = self.durable_index.max(index);
        }
    }

    /// Notes that the log changed from `from` on, so that it will be written.
    pub(super) fn log_changed(&mut self, from: LogIndex) {
        let earliest = self.unsaved.log_from.map_or(from, |earlier| earlier.min(from));
        self.unsaved.log_from = Some(earliest);
    }

    /// Ensures that nothing after `kept` counts as durable, not even when writes under way
    /// complete: they contain entries that have been replaced since.
    pub(super) fn supersede_writes(&mut self, kept: LogIndex) {
        self.durable_index = self.durable_index.min(kept);
        for (_, index) in &mut self.writing {
            *index = (*index).min(kept);
        }
    }

    /// Keeps a snapshot. It is written before any message that relies on it.
    pub(super) fn keep_snapshot(&mut self, snapshot: Arc<Snapshot>) {
        self.snapshot = Some(snapshot);
        self.unsaved.snapshot = true;
    }

    /// Sends a message that relies on all state changed so far. Unsaved changes are written first.
    #[inline(always)]
    pub(super) fn send(&mut self, to: NodeId, message: Message<C>, effects: &mut impl Sink<C>) {
        self.save(effects);
        self.send_after(self.last_write, to, message, effects);
    }

    /// Sends a message of a leader. It relies on the term and vote being durable, but not on the
    /// leader's own log.
    #[inline(always)]
    pub(super) fn send_as_leader(
        &mut self,
        to: NodeId,
        message: Message<C>,
        effects: &mut impl Sink<C>,
    ) {
        self.save_hard_state(effects);
        self.send_after(self.last_hard_state_write, to, message, effects);
    }

    #[cfg_attr(not(target_family = "wasm"), inline(always))]
    pub(super) fn send_after(
        &mut self,
        after: WriteId,
        to: NodeId,
        message: Message<C>,
        effects: &mut impl Sink<C>,
    ) {
        let (cluster, from, term) = (self.cluster, self.id, self.current_term);
        if self.snapshot_write.is_some() {
            self.send_during_snapshot_write(
                after,
                Envelope { cluster, from, to, term, message },
                effects,
            );
        } else {
            effects.push(Effect::Send {
                after,
                envelope: Envelope { cluster, from, to, term, message },
            });
        }
    }

    /// Writes all unsaved changes. Usually there are none, and this runs for every message.
    pub(super) fn save(&mut self, effects: &mut impl Sink<C>) {
        let Unsaved { hard_state, snapshot, log_from } = self.unsaved;
        if hard_state || snapshot || log_from.is_some() {
            self.write_unsaved(effects);
        }
    }

    fn write_unsaved(&mut self, effects: &mut impl Sink<C>) {
        self.save_hard_state(effects);
        if std::mem::take(&mut self.unsaved.snapshot)
            && let Some(snapshot) = &self.snapshot
        {
            // The snapshot makes the log durable up to its last entry. Entries after it have writes
            // of their own.
            let (index, write) = (snapshot.last.index, Write::Snapshot(snapshot.clone()));
            self.persist_log(index, write, effects);
            self.begin_snapshot_write();
        }
        if let Some(first) = self.unsaved.log_from.take() {
            let entries = self.batch.for_write(&self.log, first.previous());
            self.persist_log(self.log.last_index(), Write::Log { first, entries }, effects);
        }
    }

    pub(super) fn save_hard_state(&mut self, effects: &mut impl Sink<C>) {
        if std::mem::take(&mut self.unsaved.hard_state) {
            self.write_hard_state(effects);
        }
    }

    #[cold]
    fn write_hard_state(&mut self, effects: &mut impl Sink<C>) {
        if let Some(founders) = self.unsaved_founders.take() {
            self.persist(Write::Founders(founders), effects);
        }
        if let Some(cluster) = self.unsaved_cluster.take() {
            self.persist(Write::Cluster(cluster), effects);
        }
        let write = Write::HardState { current_term: self.current_term, voted_for: self.voted_for };
        self.last_hard_state_write = self.persist(write, effects);
    }

    /// Emits a write that makes the log durable up to `index`.
    fn persist_log(&mut self, index: LogIndex, write: Write<C>, effects: &mut impl Sink<C>) {
        let id = self.persist(write, effects);
        if self.saved_at_once == Some(id) {
            self.durable_index = self.durable_index.max(index);
        } else {
            self.writing.push_back((id, index));
        }
    }

    /// Emits a write under the next number, and returns that number.
    fn persist(&mut self, write: Write<C>, effects: &mut impl Sink<C>) -> WriteId {
        self.last_write.0 += 1;
        if effects.persist(self.last_write, write) {
            self.saved_at_once = Some(self.last_write);
        }
        self.last_write
    }
}
