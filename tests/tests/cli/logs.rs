//! `kvraft-lab logs`, and what `run` says about logs that cannot arise.

use serde_json::{Value, json};
use std::io::Write;
use std::process::{Command, Stdio};

const FIGURE_8: &str = "1 2 4; 1 2; 1 2; 1; 1 3";
const IMPOSSIBLE: &str = "S1: 1 1 1; S2: 1 1 2 2 2; S3: 1 1 3";

/// The exit code, and all that the command has printed.
fn ask(arguments: &[&str], input: &str) -> (i32, String) {
    let mut command = Command::new(env!("CARGO_BIN_EXE_kvraft-lab"));
    command.args(arguments).stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
    let mut child = command.spawn().expect("it starts");
    child.stdin.take().expect("it is piped").write_all(input.as_bytes()).expect("it reads");
    let output = child.wait_with_output().expect("it ends");
    (
        output.status.code().expect("it exits"),
        String::from_utf8_lossy(&[output.stdout, output.stderr].concat()).into_owned(),
    )
}

#[test]
fn the_exit_code_is_the_verdict() {
    let (code, text) = ask(&["logs", IMPOSSIBLE], "");
    assert!(
        code == 1
            && text.starts_with(
                "These logs cannot arise in a cluster of 3 servers. Nobody can win term 3."
            ),
        "{text}"
    );
    let (code, text) = ask(&["logs", "-", "--json"], "S1: 5 6 7\r\nS2: 5 8\r\nS3: 5 8\r\n");
    let answer: Value = serde_json::from_str(&text).expect("it is JSON");
    assert_eq!(
        (code, &answer["verdict"], &answer["electable"]),
        (0, &json!("yes"), &json!([2, 3]))
    );
    assert_eq!(
        answer["entries"][2],
        json!({ "first": 2, "last": 2, "term": 8, "servers": [2, 3], "fate": "safe" })
    );
    for unreadable in ["S1: 1 banana", "missing.txt"] {
        assert_eq!(ask(&["logs", unreadable], "").0, 65, "{unreadable}");
    }
}

#[test]
fn the_answers_keep_the_names_of_the_question() {
    let (_, text) = ask(&["logs", "S0: 1 2; S1: 1 3; S2: 1"], "");
    assert!(text.contains("S0, S1 can be elected."), "{text}");
}

#[test]
fn a_read_that_asks_gets_its_possible_replies() {
    let (_, text) = ask(&["check", "-"], "C1: |-Wx1-| |-Wx2-|   |-Wx3-|\nC2:           |-Rx?-|\n");
    let replies = text.split("Rx? by C2 can return ").nth(1).unwrap_or_default();
    assert!(replies.contains('1') && replies.contains('2') && !replies.contains('3'), "{text}");
}

#[test]
fn an_answer_about_logs_states_its_premises() {
    let logs = "Question 3\nS1: 1 1 2\nS2: 1 1\nS3: 1 (crashed)\n";
    let (_, text) = ask(&["logs", "-"], logs);
    for line in [
        "Down: S3.",
        "not used in line 1: \"Question 3\"",
        "\nS1 can be elected.\n  S1 can get the votes of S1, S2\n",
    ] {
        assert!(text.contains(line), "{text}");
    }
    let answer: Value = serde_json::from_str(&ask(&["logs", "-", "--json"], logs).1).expect("JSON");
    assert_eq!((&answer["electable"], &answer["premises"]["down"]), (&json!([1]), &json!([3])));
    let (code, text) = ask(&["logs", "S1: 2 3 3; S2: 2 4 4"], "");
    assert!(code == 1 && text.contains("They can arise in a cluster of 3 servers."), "{text}");
    let (code, text) = ask(&["logs", "S1: 2 3 3; S2: 2 4 4; 3 servers"], "");
    assert!(code == 0 && text.contains("no log is given: S3."), "{text}");
}

#[test]
fn an_answer_about_a_history_states_its_premises() {
    let history = "x is initially 1\nC1: |-Rx0-| |-Wx2-| |-Rx?-|\n";
    let (_, text) = ask(&["check", "-"], history);
    assert!(
        text.contains("assumed: x begins as 0") && text.contains("not used in line 1"),
        "{text}"
    );
    let answer: Value =
        serde_json::from_str(&ask(&["check", "-", "--json"], history).1).expect("JSON");
    assert_eq!(
        answer["premises"]["firstValues"],
        json!([{ "key": "x", "value": "0", "stated": false }])
    );
    assert_eq!(
        answer["reads"],
        json!([{ "line": 2, "call": 21, "replies": [{ "value": "2" }], "cut": false }])
    );
}

#[test]
fn each_printed_scenario_passes() {
    for (flags, end) in [
        (&["--how"][..], "These are the given logs."),
        (&["--committed", "2:2"], "Entry 2 of term 2 is committed."),
        (&["--removed", "2:2"], "No log has entry 2 of term 2 now."),
    ] {
        let (_, file) = ask(&[&["logs", FIGURE_8], flags].concat(), "");
        let (code, text) = ask(&["run", "-"], &file);
        assert!(code == 0 && text.contains(end), "{text}");
    }
    let (code, text) = ask(&["logs", FIGURE_8, "--removed", "1:1"], "");
    assert!(code == 1 && text.contains("is safe, not open"), "{text}");
}

#[test]
fn a_run_names_a_start_that_cannot_arise() {
    for (logs, is_named) in [
        (IMPOSSIBLE, true),
        ("S1: 1 2 commit 2; S2: 1 2; S3: 1 2; S4: 1; S5: 1 3", true),
        (FIGURE_8, false),
    ] {
        let (_, text) =
            ask(&["run", "-"], &json!({ "format": 1, "logs": logs, "until": 0 }).to_string());
        assert_eq!(text.contains("cannot arise"), is_named, "{text}");
    }
}
