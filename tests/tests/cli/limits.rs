//! The limits on the size of an input, which apply while it is read, and on the memory of a run.

use std::io::Write;
use std::process::{Command, Stdio};

#[test]
fn an_input_without_end_is_refused_at_its_limit() {
    let commands: [(&[&str], usize); 8] = [
        (&["run", "-"], 16),
        (&["shrink", "-"], 16),
        (&["trace", "-", "--format", "etcd"], 16),
        (&["exhaust", "--setup", "-"], 16),
        (&["check", "--challenge", "first-write", "-"], 16),
        (&["check", "--challenge", "-", "figure-8"], 16),
        (&["node", "--serve"], 64),
        (&["merge", "-"], 256),
    ];
    let mebibyte = vec![b' '; 1 << 20];
    for (arguments, limit) in commands {
        let mut command = Command::new(env!("CARGO_BIN_EXE_kvraft-lab"));
        command.args(arguments).stdin(Stdio::piped()).stderr(Stdio::piped());
        let mut child = command.spawn().expect("it was built");
        let mut input = child.stdin.take().expect("it is piped");
        let taken = (0..2 * limit).take_while(|_| input.write_all(&mebibyte).is_ok()).count();
        drop(input);
        let output = child.wait_with_output().expect("it ends");
        let words = String::from_utf8_lossy(&output.stderr);
        assert!(taken <= limit + 1, "{arguments:?} read {taken} MiB");
        assert!(words.contains(&format!("than {limit} MiB")), "{arguments:?}: {words}");
        assert_eq!(output.status.code(), Some(65), "{arguments:?}");
    }
}

#[test]
fn a_run_stops_at_its_limit_of_memory_without_a_verdict() {
    let scenario = r#"{"format":1,"until":8640000000,"steps":[{"at":600,"do":"all work 0 0"}]}"#;
    let mut command = Command::new(env!("CARGO_BIN_EXE_kvraft-lab"));
    command.args(["run", "-", "--memory", "8"]).stdin(Stdio::piped()).stdout(Stdio::piped());
    let mut child = command.spawn().expect("it was built");
    child.stdin.take().expect("it is piped").write_all(scenario.as_bytes()).expect("it reads");
    let output = child.wait_with_output().expect("it ends");
    let words = String::from_utf8_lossy(&output.stdout);
    assert!(words.contains("more than 8 MiB of memory") && words.contains("UNKNOWN: "), "{words}");
    assert_eq!(output.status.code(), Some(2));
}
