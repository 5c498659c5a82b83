//! The page that Porcupine draws of a history, which a failing test of the lab writes. It has a
//! line `const data = {"Partitions":[{"History":[…],…}],…}`, in which the tester's model describes
//! each operation in words.
//!
//! | year | |
//! | --- | --- |
//! | until 2024 | `get('x') -> 'a'` · `put('x', 'a')` · `append('x', 'a')` |
//! | since 2025 | `get('x') -> ('a', '1', 'OK')` · `put('x', 'a', '0') -> ('OK')` |

use super::edn;
use super::error::Wrong;
use super::events::{Events, Page};
use crate::check::linearizability::{Call, Outcome};
use kvraft_engine::kv::{Answer, Command, ReadMode, Text};
use serde_json::{Deserializer, Value};

const HISTORY: &str = "\"History\":";

/// The error for a page without operations, which a failing test of Raft leaves since 2025.
pub(super) const ONLY_ANNOTATIONS: &str = "operations of clients, but this page has only the tester's \
    annotations; check the output of `go test` instead, or trace the test with the tap";

/// Whether this text contains the data of a page.
pub(crate) fn has_data(text: &str) -> bool {
    text.contains("const data = ") && (text.contains(HISTORY) || text.contains("\"Partitions\":"))
}

/// Reads the line with the history. The rest of the line, which may be much longer, is skipped.
pub(super) fn read(text: &str, line: u64, events: &mut Events) -> Result<(), Wrong> {
    let mut rest = text;
    events.page.get_or_insert(Page::Plain);
    // In JSON, a quote within a string always has a backslash before it, so this finds only the
    // member.
    while let Some(at) = rest.find(HISTORY) {
        rest = &rest[at + HISTORY.len()..];
        let mut values = Deserializer::from_str(rest).into_iter::<Value>();
        let wrong = || Wrong::expected("the history of a page that Porcupine has drawn");
        let history = values.next().and_then(Result::ok).ok_or_else(wrong)?;
        rest = &rest[values.byte_offset()..];
        for element in history.as_array().into_iter().flatten() {
            let number = |name: &str| element.get(name).and_then(Value::as_u64);
            // The tester itself reads keys as client -1.
            let client = element.get("ClientId").and_then(Value::as_i64).map(i64::cast_unsigned);
            let call = (client, number("Start"), number("End"));
            let (Some(process), Some(call), Some(returned)) = call else { return Err(wrong()) };
            let description =
                element.get("Description").and_then(Value::as_str).unwrap_or_default();
            let (command, outcome) = operation(description).ok_or_else(|| {
                Wrong::Syntax(format!(
                    "an operation of the lab, such as `get('x') -> 'a'`, not `{}`",
                    description.chars().take(80).collect::<String>()
                ))
            })?;
            if returned < call {
                return Err(Wrong::Backwards);
            }
            if matches!(command, Command::PutAt { .. }) || command.read_mode() == ReadMode::Version
            {
                events.page = Some(Page::Versioned);
            }
            let returned = Some(returned);
            events.free_operation(line, Call { process, command, call, returned, outcome });
        }
    }
    Ok(())
}

/// Parses the words with which the tester's model describes an operation.
fn operation(text: &str) -> Option<(Command, Outcome)> {
    let (name, rest) = text.split_once('(')?;
    // The input of a Get is short, and its output may be any text. For the others, it is the other
    // way round.
    let is_get = name == "get";
    let mut ends = rest.match_indices(") -> ").map(|(at, _)| at).filter(|at| {
        let output = &rest[at + ") -> ".len()..];
        output.starts_with(['(', '\'', '"'])
    });
    let end = if is_get { ends.next() } else { ends.last() };
    let answered =
        end.and_then(|end| described(name, &rest[..end], Some(&rest[end + ") -> ".len()..])));
    // Until 2024 a write has no output, so an arrow in it belongs to its value.
    answered.or_else(|| described(name, rest.strip_suffix(')').filter(|_| !is_get)?, None))
}

/// Parses the input and the output of an operation.
fn described(name: &str, input: &str, output: Option<&str>) -> Option<(Command, Outcome)> {
    let is_get = name == "get";
    let is_versioned = output.is_some_and(|output| output.starts_with('('));
    let input = words(input, usize::from(!is_get), usize::from(!is_get && is_versioned))?;
    let output = output.map(|output| {
        let inner = output.strip_prefix('(').and_then(|inner| inner.strip_suffix(')'));
        words(inner.unwrap_or(output), 0, if inner.is_some() && is_get { 2 } else { 0 })
    });
    let mut input = input.into_iter();
    let (key, value) = (input.next()?, input.next());
    let command = match name {
        "get" if is_versioned => Command::Get { key, via: ReadMode::Version },
        "get" => Command::get(key),
        "put" => match input.next() {
            Some(version) => Command::PutAt { key, value: value?, version: version.parse().ok()? },
            None => Command::Put { key, value: value? },
        },
        "append" => Command::Append { key, value: value? },
        _ => return None,
    };
    let output = match output {
        Some(output) => output?,
        None => return Some((command, Outcome::Answered(Answer::Ok))),
    };
    let answer = match (&command, &output[..]) {
        // The course's model does not look at the error of a Get.
        (Command::Get { .. }, [value, version, _]) => match version.parse().ok()? {
            0 if value.is_empty() => Answer::NoKey,
            version => Answer::Versioned { value: value.clone(), version },
        },
        (Command::Get { .. } | Command::Append { .. }, [value]) => Answer::Value(value.clone()),
        (_, [error]) => match &**error {
            "OK" => Answer::Ok,
            "ErrNoKey" => Answer::NoKey,
            "ErrVersion" => return Some((command, Outcome::Refused)),
            "ErrMaybe" => Answer::Maybe,
            // No Put has this answer, and the course's model rejects it too.
            _ => Answer::Value(error.clone()),
        },
        _ => return None,
    };
    Some((command, Outcome::Answered(answer)))
}

/// Parses quoted words with commas between them: `first` short ones, one that may be any text,
/// `last` short ones. Texts in single quotes are not escaped.
fn words(text: &str, first: usize, last: usize) -> Option<Vec<Text>> {
    if text.starts_with('"') {
        let (mut words, mut rest) = (Vec::new(), text);
        while !rest.is_empty() {
            let (word, behind) = edn::value(rest).ok()?;
            words.push(word.to_string().into());
            rest = edn::skip_blank(behind);
        }
        return (words.len() == first + 1 + last).then_some(words);
    }
    let mut inner = text.strip_prefix('\'')?.strip_suffix('\'')?;
    let (mut words, mut behind): (Vec<Text>, Vec<Text>) = (Vec::new(), Vec::new());
    for _ in 0..first {
        let (word, rest) = inner.split_once("', '")?;
        words.push(word.into());
        inner = rest;
    }
    for _ in 0..last {
        let (rest, word) = inner.rsplit_once("', '")?;
        behind.push(word.into());
        inner = rest;
    }
    words.push(inner.into());
    words.extend(behind.into_iter().rev());
    Some(words)
}
