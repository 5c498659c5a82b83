//! A stored trace keeps its report. Each line of `checked-0.1.7.txt` has the path of a trace, and what
//! `kvraft-lab check - --json` of release 0.1.7 printed for it. Never change a line.
//!
//! `tests/traces/hunt-0.2.0` is a folder that `kvraft-lab hunt` of release 0.2.0 wrote: a trace, its source beside
//! it, and `findings.json`. Its `checked.json` is what that release printed for the trace. Never change these.

use crate::command::check;
use kvraft_debugger::evidence::separate_source;
use serde_json::Value;
use std::fs;
use std::path::Path;
use std::process::Command;

const CHECKED: &str = include_str!("checked-0.1.7.txt");

/// The numbers in a sentence, such as its servers, terms and indexes, in any order.
fn numbers(sentence: &str) -> Vec<&str> {
    let mut numbers: Vec<_> =
        sentence.split(|c: char| !c.is_ascii_digit()).filter(|it| !it.is_empty()).collect();
    numbers.sort_unstable();
    numbers.dedup();
    numbers
}

/// Where today's report differs. An object may gain keys, and a sentence may be reworded.
fn differences(path: &str, stored: &Value, today: &Value) -> Vec<String> {
    match (stored, today) {
        (Value::Object(stored), Value::Object(today)) => (stored.iter())
            .flat_map(|(key, stored)| match today.get(key) {
                Some(today) => differences(&format!("{path}.{key}"), stored, today),
                None => vec![format!("{path}.{key} is gone")],
            })
            .collect(),
        (Value::Array(stored), Value::Array(today)) if stored.len() == today.len() => (0..)
            .zip(stored.iter().zip(today))
            .flat_map(|(at, (stored, today))| differences(&format!("{path}[{at}]"), stored, today))
            .collect(),
        (Value::String(stored), Value::String(today))
            if stored.contains(' ') && today.contains(' ') && numbers(stored) == numbers(today) =>
        {
            Vec::new()
        }
        _ if stored == today => Vec::new(),
        _ => vec![format!("{path} was {stored}, and is {today}")],
    }
}

#[test]
fn stored_traces_have_the_reports_of_017() {
    for line in CHECKED.lines() {
        let (path, stored) = line.split_once(' ').expect("a path and a report");
        let trace = fs::read(Path::new(env!("CARGO_MANIFEST_DIR")).join(path)).expect("it stays");
        let [stored, today] = [stored, &check(trace, &["--json"]).1]
            .map(|json| serde_json::from_str::<Value>(json).expect("it is JSON"));
        assert_eq!(differences("", &stored, &today), [""; 0], "{path}");
    }
    assert_eq!(CHECKED.lines().count(), 7);
}

/// What `kvraft-lab check` prints in the stored folder of 0.2.0.
pub fn check_stored_hunt(arguments: &[&str]) -> String {
    let mut command = Command::new(env!("CARGO_BIN_EXE_kvraft-lab"));
    command.current_dir(Path::new(env!("CARGO_MANIFEST_DIR")).join("traces/hunt-0.2.0"));
    let output = command.arg("check").args(arguments).output().expect("it was built");
    assert_eq!((output.status.code(), &*output.stderr), (Some(1), &b""[..]));
    String::from_utf8(output.stdout).expect("a text")
}

#[test]
fn a_trace_of_020_opens_with_the_source_beside_it() {
    let stored = include_str!("../../traces/hunt-0.2.0/checked.json");
    let [stored, today] = [stored, &check_stored_hunt(&["1-stale.jsonl", "--json"])].map(|json| {
        let mut report: Value = serde_json::from_str(json).expect("it is JSON");
        // A later release may know more about a cause, but it has each finding, at the same event.
        for one in report["runs"][0]["explanations"].as_array_mut().expect("a list") {
            *one = ["kind", "line", "headline"].iter().map(|name| one[name].take()).collect();
        }
        report
    });
    assert_eq!(differences("", &stored, &today), [""; 0]);
    let words = check_stored_hunt(&["1-stale.jsonl", "--only", "old-snapshot"]);
    assert!(words.contains("29 | ") && words.contains("rf.applyCh <- ApplyMsg{"), "{words}");
    let trace = include_str!("../../traces/hunt-0.2.0/1-stale.jsonl");
    let source = include_str!("../../traces/hunt-0.2.0/1-stale.jsonl.source");
    let kept = separate_source(trace, source).source;
    assert!(!trace.contains("func Make(") && kept.contains("func Make("));
    assert_eq!(kept.lines().count(), source.lines().count());
}
