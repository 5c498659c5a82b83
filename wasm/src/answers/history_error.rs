//! The errors in the lines of a history.

use crate::error::LabError;
use kvraft_engine::sentence::{Fact, Facts, Sentence, Word, listed};
use kvraft_sim::history::{Limit, LineError, Wrong};

impl From<&LineError> for LabError {
    fn from(error: &LineError) -> Self {
        let (reason, about) = reason(&error.kind);
        let mut facts =
            vec![("line", Fact::Number(error.line)), ("reason", Fact::Words(vec![reason]))];
        facts.extend(about);
        Self::new(
            "history-line",
            Sentence::new("The history cannot be read: line {line}: {reason}.", facts),
        )
    }
}

listed!(
    pub(crate) const WORDS: &[&Word];

    const FORMAT: &Word = &Word::new(
        "history-format",
        "neither JSON Lines, a Jepsen log nor a Porcupine log begins so",
    );
    const EXPECTED: &Word = &Word::new("history-expected", "expected {expected}");
    const JSON: &Word = &Word::new("history-json", "expected a JSON object: {detail}");
    const UNKNOWN: &Word = &Word::new("history-unknown", "unknown field `{found}`");
    const OPERATION: &Word =
        &Word::new("history-operation", "unknown operation `{found}`; expected one of {known}");
    const MEMBER: &Word = &Word::new("history-member", "`{key}` must be {expected}");
    const REPLY: &Word = &Word::new(
        "history-reply",
        "`{found}` is no reply that this call can have; for a call with an unknown result, write `ErrMaybe`",
    );
    const BACKWARDS: &Word = &Word::new("history-backwards", "it returns before it is called");
    const OVERLAP: &Word = &Word::new(
        "history-overlap",
        "process {process} has not returned yet from its call of line {since}",
    );
    const GAP: &Word = &Word::new(
        "history-gap",
        "client {process}'s operation {missing} is missing before this one",
    );
    const RETURN: &Word = &Word::new("history-return", "process {process} has not called this");
    const TOO_LONG: &Word =
        &Word::new("history-too-long", "the history is too long; the limit is {max} operations");
    const TOO_LARGE: &Word =
        &Word::new("history-too-large", "the history is too long; the limit is {max} bytes");
    const TOO_MANY_BARS: &Word =
        &Word::new("history-too-many-bars", "the history is too long; the limit is {max} bars");
);

/// The reason for an error in a line, with separate facts.
fn reason(wrong: &Wrong) -> (&'static Word, Facts) {
    let said = |what: &str| ("expected", Fact::Said(what.to_owned()));
    let process = |process: &u64| ("process", Fact::Number(*process));
    if let Some((found, known)) = wrong.unknown_operation() {
        return (OPERATION, vec![("found", Fact::name(&found)), ("known", Fact::names(known))]);
    }
    match wrong {
        Wrong::Format => (FORMAT, vec![]),
        Wrong::Syntax(what) => match what.strip_prefix("a JSON object: ") {
            // The message of serde_json without the position, because the error has the line.
            Some(detail) => {
                let detail = detail.split(" at line ").next().unwrap_or(detail);
                (JSON, vec![("detail", Fact::Said(detail.to_owned()))])
            }
            None => (EXPECTED, vec![said(what)]),
        },
        Wrong::Unknown(member) => (UNKNOWN, vec![("found", Fact::name(member))]),
        Wrong::Member(name, what) => (MEMBER, vec![("key", Fact::name(name)), said(what)]),
        Wrong::Reply(reply) => (REPLY, vec![("found", Fact::name(reply))]),
        Wrong::Backwards => (BACKWARDS, vec![]),
        Wrong::Overlap { process: one, since } => {
            (OVERLAP, vec![process(one), ("since", Fact::Number(*since))])
        }
        Wrong::Gap { process: one, expected } => {
            (GAP, vec![process(one), ("missing", Fact::Number(*expected))])
        }
        Wrong::Return { process: one } => (RETURN, vec![process(one)]),
        Wrong::TooLong(limit) => {
            let (word, max) = match *limit {
                Limit::Operations(max) => (TOO_LONG, max as u64),
                Limit::Bytes(max) => (TOO_LARGE, max),
                Limit::Bars(max) => (TOO_MANY_BARS, max as u64),
            };
            (word, vec![("max", Fact::Number(max))])
        }
    }
}
