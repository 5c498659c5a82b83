//! From the text of a file to its verdict.

use super::{Decision, Doubt, KeyCount, LineError, Reader};
use crate::check::linearizability::{Budget, Judgement, MissingKey};

fn decide(text: &str) -> Result<Decision, LineError> {
    let mut reader = Reader::default();
    reader.text(text)?;
    Ok(reader.parsed()?.decide(&mut Budget::new(100_000), MissingKey::AsShown))
}

fn verdict(text: &str) -> String {
    let Decision { judged, doubt, .. } = decide(text).unwrap_or_else(|it| panic!("{text}\n{it}"));
    match (doubt, judged.judgement) {
        (Some(Doubt::NoReply), _) => "no reply".into(),
        (Some(Doubt::FirstValue(it)), _) => {
            format!("needs {}={}", it.key, it.value.as_deref().unwrap_or("?"))
        }
        (None, Judgement::Linearizable(_)) => "legal".into(),
        (None, Judgement::Illegal(found)) => format!("illegal {}", found.key),
        (None, Judgement::Unknown { .. }) => "unknown".into(),
    }
}

/// JSON Lines for calls such as `put x a; get x {"value":"a"}`, one after the other. `x@2` has a version.
fn in_turn(calls: &str) -> String {
    let line = |(at, call): (u64, &str)| {
        let words: Vec<&str> = call.split(' ').collect();
        let (key, version) = words[1].split_once('@').unwrap_or((words[1], "null"));
        let has_value = ["put", "append"].contains(&words[0]);
        let value = if has_value { format!("{:?}", words[2]) } else { "null".into() };
        let answer = words.get(2 + usize::from(has_value)).unwrap_or(&"\"ok\"");
        format!(
            r#"{{"client":1,"call":{at},"return":{},"op":"{}","key":"{key}","version":{version},"value":{value},"answer":{answer}}}"#,
            at + 5,
            words[0]
        )
    };
    (0..).step_by(10).zip(calls.split("; ")).map(line).collect::<Vec<_>>().join("\n")
}

