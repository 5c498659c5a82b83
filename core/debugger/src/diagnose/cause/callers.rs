//! Trails for the callers that are no Clerks: the controller of shards, and the lock.

use super::{Diagnoser, Trail, words as why};
use crate::diagnose::explanation::Place;
use crate::finding::Finding;
use crate::finding::catalogue::criterion::{USUAL, check};
use crate::finding::catalogue::hunted;
use crate::run::record::What;

impl Diagnoser<'_> {
    /// For example, two holders of a lock get the end of the second `Acquire`, and a wrong
    /// configuration gets the Put that has published it. None for a finding of another kind.
    pub(super) fn caller_trail(&self, found: &Finding) -> Option<Trail> {
        let (record, is) = (found.record, |title| found.kind.has(title));
        let trail = |blamed, places| Trail { cause: None, blamed, steps: Vec::new(), places };
        let in_lock = |record, word| {
            let last = self.statements_in("Lock.", record).pop();
            self.service_slice(check(&[], &[])).nodes(record, last, word).places()
        };
        let sent = self.run.messages.until(record).iter().rev();
        Some(if is(hunted::TWO_HOLDERS) {
            trail(record, in_lock(record, why::ENDS))
        } else if is(hunted::LOCK_STUCK) {
            let mut all = sent.take(20).map(|one| in_lock(one.sent, why::SENDS));
            trail(record, all.find(|places| !places.is_empty()).unwrap_or_default())
        } else if is(hunted::CONTROLLER_STUCK) {
            let name = found.caller.map(|number| format!("K{number}"));
            let mut own = sent.filter(|one| {
                let request = self.file.other_request(self.run.test, one.sent);
                request.is_some_and(|it| Some(it.by) == name)
            });
            trail(record, own.next().map_or_default(|one| self.in_controller(one.sent)))
        } else if !is(hunted::BAD_CONFIG) && !is(hunted::UNBALANCED) {
            return None;
        } else if found.headline.is(hunted::TAP_CONFIG_BACK) && self.run.section(record).is_some() {
            let last = self.end_of(record);
            trail(
                record,
                self.service_slice(USUAL).nodes(record, last, why::QUERY_RETURNS).places(),
            )
        } else if let Some(put) = self.publication(record) {
            let steps = vec![(put.received?, self.tell_move(put))];
            Trail { steps, ..trail(record, self.in_controller(put.sent)) }
        } else {
            trail(record, self.assignment(record).unwrap_or_default())
        })
    }

    /// Until 2024: the lines of the last apply of the controller that has written a configuration's shards.
    fn assignment(&self, record: usize) -> Option<Vec<Place>> {
        let applies = (0..record).rev().filter(|at| {
            matches!(self.run.records[*at].what, What::Applied { server, .. } if self.sharding.group_of(server) == Some(0))
        });
        // A Query may copy one.
        let grows = |at: &usize| {
            self.statements(*at).iter().any(|it| {
                self.program.nodes[*it]
                    .sets
                    .iter()
                    .any(|it| it.to_lowercase().ends_with(".configs"))
            })
        };
        applies.take(1000).filter(grows).find_map(|at| {
            let setters = self.program.setters("Config.Shards").iter().rev().copied();
            let own: Vec<_> = setters.filter(|node| self.has_run(at, *node)).collect();
            own.first()?;
            Some(self.service_slice(USUAL).nodes(at, own, why::ASSIGNS).places())
        })
    }
}
