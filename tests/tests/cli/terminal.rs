//! The text of a file neither steers the terminal nor poses as a line of the output, whichever
//! subcommand reads it.

use serde_json::{Value, json};
use std::fs;
use std::path::Path;
use std::process::Command;

/// It erases the line, begins another, and has one character of each kind that a terminal obeys.
const HOSTILE: &str = "\r\u{1b}[2K\nFORGED\u{7}\u{7f}\u{9b}8m\u{202e}\u{2066}\u{2028}";

/// Writes the files and runs the command beside them. Returns all that it prints.
fn printed(case: &str, files: &[(&str, &[u8])], arguments: &[&str]) -> String {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("terminal").join(case);
    fs::create_dir_all(&folder).expect("it can be made");
    for (name, content) in files {
        fs::write(folder.join(name), content).expect("it can be written");
    }
    let mut command = Command::new(env!("CARGO_BIN_EXE_kvraft-lab"));
    let output = command.args(arguments).current_dir(folder).output().expect("it was built");
    String::from_utf8([output.stdout, output.stderr].concat()).expect("it prints UTF-8")
}

fn assert_harmless(text: &str, arguments: &[&str]) {
    let is_obeyed = |c: char| c != '\n' && HOSTILE.contains(c) && !c.is_ascii_graphic();
    assert!(!text.contains(is_obeyed), "{arguments:?}: {text:?}");
    assert!(!text.contains("\nFORGED"), "{arguments:?}: {text:?}");
}

/// Runs each command on the file `f`. Each must quote the hostile text, harmlessly.
fn assert_quoted(case: &str, content: &[u8], commands: &[&[&str]]) {
    for arguments in commands {
        let text = printed(case, &[("f", content), ("idle.json", br#"{"format":1}"#)], arguments);
        assert!(text.contains("FORGED"), "{arguments:?}: {text:?}");
        assert_harmless(&text, arguments);
    }
}

fn lines(values: &[Value]) -> Vec<u8> {
    values.iter().flat_map(|value| format!("{value}\n").into_bytes()).collect()
}

#[test]
fn an_error_in_a_scenario_is_harmless() {
    let commands: [&[&str]; 8] = [
        &["run", "f"],
        &["replay", "f"],
        &["shrink", "f"],
        &["trace", "f", "--format", "etcd"],
        &["exhaust", "--setup", "f"],
        &["check", "--challenge", "first-write", "f"],
        &["check", "--challenge", "first-write", "f", "--json"],
        &["check", "--challenge", "f", "idle.json"],
    ];
    assert_quoted("scenario", &lines(&[json!({ "format": 1, HOSTILE: 1 })]), &commands);
}

#[test]
fn the_values_of_a_run_are_harmless() {
    let put = format!("put x \"{}\"", HOSTILE.escape_unicode());
    let scenario = json!({ "format": 1, "until": 3000, "steps": [{ "at": 1000, "do": put }] });
    let commands: [&[&str]; 3] = [
        &["run", "f", "--trace"],
        &["run", "f", "--trace", "--json"],
        &["trace", "f", "--format", "shiviz"],
    ];
    assert_quoted("values", &lines(&[scenario]), &commands);
}

#[test]
fn the_goal_of_a_challenge_is_harmless() {
    let goal = json!({ "that": { "store": "x", "value": "1" }, "say": { "en": HOSTILE } });
    let challenge = json!({
        "format": 1, "id": "x", "title": { "en": "x" }, "caption": { "en": "x" }, "level": 1,
        "allow": ["put"], "goals": [goal],
        "start": { "format": 1, "until": 100 },
    });
    assert_quoted("goal", &lines(&[challenge]), &[&["check", "--challenge", "f", "idle.json"]]);
}

#[test]
fn histories_and_traces_are_harmless() {
    let read = json!({
        "client": 1, "call": 0, "return": 1, "op": "get", "key": HOSTILE,
        "answer": { "value": HOSTILE },
    });
    let mut unknown = read.clone();
    unknown[HOSTILE] = 1.into();
    let drawn = json!({ "ClientId": 0, "Start": 0, "End": 1, "Description": HOSTILE });
    let page = format!("<html>\nconst data = {}\n", json!([{ "History": [drawn] }]));
    let trace = [
        json!({ "e": "run", "version": 1, "test": HOSTILE, "servers": 3 }),
        json!({ "e": "test", "ok": false, "text": HOSTILE }),
    ];
    for content in [lines(&[read]), lines(&[unknown]), page.into_bytes(), lines(&trace)] {
        assert_quoted("check", &content, &[&["check", "f"], &["check", "f", "--json"]]);
    }
}

#[test]
fn results_are_harmless_and_json_keeps_their_text() {
    let finding =
        json!({ "seed": 0, "kind": HOSTILE, "at": 1, "sentence": HOSTILE, "bug": HOSTILE });
    let results = lines(&[json!({
        "ranges": [[0, 1]], "of": null, "virtualMs": 1, "events": 1, "realMs": 1, "digest": "0",
        "findings": [finding],
    })]);
    assert_quoted("results", &results, &[&["merge", "f"], &["merge", "f", "--json"]]);
    let merged: Value =
        serde_json::from_str(&printed("results", &[], &["merge", "f", "--json"])).expect("JSON");
    assert_eq!(merged["findings"][0]["sentence"], HOSTILE);
}

#[test]
fn the_names_in_a_module_are_harmless() {
    // A module that exports two things of one name, which the interpreter's error quotes.
    let length = |bytes: &[u8]| u8::try_from(bytes.len()).expect("it is short");
    let export = [&[length(HOSTILE.as_bytes())], HOSTILE.as_bytes(), &[2, 0]].concat();
    let exports = [&[2], &export[..], &export].concat();
    let module = [&b"\0asm\x01\0\0\0\x05\x03\x01\0\x01\x07"[..], &[length(&exports)], &exports];
    for arguments in [["test", "a.wasm"], ["hunt", "a.wasm"]] {
        let text = printed("module", &[("a.wasm", &module.concat())], &arguments);
        assert!(text.contains("FORGED"), "{text:?}");
        assert_harmless(&text, &arguments);
    }
}

#[cfg(unix)]
#[test]
fn the_name_of_a_file_is_harmless() {
    let history = br#"{"client":1,"call":0,"op":"get","key":"x"}"#;
    let commands: [&[&str]; 7] = [
        &["check"],
        &["check", "--challenge", "first-write"],
        &["run"],
        &["merge"],
        &["test"],
        &["replay"],
        &["gallery"],
    ];
    for command in commands {
        let arguments = [command, &[HOSTILE]].concat();
        let text = printed("name", &[(HOSTILE, history)], &arguments);
        assert!(text.contains("FORGED"), "{text:?}");
        assert_harmless(&text, &arguments);
    }
    // A shell's `*` may bring a name that looks like an option.
    let option = format!("--{HOSTILE}");
    assert_harmless(&printed("name", &[], &["check", &option]), &[&option]);
}
