//! Time that passes without any effect. The simulation tells a server the time before each input,
//! and nearly always no deadline has been reached, so that a whole step is not needed.

use super::role::Role;
use super::server::Server;
use super::state::Unsaved;

impl<C: Clone> Server<C> {
    /// Whether a tick of `elapsed` is certain to change nothing but the server's timers.
    #[doc(hidden)]
    #[inline]
    pub fn is_quiet_for(&self, elapsed: u64) -> bool {
        if elapsed >= self.state.timer || self.state.unsaved != Unsaved::default() {
            return false;
        }
        if self.first_read_due().is_some_and(|due| due <= self.state.uptime.saturating_add(elapsed))
        {
            return false;
        }
        let Role::Leader(leader) = &self.role else { return true };
        let is_before = |age: u64, deadline| age.saturating_add(elapsed) < deadline;
        let change = leader.pending_change.as_ref();
        is_before(leader.counted, self.state.config.election_timeout_min)
            && leader.transfer.is_none()
            && change.is_none_or(|change| is_before(change.idle, self.state.change_patience()))
    }

    /// Does what a tick of `elapsed` does, if that is quiet. Otherwise does nothing and returns
    /// false.
    #[doc(hidden)]
    pub fn pass_quietly(&mut self, elapsed: u64) -> bool {
        if !self.is_quiet_for(elapsed) {
            return false;
        }
        self.state.timer -= elapsed;
        self.state.pass_time(elapsed);
        if let Role::Leader(leader) = &mut self.role {
            leader.pass_time(elapsed);
        }
        true
    }
}
