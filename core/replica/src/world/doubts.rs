//! Faults that make a server unfit, although its log and its state are right: false alarms of the
//! comparison, and snapshots that fail. They have their own random numbers.

use super::{Workload, World};
use crate::digest::Digest;
use crate::inbox::Incoming;
use crate::service::Service;
use std::time::Duration;

/// The chance of such a fault beside each other one, in permille.
const CHANCE: u32 = 400;

impl<W: Workload> World<W> {
    /// Begins or ends a fault at one server.
    pub fn raise_doubt(&mut self) {
        let mut unsaved = self.listed.clone();
        unsaved.retain(|&at| self.status(at).is_some_and(|it| it.snapshot.0 == 0));
        let Some(rng) = &mut self.doubts else { return };
        let at = *rng.pick(&self.listed).expect("a cluster has servers");
        let site = &mut self.sites[at];
        if !rng.chance(CHANCE) {
            return;
        }
        if W::Service::IS_OF_USER && rng.chance(650) {
            // An outvoted server cannot keep the entries of its first snapshot. One damaged log more would
            // then stop the cluster, and rightly so.
            site.representation = rng.below(3) * u64::from(!unsaved.contains(&at));
            log::debug!("{}: {} has representation {}", self.now, site.id, site.representation);
        } else {
            site.folder.state().refuses_snapshots ^= true;
            log::debug!("{}: snapshots of {} fail, or work again", self.now, site.id);
        }
    }
}

/// The digest of a state with this representation, and that of its recheck.
pub fn digests(representation: u64) -> Option<[Digest; 2]> {
    Digest::of(&representation, 0).map(|digest| [digest.clone(), digest])
}

/// The result of a job at a site with these digests. The real digest is not used: it may depend on the
/// clock, and the workload compares the states themselves.
pub fn as_seen<S: Service>(
    result: Incoming<S>,
    digests: impl FnOnce() -> Option<[Digest; 2]>,
    took: Duration,
) -> Incoming<S> {
    let Incoming::Digested(index, ..) = result else { return result };
    let made = digests().map(|[first, later]| (first, Box::new(|| Some(later)) as _));
    Incoming::Digested(index, made, took)
}
