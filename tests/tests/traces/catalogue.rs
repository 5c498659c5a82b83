//! Each row of the catalogue has a run that produces it, and the tap's tables agree with it.

use crate::accounts::{PLANTED, account};
use crate::flawed::{Cluster, Start};
use crate::written::jsonl;
use crate::{findings, mistakes, printed, steps};
use kvraft_debugger::hunt::Verdict;
use kvraft_debugger::{catalogue, evidence};
use serde_json::Value;
use std::collections::{BTreeMap, BTreeSet};
use std::fs;

/// The sentences without a row in `findings` or `steps`, each with a run as in `mistakes`.
#[rustfmt::skip]
const FAILED: &[(&str, &str, &str)] = &[
    ("sent-as-second", "", "send m=1 s=1 to=2 rpc=append term=1"),
    ("applied-first", "", "start s=1; propose s=0 index=1 text=a; apply s=1 index=2"),
    ("applied-first-after-snapshot", "", "start s=1; snapshot s=1 index=1; propose s=0 index=2 text=a; apply s=1 index=3"),
    ("applied-early", "server 1 apply out of order 3", ""),
    ("same-refusal", "", "BEHIND | APPEND=1 count=7 NO"),
    ("killed-sends", "", "start s=0; crash s=0 | APPEND=0"),
    ("stall-spin", "", "stall why=spin"),
    ("stall-panic", "", "stall why=panic"),
    ("voted-for-leader", "", "vote s=1 to=2 term=1; vote s=1 to=0 term=1"),
];

/// The same with whole traces.
#[rustfmt::skip]
const WRITTEN: &[(&str, &str)] = &[
    ("term-lower", "start s=0; state s=0 term=3; crash s=0; start s=0; state s=0 term=1"),
    ("committed-lost", "start s=0; state s=0 term=1 commit=1 from=1 log=[1]; crash s=0; start s=0; state s=0 term=1 from=1 log=[]"),
    ("committed-unconfirmed", "run servers=3 first=0 joined=true clocks=several; members s=0 voters=[0,1,2]; state s=0 term=1 role=leader commit=0 from=1 log=[]; state s=0 from=1 log=[1] commit=1"),
    ("match-unconfirmed", "run servers=3 first=0 joined=true clocks=several; members s=0 voters=[0,1,2]; state s=0 term=1 role=leader commit=0 from=1 log=[]; state s=0 from=1 log=[1] match=[1,1,0]"),
    ("calls-unexplained", "send m=1 to=0 rpc=Put key=x value=a; call client=1 call=0 return=5 op=get key=x answer={\"value\":\"a\"}"),
    ("applied-unsaved", "run nodes=true; apply s=0 index=1; crash t=5 s=0; test ok=false"),
];

/// The same with text logs.
const LOGGED: &[(&str, &str)] = &[
    ("leaders-if-one-cluster", "S0 becomes leader in term 1\nS1 becomes leader in term 1\n"),
    (
        "broken-if-one-cluster",
        "S1 T1 candidate\nS2 T1 candidate\nS0 T1 votes for S1\nS0 T1 votes for S2\nS0 T1 follower\n",
    ),
];

/// The kinds of findings that the tap does not have. The tests in `nodes` expect them.
const ONLY_OF_NODES: [&str; 3] = ["endless-loop", "protocol", "stale-tail"];

/// A file, by its path from `tests/`.
fn read(path: &str) -> String {
    let path = format!("{}/{path}", env!("CARGO_MANIFEST_DIR"));
    fs::read_to_string(&path).unwrap_or_else(|error| panic!("{path}: {error}"))
}

fn list(value: &Value) -> impl Iterator<Item = &Value> {
    value.as_array().expect("it is a list").iter()
}

fn text(value: &Value) -> &str {
    value.as_str().expect("it is a text")
}

fn sentences(catalogue: &Value) -> impl Iterator<Item = (&str, &str)> {
    list(&catalogue["sentences"]).map(|pair| (text(&pair[0]), text(&pair[1])))
}

