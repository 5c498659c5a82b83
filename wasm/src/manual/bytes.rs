//! The bytes of a snapshot. They cross in bulk, because a call for each byte would block a server
//! for longer than an election timeout.

use js_sys::{Array, Float32Array, Function, Object, Reflect, Uint8Array};
use serde::de::{self, SeqAccess, Visitor};
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use std::fmt;
use std::sync::Arc;
use wasm_bindgen::prelude::*;

/// The numbers of an array that are checked at once. This bounds the memory for their floats.
const PORTION: u32 = 8192;

#[wasm_bindgen(typescript_custom_section)]
const TYPES: &str = r#"
/** `T` with the `data` of a snapshot, or a `chunk` of it, as a `Uint8Array`. */
export type Binary<T, Bytes = Uint8Array> = T extends LogEntry[] | number[] | string
    ? T
    : { [Key in keyof T]: Key extends "data" | "chunk" ? Bytes : Binary<T[Key], Bytes> };

/** `T` with its bytes in either form. */
export type AnyBytes<T> = Binary<T, number[] | Uint8Array>;
"#;

/// What JavaScript gets for bytes.
#[derive(Debug, Clone, Copy)]
pub enum Form {
    /// An array of numbers, which JSON can hold.
    Numbers,
    /// A `Uint8Array` with a buffer of its own.
    Binary,
}

/// Bytes that are read in either form, and written in `form`.
#[derive(Debug, Clone)]
pub struct Bytes {
    pub content: Arc<[u8]>,
    pub form: Form,
}

impl From<Arc<[u8]>> for Bytes {
    fn from(content: Arc<[u8]>) -> Self {
        Self { content, form: Form::Numbers }
    }
}

impl Serialize for Bytes {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        match self.form {
            Form::Binary => serializer.serialize_bytes(&self.content),
            Form::Numbers => {
                // `Array.from` is several times slower, because it uses an iterator.
                let numbers =
                    Object::values(Uint8Array::from(&*self.content).unchecked_ref::<Object>());
                serde_wasm_bindgen::preserve::serialize(&numbers, serializer)
            }
        }
    }
}

impl<'de> Deserialize<'de> for Bytes {
    fn deserialize<D: Deserializer<'de>>(reader: D) -> Result<Self, D::Error> {
        reader.deserialize_bytes(Content).map(Self::from)
    }
}

struct Content;

impl<'de> Visitor<'de> for Content {
    type Value = Arc<[u8]>;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("bytes")
    }

    fn visit_bytes<E: de::Error>(self, bytes: &[u8]) -> Result<Self::Value, E> {
        Ok(bytes.into())
    }

    fn visit_seq<A: SeqAccess<'de>>(self, items: A) -> Result<Self::Value, A::Error> {
        Vec::deserialize(de::value::SeqAccessDeserializer::new(items)).map(Into::into)
    }
}

/// The content of a `Uint8Array`, or of an array of whole numbers from 0 to 255. For any other
/// value, the caller reads item by item, and so finds the wrong item.
pub fn in_bulk(value: &JsValue) -> Option<Vec<u8>> {
    if let Some(bytes) = value.dyn_ref::<Uint8Array>() {
        // An array whose buffer was transferred is empty, and copying it would throw.
        return Some(if bytes.length() == 0 { Vec::new() } else { bytes.to_vec() });
    }
    let array = value.dyn_ref::<Array>()?;
    let number = function(&js_sys::global(), "Number").ok()?;
    let is_integer = function(&number, "isInteger").ok()?;
    if function(array, "every").ok()?.call1(array, &is_integer).ok()?.is_falsy() {
        return None;
    }
    let mut bytes = Vec::new();
    for start in (0..array.length()).step_by(PORTION as usize) {
        // A `Uint8Array` would turn 256 or a hole into 0. As a float, a hole is NaN.
        let floats = Float32Array::new(&array.slice(start, start.saturating_add(PORTION))).to_vec();
        if !floats.iter().all(|float| (0.0..=255.0).contains(float)) {
            return None;
        }
        #[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "checked")]
        bytes.extend(floats.iter().map(|&float| float as u8));
    }
    Some(bytes)
}

fn function(owner: &JsValue, name: &str) -> Result<Function, JsValue> {
    Reflect::get(owner, &name.into())?.dyn_into()
}
