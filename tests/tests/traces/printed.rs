//! A diagnosis uses what Go and the tester have printed.

use crate::accounts::account;
use crate::command::check;

const TITLE: &str = "=== RUN   TestOne\nTest: one client (4A) ...\n";
const END: &str = "exit status 1\nFAIL\tlab/kv\t2.0s\n";

/// A piece of advice, a part of its evidence, and the lines before the process ends.
const ADVISED: &[(&str, &str, &str)] = &[
    (
        "compile-error",
        "log.go:7: missing return",
        "./log.go:7:1: missing return\nFAIL\tlab/kv [build failed]",
    ),
    ("not-built", "", "import cycle not allowed\nFAIL\tlab/kv [setup failed]"),
    (
        "no-program",
        "`raft1d`",
        "2026/10/01 10:00:00 runDaemon err fork/exec /lab/src/main/raft1d: no such file or directory\n\
         panic: runtime error: invalid memory address\n\ngoroutine 7 [running]:\nlab.Call()\n\t/lab/src/raft1/proxy.go:23 +0x36",
    ),
    (
        "unknown-rpc",
        "`KV.Get`. It knows only: Raft, KVServer.",
        "labrpc.Server.dispatch(): unknown service KV in KV.Get; expecting one of [Raft KVServer]\nS1 ticks",
    ),
    (
        "lower-case",
        "`term` of `Entry`",
        "labgob error: lower-case field term of Entry in RPC or persist/snapshot\n--- FAIL: TestOne (1.0s)",
    ),
    (
        "race",
        "at a.go:3 and at b.go:4",
        "WARNING: DATA RACE\nRead at 0x1 by goroutine 7:\n  /kv/a.go:3 +0x1\nPrevious write at 0x1 by goroutine 8:\n  /kv/b.go:4 +0x1",
    ),
    (
        "history-page",
        "out/7.html",
        "Fatal: history is not linearizable\ninfo: wrote visualization to out/7.html",
    ),
    (
        "appended-twice",
        "`x 1 4 y`",
        "    kv_test.go:9: duplicate element x 1 4 y in Append result\n--- FAIL: TestOne (1.0s)",
    ),
    (
        "append-missing",
        "`x 0 1 y`",
        "2024/01/05 08:00:00 get wrong value, key 0, wanted:\nx 0 0 yx 0 1 yx 0 2 y\n, got\nx 0 0 yx 0 2 y",
    ),
    (
        "append-missing",
        "`x 2 1 y`",
        "    kv_test.go:9: get wrong value, key 2, wanted:\n        x 2 0 yx 2 1 y\n        , got\n        x 2 0 y\n    \
         kv_test.go:30: 2 client: waiting for the others\n--- FAIL: TestOne (1.0s)",
    ),
    (
        "other-value",
        "`x 4 0 yx 4 1 y`",
        "2024/01/05 08:00:00 get wrong value, key 1, wanted:\nx 1 0 y\n, got\nx 4 0 yx 4 1 y",
    ),
    ("untraced", "", "    kv_test.go:9: a worker is idle\n--- FAIL: TestOne (1.0s)"),
];

pub fn logs() -> impl Iterator<Item = String> {
    ADVISED.iter().map(|(.., lines)| format!("{TITLE}{lines}\n{END}"))
}

#[test]
fn a_log_that_has_the_answer_is_not_sent_to_the_tap() {
    for ((code, part, _), log) in ADVISED.iter().zip(logs()) {
        let [advice] = &account(&log).advice[..] else { panic!("{:?}", account(&log)) };
        assert_eq!(advice.title.code, format!("try-{code}"));
        assert!(advice.evidence.sentence.to_string().contains(part), "{advice:?}");
    }
}

#[test]
fn the_expected_value_is_compared_with_the_one_that_was_read() {
    for (read, headline) in [
        ("abcdeFGHIJFGHIJ键lmno", "`FGHIJ` is in a value twice"),
        ("abcdeFGHIJ键lmnoabcde", "`abcde` is in a value twice"),
        ("abcdeabcdeFGHIJ", "`abcde` is in a value twice"),
        ("abcde键lmno", "`FGHIJ` is missing"),
        ("abcdeFGHIJ", "`键lmno` is missing"),
        ("", "`abcdeFGHIJ键lmno` is missing"),
        ("abcde键lmnoFGHIJ", "The tester saw a wrong result"),
        ("abcdeFGHIJ键lmno12345", "The tester saw a wrong result"),
    ] {
        let log = format!(
            "--- FAIL: TestOne (1.0s)\n  kv_test.go:9: Get(k): expected:\n    abcdeFGHIJ键lmno\n    received:\n    {read}\n"
        );
        let found = account(&log).headline.sentence.to_string();
        assert!(found.starts_with(headline), "{read}: {found}");
    }
}

#[test]
fn a_message_of_t_log_is_not_the_complaint() {
    let note = "    kv_test.go:5: waiting for agreement\n";
    for lines in [
        format!("{note}Fatal: no such key\n{note}"),
        format!("{note}    kv_test.go:9: no such key\n"),
    ] {
        let log = format!("{TITLE}{lines}--- FAIL: TestOne (1.0s)\n");
        assert_eq!(account(&log).complaint, "no such key");
    }
}

#[test]
fn a_test_that_was_interrupted_has_no_result() {
    for (before, code) in [("", 2), ("^C", 2), ("Fatal: no such key\n", 1)] {
        let log = format!("{TITLE}{before}info: wrote visualization to 7.html\nS1 ticks\n{END}");
        assert_eq!(check(&log, &[]).0, Some(code), "{log}");
    }
}

#[test]
fn a_log_in_a_web_page_is_refused() {
    for body in [END, "S1 ticks"] {
        let (code, words) = check(format!("\n<HTML lang=en><p>{body}</p>"), &[]);
        assert!(code == Some(65) && words.contains("give the text log"), "{words}");
    }
}
