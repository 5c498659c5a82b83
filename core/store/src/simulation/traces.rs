//! Recorders and the merger under more faults than real processes have time for.

use super::order::assert_in_order;
use super::tracing::{Tracer, judged, sentences};
use super::{for_seeds, world};
use kvraft_debugger::evidence::{GrowingRun, Review, Standing};
use kvraft_engine::raft::BugSet;
use kvraft_engine::rng::Rng;
use kvraft_replica::locked;
use kvraft_replica::world::run::FAULTS_FOR;
use kvraft_sim::check::Property;
use std::collections::BTreeSet;
use std::sync::Mutex;

/// Every other run is watched from its middle.
fn trace(seed: u64, bugs: BugSet) -> String {
    let mut world = world(seed, 3 + usize::from(seed.is_multiple_of(3)));
    (world.bugs, world.workload.tracer) =
        (bugs, Some(Tracer::new(seed % 2 * 1_400, Some(Rng::new(seed)))));
    world.isolate_leaders_in_turn();
    world.strike_for(FAULTS_FOR, false);
    world.workload.tracer.expect("it was set").merger.take()
}

fn findings(review: &Review) -> Vec<String> {
    sentences(review.violations.iter().chain(&review.notes))
}

#[test]
fn correct_servers_are_never_accused_whatever_is_missing() {
    let kept = Mutex::new(BTreeSet::new());
    for_seeds(0..24, |seed| {
        let trace = trace(seed, BugSet::NONE);
        assert_in_order(&trace);
        let review = judged(&trace);
        assert_eq!(findings(&review), [""; 0]);
        let holding = review.standings.iter().filter(|it| matches!(it.1, Standing::Holds(_)));
        locked(&kept).extend(holding.map(|(property, _)| *property));
    });
    assert_eq!(locked(&kept).len(), 13, "all but the three of progress: {kept:?}");
}

#[test]
fn nor_are_they_while_the_run_grows_and_forgets() {
    for_seeds(0..4, |seed| {
        let mut run = GrowingRun::with_limit(if seed % 2 == 0 { 100_000 } else { 900 });
        for (at, line) in trace(seed, BugSet::NONE).split_inclusive('\n').enumerate() {
            run.push(line).unwrap_or_else(|error| panic!("{error}"));
            if at % 10 == 0 {
                let review = run.review();
                let is_broken = |it: &(_, Standing)| matches!(it.1, Standing::Broken(_));
                assert!(!review.standings.iter().any(is_broken), "seed {seed}: {review:?}");
                assert_eq!(findings(&review), [""; 0], "seed {seed}");
            }
        }
    });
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
