//! How a leader sends a snapshot: which one, in which chunks, and when it repeats a chunk. The
//! receiver's rules are in `snapshot.rs`.

use super::effects::{Event, Ignored, Sink};
use super::message::Message;
use super::progress::{Pace, Progress};
use super::role::{Leader, PendingRead};
use super::state::State;
use crate::reason::{Count, Reason};
use crate::types::{EntryId, LogIndex, NodeId};

/// The number of needless copies of one chunk which shows that they queue on the link.
const COPIES_MAX: u8 = 3;

/// Sending to one follower. `round` is the leader's current round.
impl<C: Clone> State<C> {
    /// Whether this follower receives a snapshot, because the next entry it needs is compacted. If
    /// so, the snapshot is started here.
    pub(super) fn start_snapshot_if_needed(&self, follower: &mut Progress) -> bool {
        if follower.next_index <= self.log.base().index {
            self.offer_snapshot(follower);
        }
        follower.takes_snapshot()
    }

    /// The next entry that this follower needs is compacted. Starts to send the latest snapshot,
    /// unless the follower is receiving an earlier one, or the entry is kept.
    fn offer_snapshot(&self, follower: &mut Progress) {
        if self.bugs.empty_log_sends_no_snapshot() && self.log.last() == self.log.base() {
            return;
        }
        let continues = if follower.takes_snapshot() {
            follower.catch_up.is_receiving
        } else {
            self.is_kept_for(follower)
        };
        if !continues && let Some(snapshot) = &self.snapshot {
            follower.start_snapshot(snapshot.clone());
        }
    }

    /// Sends this follower the first chunk of its snapshot that it has not acknowledged.
    pub(super) fn send_chunk(
        &mut self,
        follower: &mut Progress,
        round: u64,
        effects: &mut impl Sink<C>,
    ) {
        follower.catch_up.chunk_round = Some(round);
        let Pace::Snapshot { snapshot, offset } = &follower.pace else { return };
        let start = usize::try_from(*offset).unwrap_or(usize::MAX).min(snapshot.data.len());
        let end = start.saturating_add(self.chunk_bytes()).min(snapshot.data.len());
        let message = Message::InstallSnapshot {
            last: snapshot.last,
            membership: snapshot.membership.clone(),
            offset: start as u64,
            chunk: snapshot.data[start..end].into(),
            done: end == snapshot.data.len(),
        };
        self.send_as_leader(follower.server, message, effects);
    }

    /// The heartbeat for a follower that receives a snapshot is the unanswered chunk, if that is to
    /// be repeated. Otherwise it is an AppendEntries whose `prev` is the beginning of the log, on
    /// which all servers agree. Chunks name no round, so reads and leases always need the latter.
    pub(super) fn send_heartbeat_in_transfer(
        &mut self,
        follower: &mut Progress,
        round: u64,
        reads: &[PendingRead],
        effects: &mut impl Sink<C>,
    ) {
        if self.must_repeat_chunk(follower) {
            self.send_chunk(follower, round, effects);
            if reads.is_empty() && self.config.lease_drift.is_none() {
                return;
            }
        }
        let (prev, leader_commit) = (EntryId::ZERO, self.commit_index);
        let entries = self.batch.empty();
        let message = Message::AppendEntries { prev, entries, leader_commit, round };
        self.send_as_leader(follower.server, message, effects);
    }

    /// Whether a heartbeat sends this follower's chunk again.
    ///
    /// A chunk of 16 KiB may take longer than a heartbeat interval, and copies of it would fill the
    /// link. So a chunk is repeated only when it is lost: the follower has responded to a heartbeat
    /// that was sent after the chunk, but not to the chunk. A small chunk is repeated at once,
    /// until its copies are seen to queue.
    fn must_repeat_chunk(&self, follower: &Progress) -> bool {
        let Pace::Snapshot { snapshot, .. } = &follower.pace else { return false };
        let is_small = snapshot.data.len().min(self.chunk_bytes()) <= self.limits.small_chunk;
        let is_lost = follower.catch_up.chunk_round.is_none_or(|round| round < follower.round);
        is_lost || (is_small && !follower.catch_up.is_congested)
    }

    /// The maximum bytes of a chunk.
    fn chunk_bytes(&self) -> usize {
        self.config.chunk_max.min(self.limits.message_bytes.unwrap_or(usize::MAX)).max(1)
    }
}

impl Leader {
    /// A follower says which chunk it needs next.
    pub(super) fn handle_install_snapshot_response<C: Clone>(
        &mut self,
        state: &mut State<C>,
        from: NodeId,
        last: EntryId,
        next_offset: u64,
        effects: &mut impl Sink<C>,
    ) {
        let Some(at) = self.position(from) else {
            return effects.event(Event::Ignored { from, reason: Ignored::Stranger });
        };
        let Progress { heard, catch_up, pace, .. } = &mut self.progress[at];
        *heard = true;
        catch_up.is_receiving = true;
        match pace {
            Pace::Snapshot { snapshot, offset }
                if snapshot.last == last && next_offset <= snapshot.data.len() as u64 =>
            {
                // The same offset again responds to a chunk that was sent twice. Any other means
                // progress, or a follower that starts again after a restart.
                if *offset == next_offset {
                    effects.reason(|| Reason::LateResponse);
                    catch_up.needless_copies = catch_up.needless_copies.saturating_add(1);
                    catch_up.is_congested |= catch_up.needless_copies >= COPIES_MAX;
                } else {
                    let earlier = std::mem::replace(offset, next_offset);
                    effects.reason(|| Reason::ChunkWanted { bytes: Count(next_offset) });
                    // A follower that starts again may as well receive the latest snapshot.
                    (catch_up.is_receiving, catch_up.needless_copies) = (next_offset > 0, 0);
                    self.note_chunk_for_change(state, from, earlier, next_offset);
                    state.send_new_entries(&mut self.progress[at], self.round, effects);
                }
            }
            Pace::Probe { .. } | Pace::Replicate | Pace::Snapshot { .. } => {
                effects.reason(|| Reason::LateResponse);
                effects.event(Event::Ignored { from, reason: Ignored::OldAnswer });
            }
        }
    }
}

impl Progress {
    /// A follower that receives a snapshot has acknowledged `index`. The paper's messages have no
    /// rounds, so a driver that sends those gives round 0. Then any response to an empty heartbeat
    /// counts as one that came after the chunk.
    pub(super) fn note_response_in_transfer(&mut self, index: LogIndex, round: u64) {
        if index == LogIndex::ZERO && round == 0 {
            self.catch_up.chunk_round = None;
        }
    }
}
