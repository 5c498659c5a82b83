//! The same run has the same trace hash on every platform: natively in these tests, and in the
//! browser in wasm/tests.

use kvraft_core::nemesis::{self, Nemesis, Seed, Version};
use kvraft_core::raft::BugSet;
use kvraft_core::session::Session;
use kvraft_tests::pinned::{DIGEST_V2, DIGEST_V3, DIGEST_V4, DIGEST_V5, DIGESTS, RUNS, SEEDS_EACH};
use std::sync::Arc;
use std::thread;

#[test]
fn the_pinned_runs_have_their_hashes() {
    let found: Vec<String> =
        RUNS.iter().map(|run| format!("{} {:016x}", run.name, (run.run)())).collect();
    let pinned: Vec<String> =
        RUNS.iter().map(|run| format!("{} {:016x}", run.name, run.hash)).collect();
    assert_eq!(found, pinned);
}

#[test]
fn running_again_changes_nothing() {
    for run in RUNS {
        assert_eq!((run.run)(), (run.run)(), "{}", run.name);
    }
}

/// The tests in the browser compare their results with the same numbers, and
/// `www/scripts/test/determinism.mjs` those of a release build and of Node.
#[test]
fn a_thousand_seeds_have_their_digests() {
    let each = SEEDS_EACH as u64;
    let digest = |at: u64| format!("{:016x}", Version::V1.digest(each * at..each * (at + 1)));
    let found: Vec<String> = thread::scope(|scope| {
        let halves =
            [0..10, 10..20].map(|half| scope.spawn(move || half.map(digest).collect::<Vec<_>>()));
        let halves = halves.map(|half| half.join().expect("no seed panics"));
        halves.into_iter().flatten().collect()
    });
    let pinned: Vec<&str> = DIGESTS.lines().collect();
    assert_eq!(found, pinned);
}

#[test]
fn seeds_of_versions_2_to_5_have_their_digests() {
    use nemesis::Version::{V2, V3, V4, V5};
    for (version, pinned) in [(V2, DIGEST_V2), (V3, DIGEST_V3), (V4, DIGEST_V4), (V5, DIGEST_V5)] {
        let found = version.digest(0..SEEDS_EACH as u64);
        assert_eq!(format!("{found:016x}"), format!("{pinned:016x}"), "{version:?}");
    }
}

/// A replay from any keyframe has the same end as a run without interruptions.
#[test]
fn a_replay_from_every_keyframe_equals_the_straight_run() {
    let mut keyframes = 0;
    for seed in 0..40 {
        let mut nemesis = Nemesis::of(Seed::new(Version::V1, seed), BugSet::NONE);
        let outcome = nemesis.run_for(30_000);
        let mut session = Session::play(Arc::new(nemesis.export()));
        session.keep_moments(2000);
        session.advance(outcome.ticks, u64::MAX);
        assert_eq!(session.world().trace_hash(), outcome.hash, "seed {seed}");
        keyframes += session.keyframes();
        // There is at most one keyframe per thousand events, so going back to each of these
        // positions uses all of them.
        let events = session.event_count();
        for from in (0..events).rev().step_by(1000) {
            session.seek_event(from);
            let before = session.event_count();
            session.seek(kvraft_core::types::Tick(outcome.ticks));
            let hash = session.world().trace_hash();
            assert_eq!(hash, outcome.hash, "seed {seed}, again from event {before}");
        }
    }
    assert!(keyframes > 80, "{keyframes} keyframes are too few to prove much");
}
