//! The museum: every bug of the catalogue is found in the scenario written for it. The judge that
//! the scenario names reports the first violation, and the same scenario without the bug has none.

use kvraft_core::check::Property;
use kvraft_core::check::linearizability::{self, Verdict as History};
use kvraft_core::nemesis::{Nemesis, Seed, Version};
use kvraft_core::raft::BugSet;
use kvraft_core::scenario::{Condition, Scenario, Texts, Verdict};
use kvraft_core::session::Session;
use kvraft_sim::shrink::Shrinker;
use kvraft_tests::observed::LINEARIZABILITY_STEPS;
use std::fs;
use std::path::{Path, PathBuf};
use std::sync::Arc;

fn folder() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../core/cli/gallery/scenarios/bugs")
}

fn only(bug: &str) -> BugSet {
    BugSet::NONE.with_id(bug).unwrap_or_else(|| panic!("{bug} is not in the catalogue"))
}

/// The scenario that shows a bug, and the judge that it names.
fn exhibit(bug: &str) -> Result<(Scenario, Property), String> {
    let path = folder().join(format!("{bug}.json"));
    let text = fs::read_to_string(&path).map_err(|error| format!("{}: {error}", path.display()))?;
    let scenario = Scenario::from_json(&text).map_err(|error| error.to_string())?;
    let named = scenario.expectations.iter().find_map(|expectation| {
        let Condition::Violation(judge) = expectation.that else { return None };
        judge
    });
    let judge = named.ok_or("it names no judge")?;
    if scenario.setup.bugs != only(bug) {
        return Err("it has other bugs".to_owned());
    }
    let told = |texts: &Texts| ["en", "zh-CN"].iter().all(|language| texts.contains_key(*language));
    if !told(&scenario.title) || !told(&scenario.caption) {
        return Err("a title or caption is missing in a language".to_owned());
    }
    Ok((scenario, judge))
}

fn play(scenario: Scenario) -> Session {
    let until = scenario.until.expect("it ends");
    let mut session = Session::play(Arc::new(scenario));
    session.keep_events(0);
    session.seek(until);
    session
}

/// Plays a bug's scenario with the bug and without it. Returns which judges reported a violation.
fn examine(bug: &str) -> Result<String, String> {
    let (scenario, judge) = exhibit(bug)?;
    let mut mended = scenario.clone();
    mended.setup.bugs = BugSet::NONE;
    let clean = play(mended);
    if let Some(violation) = clean.report().violations().first() {
        return Err(format!("without the bug: {violation}"));
    }
    let history = linearizability::check(clean.world().history(), LINEARIZABILITY_STEPS);
    if history != History::Linearizable {
        return Err(format!("without the bug, the history of the calls: {history:?}"));
    }
    let bitten = play(scenario);
    if let Some(trouble) = bitten.troubles().first() {
        return Err(format!("{} at {} ms: {}", trouble.place, trouble.tick, trouble.reason));
    }
    let first = bitten.report().violations().first().ok_or("nobody objects")?;
    if first.breach.property() != judge {
        return Err(format!("not {judge} objects first, but {first}"));
    }
    let is_met = |verdict: &Verdict| matches!(verdict, Verdict::Met(_));
    if !bitten.verdicts().iter().all(is_met) {
        return Err(format!("an expectation is not met: {:?}", bitten.verdicts()));
    }
    Ok(first.to_string())
}

#[test]
fn every_bug_is_caught_by_its_judge_and_nothing_without_it() {
    let mut failures = Vec::new();
    for bug in BugSet::catalogue() {
        match examine(bug) {
            Ok(words) => println!("{bug}: {words}"),
            Err(reason) => failures.push(format!("{bug}: {reason}")),
        }
    }
    let all = BugSet::catalogue().count();
    let caught = all - failures.len();
    println!("bugs caught: {caught}/{all}");
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

/// A judge that never reports a violation proves nothing, so each must report one in some exhibit,
/// as the first judge or later.
#[test]
fn every_judge_objects_to_something() {
    let mut silent = Property::ALL.to_vec();
    for bug in BugSet::catalogue() {
        let (scenario, _) = exhibit(bug).unwrap_or_else(|error| panic!("{bug}: {error}"));
        let bitten = play(scenario);
        silent.retain(|&property| bitten.report().breaches(property) == 0);
    }
    assert!(silent.is_empty(), "{silent:?}");
}

#[test]
fn every_exhibit_is_of_a_bug() {
    for entry in fs::read_dir(folder()).expect("the folder is there") {
        let name = entry.expect("it can be read").file_name().to_string_lossy().into_owned();
        if let Some(id) = name.strip_suffix(".json") {
            assert!(only(id).ids().eq([id]), "{name}");
        }
    }
}

/// The function "Shrink it" comes to an end for each exhibit, with a run in which the same judge
/// reports a violation.
#[test]
fn every_exhibit_shrinks_to_an_end() {
    for bug in BugSet::catalogue() {
        let (scenario, judge) = exhibit(bug).unwrap_or_else(|error| panic!("{bug}: {error}"));
        let mut shrinker = Shrinker::new(&scenario).expect("a judge objects");
        while shrinker.step() {
            assert!(shrinker.trials() < 2_000, "{bug}: {} candidates", shrinker.trials());
        }
        let shortest = play(shrinker.story());
        assert!(shortest.report().breaches(judge) > 0, "{bug}");
    }
}

/// A lesson must never crash, so the world continues with any combination of bugs.
#[test]
fn no_bug_makes_anything_panic() {
    let singles = BugSet::catalogue().map(only);
    let all = BugSet::catalogue().try_fold(BugSet::NONE, BugSet::with_id).expect("they are known");
    for bugs in singles.chain([all]) {
        for seed in 0..25 {
            let mut nemesis = Nemesis::of(Seed::new(Version::V1, seed), bugs);
            nemesis.trouble(3_000);
            nemesis.mend().expect("what was broken can be mended");
            nemesis.trouble(1_000);
        }
    }
}
