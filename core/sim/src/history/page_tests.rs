//! Pages as the course's tester leaves them, and the verdicts of its model.

use super::{Limits, LineError, Parsed, Reader};
use crate::check::linearizability::{Judgement, MissingKey, Semantics, judge_calls_as};
use kvraft_engine::kv::Answer;

fn read(text: &str) -> Result<Parsed, LineError> {
    let mut reader = Reader::new(Limits::default());
    reader.text(text)?;
    reader.parsed()
}

fn judge(text: &str) -> Judgement {
    let parsed = read(text).unwrap_or_else(|error| panic!("{error}: {text}"));
    judge_calls_as(&parsed.history.calls, 10_000, parsed.semantics(MissingKey::AsShown)).judgement
}

fn is_legal(text: &str) -> bool {
    let judgement = judge(text);
    assert!(!matches!(judgement, Judgement::Unknown { .. }), "a small history needs few steps");
    matches!(judgement, Judgement::Linearizable(_))
}

fn refusal(text: &str) -> String {
    read(text).expect_err("it is wrong").to_string()
}

/// A page as Porcupine draws it: each operation with its times, in the words of the model. The
/// first is of client -1, as the tester's own reads are.
fn page(operations: &[(u64, u64, &str)]) -> String {
    let elements: Vec<String> = (-1..)
        .zip(operations)
        .map(|(client, (start, end, text))| {
            let text = serde_json::Value::from(*text);
            format!(r#"{{"ClientId":{client},"Start":{start},"OriginalStart":"{start}","End":{end},"Description":{text}}}"#)
        })
        .collect();
    let history = elements.join(",");
    format!(
        "<!DOCTYPE html>\n<html>\n<body><script>\nconst data = {{\"Partitions\":[{{\"History\":[{history}],\
         \"PartialLinearizations\":[[{{\"Index\":0,\"StateDescription\":\"\\\"History\\\"\"}}]]}}],\"Annotations\":[]}}\n\
         render(data)\n</script></body></html>\n"
    )
}

#[test]
fn the_page_of_a_test_until_2024_is_read() {
    // In the lab until 2024, a missing key reads as "".
    let old = [
        (0, 9, "get('x') -> ''"),
        (10, 19, "put('x', 'it's, ', a')"),
        (20, 29, "append('x', ') -> 'b')"),
    ];
    let read = |text| [&old[..], &[(30, 39, text)]].concat();
    assert!(is_legal(&page(&read("get('x') -> 'it's, ', a) -> 'b'"))));
    assert!(!is_legal(&page(&read("get('x') -> ''"))));
    // Quotes are escaped as Go writes them.
    assert!(is_legal(&page(&[
        (0, 1, r#"put("x", "a \"b\"")"#),
        (2, 3, r#"get("x") -> "a \"b\"""#)
    ])));
    let other = refusal(&page(&[(0, 1, "enqueue(3)")]));
    assert!(
        other.starts_with("line 4: expected an operation of the lab")
            && other.contains("enqueue(3)"),
        "{other}"
    );
}

/// A page whose operations follow each other.
fn in_turn(operations: &[&str]) -> String {
    page(&(0..).zip(operations).map(|(at, text)| (10 * at, 10 * at + 5, *text)).collect::<Vec<_>>())
}

const FIRST: &str = "put('x', 'a', '0') -> ('OK')";

#[test]
fn a_client_may_be_negative() {
    let parsed = read(&in_turn(&[FIRST])).expect("it is a page");
    assert_eq!(parsed.client(&parsed.history.calls[0]), -1);
    assert_eq!(parsed.semantics(MissingKey::Told), Semantics::Course);
}

#[test]
fn a_put_with_err_maybe_takes_effect_by_its_return_if_its_version_fits() {
    let (fits, early) =
        ("put('x', 'b', '1') -> ('ErrMaybe')", "put('x', 'c', '2') -> ('ErrMaybe')");
    let (old, new) = ("get('x') -> ('a', '1', 'OK')", "get('x') -> ('b', '2', 'OK')");
    assert!(is_legal(&in_turn(&[FIRST, fits, new])));
    let Judgement::Illegal(found) = judge(&in_turn(&[FIRST, fits, old])) else { panic!() };
    assert_eq!(found.culprits.iter().map(|one| one.operation).collect::<Vec<_>>(), [0, 1, 2]);
    // A version that fits only after the return does not count.
    assert!(is_legal(&in_turn(&[FIRST, early, old, fits, new])));
    assert!(!is_legal(&in_turn(&[FIRST, early, fits, "get('x') -> ('c', '3', 'OK')"])));
    // Beside the first Put, it may have come too early.
    assert!(is_legal(&page(&[(0, 9, FIRST), (0, 9, fits), (20, 29, old)])));
}

#[test]
fn many_puts_with_err_maybe_at_once_need_few_steps() {
    let mut operations = vec![(0, 9, "put('x', 'b', '0') -> ('ErrMaybe')"); 40];
    operations.push((20, 29, "get('x') -> ('', '0', 'ErrNoKey')"));
    assert!(!is_legal(&page(&operations)));
}

#[test]
fn the_other_answers_count_as_in_the_course() {
    for (operations, is_right) in [
        (&["get('x') -> ('', '0', 'ErrNoKey')", FIRST][..], true),
        (&[FIRST, "get('x') -> ('', '0', 'ErrNoKey')"], false),
        (&[FIRST, "put('x', 'b', '0') -> ('ErrVersion')"], true),
        (&[FIRST, "put('x', 'b', '1') -> ('ErrVersion')"], false),
        (&[FIRST, "put('x', 'b', '0') -> ('OK')"], false),
        (&["put('x', 'b', '1') -> ('ErrVersion')"], true),
        // The model knows no other errors of a Put.
        (&["put('x', 'b', '1') -> ('ErrNoKey')"], false),
        (&["put('x', 'b', '0') -> ('ErrWrongLeader')"], false),
        (&["put('x', 'b', '0') -> ('')"], false),
        // Of a Get it compares only the value.
        (&[FIRST, "get('x') -> ('a', '7', 'ErrMaybe')"], true),
        (&[FIRST, "get('x') -> ('', '0', 'ErrWrongLeader')"], false),
        (&["put('x', '', '0') -> ('OK')", "get('x') -> ('', '0', 'ErrNoKey')"], true),
        (&[FIRST, "get('y') -> ('', '0', 'OK')"], true),
    ] {
        assert_eq!(is_legal(&in_turn(operations)), is_right, "{operations:?}");
    }
    let no_key = in_turn(&["put('x', 'b', '1') -> ('ErrNoKey')"]);
    let Judgement::Illegal(found) = judge(&no_key) else { panic!() };
    assert_eq!(found.culprits[0].could_have_seen, [Answer::WrongVersion { actual: 0 }]);
}

#[test]
fn a_value_may_be_any_text() {
    for value in [r#"{"Id":0,"V":1}"#, "a', '1') -> ('OK')", "\\n\n\"History\":", "', '", "'"] {
        let put = format!("put('x', '{value}', '0') -> ('OK')");
        let get = |value: &str| format!("get('x') -> ('{value}', '1', 'OK')");
        assert!(is_legal(&in_turn(&[&put, &get(value)])), "{value}");
        assert!(!is_legal(&in_turn(&[&put, &get(&value[1..])])), "{value}");
    }
}

#[test]
fn a_page_of_annotations_names_the_way_on() {
    let data = r#"{"Partitions":[],"Annotations":[{"Tag":"Server 0","Description":"History"}]}"#;
    let words = refusal(&format!("<html>\nconst data = {data}\n</html>"));
    assert!(
        words.contains("only the tester's annotations") && words.contains("`go test`"),
        "{words}"
    );
}
