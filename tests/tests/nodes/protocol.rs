//! Nodes that break the protocol, lie, or flood.

use crate::{complaints, run};
use kvraft_core::node::{AmongOurs, Nodes, Run, Witnesses};
use kvraft_core::rng::Rng;
use kvraft_debugger::evidence::{self, Variable, What};
use serde_json::{Value, json};

/// Correct nodes whose outputs are changed.
fn changed(mut change: impl FnMut(u32, &mut Value)) -> impl Nodes {
    let mut inner = Witnesses::default();
    move |server, line: &str| {
        let mut output = serde_json::from_str(&inner.exchange(server, line)?).expect("it is JSON");
        change(server, &mut output);
        Ok(output.to_string())
    }
}

fn sentence(run: &Run) -> String {
    assert!(!complaints(run).is_empty());
    run.failure.as_ref().map_or_default(ToString::to_string)
}

#[test]
fn a_wrong_member_is_named_with_its_server() {
    for (member, value, expected) in [
        ("line", json!(0), "did not repeat `\"line\":2`"),
        ("sned", json!([]), "unknown field `sned`"),
        ("timer", json!(1.5), "`timer` must be a whole number"),
        ("timer", json!(u64::MAX), "`timer` must be a whole number"),
        ("send", json!({}), "`send` must be a list"),
        ("send", json!([{ "to": 3 }]), "`send[0].to` must be a whole number from 0 to 2"),
        ("send", json!([{ "to": 1 }]), "to itself"),
        (
            "send",
            json!([{ "to": 0, "kind": "vote", "term": 1 }]),
            "`send[0].lastLogIndex` is missing",
        ),
        ("send", json!(vec![json!({ "to": 0, "kind": "x" }); 20_001]), "floods the network"),
        ("say", json!("x".repeat(5 << 20)), "a line of more than 4194304 bytes"),
        ("state", json!({ "role": "king" }), "`state.role` must be one of follower"),
        ("at", json!(12), "`at` must be a string"),
        ("wrote", json!({ "votedFor": "a.py:1" }), "unknown field `wrote.votedFor`"),
        ("ran", json!({ "a.py": [0] }), "`ran.a.py[0]` must be a whole number from 1"),
        ("wrote", json!({ "vote": [7] }), "`wrote.vote[0]` must be a string"),
        ("response", json!({}), "its input had no `message`"),
        ("index", json!(1), "its input had no `start`"),
        ("save", json!({ "from": 2, "log": [] }), "`save.from` must be a whole number from 1 to 1"),
        ("save", json!({ "log": [{ "term": 0 }] }), "`save.log[0].term`"),
        (
            "save",
            json!({ "snapshot": { "index": 9, "term": 1, "data": "" } }),
            "snapshot of index 9",
        ),
        ("memory", json!({ "from": 2, "log": [] }), "`memory.from` must be a whole number"),
        ("raft", json!("mine"), "`raft` must be one of ours"),
        ("raft", json!("ours"), "unknown field"),
        ("apply", json!([{ "index": 2 }]), "applied index 2 after index 0"),
        ("apply", json!([{ "index": 1, "command": "x" }]), "`x`, which no server has accepted"),
    ] {
        let mut nodes = changed(|server, output| {
            if server == 1 {
                output[member] = value.clone();
            }
        });
        let told = sentence(&run("Hello", 0, &mut nodes));
        assert!(told.starts_with("S1") && told.contains(expected), "{expected}: {told}");
    }
}

#[test]
fn the_places_that_a_node_names_reach_the_trace_and_change_nothing_else() {
    let mut nodes = changed(|_, output| {
        (output["at"], output["in"]) = (json!("a.py:9"), json!("step\"\n"));
        output["wrote"] = json!({ "vote": ["a.py:3", "a.py:4"], "reply": "a.py:5" });
    });
    let trace = run("InitialElection", 0, &mut nodes).trace;
    let file = evidence::read(&trace).expect("it is a trace");
    let (placed, mut handled) = (&file.runs[0], Vec::new());
    for (at, record) in placed.records.iter().enumerate() {
        if matches!(record.what, What::Shown { .. } | What::Answered { .. }) {
            let section = file.section(placed, at).expect("the node has named places");
            assert_eq!(
                (section.function, file.place(placed, at)),
                (Some("step\"\n"), Some("a.py:9"))
            );
            let last = [Variable::Vote, Variable::Reply].map(|one| section.written_at(one));
            assert_eq!(last, [Some("a.py:4"), Some("a.py:5")]);
            handled.extend(section.message.map(|_| section.is_response));
        }
    }
    assert!(handled.contains(&true) && handled.contains(&false));
    let plain = run("InitialElection", 0, &mut Witnesses::default()).trace;
    assert!(plain.lines().count() == trace.lines().count() && !plain.contains("wrote"));
}

