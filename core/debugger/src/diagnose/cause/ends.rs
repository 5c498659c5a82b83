//! Places for a program that ends itself, and the last resort for a finding without any.

use super::slice::merged;
use super::{Diagnoser, words as why};
use crate::diagnose::explanation::{Explanation, Place, Step};
use crate::finding::Finding;
use crate::finding::catalogue::Topic;
use crate::finding::catalogue::criterion::USUAL;
use crate::run::indexed::Run;
use crate::run::record::What;
use crate::statement::say;
use kvraft_engine::sorted::sort_few;
use kvraft_sim::check::Property;

impl Diagnoser<'_> {
    /// The tap writes the lines that have led to an exit just before it.
    pub(super) fn of_exit(&self, found: &Finding) -> Vec<Place> {
        let record = found.record.saturating_sub(1);
        self.slice(USUAL).at(record, found.at.as_deref(), why::GIVES_UP).places()
    }

    /// A program that gives up while a term has two leaders gets their steps and their first places.
    /// That one has led to the other is likely, but not proven, so they are not its cause.
    pub(super) fn add_rivals(&self, end: &mut Explanation, rivals: &Explanation) {
        let record = end.finding.record;
        let term = self.step_in(rivals.finding.record).and_then(|step| step.now.leads());
        let leaders = self.timeline.latest(record).filter(|step| step.now.leads() == term);
        if rivals.finding.property != Some(Property::ElectionSafety)
            || !matches!(end.finding.topic, Topic::Panic | Topic::Exit)
            || self.is_runtime_error(record)
            || end.cause.is_some()
            || term.is_none()
            || leaders.count() < 2
        {
            return;
        }
        let own = std::mem::take(&mut end.steps);
        let added =
            rivals.steps.iter().filter(|step| own.iter().all(|it| it.record != step.record));
        end.steps =
            added.chain(&own).map(|step| Step { is_cause: false, ..step.clone() }).collect();
        sort_few(&mut end.steps, |one, other| one.record < other.record);
        end.places = merged(rivals.places.clone(), std::mem::take(&mut end.places));
    }

    /// Whether Go has ended the program in a record, unlike a `panic` that the program calls.
    fn is_runtime_error(&self, record: usize) -> bool {
        matches!(&self.run.records[record].what, What::Stalled(it) if it.text.contains("runtime error"))
    }
}

/// The last step of Raft before a finding about Raft.
pub(crate) fn last_place(run: &Run<'_>, found: &Finding) -> Option<Place> {
    if found.topic == Topic::Service || found.property == Some(Property::Linearizability) {
        return None;
    }
    let is_own = |record: &usize| {
        matches!(run.records[*record].what, What::Shown { server, .. }
            if Some(server) == found.server)
    };
    let records = || (0..=found.record).rev();
    records().filter(is_own).chain(records()).find_map(|record| {
        let section = run.section(record)?;
        let at = section.writes().last().map(|(_, at)| at).or(section.lock)?;
        Some(Place::new(run.sources(), record, at.to_owned(), say(why::RAN_LAST, &[])))
    })
}
