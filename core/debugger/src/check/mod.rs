//! Step 2: finds what is wrong in a run. Each checker goes through the records once, and those of safety can
//! follow a run while it grows.
//!
//! A false accusation is worse than a missed one. So a judge uses no guesses and nothing from a
//! life that has ended, and it concludes from a missing record only where the trace says that it is
//! complete.

mod applies;
pub(crate) mod calls;
mod clusters;
mod commits;
mod copies;
mod disks;
pub(crate) mod elections;
mod fate;
pub(crate) mod faults;
pub(crate) mod findings;
mod first_apply;
mod habits;
mod hindsight;
pub(crate) mod hunt;
mod leaders;
mod logs;
mod nodes;
mod order;
mod progress;
mod quorums;
mod repeats;
mod restarts;
mod safety;
mod second_vote;
pub(crate) mod servers;
mod standings;
pub(crate) mod steps;
mod tester;
mod votes;
mod with_lines;
pub(crate) mod words;
mod writers;

pub(crate) use safety::SafetyJudges;
pub(crate) use standings::DOUBTED;
pub(crate) use with_lines::check_in;
pub use words::FINDING_WORDS;

use crate::finding::catalogue::Harm;
use crate::finding::{Finding, Standing};
use crate::run::entries::Entries;
use crate::run::index::RunIndex;
use crate::run::indexed::Run;
use crate::run::test_run::TestRun;
use findings::Findings;
use kvraft_engine::sorted::sort_few;
use kvraft_sim::check::Property;
use safety::Judges;
use steps::WrongStep;

/// All that the checkers have found in one run.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Review {
    /// The answer for each property that a trace can show.
    pub standings: Vec<(Property, Standing)>,
    /// The first violations of each property, in the order of the run.
    pub violations: Vec<Finding>,
    /// The first of each other kind, in the same order; harmless ones last.
    pub notes: Vec<Finding>,
    /// Many deviations of each kind, because any of them may be the cause of a finding.
    pub(crate) wrong_steps: Vec<WrongStep>,
    /// The hints that are too rare for a report. The stages still demand their rules.
    pub(crate) rare_steps: Vec<WrongStep>,
}

/// Checks the records of a run.
pub(crate) fn check(run: &Run<'_>) -> Review {
    let (mut judges, mut findings) = (Judges::default(), Findings::default());
    let is_of_raft = !run.origin.has_groups;
    if is_of_raft {
        judges.resume(run, &(0..run.records.len()), &mut findings);
    }
    if is_of_raft && !run.origin.is_open {
        judges.end(run, &mut findings);
        // The hunt's faults may hinder any progress. It judges progress itself, once they are over.
        if !run.test.is_hunt() {
            progress::judge(run, &mut findings);
        }
    }
    let no_order = calls::judge(run, &mut findings);
    let (wrong_steps, rare_steps) = if is_of_raft { steps::wrong(run) } else { Default::default() };
    steps::note(run, &wrong_steps, &mut findings);
    habits::judge(run, &mut findings);
    if is_of_raft {
        tester::judge(run, &mut findings);
    }
    if run.origin.is_of_nodes {
        nodes::judge(run, &mut findings);
    }

    let standings = standings::standings(run, &findings, no_order);
    let Findings { mut violations, mut notes, .. } = findings;
    let rank = |found: &Finding| (found.harm() == Harm::Harmless, found.record);
    for findings in [&mut violations, &mut notes] {
        sort_few(findings, |one, other| rank(one) < rank(other));
        for found in findings {
            found.is_of_nodes = run.origin.is_of_nodes;
        }
    }
    Review { standings, violations, notes, wrong_steps, rare_steps }
}

/// Checks a run by its records alone. `Evidence::review` also uses what the reader knows of its lines.
pub fn review(run: &TestRun, entries: &Entries) -> Review {
    check(&Run::new(run, entries, &RunIndex::new(run, entries)))
}

impl Review {
    /// Forgets the violations of these properties, which are then unknown.
    pub fn skip(&mut self, properties: &[Property]) {
        self.violations.retain(|found| found.property.is_none_or(|it| !properties.contains(&it)));
        skip(&mut self.standings, properties);
    }

    /// The violations and notes, the worst first; equal ones in the order of the run.
    pub fn by_harm(&self) -> Vec<&Finding> {
        let mut all: Vec<&Finding> = self.violations.iter().chain(&self.notes).collect();
        sort_few(&mut all, |one, other| (one.harm(), one.record) < (other.harm(), other.record));
        all
    }
}

/// Makes these properties unknown.
pub(crate) fn skip(standings: &mut [(Property, Standing)], skipped: &[Property]) {
    for (_, standing) in standings.iter_mut().filter(|(property, _)| skipped.contains(property)) {
        *standing = Standing::Untold(words::SKIPPED);
    }
}
