use super::*;
use crate::check::linearizability::{
    Budget, Judgement, MissingKey, Outcome, Verdict, check_calls, judge_calls_with,
};
use kvraft_engine::kv::{Answer, Command};

fn wrong(text: &str) -> String {
    parse(text).expect_err("it is wrong").to_string()
}

#[test]
fn jepsen_logs_are_read() {
    let text = "INFO  jepsen.util - 0\t:invoke\t:write\t3
INFO  jepsen.util - 1\t:invoke\t:cas\t[3 4]
INFO  jepsen.util - 0\t:ok\t:write\t3
INFO  jepsen.util - 1\t:fail\t:cas\t[3 4]
INFO  jepsen.util - 0\t:invoke\t:read\tnil
INFO  jepsen.util - 2\t:invoke\t:write\t9
INFO  jepsen.util - 2\t:info\t:write\t:timed-out
INFO  jepsen.util - 0\t:ok\t:read\t9
";
    let history = parse(text).expect("well-formed");
    assert_eq!(history.lines, [1, 2, 5, 6]);
    let outcomes: Vec<Outcome> = history.calls.iter().map(|call| call.outcome.clone()).collect();
    let answered = Outcome::Answered;
    let nine = answered(Answer::Value("9".into()));
    assert_eq!(outcomes, [answered(Answer::Ok), Outcome::Refused, nine, Outcome::Unknown]);
    assert_eq!(check_calls(&history.calls, 1000), Verdict::Linearizable);
}

#[test]
fn porcupine_logs_are_read() {
    let text = r#"{:process 0, :type :invoke, :f :append, :key "0", :value "a \"b\""}
{:process 1, :type :invoke, :f :get, :key "0", :value nil}
{:process 1, :type :ok, :f :get, :key "0", :value ""}
{:process 0, :type :ok, :f :append, :key "0", :value "a \"b\""}
"#;
    let history = parse(text).expect("well-formed");
    let append = Command::Append { key: "0".into(), value: "a \"b\"".into() };
    assert_eq!(history.calls[0].command, append);
    assert_eq!(history.calls[1].outcome, Outcome::Answered(Answer::NoKey));
    assert_eq!(check_calls(&history.calls, 1000), Verdict::Linearizable);
}

#[test]
fn what_is_wrong_is_told_with_its_line() {
    assert!(wrong("\nhello").starts_with("line 2: neither"), "{}", wrong("\nhello"));
    let invoke = "INFO  jepsen.util - 0\t:invoke\t:write\t3\n";
    let twice = format!("{invoke}{invoke}");
    assert_eq!(wrong(&twice), "line 2: process 0 has not returned yet from its call of line 1");
    let stranger = format!("{invoke}INFO  jepsen.util - 7\t:ok\t:write\t3");
    assert_eq!(wrong(&stranger), "line 2: process 7 has not called this");
    let other = format!("{invoke}INFO  jepsen.util - 0\t:ok\t:read\t3");
    assert_eq!(wrong(&other), "line 2: process 0 has not called this");
    assert_eq!(
        wrong("INFO  jepsen.util - 0 :invoke :cas [3"),
        "line 1: expected `[OLD NEW]` or `[KEY OLD NEW]`"
    );
    let map = r#"{:process 0, :type :invoke, :f :get, :key "0", :value nil, :color 3}"#;
    assert_eq!(wrong(map), "line 1: unknown field `:color`");
    assert_eq!(wrong("{:process 0"), "line 1: expected a `:keyword` or `}`");
    assert_eq!(wrong("{:process \"a"), "line 1: expected a closing quote");
}

