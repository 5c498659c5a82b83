//! The one error of live runs.

use crate::evidence::Statement;
use crate::hunt::statement;
use kvraft_engine::sentence::{Fact, Word};
use kvraft_sim::console::{ParseError, ParseErrorKind};
use kvraft_sim::scenario::LinkError;
use std::fmt;

/// Why a line, a file or an answer cannot be used.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct LiveError {
    /// The reason, with its code.
    pub statement: Statement,
    /// The place in a line, counted from 1.
    pub column: Option<usize>,
}

pub type Result<T = ()> = std::result::Result<T, LiveError>;

impl LiveError {
    pub(super) fn new(word: &'static Word) -> Self {
        Self { statement: statement(word, Vec::new()), column: None }
    }

    pub(super) fn with(mut self, name: &'static str, fact: &dyn fmt::Display) -> Self {
        self.statement.sentence.facts.push((name, Fact::name(fact)));
        self
    }

    pub(super) fn is(&self, word: &Word) -> bool {
        self.statement.code == word.code
    }
}

pub fn ensure(holds: bool, otherwise: impl FnOnce() -> LiveError) -> Result {
    if holds { Ok(()) } else { Err(otherwise()) }
}

impl From<ParseError> for LiveError {
    fn from(error: ParseError) -> Self {
        let statement = if error.kind == ParseErrorKind::NoLeader {
            statement(super::words::NO_LEADER, Vec::new())
        } else {
            Statement { code: error.kind.code(), sentence: error.sentence() }
        };
        Self { statement, column: Some(error.column) }
    }
}

impl From<LinkError> for LiveError {
    fn from(error: LinkError) -> Self {
        let code = error.code();
        Self { statement: Statement { code, sentence: error.into_sentence() }, column: None }
    }
}

impl fmt::Display for LiveError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.statement.sentence.fmt(f)
    }
}

impl std::error::Error for LiveError {}
