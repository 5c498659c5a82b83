//! Scenarios as JSON, version 1. Reading is strict: an unknown key, a wrong type or an impossible
//! value causes an error that names the place, says what was expected, and suggests the most
//! similar known word.
//!
//! ```
//! use kvraft_sim::scenario::Scenario;
//!
//! let file = r#"{ "format": 1, "serverz": 3 }"#;
//! let error = Scenario::from_json(file).expect_err("a misspelt key");
//! assert_eq!(error.to_string(), "There is no key `serverz` here. Did you mean `servers`?");
//! ```

mod challenge;

mod check;

mod error;

mod format;

mod given;

mod link;

mod read;

mod schema;

mod settled;

mod shape;

mod story;

mod typed;

mod typed_logs;

mod write;

pub use error::{FormatError, Problem};
pub use format::VERSION;
pub use link::LinkError;
pub use link::{pack, unpack};
pub use read::BYTES_MAX;
pub(crate) use story::is_story;
pub use story::{story_file, story_setup, story_with_names};

use super::Scenario;
use crate::logs::Logs;
use crate::premises::Premises;
use kvraft_engine::sentence::Vocabulary;
use serde_json::Value;

impl Scenario {
    /// Reads a file.
    pub fn from_json(text: &str) -> Result<Self, FormatError> {
        read::read(text)
    }

    /// Reads the compact form that links carry.
    pub fn from_link(text: &str) -> Result<Self, LinkError> {
        link::decode(text)
    }

    /// Writes the compact form that links carry: letters, digits, `-` and `_`.
    pub fn to_link(&self) -> String {
        link::encode(self)
    }

    /// Writes a file, without the values that are defaults.
    pub fn to_json(&self) -> Value {
        write::write(self)
    }
}

/// What a scenario file gives about its logs. Any other text is read as typed logs, also
/// `{"S1": [1]}`.
#[doc(hidden)]
pub fn given_logs(text: &str) -> Result<Logs, FormatError> {
    logs_with_premises(text).map(|(logs, _)| logs)
}

/// The same, with what an answer about these logs assumes.
#[doc(hidden)]
pub fn logs_with_premises(text: &str) -> Result<(Logs, Premises), FormatError> {
    let has_keys = text.contains("\"format\"") || text.contains("\"logs\"");
    let is_file = text.trim_start().starts_with('{') && has_keys;
    let file =
        if is_file { read::parse(text)? } else { serde_json::json!({ "format": 1, "logs": text }) };
    read::check_version(&file)?;
    let (file, typed) = match typed_logs::expanded(&file)? {
        Some((expanded, premises)) => (expanded, Some(premises)),
        None => (file, None),
    };
    read::checked(&file)?;
    read::check_logs(&file)?;
    let logs = given::logs(&file);
    let mut premises = typed.unwrap_or_else(|| Premises {
        is_size_stated: file.get("members").or_else(|| file.get("servers")).is_some(),
        omitted: given::omitted(&file, logs.servers.len()),
        ..Premises::default()
    });
    (premises.servers, premises.down) = (logs.servers.len(), logs.down());
    Ok((logs, premises))
}

/// A scenario file or a challenge that the page's own module reads: its logs are an object with all terms and votes.
#[doc(hidden)]
pub fn with_complete_logs(text: &str) -> Result<String, FormatError> {
    let mut file = read::parse(text)?;
    let is_challenge = file.get("goals").is_some() && file["start"].is_object();
    let scenario = if is_challenge { &mut file["start"] } else { &mut file };
    let placed = |error| if is_challenge { challenge::below("start", error) } else { error };
    let Some(whole) = read::completed(scenario).map_err(placed)? else {
        return Ok(text.to_owned());
    };
    *scenario = whole;
    Ok(file.to_string())
}

/// The JSON Schema (draft 2020-12) of challenges.
pub fn challenge_schema() -> Value {
    schema::challenge()
}

/// The JSON Schema (draft 2020-12) of the format.
pub fn schema() -> Value {
    schema::schema()
}

#[doc(hidden)]
pub const VOCABULARY: Vocabulary = Vocabulary {
    codes: &[error::CODES, link::CODES],
    words: &[challenge::WORDS, check::WORDS, read::WORDS, story::WORDS, typed::WORDS],
};
