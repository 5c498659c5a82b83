//! One run as a file of its own, for a TA.

use crate::source::read;
use crate::written::jsonl;
use kvraft_core::rng::Rng;
use kvraft_debugger::evidence::{Evidence, Explanation, Opening, Report, TestRun};
use kvraft_debugger::hunt;
use serde_json::{Value, json};

const SAMPLE: &str = include_str!("../../traces/with-source.jsonl");

fn report(file: &Evidence, run: &TestRun) -> Report {
    file.report(run)
}

/// The file for a run, which must be judged as that run is, and open where it was asked to.
fn sent(text: &str, run: usize, opening: Opening) -> String {
    let file = read(text);
    let run = &file.runs[run];
    let trace = file.to_send(run, &report(&file, run), opening).expect("it is a trace");
    let again = read(&trace);
    let [only] = &again.runs[..] else { panic!("one run: {trace}") };
    assert_eq!((&only.name, &only.result, only.seed), (&run.name, &run.result, run.seed));
    assert_eq!(again.review(only), file.review(run));
    assert_eq!(again.opening(only, &report(&again, only)), Some(opening));
    trace
}

#[test]
fn each_finding_of_each_sample_opens_again_with_the_same_places() {
    let samples = [SAMPLE, include_str!("../../traces/stall.jsonl")];
    let text = jsonl("run test=Before; state s=0; test ok=true") + &samples.concat();
    let file = read(&text);
    for run in 1..=samples.len() {
        let explanations = report(&file, &file.runs[run]).explanations;
        assert!(
            !explanations.is_empty() && file.opening(&file.runs[run], &Report::default()).is_none()
        );
        for (at, one) in explanations.iter().enumerate() {
            let again = read(&sent(&text, run, Opening::Explanation(at)));
            let told = &report(&again, &again.runs[0]).explanations[at];
            // The numbers of the trace's lines are others.
            let steps = |one: &Explanation| -> Vec<_> {
                one.steps.iter().map(|step| (step.record, step.statement.code)).collect()
            };
            assert_eq!((steps(told), &told.places), (steps(one), &one.places));
        }
    }
}

