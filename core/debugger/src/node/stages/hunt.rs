//! The checks that search: the last one of each stage, and those of the last stage. They are runs of the
//! hunt, in which the rules taught so far are demanded.

use super::report::{self, Checked, Ending};
use super::rules::{Breaches, is_of_later_check};
use super::table::Check;
use super::words::sentence;
use crate::analysis::Analysis;
use crate::evidence::{self, Statement};
use crate::hunt::search::USUAL_TRIES;
use crate::hunt::{Faults, Finding, Shrinker, Verdict};
use crate::node::hunt::Hunt;
use crate::node::nodes::{Lent, Nodes};
use crate::node::run::Run;
use crate::node::taught::Taught;
use crate::node::world::NodeWorld;
use kvraft_engine::types::NodeId;
use kvraft_sim::course::failure::NO_LEADER;

/// A run that has failed, with its seed and the decisions that it needs.
struct Found {
    run: Run,
    finding: Finding,
    seed: u64,
    /// None if the run was not shrunk.
    only: Option<Vec<u64>>,
}

/// A check of the last stage.
pub fn hunt(
    check: &Check,
    seeds: impl Iterator<Item = u64>,
    nodes: &mut dyn Nodes,
    source: &str,
) -> Checked {
    let hunt = Hunt::new(Faults::default(), nodes);
    match first_failure(check, seeds, |seed, only| hunt.run(seed, only, nodes)) {
        Ok(passed) => passed,
        Err(found) => {
            let Found { run, finding, seed, only } = *found;
            let checked = Checked { only, ..Checked::new(Ending::Failed, run, seed) };
            checked.with_finding(check, finding.headline.code, source)
        }
    }
}

/// The last check of another stage. Its result has the check's `seed`; `only` has the seed of the run,
/// and then its decisions.
pub fn search(
    check: &Check,
    taught: Taught,
    seed: u64,
    seeds: impl Iterator<Item = u64>,
    nodes: &mut dyn Nodes,
    source: &str,
) -> Checked {
    if let Some(unsearched) = without_search(check, taught, seed, nodes) {
        return unsearched;
    }
    let hunt = Hunt::within(taught);
    let play = |own: u64, only: Option<&[u64]>| {
        hunt.end(hunt.play(own, only, Box::new(Lent(nodes)), |_| {}), check.id, seed)
    };
    match first_failure(check, seeds, play) {
        Ok(passed) => Checked { seed, ..passed },
        Err(found) => {
            let Found { run, finding, seed: own, only } = *found;
            let only = [own].into_iter().chain(only.unwrap_or(finding.decisions)).collect();
            let checked = Checked { only: Some(only), ..Checked::new(Ending::Failed, run, seed) };
            checked.with_finding(check, finding.headline.code, source)
        }
    }
}

/// The result for a program that does not have the part which the stage is about.
fn without_search(
    check: &Check,
    taught: Taught,
    seed: u64,
    nodes: &mut dyn Nodes,
) -> Option<Checked> {
    let needs_service = taught >= Taught::Store;
    let mut world = NodeWorld::new(nodes, 3, seed);
    world.add_clients(u32::from(needs_service));
    world.begin_life(0).ok()?;
    let (ending, failure) = if needs_service && !world.ledger.is_foreign {
        (Ending::Failed, Some(sentence!(NO_SERVICE, server = NodeId(0))))
    } else if !needs_service && world.memory(0).our_raft.is_some() {
        (Ending::Given, None)
    } else {
        return None;
    };
    world.trace_result(check.id, failure.as_ref());
    Some(Checked::new(ending, world.into_run(check.id, seed, failure), seed))
}

/// Ends at the first run with a finding, and shrinks that. Without one, the result has the last run.
fn first_failure(
    check: &Check,
    seeds: impl Iterator<Item = u64>,
    mut play: impl FnMut(u64, Option<&[u64]>) -> Run,
) -> Result<Checked, Box<Found>> {
    let (mut last, mut notes) = (None, Vec::new());
    for seed in seeds {
        let mut run = play(seed, None);
        if report::ending_of(run.failure.as_ref()) == Ending::NotReached {
            return Ok(Checked::new(Ending::NotReached, run, seed));
        }
        if let Some(finding) = findings(check, &run, &mut notes).into_iter().next() {
            return Err(Box::new(shrunk(check, Found { run, finding, seed, only: None }, play)));
        }
        // What it has failed on is for a later stage.
        run.failure = None;
        last = Some(Checked::new(Ending::Passed, run, seed));
    }
    Ok(Checked { notes, ..last.expect("a part has runs") })
}

fn shrunk(
    check: &Check,
    mut best: Found,
    mut play: impl FnMut(u64, Option<&[u64]>) -> Run,
) -> Found {
    // A node that has ended or hangs is not asked again.
    let is_gone = best.run.failure.as_ref().is_some_and(report::is_gone);
    let mut shrinker = Shrinker::of(&best.finding, if is_gone { 0 } else { USUAL_TRIES / 4 });
    while let Some(only) = shrinker.next_try() {
        let run = play(best.seed, Some(&only));
        let all = findings(check, &run, &mut Vec::new());
        let again = all.into_iter().find(|it| it.is_like(&best.finding));
        shrinker.tell(again.as_ref().map(|it| it.decisions.clone()));
        if let Some(finding) = again {
            best = Found { run, finding, seed: best.seed, only: Some(only) };
        }
    }
    best
}

/// The first breach of a rule in a run, and then the hunt's own findings. Harmless breaches go to `notes`.
fn findings(check: &Check, run: &Run, notes: &mut Vec<Statement>) -> Vec<Finding> {
    let file = evidence::read(&run.trace).unwrap_or_default();
    let Some(test) = file.runs.first() else { return Vec::new() };
    let analysis = Analysis::new(&file, test);
    let breaches = Breaches::of(&file, test, &analysis);
    notes.extend(breaches.harmless(check).map(|it| it.finding.headline.clone()));
    let breach = breaches.first_unexcused(check);
    let breach = breach.map(|it| Finding::of_rule(&file, test, &it.finding));
    let excused = breaches.excused_from(check).map_or(u32::MAX, |record| test.records[record].line);
    let counts = |it: &Finding| {
        // Before `repair`, a leader cannot know what to do about a refusal.
        let is_owed = check.is_from("repair") || it.headline.code == NO_LEADER.code;
        let is_own = !is_of_later_check(it.headline.code, check);
        it.line < excused && is_own && (is_owed || !it.is_unmet_demand())
    };
    let others = Verdict::of(&file, test, &analysis).findings.into_iter().filter(counts);
    breach.into_iter().chain(others).collect()
}
