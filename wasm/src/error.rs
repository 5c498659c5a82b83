//! Errors as JavaScript sees them: real `Error` objects with typed facts.

use crate::write::{Form, write};
use kvraft_engine::sentence::{Fact, Sentence};
use kvraft_sim::console::ParseError;
use kvraft_sim::scenario::{FormatError, LinkError, Problem};
use kvraft_sim::session::LineError;
use kvraft_sim::sim::ActionError;
use serde::ser::SerializeStruct as _;
use serde::{Serialize, Serializer};
use std::sync::Arc;
use tsify::Tsify;
use wasm_bindgen::prelude::*;

/// The codes of the errors that the bindings add to those of the core. `manual` and `evidence` have more.
pub(crate) mod code {
    kvraft_engine::sentence::listed!(
        pub const ALL: &[&str];

        pub const BAD_CLIENTS: &str = "bad-clients";
        pub const BAD_OPTIONS: &str = "bad-options";
        pub const BAD_SEED: &str = "bad-seed";
        pub const BAD_SERVERS: &str = "bad-servers";
        pub const INTERNAL: &str = "internal";
        pub const NO_RANDOMNESS: &str = "no-randomness";
        pub const NO_SUCH_BRANCH: &str = "no-such-branch";
        pub const NO_VIOLATION: &str = "no-violation";
    );
}

/// The facts about an error, which are enough to translate it. Every error thrown by this module
/// has them; the object is also an `Error` named `LabError`.
#[derive(Debug, Serialize, Tsify)]
pub struct LabErrorFacts {
    /// The stable code of the error: `unknown-command`, `no-such-server`, `already-crashed`, …
    pub code: &'static str,
    /// One English sentence.
    pub message: String,
    /// The facts in the sentence, by name. A text is the same in every language: a key, a number, a
    /// text that was typed; several known names are one text with commas between them. A list has
    /// the stable codes of words for a part of the sentence, such as an expected thing or a reason;
    /// any of them is possible.
    #[serde(serialize_with = "by_name")]
    #[tsify(type = "Record<string, string | string[]>")]
    pub facts: Arc<Sentence>,
    /// The position in the line, in characters counted from 1.
    #[tsify(optional)]
    pub column: Option<u32>,
    /// The place in the scenario file or in the argument: `steps[3].do[1]`.
    #[tsify(optional)]
    pub path: Option<String>,
}

impl LabErrorFacts {
    /// An error with this sentence.
    pub fn new(code: &'static str, sentence: Arc<Sentence>) -> Self {
        Self { code, message: sentence.to_string(), facts: sentence, column: None, path: None }
    }
}

pub(crate) fn by_name<S: Serializer>(
    sentence: &Sentence,
    serializer: S,
) -> Result<S::Ok, S::Error> {
    // A plain object instead of a `Map`, because the names are as fixed as those of fields.
    let mut object = serializer.serialize_struct("Facts", sentence.facts.len())?;
    for (name, fact) in &sentence.facts {
        object.serialize_field(name, &Shown(fact))?;
    }
    object.end()
}

/// A fact as it is passed to JavaScript. Numbers become text, because a seed may be greater than
/// 2^53.
struct Shown<'a>(&'a Fact);

impl Serialize for Shown<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let words: Vec<&str> = match self.0 {
            Fact::Number(number) => return serializer.serialize_str(&number.to_string()),
            Fact::Name(name) => return serializer.serialize_str(name),
            Fact::Words(words) => words.iter().map(|word| word.code).collect(),
            Fact::Other { code, .. } => vec![code],
            Fact::Said(said) => vec![said],
        };
        words.serialize(serializer)
    }
}

#[wasm_bindgen(typescript_custom_section)]
const LAB_ERROR: &str = "export type LabError = Error & LabErrorFacts;";

/// An error as it is passed to JavaScript.
#[derive(Debug)]
pub struct LabError(Box<LabErrorFacts>);

impl LabError {
    /// An error without a place.
    pub fn new(code: &'static str, sentence: Sentence) -> Self {
        Self(Box::new(LabErrorFacts::new(code, Arc::new(sentence))))
    }

    /// An error with the English message of a library.
    pub fn said(code: &'static str, error: &dyn std::fmt::Display) -> Self {
        let reason = Fact::Said(error.to_string());
        Self::new(code, Sentence::new("{reason}", vec![("reason", reason)]))
    }

    /// An error for a value from JavaScript that is not valid.
    pub fn invalid(what: &str, error: &dyn std::fmt::Display) -> Self {
        let facts = vec![("what", Fact::name(&what)), ("reason", Fact::Said(error.to_string()))];
        Self::new(code::BAD_OPTIONS, Sentence::new("The {what} cannot be read: {reason}.", facts))
    }

    /// The same error, about the field at `path` of an argument.
    pub(crate) fn at_path(mut self, path: String) -> Self {
        self.0.path = Some(path).filter(|path| !path.is_empty());
        self
    }

    pub(crate) fn at_column(mut self, column: usize) -> Self {
        self.0.column = u32::try_from(column).ok();
        self
    }
}

impl From<LineError> for LabError {
    fn from(error: LineError) -> Self {
        let lab = Self::new(error.code(), error.sentence());
        match error {
            LineError::Parse(ParseError { column, .. }) => lab.at_column(column),
            LineError::Action(_) => lab,
        }
    }
}

impl From<ActionError> for LabError {
    fn from(error: ActionError) -> Self {
        Self::new(error.code(), error.sentence())
    }
}

impl From<FormatError> for LabError {
    fn from(error: FormatError) -> Self {
        let message = error.to_string();
        let column = match error.problem {
            Problem::Line(ParseError { column, .. }) | Problem::NotJson { column, .. } => {
                u32::try_from(column).ok()
            }
            Problem::TooLong { .. }
            | Problem::UnknownKey { .. }
            | Problem::UnknownWord { .. }
            | Problem::MissingKey { .. }
            | Problem::Expected(_)
            | Problem::NoChoice { .. }
            | Problem::TwoChoices { .. }
            | Problem::Action(_)
            | Problem::Contradiction(_)
            | Problem::OtherVersion { .. } => None,
        };
        let code = error.code();
        let path = Some(error.path).filter(|path| !path.is_empty());
        let facts = Arc::new(error.problem.into_sentence());
        Self(Box::new(LabErrorFacts { code, message, facts, column, path }))
    }
}

impl From<LinkError> for LabError {
    fn from(error: LinkError) -> Self {
        match error {
            LinkError::Format(error) => error.into(),
            LinkError::BadCharacter { column, .. } => {
                Self::new(error.code(), error.into_sentence()).at_column(column)
            }
            LinkError::OtherVersion { .. } | LinkError::Damaged => {
                Self::new(error.code(), error.into_sentence())
            }
        }
    }
}

impl From<LabError> for JsValue {
    fn from(error: LabError) -> Self {
        let object = js_sys::Error::new(&error.0.message);
        object.set_name("LabError");
        if let Ok(facts) = write(&*error.0, Form::Binary) {
            js_sys::Object::assign(&object, facts.unchecked_ref());
        }
        object.into()
    }
}
