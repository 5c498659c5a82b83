//! The course's tests on our servers in the simulation; their scripts are in `core/sim/src/course`.
//! Each runs with two seeds, and twenty before a release.

use kvraft_engine::raft::BugId;
use kvraft_engine_tests::seeds;
use kvraft_sim::course::Test;

fn assert_passes(name: &str) {
    let (tests, mut failures) = (Test::named(name), Vec::new());
    assert!(!tests.is_empty(), "{name} names no test");
    for test in tests {
        for seed in seeds::first(2) {
            let failure = test.simulate(test.setup(seed)).err();
            failures.extend(failure.map(|why| format!("{}, seed {seed}: {why}", test.name)));
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

#[test]
fn elections_3a() {
    assert_passes("Hello");
    assert_passes("3A");
}

#[test]
fn log_3b() {
    assert_passes("3B");
}

#[test]
fn persistence_3c() {
    assert_passes("3C");
}

#[test]
fn snapshots_3d() {
    assert_passes("3D");
}

#[test]
fn service_4b() {
    assert_passes("4B");
}

#[test]
fn service_with_snapshots_4c() {
    assert_passes("4C");
}

#[test]
fn bugs_are_caught_by_the_scripts_and_by_the_judges() {
    for (bug, name, code) in [
        (BugId::SilentHeartbeats, "BasicAgree", "no-agreement"),
        (BugId::SnapshotSentOnce, "SnapshotInstallUnreliable3D", "no-agreement"),
        (BugId::VoteTwice, "ManyElections", "violation"),
        (BugId::IgnoreCandidateLog, "Persist33C", "violation"),
    ] {
        let test = Test::named(name)[0];
        let is_caught = |seed| {
            let mut setup = test.setup(seed);
            setup.bugs = setup.bugs.plus(bug);
            test.simulate(setup).is_err_and(|failure| failure.code == code)
        };
        assert!((0..40).any(is_caught), "{bug:?}");
    }
}
