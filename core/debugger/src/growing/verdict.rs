//! Decides what is said of a growing run.
//!
//! The judges follow it with what its lines have taught so far, which a later line may correct. So
//! their objection accuses nobody. It has all kept lines read and judged as a file, with hindsight,
//! and only what is found there is a finding.

use crate::analysis::Analysis;
use crate::check::{DOUBTED, Review, SafetyJudges};
use crate::finding::Standing;
use crate::read::trace::GrowingTrace;
use crate::run::file::Evidence;
use kvraft_sim::check::Property;

/// Up to this number of calls, each one has them judged again.
const FEW_CALLS: usize = 300;

#[derive(Debug, Default)]
pub(super) struct Verdict {
    pub(super) judges: SafetyJudges,
    /// The analysis with hindsight, as far as the run went then.
    examined: Analysis,
    /// The number of objections to each promise at that time, and whether the run had ended.
    objections: [u64; Property::ALL.len()],
    had_ended: bool,
    /// The number of records before which the lines are not read again. It grows by a share of the
    /// run, so that groundless objections cost a constant time for each record.
    rest_until: usize,
    /// The numbers of calls and of records when the calls were last judged.
    calls: (usize, usize),
}

impl Verdict {
    /// With `is_final`, no objection is left for later.
    pub(super) fn review(&mut self, trace: &mut GrowingTrace, is_final: bool) -> Review {
        let (calls, records) = (trace.calls(), trace.run().records.len());
        let has_grown = |before: usize, now: usize| now > before + before / 8;
        let is_due = calls <= FEW_CALLS
            || has_grown(self.calls.0, calls)
            || has_grown(self.calls.1, records);
        if calls > self.calls.0 && (is_due || is_final) {
            self.calls = (calls, records);
            trace.update_history();
            self.judges.judge_calls(trace.run(), &trace.file().entries);
        }
        let standings = self.judges.standings(trace.run(), &trace.file().entries);
        let open: Vec<Property> =
            standings.iter().filter(|one| self.is_open(one)).map(|it| it.0).collect();
        let has_news = !open.is_empty() && (is_final || self.rest_until <= records)
            || is_final && trace.is_outdated();
        if has_news || self.had_ended != self.has_ended(trace) {
            self.examine(trace);
            if open.iter().any(|property| !self.is_broken(*property)) {
                self.rest_until = records + records / 4;
            }
        }
        let settle = |one: &(Property, Standing)| match (one.1, self.standing(one.0)) {
            _ if self.is_open(one) => (one.0, Standing::Untold(DOUBTED)),
            (_, Some(known @ Standing::Broken(_))) | (Standing::Broken(_), Some(known)) => {
                (one.0, known)
            }
            _ => *one,
        };
        Review {
            standings: standings.iter().map(settle).collect(),
            violations: self.examined.review().violations.clone(),
            notes: self.examined.review().notes.clone(),
            ..Review::default()
        }
    }

    /// Judges all lines with hindsight. Returns them as a file, and its analysis.
    pub(super) fn examine(&mut self, trace: &GrowingTrace) -> (Evidence, &Analysis) {
        for (property, standing) in self.judges.standings(trace.run(), &trace.file().entries) {
            if let Standing::Broken(count) = standing {
                self.objections[property as usize] = count;
            }
        }
        self.had_ended = self.has_ended(trace);
        let file = trace.read_again();
        self.examined = file.runs.first().map_or_default(|run| Analysis::new(&file, run));
        (file, &self.examined)
    }

    /// Makes the judges begin again, because records have changed.
    pub(super) fn rewind(&mut self) {
        (self.judges, self.calls) = Default::default();
        self.objections.fill(0);
    }

    fn has_ended(&self, trace: &GrowingTrace) -> bool {
        self.judges.has_stall() || trace.run().result.is_some()
    }

    fn standing(&self, property: Property) -> Option<Standing> {
        self.examined
            .review()
            .standings
            .iter()
            .find(|(one, _)| *one == property)
            .map(|(_, known)| *known)
    }

    fn is_broken(&self, property: Property) -> bool {
        matches!(self.standing(property), Some(Standing::Broken(_)))
    }

    /// Whether a judge has an objection that is neither confirmed nor dismissed.
    fn is_open(&self, &(property, standing): &(Property, Standing)) -> bool {
        matches!(standing, Standing::Broken(count) if count > self.objections[property as usize])
            && !self.is_broken(property)
    }
}
