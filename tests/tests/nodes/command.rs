//! `kvraft-lab test` on nodes, as processes and modules.

use kvraft_core::node::Witnesses;
use serde_json::Value;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

pub const LAB: &str = env!("CARGO_BIN_EXE_kvraft-lab");

pub fn folder(name: &str) -> PathBuf {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("nodes").join(name);
    fs::create_dir_all(&folder).expect("it can be made");
    folder
}

pub fn empty(name: &str) -> PathBuf {
    fs::remove_dir_all(folder(name)).expect("it is there");
    folder(name)
}

/// The exit code, and all that was printed.
pub fn lab(folder: &Path, arguments: &[&str]) -> (i32, String) {
    let output =
        Command::new(LAB).args(arguments).current_dir(folder).output().expect("it was built");
    let printed = String::from_utf8_lossy(&[output.stdout, output.stderr].concat()).into_owned();
    (output.status.code().expect("it ends by itself"), printed)
}

/// `words` begin with the verb.
pub fn node(folder: &Path, words: &str, program: &[&str]) -> (i32, String) {
    let words: Vec<_> = words.split_whitespace().collect();
    let separator: &[&str] = if program.is_empty() { &[] } else { &["--"] };
    lab(folder, &[&words[..], separator, program].concat())
}

#[test]
fn processes_make_the_same_run_as_objects() {
    let (folder, expected) =
        (folder("same"), crate::run("Persist13C", 4, &mut Witnesses::default()));
    for company in ["", "--among-ours"] {
        let options = format!("test --test Persist13C --seeds 3..5 --wait 600 {company}");
        let (code, printed) = node(&folder, &options, &[LAB, "node", "--serve"]);
        assert!(code == 0 && printed.contains("2 passed, 0 failed"), "{printed}");
        assert_eq!(
            fs::read_to_string(folder.join("raft.jsonl")).expect("it was kept"),
            expected.trace
        );
    }
}

#[test]
fn the_search_stops_at_a_violation_in_a_test_that_passes() {
    let options = "test --test ManyElections --seeds 0..100 --wait 600 --json";
    let (code, printed) =
        node(&folder("guilty"), options, &[LAB, "node", "--serve", "--bug", "vote-twice"]);
    let first: Value =
        serde_json::from_str(printed.lines().next().unwrap_or_default()).expect("it is JSON");
    assert_eq!((code, &first["type"]), (1, &"finding".into()));
    assert!(first["text"].as_str().is_some_and(|text| text.contains("voted for")), "{first}");
}

#[test]
fn our_node_takes_the_last_bug_of_the_catalogue() {
    let program = [LAB, "node", "--serve", "--bug", "keep-old-vote"];
    let (code, printed) =
        node(&folder("last"), "test --test ReElection --wait 600 --json", &program);
    assert!(code == 1 && printed.contains("no-leader"), "{printed}");
}

#[cfg(unix)]
#[test]
fn a_process_that_ends_babbles_or_floods_is_named() {
    for (script, expected) in [
        (
            r"printf 'oh\033no' >&2; exit 3",
            ["S0 has ended: exit status: 3.", "S0's stderr:\n  oh\\u001bno"],
        ),
        ("echo starting", ["S0 printed a line that is no JSON object", "< starting"]),
        ("exec cat /dev/zero", ["S0 printed a line of more than", "kvraft-lab replay raft.jsonl"]),
        (r#"exec yes '{"line":1}'"#, ["S1 did not repeat", r#"> {"line":2,"#]),
        ("yes | head -c 9000000 >&2; echo last >&2", ["S0 has ended", "y\n  last"]),
        (
            r#"echo "{\"line\":1,\"say\":\"$$\"}""#,
            ["S1", "A second run with this seed was different"],
        ),
    ] {
        let (code, printed) = node(&folder("bad"), "test --wait 600", &["sh", "-c", script]);
        assert!(code == 1 && printed.len() < 8000, "{printed}");
        assert!(expected.iter().all(|text| printed.contains(text)), "{printed}");
    }
}

#[cfg(unix)]
#[test]
fn a_process_that_waits_is_named() {
    let script = r#"echo '{"line":1,"timer":1}'; exec sleep 600"#;
    let (code, printed) =
        node(&folder("waits"), "test --wait 1 --among-ours", &["sh", "-c", script]);
    assert!(code == 1 && printed.contains("S0 printed no line within"), "{printed}");
}

#[test]
fn a_module_that_is_silent_or_crashes_is_named() {
    // A module that exports `step`, a function of one instruction: `nop`, or `unreachable`.
    let head = b"\0asm\x01\0\0\0\x01\x04\x01\x60\0\0\x03\x02\x01\0\x07\x08\x01\x04step\0\0\x0a\x05\x01\x03\0";
    let folder = folder("modules");
    for (instruction, expected) in [(1, "S0 gave no output"), (0, "S0 has ended")] {
        fs::write(folder.join("a.wasm"), [&head[..], &[instruction, 0x0b]].concat())
            .expect("it can be written");
        let (code, printed) = node(&folder, "test a.wasm", &[]);
        assert!(code == 1 && printed.contains(expected), "{printed}");
    }
}

#[test]
fn wrong_arguments_are_explained() {
    for (options, expected_code, expected) in [
        ("node", 64, "--starter"),
        ("node --starter cobol", 64, "python"),
        ("test --bug vote-twice -- ./raft", 64, "--bug"),
        ("test -- ./missing", 2, "./missing cannot be started"),
    ] {
        let (code, printed) = node(&folder("arguments"), options, &[]);
        assert!(code == expected_code && printed.contains(expected), "{options}: {printed}");
    }
}

#[test]
fn a_skipped_judge_does_not_stop_the_search() {
    let (folder, node_with_bug) = (folder("skip"), [LAB, "node", "--serve", "--bug", "vote-twice"]);
    let options = "test --test ManyElections --wait 600 --seeds 0..1";
    assert_eq!(node(&folder, options, &node_with_bug).0, 1);
    let skip = "--skip-checker one-vote,election-safety";
    let (code, printed) = node(&folder, &format!("{options} {skip}"), &node_with_bug);
    assert!(code == 0 && printed.contains("1 passed"), "{printed}");
}

#[cfg(unix)]
#[test]
fn the_notes_of_runs_that_pass_are_told_and_a_trace_shows_them() {
    // Our node, except that it shows the commit index 0 in place of 2.
    let script = format!(
        r#""{LAB}" node --serve | while IFS= read -r line; do case $line in
        *'"commit":2,'*) printf '%s\n' "${{line%%'"commit":2,'*}}"'"commit":0,'"${{line#*'"commit":2,'}}";;
        *) printf '%s\n' "$line";; esac; done"#
    );
    let (folder, program) = (folder("notes"), ["sh", "-c", &script]);
    let options = "test --test BasicAgree,InitialElection --seeds 3..5 --wait 600";
    let (code, printed) = node(&folder, options, &program);
    assert!(code == 0 && printed.contains("in 2 runs, first in BasicAgree3B, seed 3"), "{printed}");
    assert_eq!(printed.matches("[commit-went-back]: S1 lowered its commit index").count(), 1);
    let kept = fs::read_to_string(folder.join("raft.jsonl")).expect("it was kept");
    assert!(kept.lines().next().is_some_and(|run| run.contains("BasicAgree3B")));
}
