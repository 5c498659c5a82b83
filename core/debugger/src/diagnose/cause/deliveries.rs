//! A service fails after Raft has given it something wrong. That *delivery* is the cause of the failure,
//! also if no violated rule explains the delivery.

use super::Diagnoser;
use super::leads::Origin;
use super::slice::merged;
use crate::diagnose::explanation::Place;
use crate::finding::Finding;
use crate::finding::catalogue::criterion::USUAL;
use crate::finding::catalogue::{Harm, Topic, hunted};
use crate::run::mark::Layer;
use crate::run::record::What;

impl Diagnoser<'_> {
    /// The first wrong delivery before a failure of the service, unless `origin` says more.
    pub(super) fn delivery_behind<'d>(
        &self,
        found: &Finding,
        origin: Origin<'_>,
        deliveries: &'d [Finding],
    ) -> Option<&'d Finding> {
        let Origin::Finding(first) = origin else { return None };
        let mut earlier = deliveries.iter().filter(|it| it.record < found.record).peekable();
        earlier.peek()?;
        let is_other_layer = |layer: Layer| layer != Layer::Raft;
        if !self.is_of_service(found)
            || self.is_delivery(found, origin)
            || self.run.finding_lines().any(|(_, line)| line.layer.is_some_and(is_other_layer))
        {
            return None;
        }
        // A service can ignore an old snapshot, so a mistake that its own steps prove comes first.
        let proven = self.trail(found, origin).and_then(|trail| trail.cause);
        let is_explained = found.topic == Topic::Service && self.is_known(origin, proven.as_ref());
        earlier.find(|it| !is_explained || first == found && it.harm() == Harm::Damage)
    }

    /// Whether the origin of a service's failure is something that Raft has given to a service.
    pub(super) fn is_delivery(&self, found: &Finding, origin: Origin<'_>) -> bool {
        let Origin::Finding(first) = origin else { return false };
        // In a service with shards, the applies are in the runs of its groups.
        let what = &self.run.records[first.record].what;
        let is_given = matches!(what, What::Applied { .. } | What::Restored { .. })
            || first.kind.is_delivery();
        first != found && is_given && self.is_of_service(found)
    }

    /// Whether a finding is a wrong or missing reply, or an end of the program in the service's code.
    fn is_of_service(&self, found: &Finding) -> bool {
        let is_end = matches!(found.topic, Topic::Panic | Topic::Exit);
        let is_its_own =
            found.kind.has(hunted::LOG_SIZE) || found.kind.has(hunted::CHANGED_COMMAND);
        found.topic == Topic::Service && !is_its_own
            || is_end && found.at.as_ref().is_some_and(|at| self.program.is_beside_raft(at))
    }

    /// These places, after the line that has given a command to the service.
    pub(super) fn after_its_send(&self, delivery: &Finding, places: Vec<Place>) -> Vec<Place> {
        let mut send = self.slice(USUAL).step(delivery.record).places();
        send.truncate(1);
        send.iter_mut().for_each(Self::without_blame);
        merged(send, places)
    }
}
