//! `kvraft-lab check` on the output of `go test` and on logs of servers, as people bring them.

use crate::command::check;
use flate2::{Compression, write::GzEncoder};
use serde_json::{Value, json};
use std::io::Write;

#[track_caller]
fn expect(file: impl AsRef<[u8]>, code: i32, parts: &[&str]) {
    let (found, words) = check(&file, &[]);
    let file = String::from_utf8_lossy(file.as_ref());
    assert_eq!(found, Some(code), "{file}\n\n{words}");
    for part in parts {
        assert!(words.contains(part), "no {part:?} for\n{file}\n\n{words}");
    }
}

fn object(file: &str) -> Value {
    serde_json::from_str(&check(file, &["--json"]).1).expect("it is JSON")
}

const BEGUN: &str = "Test (3B): rejoin ...\nS1 T2 becomes leader\n";
const PASSED: &str = "  ... Passed --   4.0  3  180  40000    4\n";
const FAILED: &str = "=== RUN   TestRejoin3B\nTest (3B): rejoin ...\nS1 T2 becomes leader\n    \
    config.go:77: one(104) failed\n--- FAIL: TestRejoin3B (9.10s)\nFAIL\nFAIL\tcourse/raft\t9.2s\n";
const ITS_VERDICT: [&str; 3] = ["FAIL  TestRejoin3B", "config.go:77: one(104) failed", "runs: 1,"];

#[test]
fn a_failure_is_never_lost() {
    expect(format!("{BEGUN}{PASSED}PASS\nok  \tcourse/raft\t4.1s\n"), 0, &["failed: 0"]);
    for (end, part) in [
        ("exit status 1\nFAIL\tcourse/raft\t5.0s", "FAIL  go test"),
        ("10:00:00 nil snapshot\nexit status 1", "nil snapshot"),
        ("Fatal: no leader\n        /lab/raft1/test.go:41", "test.go:41"),
        ("==================\nWARNING: DATA RACE\n==================\nPASS", "DATA RACE"),
        ("--- PASS: TestA (1.00s)\npanic: late", "FAIL  go test"),
        ("*** Test killed: ran too long (11m0s).\nFAIL\tcourse/raft\t660.0s", "ran too long"),
        ("PASS\nok  \tcourse/raft\t4.1s\nFAIL\tcourse/kv [build failed]\nFAIL", "not built"),
        ("S1 no line break--- FAIL: TestB (1.00s)", "FAIL  TestB"),
        ("test result: FAILED. 1 passed; 1 failed", "test result"),
    ] {
        expect(format!("{BEGUN}{PASSED}{end}\n"), 1, &[part, "failed: 1"]);
    }
    let twice =
        format!("--- FAIL: TestFirst (1.00s)\n{BEGUN}09:00:00 nil snapshot\nexit status 1\n");
    expect(twice, 1, &["nil snapshot", "failed: 2"]);
    let packages = format!("{FAILED}ok  \tcourse/kv\t1.0s\nFAIL\n");
    expect(packages, 1, &ITS_VERDICT);
}

#[test]
fn a_test_without_a_result_is_named() {
    for (rest, name) in [
        ("Test (3B): backup ...\n", "Test (3B): backup"),
        (
            "Test (3B): backup ...\n^Csignal: interrupt\nFAIL\tcourse/raft\t8.0s",
            "Test (3B): backup",
        ),
        ("signal: killed\nFAIL\tcourse/raft\t8.0s", "go test"),
        ("=== RUN   TestHangs\nTest (3B): backup ...\n  ... Passed --  1.0  3\n", "TestHangs"),
        ("=== RUN   TestLater\n--- SKIP: TestLater (0.00s)\nPASS", "TestLater"),
    ] {
        let named = format!("?     {name} (");
        expect(
            format!("{BEGUN}{PASSED}{rest}"),
            2,
            &[&named, "did not end", "without a result: 1"],
        );
    }
    let leader = "{\"e\":\"leader\",\"s\":0,\"term\":1}\n";
    let traced = format!("{{\"e\":\"run\",\"test\":\"TestCut\"}}\n{leader}");
    expect(&traced, 2, &["?     TestCut", "did not end"]);
    expect(leader, 0, &["a run without a name"]);
    expect(format!("{traced}--- PASS: TestCut (1.00s)\nPASS\n"), 0, &["ok    TestCut"]);
    expect(format!("{traced}--- FAIL: TestCut (1.00s)\nFAIL\n"), 1, &["FAIL  TestCut"]);
}

