//! `kvraft-lab hunt`, `test` and `replay` on a node. `tests/tap` compares them with a Go folder.

use crate::command::{LAB, empty, folder};
use serde_json::Value;
use std::fs;
use std::path::Path;
use std::process::Command;

const GUILTY: [&str; 5] = [LAB, "node", "--serve", "--bug", "vote-twice"];

fn lab(folder: &Path, words: &str, program: &[&str]) -> (i32, String) {
    let mut command = Command::new(LAB);
    command.current_dir(folder).args(words.split(' ')).env_remove("KVRAFT_SECRET");
    if !program.is_empty() {
        command.args(["--wait", "600", "--"]).args(program);
    }
    let output = command.output().expect("it was built");
    let printed = String::from_utf8_lossy(&[output.stdout, output.stderr].concat()).into_owned();
    (output.status.code().expect("it ends by itself"), printed)
}

#[test]
fn the_trace_of_any_failure_replays_it_to_the_byte_until_it_is_fixed() {
    for words in [
        "hunt --seeds 12",
        "hunt --seeds 201..230 --faults all,duplicate,-loss --tries 0",
        "test --test ManyElections --seeds 100",
        "test --test ManyElections --seeds 100 --shrink",
    ] {
        let folder = empty("replay");
        let (code, printed) = lab(&folder, &format!("{words} --json"), &GUILTY);
        let first = printed.lines().next().and_then(|it| serde_json::from_str::<Value>(it).ok());
        let first = first.unwrap_or_default();
        assert!(code == 1 && first["type"] == "finding", "{printed}");
        let trace = first["trace"].as_str().expect("it is named");
        let (code, printed) = lab(&folder, &format!("replay {trace}"), &GUILTY);
        let [before, now] = [trace, "kvraft-hunt/replay.jsonl"]
            .map(|it| fs::read_to_string(folder.join(it)).expect("it is there"));
        // A run that was not shrunk loses its faults after the finding.
        let lines = if words.contains("--tries 0") { 20 } else { usize::MAX };
        assert!(
            code == 1 && before.lines().take(lines).eq(now.lines().take(lines)),
            "{words}: {printed}"
        );
        assert_eq!(lab(&folder, &format!("replay {trace}"), &GUILTY[..3]).0, 0, "{words}");
        let (code, printed) = lab(&folder, &format!("replay {trace}"), &[]);
        assert!(code == 64 && printed.contains("-- python3"), "{printed}");
    }
}

#[test]
fn a_scenario_that_fails_is_replayed_from_its_link() {
    let folder = empty("scenario");
    let (code, printed) = lab(&folder, "test --scenario split-vote --json", &GUILTY);
    let first: Value =
        serde_json::from_str(printed.lines().next().unwrap_or_default()).expect("it is JSON");
    let link =
        first["again"].as_str().and_then(|again| again.split(' ').nth(2)).unwrap_or_default();
    let (again, _) = lab(&folder, &format!("replay {}", link.trim_matches('\'')), &GUILTY);
    assert_eq!((code, again), (1, 1), "{printed}");
}

#[cfg(unix)]
#[test]
fn a_node_that_is_silent_or_too_slow_gets_no_verdict() {
    let silent = r#"while read -r line; do echo "${line%%,*}}"; done"#;
    let (code, printed) = lab(&empty("silent"), "hunt", &["sh", "-c", silent]);
    assert!(code == 2 && printed.contains("elections are not written yet"), "{printed}");
    assert!(printed.contains("Left out: elections"), "{printed}");
    // Only the three processes of the survey are fast.
    let slow = format!(
        r#"echo >> starts; [ $(wc -l < starts) -le 3 ] && exec "{LAB}" node --serve
        while read -r line; do sleep 0.2; printf '%s\n' "$line"; done | "{LAB}" node --serve"#
    );
    let (code, printed) = lab(&empty("slow"), "hunt --for 1s --jobs 1", &["sh", "-c", &slow]);
    assert!(code == 2 && printed.contains("No verdict after 0 runs"), "{printed}");
}

#[test]
fn the_earlier_name_of_the_secret_is_refused_unless_the_present_one_is_set() {
    let hunt = |variables: &[&str]| {
        let mut command = Command::new(LAB);
        command
            .current_dir(empty("secret"))
            .envs(variables.iter().map(|name| (name, "of the class")));
        command.args(["hunt", "--seeds", "0..1", "--wait", "600", "--"]).args(&GUILTY[..3]);
        command.output().expect("it was built")
    };
    let refused = hunt(&["KVRAFT_SECRET"]);
    assert!(String::from_utf8_lossy(&refused.stderr).contains("Rename it to KVRAFT_SEED_SECRET"));
    assert!(
        !refused.status.success()
            && hunt(&["KVRAFT_SECRET", "KVRAFT_SEED_SECRET"]).status.success()
    );
}

#[test]
fn a_wrong_target_or_file_is_explained() {
    let folder = empty("targets");
    fs::write(folder.join("findings.json"), r#"{"version":1,"findings":[{"number":1}]}"#)
        .expect("it can be written");
    for (name, text) in [
        ("damaged", "{\"e\":\"run\"}\n{\"e\":\"crash\",\"s\":[]}\n"),
        (
            "unseeded",
            "{\"e\":\"run\",\"test\":\"Hunt\",\"messages\":\"all\",\"nodes\":true}\n{\"e\":\"crash\",\"s\":0}\n",
        ),
    ] {
        fs::write(folder.join(name), text).expect("it can be written");
    }
    for (words, expected_code, expected) in [
        ("replay damaged -- ./missing", 64, "ine 2"),
        ("replay unseeded -- ./missing", 64, "with its seed"),
        ("hunt raft.py", 64, "goes after `--`"),
        ("hunt --among-ours", 64, "--among-ours does not apply"),
        ("hunt --require logs", 64, "persistence"),
        ("hunt --json -- ./missing", 2, r#""verdict":"none""#),
        ("hunt --out . -- ./missing", 2, "`kind` of finding 1"),
        ("test --test 9Z -- ./missing", 64, "expected raft, kv"),
        ("test --real-time -- ./missing", 64, "--real-time does not apply"),
        ("test missing.wasm", 2, "missing.wasm"),
        ("replay 1-gap.jsonl -- ./missing", 64, "does not exist"),
        ("replay 1 -- ./missing", 64, "names no run"),
    ] {
        let (code, printed) = lab(&folder, words, &[]);
        assert!(code == expected_code && printed.contains(expected), "{words}: {printed}");
    }
}

#[test]
fn the_help_has_the_verbs() {
    let printed = |words| lab(&folder("help"), words, &[]).1;
    assert!(
        printed("--help").contains("Your Raft:\n  hunt ") && !printed("--help").contains("wasm")
    );
    assert!(
        printed("node --help").contains("--starter") && !printed("node --help").contains("--hunt")
    );
    for words in ["completions bash", "completions zsh", "completions fish"] {
        assert!(printed(words).contains("require") && !printed(words).contains("\\u00"), "{words}");
    }
}
