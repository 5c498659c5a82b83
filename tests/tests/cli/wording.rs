//! What the command says to a newcomer: its terms, its help, its tips, and the narration of `run`.

use serde_json::{Value, json};
use std::fs;
use std::path::Path;
use std::process::Command;

/// The exit code, and all that the command prints.
fn lab(line: &str) -> (i32, String) {
    let mut command = Command::new(env!("CARGO_BIN_EXE_kvraft-lab"));
    command.args(line.split(' ')).current_dir(env!("CARGO_TARGET_TMPDIR"));
    let output = command.output().expect("it was built");
    let printed = String::from_utf8([output.stdout, output.stderr].concat()).expect("it is UTF-8");
    (output.status.code().expect("it exits"), printed)
}

/// Writes a scenario, and runs it.
fn run(name: &str, scenario: &Value, flags: &str) -> (i32, String) {
    let path = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
    fs::write(path, scenario.to_string()).expect("it can be written");
    lab(&format!("run {name}{flags}"))
}

/// The help of the command and of each subcommand, with the hidden `wasm`.
fn all_help() -> Vec<String> {
    let top = lab("--help").1;
    let rows = top.lines().filter_map(|line| line.strip_prefix("  ")?.split(' ').next());
    let names = rows.filter(|name| name.starts_with(char::is_alphabetic));
    let mut all: Vec<_> = names.chain(["wasm"]).map(|it| lab(&format!("help {it}")).1).collect();
    assert!(all.len() > 20 && all.iter().all(|help| help.contains("Usage:")), "{all:?}");
    all.push(top);
    all
}

fn assert_has_no_earlier_term(text: &str) {
    let terms = "promise,judg,damage,broken,wrong step,module,laborator,processor,calm run";
    // The facts of a sentence keep their names, and JavaScript has promises.
    let words: String = text.split(['{', '}']).step_by(2).collect();
    let words = words.to_lowercase().replace("an object, not a promise", "");
    for term in terms.split(',') {
        assert!(!words.contains(term), "`{term}` in: {text}");
    }
}

#[test]
fn the_help_and_the_sentences_have_no_earlier_term() {
    for help in all_help() {
        assert_has_no_earlier_term(&help);
    }
    let catalogue = kvraft_debugger::catalogue();
    for sentence in catalogue["sentences"].as_array().expect("it is a list") {
        assert_has_no_earlier_term(sentence[1].as_str().expect("it follows its code"));
    }
}

#[test]
fn no_option_is_explained_by_one_word() {
    for help in all_help() {
        let explanations = help.lines().filter_map(|line| line.strip_prefix("          "));
        for text in explanations.filter(|text| text.starts_with(char::is_uppercase)) {
            assert!(text.contains(' '), "`{text}` in: {help}");
        }
    }
    assert!(lab("help exhaust").1.contains("The maximum number of crashes in a run"));
}

#[test]
fn run_prints_the_narration_and_no_expectation_that_is_met() {
    let (code, printed) = lab("run figure-8");
    assert!(code == 0 && printed.starts_with("Figure 8: "), "{printed}");
    assert!(printed.contains("\n  5717 ms  (b) S1 crashes"), "{printed}");
    assert!(printed.contains("\n\npassed: 23000 ms") && !printed.contains("expect"), "{printed}");
    assert!(printed.lines().all(|line| line.chars().count() <= 100), "{printed}");
    assert_eq!(lab("run figure-8 --expectations").1.matches("): met at ").count(), 10);
}

#[test]
fn run_prints_a_failed_expectation_and_counts_the_open_ones() {
    let scenario = json!({
        "format": 1,
        "steps": [
            { "at": 5, "say": { "zh-CN": "开始\u{1b}[2K" } },
            { "at": 9000, "say": { "en": "Too late." } },
        ],
        "expect": [
            { "by": 2000, "that": { "leader": "any" } },
            { "at": 1, "that": { "leader": "any" } },
            { "at": 9000, "that": { "leader": "any" } },
        ],
    });
    let (code, printed) = run("narrated.json", &scenario, " --until 3000");
    let expected = "     5 ms  开始\\u001b[2K\n\n\
        expectation 1 (at 1 ms): failed at 1 ms\n  {\"at\":1,\"that\":{\"leader\":\"any\"}}\n\
        expectations that are still open: 1; ";
    assert!(code == 1 && printed.starts_with(expected), "{printed}");
}