#[test]
fn each_sentence_of_a_judge_has_a_run_and_each_finding_has_its_row() {
    let catalogue = catalogue();
    let rows: BTreeMap<_, _> = list(&catalogue["kinds"])
        .filter(|kind| kind["family"] != "hunted")
        .flat_map(|kind| list(&kind["sentences"]).map(move |code| (text(code), kind)))
        .collect();
    let runs = (findings::twins().map(|(_, [guilty, _])| guilty))
        .chain(steps::guilty())
        .chain(["timer-runs-on", "rare"].map(|flaw| Cluster::new(flaw, Start::Equal).idle()))
        .chain(FAILED.iter().map(|(_, complaint, short)| mistakes::trace(complaint, short)))
        .chain(WRITTEN.iter().map(|(_, short)| jsonl(short)))
        .chain(LOGGED.iter().map(|(_, log)| (*log).to_owned()));
    let mut lacking: BTreeSet<_> = rows.keys().copied().collect();
    for run in runs {
        let file = evidence::read(&run).expect("it is valid");
        for found in file.review(&file.runs[0]).by_harm() {
            let code = found.headline.code;
            let sentence = (code, found.headline.sentence.template);
            assert!(sentences(&catalogue).any(|it| it == sentence), "{sentence:?}");
            let promise = &rows[code]["promise"];
            assert!(found.property.is_none_or(|broken| promise == broken.id()), "{code}");
            lacking.remove(code);
        }
    }
    assert!(lacking.is_empty(), "no run produces {lacking:?}");
}

#[test]
fn each_piece_of_advice_has_a_run() {
    let planted = PLANTED.iter().map(|(flaw, start, ..)| Cluster::new(flaw, *start).agree());
    let written =
        mistakes::RUNS.iter().map(|(_, complaint, short)| mistakes::trace(complaint, short));
    let runs = planted.chain(written).chain(printed::logs());
    let given: BTreeSet<_> =
        runs.flat_map(|run| account(&run).advice).map(|it| it.title.code).collect();
    for advice in list(&catalogue()["advice"]) {
        assert!(given.contains(text(&advice["code"])), "no run produces {advice}");
    }
}

#[test]
fn each_kind_of_the_tap_is_expected_by_a_test_that_hunts() {
    let (catalogue, tests) = (catalogue(), read("tap/hunt_kinds_test.go"));
    let hunted = list(&catalogue["kinds"]).filter(|kind| kind["family"] == "hunted");
    let mut lacking: BTreeSet<_> = hunted.map(|kind| text(&kind["code"])).collect();
    lacking.retain(|code| !ONLY_OF_NODES.contains(code));
    for literal in tests.lines().flat_map(|line| line.split('"').skip(1).step_by(2)) {
        lacking.retain(|code| literal.split(' ').all(|word| word != *code));
    }
    assert!(lacking.is_empty(), "no test expects {lacking:?}");
}

#[test]
fn the_tap_has_the_kinds_and_sentences_of_the_catalogue() {
    let catalogue = catalogue();
    let tables =
        ["", "probe/", "probe/hunt/"].map(|it| read(&format!("../core/cli/tap/{it}kinds.go")));
    // A sentence is `{"CODE", "TEXT"}`, and a kind is `{"CODE", HARM, "TITLE"}`.
    let rows = tables.iter().flat_map(|table| table.lines());
    // The tap may reword a situation, because only old traces are read by its text.
    let compared = |row: &str| match row.split_once(',') {
        Some((code, _)) if code.contains("tap-reached-") => code.to_owned(),
        _ => row.to_owned(),
    };
    let in_go: BTreeSet<_> = rows
        .filter_map(|line| Some(compared(line[line.find("{\"")?..].trim_end_matches(','))))
        .collect();
    let english: BTreeMap<_, _> = sentences(&catalogue).collect();
    let of_tap = english.iter().filter(|(code, _)| code.starts_with("tap-"));
    let mut expected: BTreeSet<_> =
        of_tap.map(|(code, text)| compared(&format!("{{{code:?}, {text:?}}}"))).collect();
    for kind in list(&catalogue["kinds"]) {
        if kind["family"] == "hunted" && !ONLY_OF_NODES.contains(&text(&kind["code"])) {
            let (harm, title) = (text(&kind["harm"]), english[text(&kind["title"])]);
            expected.insert(format!("{{{}, {}, {title:?}}}", kind["code"], harm.to_lowercase()));
        }
    }
    let differing: Vec<_> = in_go.symmetric_difference(&expected).collect();
    assert!(differing.is_empty(), "only one side has {differing:#?}");
}

#[test]
fn a_situation_has_its_code_from_the_trace_or_else_from_its_first_text() {
    let codes = |members: &str| {
        let run = r#"{"e":"run","version":1,"test":"Hunt","servers":3}"#;
        let verdict = Verdict::read(&format!("{run}\n{{\"e\":\"say\",{members}}}"));
        verdict.expect("it is a trace").summary.codes
    };
    let restarted = |text: &str| [(text.to_owned(), "tap-reached-restarted".to_owned())];
    assert_eq!(codes(r#""reached":["a server restarted","new"]"#), restarted("a server restarted"));
    let reworded = r#""reached":[],"missed":["back"],"missedCodes":["tap-reached-restarted"]"#;
    assert_eq!(codes(reworded), restarted("back"));
}
