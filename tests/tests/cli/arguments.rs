//! Arguments as people type them: times with a unit, a dash, old seeds, and a verb of the client.

use std::fs;
use std::path::Path;
use std::process::Command;

/// The exit code, the output and the standard error.
fn lab(line: &str) -> (i32, String, String) {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("arguments");
    fs::create_dir_all(&folder).expect("it can be made");
    let mut command = Command::new(env!("CARGO_BIN_EXE_kvraft-lab"));
    let ended = command.args(line.split(' ')).current_dir(folder).output().expect("it was built");
    let [output, aside] =
        [ended.stdout, ended.stderr].map(|it| String::from_utf8_lossy(&it).into());
    (ended.status.code().expect("it ends by itself"), output, aside)
}

#[test]
fn each_flag_for_a_time_takes_a_unit() {
    for line in ["run v5:1", "trace v5:1 --format etcd"] {
        assert_eq!(lab(&format!("{line} --until 1.5s")), lab(&format!("{line} --until 1500")));
    }
    for line in [
        "explore --for TIME --seeds v5:1",
        "exhaust --seconds TIME --states 1",
        "run figure-8 --until TIME",
        "test --wait TIME --list -- true",
        "client --timeout TIME help",
    ] {
        for time in ["500ms", "2s", "1m"] {
            let (code, _, aside) = lab(&line.replace("TIME", time));
            assert!(code <= 2 && aside.is_empty(), "{line}, {time}: {aside}");
        }
        let (code, _, aside) = lab(&line.replace("TIME", "2x"));
        assert!(code == 64 && aside.contains("such as 500ms, 90s"), "{line}: {aside}");
    }
}

#[test]
fn a_command_of_the_client_names_it() {
    for line in ["put x 1", "status", "members add 4"] {
        let (code, _, aside) = lab(line);
        assert!(code == 64 && aside.contains(&format!("kvraft-lab client {line}")), "{aside}");
    }
    assert!(lab("hnut").2.contains("hunt"));
}

#[test]
fn only_a_dash_that_is_no_standard_input_gets_a_warning() {
    for (line, is_warned) in [
        ("client put f -", false),
        ("client cas f old -", false),
        ("client cas f - new", true),
        ("client backup -", true),
        ("tap --out -", true),
        ("client put f -1", false),
        ("client put a-b c", false),
        ("run -", false),
        ("check -", false),
        ("test --list -- python3 -", false),
    ] {
        assert_eq!(lab(line).2.contains("warning: `-`"), is_warned, "{line}");
    }
}

#[test]
fn a_plain_range_means_the_latest_search_and_a_plain_seed_is_asked_about() {
    let digest = |seeds| {
        let output = lab(&format!("explore --json --seeds {seeds}")).1;
        serde_json::from_str::<serde_json::Value>(&output).expect(&output)["digest"].to_string()
    };
    assert_eq!([digest("2"), digest("0..2")], [digest("v5:0..2"), digest("v5:0..2")]);
    assert_ne!(digest("0..2"), digest("v1:0..2"));
    assert!(lab("explore --seeds 0..2").1.contains("v5:0..2"));
    for verb in ["replay", "shrink", "trace --format etcd"] {
        let (code, _, aside) = lab(&format!("{verb} 42"));
        assert!(
            code == 64 && aside.contains("v5:42") && aside.contains("v1:42"),
            "{verb}: {aside}"
        );
    }
}

#[test]
fn every_command_still_takes_the_flag_for_colour() {
    for line in ["--color always gallery", "gallery --color never"] {
        assert_eq!(lab(line), lab("gallery"));
    }
    let trace = concat!(env!("CARGO_MANIFEST_DIR"), "/../www/public/sample-trace.jsonl");
    let has_colour = |words: &[&str]| {
        let mut command = Command::new(env!("CARGO_BIN_EXE_kvraft-lab"));
        command.args(words).arg(trace).output().expect("it was built").stdout.contains(&0x1b)
    };
    assert!(
        has_colour(&["--color", "always", "check"]) && has_colour(&["check", "--color=always"])
    );
    assert!(!has_colour(&["check"]));
}
