//! The files of single servers as one text.

use super::file::thrown;
use crate::session::argument::Text;
use kvraft_debugger::evidence::Parts;
use wasm_bindgen::prelude::*;

/// Traces or logs of one cluster, which become one text for an `EvidenceReader`.
#[wasm_bindgen]
#[derive(Debug, Default)]
pub struct EvidenceParts(Parts);

#[wasm_bindgen]
impl EvidenceParts {
    /// No files yet.
    #[wasm_bindgen(constructor)]
    pub fn new() -> Self {
        Self::default()
    }

    /// Adds a whole file. Throws a `LabError` that names a line of it.
    pub fn add(&mut self, name: &str, text: &Text) -> Result<(), JsValue> {
        self.0.add(name, &text.read("text")?).map_err(|error| thrown(&error))
    }

    /// Whether each file has one server, and not all the same.
    #[wasm_bindgen(js_name = areApart)]
    pub fn are_apart(&self) -> bool {
        self.0.are_apart()
    }

    /// The text of the whole cluster.
    pub fn join(&self) -> String {
        self.0.join()
    }
}
