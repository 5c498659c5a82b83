//! The live cluster by itself.

use super::{lines, witnesses};
use kvraft_core::node::{Hunt, LiveNodes, Witnesses};
use kvraft_core::raft::BugId;
use kvraft_debugger::hunt::{Faults, Verdict};
use serde_json::{Value, json};

/// The lines of an answer, and its last line.
fn order(cluster: &mut LiveNodes<'_>, order: &Value) -> (String, Value) {
    let answer = cluster.order(&order.to_string());
    let (lines, last) = answer.split_at(answer.rfind('\n').map_or(0, |end| end + 1));
    (lines.to_owned(), serde_json::from_str(last).expect("it is JSON"))
}

#[test]
fn the_trace_does_not_depend_on_how_time_is_divided() {
    let trace = |stride: u64, is_step: bool| {
        let mut cluster = LiveNodes::new(Witnesses::default());
        let mut trace = order(&mut cluster, &json!({ "do": "begin", "seed": 3, "servers": 5 })).0;
        let mut now = 0;
        for (at, next) in [
            (700_000, json!({ "do": "loss", "permille": 200 })),
            (900_000, json!({ "do": "pause", "s": 1 })),
            (1_500_000, json!({ "do": "crash", "s": 0 })),
            (2_000_000, json!({ "do": "resume", "s": 1 })),
            (3_000_000, json!({ "do": "restart", "s": 0 })),
        ] {
            while now < at {
                let run = json!({ "do": "run", "until": at.min(now + stride), "step": is_step });
                let (lines, last) = order(&mut cluster, &run);
                (trace, now) = (trace + &lines, last["now"].as_u64().expect("it has a time"));
            }
            trace += &order(&mut cluster, &next).0;
        }
        trace
    };
    let whole = trace(10_000_000, false);
    assert!(whole.contains(r#""e":"lost""#) && whole.contains(r#""e":"resume""#));
    assert!(whole == trace(7000, false) && whole == trace(10_000_000, true));
}

#[test]
fn a_wrong_order_is_refused_and_writes_nothing() {
    let mut cluster = LiveNodes::new(Witnesses::default());
    for (wrong, code) in [
        (json!({ "do": "run", "until": 5 }), "bad-order"),
        (json!({ "do": "begin", "seed": 1, "servers": 8 }), "bad-order"),
        (json!({ "do": "begin", "seed": 1, "test": "Nothing", "from": 0 }), "no-such-run"),
        (json!({ "do": "begin", "seed": 1, "servers": 3 }), ""),
        (json!({ "do": "begin", "seed": 1, "servers": 3 }), "bad-order"),
        (json!([]), "bad-order"),
        (json!({ "do": "dance" }), "bad-order"),
        (json!({ "do": "crash", "s": 3 }), "no-server"),
        (json!({ "do": "cut", "from": 1, "to": 1 }), "bad-order"),
        (json!({ "do": "delay", "min": 0, "max": 5000 }), "bad-order"),
        (json!({ "do": "hold", "m": 1 }), "no-message"),
        (json!({ "do": "call", "s": 0, "text": "put x=1" }), "not-leader"),
    ] {
        let (lines, last) = order(&mut cluster, &wrong);
        assert_eq!(last["refused"].as_str().unwrap_or_default(), code, "{wrong}");
        assert_eq!(lines.is_empty(), !code.is_empty(), "{wrong}");
    }
}

/// The lines of a trace after its first, up to a time.
fn until(trace: &str, ms: u64) -> Vec<&str> {
    let is_early = |line: &&str| {
        let line: Value = serde_json::from_str(line).expect("it is JSON");
        line["t"].as_u64() <= Some(ms) && line["step"] != "live"
    };
    trace.lines().skip(1).take_while(is_early).collect()
}

#[test]
fn a_run_is_taken_over_as_it_was_and_then_its_faults_stop() {
    let hunt = Hunt::new(Faults::default(), &mut Witnesses::default());
    let hunted = (0..4).map(|seed| ("Hunt", seed, hunt.run(seed, None, &mut Witnesses::default())));
    let tested = ["Persist23C", "SnapshotUnreliable4C"].map(|name| {
        let name = kvraft_core::node::Test::named(name)[0].name;
        (name, 2, crate::run(name, 2, &mut Witnesses::default()))
    });
    for (test, seed, run) in hunted.chain(tested) {
        let mut cluster = LiveNodes::new(Witnesses::default());
        let begin = json!({ "do": "begin", "seed": seed, "test": test, "from": 1_900_000 });
        let (before, last) = order(&mut cluster, &begin);
        assert_eq!(last["now"], 1_900_000);
        assert!(until(&before, 1900) == until(&run.trace, 1900), "{test}, seed {seed}");
        let after = order(&mut cluster, &json!({ "do": "run", "until": 5_000_000 })).0;
        for fault in ["decision", "crash", "start", "cut", "mend"] {
            assert_eq!(lines(&after, fault), [] as [Value; 0], "{test}, seed {seed}");
        }
        assert!(!lines(&after, "send").is_empty());
        assert_eq!(Verdict::read(&(before + &after)).expect("it is a trace").findings, []);
    }
}

#[test]
fn our_service_runs_on_a_raft_that_has_none() {
    let mut cluster = LiveNodes::new(Witnesses::default());
    let begin = json!({ "do": "begin", "seed": 1, "servers": 3, "service": true });
    assert_eq!(order(&mut cluster, &begin).1["service"], true);
    let put = json!({ "do": "call", "client": 1, "op": "put", "key": "x", "value": "1" });
    assert_eq!(lines(&order(&mut cluster, &put).0, "calling").len(), 1);
    assert_eq!(order(&mut cluster, &put).1["refused"], "busy");
    order(&mut cluster, &json!({ "do": "run", "until": 3_000_000 }));
    order(&mut cluster, &json!({ "do": "call", "client": 2, "op": "get", "key": "x" }));
    let trace = order(&mut cluster, &json!({ "do": "run", "until": 6_000_000 })).0;
    assert_eq!(lines(&trace, "call")[0]["answer"], json!({ "value": "1" }));
}

#[test]
fn a_node_that_breaks_the_protocol_ends_the_run_with_a_finding() {
    let mut correct = witnesses(&[] as &[BugId], 100);
    let mut cluster = LiveNodes::new(move |server: u32, line: &str| {
        use kvraft_core::node::Nodes as _;
        if line.contains(r#""timer":true"#) {
            Ok("oops".to_owned())
        } else {
            correct.exchange(server, line)
        }
    });
    let begun = order(&mut cluster, &json!({ "do": "begin", "seed": 1, "servers": 3 })).0;
    let (trace, last) = order(&mut cluster, &json!({ "do": "run", "until": 1_000_000 }));
    assert_eq!(last["ended"], true);
    assert_eq!(
        Verdict::read(&(begun + &trace)).expect("it is a trace").findings[0].kind,
        "protocol"
    );
    assert_eq!(order(&mut cluster, &json!({ "do": "crash", "s": 0 })), (String::new(), last));
}
