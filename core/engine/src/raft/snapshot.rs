//! Log compaction (paper §7). A snapshot of the state machine replaces the log up to its last
//! entry. A follower that needs compacted entries receives the snapshot by the rules of Figure 13.
//! The leader's side is in `chunks.rs`.

use super::effects::{Effect, Event, Sink};
use super::log::{Batch, Incoming, Snapshot};
use super::membership::{Membership, Memberships};
use super::message::Message;
use super::role::Role;
use super::rules;
use super::server::Server;
use super::state::State;
use super::stored::INDEX_MAX;
use crate::reason::{Count, Reason};
use crate::types::{EntryId, LogIndex, NodeId};
use std::sync::Arc;

/// A chunk that has arrived.
pub(super) struct Part<'a> {
    pub(super) last: EntryId,
    pub(super) membership: &'a Arc<Membership>,
    pub(super) offset: u64,
    pub(super) chunk: &'a [u8],
    pub(super) done: bool,
}

impl<C: Clone> Server<C> {
    /// Replaces the log up to entry `up_to` by a snapshot that the state machine took after it.
    /// Ignored unless that entry is applied and still in the log, and its membership is known.
    pub(super) fn compact(&mut self, up_to: LogIndex, data: Arc<[u8]>, effects: &mut impl Sink<C>) {
        let state = &mut self.state;
        if up_to <= state.log.base().index || up_to > state.last_applied {
            return;
        }
        let Some(last) = state.log.id_at(up_to) else { return };
        let membership = state.memberships.at(up_to).clone();
        // The founders are in no entry, so a server that was added does not know the membership of
        // the first entries.
        if membership.voters().is_empty() {
            return;
        }
        if let Role::Leader(leader) = &mut self.role {
            leader.keep_entries(state, up_to);
        }
        state.log.compact(last);
        state.memberships.compact(up_to);
        state.keep_snapshot(Arc::new(Snapshot { last, membership, data }));
        effects.event(Event::Compacted { last });
    }
}

/// InstallSnapshot RPC, receiver implementation. Rule 1 is in `receive.rs`.
impl<C: Clone> State<C> {
    /// Handles a chunk of a snapshot from the leader of the current term.
    pub(super) fn handle_install_snapshot(
        &mut self,
        leader: NodeId,
        part: &Part<'_>,
        effects: &mut impl Sink<C>,
    ) {
        self.respond_during_snapshot_write(leader, 0, effects);
        let Part { last, membership, offset, chunk, done } = *part;
        let is_impossible = last.term > self.current_term || last.index > INDEX_MAX;
        if is_impossible && self.ignores_impossible(leader, effects) {
            return;
        }
        if !rules::is_news(self.bugs, last.index, self.commit_index) {
            // This server was not behind, or has caught up by entries in the meantime. Everything
            // the snapshot covers is already committed here.
            effects.reason(|| Reason::SnapshotOld { index: last.index, commit: self.commit_index });
            self.incoming = None;
            let answer = Message::AppendEntriesResponse { outcome: Ok(last.index), round: 0 };
            return self.send(leader, answer, effects);
        }
        // Rule 2: begin a new snapshot.
        let term = self.current_term;
        let continues =
            self.incoming.as_ref().is_some_and(|one| (one.term, one.last) == (term, last));
        if !continues {
            self.incoming = Some(Incoming { term, last, bytes: Vec::new() });
        }
        let Some(incoming) = &mut self.incoming else { return };
        // Rule 3: write the data at its offset.
        let expected = offset == incoming.bytes.len() as u64;
        if expected {
            incoming.bytes.extend_from_slice(chunk);
        }
        if expected && done {
            let data = std::mem::take(&mut incoming.bytes).into();
            self.incoming = None;
            let snapshot = Arc::new(Snapshot { last, membership: membership.clone(), data });
            if !effects.can_restore(&snapshot) {
                return effects.reason(|| Reason::Stopped);
            }
            self.install(snapshot, effects);
            let answer = Message::AppendEntriesResponse { outcome: Ok(last.index), round: 0 };
            return self.send(leader, answer, effects);
        }
        // Rule 4: respond, and wait for more. A chunk that arrives too early, or twice, is ignored.
        // The response says which one is missing.
        let next_offset = incoming.bytes.len() as u64;
        effects.reason(|| Reason::SnapshotPartial { bytes: Count(next_offset) });
        self.send(leader, Message::InstallSnapshotResponse { last, next_offset }, effects);
    }

    /// Replaces the part of the log that the snapshot covers. The entries after it are kept if the
    /// log holds the snapshot's last entry; otherwise they may conflict with it (Figure 13, rules 6
    /// and 7).
    fn install(&mut self, snapshot: Arc<Snapshot>, effects: &mut impl Sink<C>) {
        let last = snapshot.last;
        let is_longer = self.log.last_index() > last.index;
        // With `coalesce`, a server that was leader until this step may have unwritten entries.
        // Only those that stay in the log are still written.
        if rules::keeps_tail(self.bugs, self.log.contains(last), is_longer) {
            self.unsaved.log_from = self.unsaved.log_from.map(|from| from.max(last.index.next()));
            self.log.compact(last);
            self.memberships.compact(last.index);
            // A server that was added has these entries, but does not know the founders.
            if !self.bugs.ignores_members_of_snapshot() {
                self.memberships.list[0].1 = snapshot.membership.clone();
            }
        } else {
            self.supersede_writes(LogIndex::ZERO);
            self.unsaved.log_from = None;
            self.log.reset(last);
            self.batch = Batch::default();
            if !self.bugs.ignores_members_of_snapshot() {
                self.memberships = Memberships::new(snapshot.membership.clone(), last.index);
            }
        }
        self.commit_index = last.index;
        self.last_applied = last.index;
        effects.event(Event::SnapshotInstalled { last });
        // Rules 8 and 5: reset the state machine, and save the snapshot.
        effects.push(Effect::Restore(snapshot.clone()));
        self.keep_snapshot(snapshot);
        self.save(effects);
        if let Some(write) = &mut self.snapshot_write {
            write.is_installed = true;
        }
    }
}
