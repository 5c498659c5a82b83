//! Reads a file for `kvraft-lab check`, whichever of the known kinds it is.

use super::input;
use kvraft_debugger::evidence::{self, Evidence, ReadError};
use kvraft_sim::document::{self, Document, Unknown};
use kvraft_sim::history::{self, LineError, Parsed, Wrong};
use kvraft_sim::scenario::{Scenario, story_file};
use kvraft_sim::sniff::without_colours;
use kvraft_store::text::{self, Pieces};
use std::io::{self, Read};
use std::iter;
use std::path::Path;

/// The number of bytes that are read at a time. The first of these tell what the file is, and a log
/// of CI may have megabytes before its first test.
const PIECE: u64 = 4 << 20;

/// The end of each message about a file of another kind.
const KINDS: &str = "`check` reads a trace (raft.jsonl), the output of `go test`, a log of Raft \
    servers, or a history of clients (JSON Lines, Jepsen, Porcupine, or bars such as `|-Wx1-|`).";

/// What a file contains.
pub enum Content {
    History(Box<Parsed>),
    Evidence(Box<Evidence>),
}

/// Why a file cannot be checked.
pub enum Failure {
    File(String),
    Line { line: u64, words: String, is_too_long: bool },
}

impl From<io::Error> for Failure {
    fn from(error: io::Error) -> Self {
        Self::File(error.to_string())
    }
}

impl From<LineError> for Failure {
    fn from(LineError { line, kind }: LineError) -> Self {
        Self::Line { line, words: kind.to_string(), is_too_long: matches!(kind, Wrong::TooLong(_)) }
    }
}

impl From<ReadError> for Failure {
    fn from(error: ReadError) -> Self {
        let words = error.sentence().to_string();
        Self::Line { line: error.line.into(), words, is_too_long: error.is_too_long() }
    }
}

/// Whether a file begins as a history. A pipe does not count, because it can be read only once.
pub fn is_history(file: &Path) -> bool {
    let mut piece = Vec::new();
    let mut read = || input::open(file)?.take(PIECE).read_to_end(&mut piece);
    file.is_file()
        && read().is_ok()
        && document::recognize(&without_colours(&text::decode_lossy(&piece)))
            == Ok(Document::History)
}

/// Reads a file in pieces, because it may be long. `of_runs` gets it if it is a trace or a log.
pub fn read(file: &Path, mut of_runs: evidence::Reader) -> Result<Content, Failure> {
    let mut pieces = pieces_of(input::open(file)?);
    let (beginning, is_lossy) = pieces.next().transpose()?.unwrap_or_default();
    let other = |seems: &str| Failure::File(format!("{seems} {KINDS}"));
    if beginning.starts_with("\0asm") {
        return Err(other(
            "This is a `.wasm` build; `kvraft-lab hunt` or `kvraft-lab test` runs it.",
        ));
    }
    let found = document::recognize(&without_colours(&beginning));
    let seems = match found {
        Ok(Document::Evidence | Document::History) | Err(Unknown::Empty) => None,
        Err(Unknown::NotText) => return Err(other(&Unknown::NotText.to_string())),
        _ if is_lossy => Some(Unknown::NotText.to_string()),
        _ => Some(seeming(&found, &beginning)),
    };
    let pieces = iter::once(Ok((beginning, is_lossy))).chain(pieces);
    if found == Ok(Document::Evidence) {
        for piece in pieces {
            of_runs.text(&piece?.0)?;
        }
        return Ok(Content::Evidence(of_runs.end()?.into()));
    }
    // A history may also begin after more lines of a console than were looked at.
    let refuse = |error: LineError| seems.as_deref().map_or_else(|| error.into(), other);
    let mut of_calls = history::Reader::new(history::Limits::default());
    for piece in pieces {
        let (text, is_lossy) = piece?;
        if is_lossy {
            of_calls.expect_lost_bytes();
        }
        of_calls.text(&text).map_err(refuse)?;
    }
    Ok(Content::History(Box::new(of_calls.parsed().map_err(refuse)?)))
}

/// The text of an input in pieces, each with whether it had invalid bytes.
fn pieces_of(mut input: impl Read) -> impl Iterator<Item = io::Result<(String, bool)>> {
    let mut decoder = Some(Pieces::default());
    iter::from_fn(move || {
        let (mut pieces, mut bytes) = (decoder.take()?, Vec::new());
        let read = input.by_ref().take(PIECE).read_to_end(&mut bytes);
        let piece = pieces.decode(&bytes);
        decoder = (!bytes.is_empty()).then_some(pieces);
        Some(read.map(|_| piece))
    })
}

/// What a text seems to be that is neither a trace, a log nor a history.
fn seeming(found: &Result<Document, Unknown>, text: &str) -> String {
    let played = "`kvraft-lab run` plays it, and `check --challenge` checks it as a solution.";
    match found {
        Ok(Document::Scenario(json)) if Scenario::from_json(json).is_ok() => {
            format!("This is a scenario; {played}")
        }
        Ok(Document::Story(story)) => match story_file(story) {
            Ok(_) => format!("This is a story; {played}"),
            Err(error) => format!("This seems to be a story; {error}"),
        },
        Ok(Document::Challenge(_)) => super::run::CHALLENGE.to_owned(),
        Ok(Document::Lesson(_)) => super::run::LESSON.to_owned(),
        Ok(Document::Scenario(_)) => "This seems to be JSON of another kind.".to_owned(),
        Ok(_) | Err(Unknown::Link(_) | Unknown::Links(_)) => format!("This is a link; {played}"),
        Err(error @ Unknown::Trace) => error.to_string(),
        Err(_) if text.trim_start().starts_with('<') => {
            "This seems to be a web page, but not one of Porcupine. If it shows a log, give the text \
             log that it was made from.".to_owned()
        }
        Err(_) if text.lines().any(|line| line.starts_with("package ")) => {
            "This seems to be source code; run its tests with `kvraft-lab test` in its folder.".to_owned()
        }
        Err(_) => "No line is about a test, a Raft server or a call of a client.".to_owned(),
    }
}
