//! The words and lines of the action language, without a session.

use wasm_bindgen::prelude::*;

/// Splits a text that was typed or pasted into lines. A line of the action language is returned in
/// its plain form: `Put(x, 1)` becomes `put x 1`.
#[wasm_bindgen]
pub fn typed_lines(text: &str) -> Vec<String> {
    kvraft_sim::console::typed(text)
}

/// A key or value as one word of the action language, with quotes if it needs them.
#[wasm_bindgen]
pub fn quote(word: &str) -> String {
    kvraft_sim::sim::quoted(word)
}

/// For the page: a line whose servers have these `names`, separated by spaces, as `Session.run` reads it.
#[cfg(not(feature = "answers"))]
#[wasm_bindgen]
pub fn line_with_ids(line: &str, names: &str) -> Result<String, JsValue> {
    let found = kvraft_sim::console::with_ids(line, &names_in(names));
    Ok(found.map_err(|error| {
        crate::error::LabError::from(kvraft_sim::session::LineError::Parse(error))
    })?)
}

/// The reverse of `line_with_ids`.
#[cfg(not(feature = "answers"))]
#[wasm_bindgen]
pub fn line_with_names(line: &str, names: &str) -> String {
    kvraft_sim::console::with_names(line, &names_in(names))
}

#[cfg(not(feature = "answers"))]
pub(super) fn names_in(names: &str) -> Vec<String> {
    names.split_whitespace().map(String::from).collect()
}
