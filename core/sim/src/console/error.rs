//! Errors of the action language. Their messages say what would be valid.

use super::expected;
use kvraft_engine::sentence::{Fact, Facts, Sentence, Word};
use std::fmt;

/// Why a line is not an action, and at which character.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ParseError {
    /// The kind of error.
    pub kind: ParseErrorKind,
    /// The position of the character in question, counted from 1.
    pub column: usize,
}

/// The kind of error in a line.
#[derive(Clone, Debug, PartialEq, Eq)]
#[expect(missing_docs, reason = "each says itself what it means, see its text")]
pub enum ParseErrorKind {
    Empty,
    UnknownVerb { found: String, suggestion: Option<&'static str> },
    Missing { expected: &'static Word, usage: String },
    Extra { found: String, usage: String },
    NotANumber { found: String, expected: &'static Word },
    Unexpected { found: String, expected: &'static Word },
    NoLeader,
    UnclosedQuote,
    StrayQuote,
    BadEscape { found: String },
    TooManyLines { lines: usize, max: usize },
}

codes! {
    ParseErrorKind;
    own {
        Self::Empty => "empty-line",
        Self::UnknownVerb { .. } => "unknown-command",
        Self::Missing { .. } => "missing-argument",
        Self::Extra { .. } => "extra-argument",
        Self::NotANumber { .. } => "not-a-number",
        Self::Unexpected { .. } => "unexpected-word",
        Self::NoLeader => "no-leader",
        Self::UnclosedQuote => "unclosed-quote",
        Self::StrayQuote => "stray-quote",
        Self::BadEscape { .. } => "bad-escape",
        Self::TooManyLines { .. } => "too-many-lines",
    }
}

impl ParseError {
    /// The message, with separate facts.
    pub fn sentence(&self) -> Sentence {
        Sentence::new(self.kind.template(), self.kind.facts())
    }
}

/// Whether a command has arguments that may contain spaces.
fn takes_text(usage: &str) -> bool {
    usage.contains("KEY")
}

impl ParseErrorKind {
    fn template(&self) -> &'static str {
        match self {
            Self::Empty => "There is nothing to do: the line is empty.",
            Self::UnknownVerb { suggestion: None, .. } => "There is no command `{found}`.",
            Self::UnknownVerb { .. } => {
                "There is no command `{found}`. Did you mean `{suggestion}`?"
            }
            Self::Missing { .. } => "Here {expected} is missing: `{usage}`.",
            Self::Extra { usage, .. } if takes_text(usage) => {
                "`{found}` is too much: `{usage}`. A {text} with spaces needs double quotes."
            }
            Self::Extra { .. } => "`{found}` is too much: `{usage}`.",
            Self::NotANumber { .. } | Self::Unexpected { .. } => "`{found}` is not {expected}.",
            Self::TooManyLines { .. } => {
                "The text has {lines} lines; at most {max} are taken at once."
            }
            Self::NoLeader => "There is no leader at the moment.",
            Self::UnclosedQuote => "This double quote is never closed.",
            Self::StrayQuote => {
                "A double quote can stand at the ends of a word only; inside one write \\\"."
            }
            Self::BadEscape { .. } => {
                "`{found}` means nothing inside quotes; known are \\\" \\\\ \\n \\t \\u{1F600}."
            }
        }
    }

    fn facts(&self) -> Facts {
        let (found, expected, usage) = match self {
            Self::Empty | Self::NoLeader | Self::UnclosedQuote | Self::StrayQuote => {
                return Facts::new();
            }
            Self::TooManyLines { lines, max } => {
                let number = |count: usize| Fact::Number(count as u64);
                return vec![("lines", number(*lines)), ("max", number(*max))];
            }
            Self::UnknownVerb { found, suggestion } => return unknown(found, *suggestion, &[]),
            Self::Missing { expected, usage } => (None, Some(*expected), Some(usage)),
            Self::Extra { found, usage } => (Some(found), None, Some(usage)),
            Self::NotANumber { found, expected } | Self::Unexpected { found, expected } => {
                (Some(found), Some(*expected), None)
            }
            Self::BadEscape { found } => (Some(found), None, None),
        };
        let text = usage
            .filter(|usage| found.is_some() && takes_text(usage))
            .map(|_| expected::KEY_OR_VALUE);
        let mut facts = Facts::new();
        facts.extend(text.map(|text| ("text", text.into())));
        facts.extend(found.map(|found| ("found", Fact::name(found))));
        facts.extend(expected.map(|expected| ("expected", expected.into())));
        facts.extend(usage.map(|usage| ("usage", Fact::name(usage))));
        facts
    }
}

/// The facts about an unknown word: the word, with the nearest known one, or with all known ones if
/// there are any.
pub(crate) fn unknown(found: &str, suggestion: Option<&str>, known: &[&str]) -> Facts {
    let mut facts = vec![("found", Fact::name(&found))];
    match suggestion {
        Some(near) => facts.push(("suggestion", Fact::name(&near))),
        None if known.is_empty() => {}
        None => facts.push(("known", Fact::names(known))),
    }
    facts
}

impl fmt::Display for ParseError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.sentence().fmt(f)
    }
}

impl std::error::Error for ParseError {}
