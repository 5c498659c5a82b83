//! Recorders and the merger under more faults than real processes have time for.

use super::world::World;
use crate::harness::Folder;
use kvraft_core::check::Property;
use kvraft_core::evidence::{self, GrowingRun, Review, Standing};
use kvraft_core::raft::BugSet;
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};

/// The length of a run, in ms.
const LENGTH: u64 = 3000;

fn seeds() -> std::ops::Range<u64> {
    0..std::env::var("KVRAFT_SEEDS").map_or(12, |seeds| seeds.parse().expect("it is a number"))
}

/// Every other run is watched from its middle.
fn trace(seed: u64, bugs: BugSet) -> String {
    World::trace(seed, bugs, seed % 2 * 700, LENGTH)
}

fn judged(trace: &str) -> Review {
    let read = evidence::read(trace).unwrap_or_else(|error| panic!("{error}"));
    assert_eq!((read.runs.len(), read.reading.understood), (1, read.reading.lines));
    read.review(&read.runs[0])
}

fn findings(review: &Review) -> Vec<String> {
    let all = review.violations.iter().chain(&review.notes);
    all.map(|found| format!("{}: {}", found.record, found.headline.sentence)).collect()
}

/// Times never go back, and each step of a request follows the one before it.
pub fn assert_in_order(trace: &str) {
    let (mut time, mut steps) = (0, BTreeMap::new());
    for line in trace.lines().skip(1) {
        let json: Value = serde_json::from_str(line).expect("it is JSON");
        let now = json["t"].as_u64().expect("it has a time");
        assert!(std::mem::replace(&mut time, now) <= now, "{line}");
        let Some(number) = json["m"].as_u64() else { continue };
        let step = json["e"].as_str().expect("it has a kind").to_owned();
        let allowed: &[&str] = match step.as_str() {
            "send" => &[""],
            "receive" => &["send"],
            "answer" => &["receive", "answer"],
            _ => &["send", "receive", "answer"],
        };
        let before = steps.insert(number, step).unwrap_or_default();
        assert!(allowed.contains(&before.as_str()), "after `{before}`: {line}");
    }
}

#[test]
fn correct_servers_are_never_accused_whatever_is_missing() {
    let mut kept = BTreeSet::new();
    for seed in seeds() {
        let trace = trace(seed, BugSet::NONE);
        assert_in_order(&trace);
        let review = judged(&trace);
        if let Some(found) = findings(&review).first() {
            let folder = Folder::new("simulated");
            folder.write("run.jsonl", &trace);
            panic!("seed {seed}: {found}");
        }
        let holding = review.promises.iter().filter(|it| matches!(it.1, Standing::Holds(_)));
        kept.extend(holding.map(|(property, _)| *property));
    }
    assert_eq!(kept.len(), 13, "all but the three of progress: {kept:?}");
}

#[test]
fn nor_are_they_while_the_run_grows_and_forgets() {
    for seed in seeds().step_by(3) {
        let mut run = GrowingRun::with_limit(if seed % 2 == 0 { 100_000 } else { 900 });
        for (at, line) in trace(seed, BugSet::NONE).split_inclusive('\n').enumerate() {
            run.push(line).unwrap_or_else(|error| panic!("{error}"));
            if at % 10 == 0 {
                let review = run.review();
                let is_broken = |it: &(_, Standing)| matches!(it.1, Standing::Broken(_));
                assert!(!review.promises.iter().any(is_broken), "seed {seed}: {review:?}");
                assert_eq!(findings(&review), [""; 0], "seed {seed}");
            }
        }
    }
}

#[test]
fn planted_bugs_are_found_in_spite_of_the_gaps() {
    let planted = [
        ("half-is-enough", Property::MajorityElects),
        ("unsorted-quorum", Property::CommittedOnQuorum),
        ("ignore-candidate-log", Property::LeaderCompleteness),
        ("ignore-prev-term", Property::LogMatching),
    ];
    for (bug, property) in planted {
        let bugs = BugSet::NONE.with_id(bug).expect("it is a bug");
        let is_found = |seed| {
            judged(&trace(seed, bugs)).violations.iter().any(|it| it.property == Some(property))
        };
        assert!((0..40).any(is_found), "{bug}");
    }
}
