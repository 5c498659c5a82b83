//! Time that passes without any effect. The simulation tells a server the time before each input,
//! and nearly always no deadline has been reached, so that a whole step is not needed.

use super::role::Role;
use super::server::{Server, Unsaved};

impl<C: Clone> Server<C> {
    /// Whether a tick of `elapsed` is certain to change nothing but the server's timers.
    #[cfg_attr(target_family = "wasm", inline(always))]
    #[cfg_attr(not(target_family = "wasm"), inline)]
    #[doc(hidden)]
    pub fn is_quiet_for(&self, elapsed: u64) -> bool {
        if elapsed >= self.timer || self.unsaved != Unsaved::default() {
            return false;
        }
        if self.first_read_due().is_some_and(|due| due <= self.uptime.saturating_add(elapsed)) {
            return false;
        }
        let Role::Leader(leader) = &self.role else { return true };
        let is_before = |age: u64, deadline| age.saturating_add(elapsed) < deadline;
        let change = leader.pending_change.as_ref();
        is_before(leader.counted, self.config.election_timeout_min)
            && leader.transfer.is_none()
            && change.is_none_or(|change| is_before(change.idle, self.change_patience()))
    }

    /// Does what a tick of `elapsed` does, if that is quiet. Otherwise does nothing and returns
    /// false.
    #[inline]
    #[doc(hidden)]
    pub fn pass_quietly(&mut self, elapsed: u64) -> bool {
        if !self.is_quiet_for(elapsed) {
            return false;
        }
        self.timer -= elapsed;
        self.uptime = self.uptime.saturating_add(elapsed);
        self.vote_lockout = self.vote_lockout.saturating_sub(elapsed);
        if let Some(ticks) = &mut self.ticks_since_leader_contact {
            *ticks = ticks.saturating_add(elapsed);
        }
        if let Role::Leader(leader) = &mut self.role {
            leader.age = leader.age.saturating_add(elapsed);
            leader.counted += elapsed;
            if let Some(change) = &mut leader.pending_change {
                change.round_age = change.round_age.saturating_add(elapsed);
                change.idle += elapsed;
            }
        }
        true
    }
}