#[test]
fn a_test_with_several_titles_is_one_run() {
    let titles = "Test: one (4C) (reliable network)...\nTest: other (4C) (reliable network)...\n";
    for log in [
        format!("{titles}{PASSED}PASS\n"),
        format!("=== RUN   TestTwo\n{titles}{PASSED}--- PASS: TestTwo (4.00s)\n"),
        format!(
            "=== RUN   TestTwo\nTest: a ...\n{PASSED}Test: b ...\n{PASSED}--- PASS: TestTwo (8.0s)"
        ),
    ] {
        let runs = object(&log)["runs"].take();
        assert_eq!(
            (runs.as_array().map(Vec::len), &runs[0]["passed"]),
            (Some(1), &json!(true)),
            "{log}"
        );
    }
}

#[test]
fn the_testers_apply_error_is_a_violation() {
    for (error, finding) in [
        (
            "commit index=7 server=2 11 != server=0 12",
            "S2 applied `11` at index 7, where S0 applied `12`.",
        ),
        ("server 2 apply out of order 7", "S2 applied index 7 before index 6."),
        (
            "server 2 apply out of order, expected index 5, got 7",
            "S2 applied index 7 right after index 4.",
        ),
        ("server 2 apply out of order, expected index 9, got 7", "already applied index 8."),
    ] {
        let log =
            format!("{BEGUN}{PASSED}2026/01/05 09:00:00 apply error: {error}\nexit status 1\n");
        expect(log, 1, &[finding, ", line 4", "1 VIOLATED", "runs: 1, failed: 1"]);
        let of_2026 = format!("{BEGUN}    test.go:9: {error}\n--- FAIL: TestA (1.00s)\n");
        expect(of_2026, 1, &[finding, ", line 3"]);
        for quoted in ["", "> ", "2026/01/05 09:00:00 ", "test.go:9: "] {
            expect(format!("{quoted}{error}\n"), 1, &[finding]);
        }
    }
}

#[test]
fn a_prefix_before_each_line_changes_nothing() {
    let prefixes: [fn(usize) -> String; 6] = [
        |line| format!("2026-01-05T09:00:0{line}.0000000Z "),
        |line| format!("tests\tRun go test\t2026-01-05T09:00:0{line}.5Z "),
        |_| "lab-1  | ".to_owned(),
        |line| format!("#14 {}.25 ", line * 3),
        |line| format!("{:>6}\t", line + 7),
        |_| "> ".to_owned(),
    ];
    for prefix in prefixes {
        let lines = FAILED.lines().enumerate().map(|(at, line)| [&prefix(at), line, "\n"].concat());
        expect(lines.collect::<String>(), 1, &[&ITS_VERDICT[..], &["1 hold"]].concat());
    }
}

