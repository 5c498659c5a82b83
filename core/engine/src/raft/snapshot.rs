//! Log compaction (paper §7). A snapshot of the state machine replaces the log up to its last
//! entry. It is sent in chunks to a follower that needs entries the leader has already compacted
//! (Figure 13).

use super::effects::{Effect, Event, Ignored, Sink};
use super::log::{Batch, Incoming, Snapshot};
use super::membership::{Membership, Memberships};
use super::message::Message;
use super::progress::Pace;
use super::role::Role;
use super::rules;
use super::server::Server;
use crate::types::{EntryId, LogIndex, NodeId};
use std::sync::Arc;

/// The number of needless copies of one chunk which shows that they queue on the link.
const COPIES_MAX: u8 = 3;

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
    #[inline(never)]
    pub(super) fn compact(&mut self, up_to: LogIndex, data: Arc<[u8]>, effects: &mut impl Sink<C>) {
        if up_to <= self.log.base().index || up_to > self.last_applied {
            return;
        }
        let Some(last) = self.log.id_at(up_to) else { return };
        let membership = self.memberships.at(up_to).clone();
        // The founders are in no entry, so a server that was added does not know the membership of
        // the first entries.
        if membership.voters().is_empty() {
            return;
        }
        self.keep_entries(up_to);
        self.log.compact(last);
        self.memberships.compact(up_to);
        self.keep_snapshot(Arc::new(Snapshot { last, membership, data }));
        effects.event(Event::Compacted { last });
    }

    /// The next entry that this follower needs is compacted. Starts to send the latest snapshot,
    /// unless the follower is receiving an earlier one, or the entry is kept. Returns whether the
    /// follower gets a snapshot.
    #[inline(never)]
    pub(super) fn offer_snapshot(&mut self, at: usize) -> bool {
        let Some(progress) = self.follower(at) else { return false };
        let has_snapshot = matches!(progress.pace, Pace::Snapshot { .. });
        let continues =
            if has_snapshot { progress.is_receiving() } else { self.is_kept_for(progress) };
        if !continues
            && rules::starts_snapshot(self.bugs, self.log.last() == self.log.base())
            && let (Role::Leader(leader), Some(snapshot)) = (&mut self.role, &self.snapshot)
        {
            leader.progress[at].start_snapshot(snapshot.clone());
            return true;
        }
        has_snapshot
    }

    /// Whether a heartbeat sends this follower's chunk again.
    ///
    /// A chunk of 16 KiB may take longer than a heartbeat interval, and copies of it would fill the
    /// link. So a chunk is repeated only when it is lost: the follower has responded to a heartbeat
    /// that was sent after the chunk, but not to the chunk. A small chunk is repeated at once,
    /// until its copies are seen to queue.
    pub(super) fn must_repeat_chunk(&self, at: usize) -> bool {
        let Some(progress) = self.follower(at) else { return false };
        let Pace::Snapshot { snapshot, .. } = &progress.pace else { return false };
        let is_small = snapshot.data.len().min(self.chunk_bytes()) <= self.limits.small_chunk;
        let is_lost = progress.catch_up.chunk_round.is_none_or(|round| round < progress.round);
        is_lost || (is_small && !progress.catch_up.is_congested)
    }

    /// A follower that receives a snapshot has acknowledged `index`. The paper's messages have no
    /// rounds, so a driver that sends those gives round 0. Then any response to an empty heartbeat
    /// counts as one that came after the chunk.
    #[cold]
    pub(super) fn note_response_in_transfer(&mut self, at: usize, index: LogIndex, round: u64) {
        if let (Role::Leader(leader), LogIndex::ZERO, 0) = (&mut self.role, index, round) {
            leader.progress[at].catch_up.chunk_round = None;
        }
    }

    /// The maximum bytes of a chunk.
    fn chunk_bytes(&self) -> usize {
        self.config.chunk_max.min(self.limits.message_bytes.unwrap_or(usize::MAX)).max(1)
    }

    /// Sends this follower the first chunk of its snapshot that it has not acknowledged.
    pub(super) fn send_chunk(&mut self, at: usize, effects: &mut impl Sink<C>) {
        let chunk_bytes = self.chunk_bytes();
        let Role::Leader(leader) = &mut self.role else { return };
        let progress = &mut leader.progress[at];
        progress.catch_up.chunk_round = Some(leader.round);
        let Pace::Snapshot { snapshot, offset } = &progress.pace else { return };
        let start = usize::try_from(*offset).unwrap_or(usize::MAX).min(snapshot.data.len());
        let end = start.saturating_add(chunk_bytes).min(snapshot.data.len());
        let message = Message::InstallSnapshot {
            last: snapshot.last,
            membership: snapshot.membership.clone(),
            offset: start as u64,
            chunk: snapshot.data[start..end].into(),
            done: end == snapshot.data.len(),
        };
        let to = progress.server;
        self.send_as_leader(to, message, effects);
    }

    /// Handles a chunk of a snapshot from the leader of the current term.
    #[inline(never)]
    pub(super) fn handle_install_snapshot(
        &mut self,
        leader: NodeId,
        part: &Part<'_>,
        effects: &mut impl Sink<C>,
    ) {
        if !self.follow(leader, effects) {
            return;
        }
        self.respond_during_snapshot_write(leader, 0, effects);
        let Part { last, membership, offset, chunk, done } = *part;
        if !rules::is_news(self.bugs, last.index, self.commit_index) {
            // This server was not behind, or has caught up by entries in the meantime. Everything
            // the snapshot covers is already committed here.
            self.incoming = None;
            let answer = Message::AppendEntriesResponse { outcome: Ok(last.index), round: 0 };
            return self.send(leader, answer, effects);
        }
        let term = self.current_term;
        let continues =
            self.incoming.as_ref().is_some_and(|one| (one.term, one.last) == (term, last));
        if !continues {
            self.incoming = Some(Incoming { term, last, bytes: Vec::new() });
        }
        let Some(incoming) = &mut self.incoming else { return };
        let expected = offset == incoming.bytes.len() as u64;
        if expected {
            incoming.bytes.extend_from_slice(chunk);
        }
        if expected && done {
            let data = std::mem::take(&mut incoming.bytes).into();
            self.incoming = None;
            let snapshot = Arc::new(Snapshot { last, membership: membership.clone(), data });
            if !effects.can_restore(&snapshot) {
                return;
            }
            self.install(snapshot, effects);
            let answer = Message::AppendEntriesResponse { outcome: Ok(last.index), round: 0 };
            return self.send(leader, answer, effects);
        }
        // A chunk that arrives too early, or twice, is ignored. The response says which one is
        // missing.
        let next_offset = incoming.bytes.len() as u64;
        self.send(leader, Message::InstallSnapshotResponse { last, next_offset }, effects);
    }

    /// Replaces the part of the log that the snapshot covers. The entries after it are kept if the
    /// log holds the snapshot's last entry; otherwise they may conflict with it (Figure 13, rules 6
    /// and 7).
    fn install(&mut self, snapshot: Arc<Snapshot>, effects: &mut impl Sink<C>) {
        let last = snapshot.last;
        let is_longer = self.log.last_index() > last.index;
        if rules::keeps_tail(self.bugs, self.log.contains(last), is_longer) {
            self.log.compact(last);
            self.memberships.compact(last.index);
            // A server that was added has these entries, but does not know the founders.
            if rules::takes_membership(self.bugs) {
                self.memberships.list[0].1 = snapshot.membership.clone();
            }
        } else {
            self.supersede_writes(LogIndex::ZERO);
            // With `coalesce`, a server that was leader until this step may have unwritten entries.
            self.unsaved.log_from = None;
            self.log.reset(last);
            self.batch = Batch::default();
            if rules::takes_membership(self.bugs) {
                self.memberships = Memberships::new(snapshot.membership.clone(), last.index);
            }
        }
        self.commit_index = last.index;
        self.last_applied = last.index;
        effects.event(Event::SnapshotInstalled { last });
        effects.push(Effect::Restore(snapshot.clone()));
        self.keep_snapshot(snapshot);
        self.save(effects);
        if let Some(write) = &mut self.snapshot_write {
            write.is_installed = true;
        }
    }

    /// A follower says which chunk it needs next.
    #[inline(never)]
    pub(super) fn handle_install_snapshot_response(
        &mut self,
        follower: NodeId,
        last: EntryId,
        next_offset: u64,
        effects: &mut impl Sink<C>,
    ) {
        let Role::Leader(leader) = &mut self.role else {
            return effects.event(Event::Ignored { from: follower, reason: Ignored::OldAnswer });
        };
        let Some(at) = leader.progress.iter().position(|one| one.server == follower) else {
            return effects.event(Event::Ignored { from: follower, reason: Ignored::Stranger });
        };
        let one = &mut leader.progress[at];
        one.heard = true;
        let catch_up = &mut one.catch_up;
        catch_up.is_receiving = true;
        match &mut one.pace {
            Pace::Snapshot { snapshot, offset }
                if snapshot.last == last && next_offset <= snapshot.data.len() as u64 =>
            {
                // The same offset again responds to a chunk that was sent twice. Any other means
                // progress, or a follower that starts again after a restart.
                if *offset == next_offset {
                    catch_up.needless_copies = catch_up.needless_copies.saturating_add(1);
                    catch_up.is_congested |= catch_up.needless_copies >= COPIES_MAX;
                } else {
                    *offset = next_offset;
                    // A follower that starts again may as well receive the latest snapshot.
                    (catch_up.is_receiving, catch_up.needless_copies) = (next_offset > 0, 0);
                    self.send_to(follower, effects);
                }
            }
            Pace::Probe { .. } | Pace::Replicate | Pace::Snapshot { .. } => {
                effects.event(Event::Ignored { from: follower, reason: Ignored::OldAnswer });
            }
        }
    }
}
