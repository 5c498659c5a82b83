//! Where a finding sends its reader: after elections that fail, and in the code of a node.

use crate::written::{codes, jsonl, judged};
use kvraft_core::node::OnNodes;
use kvraft_core::node::{Nodes, Test, Witnesses};
use kvraft_core::raft::{BugId, BugSet};
use kvraft_debugger::evidence::Finding;
use serde_json::{Value, json};

/// The findings in a test of nodes whose outputs are changed.
fn findings(test: &str, bugs: BugSet, change: fn(&mut Value)) -> Vec<Finding> {
    let mut inner = Witnesses::new(bugs);
    let mut nodes = |server, line: &str| {
        let mut output = serde_json::from_str(&inner.exchange(server, line)?).expect("it is JSON");
        change(&mut output);
        Ok(output.to_string())
    };
    let review = judged(&Test::named(test)[0].run(0, &mut nodes).trace);
    [review.violations, review.notes].concat()
}

/// The codes of the clue, the place to look at, and the first cause.
fn advice(found: &Finding) -> [&'static str; 3] {
    let clue = found.clue.as_ref().map_or("", |clue| clue.code);
    [clue, found.look().code, found.suspects().next().expect("a cause").cause.title.code]
}

fn forget_log(output: &mut Value) {
    if let Some(save) = output.get_mut("save").and_then(Value::as_object_mut) {
        save.retain(|name, _| name != "log" && name != "from");
    }
}

#[test]
fn a_log_that_is_not_saved_is_blamed_on_saving() {
    let as_follower = |output: &mut Value| {
        if output["state"]["role"] == "follower" && output["save"].is_object() {
            forget_log(output);
            output["save"]["log"] = json!([]);
        }
    };
    let never = findings("Persist13C", BugSet::NONE, forget_log);
    for found in [&never[0], &findings("BasicAgree3B", BugSet::NONE, as_follower)[0]] {
        assert_eq!(advice(found), ["applied-unsaved", "look-node-save", "cause-log-not-saved"]);
    }
}

#[test]
fn a_node_need_not_save_its_log_before_the_tests_of_persistence() {
    assert_eq!(findings("BasicAgree3B", BugSet::NONE, forget_log), []);
    let guilty = findings("Rejoin3B", BugSet::NONE, |output| {
        forget_log(output);
        if output["state"]["role"] == "follower" && output["apply"].is_array() {
            output["apply"][0]["command"] = Value::Null;
        }
    });
    assert!(guilty.iter().all(|found| found.look().code != "look-node-save"), "{guilty:?}");
}

#[test]
fn refused_votes_are_not_blamed_on_the_timer() {
    let found = findings("InitialElection3A", BugSet::NONE, |output| {
        if output["response"].is_object() {
            output["response"]["voteGranted"] = json!(false);
        }
    });
    assert_eq!(advice(&found[0]), ["clue-all-refused", "look-grant", "cause-never-grants"]);
}

#[test]
fn an_election_without_a_leader_is_explained_by_how_far_it_came() {
    let ask = |m, from, to, ok| {
        format!("send m={m} s={from} to={to} rpc=vote term=1; answer m={m} ok={ok}; back m={m};")
    };
    for (lines, expected) in [
        (ask(1, 0, 1, false), "look-grant"),
        (ask(1, 0, 1, false) + &ask(2, 1, 0, false), "look-timer"),
        (ask(1, 0, 1, true), "look-count"),
        (ask(1, 0, 1, true) + "state s=0 term=1 role=leader;", "look-heartbeat"),
    ] {
        let trace = format!("run servers=3 messages=all; say t=0; {lines} test t=5000 ok=false");
        let review = judged(&jsonl(&trace));
        assert_eq!(codes(&review), ["no-leader"], "{lines}");
        assert_eq!(review.violations[0].look().code, expected, "{lines}");
    }
}

#[test]
fn the_advice_for_a_node_does_not_speak_of_go() {
    let mut count = 0;
    for (test, bug) in [
        ("ManyElections3A", BugId::HalfIsEnough),
        ("ManyElections3A", BugId::VoteTwice),
        ("Rejoin3B", BugId::IgnorePrevTerm),
        ("Figure83C", BugId::IgnoreCandidateLog),
    ] {
        let skip_applies = |output: &mut Value| {
            if output["apply"][0]["index"] == 30 {
                output["apply"] = json!([]);
            }
        };
        for found in findings(test, BugSet::NONE.plus(bug), skip_applies) {
            let causes = found.suspects().map(|suspect| suspect.cause);
            let texts = causes.flat_map(|cause| [cause.title.english, cause.shape]);
            for text in texts.chain([found.look().english]) {
                let of_go = ["lock", "Lock", "goroutine", "applyCh", "ersist`", "rf."];
                assert!(!of_go.iter().any(|word| text.contains(word)), "{text}");
            }
            count += 1;
        }
    }
    assert!(count >= 3, "only {count} findings");
}

#[test]
fn the_judges_of_progress_leave_a_hunt_alone() {
    for (test, expected) in [("TestBackup3B", &["no-leader"][..]), ("Hunt", &[])] {
        let trace = format!(
            "run servers=3 messages=all test={test}; send t=0 m=1 s=0 to=1 rpc=vote term=1
             answer m=1 ok=false; back m=1; test t=5000 ok=false"
        );
        assert_eq!(codes(&judged(&jsonl(&trace))), expected);
    }
}
