//! Our own Raft as a node: clean without bugs, and caught with them.

use crate::{complaints, run};
use kvraft_core::node::{AmongOurs, Nodes, OnNodes, Test, Witnesses};
use kvraft_core::raft::{BugId, BugSet};

fn assert_clean(names: &[&str]) {
    for test in names.iter().flat_map(|name| Test::named(name)) {
        let run = test.run(0, &mut Witnesses::default());
        assert_eq!(complaints(&run), [""; 0], "{}: {:?}", test.name, run.failure);
    }
}

#[test]
fn it_passes_the_short_tests() {
    assert_clean(&[
        "Hello",
        "3A",
        "Persist13C",
        "Rejoin",
        "SnapshotInit",
        "OnePartition",
        "SnapshotRPC",
    ]);
}

#[test]
#[ignore = "nodes: it is slow"]
fn it_passes_the_tests_of_raft() {
    assert_clean(&["raft"]);
}

#[test]
#[ignore = "nodes: it is slow"]
fn it_passes_the_tests_of_the_service() {
    assert_clean(&["kv"]);
}

#[test]
#[ignore = "nodes: it is slow"]
fn its_bugs_are_caught() {
    for (bug, test, complaint) in [
        (BugId::VoteTwice, "ManyElections", "one-vote"),
        (BugId::IgnoreCandidateLog, "Persist33C", "leader-completeness"),
        (BugId::IgnorePrevTerm, "Rejoin", "apply-differs"),
        (BugId::UnsortedQuorum, "UnreliableAgree", "committed-on-quorum"),
        (BugId::SilentHeartbeats, "BasicAgree", "no-agreement"),
        (BugId::SnapshotSentOnce, "SnapshotInstall3D", "no-agreement"),
    ] {
        let mut nodes = Witnesses::new(BugSet::NONE.plus(bug));
        assert!(
            (0..40).any(|seed| complaints(&run(test, seed, &mut nodes)).contains(&complaint)),
            "{bug:?}"
        );
    }
}

#[test]
fn a_seed_decides_the_run_also_with_nodes_that_have_run_before() {
    let mut nodes = Witnesses::default();
    let [first, other, again] = [1, 2, 1].map(|seed| run("Persist13C", seed, &mut nodes));
    assert_eq!(first, again);
    assert!(first.trace.lines().skip(1).ne(other.trace.lines().skip(1)));
}

#[test]
fn a_follower_without_hints_catches_up_among_ours() {
    let (mut inner, mut refusals) = (Witnesses::default(), 0);
    let mut foreign = |server, line: &str| {
        assert_eq!(server, 0);
        let output = inner.exchange(server, line)?;
        refusals += output.matches("conflictIndex").count();
        Ok(output.replace("conflict", "own"))
    };
    for seed in 0..4 {
        assert_eq!(complaints(&run("Rejoin", seed, &mut AmongOurs::new(&mut foreign))), [""; 0]);
    }
    assert!(refusals > 0);
}

#[test]
fn messages_of_own_kinds_are_carried_and_accuse_nobody() {
    let mut inner = Witnesses::default();
    let (ours, own) = (r#""kind":"vote""#, r#""kind":"ballot""#);
    let mut nodes = |server, line: &str| {
        Ok(inner.exchange(server, &line.replace(own, ours))?.replace(ours, own))
    };
    assert_eq!(complaints(&run("ReElection", 0, &mut nodes)), [""; 0]);
    let mixed = run("ReElection", 0, &mut AmongOurs::new(&mut nodes))
        .failure
        .expect("ours cannot read them");
    assert_eq!(
        mixed.to_string(),
        "S0: `send[0].kind` must be one of vote, prevote, append, snapshot."
    );
}

#[test]
fn it_grants_a_pre_vote_without_entering_its_term() {
    let mut nodes = Witnesses::default();
    let init = r#"{"line":1,"now":0,"random":0,"init":{"me":0,"servers":3,"saved":{"term":4}}}"#;
    let ask = r#"{"line":2,"now":9,"from":1,"message":{"kind":"prevote","term":5,"lastLogIndex":0,"lastLogTerm":0}}"#;
    let output =
        nodes.exchange(0, init).and_then(|_| nodes.exchange(0, ask)).expect("both are valid");
    assert!(output.contains(r#""response":{"term":4,"voteGranted":true}"#), "{output}");
}
