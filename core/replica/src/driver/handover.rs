//! A leader transfers leadership when its disk hangs, and before it stops.

use super::Driver;
use crate::running::Halt;
use crate::service::Service;
use kvraft_engine::raft::Input;
use kvraft_engine::types::NodeId;
use std::io;

/// No sync counts as overdue before this many ticks, however short the election timeout is.
const SYNC_TICKS_MIN: u64 = 1_000;

/// The longest time that a server takes to stop, in ticks.
const STOP_TICKS_MAX: u64 = 3_000;

/// A server that stops. It refuses new calls, and finishes the others.
pub struct Stopping {
    earliest: u64,
    latest: u64,
    has_successor: bool,
    /// Why it stops, if it was not asked to.
    error: Option<io::Error>,
}

impl Stopping {
    pub fn new(now: u64) -> Self {
        Self { earliest: now, latest: now + STOP_TICKS_MAX, has_successor: false, error: None }
    }

    pub fn failed(earliest: u64, error: io::Error) -> Self {
        Self { error: Some(error), ..Self::new(earliest) }
    }
}

impl<S: Service> Driver<S> {
    pub(super) fn is_disk_overdue(&self) -> bool {
        self.writer.busy_for(self.now) > self.raft.config().election_timeout_max.max(SYNC_TICKS_MIN)
    }

    /// The best follower, if the followers can go on without this leader.
    fn successor(&self) -> Option<NodeId> {
        let mut others = self.raft.membership().other_voters(self.options.id);
        others.retain(|&id| self.raft.is_leader() && self.is_up(id));
        let best = others.iter().copied().max_by_key(|&id| self.matched(id));
        best.filter(|_| self.raft.membership().is_majority(&others))
    }

    pub(super) fn hand_over(&mut self) -> Result<(), Halt> {
        if self.stopping.is_none() && !self.is_disk_overdue() {
            return Ok(());
        }
        // If all disks are slow, another leader does not help.
        let is_ahead = |id| self.matched(id) > Some(self.raft.durable_index());
        let successor = self.successor().filter(|&id| self.stopping.is_some() || is_ahead(id));
        if let Some(to) = successor.filter(|_| self.accepts()) {
            log::info!("{} transfers leadership to {to}", self.options.id);
            self.step(Input::TransferLeadership { to });
        }
        let is_saving = self.lacks_first_snapshot();
        let Some(stopping) = &mut self.stopping else { return Ok(()) };
        stopping.has_successor |= successor.is_some();
        let awaits_election = stopping.has_successor && self.raft.leader().is_none();
        let can_finish = self.raft.is_leader() || self.peers.is_any_connected();
        if is_saving
            || successor.is_some()
            || (can_finish && (awaits_election || self.calls.len() > 0))
        {
            // Calls may still be on their way here, and the last results must leave.
            stopping.earliest = self.now + self.raft.config().heartbeat_interval;
        }
        if self.now >= stopping.earliest.min(stopping.latest) {
            Err(stopping.error.take().map_or(Halt::Asked, Halt::Failed))
        } else {
            Ok(())
        }
    }
}
