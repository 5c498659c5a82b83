//! Replies in typed bars.

use crate::check::linearizability::{Budget, Judgement, MissingKey};
use crate::history::{LineError, Parsed, Reader, Wrong};

fn parsed(text: &str) -> Result<Parsed, LineError> {
    let mut reader = Reader::default();
    reader.text(text)?;
    reader.parsed()
}

/// One row, with a bar for each label between semicolons.
fn row(labels: &str) -> String {
    format!("C1: |-{}-|", labels.replace("; ", "-| |-"))
}

/// None without a verdict.
fn is_linearizable(labels: &str) -> Option<bool> {
    let parsed = parsed(&row(labels)).unwrap_or_else(|error| panic!("{labels}: {error}"));
    let decision = parsed.decide(&mut Budget::new(100_000), MissingKey::AsShown);
    let is_legal = matches!(decision.judged.judgement, Judgement::Linearizable(_));
    decision.doubt.is_none().then_some(is_legal)
}

#[test]
fn a_bar_takes_each_reply_of_json_lines() {
    let (get, put) = (r#""get""#, r#""put","value":"a""#);
    let (put_at, append) = (r#""put","value":"a","version":2"#, r#""append","value":"a""#);
    let (delete, cas) = (r#""delete""#, r#""cas","expected":"b","value":"a""#);
    for (operation, call, answer, replies) in [
        (get, "Get(x)", r#"{"value":"a"}"#, "a"),
        (
            get,
            "Get(x)",
            r#"{"value":"a","version":2}"#,
            "(a,2)|a, 2|a at 2|a@2|(a,v2)|('a', '2', 'OK')",
        ),
        (
            get,
            "Get(x)",
            r#""no-key""#,
            r#"no-key|ErrNoKey|KeyNotFound|("",0)|("",0,ErrNoKey)|(,0)"#,
        ),
        (get, "Get(x)", r#""maybe""#, "maybe|ErrMaybe|ErrWrongLeader|ErrWrongGroup|ErrTimeout"),
        (put, "Put(x,a)", r#""maybe""#, "maybe|ErrMaybe|ErrWrongLeader|timeout"),
        (put_at, "Put(x,a,2)", r#""ok""#, "ok|OK"),
        (put_at, "Put(x,a,version=2)", r#""refused""#, "refused|ErrVersion"),
        (put_at, "x.put(a,2)", r#"{"actual":3}"#, "ErrVersion(3)"),
        (put_at, "Put(x,a,2)", r#""no-key""#, "no-key|ErrNoKey"),
        (put_at, "Put(x,a,2)", r#""ErrMaybe""#, "ErrMaybe|('ErrMaybe')"),
        (append, "Append(x,a)", r#"{"value":"b"}"#, "b|\"b\""),
        (append, "Append(x,a)", r#""value-too-long""#, "value-too-long|ErrValueTooLong"),
        (delete, "Delete(x)", r#""ok""#, "ok"),
        (delete, "Delete(x)", r#""no-key""#, "ErrNoKey"),
        (cas, "CAS(x,b,a)", r#""refused""#, "refused|false"),
        (cas, "CAS(x,b,a)", r#"{"actual":"c"}"#, "ErrCasFailed(c)"),
        (cas, "CAS(x,b,a)", r#""no-key""#, "no-key"),
    ] {
        let meaning = |text: &str| {
            let mut calls = parsed(text).unwrap_or_else(|it| panic!("{text}: {it}")).history.calls;
            let call = calls.remove(0);
            (call.command, call.outcome)
        };
        let line = format!(
            r#"{{"client":1,"call":0,"return":1,"key":"x","op":{operation},"answer":{answer}}}"#
        );
        for reply in replies.split('|').chain([answer]) {
            for text in [row(&format!("{call}->{reply}")), row(&format!("{call} = {reply}"))] {
                assert_eq!(meaning(&text), meaning(&line), "{text}");
            }
        }
    }
}

#[test]
fn replies_decide_the_verdict() {
    for (labels, expected) in [
        ("Put(x,a); Get(x)->ErrWrongLeader; Get(x)->a", Some(true)),
        ("Wx1; Wx2->ErrMaybe; Rx1; Rx2", Some(true)),
        ("Wx1; Wx2 ErrMaybe; Rx2; Rx1", Some(false)),
        ("write(1); write(2)->ErrMaybe; read()->2", Some(true)),
        ("Put(x,a,0)->OK; Put(x,b,1)->ErrMaybe; Get(x)->(b,2)", Some(true)),
        ("Put(x,a,0)->OK; Put(x,b,1)->ErrVersion", Some(false)),
        ("Put(x,a,0)->OK; Put(x,b,0)->OK", Some(false)),
        ("Put(k,a); Append(k,b)->a; Get(k)->ab", Some(true)),
        ("Put(k,a); Append(k,b)->ab", Some(false)),
        (r#"Append(k,0)->""; Get(k)->0"#, Some(true)),
        ("Get(k)->nil; Append(k,a)->nil", Some(true)),
        ("Put(x,a); Get(x)->KeyNotFound", Some(false)),
        ("Get(x)->ErrMaybe", None),
        (r#"Put(x,a); Get(x)->{"value":"timeout"}"#, Some(false)),
        (r#"Put(x,a); Get(x)->{"value":"ErrStale"}"#, Some(false)),
        // A word that the history writes is a value.
        ("Put(x,error); Put(x,ok); Get(x)->error", Some(false)),
        ("Put(x,maybe); Put(x,b); Get(x)->maybe", Some(false)),
        ("W(x)=fail; R(x)=fail; W(x)->1; R(x)->1", Some(true)),
        ("Put(x,false); Get(x)->true", Some(false)),
    ] {
        assert_eq!(is_linearizable(labels), expected, "{labels}");
    }
}

#[test]
fn an_unknown_or_impossible_reply_is_named() {
    assert_eq!(parsed("|-Rx1-| |-Get(x)->Err(503)-|").err().map(|it| it.line), Some(1));
    for (call, replies) in [
        ("Get(x)", "ErrStale|ERR_CLOSED|error|IOException|failed|OK|ErrVersion|timed out|1, 2"),
        ("Get(x)", "DeadlineExceeded|ECONNRESET|EOF"),
        ("Put(x,1)", "ErrStale|ErrVersion|ErrNoKey|fail|a"),
        ("Wx1", "ErrStale|failed"),
        ("Append(x,1)", "ErrStale|ErrNoKey|error"),
        ("Put(x,1,0)", "ErrStale|a"),
    ] {
        for reply in replies.split('|') {
            let text = row(&format!("{call}->{reply}"));
            assert_eq!(
                parsed(&text).err().map(|it| it.kind),
                Some(Wrong::Reply(reply.into())),
                "{text}"
            );
        }
    }
}
