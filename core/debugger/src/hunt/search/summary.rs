//! The end of a search: its verdict, what it has left out, and what the next one begins with.

use super::Search;
use super::evidence::{Gone, UnseenBug};
use super::kept::{Kept, KeptFinding};
use super::order::Sighting;
use super::scope::{Part, Scope};
use crate::evidence::CauseKeys;
use crate::hunt::{Class, Fault, Faults};
use kvraft_engine::hash::fingerprint;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Conclusion {
    Damage,
    /// A rule is broken, without damage.
    Rule,
    /// Nothing was found, but a required part is not written.
    Incomplete,
    Clean,
    /// There are no grounds for any of these.
    None,
}

impl Conclusion {
    pub fn name(self) -> &'static str {
        ["damage", "rule", "incomplete", "clean", "none"][self as usize]
    }
}

#[derive(Debug)]
pub struct Summary {
    pub conclusion: Conclusion,
    pub is_interrupted: bool,
    /// For each of [`Search::groups`], its number, and whether an earlier hunt has had it.
    pub numbers: Vec<(u64, bool)>,
    /// For each of them, the position of the first with its cause. Those with one cause are symptoms of one bug.
    pub reports: Vec<usize>,
    /// The positions of those first findings, in the order to show them: those with a known cause
    /// first, because their source line is far more often right.
    pub bugs: Vec<usize>,
    /// The runs of this hunt, and of earlier ones on the same code.
    pub total_runs: u64,
    pub gone: Vec<Gone>,
    /// The parts of Raft that are not written, and the required parts that are not.
    pub unwritten: Vec<Part>,
    pub missing: Vec<Part>,
    /// The required parts that no run has tried.
    pub untried: Vec<Part>,
    /// Of the faults that were asked for: those that some run could have, and the others.
    pub faults: Faults,
    pub left_out: Faults,
    /// With the findings of this hunt.
    pub kept: Kept,
}

impl Summary {
    /// Whether an earlier hunt has had a symptom of the bug that is reported at this position.
    pub fn is_still_there(&self, report: usize) -> bool {
        let mut found = self.numbers.iter().zip(&self.reports);
        found.any(|((_, is_kept), at)| *is_kept && *at == report)
    }

    pub fn unseen_bugs(&self) -> impl Iterator<Item = UnseenBug<'_>> {
        self.gone.iter().filter_map(|first| UnseenBug::beginning_with(first, &self.gone))
    }
}

impl<T> Search<T> {
    /// Ends the search. Its counts are compared only with those of the same `setting`, which names
    /// whatever else decides the runs and their judges.
    pub fn conclude(&mut self, scope: &Scope, required: &[Part], setting: &str) -> Summary {
        let is_unwritten = |part: &Part| scope.unwritten.contains(part);
        let asked = self.plan.faults.filter(|fault| scope.faults.contains(*fault));
        let faults = asked.filter(|fault| {
            self.has_runs_with(*fault) && !Part::needed_for(*fault).iter().any(is_unwritten)
        });
        let setting =
            format!("faults {asked}, commands {}, {setting}", !is_unwritten(&Part::Commands));

        let mut kept = std::mem::take(&mut self.kept);
        let continues = self.plan.continues;
        let code = self.plan.code.as_ref().filter(|_| continues);
        let code = code.map_or_default(|code| format!("{:016x}", fingerprint(&(code, &setting))));
        if continues {
            kept.extend(&code, &self.tally, self.next_seed());
        }
        let (groups, known) = (self.groups(), kept.findings.len());
        let findings: Vec<_> = groups.iter().map(|group| &group.best.found).collect();
        let places = kept.place(&groups);
        for (group, place) in groups.iter().zip(&places) {
            kept.findings[*place].update(group, &self.tally, &setting, &code);
        }
        let numbers: Vec<_> =
            places.iter().map(|at| (kept.findings[*at].number, *at < known)).collect();
        let reports = CauseKeys::reports(groups.iter().map(|group| &group.cause));
        let mut bugs: Vec<_> = (0..groups.len()).filter(|at| reports[*at] == *at).collect();
        bugs.sort_by_key(|at| groups[*at].is_line_unknown);
        let unseen = (0..known).filter(|place| !places.contains(place) && !self.is_interrupted);
        let unseen: Vec<_> = unseen.map(|place| &kept.findings[place]).collect();
        let fails = KeptFinding::still_fails;
        let causes =
            unseen.iter().map(|old| if fails(old) { CauseKeys::default() } else { old.cause() });
        let firsts = CauseKeys::reports(&causes.collect::<Vec<_>>());
        let report_at = |at: usize| numbers[reports[at]].0;
        let gone = unseen.iter().zip(firsts).map(|(old, first)| {
            let alike = findings.iter().zip(&places).position(|(found, place)| {
                old.has_kind_of(found)
                    && (old.has_place_of(found) || *place >= known && !fails(old))
            });
            let bug = alike.filter(|_| fails(old)).map_or(unseen[first].number, report_at);
            let with_cause = groups.iter().position(|it| it.cause.meet(&old.cause()));
            let report = with_cause.map_or(bug, report_at);
            let now = if continues { old.count("unseen") } else { self.tally.ended[old.mix()] };
            let has_cause_left = self.deviations.iter().any(|it| it.meet(&old.cause()));
            Gone::new(
                old,
                (report, bug),
                (alike.is_some(), has_cause_left),
                (now, faults),
                &setting,
            )
        });

        let missing: Vec<_> = required.iter().copied().filter(is_unwritten).collect();
        let untried: Vec<_> =
            required.iter().copied().filter(|it| scope.untried.contains(it)).collect();
        let conclusion = self.conclusion(findings.first().copied(), &missing, &untried);
        Summary {
            conclusion,
            is_interrupted: self.is_interrupted,
            total_runs: if continues { kept.total_runs } else { self.tally.runs() },
            gone: gone.collect(),
            numbers,
            reports,
            bugs,
            unwritten: scope.unwritten.iter().copied().filter(|it| *it != Part::Service).collect(),
            missing,
            untried,
            faults,
            left_out: asked.filter(|fault| !faults.contains(*fault)),
            kept,
        }
    }

    fn conclusion(
        &self,
        worst: Option<&Sighting>,
        missing: &[Part],
        untried: &[Part],
    ) -> Conclusion {
        match worst {
            Some(worst) if worst.is_damage => Conclusion::Damage,
            Some(_) => Conclusion::Rule,
            None if !missing.is_empty() => Conclusion::Incomplete,
            None if untried.is_empty() && self.has_grounds() => Conclusion::Clean,
            None => Conclusion::None,
        }
    }

    fn has_runs_with(&self, fault: Fault) -> bool {
        let [gentle, harsh] = self.tally.ended;
        harsh > 0 || (gentle > 0 && fault.class() == Class::Network)
    }

    /// Whether the search has come to its end, and nine of ten runs to theirs.
    fn has_grounds(&self) -> bool {
        !self.is_interrupted && self.tally.runs() >= (9 * self.tally.runs_given_up()).max(1)
    }
}
