//! An output that cannot be written is an error. A closed pipe is none.

use std::fs::File;
use std::io::{self, Read};
use std::process::{Command, Stdio};

const LINES: [&[&str]; 14] = [
    &["--help"],
    &["--version"],
    &["run", "figure-8"],
    &["run", "figure-8", "--json"],
    &["gallery", "figure-8"],
    &["logs", "S1: 1; S2: 1 2"],
    &["trace", "figure-8", "--format", "etcd"],
    &["explore", "--seeds", "v4:1"],
    &["schema"],
    &["explain", "voted-twice"],
    &["node", "--starter", "python"],
    &["tap"],
    &["completions", "bash"],
    &["client", "help"],
];

fn ending(words: &[&str], output: impl Into<Stdio>) -> (Option<i32>, String) {
    let mut command = Command::new(env!("CARGO_BIN_EXE_kvraft-lab"));
    let ended = command.args(words).stdout(output).output().expect("it was built");
    (ended.status.code(), String::from_utf8_lossy(&ended.stderr).into())
}

#[test]
fn a_full_disk_is_reported_once() {
    for words in LINES {
        let (code, aside) = ending(words, File::create("/dev/full").expect("Linux has it"));
        assert_eq!((code, aside.lines().count()), (Some(65), 1), "{words:?}: {aside}");
        assert!(aside.starts_with("error: The output cannot be written: "), "{aside}");
    }
}

#[test]
fn a_closed_pipe_is_ignored() {
    for words in LINES {
        let (_, unread) = io::pipe().expect("there is room for one");
        assert_eq!(ending(words, unread), (Some(0), String::new()), "{words:?}");
    }
}

#[test]
fn a_closed_pipe_is_ignored_where_it_is_named_as_a_file() {
    let words = ["trace", "figure-8", "--format", "etcd", "--out", "/dev/stdout"];
    let mut command = Command::new(env!("CARGO_BIN_EXE_kvraft-lab"));
    let mut child = command.args(words).stdout(Stdio::piped()).spawn().expect("it was built");
    // A pipe is opened by its name only while it has a reader, so one byte is read first.
    child.stdout.take().expect("it is piped").read_exact(&mut [0]).expect("the trace begins");
    assert_eq!(child.wait().expect("it ends").code(), Some(0));
}
