//! The course's tests on nodes: their demands, and the runs that people's seeds stand for.

use crate::{complaints, run};
use kvraft_core::node::{Nodes, Witnesses};
use kvraft_core::raft::{BugId, BugSet};
use kvraft_engine::hash::fingerprint;
use serde_json::{Value, json};
use std::collections::BTreeMap;

/// People keep the seeds with which their nodes fail. Change a hash only to make its test as hard as
/// the course's, and say so in the changelog.
#[test]
fn a_seed_keeps_its_trace() {
    let guilty = BugSet::NONE.plus(BugId::IgnorePrevTerm);
    let traces = [
        ("ManyElections3A", 0, BugSet::NONE),
        ("Rejoin3B", 2, guilty),
        ("Persist23C", 1, BugSet::NONE),
        ("UnreliableChurn3C", 0, BugSet::NONE),
        ("SnapshotInstallUnCrash3D", 1, BugSet::NONE),
        ("OnePartition4B", 0, BugSet::NONE),
        ("SnapshotUnreliableRecover4C", 1, BugSet::NONE),
    ]
    .map(|(test, seed, bugs)| run(test, seed, &mut Witnesses::new(bugs)).trace);
    // The hashes are older than this member of the first line, and than the code and facts of a failure.
    let traces = traces.map(|trace| match trace.rsplit_once(r#"","code":"#) {
        Some((run, end)) if end.lines().count() == 1 => format!("{run}\"}}\n"),
        _ => trace,
    });
    let traces = traces.map(|trace| trace.replacen(r#","nodes":true"#, "", 1));
    let hashes = traces.map(|trace| format!("{:016x}", fingerprint(&trace)));
    assert_eq!(
        hashes,
        [
            "dd48833d9203681c",
            "ee2d048fe82f32bc",
            "16b0707a00d078e8",
            "b6bbced5e6b19882",
            "1061ac3d2c7e94e8",
            "a89d19f5404922a7",
            "d0276356f9befab6"
        ]
    );
}

fn parse(line: &str) -> Value {
    serde_json::from_str(line).expect("it is JSON")
}

/// Correct nodes whose outputs are changed, depending on their inputs.
fn changed(change: fn(&Value, &mut Value)) -> impl Nodes {
    let mut inner = Witnesses::default();
    move |server, line: &str| {
        let mut output = parse(&inner.exchange(server, line)?);
        change(&parse(line), &mut output);
        Ok(output.to_string())
    }
}

fn assert_fails(test: &str, code: &str, change: fn(&Value, &mut Value)) {
    assert_eq!(complaints(&run(test, 0, &mut changed(change))).first(), Some(&code), "{test}");
}

#[test]
fn an_election_raises_the_term() {
    assert_fails("InitialElection", "term-zero", |_, output| output["state"]["term"] = 0.into());
}

#[test]
fn a_leader_without_a_majority_accepts_a_command_at_the_next_index() {
    assert_fails("FollowerFailure", "refused", |input, output| {
        if input["start"] == "c4" {
            output["index"] = Value::Null;
        }
    });
    assert_fails("FollowerFailure", "wrong-index", |input, output| {
        if input["start"] == "c4" {
            output["index"] = 9.into();
        }
    });
}

#[test]
fn a_command_is_offered_again_only_where_the_course_does_so() {
    let change = |input: &Value, output: &mut Value| {
        if input["start"] == "c1" && output["index"] == 2 {
            output["index"] = 9.into();
        }
    };
    assert_fails("BasicAgree", "no-agreement", change);
    assert_eq!(run("Rejoin", 0, &mut changed(change)).failure, None);
}

#[test]
fn a_node_owes_progress_only_after_the_churn() {
    assert_fails("ReliableChurn3C", "no-agreement", |_, output| output["apply"] = Value::Null);
}

#[test]
fn a_test_without_snapshots_allows_none() {
    assert_fails("Basic4B", "unasked-snapshot", |_, output| {
        if output["apply"][0]["index"] == 1 {
            output["save"]["snapshot"] = json!({ "index": 1, "term": 1, "data": "state after 1" });
        }
    });
}

#[test]
fn responses_are_late_to_the_end_of_figure_8() {
    let trace = run("Figure8Unreliable3C", 0, &mut Witnesses::default()).trace;
    // The script's last change of the network connects all servers.
    let (_, end) = trace.rsplit_once(r#""e":"mend""#).expect("some server was disconnected");
    let (mut answered, mut longest) = (BTreeMap::new(), 0);
    for line in end.lines().skip(1).map(parse) {
        let (message, time) = (line["m"].as_u64(), line["t"].as_u64().expect("it has a time"));
        if line["e"] == "answer" {
            answered.insert(message, time);
        } else if line["e"] == "back" {
            longest = longest.max(time - answered.get(&message).unwrap_or(&time));
        }
    }
    assert!(longest >= 200, "{longest} ms");
}
