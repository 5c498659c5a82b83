//! The command `kvraft-lab check` as scripts use it: its exit codes and its JSON output.

use kvraft_core::scenario::Scenario;
use kvraft_tests::made_histories::{Kind, history};
use serde_json::Value;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Output};
use std::sync::Once;

fn check(arguments: &[&str]) -> Output {
    static WRITTEN: Once = Once::new();
    WRITTEN.call_once(|| {
        file("store-ok.txt", &history(Kind::Store, 1, false));
        file("store-bad.txt", &history(Kind::Store, 1, true));
        file("register-ok.log", &history(Kind::Register, 1, false));
        file("register-bad.log", &history(Kind::Register, 1, true));
    });
    let folder = env!("CARGO_TARGET_TMPDIR");
    let mut command = Command::new(env!("CARGO_BIN_EXE_kvraft-lab"));
    command.arg("check").args(arguments).current_dir(folder).output().expect("it was built")
}

fn code(arguments: &[&str]) -> Option<i32> {
    check(arguments).status.code()
}

/// Creates a file with this content.
fn file(name: &str, content: &str) -> PathBuf {
    let path = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
    fs::write(&path, content).expect("it can be written");
    path
}

fn object(arguments: &[&str]) -> Value {
    let output = check(&[arguments, &["--json"]].concat());
    serde_json::from_slice(&output.stdout).expect("one object")
}

#[test]
fn the_exit_code_tells_the_verdict() {
    assert_eq!(code(&["store-ok.txt"]), Some(0));
    assert_eq!(code(&["register-bad.log"]), Some(1));
    assert_eq!(code(&["register-ok.log", "--budget", "10"]), Some(2));
    assert_eq!(code(&["store-ok.txt", "store-bad.txt", "register-ok.log"]), Some(1));
    assert_eq!(code(&["no-such-file"]), Some(65));
    assert_eq!(code(&["--no-such-option"]), Some(64));
    assert_eq!(code(&[]), Some(64));
    assert_eq!(code(&["--help"]), Some(0));
}

#[test]
fn the_object_tells_verdict_and_reasons() {
    let legal = object(&["register-ok.log"]);
    assert_eq!(legal["verdict"], "linearizable");
    let points = legal["points"].as_array().map(|points| points.len() as u64);
    assert!(Some(50) < points && points <= legal["operations"].as_u64());
    let illegal = object(&["store-bad.txt"]);
    assert_eq!((&illegal["verdict"], &illegal["key"]), (&"illegal".into(), &"k0".into()));
    let culprits = illegal["culprits"].as_array().expect("a list");
    let [.., read] = &culprits[..] else { panic!("{illegal}") };
    assert!(culprits.len() <= 3 && read["saw"]["value"] == "8", "{illegal}");
    assert!(read["couldHaveSeen"][0]["value"].is_string(), "{illegal}");
    let unknown = object(&["register-ok.log", "--budget", "10"]);
    assert_eq!(unknown["verdict"], "unknown");
    assert!(unknown["steps"].as_u64().is_some_and(|steps| steps <= 10));
}

#[test]
fn the_verdict_on_a_page_of_the_course_names_its_model() {
    let page = |name: &str, read: &str| {
        let history = [
            serde_json::json!({ "ClientId": 0, "Start": 0, "End": 1, "Description": "put('k', 'a', '0') -> ('ErrMaybe')" }),
            serde_json::json!({ "ClientId": -1, "Start": 2, "End": 3, "Description": read }),
        ];
        let data = serde_json::json!({ "Partitions": [{ "History": history }] });
        file(name, &format!("<html>\nconst data = {data}\n")).display().to_string()
    };
    let stale = page("stale.html", "get('k') -> ('', '0', 'ErrNoKey')");
    let words = String::from_utf8_lossy(&check(&[&stale]).stdout).into_owned();
    assert!(words.contains("process -1") && words.contains("the course's model"), "{words}");
    let found = object(&[&stale]);
    assert_eq!((&found["verdict"], &found["model"]), (&"illegal".into(), &"course".into()));
    assert_eq!(found["culprits"][1]["client"], -1);
    let version = page("version.html", "get('k') -> ('a', '5', 'OK')");
    assert_eq!(code(&[&version]), Some(0));
    assert_eq!(object(&[&version])["wrongVersionsAtKey"], "k");
}

