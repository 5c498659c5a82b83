//! The catalogue of findings, for the manual and for the tests of translations.

use wasm_bindgen::prelude::*;

/// The catalogue as JSON. It is internal, and its shape may change.
#[wasm_bindgen]
pub fn catalogue_of_findings() -> String {
    kvraft_debugger::catalogue().to_string()
}
