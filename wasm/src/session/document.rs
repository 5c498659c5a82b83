//! Recognises documents that are dropped or pasted into the page, or named in its address.

use super::argument::Text;
use crate::convert::{number, to_js};
use crate::error::LabError;
use kvraft_sim::document::{self, Document, Unknown};
use serde::Serialize;
use tsify::{Ts, Tsify};
use wasm_bindgen::prelude::*;

/// A recognised document.
#[derive(Debug, Serialize, Tsify)]
pub struct DocumentView {
    /// `scenario`, `story`, `challenge`, `lesson`, `link`, `address`, `history`, or `evidence` for a trace or a log.
    pub kind: &'static str,
    /// For the first four their text, for a link the part after `#r=`, for an address the name in it;
    /// empty for the others.
    pub text: String,
    /// The tick in an address.
    #[tsify(optional)]
    pub at: Option<f64>,
}

/// Recognises the text of a file. Throws a `LabError` if it has no known format.
#[wasm_bindgen]
pub fn recognize(text: &Text) -> Result<Ts<DocumentView>, JsValue> {
    #[expect(
        clippy::wildcard_enum_match_arm,
        reason = "what is left of the kinds that this page knows"
    )]
    let (kind, text, at) = match document::recognize(&text.read("text")?).map_err(LabError::from)? {
        Document::Scenario(json) => ("scenario", json, None),
        Document::Story(text) => ("story", text, None),
        Document::Challenge(json) => ("challenge", json, None),
        Document::Lesson(text) => ("lesson", text, None),
        Document::Link { run, page } => ("link", run + &page, None),
        Document::Address { scenario, at } => ("address", scenario, at),
        Document::Evidence => ("evidence", String::new(), None),
        _ => ("history", String::new(), None),
    };
    to_js(&DocumentView { kind, text, at: at.map(number) })
}

/// The scenario file of a story, the text of a block. The `path` of its `LabError` is a line, such as `line 3`.
#[cfg(feature = "answers")]
#[wasm_bindgen]
pub fn story_file(text: &str) -> Result<String, JsValue> {
    Ok(kvraft_sim::scenario::story_file(text).map_err(LabError::from)?)
}

/// The settings and the typed logs of a story, as a file. The page's own module cannot read such logs.
#[cfg(not(feature = "answers"))]
#[wasm_bindgen]
pub fn story_setup(text: &str) -> Result<Option<String>, JsValue> {
    Ok(kvraft_sim::scenario::story_setup(text).map_err(LabError::from)?)
}

/// The scenario file of a story, whose servers have these `names`, separated by spaces, and this completed `setup`.
#[cfg(not(feature = "answers"))]
#[wasm_bindgen]
pub fn story_with_names(text: &str, names: &str, setup: &str) -> Result<String, JsValue> {
    let names = super::console::names_in(names);
    Ok(kvraft_sim::scenario::story_with_names(text, &names, setup).map_err(LabError::from)?)
}

impl From<Unknown> for LabError {
    fn from(error: Unknown) -> Self {
        if let Unknown::Link(error) = error {
            return error.into();
        }
        Self::new(error.code(), error.into_sentence())
    }
}