#[test]
fn an_error_names_the_file_and_the_line() {
    let line = r#"{"client":1,"call":0,"return":5,"op":"get","key":"x","answer":"no-key"}"#;
    let overlap = file("overlap.jsonl", &format!("{line}\n\n{line}\n"));
    let output = check(&[&overlap.to_string_lossy()]);
    assert_eq!(output.status.code(), Some(65));
    let words = String::from_utf8_lossy(&output.stderr).into_owned();
    let expected = "overlap.jsonl:3: process 1 has not returned yet from its call of line 1\n";
    assert!(words.ends_with(expected), "{words}");
    let binary = file("binary.jsonl", "");
    fs::write(&binary, [0xff, 0xfe, b'\n']).expect("it can be written");
    assert_eq!(code(&[&binary.to_string_lossy()]), Some(65));
    // A failed export must not count as a success.
    let empty = check(&[&file("empty.jsonl", "").to_string_lossy()]);
    assert_eq!(empty.status.code(), Some(65));
    let words = String::from_utf8_lossy(&empty.stderr).into_owned();
    assert!(words.ends_with("there is no operation in it\n"), "{words}");
}

#[test]
fn how_a_missing_key_reads_is_found_or_told_and_the_verdict_names_it() {
    let line = r#"{"client":1,"call":0,"return":5,"op":"get","key":"x","answer":{"value":""}}"#;
    let clerk = file("clerk.jsonl", line);
    let clerk = clerk.to_string_lossy();
    let found = check(&[&clerk]);
    let words = String::from_utf8_lossy(&found.stdout).into_owned();
    assert!(
        words.ends_with("linearizable (1 operations; a missing key reads as \"\")\n"),
        "{words}"
    );
    assert_eq!(object(&[&clerk])["missingKeyReads"], "");
    // The key may have had the value "" at the start.
    assert_eq!(code(&[&clerk, "--missing-key", "reported"]), Some(2));
    let other =
        line.replace("\"client\":1", "\"client\":2").replace(r#"{"value":""}"#, "\"no-key\"");
    let both = file("both.jsonl", &format!("{line}\n{other}\n"));
    let both = both.to_string_lossy();
    assert_eq!((code(&[&both]), code(&[&both, "--missing-key", "empty"])), (Some(1), Some(0)));
}

#[test]
fn a_history_that_needs_a_first_value_is_not_accused_and_names_the_option() {
    let words = |name| String::from_utf8_lossy(&check(&[name]).stdout).into_owned();
    let read = |value: &str| format!("0 :invoke :read nil\n0 :ok :read {value}\n");
    let write = "1 :invoke :write 4\n1 :ok :write 4\n";
    for (value, argument) in [("0", "0"), ("-1", "-1"), (":a", "a"), ("\"a b\"", "'\"a b\"'")] {
        file("first.txt", &(read(value) + write));
        assert!(words("first.txt").contains(&format!("`--initial {argument}`")), "{value}");
        assert_eq!(code(&["first.txt"]), Some(2));
        assert_eq!(code(&["first.txt", "--initial", argument.trim_matches('\'')]), Some(0));
        assert_eq!(object(&["first.txt", "--initial", value])["operations"], 2);
    }
    assert_eq!(object(&["first.txt"])["linearizableWithInitial"], "a b");
    assert_eq!(["nil", "7"].map(|it| code(&["first.txt", "--initial", it])), [Some(1); 2]);
    file("stale.txt", &(read("0") + write + &read("0")));
    assert!(words("stale.txt").contains("get register → 0; could have been 4"));
    assert_eq!([code(&["stale.txt"]), code(&["stale.txt", "--initial", "0"])], [Some(1); 2]);
    let get = |time, value: &str| {
        call(1, time, &format!(r#""op":"get","key":"x","answer":{{"value":"{value}"}}"#))
    };
    file("used.jsonl", &(get(0, "old") + "\n" + &get(20, "other")));
    assert!(words("used.jsonl").contains("other; could have been old"), "{}", words("used.jsonl"));
}

/// A line of a history. The call lasts for ten units.
fn call(client: u64, time: u64, rest: &str) -> String {
    format!("{{\"client\":{client},\"call\":{time},\"return\":{},{rest}}}\n", time + 10)
}

const PUT: &str = r#""op":"put","key":"x","value":"a","answer":"ok""#;

fn get(answer: &str) -> String {
    format!(r#""op":"get","key":"x","answer":{answer}"#)
}

#[test]
fn the_files_of_single_clients_are_joined_or_have_no_verdict() {
    for (writer, reader, now) in [(1, 2, 0), (1, 1, 0), (1, 1, 1 << 40)] {
        file("writer.jsonl", &(call(writer, now, PUT) + &call(writer, now + 90, PUT)));
        file("stale.jsonl", &call(reader, now + 40, &get(r#""no-key""#)));
        file("right.jsonl", &call(reader, now + 40, &get(r#"{"value":"a"}"#)));
        for (name, joined) in [("stale.jsonl", 1), ("right.jsonl", 0)] {
            let apart = check(&["writer.jsonl", name]);
            let words = String::from_utf8_lossy(&apart.stdout);
            assert_eq!((apart.status.code(), words.matches("`--join`").count()), (Some(2), 2));
            assert_eq!(code(&["--join", "writer.jsonl", name]), Some(joined));
        }
    }
    let culprits = &object(&["--join", "writer.jsonl", "stale.jsonl"])["culprits"];
    assert_eq!((&culprits[1]["file"], &culprits[1]["line"]), (&"stale.jsonl".into(), &1.into()));
    // One file twice, and clients with keys of their own.
    file("run.jsonl", &call(1, 0, PUT));
    file("other-key.jsonl", &call(2, 0, &PUT.replace('x', "y")));
    assert_eq!(code(&["run.jsonl", "run.jsonl", "other-key.jsonl"]), Some(0));
    file("first.jsonl", &(call(1, 0, PUT) + &call(2, 0, PUT)));
    file("second.jsonl", &(call(2, 20, PUT) + &call(3, 20, PUT)));
    assert_eq!(code(&["first.jsonl", "second.jsonl"]), Some(2));
    // A later file continues with the same clients.
    for (now, later) in [(0, get(r#""no-key""#)), (0, PUT.to_owned()), (1 << 40, PUT.to_owned())] {
        file("earlier.jsonl", &(call(1, now, PUT) + &call(2, now, PUT)));
        file("later.jsonl", &(call(1, now + 500, &later) + &call(2, now + 500, &later)));
        assert_eq!(code(&["earlier.jsonl", "later.jsonl"]), Some(2));
    }
    file("row-1.txt", "C1: |-Wx1-|           |-Rx1-|");
    file("row-2.txt", "C2:          |-Wx2-|");
    assert_eq!(code(&["row-1.txt", "row-2.txt"]), Some(2));
    file("one.txt", "0 :invoke :write 4\n0 :ok :write 4\n");
    file("two.txt", "1 :invoke :read nil\n1 :ok :read nil\n");
    assert_eq!(code(&["one.txt", "two.txt"]), Some(2));
    file("three.txt", "0 :invoke :write [7 1]\n0 :ok :write [7 1]\n");
    assert_eq!(code(&["one.txt", "two.txt", "three.txt"]), Some(2));
    assert_eq!(code(&["--join", "one.txt", "two.txt"]), Some(65));
    file("again.txt", "0 :invoke :write 5\n0 :ok :write 5\n");
    let runs = check(&["one.txt", "again.txt"]);
    assert!(
        runs.status.success() && String::from_utf8_lossy(&runs.stderr).contains("a separate run")
    );
}

#[test]
fn a_coloured_history_is_recognised_and_its_failing_keys_are_counted() {
    let stale = |key, time| {
        (call(1, time, PUT) + &call(1, time + 20, &get(r#""no-key""#))).replace('x', key)
    };
    let text = stale("x", 0) + &stale("y", 40) + &call(1, 80, &PUT.replace('x', "z"));
    file("keys.jsonl", &text.replace('{', "\u{1b}[1;39m{\u{1b}[0m"));
    let words = String::from_utf8_lossy(&check(&["keys.jsonl"]).stdout).into_owned();
    assert!(words.ends_with("  2 of 3 keys are not linearizable\n"), "{words}");
    assert_eq!(object(&["keys.jsonl"])["keys"]["failing"], 2);
}

#[test]
fn a_given_first_value_comes_before_every_call_in_each_format() {
    let old = get(r#"{"value":"old"}"#);
    file("used.jsonl", &(call(1, 0, &old) + &call(1, 20, PUT)));
    file(
        "late.jsonl",
        &(call(1, 0, &PUT.replace('x', "y")) + &call(2, 0, PUT) + &call(3, 40, &old)),
    );
    file("missing.jsonl", &(call(1, 0, &PUT.replace('x', "y")) + &call(2, 0, &get(r#""no-key""#))));
    file("nil.jsonl", &call(1, 0, &get(r#"{"value":"nil"}"#)));
    file("bars.txt", "initially y = 1\nC1: |-R(x)=old-| |-Ry1-|\n");
    for (name, codes) in [
        ("used.jsonl", [2, 0, 1]),
        ("late.jsonl", [1, 1, 1]),
        ("missing.jsonl", [0, 1, 0]),
        ("bars.txt", [2, 0, 1]),
        ("nil.jsonl", [2, 1, 1]),
    ] {
        let with = |value| code(&[name, "--initial", value]);
        assert_eq!([code(&[name]), with("old"), with("nil")], codes.map(Some), "{name}");
    }
}

/// The last line that `kvraft-lab run` prints about a file, to standard output or as an error.
fn run(name: &str, content: &[u8]) -> (Option<i32>, String) {
    let path = file(name, "");
    fs::write(&path, content).expect("it can be written");
    let mut command = Command::new(env!("CARGO_BIN_EXE_kvraft-lab"));
    let output = command.arg("run").arg(&path).output().expect("it was built");
    let text = if output.status.code() == Some(65) { output.stderr } else { output.stdout };
    let text = String::from_utf8_lossy(&text).into_owned();
    (output.status.code(), text.lines().last().unwrap_or_default().to_owned())
}

#[test]
fn a_run_opens_from_every_text_that_carries_it() {
    let json = r#"{"format":1,"servers":3,"until":400,"title":{"zh-CN":"第一次选举"}}"#;
    let link = Scenario::from_json(json).expect("it is one").to_link();
    let address = format!("https://example.org/kvraft-lab/?lang=en#r={link}");
    let (code, plain) = run("plain.json", json.as_bytes());
    assert!(code == Some(0) && plain.starts_with("passed"), "{plain}");
    let utf16 = format!("\u{feff}{json}").encode_utf16().flat_map(u16::to_le_bytes).collect();
    let texts: [(&str, Vec<u8>); 5] = [
        ("mark.json", format!("\u{feff}{json}").into_bytes()),
        ("utf16.json", utf16),
        ("fence.md", format!("```json\n{json}\n```\n").into_bytes()),
        ("address.txt", format!("{address}.\n").into_bytes()),
        ("tag.html", format!("<kvraft-lab scenario=\"#r={link}\"></kvraft-lab>").into_bytes()),
    ];
    for (name, content) in texts {
        assert_eq!(run(name, &content), (Some(0), plain.clone()), "{name}");
    }
    let refused = |name: &str, content: &[u8]| {
        let (code, text) = run(name, content);
        assert_eq!(code, Some(65), "{text}");
        text.splitn(3, ": ").nth(2).unwrap_or_default().to_owned()
    };
    assert_eq!(refused("nothing.json", b""), "The file is empty.");
    let comment = format!("// mine\n{json}");
    let begins = "A scenario file begins with a brace; this one begins with `//`.";
    let told = refused("comment.json", comment.as_bytes());
    assert!(told.ends_with(begins), "{told}");
    let gbk = refused("gbk.json", b"{\"format\":1,\"title\":\"\xB5\xDA\xD2\xBB\xB4\xCE\"}");
    assert!(gbk.starts_with("The file is not UTF-8; save it as UTF-8."), "{gbk}");
}

#[test]
fn bytes_of_another_encoding_matter_only_in_an_operation() {
    let columns = "0 :invoke :write 1\n0 :ok :write 1\n0 :invoke :read nil\n";
    let map = "{:process 0 :type :invoke :f :write :value 1}\n";
    let json = r#"{"client":1,"call":0,"return":9,"op":"put","key":"x","value":"a","answer":"ok"}"#;
    // Each `~` becomes a Chinese character in GBK.
    for (text, expected) in [
        (format!("~\n{columns}error: ~\n0 :ok :read nil\n~"), 1),
        (format!("{columns}0 :fail :read nil ~\n:nemesis :info :start ~\n"), 0),
        (format!("{map}{{:process 0 :type :ok :f :write :error \"~\"}} ; ~\n"), 0),
        (format!("# ~\n{json}\n"), 0),
        (format!("{columns}0 :ok :read \"~\"\n"), 65),
        (format!("{columns}0~:ok :read 2\n"), 65),
        (format!("{map}{{:process ~0 :type :ok :f :write :value 1}}\n"), 65),
        (json.replace('x', "~"), 65),
    ] {
        let bytes = text.split('~').map(str::as_bytes).collect::<Vec<_>>().join(&b"\xB4\xED"[..]);
        fs::write(file("code-page.log", ""), bytes).expect("it can be written");
        let output = check(&["code-page.log"]);
        let error = String::from_utf8_lossy(&output.stderr);
        assert_eq!(
            (output.status.code(), error.contains("save the file as UTF-8")),
            (Some(expected), expected == 65),
            "{text}{error}"
        );
    }
}

/// The first lines of a history and of a trace, and further lines that have a violation.
const HALVES: [(&str, &str); 2] = [
    ("0 :invoke :write 1\n0 :ok :write 1\n", "1 :invoke :read nil\n1 :ok :read 2\n"),
    (
        "{\"e\":\"run\"}\n{\"e\":\"leader\",\"s\":0,\"term\":2}\n",
        "{\"e\":\"leader\",\"s\":1,\"term\":2}\n",
    ),
];

/// The exit code and the errors for a file with these parts.
fn check_parts(name: &str, parts: &[&[u8]]) -> (Option<i32>, String) {
    fs::write(file(name, ""), parts.concat()).expect("it can be written");
    let output = check(&[name]);
    (output.status.code(), String::from_utf8(output.stderr).expect("a text"))
}

fn as_powershell_writes(text: &str) -> Vec<u8> {
    text.replace('\n', "\r\n").encode_utf16().flat_map(u16::to_le_bytes).collect()
}

#[test]
fn an_event_with_zeros_in_it_is_not_skipped() {
    let bars = ("C1: |-Wx1-|\nC2: |-Wx1-|\n", "C3:         |-Rx2-|\n");
    let output = ("=== RUN   TestA\n--- PASS: TestA (1.00s)\n", "--- FAIL: TestB (1.00s)\n");
    for (first, added) in HALVES.into_iter().chain([bars, output]) {
        let added = as_powershell_writes(added);
        let (code, error) = check_parts("zeros.log", &[first.as_bytes(), &added]);
        assert!(code == Some(65) && error.contains(":3: ") && error.contains("UTF-8"), "{error}");
    }
}

#[test]
fn zeros_before_a_line_do_not_hide_it() {
    let log = ("Test (3A): election ...\n", "S0 becomes leader in term 2\n");
    let log = (&*[log.0, log.1].concat(), "S1 becomes leader in term 2\n");
    for (first, added) in [HALVES[1], log] {
        let (first, added, zeros) = (first.as_bytes(), added.as_bytes(), &[0; 4096][..]);
        for parts in [[first, zeros, added], [zeros, first, added]] {
            let (code, error) = check_parts("emptied.log", &parts);
            assert_eq!(code, Some(1), "{}: {error}", added.escape_ascii());
        }
    }
    for (name, zeros, server) in [("whole.jsonl", 0, 0), ("emptied.jsonl", 500, 1)] {
        let leader = format!("{{\"t\":1,\"e\":\"leader\",\"s\":{server},\"term\":2}}");
        file(name, &format!("{}{{\"e\":\"run\"}}\n{leader}\n", "\0".repeat(zeros)));
    }
    assert_eq!(check(&["--join", "whole.jsonl", "emptied.jsonl"]).status.code(), Some(1));
}

#[test]
fn a_damaged_event_of_a_history_is_not_skipped() {
    let (first, added) = HALVES[0];
    let marked = as_powershell_writes(&format!("\u{feff}{first}"));
    let first = first.as_bytes();
    for (parts, cause) in [
        ([first, b"1 :inv"], "whole event"),
        ([first, b"INFO  jepsen.util - 1\t:o\n"], "whole event"),
        ([first, b"1 :INVOKE :read nil\n"], "whole event"),
        ([first, b"1 invoke :read nil\n"], "whole event"),
        ([first, b":invoke :read nil\n"], "whole event"),
        ([first, b"1 :invoke :read nil1 :ok :read 2\n"], "whole event"),
        ([first, b"1 :invoke :write \"b\" 1 :ok :write \"b\"\n"], "whole event"),
        ([first, b"1 :inv\0\0\0 :read nil\n"], "zero bytes"),
        ([first, &[0; 512]], "zero bytes"),
        ([first, b"1"], "cut off"),
        ([&marked, added.as_bytes()], "one encoding"),
        ([&marked, added.trim_end().as_bytes()], "one encoding"),
        ([&marked, b"1 :invoke :read nil"], "one encoding"),
        ([&marked, b"1 :inv"], "one encoding"),
        ([&marked, b"12 "], "cut off"),
    ] {
        let (code, error) = check_parts("damaged.log", &parts);
        let is_named = error.contains(":3: ") && error.contains(cause);
        assert!(code == Some(65) && is_named, "{}: {error}", parts[1].escape_ascii());
    }
}

#[test]
fn other_lines_of_a_console_may_end_a_history_or_a_trace() {
    let chinese = "选举超时之后跟随者成为候选人并请求投票".as_bytes();
    let of_both = [
        &[b"S1 ", &chinese[..chinese.len() - 1]].concat()[..],
        &[chinese, b"\n"].concat(),
        "══════════════上══════════════\n".as_bytes(),
        "ਸਤ ਸ੍ਰੀ ਅਕਾਲ ਸਤ ਸ੍ਰੀ ਅਕਾਲ\n".as_bytes(),
        b"INFO  jepsen.core - Run complete, writing",
        b"Analysis invalid!",
        b"WARN  the key \"\0\" is odd\n",
        b" :op {:process 1, :type :ok, :f :read, :value 2},\n",
        b" :ok-count 3 :fail-count 0\n",
        b"$ ",
        b"progress\r\r\n",
        b"\x1a",
    ]
    .map(<[u8]>::to_vec);
    let of_trace = [
        chinese,
        &chinese[..10],
        &chinese[..chinese.len() - 1],
        &b"\xB4\xED\xCE\xF3".repeat(10),
        b"snapshot \x0c\0\x01\0\n",
        b"\0\0\0\0",
    ];
    let of_trace = of_trace.into_iter().map(|last| (HALVES[1], last));
    let of_both = of_both.iter().flat_map(|last| HALVES.map(|halves| (halves, &last[..])));
    for ((first, added), last) in of_both.chain(of_trace) {
        let (code, error) = check_parts("console.log", &[first.as_bytes(), added.as_bytes(), last]);
        assert_eq!(code, Some(1), "{}: {error}", last.escape_ascii());
    }
}

#[test]
fn the_kind_of_a_line_is_read_in_any_case() {
    let (first, added) = HALVES[1];
    for kind in ["LEADER", "Leader", " leader "] {
        let added = added.replace("leader", kind);
        let (code, error) = check_parts("case.jsonl", &[first.as_bytes(), added.as_bytes()]);
        assert_eq!(code, Some(1), "{kind}: {error}");
    }
}

#[test]
fn a_trace_is_read_as_windows_saves_it_and_other_bytes_get_one_message() {
    let trace = "{\"e\":\"run\",\"test\":\"Test选举\"}\r\n{\"e\":\"leader\",\"s\":0,\"term\":2}\r\n\
                 {\"e\":\"leader\",\"s\":1,\"term\":2}\r\n";
    let checked = |bytes: &[u8]| {
        fs::write(file("saved.jsonl", ""), bytes).expect("it can be written");
        let output = check(&["saved.jsonl"]);
        (
            output.status.code(),
            String::from_utf8([output.stdout, output.stderr].concat()).expect("a text"),
        )
    };
    let utf16 = |text: &str, unit: fn(u16) -> [u8; 2]| {
        text.encode_utf16().flat_map(unit).collect::<Vec<_>>()
    };
    let (plain, marked) = (checked(trace.as_bytes()), format!("\u{feff}{trace}"));
    assert!(plain.0 == Some(1) && plain.1.contains("Test选举"), "{plain:?}");
    for bytes in
        [utf16(&marked, u16::to_le_bytes), utf16(&marked, u16::to_be_bytes), marked.into_bytes()]
    {
        assert_eq!(checked(&bytes), plain);
    }
    // One stray byte leaves all other Chinese characters as they are.
    let (code, stray) = checked(&[trace.as_bytes(), b"\xFF\n"].concat());
    assert!(code == Some(1) && stray.contains("Test选举"), "{stray}");
    // Two different commands in GBK, which both become `��`.
    let applies = b"{\"e\":\"apply\",\"s\":0,\"index\":1,\"text\":\"\xbc\xd7\"}\n\
                    {\"e\":\"apply\",\"s\":1,\"index\":1,\"text\":\"\xd2\xd2\"}\n";
    let (_, gbk) = checked(applies);
    assert!(gbk.contains("no property could be checked"), "{gbk}");
    assert!(gbk.contains("line 1 has `\u{fffd}`") && !plain.1.contains("UTF-8"), "{gbk}");
    let tar = [b"raft.jsonl", &[0; 502][..], trace.as_bytes()].concat();
    for bytes in [utf16(trace, u16::to_le_bytes), tar, b"\x89PNG\r\n\x1a\n".to_vec()] {
        let (code, error) = checked(&bytes);
        assert!(code == Some(65) && error.contains("save it as UTF-8"), "{error}");
    }
}

#[test]
fn typed_bars_get_an_order_or_a_contradiction() {
    let printed = |name: &str, bars: &str| {
        let path = file(name, bars);
        let mut command = Command::new(env!("CARGO_BIN_EXE_kvraft-lab"));
        let output = command.arg("check").arg(&path).output().expect("it was built");
        (output.status.code(), String::from_utf8_lossy(&output.stdout).into_owned())
    };
    let (code, text) =
        printed("bars.txt", "C1: |-Wx1-| |-Wx2-|\nC2:   |---Rx2---|\nC3:     |-Rx1-|");
    let order = "a legal order: Wx1 by C1, Rx1 by C3, Wx2 by C1, Rx2 by C2";
    assert!(code == Some(0) && text.contains(order), "{text}");
    let (code, text) = printed("stale.txt", "|-Wx1-| |-Rx0-|");
    assert!(code == Some(1) && text.contains("line 1, columns 9 to 15: Rx0"), "{text}");
}

#[test]
fn a_history_of_jepsen_that_continues_another_is_not_judged_alone() {
    let history = |first: u32, operation: &str, value: &str| {
        let event = |index, kind| {
            format!("{{:index {index} :process 0 :type :{kind} :f :{operation} :value {value}}}\n")
        };
        event(first, "invoke") + &event(first + 1, "ok")
    };
    file("first.edn", &history(0, "write", "1"));
    for (first, code) in [(2, 2), (0, 0)] {
        file("second.edn", &history(first, "read", "nil"));
        assert_eq!(check(&["first.edn", "second.edn"]).status.code(), Some(code));
    }
}
