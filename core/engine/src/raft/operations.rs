//! What the driver of real servers needs beyond [`Input`](super::Input).

use super::effects::Sink;
use super::log::Payload;
use super::role::Role;
use super::server::Server;
use crate::types::{LogIndex, NodeId};

#[doc(hidden)]
impl<C: Clone> Server<C> {
    /// Before the first step: the state machine has applied the committed entries up to `index`.
    pub fn resume_after(&mut self, index: LogIndex) {
        self.state.commit_index = index.clamp(self.state.commit_index, self.state.log.last_index());
        self.state.last_applied = self.state.commit_index;
    }

    /// Restarts the election timer of a server that must not start an election.
    pub fn postpone_election(&mut self) {
        self.state.restart_election_timer();
    }

    /// A leader appends a no-op. A follower that acknowledges it has caught up, and can write.
    pub fn append_noop(&mut self, effects: &mut impl Sink<C>) {
        if let Role::Leader(leader) = &mut self.role {
            self.state.append_own(Payload::Noop, effects);
            leader.replicate(&mut self.state, effects);
            self.end_step(effects);
        }
    }

    /// Changes [`Limits::kept_bytes`](super::Limits::kept_bytes).
    pub fn set_kept_bytes(&mut self, bytes: usize) {
        self.state.limits.kept_bytes = bytes;
    }

    /// The driver no longer has the data of the snapshot that a follower receives. The leader goes on
    /// with its latest one.
    pub fn abandon_snapshot(&mut self, follower: NodeId) {
        if let Role::Leader(leader) = &mut self.role
            && let Some(at) = leader.position(follower)
            && let Some(latest) = &self.state.snapshot
        {
            leader.progress[at].start_snapshot(latest.clone());
        }
    }
}