#[test]
fn go_test_json_is_read_from_its_output() {
    let event = |output: &str| json!({ "Time": "t", "Action": "output", "Output": output });
    let halves = FAILED.split_inclusive('\n').flat_map(|line| <[_; 2]>::from(line.split_at(3)));
    let events: Vec<String> = halves.map(|half| event(half).to_string()).collect();
    expect(format!("{{\"Action\":\"start\"}}\n{}", events.join("\n")), 1, &ITS_VERDICT);
    expect(r#"{"Output":"--- FAIL: TestA (1.0s)\n","Action":"output"}"#, 1, &["100 % of 1 lines"]);
    expect(r#"{"Action":"fail","Test":"TestOnly"}"#, 1, &["FAIL  TestOnly"]);
}

#[test]
fn no_single_line_makes_a_log_another_kind_of_file() {
    for odd in [
        "{S1} boots",
        "{\"node\":1}",
        "{\"e\":\"tick\"}",
        "{\"e\":\"vote\",\"id\":2}",
        "{\"e\":\"crash\",\"s\":1}",
        "S1 reply 2 :ok true",
        "cd /home/me/jepsen/raft",
        "[1] 4711",
        "<nil>",
    ] {
        expect(format!("{odd}\n{FAILED}"), 1, &[&ITS_VERDICT[..], &["1 hold"]].concat());
    }
    expect("set-up\n".repeat(5000) + FAILED, 1, &ITS_VERDICT);
    expect(FAILED.replace(' ', "\u{a0}"), 1, &[&ITS_VERDICT[..], &["1 hold"]].concat());
    let unbuilt =
        "# course/raft\n./log.go:3:9: undefined: last\nFAIL\tcourse/raft [build failed]\n";
    expect(unbuilt, 1, &["the tests were not built", "log.go:3:9: undefined: last"]);
}

#[test]
fn stray_bytes_and_gzip_are_read_and_other_archives_refused() {
    let stray = [b"\xe9\x80 \xff\n", FAILED.as_bytes()].concat();
    expect(&stray, 1, &ITS_VERDICT);
    let gzip = |bytes: &[u8]| {
        let mut encoder = GzEncoder::new(Vec::new(), Compression::fast());
        encoder.write_all(bytes).and_then(|()| encoder.finish()).expect("memory suffices")
    };
    let packed = gzip(&stray);
    expect(&packed, 1, &ITS_VERDICT);
    expect(&packed[..packed.len() - 12], 65, &["gzip file is corrupt"]);
    expect(gzip(&[b"raft.log", &[0; 249][..], b"ustar"].concat()), 65, &["unpack it"]);
    expect(b"PK\x03\x04\x14\0", 65, &["unpack it"]);
}

#[test]
fn a_file_of_another_kind_is_told_as_what_it_seems_to_be() {
    for (file, seems) in [
        (&b"{\"format\":1,\"until\":9}"[..], "This is a scenario"),
        (b"{\"name\":\"x\"}", "JSON of another kind"),
        (b"package raft\n", "source code"),
        (b"<html></html>", "a web page"),
        (b"\x89PNG\r\n", "not UTF-8"),
        (b"\0asm\x01", "kvraft-lab hunt"),
        (b"hello", "No line is about"),
    ] {
        expect(file, 65, &[seems, "a trace", "`go test`", "a history"]);
    }
    expect(
        "09:00:00 Client 5: Put k\n09:00:01 Client 5: done\n",
        2,
        &["no property could be checked"],
    );
}

#[test]
fn a_failure_has_its_place_and_its_whole_complaint() {
    let stack = |header: &str, go: &str, place: &str| {
        format!(
            "{header}:\n{go}()\n\t/go/src/x/x.go:1 +0x1\ncourse/raft.f()\n\t/lab/raft/{place} +0x2\n\n"
        )
    };
    let accesses = stack("Read at 0x01 by goroutine 7", "runtime.growslice", "log.go:14")
        + &stack("Previous write at 0x01 by goroutine 8", "runtime.mapassign", "vote.go:52");
    let race =
        format!("{BEGUN}==================\nWARNING: DATA RACE\n{accesses}==================\n");
    expect(race, 1, &["Read at log.go:14", "Previous write at vote.go:52"]);
    let waits = stack("goroutine 5 [chan send]", "runtime.chansend", "apply.go:9")
        + &stack("goroutine 6 [semacquire, 9 minutes]", "sync.(*Mutex).Lock", "vote.go:20")
            .repeat(4);
    let timeout = format!(
        "{BEGUN}panic: test timed out after 10m0s\nrunning tests:\n\tTestSlow (9m)\n\n{waits}"
    );
    expect(
        timeout,
        1,
        &["FAIL  TestSlow", "4 goroutines at vote.go:20", "1 goroutine at apply.go:9"],
    );
    let panic = format!("panic: boom\n\n{}", stack("goroutine 1 [running]", "panic", "log.go:33"));
    expect(panic, 1, &["The program panicked: boom", "--> log.go:33"]);
    let go = "--- FAIL: TestKv (1.00s)\n    kv_test.go:5: wanted:\n        xy\n        got:\n        x\nFAIL\n";
    assert_eq!(object(go)["runs"][0]["complaint"], "kv_test.go:5: wanted:\nxy\ngot:\nx");
    expect(go, 1, &["got:\n      x\n"]);
    let fatal = format!("{BEGUN}Fatal: wanted:\nxy\ngot:\nx\n        /lab/kv/kv_test.go:5\n");
    assert_eq!(object(&fatal)["runs"][0]["complaint"], "Fatal: wanted:\nxy\ngot:\nx\nkv_test.go:5");
}

#[test]
fn logs_of_real_servers_have_their_servers_and_leaders() {
    type Line = fn(usize, &str, u8) -> String;
    let logs: [(&str, Line); 5] = [
        ("etcd", |id, role, term| {
            format!("INFO: {}e00c0ffee00beef became {role} at term {term}", id * 3)
        }),
        ("etcd", |id, role, term| {
            json!({ "level": "info", "msg": format!("c0ffee00beef000{id} became {role} at term {term}") }).to_string()
        }),
        ("etcd", |id, role, term| {
            format!(
                "[2026/01/05 09:00:00.1 +00:00] [\"became {role} at term {term}\"] [raft_id=4{id}] [region_id=7]"
            )
        }),
        ("any", |id, role, term| {
            format!("S{id} {} in t{term}", if role == "leader" { "leads" } else { "follows" })
        }),
        ("any", |id, role, term| {
            let words = if role == "leader" { "elect success" } else { "is quiet" };
            format!(
                "[2026-1-5-9-0-0] [func-sendRequestVote rf{{{id}}}] {words} ,current term:{{{term}}}"
            )
        }),
    ];
    for (style, line) in logs {
        let log = [line(1, "leader", 4), line(2, "follower", 4), line(3, "leader", 5)].join("\n");
        let read = object(&log);
        let (run, held) = (&read["runs"][0], json!({ "holds": 2 }));
        assert_eq!(
            (
                &read["style"],
                &read["understood"],
                &run["servers"],
                &run["promises"]["election-safety"]
            ),
            (&json!(style), &json!(2), &json!(3), &held),
            "{log}"
        );
    }
    let zone = object("09:00:00 +00:00 elects a leader\n09:00:01 +00:00 5e00c0ffee is leader");
    assert_eq!((&zone["understood"], &zone["runs"][0]["servers"]), (&json!(0), &json!(0)));
}

#[test]
fn two_leaders_outside_the_course_are_told_and_judged_on_request() {
    let log = "S1 T6 starts election\nS1 T6 becomes leader\nS2 T6 becomes leader\n";
    let note =
        "Lines 2 and 3 show two leaders of term 6. If this is one cluster, a property is violated.";
    expect(log, 2, &[note, "`--explain` lists them", "--one-cluster"]);
    expect(
        format!("{BEGUN}{PASSED}=== RUN   TestOwn\n{log}--- PASS: TestOwn (1.0s)"),
        2,
        &["two leaders"],
    );
    let (code, words) = check(log, &["--one-cluster"]);
    let told = ["[election-safety]", "line 3 of the log", "> S1 T6 becomes leader"];
    assert!(code == Some(1) && told.iter().all(|part| words.contains(part)), "{words}");
    let (code, words) = check(log, &["--one-cluster", "--skip-checker", "election-safety"]);
    assert!(code != Some(1) && words.contains("skipped checkers: election-safety"), "{words}");
}

#[test]
fn explain_says_what_was_made_of_each_line() {
    let log = format!("{BEGUN}S2 T2 votes for S1\nS2 naps\n{PASSED}");
    let (_, words) = check(&log, &["--explain"]);
    for part in [
        "1 tester Test (3B): rejoin ...\n",
        "2 fact   S1 T2 becomes leader  => S1 becomes leader in term 2\n",
        "3 guess  S2 T2 votes for S1  => S2 votes for S1 in term 2 (not checked: the lines around",
        "4 text   S2 naps  => a line of S2\n",
        "60 % of 5 lines understood, 20 % guessed",
    ] {
        assert!(words.contains(part), "no {part:?} in\n{words}");
    }
}

#[test]
fn explain_names_the_flag_that_has_an_applied_entry_checked() {
    let log = "S0 T3 becomes leader\nS1 T3 applies index 1, cmd 101\n";
    let (_, words) = check(log, &["--explain"]);
    assert!(words.contains("from several clusters; see `--one-cluster`)"), "{words}");
    let (_, words) = check(log, &["--explain", "--one-cluster"]);
    assert!(words.contains("2 fact "), "{words}");
}
