//! Reads a value from JavaScript, and refuses all that would be ignored or changed on the way: an
//! unknown key, a number that is not whole, half of a surrogate pair. The error names the place.
//!
//! `serde-wasm-bindgen` cannot do that: it looks only at the keys that it knows.
//!
//! The exception is a message from a peer, to which a later release may add a field: see `is_extensible`.

mod reader;
mod slots;
mod wrong;

use self::reader::Reader;
pub use self::slots::float;
pub use self::wrong::Wrong;
use crate::error::LabError;
use serde::de::{self, DeserializeOwned, Deserializer};
use wasm_bindgen::JsValue;

/// The highest term or index. A server counts on from it, and the result must be safe, too.
const COUNTER_MAX: u64 = 1 << 52;

/// Reads an argument. `what` is its name in the error: `request`, `server options`.
pub fn read<T: DeserializeOwned>(what: &str, value: &JsValue) -> Result<T, LabError> {
    with_reader(what, value, false, T::deserialize)
}

/// Reads the fields of an effect, without its `kind`.
pub fn read_effect<T: DeserializeOwned>(what: &str, value: &JsValue) -> Result<T, LabError> {
    with_reader(what, value, true, T::deserialize)
}

/// Reads the `kind` of an effect. `expected` lists the `known` kinds for the error.
pub fn read_kind(
    what: &str,
    value: &JsValue,
    known: slots::Known,
    expected: &str,
) -> Result<&'static str, LabError> {
    with_reader(what, value, true, |reader| reader.kind(known, expected))
}

fn with_reader<T>(
    what: &str,
    value: &JsValue,
    has_kind: bool,
    read: impl FnOnce(Reader) -> Result<T, Wrong>,
) -> Result<T, LabError> {
    slots::hold(value);
    let read = read(Reader::of(has_kind));
    slots::release();
    read.map_err(|wrong| wrong.in_argument(what))
}

/// Reads a term or an index.
pub fn counter<'de, D: Deserializer<'de>>(reader: D) -> Result<u64, D::Error> {
    match de::Deserialize::deserialize(reader)? {
        found @ ..=COUNTER_MAX => Ok(found),
        found => Err(de::Error::custom(format!("must be at most {COUNTER_MAX}, not {found}"))),
    }
}
