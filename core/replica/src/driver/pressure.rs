//! Keeps the log within its share of the memory. While the disk or the state is behind, a leader lets writes
//! wait, and a follower takes no entries. If snapshots fail and none can be borrowed, a leader refuses
//! writes once the log is full. A follower takes a few more entries, so that the writes under way and new
//! leaders can still commit.

use super::Driver;
use crate::budget::Budget;
use crate::members::spell;
use crate::service::Service;
use crate::unfit::Unfit;
use kvraft_engine::raft::{Envelope, Message};

impl<S: Service> Driver<S> {
    pub(super) fn budget(&self) -> Budget {
        Budget(self.options.memory_bytes)
    }

    pub(super) fn log_budget(&self) -> Budget {
        self.budget().for_data(self.machine.bytes())
    }

    /// Whether new entries must wait. That ends by itself.
    pub(super) fn is_congested(&self) -> bool {
        let log = self.snapshots.log_bytes() + self.calls.proposed_bytes as u64;
        // The next snapshot waits for a recheck.
        let will_shrink = || self.snapshots.is_under_way() || self.is_in_doubt();
        self.writer.unsynced_bytes() >= self.budget().waiting() as u64
            || self.is_state_behind()
            || self.lacks_first_snapshot()
            || self.closed_at().is_some()
            || (log >= self.log_budget().log() && will_shrink())
    }

    /// Whether the log has its whole share, and no snapshot can replace it.
    pub(super) fn is_log_full(&self) -> bool {
        self.is_log_stuck_at(self.log_budget().log()) && !self.can_borrow()
    }

    /// Whether this server's snapshots fail, and its log has so many bytes.
    pub(super) fn is_log_stuck_at(&self, bytes: u64) -> bool {
        self.snapshots.failed.is_some() && self.snapshots.log_bytes() >= bytes
    }

    /// Why this leader takes no more writes: its own log is full, or that of a voter that it needs.
    pub(super) fn why_log_is_full(&self) -> Option<String> {
        const ADVICE: &str = "To make room for a command that repairs the state, restart the servers \
                              with more `memory_bytes`";
        if let Some(failed) = self.snapshots.failed.as_ref().filter(|_| self.is_log_full()) {
            let why = &failed.why;
            return Some(format!("the log is full, because snapshots fail: {why}. {ADVICE}"));
        } else if !self.fitness.has(Unfit::FullLog) {
            return None;
        }
        let membership = self.raft.membership();
        let working = membership.members().into_iter().filter(|&id| self.is_up(id));
        let (full, others): (Vec<_>, Vec<_>) =
            working.partition(|&id| self.fitness.of(id) == Some(Unfit::FullLog));
        (!full.is_empty() && !membership.is_majority(&others)).then(|| {
            format!("the log of {} is full, because snapshots fail there. {ADVICE}", spell(&full))
        })
    }

    /// The AppendEntries that Raft may receive. In congestion it has no entries. The leader replies
    /// to that by sending them again at once, so only two pass in each heartbeat interval.
    pub(super) fn throttle(
        &mut self,
        mut request: Envelope<S::Proposal>,
    ) -> Option<Envelope<S::Proposal>> {
        let limit = self.log_budget().log() + self.log_budget().kept();
        let is_stuck = self.is_log_stuck_at(limit);
        if let Message::AppendEntries { entries, .. } = &mut request.message
            && !entries.is_empty()
            && (self.is_congested() || is_stuck)
        {
            if self.now < self.throttled_until {
                return None;
            }
            self.throttled_until = self.now + self.raft.config().heartbeat_interval / 2;
            *entries = Vec::new().into();
        }
        Some(request)
    }
}
