//! kvraft-core for JavaScript. Each folder is behind the feature of its name:
//!
//! - `session`: a whole cluster in virtual time, with actions and views;
//! - `manual`: one server or Clerk, driven completely by hand. The caller delivers, drops or delays
//!   each message;
//! - `answers`: questions about typed logs and histories;
//! - `course`: the lab's tests on our servers;
//! - `tools`: exploring, shrinking and the debugger.
//!
//! This crate only converts values and calls the core; it has no logic of its own.
#![cfg_attr(
    not(any(feature = "session", feature = "manual")),
    allow(dead_code, reason = "the answers and the tests use few of the shared conversions")
)]

#[cfg(feature = "answers")]
pub mod answers;
mod convert;
#[cfg(feature = "course")]
pub mod course;
pub mod error;
#[cfg(feature = "manual")]
pub mod manual;
#[cfg(feature = "session")]
pub mod session;
#[cfg(feature = "tools")]
pub mod tools;
#[cfg(any(feature = "session", feature = "course"))]
mod violation;
mod write;

#[cfg(feature = "session")]
pub use crate::session::{
    challenge, chronicle,
    console::{quote, typed_lines},
    document, event, history, life, time, trace, view,
};
#[cfg(feature = "tools")]
pub use crate::tools::{evidence, explore, history_file, hunt, live, node, search, shrink, stages};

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
        Err(error) => Err(error::LabError::said(error::code::NO_RANDOMNESS, &error).into()),
    }
}
