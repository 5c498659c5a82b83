//! Why a trace or a log cannot be read.

use kvraft_engine::sentence::{Fact, Facts, Sentence, Word};
use std::fmt;

/// An error in a line of a trace or a log.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ReadError {
    /// The line, counted from 1.
    pub line: u32,
    what: &'static Word,
    facts: Facts,
}

words! {
    /// The sentences of all errors, for translations.
    READ_ERRORS:
    EMPTY "trace-empty" "The file is empty."
    ENCODING "trace-encoding" "The file is not UTF-8; save it as UTF-8. If it is an archive, unpack it first."
    WEB_PAGE "trace-web-page" "The file is a web page; give the text log that it was made from."
    TOO_LONG "trace-too-long" "The file has more than {lines} lines or {bytes} bytes; trace fewer tests at a time."
    LINE_TOO_LONG "trace-line-too-long" "The line is longer than 16 MiB; write one event on each line."
    SYNTAX "trace-syntax" "The JSON is invalid at column {column}; write one whole object on each line."
    VERSION "trace-version" "The trace has version {found}; this program reads version 1. Use a newer one."
    MISSING "trace-missing" "The field `{member}` is missing."
    NOT_NUMBER "trace-not-number" "`{member}` must be a whole number, not `{found}`."
    NOT_COUNT "trace-not-count" "`{member}` must be a number of at least 0, not `{found}`."
    TOO_LARGE "trace-too-large" "`{member}` is `{found}`, but the largest number here is {max}."
    NOT_SERVER "trace-not-server" "`{member}` must be a number from {first} to {last}, not `{found}`."
    NOT_TEXT "trace-not-text" "`{member}` must be a text in quotes, not `{found}`."
    NOT_TRUTH "trace-not-truth" "`{member}` must be true or false, not `{found}`."
    NOT_LIST "trace-not-list" "`{member}` must be a list, not `{found}`."
    NOT_OBJECT "trace-not-object" "`{member}` must be an object, not `{found}`."
    NOT_KNOWN "trace-not-known" "`{member}` must be one of {known}, not `{found}`."
    CALL "trace-call" "This is no operation of a history: {reason}."
}

impl ReadError {
    /// An error whose line the reader has yet to fill in.
    pub(crate) fn new(what: &'static Word) -> Self {
        Self { line: 0, what, facts: Facts::new() }
    }

    pub(crate) fn with(mut self, name: &'static str, value: &dyn fmt::Display) -> Self {
        self.facts.push((name, Fact::name(value)));
        self
    }

    pub(crate) fn in_line(self, line: u32) -> Self {
        Self { line, ..self }
    }

    /// The stable code of the error, for translations and programs.
    pub fn code(&self) -> &'static str {
        self.what.code
    }

    /// The message, without the line.
    pub fn sentence(&self) -> Sentence {
        Sentence::new(self.what.english, self.facts.clone())
    }

    /// Whether the file is beyond the limits. Nothing need be wrong with it.
    pub fn is_too_long(&self) -> bool {
        self.what == TOO_LONG
    }
}

impl fmt::Display for ReadError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "line {}: {}", self.line, self.sentence())
    }
}

impl std::error::Error for ReadError {}
