//! `kvraft-lab hunt` on nodes. `verbs.rs` replays its findings.

use crate::command::{LAB, empty, node};
use serde_json::Value;
use std::fs;

fn objects(printed: &str) -> Vec<Value> {
    printed.lines().map(|line| serde_json::from_str(line).expect("it is JSON")).collect()
}

#[test]
fn a_finding_is_told_with_its_decisions() {
    let program = [LAB, "node", "--serve", "--bug", "vote-twice"];
    let (code, printed) =
        node(&empty("hunt"), "hunt --faults network --seeds 0..12 --wait 600", &program);
    let told = ["The course's network can produce", "  1.  ", "in term", "kvraft-lab replay"];
    assert!(code == 1 && told.iter().all(|text| printed.contains(text)), "{printed}");
}

#[test]
fn without_a_finding_the_hunt_tells_what_it_has_reached() {
    let options = "hunt --seeds 0..5 --faults partition,pause --wait 600";
    let (code, printed) = node(&empty("clean"), options, &[LAB, "node", "--serve"]);
    let told = ["do not apply: pause.", "5 runs in", "  a change of leader", "never  a restart"];
    assert!(code == 0 && told.iter().all(|text| printed.contains(text)), "{printed}");
}

#[cfg(unix)]
#[test]
fn a_node_that_ends_hangs_or_floods_ends_its_run_and_not_the_hunt() {
    let first = r#"read line; echo '{"line":1,"timer":1}'"#;
    for (script, kind) in [
        ("echo oh >&2; exit 3".to_owned(), "exit"),
        ("exec cat /dev/zero".to_owned(), "endless-output"),
        // The shell's child keeps the pipes when the shell is killed, until its input ends.
        (format!("{first}; cat 3>&1 >/dev/null; true"), "endless-loop"),
    ] {
        let options = "hunt --seeds 0..2 --jobs 1 --tries 0 --wait 1 --among-ours --json";
        let (code, printed) = node(&empty("guards"), options, &["sh", "-c", &script]);
        let [finding, summary] = &objects(&printed)[..] else { panic!("{printed}") };
        assert_eq!((code, &finding["kind"], &finding["hits"]), (1, &kind.into(), &2.into()));
        assert_eq!((&summary["repeats"], &summary["runs"]), (&true.into(), &2.into()));
    }
}

#[cfg(unix)]
#[test]
fn findings_of_one_kind_have_a_trace_each() {
    // Each output names another source line.
    let script = format!(
        r#""{LAB}" node --serve --bug unsorted-quorum | sed -u 's/"line":\([0-9]*\)/&,"at":"raft.py:\1"/'"#
    );
    let (folder, options) = (empty("one-kind"), "hunt --seeds 6..15 --tries 0 --wait 600 --json");
    let (_, printed) = node(&folder, options, &["sh", "-c", &script]);
    let mut findings = objects(&printed);
    findings.pop();
    assert!(findings.len() > 2, "{printed}");
    for finding in findings {
        let file = folder.join(finding["trace"].as_str().expect("it is named"));
        let trace = fs::read_to_string(file).expect("it was kept");
        let header = &objects(trace.lines().next().unwrap_or_default())[0];
        assert_eq!(header["seed"], finding["seed"]);
    }
}

#[test]
fn wrong_arguments_of_a_hunt_are_explained() {
    for (options, expected_code, expected) in [
        ("hunt --faults los", 64, "expected one of: loss"),
        ("hunt --for soon", 64, "such as 500ms, 90s"),
        ("hunt --test 3A", 64, "--test"),
        ("hunt --faults -crash", 2, "./missing cannot be started"),
    ] {
        let (code, printed) = node(&empty("arguments"), options, &["./missing"]);
        assert!(code == expected_code && printed.contains(expected), "{options}: {printed}");
    }
}