#[test]
fn a_reader_gives_up_at_its_limits() {
    let mut reader = Reader::new(Limits { operations: 2, bytes: 1 << 20 });
    let line = |process: u64| format!("INFO  jepsen.util - {process} :invoke :read nil");
    assert_eq!((reader.line(&line(1)), reader.line(&line(2))), (Ok(()), Ok(())));
    let gave_up = reader.line(&line(3));
    assert_eq!(gave_up, Err(LineError { line: 3, kind: Wrong::TooLong(Limit::Operations(2)) }));
    let mut reader = Reader::new(Limits { operations: 9, bytes: 40 });
    assert_eq!(reader.line(&line(1)), Ok(()));
    assert_eq!(reader.line(&line(2)).map_err(|error| error.line), Err(2));
}

/// Reads a file in the same way as the command.
fn read(text: &str) -> Result<History, LineError> {
    let mut reader = Reader::new(Limits::default());
    reader.text(text)?;
    reader.end()
}

fn is_legal(text: &str) -> bool {
    let history = read(text).unwrap_or_else(|error| panic!("{error}: {text}"));
    let judged = judge_calls_with(&history.calls, 10_000, MissingKey::AsShown);
    match judged.judgement {
        Judgement::Linearizable(_) => true,
        Judgement::Illegal(_) => false,
        Judgement::Unknown { .. } => panic!("a small history needs few steps"),
    }
}

fn refusal(text: &str) -> String {
    read(text).expect_err("it is wrong").to_string()
}

/// A write, a read of the written value, and events of a nemesis between them.
const EDN: [&str; 5] = [
    "{:index 0, :time 10, :type :invoke, :process 1, :f :write, :value 4}",
    "{:index 1, :time 20, :type :ok, :process 1, :f :write, :value 4}",
    "{:index 2, :time 25, :type :info, :process :nemesis, :f :start, :value [:isolated {\"n1\" #{\"n2\"}}]}",
    "{:index 3, :time 30, :type :invoke, :process 2, :f :read, :value nil}",
    "{:index 4, :time 40, :type :ok, :process 2, :f :read, :value 4}",
];

#[test]
fn a_history_in_edn_is_read_however_its_maps_stand() {
    let tagged = EDN.map(|map| format!("#jepsen.history.Op{map}"));
    let spread = EDN.map(|map| map.replace(", ", ",\n "));
    let texts = [
        EDN.join("\n"),
        EDN.join("\r\n"),
        format!("[{}]\n", EDN.join("\n ")),
        format!("; A subset\n({})", EDN.join(" ")),
        tagged.join("\n"),
        spread.join("\n"),
        format!("[{}]", spread.join(" ; and then\n")),
    ];
    for text in texts {
        let history = parse(&text).unwrap_or_else(|error| panic!("{error}: {text}"));
        let calls: Vec<String> =
            history.calls.iter().map(|call| call.command.to_string()).collect();
        assert_eq!(calls, ["put register 4", "get register"], "{text}");
        assert_eq!(check_calls(&history.calls, 1000), Verdict::Linearizable, "{text}");
        let stale = text
            .replace(":read, :value 4", ":read, :value 3")
            .replace(":read,\n :value 4", ":read, :value 3");
        assert!(!is_legal(&stale), "{stale}");
    }
}

#[test]
fn columns_are_read_wherever_they_stand() {
    let events = [
        "1\t:invoke\t:write\t4",
        "1\t:ok\t:write\t4",
        ":nemesis\t:info\t:start\t\"Cut off {:n1 #{:n2}}\"",
        "2\t:invoke\t:read\tnil",
        "2\t:ok\t:read\t4",
    ];
    let years = [
        "",
        "INFO  jepsen.util - ",
        "INFO [2026-01-05 10:00:00,100] jepsen worker 1 - jepsen.util ",
        "2026-01-05 10:00:00,100{GMT}\tINFO\t[jepsen worker 1] jepsen.util: ",
    ];
    for year in years {
        let lines = events.map(|event| format!("{year}{event}")).join("\n");
        let console = format!(
            "$ lein run test\nINFO jepsen.core - Running test: {{:ssh {{}}}}\n\n{lines}\nEverything looks good!"
        );
        for text in [lines.clone(), lines.replace('\t', "   "), console] {
            assert!(is_legal(&text), "{text}");
            assert!(
                !is_legal(&text.replace(":read\t4", ":read\t3").replace(":read   4", ":read   3")),
                "{text}"
            );
        }
    }
}

