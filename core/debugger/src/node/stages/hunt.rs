//! The checks of the last stage: runs of the hunt, in which every rule is demanded.

use super::report::{self, Checked, Ending};
use super::rules::Breaches;
use super::table::Check;
use crate::analysis::Analysis;
use crate::evidence::{self, Statement};
use crate::hunt::search::USUAL_TRIES;
use crate::hunt::{Faults, Finding, Shrinker, Verdict};
use crate::node::hunt::Hunt;
use crate::node::nodes::Nodes;
use crate::node::run::Run;

/// The first breach of a rule in a run, and then the hunt's own findings. Harmless breaches go to `notes`.
fn findings(check: &Check, run: &Run, notes: &mut Vec<Statement>) -> Vec<Finding> {
    let file = evidence::read(&run.trace).unwrap_or_default();
    let Some(test) = file.runs.first() else { return Vec::new() };
    let analysis = Analysis::new(&file, test);
    let breaches = Breaches::of(&file, test, &analysis);
    notes.extend(breaches.harmless(check).map(|it| it.finding.headline.clone()));
    let breach = breaches.first(check).map(|it| Finding::of_rule(&file, test, &it.finding));
    breach.into_iter().chain(Verdict::of(&file, test, &analysis).findings).collect()
}

/// Ends at the first run with a finding, and shrinks that.
pub fn hunt(
    check: &'static Check,
    seeds: impl Iterator<Item = u64>,
    nodes: &mut dyn Nodes,
    source: &str,
) -> Checked {
    let (hunt, mut last, mut harmless) = (Hunt::new(Faults::default(), nodes), None, Vec::new());
    for seed in seeds {
        let run = hunt.run(seed, None, nodes);
        let Some(goal) = findings(check, &run, &mut harmless).into_iter().next() else {
            last = Some(Checked::new(check, report::ending_of(run.failure.as_ref()), run, seed));
            continue;
        };
        // A node that has ended or hangs is not asked again.
        let tries =
            if run.failure.as_ref().is_some_and(report::is_gone) { 0 } else { USUAL_TRIES / 4 };
        let (mut shrinker, mut best) = (Shrinker::of(&goal, tries), (run, None));
        while let Some(only) = shrinker.next_try() {
            let run = hunt.run(seed, Some(&only), nodes);
            let found =
                findings(check, &run, &mut Vec::new()).into_iter().find(|it| it.is_like(&goal));
            if found.is_some() {
                best = (run, Some(only));
            }
            shrinker.tell(found.map(|it| it.decisions));
        }
        let checked = Checked::new(check, Ending::Failed, best.0, seed);
        return Checked { only: best.1, ..checked }.with_finding(check, source);
    }
    Checked { notes: harmless, ..last.expect("a part has runs") }
}
