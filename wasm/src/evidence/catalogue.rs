//! The catalogue of findings, for the manual and for the tests of translations.

use kvraft_debugger::{hunt, node};
use wasm_bindgen::prelude::*;

/// The catalogue as JSON. It is internal, and its shape may change.
#[wasm_bindgen]
pub fn catalogue_of_findings() -> String {
    let mut catalogue = hunt::catalogue();
    for word in node::HUNT_WORDS {
        catalogue["of_hunts"][word.code] = word.english.into();
    }
    for word in node::stages::STAGE_WORDS {
        catalogue["of_stages"][word.code] = word.english.into();
    }
    catalogue.to_string()
}
