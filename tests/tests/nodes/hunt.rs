//! The hunt on nodes: it finds planted bugs, accuses no correct node, and shrinks what it finds.

use kvraft_core::node::{AmongOurs, Failure, Hunt, Nodes, OnNodes, Run, Test, Witnesses, failure};
use kvraft_core::raft::{BugId, BugSet};
use kvraft_debugger::hunt::{Class, Fault, Faults, Finding, Shrinker, Verdict};
use serde_json::{Value, json};
use std::collections::BTreeSet;
use std::ops::Range;

fn faults(list: &str) -> Faults {
    list.parse().expect("they exist")
}

fn guilty(ids: &str) -> Witnesses {
    Witnesses::new(BugSet::of(ids.split('+').map(|id| BugId::named(id).expect("it is a bug"))))
}

fn verdict(run: &Run) -> Verdict {
    Verdict::read(&run.trace).expect("the world writes traces that can be read")
}

fn parse(line: &str) -> Value {
    serde_json::from_str(line).expect("it is JSON")
}

/// The worst finding of each seed that has one.
pub fn findings(
    hunt: &Hunt,
    seeds: Range<u64>,
    nodes: &mut dyn Nodes,
) -> impl Iterator<Item = (u64, Finding)> {
    seeds.filter_map(|seed| {
        Some((seed, verdict(&hunt.run(seed, None, nodes)).findings.into_iter().next()?))
    })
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

/// The smallest run with a finding like this one, and that finding.
fn shrink(goal: &Finding, mut play: impl FnMut(&[u64]) -> Run) -> (Run, Finding) {
    let mut shrinker = Shrinker::of(goal, 500);
    while let Some(only) = shrinker.next_try() {
        shrinker.tell(verdict(&play(&only)).like(goal).map(|found| found.decisions.clone()));
    }
    let run = play(shrinker.best());
    let found = verdict(&run).like(goal).expect("its decisions repeat a finding").clone();
    (run, found)
}

/// What the decisions of a run are about.
fn topics(run: &Run) -> BTreeSet<String> {
    let decisions = run.trace.lines().filter(|line| line.contains(r#""e":"decision""#));
    decisions.filter_map(|line| Some(parse(line)["what"].as_str()?.to_owned())).collect()
}

#[test]
fn our_node_is_clean_under_every_fault_and_in_every_situation() {
    let mut nodes = Witnesses::default();
    let hunt = Hunt::new(faults("all,duplicate"), &mut nodes);
    let (mut reached, mut seen) = (BTreeSet::new(), BTreeSet::new());
    for seed in 180..480 {
        let run = hunt.run(seed, None, &mut nodes);
        let Verdict { findings, summary, .. } = verdict(&run);
        assert_eq!((seed, findings, &run.failure), (seed, Vec::new(), &None));
        assert!(summary.wrong_steps.is_empty(), "{seed}");
        let used: Vec<_> = topics(&run).iter().filter_map(|name| Fault::named(name)).collect();
        let is_gentle = used.iter().all(|fault| fault.class() == Class::Network);
        assert!(is_gentle || seed > 200 && seed % 2 == 1, "{seed}");
        reached.extend(run.reached.iter().map(|word| word.code));
        seen.extend(used.into_iter().map(Fault::name));
    }
    assert_eq!(reached, hunt.situations().iter().map(|word| word.code).collect());
    assert_eq!(seen, hunt.in_use().iter().map(Fault::name).collect());
    assert_eq!(hunt.in_use(), faults("all,duplicate,-slow-reader,-pause,-stall"));
}

/// A new leader without a no-op tells of its predecessor's last commit only with a command of its own.
#[test]
fn a_server_that_catches_up_only_with_the_next_command_is_not_left_behind() {
    let (mut inner, mut held) = (Witnesses::default(), Vec::new());
    let mut nodes = |server, line: &str| {
        let mut output = parse(&inner.exchange(server, line)?);
        if server == 2 && line.contains(r#""init""#) {
            held.clear();
        } else if server == 2 {
            held.extend(output["apply"].as_array().into_iter().flatten().cloned());
            output["apply"] = held.drain(..held.len().saturating_sub(1)).collect();
        }
        Ok(output.to_string())
    };
    let hunt = Hunt::new(faults("-all"), &mut nodes);
    assert_eq!(hunt.run(0, Some(&[]), &mut nodes).failure, None);
}

/// Each bug has a seed that finds it. If a change gives that seed another run, the hunt searches.
#[test]
fn planted_bugs_are_found_and_told_in_few_steps() {
    for (bug, list, kind, class, noted) in [
        ("vote-twice", "all", "one-vote", Class::Network, 2),
        ("unsorted-quorum", "all", "committed-on-quorum", Class::Network, 6),
        ("truncate-always", "all", "committed-immutable", Class::Network, 127),
        ("count-old-votes", "all", "majority-elects", Class::Network, 80),
        ("count-answers", "all,duplicate", "majority-elects", Class::Duplicate, 217),
        ("install-old-snapshot", "network", "rollback", Class::Network, 674),
        ("snapshot-keeps-tail", "network", "stale-tail", Class::Network, 26),
        ("snapshot-sent-once", "network", "left-behind", Class::Network, 25),
    ] {
        let mut nodes = guilty(bug);
        let hunt = Hunt::new(faults(list), &mut nodes);
        let is_meant = |(_, found): &(u64, Finding)| found.kind == kind && found.class == class;
        let is_told_briefly = |seeds| {
            let cases: Vec<_> =
                findings(&hunt, seeds, &mut nodes).filter(is_meant).take(2).collect();
            cases.iter().any(|(seed, goal)| {
                let (run, found) = shrink(goal, |only| hunt.run(*seed, Some(only), &mut nodes));
                found.story(&run.trace).len() < 12
            })
        };
        assert!([noted..noted + 1, 0..2000].into_iter().any(is_told_briefly), "{bug}");
    }
}

#[test]
fn a_run_is_its_seed_and_its_decisions() {
    let mut nodes = Witnesses::default();
    let hunt = Hunt::new(faults("all,duplicate"), &mut nodes);
    for seed in 201..211 {
        let run = hunt.run(seed, None, &mut nodes);
        let all: Vec<u64> =
            run.trace.lines().filter_map(|line| parse(line)["n"].as_u64()).collect();
        assert_eq!(all.iter().collect::<BTreeSet<_>>().len(), all.len());
        assert_eq!(hunt.run(seed, Some(&all), &mut nodes), run);
        let bare = hunt.run(seed, Some(&[]), &mut nodes);
        assert!(topics(&bare).is_empty() && !bare.trace.contains(r#""e":"lost""#));
    }
}

#[test]
fn parts_that_are_not_written_are_left_out() {
    type Change = fn(&Value, &mut Value);
    let no_save: Change = |_, output| output["save"] = Value::Null;
    let no_log: Change = |_, output| {
        for member in ["index", "apply", "save"] {
            output[member] = Value::Null;
        }
    };
    for (change, remarks) in [
        (no_save, ["hunt-no-persistence", "hunt-no-snapshots"]),
        (no_log, ["hunt-no-log", "hunt-no-terms"]),
    ] {
        let mut nodes = changed(change);
        let hunt = Hunt::new(faults("network"), &mut nodes);
        assert_eq!(hunt.remarks().iter().map(|remark| remark.code).collect::<Vec<_>>(), remarks);
        assert_eq!(hunt.in_use(), faults("network,-crash,-snapshot"));
        assert_eq!(findings(&hunt, 0..10, &mut nodes).next(), None);
    }
    // What our servers save says nothing of the node among them.
    let hunt = Hunt::new(Faults::default(), &mut AmongOurs::new(&mut changed(no_save)));
    assert!(!hunt.in_use().contains(Fault::Crash));
}

#[test]
fn a_node_that_ends_at_a_snapshot_is_told_so() {
    let mut inner = Witnesses::default();
    let mut nodes = |server, line: &str| match parse(line).get("snapshot") {
        Some(_) => Err(Failure::new(failure::ENDED).with("reason", &"TypeError")),
        None => inner.exchange(server, line),
    };
    let remarks = Hunt::new(faults("network"), &mut nodes).remarks();
    assert!(remarks.iter().any(|it| it.code == "hunt-ends-at-snapshot"), "{remarks:?}");
}

#[test]
fn each_kind_of_damage_has_its_name() {
    type Change = fn(&Value, &mut Value);
    fn shift(index: &mut Value, by: i64) {
        *index = json!(index.as_i64().map(|index| index + by));
    }
    let cases: [(&str, Change); 8] = [
        ("no-leader", |_, output| output["send"] = Value::Null),
        ("no-commit", |_, output| output["apply"] = Value::Null),
        ("wrong-index", |_, output| shift(&mut output["index"], 1)),
        ("gap", |_, output| output["apply"] = json!([{ "index": 2 }])),
        ("repeat", |_, output| output["apply"] = json!([{ "index": 1 }, { "index": 1 }])),
        ("conflict", |_, output| output["apply"] = json!([{ "index": 1, "command": "x" }])),
        ("protocol", |_, output| output["timer"] = "soon".into()),
        ("endless-output", |_, output| {
            let to = u32::from(output["line"] == 1);
            output["send"] = json!(vec![json!({ "to": to, "kind": "x" }); 20_001]);
        }),
    ];
    for (kind, change) in cases {
        let mut nodes = changed(change);
        let run = Hunt::new(Faults::default(), &mut nodes).run(0, Some(&[]), &mut nodes);
        let found = &verdict(&run).findings[0];
        assert_eq!((&*found.kind, found.is_damage, found.title.is_some()), (kind, true, true));
        let failure = run.failure.expect("damage ends a run");
        assert_eq!(found.headline.code, failure.code);
        assert_eq!(found.headline.sentence.to_string(), failure.to_string());
    }
}

#[test]
fn a_command_at_which_a_node_fails_is_among_the_decisions() {
    let mut nodes = changed(|input, output| {
        if input["start"] == "c1" {
            output["timer"] = "soon".into();
        }
    });
    let hunt = Hunt::new(faults("-all"), &mut nodes);
    let run = hunt.run(0, None, &mut nodes);
    let goal = &verdict(&run).findings[0];
    let last = goal.story(&run.trace).pop().expect("it has steps");
    assert_eq!((last.statement.code, last.micros), ("step-offer", goal.micros));
    assert_eq!(hunt.run(0, Some(&goal.decisions), &mut nodes), run);
}

#[test]
fn a_replay_of_a_test_adds_only_its_decisions() {
    for name in ["Figure8Unreliable3C", "Persist23C", "PersistPartitionUnreliable4B"] {
        let (test, nodes) = (Test::named(name)[0], &mut Witnesses::default());
        let (plain, replay) = (test.run(1, nodes), test.replay(1, None, nodes));
        let is_mark =
            |line: &&str| line.contains(r#""e":"decision""#) || line.contains(r#""e":"say""#);
        assert!(
            replay.trace.lines().filter(|line| !is_mark(line)).eq(plain.trace.lines()),
            "{name}"
        );
        let all = replay.trace.lines().filter(is_mark).filter_map(|line| parse(line)["n"].as_u64());
        let all: Vec<u64> = all.collect();
        assert!(!all.is_empty() && test.replay(1, Some(&all), nodes) == replay, "{name}");
    }
}

#[test]
fn a_test_without_its_cuts_accuses_nobody() {
    for name in ["ReElection3A", "FailNoAgree3B", "OnePartition4B", "Persist33C"] {
        let run = Test::named(name)[0].replay(0, Some(&[]), &mut Witnesses::default());
        assert_eq!((verdict(&run).findings, &run.failure), (Vec::new(), &None), "{name}");
        assert!(!run.trace.contains(r#""e":"test""#) && !run.trace.contains(r#""e":"cut""#));
    }
}

#[test]
fn a_node_that_saves_snapshots_must_save_its_log() {
    let mut nodes = changed(|_, output| {
        if let Some(save) = output["save"].as_object_mut() {
            save.retain(|field, _| ["term", "vote", "snapshot"].contains(&&**field));
        }
    });
    let hunt = Hunt::new(faults("crash"), &mut nodes);
    assert!(hunt.in_use().contains(Fault::Crash));
    assert!(findings(&hunt, 0..50, &mut nodes).next().is_some());
}

/// Correct nodes, except that they answer some responses with a request of their own.
fn retrying(retry: fn(&Value, &Value) -> Option<Value>) -> impl Nodes {
    let mut inner = Witnesses::default();
    move |server, line: &str| {
        let input = parse(line);
        let is_current =
            input["sent"].is_object() && input["response"]["term"] == input["sent"]["term"];
        match is_current.then(|| retry(&input["sent"], &input["response"])).flatten() {
            Some(request) => Ok(json!({ "line": input["line"], "send": [request] }).to_string()),
            None => inner.exchange(server, line),
        }
    }
}

#[test]
fn an_exchange_that_repeats_at_once_ends_its_run_early() {
    type Retry = fn(&Value, &Value) -> Option<Value>;
    let retries: [Retry; 4] = [
        |sent, response| (response["success"] == false).then(|| sent.clone()),
        |sent, _| sent["entries"].get(0).map(|_| sent.clone()),
        |sent, _| (sent["kind"] == "snapshot").then(|| sent.clone()),
        // A loop of three requests.
        |sent, response| {
            let mut next = sent.clone();
            next["prevLogIndex"] = (900 + (sent["prevLogIndex"].as_u64()? + 1) % 3).into();
            (response["success"] == false).then_some(next)
        },
    ];
    let hunt = Hunt::new(faults("partition,snapshot"), &mut Witnesses::default());
    for (at, retry) in retries.into_iter().enumerate() {
        let mut runs = (0..40).map(|seed| hunt.run(seed, None, &mut retrying(retry)));
        let run = runs.find(|run| run.failure.is_some()).expect("one fails");
        assert_eq!((at, run.failure.as_ref().map(|it| it.code)), (at, Some("storm")));
        assert!(run.lines < 50_000 && verdict(&run).findings.iter().any(|it| it.kind == "storm"));
    }
}

#[test]
fn stepping_back_through_a_long_log_and_polling_for_votes_are_no_storm() {
    let hunt = Hunt::new(faults("-all"), &mut Witnesses::default());
    for kind in ["append", "vote"] {
        // S1 begins with one chain of requests to S0, which are all refused.
        let (mut inner, mut left) = (Witnesses::default(), 190);
        let mut nodes = |server, line: &str| {
            let input = parse(line);
            let is_response = input["sent"]["term"] == 0;
            let mut output = json!({ "line": input["line"] });
            if input["message"]["term"] == 0 {
                output["response"] = json!({ "term": 0, "success": false, "voteGranted": false });
            } else if !is_response {
                output = parse(&inner.exchange(server, line)?);
            }
            if left > 0 && (is_response || input["init"]["me"] == 1) {
                left -= 1;
                let index = if kind == "append" { left } else { 0 };
                output["send"] = json!([{
                    "to": 0, "kind": kind, "term": 0, "entries": [], "leaderCommit": 0,
                    "prevLogIndex": index, "prevLogTerm": 0, "lastLogIndex": 0, "lastLogTerm": 0,
                }]);
            }
            Ok(output.to_string())
        };
        assert_eq!((hunt.run(0, Some(&[]), &mut nodes).failure, left), (None, 0));
    }
}

#[test]
fn a_storm_comes_after_a_violation_of_its_run() {
    let trace = r#"{"e":"run","test":"Hunt","servers":3,"first":0}
{"e":"leader","s":0,"term":1}
{"e":"leader","s":1,"term":1}
{"e":"say","finding":"storm","damage":false,"text":"A storm."}"#;
    let findings = Verdict::read(trace).expect("it is valid").findings;
    assert_eq!(
        findings.iter().map(|it| &it.kind).collect::<Vec<_>>(),
        ["election-safety", "storm"]
    );
}

#[test]
fn high_seeds_have_long_logs_and_large_snapshots_whose_bytes_are_checked() {
    let (mut nodes, seeds) = (Witnesses::default(), 7 << 48..(7 << 48) + 20);
    let (hunt, mut seen) = (Hunt::new(Faults::default(), &mut nodes), BTreeSet::new());
    for run in seeds.clone().map(|seed| hunt.run(seed, None, &mut nodes)) {
        assert_eq!((verdict(&run).findings, verdict(&run).summary.wrong_steps), (vec![], vec![]));
        seen.extend(topics(&run));
    }
    assert!(seen.contains("long-log"));
    let mut cuts = changed(|_, output| {
        if let Some(Value::String(data)) = output.pointer_mut("/save/snapshot/data") {
            data.truncate(256);
        }
    });
    assert!(findings(&hunt, seeds, &mut cuts).any(|(_, found)| found.kind == "bad-snapshot"));
}

#[test]
fn commands_read_as_letters() {
    let mut nodes = changed(|_, output| {
        if output.pointer("/apply/0/command").is_some_and(|command| command == "c1") {
            output["apply"][0]["command"] = "c28".into();
        }
    });
    let run = Hunt::new(faults("-all"), &mut Witnesses::default()).run(0, None, &mut nodes);
    for text in ["the command `a`", r#""1:a""#, r#""text":"ab""#, "applied `ab`"] {
        assert!(run.trace.contains(text), "{text}");
    }
}
