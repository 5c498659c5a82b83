//! The whole way from a run to its report. The command, the hunt, the stages and the page all take it.

use crate::check::{self, Review};
use crate::diagnose::account::Account;
use crate::diagnose::explanation::Explanation;
use crate::finding::Finding;
use crate::report::{Report, Reporter};
use crate::run::file::Evidence;
use crate::run::index::RunIndex;
use crate::run::indexed::Run;
use crate::run::mark::FindingLine;
use crate::run::test_run::TestRun;
use kvraft_sim::check::Property;

/// The maximum number of a hunt's own findings that are explained.
const HUNTED_MAX: usize = 20;

/// A run that is indexed and checked, once. It borrows nothing, so that it can be kept beside its
/// file. Each method must get the file and the run that it was made of.
#[derive(Debug, Default)]
pub struct Analysis {
    index: RunIndex,
    pub(crate) checked: Review,
}

impl Analysis {
    /// Checks a run of a file.
    pub fn new(file: &Evidence, test: &TestRun) -> Self {
        let index = RunIndex::new(test, &file.entries);
        let run = Run::new(test, &file.entries, &index);
        let checked = check::check_in(file, &run);
        Self { index, checked }
    }

    /// What the checkers say.
    pub fn review(&self) -> &Review {
        &self.checked
    }

    /// Forgets the violations of these properties, which are then unknown.
    pub fn skip(&mut self, properties: &[Property]) {
        self.checked.skip(properties);
    }

    /// Forgets all findings but this note.
    pub fn keep_note(&mut self, note: &Finding) {
        self.checked.standings.clear();
        self.checked.violations.clear();
        self.checked.notes.retain(|found| found == note);
    }

    /// Why the run has failed; none if it has not.
    pub fn account(&self, file: &Evidence, test: &TestRun) -> Option<Account> {
        let run = test.has_failed().then(|| self.reporter(file, test).run)?;
        crate::diagnose::account(file, &run, &self.checked)
    }

    /// Explains all findings, also those that a hunt has written into the run.
    pub fn report(&self, file: &Evidence, test: &TestRun) -> Report {
        let reporter = self.reporter(file, test);
        let mut lines = Vec::<(usize, &FindingLine)>::new();
        for (at, new) in reporter.run.finding_lines().filter(|_| reporter.run.has_hunt_lines()) {
            let is_new = lines.iter().all(|(_, it)| (&it.code, &it.at) != (&new.code, &new.at));
            lines.extend((is_new && lines.len() < HUNTED_MAX).then_some((at, new)));
        }
        reporter.report(&lines)
    }

    /// Explains one finding: that of a checker, or else the one that a hunt has written in a line.
    pub(crate) fn explain(
        &self,
        (file, test): (&Evidence, &TestRun),
        checked: Option<&Finding>,
        line: u32,
    ) -> Option<Explanation> {
        let reporter = self.reporter(file, test);
        let is_it = |(at, _): &(usize, _)| checked.is_none() && test.records[*at].line == line;
        let lines: Vec<_> = reporter.run.finding_lines().filter(is_it).collect();
        let (own, others) = reporter.explain(&lines);
        let others = others.into_iter().filter(|one| Some(&one.finding) == checked);
        reporter.merge(vec![own.into_iter().chain(others).next()?]).explanations.pop()
    }

    /// Explains a finding that the report may have left out or merged.
    pub(crate) fn explain_found(
        &self,
        file: &Evidence,
        test: &TestRun,
        found: &Finding,
    ) -> Option<Explanation> {
        let reporter = self.reporter(file, test);
        let one = crate::diagnose::explain(file, &reporter.run, &self.checked, &[found]);
        reporter.merge(one).explanations.pop()
    }

    pub(crate) fn reporter<'a>(&'a self, file: &'a Evidence, test: &'a TestRun) -> Reporter<'a> {
        Reporter { file, run: Run::new(test, &file.entries, &self.index), checked: &self.checked }
    }
}

impl Evidence {
    /// What the checkers say of one of its runs.
    pub fn review(&self, run: &TestRun) -> Review {
        Analysis::new(self, run).checked
    }

    /// Explains the findings of one of its runs.
    pub fn report(&self, run: &TestRun) -> Report {
        Analysis::new(self, run).report(self, run)
    }
}
