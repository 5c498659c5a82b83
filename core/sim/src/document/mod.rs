//! Recognises documents: a file, a pasted text, an argument, an address. The page, the element and
//! the command all use this one decision.
//!
//! | document | condition |
//! | --- | --- |
//! | [`Document::Scenario`] | it begins with a brace, and is none of the others: a scenario, a recording |
//! | [`Document::Challenge`] | the same, with `goals` |
//! | [`Document::Story`] | most of its lines are those of [a story](scenario::story_file) |
//! | [`Document::Lesson`] | it has a code block `setup` |
//! | [`Document::Link`] | it contains `#r=`, in an address, a tag, Markdown or a mail; or it is the part after `#r=` |
//! | [`Document::Address`] | it names a scenario of the page: an address with `scenario=`, a tag |
//! | [`Document::History`] | [`history`] can read it |
//! | [`Document::Evidence`] | it has lines of a trace, of `go test`, or of the log of a Raft |
//!
//! A code fence around the text, white space in a link, and signs after a link that cannot be part
//! of it are ignored.

mod kinds;

mod link;

pub use kinds::{Document, Unknown};
pub use link::{FoundLink, links};

use crate::history;
use crate::scenario;
use crate::sniff;
use serde_json::{Deserializer, Value};

/// Recognises a text.
pub fn recognize(text: &str) -> Result<Document, Unknown> {
    let (whole, text) = (text, bare(text));
    match text.chars().next() {
        None => Err(Unknown::Empty),
        Some(_) if sniff::is_binary(text) => Err(Unknown::NotText),
        Some('{') => object(text),
        Some('[') if text[1..].trim_start().starts_with('{') => {
            match object(text[1..].trim_start()) {
                Ok(kind @ (Document::Evidence | Document::History)) => Ok(kind),
                Ok(_) | Err(_) => lines(text),
            }
        }
        Some('(') if text[1..].trim_start().starts_with("{:") => Ok(Document::History),
        Some('<') if history::is_page(text) => Ok(Document::History),
        Some(_) if sniff::is_trace(text) => Ok(Document::Evidence),
        Some(_) if whole.split(['\n', '\r']).any(|line| line.trim_end() == "```setup") => {
            Ok(Document::Lesson(whole.to_owned()))
        }
        Some(_) if scenario::is_story(text) => Ok(Document::Story(whole.to_owned())),
        Some(_) => lines(text),
    }
}

/// Recognises a text whose beginning does not tell what it is.
fn lines(text: &str) -> Result<Document, Unknown> {
    let link = link::find(text);
    if let Some(Ok(link @ Document::Link { .. })) = link {
        return Ok(link);
    }
    // The page finds bars before it asks its own module.
    let is_history =
        has_operations(text) || !sniff::IS_PAGE_MODULE && history::has_typed_calls(text);
    // A test may print a history, which must not hide that the test has failed.
    let is_of_test = if is_history { sniff::has_failed_test } else { sniff::is_test_output };
    if is_of_test(text) {
        return Ok(Document::Evidence);
    }
    match link {
        Some(found) => found,
        None if is_history => Ok(Document::History),
        None if text.starts_with("(?<tick>") => Err(Unknown::Trace),
        None if sniff::is_log(text) => Ok(Document::Evidence),
        // The reader of bars says what is wrong with these.
        None if !sniff::IS_PAGE_MODULE && sniff::has_bar(text) => Ok(Document::History),
        None => Err(Unknown::Begins(beginning(text))),
    }
}

/// The text without the signs that mail, editors and Markdown put around it.
fn bare(text: &str) -> &str {
    let text = sniff::bare(text);
    let fenced = text.strip_prefix("```").and_then(|rest| rest.split_once('\n'));
    let inner = fenced.and_then(|(_, inner)| inner.trim_end().strip_suffix("```"));
    inner.map_or(text, sniff::bare)
}

/// Recognises a text that begins with a brace, by the names in its first object. A text that cannot
/// be parsed counts as a scenario, because the parser of scenarios reports the error and its place.
fn object(text: &str) -> Result<Document, Unknown> {
    if text.starts_with("{:") {
        return Ok(Document::History);
    }
    let line = text.lines().next().unwrap_or_default();
    let mut values = Deserializer::from_str(text).into_iter::<Value>();
    let first = values.next().and_then(Result::ok);
    let rest = text[values.byte_offset()..].trim_start();
    let has = |name: &str| match &first {
        Some(value) => value.get(name).is_some(),
        None => line.contains(&format!("\"{name}\":")),
    };
    let is_log = match &first {
        Some(_) => has("Action") || has("msg") || rest.starts_with('{') || sniff::is_log(rest),
        None => sniff::is_test_output(text) || line.len() > 1 && sniff::is_log(text),
    };
    if has("e") || text.starts_with("{Node ") {
        Ok(Document::Evidence)
    } else if has("op") && has("client") || has("type") && has("process") {
        Ok(Document::History)
    } else if has("tag") && has("event") {
        Err(Unknown::Trace)
    } else if has("goals") || has("level") && has("start") {
        Ok(Document::Challenge(text.to_owned()))
    } else if has("format") || !is_log && !has("client") {
        Ok(Document::Scenario(text.to_owned()))
    } else if has("client") && !has("msg") {
        // A line of a history with a mistake, which its reader names.
        Ok(Document::History)
    } else {
        Ok(Document::Evidence)
    }
}

/// Whether a line begins an operation of a history. Comments and the lines of a console may come
/// before it.
fn has_operations(text: &str) -> bool {
    let is_call = |line: &str| {
        line.trim_start_matches(['[', '(', '#', '_', ' ']).starts_with("{:")
            || line.starts_with("{\"") && line.contains("\"client\"") && line.contains("\"op\"")
            || line.contains(":invoke")
                && history::Format::of(line) == Some(history::Format::Jepsen)
    };
    text.starts_with("#jepsen") || text.lines().any(is_call)
}

/// The first word, for the error message.
fn beginning(text: &str) -> String {
    const SHOWN: usize = 20;
    if text.starts_with('[') {
        return "[".to_owned();
    }
    let word = text.split_whitespace().next().unwrap_or_default();
    if word.chars().count() <= SHOWN {
        return word.to_owned();
    }
    word.chars().take(SHOWN).chain(['…']).collect()
}

#[cfg(test)]
mod tests;
