//! `kvraft-lab check` on traces, as a course's CI uses it.

use crate::written::jsonl;
use std::io::Write;
use std::process::{Command, Stdio};

/// The exit code and all output for a file on standard input.
pub fn check(file: impl AsRef<[u8]>, flags: &[&str]) -> (Option<i32>, String) {
    let mut command = Command::new(env!("CARGO_BIN_EXE_kvraft-lab"));
    command.args(["check", "-"]).args(flags).stdin(Stdio::piped());
    let mut child =
        command.stdout(Stdio::piped()).stderr(Stdio::piped()).spawn().expect("it was built");
    child.stdin.take().expect("it is piped").write_all(file.as_ref()).expect("it reads");
    let output = child.wait_with_output().expect("it ends");
    (output.status.code(), String::from_utf8_lossy(&[output.stdout, output.stderr].concat()).into())
}

#[test]
fn the_exit_code_tells_the_verdict() {
    for (trace, code) in [
        (include_str!("../../traces/clean.jsonl"), 0),
        (include_str!("../../traces/double-vote.jsonl"), 1),
        (include_str!("../../traces/stall.jsonl"), 1),
        (&jsonl("leader s=0 term=1; test ok=false"), 1),
        (&jsonl("say text=hello"), 2),
        (&jsonl("say; leader s=me"), 65),
    ] {
        let (found, output) = check(trace, &[]);
        assert_eq!(found, Some(code), "{output}");
    }
}

#[test]
fn a_trace_saved_as_one_list_is_told_to_use_lines() {
    for list in ["[{\"e\":\"say\"}]", "[\n {\n  \"e\": \"say\"\n }\n]"] {
        let (code, words) = check(list, &[]);
        assert!(code == Some(65) && words.contains("one whole object on each line"), "{words}");
    }
}

#[test]
fn a_violation_has_its_line_and_its_time() {
    let trace = jsonl(r#"run test="A\u001b[2J"; leader s=0 term=1 t=5; leader s=1 term=1 t=8"#);
    let (_, words) = check(&trace, &[]);
    assert!(words.contains("[election-safety]: S1 became leader of term 1"), "{words}");
    assert!(words.contains("at 0.008 s, line 3 of the trace"), "{words}");
    assert!(!words.contains('\u{1b}'));
    let object: serde_json::Value =
        serde_json::from_str(&check(&trace, &["--json"]).1).expect("it is JSON");
    assert_eq!(object["verdict"], "broken");
    assert_eq!(object["runs"][0]["violations"][0]["proof"], serde_json::json!([2, 3]));
}
