//! Finds the cause of each group, once its run is shrunk.

use super::Search;
use crate::evidence::{self, Analysis, Harm};
use crate::hunt::Verdict;

impl<T> Search<T> {
    /// Takes the trace of a run with deviations. No kept finding with the cause of one is then called
    /// fixed.
    pub fn explain_deviations(&mut self, trace: &str) {
        let Ok(file) = evidence::read(trace) else { return };
        let Some(run) = file.runs.first() else { return };
        let analysis = Analysis::new(&file, run);
        for note in analysis.review().notes.iter().filter(|it| it.harm() == Harm::WrongStep) {
            let explained = analysis.explain((&file, run), Some(note), 0);
            self.deviations.extend(explained.map(|it| it.cause_keys()));
        }
    }

    /// Takes the trace of the best run of one of [`Self::groups`].
    pub fn explain(&mut self, position: usize, trace: &str) {
        let goal = self.groups().get(position).map(|group| group.best.found.clone());
        let Some(group) = self.groups.iter_mut().find(|it| Some(&it.best.found) == goal.as_ref())
        else {
            return;
        };
        let findings = Verdict::read(trace).unwrap_or_default().findings;
        let explained =
            findings.iter().find(|it| group.best.found.is(it)).and_then(|it| it.explain(trace));
        group.is_line_unknown = explained.as_ref().is_some_and(|it| it.is_line_unknown);
        group.cause = explained.map_or_default(|it| it.cause_keys());
    }
}
