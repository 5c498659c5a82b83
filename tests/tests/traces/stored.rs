//! A stored trace keeps its report. Each line of `checked-0.1.7.txt` has the path of a trace, and what
//! `kvraft-lab check - --json` of release 0.1.7 printed for it. Never change a line.

use crate::command::check;
use serde_json::Value;
use std::fs;
use std::path::Path;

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
