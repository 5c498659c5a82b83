//! What a server does while its disk writes a snapshot, which may take longer than an election
//! timeout. A follower's responses wait for all its writes, so the leader would hear no majority, and
//! step down (CheckQuorum).
//!
//! - The follower also sends responses that acknowledge no entry, and so need not wait.
//! - Those responses end when its disk has reported no write for ten longest election timeouts. A
//!   leader that cannot commit without that disk steps down within two shortest election timeouts
//!   more, and the other servers can elect a new one. A leader whose own disk hangs for that long
//!   needs a majority without itself.
//! - Every server keeps back the messages that wait for its snapshot. In a driver that sends in
//!   order, they would hold up those responses, or a leader's heartbeats.

use super::effects::{Effect, Sink, WriteId};
use super::message::{Envelope, Message};
use super::state::{SnapshotWrite, State};
use crate::types::{LogIndex, NodeId};

/// The number of longest election timeouts after which a disk that reports no write counts as hung.
const HUNG_TIMEOUTS: u64 = 10;

/// The maximum number of messages that are kept back. Beyond it, the oldest one is lost, as it might
/// be in the network.
const HELD_MAX: usize = 1024;

impl<C: Clone> State<C> {
    /// Notes that the last write is a snapshot.
    pub(super) fn begin_snapshot_write(&mut self) {
        let (id, now) = (self.last_write, self.uptime);
        let write = self.snapshot_write.get_or_insert(SnapshotWrite {
            first: id,
            last: id,
            reported: WriteId(0),
            since: now,
            progressed: now,
            is_installed: false,
        });
        write.last = id;
        write.is_installed = false;
    }

    /// The disk has reported write `id`. Emits the messages that no longer wait for a snapshot.
    pub(super) fn advance_snapshot_write(&mut self, id: WriteId, effects: &mut impl Sink<C>) {
        if let Some(write) = &mut self.snapshot_write
            && write.reported < id
        {
            write.reported = id;
            write.progressed = self.uptime;
        }
        self.snapshot_write.take_if(|write| write.last <= id);
        let is_over = self.snapshot_write.is_none();
        for (after, envelope) in std::mem::take(&mut self.held) {
            if is_over || after <= id {
                effects.push(Effect::Send { after, envelope });
            } else {
                self.held.push_back((after, envelope));
            }
        }
    }

    /// Emits a message, or keeps it back if it waits for a snapshot.
    #[inline(never)]
    pub(super) fn send_during_snapshot_write(
        &mut self,
        after: WriteId,
        envelope: Envelope<C>,
        effects: &mut impl Sink<C>,
    ) {
        let holds = self.limits.revision.holds_messages() && !self.limits.driver_reorders;
        let waits = |write: SnapshotWrite| write.first <= after && write.reported < after;
        if !(holds && self.snapshot_write.is_some_and(waits)) {
            return effects.push(Effect::Send { after, envelope });
        }
        if self.held.len() >= HELD_MAX {
            self.held.pop_front();
        }
        self.held.push_back((after, envelope));
    }

    /// A follower that writes a snapshot for long sends a response that acknowledges no entry.
    pub(super) fn respond_during_snapshot_write(
        &mut self,
        leader: NodeId,
        round: u64,
        effects: &mut impl Sink<C>,
    ) {
        let (Some(write), Some(snapshot)) = (self.snapshot_write, self.snapshot.clone()) else {
            return;
        };
        let silence_at_next_heartbeat =
            (self.uptime - write.since).saturating_add(self.config.heartbeat_interval);
        if silence_at_next_heartbeat < self.config.election_timeout_min / 2 || self.is_hung(write) {
            return;
        }
        self.save_hard_state(effects);
        let (after, next_offset) = (self.last_hard_state_write, snapshot.data.len() as u64);
        // The leader learns that all bytes have arrived. Otherwise it would send the last chunk
        // again, or a newer snapshot.
        if write.is_installed && next_offset > 0 {
            let received = Message::InstallSnapshotResponse { last: snapshot.last, next_offset };
            self.send_after(after, leader, received, effects);
        }
        let heard = Message::AppendEntriesResponse { outcome: Ok(LogIndex::ZERO), round };
        self.send_after(after, leader, heard, effects);
    }

    /// Whether this server's disk hangs in a snapshot, so that its own copies of entries never count.
    pub(super) fn has_hung_disk(&self) -> bool {
        self.snapshot_write.is_some_and(|write| self.is_hung(write))
    }

    fn is_hung(&self, write: SnapshotWrite) -> bool {
        let patience = self.config.election_timeout_max.saturating_mul(HUNG_TIMEOUTS);
        self.limits.revision.notices_hung_disks() && self.uptime - write.progressed > patience
    }
}