#[test]
fn the_lines_that_ran_are_written_once_and_named_by_all_that_a_step_does() {
    let mut nodes = changed(|_, output| output["ran"] = json!({ "a.py": [4, 3] }));
    let trace = run("BasicAgree", 0, &mut nodes).trace;
    assert_eq!(trace.matches(r#""n":1,"ran":{"a.py":[4,3]}"#).count(), 1);
    for event in ["state", "answer", "send", "apply", "ran"] {
        let event = format!(r#""e":"{event}""#);
        let lines: Vec<_> = trace.lines().filter(|line| line.contains(&event)).collect();
        assert!(!lines.is_empty() && lines.iter().all(|it| it.contains(r#""path":1"#)), "{event}");
    }
}

#[test]
fn each_part_of_the_lab_needs_its_member() {
    for (member, test, code) in [
        ("response", "Hello", "silent"),
        ("state", "InitialElection", "no-leader"),
        ("apply", "BasicAgree", "no-agreement"),
        ("save", "Persist13C", "apply-differs"),
        ("save", "SnapshotBasic", "no-snapshot"),
        ("apply", "OnePartition", "no-reply"),
    ] {
        let run = run(test, 0, &mut changed(|_, output| output[member] = Value::Null));
        assert_eq!(complaints(&run).first(), Some(&code), "{member}");
    }
}

#[test]
fn a_node_that_saves_nothing_yet_passes_tests_without_crashes() {
    let mut nodes = changed(|_, output| output["save"] = Value::Null);
    assert_eq!(complaints(&run("Rejoin", 0, &mut nodes)), [""; 0]);
    assert_eq!(complaints(&run("Rejoin", 0, &mut AmongOurs::new(&mut nodes))), [""; 0]);
}

#[test]
fn a_log_in_memory_is_shown_and_is_lost_in_a_crash() {
    let unsaved = || changed(|_, output| output["memory"] = output["save"].take());
    let agreed = run("BasicAgree", 0, &mut unsaved());
    assert_eq!(complaints(&agreed), [""; 0]);
    assert!(agreed.trace.contains(r#""memory":true"#) && agreed.trace.contains(r#""log":["1:"#));
    assert_eq!(complaints(&run("Persist13C", 0, &mut unsaved())).first(), Some(&"apply-differs"));
}

#[test]
fn a_wrong_member_of_a_service_on_our_raft_is_named() {
    for (member, value, expected) in [
        ("timer", json!(1), "unknown field `timer`"),
        ("start", json!("x"), "`start` must be a list"),
        ("snapshot", json!({ "index": 9, "data": "" }), "`snapshot.index` must be"),
    ] {
        let mut nodes = |_, line: &str| {
            let input: Value = serde_json::from_str(line).expect("it is JSON");
            let mut output = json!({ "line": input["line"] });
            if input["init"].is_null() {
                output[member] = value.clone();
            } else {
                (output["raft"], output["service"]) = (json!("ours"), json!(true));
            }
            Ok(output.to_string())
        };
        let told = sentence(&run("OnePartition", 0, &mut nodes));
        assert!(told.contains(expected), "{expected}: {told}");
    }
}

#[test]
fn lines_as_windows_prints_them_make_the_same_run() {
    let mut inner = Witnesses::default();
    let mut nodes = |server, line: &str| Ok(format!("\u{feff}{}\r", inner.exchange(server, line)?));
    assert_eq!(run("Hello", 0, &mut nodes), run("Hello", 0, &mut Witnesses::default()));
}

#[test]
fn a_timer_of_zero_lets_time_pass() {
    let mut nodes = changed(|_, output| *output = json!({ "line": output["line"], "timer": 0 }));
    assert_eq!(run("Hello", 0, &mut nodes).virtual_ms, 5000);
}

fn distort(value: &mut Value, rng: &mut Rng) {
    match value {
        Value::Number(_) if rng.chance(100) => {
            *value = json!(rng.pick(&[0_u64, 1, 2, 7, 1 << 32, (1 << 53) - 1]));
        }
        Value::Bool(flag) => *flag ^= rng.chance(200),
        Value::Array(items) => items.iter_mut().for_each(|item| distort(item, rng)),
        Value::Object(members) => members.values_mut().for_each(|member| distort(member, rng)),
        Value::Null | Value::Number(_) | Value::String(_) => {}
    }
}

#[test]
#[ignore = "nodes: it is slow"]
fn a_liar_is_caught_and_makes_neither_our_servers_nor_the_judges_panic() {
    let is_caught = |&seed: &u64| {
        let mut rng = Rng::new(seed);
        let member =
            *rng.pick(&["send", "response", "state", "save", "apply"]).expect("there are some");
        let mut liar = changed(|_, output| distort(&mut output[member], &mut rng));
        !complaints(&run("SnapshotInit", seed, &mut AmongOurs::new(&mut liar))).is_empty()
    };
    assert!((0..60).filter(is_caught).count() > 30);
}
