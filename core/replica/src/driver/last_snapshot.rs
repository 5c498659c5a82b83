//! A clean stop leaves no command that the next start applies again, because the user's program may
//! have changed by then.
//!
//! The server *closes* its log: it takes no further entries. It waits until those that it has are
//! committed, and takes a snapshot. An acknowledged command is in the logs of a majority, so after all
//! servers have stopped, a majority has its effect in a snapshot.

use super::Driver;
use crate::service::Service;
use crate::unfit::Unfit;
use kvraft_engine::raft::Payload;
use kvraft_engine::types::LogIndex;

impl<S: Service> Driver<S> {
    /// The tick at which the log was closed.
    pub(super) fn closed_at(&self) -> Option<u64> {
        self.stopping.as_ref()?.closed_at.filter(|_| S::IS_OF_USER)
    }

    pub(super) fn has_commands(&self, after: LogIndex, last: LogIndex) -> bool {
        let mut entries = after.up_to(last).filter_map(|index| self.raft.log().entry(index));
        entries.any(|entry| matches!(entry.payload, Payload::Command(_)))
    }

    /// Whether a command of the closed log is not applied yet, and can still be.
    pub(super) fn awaits_last_commands(&self) -> bool {
        let Some(closed_at) = self.closed_at() else { return false };
        let may_commit = (self.raft.is_leader() || self.peers.is_any_connected())
            && self.now < closed_at + self.raft.config().election_timeout_max;
        let last = if may_commit { self.raft.log().last_index() } else { self.raft.commit_index() };
        self.has_commands(self.applying.last, last)
    }

    /// An outvoted server takes none: a corrected program may reach the right state from its log.
    pub(super) fn owes_last_snapshot(&self) -> bool {
        self.closed_at().is_some()
            && !self.awaits_last_commands()
            && self.snapshots.failed.is_none()
            && self.unfit() != Some(Unfit::Outvoted)
            && self.has_commands(self.raft.log().base().index, self.applying.last)
    }
}