#[test]
fn only_the_lines_around_its_places_are_sent() {
    let text: Vec<_> = (1..=300).map(|number| format!("statement {number};")).collect();
    let functions = json!([["Raft.win", 97, 200], ["Raft.secret", 201, 300]]);
    let source =
        json!({ "e": "source", "file": "a.go", "text": text.join("\n"), "functions": functions });
    let run = jsonl("run test=T servers=3; stall why=spin s=0 at=a.go:100");
    let trace = sent(&format!("{source}\n{run}"), 0, Opening::Explanation(0));
    assert!(trace.contains(r#""excerpts":["a.go"]"#) && !trace.contains("secret"), "{trace}");
    let has = |number: u32| trace.contains(&format!("statement {number};"));
    assert_eq!(
        (1..=300).filter(|number| has(*number)).collect::<Vec<_>>(),
        (97..=108).collect::<Vec<_>>()
    );
    assert_eq!(sent(&trace, 0, Opening::Explanation(0)), trace);
    assert_eq!(sent(&trace, 0, Opening::Account).matches("opens").count(), 1);
}

#[test]
fn the_places_of_the_sender_hold_unless_they_are_damaged() {
    let trace = sent(SAMPLE, 0, Opening::Explanation(0));
    let (header, rest) = trace.split_once('\n').expect("it has lines");
    let first_place = |member: &str, value: Value| {
        let mut header: Value = serde_json::from_str(header).expect("it is JSON");
        header["explained"][0]["places"][0]["at"] = "far.go:1".into();
        header["explained"][0]["places"][0][member] = value;
        let file = read(&format!("{header}\n{rest}"));
        report(&file, &file.runs[0]).explanations[0].places[0].at.clone()
    };
    assert_eq!(first_place("after", u32::MAX.into()), "far.go:1");
    for (member, value) in [("code", json!("unknown")), ("after", json!(-1)), ("facts", json!(1))] {
        assert_ne!(first_place(member, value), "far.go:1");
    }
}

#[test]
fn source_that_was_not_understood_is_not_sent() {
    let cut_off = r#"{"e":"source","file":"b.go","text":"a secret"#;
    let run = jsonl("run; source file=a.go from=0 text=secret; stall why=spin");
    let text = format!("{run}{cut_off}\n{}", jsonl("test ok=false"));
    assert!(!sent(&text, 0, Opening::Account).contains("secret"));
}

#[test]
fn source_behind_a_print_or_in_another_case_is_not_sent() {
    let with = |line: &str| {
        let text = format!("{}{line}\n{}", jsonl("run; stall why=spin"), jsonl("test ok=false"));
        sent(&text, 0, Opening::Account)
    };
    for line in [
        r#"S0 votes{"e":"source","file":"b.go","text":"secret"}"#,
        r#"S0 votes{"text": "secret", "e": "source", "file": "b"#,
        r#"{"e":"Source","file":"b.go","text":"secret"}"#,
        r#"{"E":"source","file":"b.go","text":"secret"#,
        r#"{"line":{"e":"source","file":"b.go","text":"secret"}}"#,
    ] {
        let trace = with(line);
        assert!(!trace.contains("secret"), "{trace}");
        assert_eq!(trace.contains("S0 votes"), line.contains("S0 votes"));
    }
    for line in [r#"got {"source":"kept"}"#, r#"{"e":"say","text":"kept","of":{"e":"source"}}"#] {
        assert!(with(line).contains("kept"), "{line}");
    }
}

#[test]
fn long_lines_and_results_from_beside_the_trace_are_kept() {
    let log = json!(vec![1; 3000]);
    let leaders = format!("state s=0 term=1 role=leader log={log}; state s=1 term=1 role=leader");
    let output =
        "--- FAIL: TestA (1.00s)\n    config.go:1: no agreement\n--- FAIL: TestB (1.00s)\n";
    for (header, result) in
        [("run test=TestA;", ""), ("run test=TestA;", ";test ok=true"), ("path n=1 in=f;", "")]
    {
        let text = jsonl(&format!("{header}{leaders}{result}")) + output;
        assert!(sent(&text, 0, Opening::Explanation(0)).contains(&log.to_string()));
    }
}

#[test]
fn a_hunt_keeps_its_prelude_and_its_own_findings() {
    let hunt = jsonl(
        "decision n=1 what=five-servers; run test=Hunt servers=5 seed=18446744073709551615
         decision t=4 n=7 what=crash s=1; say t=9 finding=gap damage=true; test ok=false",
    );
    let trace = sent(&hunt, 0, Opening::Explanation(0));
    assert_eq!(hunt::Verdict::read(&trace), hunt::Verdict::read(&hunt));
}

#[test]
fn a_log_is_not_made_into_a_trace() {
    let file = read("Test (3A): initial election ...\n--- FAIL: TestInitialElection3A (1.00s)\n");
    let run = &file.runs[0];
    let refusal = file.to_send(run, &report(&file, run), Opening::Account);
    assert_eq!(refusal.map_err(|why| why.code), Err("source-send-log"));
}

#[test]
fn damaged_places_never_panic_and_the_run_is_still_sent() {
    const ODD: [&str; 9] = [
        "0",
        "3",
        "-1",
        "4294967295",
        "9007199254740992",
        r#""""#,
        r#""raft.go:4294967295""#,
        r#"{"raft.go":[0,4294967295],"vote":[":","raft.go:0"]}"#,
        r#"[["f",0,4294967295]]"#,
    ];
    const MEMBERS: [&str; 10] =
        ["path", "n", "at", "in", "lock", "ran", "wrote", "file", "from", "functions"];
    let mut explained = 0;
    for seed in 0..12 {
        let mut rng = Rng::new(seed);
        let mut below =
            |bound: usize| usize::try_from(rng.below(bound as u64)).expect("it is small");
        let damaged = SAMPLE.lines().map(|line| {
            let mut line: Value = serde_json::from_str(line).expect("it is JSON");
            let (member, odd) = (MEMBERS[below(MEMBERS.len())], ODD[below(ODD.len())]);
            if line["e"] == "path" || line["e"] == "source" {
                line[member] = serde_json::from_str(odd).expect("it is JSON");
            }
            line.to_string() + "\n"
        });
        let text: String = damaged.collect();
        let file = read(&text);
        let run = &file.runs[0];
        for step in &report(&file, run).explanations[0].steps {
            explained += file.changes(run, step.record).len();
        }
        sent(&text, 0, Opening::Explanation(0));
    }
    assert!(explained >= 12, "{explained}");
}
