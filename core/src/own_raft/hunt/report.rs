//! The report of a run of the hunt: the judges' findings and the hunt's own, with its decisions.

use super::verdict::{Finding, Verdict};
use crate::evidence::{self, Class, Evidence, Explanation, Report, Review, TestRun};

/// Explains any run of a file. Unlike [`Evidence::report`], it knows what a hunt writes into a run.
pub fn report(file: &Evidence, run: &TestRun, review: &Review) -> Report {
    let mut report = file.report(run, review);
    let Some((trace, skipped)) = file.trace_of_hunt(run) else { return report };
    let findings = Verdict::read(&trace).unwrap_or_default().findings;
    let said = findings.iter().filter(|found| found.judged.is_none());
    report.explanations.splice(..0, said.map(|found| found.explain_in(file, run, skipped)));
    report
}

impl Finding {
    /// Explains it, from the trace in which it was found. None if that has no run.
    pub fn explain(&self, trace: &str) -> Option<Explanation> {
        let file = evidence::read(trace).ok()?;
        let run = file.runs.first().filter(|run| !run.records.is_empty())?;
        Some(self.explain_in(&file, run, 0))
    }

    fn explain_in(&self, file: &Evidence, run: &TestRun, skipped: u32) -> Explanation {
        if let Some(judged) = &self.judged {
            return file.explain(run, judged);
        }
        let record = run.records.partition_point(|record| record.line < self.line + skipped);
        let record = record.min(run.records.len() - 1);
        let found = evidence::Finding::seen(record, self.headline.clone(), self.at.clone());
        let explained = file.explain(run, &found);
        Explanation { kind: self.kind.clone(), class: Class::BrokenPromise, ..explained }
    }
}