#[test]
fn a_tip_names_the_missing_flag_or_dashes() {
    for (line, tip) in [
        ("test 3B", "`--test 3B`"),
        ("test -run 3B", "`kvraft-lab test --test 3B`"),
        ("hunt . --run=3B", "`kvraft-lab test --test 3B`"),
        ("test -race -run 3B", "`--go-flag=-race`"),
        ("test -count 10", "`--seeds 10`"),
        ("hunt -seeds 10", "`--seeds`"),
        ("test --stage vote", "`-- PROGRAM`"),
        ("test . TestBackup", "`--test TestBackup`"),
        ("test 3B -- python3 raft.py", "`--test 3B`"),
        ("hunt python3 raft.py", "`-- python3 raft.py`"),
        ("test python3 -u raft.py --seeds 3", "`-- python3 -u raft.py`"),
        ("replay raft.jsonl node raft.mjs", "`-- node raft.mjs`"),
        ("hunt nowhere --sedes 3", "'--seeds'"),
    ] {
        let (code, printed) = lab(line);
        assert!(code == 64 && printed.contains(tip), "{line}: {printed}");
    }
    for line in ["hunt . more", "hunt raft.wasm more", "run figure-8 more"] {
        assert!(!lab(line).1.contains("A program"), "{line}");
    }
}

#[test]
fn lab_and_test_point_to_each_other() {
    let unwrapped = |line| lab(line).1.split_whitespace().collect::<Vec<_>>().join(" ");
    assert!(unwrapped("help lab").contains("`kvraft-lab test --test 3A`"));
    assert!(unwrapped("help test").contains("`kvraft-lab lab 3A`"));
    let (code, printed) = lab("lab 5C");
    assert!(code == 64 && printed.contains("`kvraft-lab test --test 3A`"), "{printed}");
}

#[test]
fn every_error_begins_alike() {
    for line in [
        "check nowhere",
        "run nowhere",
        "hunt nowhere",
        "hunt --x",
        "lab 5C",
        "serve --id 1 --config nowhere",
    ] {
        let printed = lab(line).1;
        assert!(
            printed.starts_with("error: ") && printed.matches("error: ").count() == 1,
            "{printed}"
        );
    }
}

#[test]
fn the_example_of_explore_uses_the_best_search() {
    assert!(lab("--help").1.contains("explore --seeds v5:"));
}

#[test]
fn replay_says_whose_raft_it_plays_and_names_the_finding() {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("kvraft-hunt/raft");
    fs::create_dir_all(&folder).expect("it can be made");
    let trace = include_str!("../../../www/public/sample-hunt.jsonl");
    fs::write(folder.join("71-conflict.jsonl"), trace).expect("it can be written");
    for (line, expected) in [("replay 71", 64), ("replay 71 .", 64), ("replay 71-gap.jsonl", 65)] {
        let (code, printed) = lab(line);
        assert!(printed.contains("replay kvraft-hunt/raft/71-conflict.jsonl"), "{printed}");
        assert!(code == expected && !printed.contains("gallery"), "{printed}");
    }
    let printed = lab("replay v5:7").1;
    assert!(printed.contains("not your code") && !printed.contains(['{', '[']), "{printed}");
    assert!(!printed.contains("kvraft-hunt"), "{printed}");
}

