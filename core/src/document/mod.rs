//! Recognises documents: a file, a pasted text, an argument, an address. The page, the element and
//! the command all use this one decision.
//!
//! | document | condition |
//! | --- | --- |
//! | [`Document::Scenario`] | it begins with a brace: a scenario, a recording |
//! | [`Document::Link`] | it contains `#r=`, in an address, a tag, Markdown or a mail; or it is the part after `#r=` |
//! | [`Document::Address`] | it names a scenario of the page: an address with `scenario=`, a tag |
//! | [`Document::History`] | [`history`] can read it |
//! | [`Document::Evidence`] | it has lines of a trace, or of the log of a Raft |
//!
//! A code fence around the text, white space in a link, and signs after a link that cannot be part
//! of it are ignored.

mod kinds;

mod link;

pub use kinds::{Document, Unknown};
pub use link::{FoundLink, links};

use crate::encoding;
use crate::evidence;
use crate::history;
use serde_json::{Deserializer, Value};

/// Recognises the content of a file.
pub fn open(bytes: &[u8]) -> Result<Document, Unknown> {
    recognize(&encoding::decode(bytes).map_err(Unknown::Encoding)?)
}

/// Recognises a text.
pub fn recognize(text: &str) -> Result<Document, Unknown> {
    let text = bare(text);
    match text.chars().next() {
        None => Err(Unknown::Empty),
        Some('{') if text.starts_with("{Node ") => Ok(Document::Evidence),
        Some('{') => object(text),
        Some('[') if object(text[1..].trim_start()) == Ok(Document::Evidence) => {
            Ok(Document::Evidence)
        }
        Some('[' | '(') if is_history(text) => Ok(Document::History),
        Some(_) if evidence::is_trace(text) => Ok(Document::Evidence),
        Some(_) => match link::find(text) {
            Some(found) => found,
            None if is_history(text) => Ok(Document::History),
            None if text.starts_with("(?<tick>") => Err(Unknown::Trace),
            None if evidence::is_log(text) => Ok(Document::Evidence),
            None => Err(Unknown::Begins(beginning(text))),
        },
    }
}

/// The text without the signs that mail, editors and Markdown put around it.
fn bare(text: &str) -> &str {
    let is_blank = |c: char| c.is_whitespace() || ['\u{feff}', '\u{200b}'].contains(&c);
    let text = text.trim_matches(is_blank);
    let fenced = text.strip_prefix("```").and_then(|rest| rest.split_once('\n'));
    let inner = fenced.and_then(|(_, inner)| inner.trim_end().strip_suffix("```"));
    inner.map_or(text, |inner| inner.trim_matches(is_blank))
}

/// Recognises a text that begins with a brace, by the names in its first object. A text that cannot
/// be parsed counts as a scenario, because the parser of scenarios reports the error and its place.
fn object(text: &str) -> Result<Document, Unknown> {
    if text.starts_with("{:") {
        return Ok(Document::History);
    }
    let first = Deserializer::from_str(text).into_iter::<Value>().next();
    let has = |name: &str| matches!(&first, Some(Ok(value)) if value.get(name).is_some());
    if has("e") {
        Ok(Document::Evidence)
    } else if has("op") && has("client") || has("type") && has("process") {
        Ok(Document::History)
    } else if has("tag") && has("event") {
        Err(Unknown::Trace)
    } else {
        Ok(Document::Scenario(text.to_owned()))
    }
}

/// Whether a history begins with this text. On a console, other lines may come before it.
fn is_history(text: &str) -> bool {
    const LINES: usize = 1000;
    if let Some(inner) = text.strip_prefix(['[', '(']) {
        let inner = inner.trim_start();
        return inner.starts_with("{:") || matches!(object(inner), Ok(Document::History));
    }
    if text.starts_with('<') {
        return history::is_page(text);
    }
    text.starts_with("#jepsen")
        || text
            .lines()
            .take(LINES)
            .any(|line| history::Format::of(line) == Some(history::Format::Jepsen))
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
