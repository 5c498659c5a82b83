//! How a leader sends a snapshot: which one, in which chunks, and when it repeats a chunk. The
//! receiver's rules are in `snapshot.rs`.

use super::effects::{Event, Ignored, Sink};
use super::message::Message;
use super::progress::Pace;
use super::role::Role;
use super::server::Server;
use super::switches;
use crate::reason::{Count, Reason};
use crate::types::{EntryId, LogIndex, NodeId};

/// The number of needless copies of one chunk which shows that they queue on the link.
const COPIES_MAX: u8 = 3;

impl<C: Clone> Server<C> {
    /// Whether this follower receives a snapshot, because the next entry it needs is compacted. If
    /// so, the snapshot is started here.
    #[inline]
    pub(super) fn gets_snapshot(&mut self, at: usize) -> bool {
        let Some(progress) = self.follower(at) else { return false };
        if progress.next_index <= self.log.base().index {
            return self.offer_snapshot(at);
        }
        matches!(progress.pace, Pace::Snapshot { .. })
    }

    /// The next entry that this follower needs is compacted. Starts to send the latest snapshot,
    /// unless the follower is receiving an earlier one, or the entry is kept. Returns whether the
    /// follower gets a snapshot.
    #[inline(never)]
    fn offer_snapshot(&mut self, at: usize) -> bool {
        let Some(progress) = self.follower(at) else { return false };
        let has_snapshot = matches!(progress.pace, Pace::Snapshot { .. });
        let continues =
            if has_snapshot { progress.is_receiving() } else { self.is_kept_for(progress) };
        if !continues
            && switches::starts_snapshot(self.bugs, self.log.last() == self.log.base())
            && let (Role::Leader(leader), Some(snapshot)) = (&mut self.role, &self.snapshot)
        {
            leader.progress[at].start_snapshot(snapshot.clone());
            return true;
        }
        has_snapshot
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
            effects.reason(|| Reason::OnlyForLeader);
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
                    effects.reason(|| Reason::LateResponse);
                    catch_up.needless_copies = catch_up.needless_copies.saturating_add(1);
                    catch_up.is_congested |= catch_up.needless_copies >= COPIES_MAX;
                } else {
                    let earlier = std::mem::replace(offset, next_offset);
                    effects.reason(|| Reason::ChunkWanted { bytes: Count(next_offset) });
                    // A follower that starts again may as well receive the latest snapshot.
                    (catch_up.is_receiving, catch_up.needless_copies) = (next_offset > 0, 0);
                    self.note_chunk_for_change(follower, earlier, next_offset);
                    self.send_to(follower, effects);
                }
            }
            Pace::Probe { .. } | Pace::Replicate | Pace::Snapshot { .. } => {
                effects.reason(|| Reason::LateResponse);
                effects.event(Event::Ignored { from: follower, reason: Ignored::OldAnswer });
            }
        }
    }

    /// The heartbeat for a follower that receives a snapshot is the unanswered chunk, if that is to
    /// be repeated. Otherwise it is an AppendEntries whose `prev` is the beginning of the log, on
    /// which all servers agree. Chunks name no round, so reads and leases always need the latter.
    #[inline(never)]
    pub(super) fn send_heartbeat_in_transfer(&mut self, at: usize, effects: &mut impl Sink<C>) {
        let repeats = self.must_repeat_chunk(at);
        if repeats {
            self.send_chunk(at, effects);
        }
        let Role::Leader(leader) = &self.role else { return };
        if repeats && leader.reads.is_empty() && self.config.lease_drift.is_none() {
            return;
        }
        let (to, round) = (leader.progress[at].server, leader.round);
        let (prev, leader_commit) = (EntryId::ZERO, self.commit_index);
        let entries = self.batch.empty();
        let message = Message::AppendEntries { prev, entries, leader_commit, round };
        self.send_as_leader(to, message, effects);
    }

    /// Whether a heartbeat sends this follower's chunk again.
    ///
    /// A chunk of 16 KiB may take longer than a heartbeat interval, and copies of it would fill the
    /// link. So a chunk is repeated only when it is lost: the follower has responded to a heartbeat
    /// that was sent after the chunk, but not to the chunk. A small chunk is repeated at once,
    /// until its copies are seen to queue.
    fn must_repeat_chunk(&self, at: usize) -> bool {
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
}