#[test]
fn a_plain_log_gets_the_next_command() {
    let log =
        "--- FAIL: TestBackup3B (9.00s)\n    config.go:5: one(7) failed to reach agreement\nFAIL\n";
    fs::write(Path::new(env!("CARGO_TARGET_TMPDIR")).join("plain.log"), log)
        .expect("it can be written");
    let (code, printed) = lab("check plain.log");
    assert!(code == 1 && printed.contains("kvraft-lab test --test '^TestBackup3B$'"), "{printed}");
    assert_eq!(printed.matches("could not be checked").count(), 1, "{printed}");
    assert!(lab("check plain.log --explain").1.matches("could not be checked").count() > 1);
}

#[test]
fn a_log_of_the_course_is_not_repeated_with_go_test() {
    let failure = "--- FAIL: TestOne3A (9.00s)\n    test.go:5: no leader\nFAIL\n";
    for (line, command) in [
        ("", "go test -run '^TestOne3A$'"),
        ("FAIL\t6.5840/raft1\t1s\n", "kvraft-lab test --test '^TestOne3A$' --real"),
        ("Test (3A): one (reliable network)...\n", "kvraft-lab test --test '^TestOne3A$' --real"),
    ] {
        let path = Path::new(env!("CARGO_TARGET_TMPDIR")).join("repeated.log");
        let log = if line.starts_with("FAIL") { [failure, line] } else { [line, failure] };
        fs::write(path, log.concat()).expect("it can be written");
        let printed = lab("check repeated.log").1;
        assert!(printed.contains(&format!("repeat: {command}")), "{printed}");
    }
}

#[test]
fn a_compile_error_under_make_is_a_failed_build() {
    let log = "go build -race -o main/raft1d main/raft1d.go\n# 6.5840/raft1\n\
        raft1/raft.go:88:2: undefined: foo\nmake: *** [Makefile:27: raft1-build] Error 1\n";
    fs::write(Path::new(env!("CARGO_TARGET_TMPDIR")).join("make.log"), log)
        .expect("it can be written");
    let (code, printed) = lab("check make.log");
    assert!(code == 1 && printed.contains("raft1/raft.go:88: undefined: foo"), "{printed}");
}

#[test]
fn explain_has_every_code_and_suggests_near_ones() {
    let (catalogue, list) = (kvraft_debugger::catalogue(), lab("explain").1);
    let rows = ["kinds", "advice"].iter().flat_map(|it| catalogue[it].as_array().expect("a list"));
    let codes = rows.map(|row| row["code"].as_str().expect("a code"));
    for code in codes.chain(kvraft_core::check::Property::ALL.iter().map(|it| it.id())) {
        assert!(list.contains(&format!("\n  {code} ")), "{code}");
        assert!(lab(&format!("explain {code}")).1.contains(&format!(" [{code}]: ")), "{code}");
    }
    for kind in catalogue["kinds"].as_array().expect("a list") {
        assert!(kind["looks"][0].is_string(), "{kind}");
    }
    for (code, exit, words) in [
        ("[durable-promises]", 0, "violation [vote-lost]: SERVER restarted"),
        ("voted-before-persist", 0, "rule: `currentTerm`"),
        ("two-leaders", 0, "visible failure: no"),
        ("storm", 0, "visible failure: unknown"),
        ("left-behind", 0, "help: Look where the leader handles a response"),
        ("tap-left-empty", 0, "for example: After 30 s without faults, the service of SERVER has"),
        ("election-safety", 0, "help: Look where a candidate counts"),
        ("stall-lock", 0, "help: Look for a send"),
        ("try-split-votes", 0, "what to try: Draw"),
        ("TestBackup3B", 0, "A test has failed"),
        ("vote-twice", 64, "Did you mean `voted-twice`"),
    ] {
        let (status, printed) = lab(&format!("explain {code}"));
        assert!(status == exit && printed.contains(words), "{printed}");
    }
    let trace = include_str!("../../../www/public/sample-hunt.jsonl");
    fs::write(Path::new(env!("CARGO_TARGET_TMPDIR")).join("explained.jsonl"), trace)
        .expect("it can be written");
    assert_eq!(lab("check explained.jsonl").1.matches("kvraft-lab explain").count(), 1);
}
