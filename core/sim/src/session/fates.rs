//! What a run gives to the question about each entry's fate.

use super::Session;
use super::record::Recorded;
use crate::logs;

impl Session {
    /// The logs now, and the entries on their way. None if Raft's rules alone do not decide what becomes of
    /// them: after a change of members, a violation or a faulty disk, or with a bug other than `no-noop`.
    #[doc(hidden)]
    pub fn moment(&self) -> Option<logs::Moment> {
        let (world, setup) = (self.world(), self.world().setup());
        let is_fault = |recorded: &Recorded| {
            matches!(
                recorded.action.verb(),
                "members" | "add" | "remove" | "wipe" | "lie" | "disorder"
            )
        };
        let is_plain = setup.members.is_none_or(|members| members == setup.servers)
            && setup.bugs.ids().all(|id| id == "no-noop")
            && self.report().violations().is_empty()
            && !self.recording().any(is_fault);
        is_plain.then(|| logs::Moment::of_world(world, &|index| self.committed_term(index)))?
    }
}
