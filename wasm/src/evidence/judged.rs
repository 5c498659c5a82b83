//! A file with what the judges have said of its runs, so that they say it once.

use kvraft_debugger::evidence::{Evidence, Report, Review, Statement};
use kvraft_debugger::hunt;
use std::cell::OnceCell;

/// A file that was read. Its runs are counted from 0, and must exist.
#[derive(Debug)]
pub(super) struct Judged {
    pub(super) file: Evidence,
    reviews: Vec<OnceCell<Review>>,
    reports: Vec<OnceCell<Report>>,
}

impl Judged {
    pub(super) fn new(file: Evidence) -> Self {
        let runs = file.runs.len();
        Self { file, reviews: vec![OnceCell::new(); runs], reports: vec![OnceCell::new(); runs] }
    }

    pub(super) fn review(&self, run: usize) -> &Review {
        self.reviews[run].get_or_init(|| self.file.review(&self.file.runs[run]))
    }

    pub(super) fn report(&self, run: usize) -> &Report {
        let report = || hunt::report(&self.file, &self.file.runs[run], self.review(run));
        self.reports[run].get_or_init(report)
    }

    /// A review does not depend on the source, but a report does.
    pub(super) fn add_source(&mut self, name: &str, bytes: &[u8]) -> Result<(), Statement> {
        self.file.add_source(name, bytes)?;
        self.reports.fill(OnceCell::new());
        Ok(())
    }
}
