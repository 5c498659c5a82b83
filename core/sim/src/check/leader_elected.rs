//! A leader is elected (§5.2, §9.3; diss. §9.6): a calm cluster with a running majority has a
//! leader within some election timeouts. One timeout is usually enough; thirty can no longer be bad
//! luck.

use super::breach::Breach;
use super::calm::Look;
use super::property::Property;
use super::report::Report;
use crate::sim::World;
use kvraft_engine::types::Tick;

/// Maximum time without a leader, in election timeouts, if three votes are enough.
const PATIENCE: u64 = 30;

/// History variable: when there was last a leader.
#[derive(Clone, Debug, Default)]
pub(super) struct LeaderElected {
    led: Tick,
}

impl LeaderElected {
    pub(super) fn look(&mut self, world: &World, look: Look, report: &mut Report) {
        report.checked(Property::LeaderElected);
        let missing_since = self.led.max(look.since);
        let patience = PATIENCE * u64::from(look.split_factor);
        if world.leader().is_some() {
            self.led = world.now();
        } else if world.now().since(missing_since) > patience.saturating_mul(look.timeout) {
            report.breach(Breach::NoLeader { since: missing_since });
            self.led = world.now();
        }
    }
}