#[test]
fn several_registers_stand_in_front_of_their_values() {
    let text = "1\t:invoke\t:write\t[0 4]\n1\t:ok\t:write\t[0 4]\n2\t:invoke\t:cas\t[0 [4 1]]\n2\t:ok\t:cas\t[0 [4 1]]
3\t:invoke\t:read\t[0 nil]\n3\t:ok\t:read\t[0 1]\n4\t:invoke\t:read\t[1 nil]\n4\t:ok\t:read\t[1 nil]";
    let history = parse(text).expect("well-formed");
    let keys: Vec<&str> = history.calls.iter().map(|call| call.command.key()).collect();
    assert_eq!(keys, ["0", "0", "0", "1"]);
    assert!(is_legal(text) && !is_legal(&text.replace("[0 1]", "[0 4]")));
}

/// Events of one process, each invoked and then `:ok`, in all notations. An operation is its name,
/// the value of its call, and the value of its return.
fn notations(operations: &[(&str, &str, &str)]) -> Vec<String> {
    let write = |event: &dyn Fn(&str, &str, &str) -> String| {
        let both = |&(name, called, returned): &(&str, &str, &str)| {
            [event("invoke", name, called), event("ok", name, returned)]
        };
        operations.iter().flat_map(both).collect::<Vec<String>>().join("\n")
    };
    let mut texts = vec![
        write(&|kind, name, value| {
            format!("{{:process 1, :type :{kind}, :f :{name}, :value {value}}}")
        }),
        write(&|kind, name, value| format!("1\t:{kind}\t:{name}\t{value}")),
    ];
    if cfg!(feature = "json") {
        texts.push(write(&|kind, name, value| {
            let value = value.replace(' ', ",").replace("nil", "null");
            format!(r#"{{"process":1,"type":"{kind}","f":"{name}","value":{value}}}"#)
        }));
    }
    texts
}

#[test]
fn a_cas_has_its_key_in_front_flat_or_nested() {
    for (name, first, second) in [
        ("cas", r#"["k" nil 1]"#, r#"["k" 1 2]"#),
        ("cas", r#"["k" [nil 1]]"#, r#"["k" [1 2]]"#),
        ("txn", r#"[["cas" "k" nil 1]]"#, r#"[["cas" "k" [1 2]]]"#),
    ] {
        for (seen, is_right) in [(r#"["k" 2]"#, true), (r#"["k" 1]"#, false)] {
            let read = ("read", r#"["k" nil]"#, seen);
            for text in notations(&[(name, first, first), (name, second, second), read]) {
                assert_eq!(is_legal(&text), is_right, "{text}");
            }
        }
    }
    let member = |kind: &str| {
        format!("{{:index 0, :time 5, :process 1, :type :{kind}, :f :cas, :key 7, :value [nil 2]}}")
    };
    assert!(is_legal(&format!("{}\n{}", member("invoke"), member("ok"))));
    let long = refusal("1 :invoke :cas [1 2 3 4]");
    assert_eq!(long, "line 1: expected `[OLD NEW]` or `[KEY OLD NEW]`");
}

#[test]
fn a_call_without_a_key_among_calls_with_keys_is_refused_not_accused() {
    for text in notations(&[("write", "[7 1]", "[7 1]"), ("read", "7", "1")]) {
        assert!(refusal(&text).starts_with("line 3: expected a key in every call"), "{text}");
    }
}

#[test]
fn nil_can_be_written_to_a_register() {
    let same = |name, value| (name, value, value);
    for reset in [same("write", "[7 nil]"), same("cas", "[7 1 nil]")] {
        for (last, is_right) in [
            (same("read", "[7 nil]"), true),
            (same("cas", "[7 nil 2]"), true),
            (("read", "[7 nil]", "[7 1]"), false),
            (same("cas", "[7 1 2]"), false),
        ] {
            for text in notations(&[same("read", "[7 nil]"), same("cas", "[7 nil 1]"), reset, last])
            {
                assert_eq!(is_legal(&text), is_right, "{text}");
            }
        }
    }
    let left_out = refusal("{:process 1, :type :invoke, :f :write}");
    assert_eq!(left_out, "line 1: `value` must be a number or a text");
}

#[test]
fn fences_comments_and_no_break_spaces_change_nothing() {
    let value = "\"a\u{a0}b\"";
    for text in notations(&[("write", value, value), ("read", "nil", "\"c\"")]) {
        let commands = |text: &str| {
            let history = read(text).unwrap_or_else(|error| panic!("{error}: {text}"));
            let said = history.calls.into_iter().map(|call| (call.command, call.outcome));
            said.collect::<Vec<_>>()
        };
        let plain = commands(&text);
        assert_eq!(plain[0].0, Command::Put { key: "register".into(), value: "a\u{a0}b".into() });
        let (first, rest) = text.split_once('\n').expect("four lines");
        for changed in [
            format!("```edn\n{text}\n```"),
            format!("My history:\n\n~~~\n{first}\n~~~\nAnd the rest:\n```\n{rest}\n```\nThanks!"),
            format!("# Tuesday\n// Five servers\n{first}\n; the crash\n{rest}\n# The end"),
            text.replace(',', ", ").replace([' ', '\t'], "\u{a0}"),
        ] {
            assert_eq!(commands(&changed), plain, "{changed}");
        }
    }
}

#[test]
fn what_failed_did_not_happen_and_what_nobody_knows_may_have() {
    let write = |end: &str| {
        format!(
            "1 :invoke :write 3\n1 {end}\n1 :invoke :write 5\n1 :ok :write 5\n2 :invoke :read nil\n2 :ok :read 3"
        )
    };
    assert!(!is_legal(&write(":fail :write 3 :connection-refused")));
    assert!(is_legal(&write(":info :write 3 java.net.SocketTimeoutException: Read timed out")));
    // A Cas may fail because of another value or a lost connection, so its failure means only that
    // it did not happen.
    let cas = "1 :invoke :write 3\n1 :ok :write 3\n1 :invoke :cas [3 4]\n1 :fail :cas [3 4]";
    assert!(is_legal(cas));
    // The Cas succeeds only if the key is missing.
    let first =
        "1 :invoke :cas [nil 3]\n1 :ok :cas [nil 3]\n1 :invoke :cas [nil 4]\n1 :ok :cas [nil 4]";
    assert!(!is_legal(first) && is_legal(&first.replace("[nil 4]", "[3 4]")));
}

#[test]
fn a_read_that_is_cut_anywhere_behind_its_process_is_refused() {
    for logger in ["", "INFO  jepsen.util - ", "INFO [2027-01-10] jepsen worker 1 - jepsen.util "] {
        let (call, end) = ("1\t:invoke\t:read\tnil", "1\t:ok\t:read\t2");
        // Without a logger, a number alone is no sign of an event.
        for length in if logger.is_empty() { 3 } else { 1 }..end.len() {
            let text = format!("{logger}{call}\n{logger}{}\n", &end[..length]);
            assert!(refusal(&text).starts_with("line 2: "), "{text}: {}", refusal(&text));
        }
    }
}

#[test]
fn a_history_of_another_model_is_refused_not_judged() {
    let bank = "{:type :invoke, :f :read, :process 0}\n{:type :ok, :f :read, :process 0, :value {0 10, 1 10}}";
    assert_eq!(refusal(bank), "line 2: `value` must be a number or a text");
}

#[test]
fn an_unknown_operation_or_a_transaction_is_named_as_the_cause() {
    for (text, cause) in [
        ("{:type :invoke, :f :acquire, :process 3}", "unknown operation `acquire`"),
        ("{:type :invoke, :f :incr, :process 3, :key 1, :by 2}", "unknown operation `incr`"),
        ("1 :invoke :write 1\n2 :invoke :add [1 2]", "unknown operation `add`"),
        ("1 :invoke :transfer {:from 1", "unknown operation `transfer`"),
        ("1 :invoke :txn [[:incr 1 2]]", "unknown operation `incr`"),
        ("{:type :invoke, :process 3, :value 1}", "`f` must be"),
        ("{:type :invoke, :f :txn, :process 3, :value [[:w 1 2] [:r 1 nil]]}", "transaction"),
        ("1 :invoke :txn [[:append 1 2]]", "transaction"),
        ("1 :invoke :txn [[:r 1 nil]]\n1 :ok :txn [[:r 1 [2 3]]]", "transaction"),
        ("1 :invoke :read [[:r 1 nil] [:r 2 nil]]", "transaction"),
        ("1 :invoke :write [7 [[:w 1 2] [:w 2 3]]]", "transaction"),
        #[cfg(feature = "json")]
        (r#"{"client":1,"call":0,"op":"scan"}"#, "unknown operation `scan`"),
    ] {
        assert!(refusal(text).contains(cause), "{text}: {}", refusal(text));
    }
}

#[test]
fn the_first_value_that_explains_a_history_is_found() {
    let ok = |call: &str| format!("1 :invoke {call}\n1 :ok {call}\n");
    for (calls, key, first) in [
        (&[":read 0", ":write 4", ":read 4"][..], "register", Some("0")),
        (&[":cas [0 1]", ":read 1"], "register", Some("0")),
        (&[":read \"a b\"", ":write nil", ":read nil"], "register", Some("a b")),
        (&[":read \"\"", ":cas [\"\" \"a\"]"], "register", Some("")),
        (&[":write [1 5]", ":read [2 0]", ":cas [3 [0 1]]"], "2", Some("0")),
        (&[":read [1 0]", ":read [2 7]"], "1", None),
        (&[":read [1 0]", ":read [2 nil]"], "1", None),
        (&[":read 0", ":write 4", ":read 0"], "register", None),
        (&[":read nil", ":read 0"], "register", None),
    ] {
        let text: String = calls.iter().map(|call| ok(call)).collect();
        let mut reader = Reader::default();
        reader.text(&text).expect("it is a history");
        let parsed = reader.parsed().expect("it is whole");
        assert_ne!(check_calls(&parsed.history.calls, 10_000), Verdict::Linearizable, "{text}");
        let doubt = parsed.decide(&mut Budget::new(10_000), MissingKey::AsShown).doubt;
        let needed = if let Some(Doubt::FirstValue(it)) = doubt { Some(it) } else { None };
        assert!(needed.iter().all(|it| &*it.key == key), "{text}");
        let found = needed.filter(|it| it.fits_all_keys).and_then(|it| it.value);
        assert_eq!(found.as_deref(), first, "{text}");
    }
}

#[test]
fn an_empty_put_is_a_put() {
    let text = r#"{:process 1, :type :invoke, :f :get, :key "1", :value nil}
{:process 1, :type :ok, :f :get, :key "1", :value ""}
{:process 1, :type :invoke, :f :put, :key "1", :value ""}
{:process 1, :type :ok, :f :put, :key "1", :value ""}
{:process 1, :type :invoke, :f :append, :key "1", :value "x 1 0 y"}
{:process 1, :type :ok, :f :append, :key "1", :value "x 1 0 y"}
{:process 1, :type :invoke, :f :get, :key "1", :value nil}
{:process 1, :type :ok, :f :get, :key "1", :value "x 1 0 y"}"#;
    assert!(is_legal(text));
    // Reads of another key, which no client wrote, do not show whether "" means a missing key.
    let other = "{:process 2, :type :invoke, :f :get, :key \"2\", :value nil}
{:process 2, :type :ok, :f :get, :key \"2\", :value \"\"}";
    assert!(is_legal(&format!("{text}\n{other}")));
    let (_, later) = text.split_once('}').and_then(|(_, rest)| rest.split_once('}')).expect("two");
    let calls = parse(&format!("{later}\n{other}")).expect("well-formed").calls;
    assert_eq!(check_calls(&calls, 1000), Verdict::Linearizable);
    let (before, _) = text.rsplit_once("x 1 0 y").expect("the last one");
    assert!(!is_legal(&format!("{before}\"}}")));
}

#[test]
fn a_text_is_read_in_any_pieces_and_an_end_too_early_is_told() {
    let text = EDN.join("\n");
    for size in [1, 7, 1000] {
        let mut reader = Reader::new(Limits::default());
        let pieces = text.as_bytes().chunks(size).map(|it| str::from_utf8(it).expect("ASCII"));
        pieces.for_each(|piece| reader.text(piece).expect("well-formed"));
        assert_eq!(reader.end().as_ref(), Ok(&parse(&text).expect("well-formed")));
    }
    let end = |text: &str| {
        let mut reader = Reader::new(Limits::default());
        reader.text(text).and_then(|()| reader.end()).map_err(|error| error.to_string())
    };
    let none = "expected at least one operation; there is no operation in it";
    assert_eq!(end(""), Err(format!("line 1: {none}")));
    assert_eq!(end(EDN[2]), Err(format!("line 1: {none}")));
    assert_eq!(
        end(&text[..text.len() - 1]),
        Err("line 5: expected a `:keyword` or `}`".to_owned())
    );
    let unknown = end("hello\nworld");
    assert!(
        unknown.as_ref().is_err_and(|error| error.starts_with("line 1: neither")),
        "{unknown:?}"
    );
}

#[cfg(feature = "json")]
mod json {
    use super::*;
    use crate::check::linearizability::judge_calls;

    #[test]
    fn events_are_read_from_json_too() {
        let events = [
            r#"{"process":0,"type":"invoke","f":"write","value":3,"index":0}"#,
            r#"{"process":0,"type":"ok","f":"write","value":3,"index":1}"#,
            r#"{"process":"nemesis","type":"info","f":"kill","value":null,"index":2}"#,
            r#"{"process":1,"type":"invoke","f":"txn","value":[["r","register",null]],"index":3}"#,
            r#"{"process":1,"type":"ok","f":"txn","value":[["r","register",3]],"index":4}"#,
        ];
        let spread = events.join(",\n").replace(',', ",\n  ").replace('{', "{\n  ");
        for text in
            [events.join("\n"), format!("[{}]", events.join(",")), format!("[\n{spread}\n]\n")]
        {
            assert!(is_legal(&text), "{text}");
            assert!(
                !is_legal(
                    &text
                        .replace("\"register\",3", "\"register\",4")
                        .replace("\"register\",\n  3", "\"register\",4")
                ),
                "{text}"
            );
        }
    }

    #[test]
    fn a_missing_key_may_read_as_an_empty_text_unless_the_history_tells_them_apart() {
        let get = |client: u64, call: u64, answer: &str| {
            format!(
                r#"{{"client":{client},"call":{call},"return":{},"op":"get","key":"x","answer":{answer}}}"#,
                call + 5
            )
        };
        let append = r#"{"client":1,"call":10,"return":15,"op":"append","key":"x","value":"a","answer":"ok"}"#;
        let empty = get(1, 0, r#"{"value":""}"#);
        assert!(is_legal(&format!("{empty}\n{append}\n{}", get(1, 20, r#"{"value":"a"}"#))));
        // The key was not missing.
        assert!(!is_legal(&format!("{append}\n{}", get(1, 20, r#"{"value":""}"#))));
        // Another client was told that the key is missing, so "" is a value, which no client wrote.
        assert!(!is_legal(&format!("{empty}\n{}", get(2, 0, r#""no-key""#))));
        // A client writes "" later.
        let put =
            r#"{"client":2,"call":30,"return":35,"op":"put","key":"x","value":"","answer":"ok"}"#;
        assert!(is_legal(&format!("{empty}\n{append}\n{put}\n{}", get(1, 40, r#"{"value":""}"#))));
        assert!(!is_legal(&format!("{empty}\n{append}\n{}\n{put}", get(1, 20, r#"{"value":""}"#))));
    }

    #[test]
    fn what_the_labs_answer_can_be_logged() {
        let log = |lines: &[&str]| {
            let line = |(at, text): (usize, &&str)| {
                format!(r#"{{"client":1,"call":{at},"return":{at},"key":"x",{text}}}"#)
            };
            lines.iter().enumerate().map(line).collect::<Vec<String>>().join("\n")
        };
        // In 2024, an Append returned the previous value.
        let appends = |before: &str| {
            let second = format!(r#""op":"append","value":"b","answer":{{"value":"{before}"}}"#);
            log(&[r#""op":"append","value":"a","answer":{"value":""}"#, &second])
        };
        assert!(is_legal(&appends("a")) && !is_legal(&appends("")) && !is_legal(&appends("ab")));
        // Since 2025, there are versions, and `ErrVersion` does not include the one found.
        let versions = |version: u64| {
            let get = format!(r#""op":"get","answer":{{"value":"a","version":{version}}}"#);
            let missing = r#""op":"get","answer":{"value":"","version":0}"#;
            let put = r#""op":"put","value":"a","version":0,"answer":"OK""#;
            let late = r#""op":"put","value":"b","version":0,"answer":"ErrVersion""#;
            log(&[missing, put, late, &get])
        };
        assert!(is_legal(&versions(1)) && !is_legal(&versions(2)));
        let refused = r#""op":"put","value":"b","version":1,"answer":"refused""#;
        assert!(!is_legal(&log(&[r#""op":"put","value":"a","version":0,"answer":"ok""#, refused])));
    }

    #[test]
    fn an_answer_that_an_operation_cannot_have_is_a_mistake_of_the_log() {
        let answered = |operation: &str, answer: &str| {
            format!(r#"{{"client":1,"call":0,"return":9,"key":"x",{operation},"answer":{answer}}}"#)
        };
        let get = answered(r#""op":"get""#, r#""ok""#);
        assert_eq!(
            refusal(&get),
            "line 1: expected a `get` to answer `no-key` or an object with `value`, not `ok`"
        );
        for (operation, answer) in [
            (r#""op":"get""#, r#""refused""#),
            (r#""op":"put","value":"a""#, r#"{"value":"a"}"#),
            (r#""op":"put","value":"a","version":1"#, r#"{"actual":"b"}"#),
            (r#""op":"append","value":"a""#, r#""no-key""#),
            (r#""op":"delete""#, r#"{"actual":3}"#),
            (r#""op":"cas","expected":"a","value":"b""#, r#"{"actual":3}"#),
        ] {
            let text = answered(operation, answer);
            assert!(refusal(&text).contains("to answer"), "{text}: {}", refusal(&text));
        }
    }

    #[test]
    fn null_is_missing_and_lines_may_be_sorted_by_anything() {
        let open = r#"{"client":1,"number":null,"call":0,"return":null,"op":"put","key":"x","value":"a","answer":null}"#;
        assert_eq!(parse(open).expect("well-formed").calls[0].outcome, Outcome::Unknown);
        let get = |call: u64, end: u64, number: &str| {
            format!(
                r#"{{"client":1,{number}"call":{call},"return":{end},"op":"get","key":"x","answer":"no-key"}}"#
            )
        };
        let history =
            parse(&format!("{}\n{}", get(10, 15, ""), get(0, 5, ""))).expect("well-formed");
        let Judgement::Linearizable(points) = judge_calls(&history.calls, 1000) else { panic!() };
        assert_eq!(points.iter().map(|point| point.operation).collect::<Vec<_>>(), [1, 0]);
        let overlap = format!("{}\n{}\n{}", get(10, 15, ""), get(0, 5, ""), get(3, 4, ""));
        assert_eq!(
            refusal(&overlap),
            "line 3: process 1 has not returned yet from its call of line 2"
        );
        let numbered = format!("{}\n{}", get(10, 15, "\"number\":2,"), get(0, 5, "\"number\":1,"));
        assert!(
            refusal(&numbered).contains("in the order of their times"),
            "{}",
            refusal(&numbered)
        );
    }

    const PUT: &str = r#"{"client":1,"number":1,"call":0,"return":31,"op":"put","key":"x","value":"a","answer":"ok"}"#;

    #[test]
    fn lines_are_read_as_written() {
        let lines = [
            PUT,
            r#"{"client":2,"call":12,"return":40,"op":"get","key":"x","answer":{"value":"a"}}"#,
            r#"{"client":1,"number":2,"call":35,"op":"append","key":"x","value":"b"}"#,
            r#"{"client":3,"call":1,"return":9,"op":"get","key":"x","via":"version","answer":{"value":"a","version":1}}"#,
            r#"{"client":4,"call":1,"return":9,"op":"put","key":"x","value":"c","version":7,"answer":{"actual":1}}"#,
            r#"{"client":5,"call":1,"return":9,"op":"cas","key":"x","expected":"q","value":"c","answer":{"actual":"a"}}"#,
            r#"{"client":6,"call":1,"return":9,"op":"cas","key":"x","expected":"q","value":"c","answer":"refused"}"#,
            r#"{"client":7,"call":1,"return":9,"op":"delete","key":"y","answer":"no-key"}"#,
        ];
        let history = parse(&lines.join("\n")).expect("well-formed");
        assert_eq!(check_calls(&history.calls, 1000), Verdict::Linearizable);
        let numbers = [Some(1), None, Some(2), None, None, None, None, None];
        let pairs = history.calls.iter().zip(numbers);
        let written: Vec<String> = pairs.map(|(call, number)| to_line(call, number)).collect();
        let again = parse(&written.join("\n")).expect("what is written can be read");
        assert_eq!(again, history);
    }

    #[test]
    fn what_is_wrong_is_told_with_its_line() {
        let second = |line: &str| wrong(&format!("{PUT}\n{line}"));
        assert_eq!(
            second(r#"{"client":1,"number":3,"call":40,"op":"get","key":"x"}"#),
            "line 2: client 1's operation 2 is missing before this one"
        );
        assert_eq!(
            second(r#"{"client":1,"number":2,"call":30,"op":"get","key":"x"}"#),
            "line 2: process 1 has not returned yet from its call of line 1"
        );
        assert_eq!(
            second(r#"{"client":2,"call":30,"op":"get","key":"x","colour":1}"#),
            "line 2: unknown field `colour`"
        );
        assert_eq!(
            second(r#"{"client":"2","call":30,"op":"get","key":"x"}"#),
            "line 2: `client` must be a whole number"
        );
        assert_eq!(
            second(r#"{"client":2,"call":30,"return":3,"op":"get","key":"x"}"#),
            "line 2: it returns before it is called"
        );
        assert_eq!(
            second(r#"{"client":2,"call":30,"op":"get","key":"x","answer":"ok"}"#),
            "line 2: `return` must be there if there is an `answer`"
        );
        assert!(second("{").starts_with("line 2: expected a JSON object: EOF"), "{}", second("{"));
        assert_eq!(second("[]"), "line 2: expected a JSON object");
    }
}

#[cfg(feature = "json")]
#[test]
fn a_whole_number_may_have_a_point() {
    let line = |time| format!(r#"{{"client":1,"call":{time},"op":"get","key":"x"}}"#);
    assert_eq!(parse(&line("1.0")), Ok(parse(&line("1")).expect("valid")));
    for time in ["1.5", "-1.0", "9007199254740993.0"] {
        assert!(parse(&line(time)).is_err(), "{time}");
    }
}
