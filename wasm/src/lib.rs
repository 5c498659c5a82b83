//! kvraft-core for JavaScript. It has two levels, each behind a feature of its name:
//!
//! - `session`: a whole cluster in virtual time, with actions and views;
//! - `manual`: one server or Clerk, driven completely by hand. The caller delivers, drops or delays
//!   each message.
//!
//! This crate only converts values and calls the core; it has no logic of its own.

#[cfg(feature = "session")]
pub mod action;
#[cfg(feature = "session")]
pub mod challenge;
#[cfg(feature = "session")]
pub mod chronicle;
#[cfg(feature = "session")]
pub mod command;
mod convert;
#[cfg(feature = "session")]
pub mod document;
pub mod error;
#[cfg(feature = "session")]
pub mod event;
#[cfg(feature = "tools")]
pub mod evidence;
#[cfg(feature = "tools")]
pub mod explore;
#[cfg(feature = "session")]
mod frame;
#[cfg(feature = "session")]
pub mod history;
#[cfg(feature = "tools")]
pub mod history_file;
#[cfg(feature = "tools")]
pub mod hunt;
#[cfg(feature = "session")]
pub mod life;
#[cfg(feature = "tools")]
pub mod live;
#[cfg(feature = "manual")]
pub mod manual;
#[cfg(feature = "tools")]
pub mod node;
#[cfg(feature = "session")]
mod options;
#[cfg(feature = "tools")]
pub mod search;
#[cfg(feature = "session")]
pub mod session;
#[cfg(feature = "tools")]
pub mod shrink;
#[cfg(feature = "tools")]
pub mod stages;
#[cfg(feature = "session")]
pub mod time;
#[cfg(feature = "session")]
pub mod trace;
#[cfg(feature = "session")]
pub mod view;

use wasm_bindgen::prelude::*;

/// Makes a panic readable in the browser's console.
#[wasm_bindgen(start)]
pub fn start() {
    console_error_panic_hook::set_once();
}

/// A new random seed from the browser, as a decimal string. Runs themselves use only the generator
/// of the core.
#[wasm_bindgen]
pub fn random_seed() -> Result<String, JsValue> {
    // 2^48 different seeds are enough, and they are short enough to read aloud.
    match getrandom::u64() {
        Ok(bits) => Ok((bits >> 16).to_string()),
        Err(error) => Err(error::LabError::said("no-randomness", &error).into()),
    }
}

/// Splits a text that was typed or pasted into lines. A line of the action language is returned in
/// its plain form: `Put(x, 1)` becomes `put x 1`.
#[cfg(feature = "session")]
#[wasm_bindgen]
pub fn typed_lines(text: &str) -> Vec<String> {
    kvraft_sim::console::typed(text)
}

/// A key or value as one word of the action language, with quotes if it needs them.
#[cfg(feature = "session")]
#[wasm_bindgen]
pub fn quote(word: &str) -> String {
    kvraft_sim::sim::quoted(word)
}
