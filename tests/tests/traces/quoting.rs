//! A trace that is shared has only the source that its findings show.

use crate::command::check;
use kvraft_debugger::evidence::{Separated, separate_source};
use std::fs;
use std::path::Path;
use std::process::Command;

/// As an earlier release wrote it, with the whole source.
const WHOLE: &str = include_str!("../../traces/with-source.jsonl");

/// A function that no finding shows.
const UNSHOWN: &str = "func Make(";

#[test]
fn a_trace_without_its_source_has_the_same_report() {
    let Separated { trace, source, .. } = separate_source(WHOLE, "");
    assert_eq!([WHOLE, &trace, &source].map(|it| it.contains(UNSHOWN)), [true, false, true]);
    assert_eq!(trace.lines().count(), WHOLE.lines().count());
    assert_eq!(check(&trace, &[]), check(WHOLE, &[]));
    assert_eq!(separate_source(&trace, &source).trace, trace);
}

#[test]
fn check_reads_the_source_beside_a_trace() {
    let Separated { trace, source, .. } = separate_source(WHOLE, "");
    let path = Path::new(env!("CARGO_TARGET_TMPDIR")).join("quoting.jsonl");
    let report = |trace: &str, source: &str| {
        fs::write(&path, trace).expect("it can be written");
        fs::write(path.with_added_extension("source"), source).expect("it can be written");
        let mut command = Command::new(env!("CARGO_BIN_EXE_kvraft-lab"));
        command.arg("check").arg(&path).output().expect("it was built").stdout
    };
    // Without any excerpt, only the second file can give the marked lines.
    let without_parts = |line: &str| {
        line.split_once(r#","parts":"#).map_or(line.to_owned(), |(head, _)| format!("{head}}}\n"))
    };
    let bare: String = trace.split_inclusive('\n').map(without_parts).collect();
    let has_code = |output: Vec<u8>| String::from_utf8_lossy(&output).contains("^^^");
    assert_eq!([report(&bare, &source), report(&bare, "")].map(has_code), [true, false]);
}
