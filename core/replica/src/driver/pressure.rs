//! Keeps the log within its share of the memory. While the disk or the state is behind, a leader lets writes
//! wait, and a follower takes no entries.

use super::Driver;
use crate::budget::Budget;
use crate::service::Service;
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
        let log = self.snapshots.unsaved_bytes().map(|it| it + self.calls.proposed_bytes as u64);
        self.writer.unsynced_bytes() >= self.budget().waiting() as u64
            || self.is_state_behind()
            || self.lacks_first_snapshot()
            || log.is_some_and(|bytes| bytes >= self.log_budget().log())
    }

    /// Why the log takes no more writes: it has its whole share, and no snapshot can replace it.
    pub(super) fn why_log_is_full(&self) -> Option<String> {
        let why = &self.snapshots.failed.as_ref()?.why;
        (self.snapshots.applied_bytes >= self.log_budget().log()).then(|| {
            format!(
                "the log is full, because snapshots fail: {why}. To make room for a command that \
                 repairs the state, restart the servers with more `memory_bytes`"
            )
        })
    }

    /// The AppendEntries that Raft may receive. In congestion it has no entries. The leader replies
    /// to that by sending them again at once, so only two pass in each heartbeat interval.
    pub(super) fn throttle(
        &mut self,
        mut request: Envelope<S::Proposal>,
    ) -> Option<Envelope<S::Proposal>> {
        if let Message::AppendEntries { entries, .. } = &mut request.message
            && !entries.is_empty()
            && self.is_congested()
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
