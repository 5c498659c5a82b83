//! Two thousand random clusters of the first version of the search. `search` has the latest.
//! `KVRAFT_SEEDS=1000..9000 cargo test --release --test random swarm` runs others;
//! `kvraft-lab explore` runs millions.

use kvraft_core::nemesis::{Kind, Nemesis, Outcome, Seed, Version};
use kvraft_core::raft::{BugId, BugSet};
use kvraft_core::scenario::Scenario;
use kvraft_core::session::Session;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::thread;

/// Seeds that once failed. 64: a membership change that was refused let the leader continue with
/// it. 1058001: four servers had to receive a long log one after another, one entry per round trip,
/// and the time limit was too short. 9397, 95643: judges checked a server that had crashed in the
/// middle of a step. 28409, 45763: a leader without a vote in C-old,new was reported as a
/// violation.
const ONCE_FAILED: [u64; 6] = [64, 9_397, 28_409, 45_763, 95_643, 1_058_001];

#[test]
fn every_seed_is_safe_in_trouble_and_lives_again_afterwards() {
    let seeds = kvraft_tests::seeds::first(200);
    let next = AtomicU64::new(seeds.start);
    let work = || {
        let mut failures = Vec::new();
        loop {
            let seed = next.fetch_add(1, Ordering::Relaxed);
            if seed >= seeds.end {
                return failures;
            }
            if let Some(finding) = first_version(seed).finding {
                // Not the installed command, because it may be built from other sources.
                let again = format!("cargo run --release -p kvraft-lab -- replay {seed}");
                failures.push(format!("{finding}\n  run again: {again}"));
            }
        }
    };
    let workers = thread::available_parallelism().map_or(1, usize::from);
    let failures: Vec<String> = thread::scope(|scope| {
        let workers: Vec<_> = (0..workers).map(|_| scope.spawn(work)).collect();
        workers.into_iter().flat_map(|worker| worker.join().expect("no seed panics")).collect()
    });
    assert!(failures.is_empty(), "{} seeds failed:\n{}", failures.len(), failures.join("\n"));
}

#[test]
fn what_a_judge_objects_to_comes_with_the_finding() {
    let bugs = BugSet::NONE.plus(BugId::VoteTwice);
    let found = (0..100).find_map(|seed| {
        let mut nemesis = Nemesis::of(Seed::new(Version::V1, seed), bugs);
        Some((nemesis.run().finding?, nemesis))
    });
    let (finding, nemesis) = found.expect("no bug is easier to find");
    let [first, ..] = nemesis.session().report().violations() else { panic!("a judge objected") };
    assert_eq!(finding.kind, Kind::Violation(first.breach.property()));
    assert_eq!((finding.code, finding.sentence), (first.breach.code(), first.breach.sentence()));
}

#[test]
fn seeds_that_once_failed_do_no_more() {
    for seed in ONCE_FAILED {
        assert_eq!(first_version(seed).finding, None, "seed {seed}");
    }
}

#[test]
fn the_same_seed_gives_the_same_run() {
    for seed in 0..10 {
        assert_eq!(first_version(seed), first_version(seed), "seed {seed}");
    }
    assert_ne!(first_version(1).hash, first_version(2).hash);
}

/// The run of a seed can be shared as a file or as a link.
#[test]
fn the_run_of_a_seed_is_a_scenario() {
    for seed in
        (0..100).flat_map(|number| [Version::V1, Version::V2].map(|it| Seed::new(it, number)))
    {
        let mut nemesis = Nemesis::of(seed, BugSet::NONE);
        let outcome = nemesis.run();
        let exported = nemesis.export();
        let read = Scenario::from_json(&exported.to_json().to_string());
        let read = read.unwrap_or_else(|error| panic!("seed {seed}: {error}"));
        assert_eq!(read, exported, "seed {seed}");
        assert_eq!(Scenario::from_link(&exported.to_link()).as_ref(), Ok(&exported), "seed {seed}");
        let mut session = Session::play(Arc::new(read));
        session.advance(outcome.ticks, u64::MAX);
        assert!(session.troubles().is_empty(), "seed {seed}: {:?}", session.troubles());
        assert_eq!(session.world().trace_hash(), outcome.hash, "seed {seed}");
    }
}

fn first_version(seed: u64) -> Outcome {
    Seed::new(Version::V1, seed).explore()
}
