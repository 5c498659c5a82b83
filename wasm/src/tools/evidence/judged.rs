//! A file with what the judges have said of its runs, so that they say it once.

use kvraft_debugger::evidence::{Analysis, Evidence, Report, Statement, TestRun};
use kvraft_debugger::hunt::{Finding, Verdict};
use std::cell::OnceCell;

/// A file that was read. Its runs are counted from 0, and must exist.
#[derive(Debug)]
pub(super) struct Judged {
    pub(super) file: Evidence,
    analyses: Vec<OnceCell<Analysis>>,
    reports: Vec<OnceCell<Explained>>,
}

/// The report of a run, and what a hunt says of its findings.
#[derive(Clone, Debug, Default)]
pub(super) struct Explained {
    pub(super) report: Report,
    pub(super) caught: Vec<Finding>,
}

impl Explained {
    pub(super) fn new(file: &Evidence, run: &TestRun, analysis: &Analysis) -> Self {
        let is_hunted = run.is_hunt() || file.is_live(run);
        let caught = if is_hunted { Verdict::of(file, run, analysis).findings } else { Vec::new() };
        Self { report: analysis.report(file, run), caught }
    }
}

impl Judged {
    pub(super) fn new(file: Evidence) -> Self {
        let runs = file.runs.len();
        let analyses = (0..runs).map(|_| OnceCell::new()).collect();
        Self { file, analyses, reports: vec![OnceCell::new(); runs] }
    }

    pub(super) fn analysis(&self, run: usize) -> &Analysis {
        self.analyses[run].get_or_init(|| Analysis::new(&self.file, &self.file.runs[run]))
    }

    pub(super) fn explained(&self, run: usize) -> &Explained {
        let report = || Explained::new(&self.file, &self.file.runs[run], self.analysis(run));
        self.reports[run].get_or_init(report)
    }

    /// An analysis does not depend on the source, but a report does.
    pub(super) fn add_source(&mut self, name: &str, text: &str) -> Result<(), Statement> {
        self.file.add_source(name, text)?;
        self.reports.fill(OnceCell::new());
        Ok(())
    }
}
