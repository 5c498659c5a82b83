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
