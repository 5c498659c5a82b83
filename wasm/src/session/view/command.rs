//! Commands and answers as typed data. A program reads these, and only shows the texts beside them.

use super::text::{VALUE_SHOWN, cut};
use crate::convert::number;
use kvraft_engine::kv::{Answer, Command, ReadMode};
use serde::Serialize;
use tsify::Tsify;

/// A command for the key/value store.
#[derive(Debug, Clone, Default, Serialize, Tsify)]
pub struct CommandView {
    /// What it does.
    #[tsify(type = "'get' | 'put' | 'append' | 'delete' | 'cas' | 'open-session'")]
    pub verb: &'static str,
    /// The whole key; empty for `open-session`.
    pub key: String,
    /// The value that it writes. Cut at 200 characters, with an ellipsis.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub value: Option<String>,
    /// The value that a `cas` expects. Cut like `value`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub expected: Option<String>,
    /// The version that a `put` expects. Above 2^53 it is rounded.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub version: Option<f64>,
    /// How a `get` reads, unless it is the usual read through the log: `index`, `lease` or `version`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub via: Option<&'static str>,
}

impl From<&Command> for CommandView {
    fn from(command: &Command) -> Self {
        let mut view =
            Self { verb: command.verb(), key: command.key().to_owned(), ..Self::default() };
        view.value = command.values().last().map(|value| cut(value, VALUE_SHOWN));
        match command {
            Command::Cas { expected, .. } => view.expected = Some(cut(expected, VALUE_SHOWN)),
            Command::PutAt { version, .. } => view.version = Some(number(*version)),
            Command::Get { via, .. } => view.via = (*via != ReadMode::Log).then(|| via.word()),
            Command::Put { .. }
            | Command::Append { .. }
            | Command::Delete { .. }
            | Command::OpenSession => {}
        }
        view
    }
}

/// The result of a command.
#[derive(Debug, Clone, Serialize, Tsify)]
pub struct AnswerView {
    /// Which result it is.
    #[tsify(
        type = "'ok' | 'value' | 'no-key' | 'cas-failed' | 'wrong-version' | 'maybe' | 'too-long'"
    )]
    pub kind: &'static str,
    /// The key's value, for `value` and `cas-failed`. Cut at 200 characters, with an ellipsis.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub value: Option<String>,
    /// The key's version, for `wrong-version` and for a `get` via `version`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub version: Option<f64>,
}

impl From<&Answer> for AnswerView {
    fn from(answer: &Answer) -> Self {
        let (kind, value, version) = match answer {
            Answer::Ok => ("ok", None, None),
            Answer::Value(value) => ("value", Some(value), None),
            Answer::Versioned { value, version } => ("value", Some(value), Some(*version)),
            Answer::NoKey => ("no-key", None, None),
            Answer::CasFailed { actual } => ("cas-failed", Some(actual), None),
            Answer::WrongVersion { actual } => ("wrong-version", None, Some(*actual)),
            Answer::Maybe => ("maybe", None, None),
            Answer::ValueTooLong => ("too-long", None, None),
        };
        Self {
            kind,
            value: value.map(|value| value.with(|value| cut(value, VALUE_SHOWN))),
            version: version.map(number),
        }
    }
}