#[test]
fn a_contradiction_counts_only_if_no_first_value_of_its_key_explains_it() {
    for (calls, expected) in [
        (r#"get x {"value":"old"}; put x a; get x {"value":"a"}"#, "needs x=old"),
        (r#"get x {"value":"1"}; get y {"value":"2"}; get z "no-key""#, "needs x=1"),
        (r#"append x a; append x b; get x {"value":"oldab"}"#, "needs x=old"),
        (r#"append x a {"value":"old"}; get x {"value":"olda"}"#, "needs x=old"),
        (r#"get x {"value":"old","version":5}; put x@5 a; put x@5 b "refused""#, "needs x=old"),
        (r#"put x@7 a; get x {"value":"a","version":8}"#, "needs x=?"),
        (r#"delete x; get x "no-key""#, "needs x=?"),
        (r#"put x a; get x {"value":"old"}"#, "illegal x"),
        (r#"get x "no-key"; get x {"value":"old"}"#, "illegal x"),
        (r#"get x {"value":"old"}; get x {"value":"other"}"#, "illegal x"),
        (r#"append x a; append x b; get x {"value":"ba"}"#, "illegal x"),
        ("put x@7 a; put x@7 b", "illegal x"),
        (r#"get x {"value":"old"}; put y a; get y "no-key""#, "illegal y"),
        (r#"put x a "maybe"; get x "maybe""#, "no reply"),
        (r#"put x a "maybe"; get x "no-key""#, "legal"),
    ] {
        assert_eq!(verdict(&in_turn(calls)), expected, "{calls}");
    }
    let puts = "put x a; ".repeat(20);
    assert_eq!(
        verdict(&in_turn(&format!(r#"{puts}get x {{"value":"a","version":28}}"#))),
        "needs x=?"
    );
    let slow =
        |client, rest| format!(r#"{{"client":{client},"call":0,"return":900,"key":"x",{rest}}}"#);
    let appends = ["11,", "1,"]
        .map(|it| slow(it.len(), format!(r#""op":"append","value":"{it}","answer":"ok""#)));
    let late = r#"{"client":9,"call":950,"return":960,"op":"get","key":"x","answer":{"value":"old,1,11,"}}"#;
    assert_eq!(verdict(&format!("{}\n{late}", appends.join("\n"))), "needs x=old,");
    let early = |count: usize| {
        let puts = (0..count)
            .map(|it| slow(10 + it, format!(r#""op":"put","value":"{it}","answer":"ok""#)));
        let gets: Vec<_> = (0..count).map(|it| format!(r#"get x {{"value":"{it}"}}"#)).collect();
        let old = slow(2, r#""op":"get","answer":{"value":"old"}"#.to_owned());
        puts.chain([in_turn(&gets.join("; ")), old]).collect::<Vec<_>>().join("\n")
    };
    assert_eq!(verdict(&early(9)), "needs x=old");
    assert_eq!(verdict("0 :invoke :write 1\n0 :fail :write 1\n1 :invoke :read nil"), "no reply");
}

#[test]
fn the_signs_of_edn_are_read_as_its_specification_says() {
    let event = |kind, rest| format!("{{:process 0, :type :{kind}, {rest}}}");
    let call = |rest| ["invoke", "ok"].map(|kind| event(kind, rest));
    let [write, read] = [":f :write, :value 1", ":f :read, :value 1"].map(|it| call(it).join("\n"));
    let [begun, ended] = call(":f :write, :value 2");
    let nemesis = |value| format!("{{:process :nemesis, :type :info, :value {value}}}");
    for between in [
        format!("#_{begun}\n#_ {ended}"),
        format!("#_\n{begun} #_#jepsen.history.Op{ended}"),
        format!("#_ #_ {begun}\n{ended}"),
        format!("#_[{begun}\n{ended}]"),
        "#_note #_\"a { text\" #_:word".to_owned(),
        nemesis("[##Inf ##-Inf\n##NaN]"),
        nemesis(r#"[\( \} \" \; \\ \newline \u00e9 \键]"#),
        nemesis(r#"[#"\d+\"[(" #_ #_ 1 2]"#),
    ] {
        assert_eq!(verdict(&format!("[{write}\n{between}\n{read}]")), "legal", "{between}");
    }
    for discarded in ["##Inf", r"\a", r"\(", r#"#"a""#, r#"#inst "2027""#] {
        let stale = format!(
            "{write}\n{begun}\n#_{discarded}\n{ended}\n{}",
            read.replace(":process 0", ":process 1")
        );
        assert_eq!(verdict(&stale), "illegal register", "{discarded}");
    }
    for (written, seen, expected) in [
        ("#_2 1 #_:a", "1", "legal"),
        (r"\a", r"\u0061", "legal"),
        (r"\a", "\"a\"", "illegal register"),
        ("#\"a\"", "\"a\"", "illegal register"),
        ("##Inf", "##Inf", "legal"),
        ("##Inf", "##-Inf", "illegal register"),
    ] {
        let calls = [format!(":f :write, :value {written}"), format!(":f :read, :value {seen}")];
        let events = calls.iter().flat_map(|it| {
            ["invoke", "ok"].map(|kind| format!("{{:process 0, :type :{kind}, {it}}}"))
        });
        assert_eq!(verdict(&events.collect::<Vec<_>>().join("\n")), expected, "{written}");
    }
    assert!(decide(&format!("[{write} #_]")).is_err());
}

#[test]
fn a_read_without_a_key_and_a_row_without_bars_are_read() {
    assert_eq!(verdict("Ann: |-write(k=7)-|\nBen:                 |-read()→7-|"), "legal");
    assert_eq!(verdict("Ann: |-write(k=7)-|\nBen:                 |-read()→8-|"), "illegal k");
    assert_eq!(verdict("P1: W(k)u\nP2:        R(k)u  W(k)v"), "legal");
    assert_eq!(verdict("P1: W(k)u W(k)v\nP2:              R(k)u"), "illegal k");
    assert_eq!(verdict("P1: W(k)u W(k)v\nP2:        R(k)u"), "legal");
    for refused in [
        "|-Wx1-| |-Wy1-| |-read()→1-|",
        "P1: |-Wx1-|\nP2: R(x)1",
        "P1: W(x)1\nP2: |-Rx1-|",
        "P1: W(x)a W(x)b\nP2            R(x)a",
        "Alice: W(x)a W(x)b\nP2:           R(x)a",
    ] {
        assert!(decide(refused).is_err(), "{refused}");
    }
}

#[test]
fn values_that_differ_only_in_their_type_get_no_verdict() {
    let history = |calls: &str| {
        let events =
            calls.split("; ").flat_map(|it| ["invoke", "ok"].map(|to| format!("0 :{to} :{it}")));
        events.collect::<Vec<_>>().join("\n")
    };
    for (calls, line) in [
        (r#"write 1; read "1""#, 4),
        (r#"write "1"; write 2; read 2; cas [1 3]"#, 7),
        (r#"write nil; read "nil""#, 4),
        (r#"write :a; write 1; read "a""#, 6),
        ("write :a; read a", 4),
        ("write true; read :true", 4),
        (r#"write [1 5]; read ["1" 5]"#, 3),
    ] {
        let error = decide(&history(calls)).expect_err(calls);
        assert!(error.line == line && error.to_string().contains("one type"), "{calls}: {error}");
    }
    for calls in [
        r#"write 1; write "2"; read "2"; write :a; read :a; cas [:a 1]; read 1"#,
        r#"write "1"; append "2"; read "12""#,
        "write 1; write nil; read nil; write 1; read 1",
        r#"read nil; write "nil"; read "nil""#,
        r#"write [1 "1"]; read [1 "1"]; write [:a "a"]"#,
    ] {
        assert_eq!(verdict(&history(calls)), "legal", "{calls}");
    }
}

/// The positions of the calls that contradict each other, and the replies that the last could have had.
fn contradiction(text: &str) -> (Vec<usize>, String) {
    let Decision { judged, doubt, .. } = decide(text).expect("it can be read");
    let (Judgement::Illegal(found), None) = (judged.judgement, doubt) else { panic!("{text}") };
    let mut reader = Reader::default();
    reader.text(text).expect("it can be read");
    let parsed = reader.parsed().expect("it is whole");
    let (keys, _) = parsed.decide_keys(100_000, &mut Budget::new(100_000), MissingKey::AsShown);
    let of_page = keys.into_iter().find(|it| it.key == found.key).map(|it| it.judged.judgement);
    assert_eq!(of_page, Some(Judgement::Illegal(found.clone())), "{text}");
    let last = found
        .culprits
        .last()
        .iter()
        .flat_map(|it| &it.could_have_seen)
        .map(ToString::to_string)
        .collect();
    (found.culprits.iter().map(|it| it.operation).collect(), last)
}

#[test]
fn a_report_has_the_contradiction_that_no_first_value_explains() {
    let read = |value| format!(r#"get x {{"value":"{value}"}}"#);
    let [old, a, other] = ["old", "a", "other"].map(read);
    let at = |value, version| format!(r#"get x {{"value":"{value}","version":{version}}}"#);
    for (calls, culprits, legal) in [
        (format!("{old}; put x a; put x b; {a}"), &[1, 2, 3][..], "b"),
        (format!("{old}; put x a; {old}"), &[1, 2], "a"),
        (format!("{old}; {other}"), &[0, 1], "old"),
        (format!("{old}; append x a; {old}"), &[1, 2], "olda"),
        (format!("delete x; put x a; put x b; {a}"), &[1, 2, 3], "b"),
        (format!("{}; put x@5 a; {}", at("old", 5), at("old", 5)), &[1, 2], "a at 6"),
        (format!(r#"get y {{"value":"1"}}; {old}; put x a; {old}"#), &[2, 3], "a"),
    ] {
        assert_eq!(contradiction(&in_turn(&calls)), (culprits.to_vec(), legal.into()), "{calls}");
    }
    assert_eq!(contradiction("|-Rx7-| |-Wx1-| |-Wx2-| |-Rx1-|").0, [1, 2, 3]);
    assert_eq!(contradiction("|-Rx1-| |-Wx1-|").0, [0]);
}

#[test]
fn the_keys_that_fail_are_counted() {
    let stale = |key| format!(r#"put {key} a; get {key} "no-key""#);
    let (used, right) =
        (r#"get u {"value":"old"}"#, r#"put r a; get r {"value":"a"}; get s "maybe""#);
    let failing = ["x", "y", "z"].map(stale).join("; ");
    for calls in [format!("{failing}; {used}; {right}"), format!("{used}; {right}; {failing}")] {
        let keys = decide(&in_turn(&calls)).expect("it can be read").keys;
        assert_eq!(keys, Some(KeyCount { all: 6, failing: 3, undecided: 1 }), "{calls}");
    }
}

/// A console of Jepsen up to the return of a stale read.
const CONSOLE: &str = "INFO  jepsen.core - Running test\n0 :invoke :write 1\n0 :ok :write 1\n\
    0 :invoke :write 2\n0 :ok :write 2\n1 :invoke :read nil\n";

#[test]
fn colour_codes_change_nothing() {
    let green = |text: &str| format!("\u{1b}[1;32m{text}\u{1b}[0m");
    let events = format!("{CONSOLE}1 :ok :read 1");
    let json = in_turn(r#"put x a; get x "no-key""#);
    for (text, word) in
        [(&*events, ":ok"), (&events, "1"), (&json, "\"op\""), ("|-Wx1-|\n        |-Rx0-|", "|")]
    {
        let lines: Vec<String> = text.lines().map(green).collect();
        for coloured in [text.replace(word, &green(word)), lines.join("\r\n")] {
            assert_eq!(decide(&coloured), decide(text), "{coloured}");
        }
    }
}

#[test]
fn a_line_with_an_event_is_never_skipped() {
    let as_utf16 = |text: &str, unit: fn([u8; 2]) -> u16| {
        String::from_utf16_lossy(
            &text.as_bytes().as_chunks().0.iter().map(|it| unit(*it)).collect::<Vec<_>>(),
        )
    };
    let hidden = as_utf16("1 :ok :read 1\n", u16::from_le_bytes);
    let map = "{:process 1, :type :ok, :f :read, :value 1}";
    let json = in_turn("put x a");
    for line in [
        "1 [32m:ok[0m :read 1",
        "1 ^[[32m:ok^[[0m :read 1",
        "\u{1b}]0;1 :ok :read 1",
        "1,:ok,:read,1",
        "1\u{200b}:ok\u{200b}:read 1",
        "1 :OK :READ 1",
        "1 ok read 1",
        ":c1 :ok :read 1",
        ":nemesis :info :stop nil1 :ok :read 1",
        "```1,:ok,:read,1",
        "C1: |-Rx1-|",
        map,
        &json,
        &hidden,
        &as_utf16("1 :ok :read 1\n", u16::from_be_bytes),
        &as_utf16(map, u16::from_le_bytes),
        &format!("{hidden}2 :invoke :read nil"),
        &format!("# The end{hidden}"),
    ] {
        assert_eq!(
            decide(&format!("{CONSOLE}{line}\nDone.\n")).err().map(|it| it.line),
            Some(7),
            "{line}"
        );
    }
    for (text, line) in [
        (format!("Run 1\n0 :INVOKE :write 9\n{CONSOLE}"), 2),
        (format!("Run 1\n{map}\n{CONSOLE}"), 2),
        (format!("C1: |-Wx1-|\n{CONSOLE}"), 1),
        (format!("C1: |-Wx1-|\n{json}"), 2),
        (format!("```\n{json}\n```\n> {json}"), 4),
        (map.replace(":process 1", ":process \"1\""), 1),
    ] {
        assert_eq!(decide(&text).err().map(|it| it.line), Some(line), "{text}");
    }
}

#[test]
fn ordinary_lines_of_a_console_are_skipped() {
    for line in [
        "2027-01-05 10:00:00,100 INFO read timeout on n1",
        "HTTP 200 OK GET /v2/keys/r",
        "INFO  jepsen.core - {:read :ok, :write :ok}",
        "WARN  jepsen.core - Process 3 crashed in {:process 3, :type :invoke, :f :read}",
        "  {:process 1, :type :ok, :f :read, :value 1}",
        "{:valid? false, :ok-count 3, :by-f {:read {:ok-count 2}}}",
        " :ok-count 3, :read {:valid? true",
        ":nemesis :info :read nil",
        ":nemesis :invoke :start nil",
        "# 1 :ok :read 2",
        "Analysis invalid! (ﾉಥ益ಥ）ﾉ ┻━┻",
        "正在检查历史记录是否线性一致，请稍候",
        "[--setup--] |-- src/main.clj",
        "\u{1b}[2K\u{1b}[1Aprogress 40%",
    ] {
        assert_eq!(
            verdict(&format!("{CONSOLE}{line}\n1 :ok :read 1")),
            "illegal register",
            "{line}"
        );
    }
}
