//! The bytes of a snapshot. They cross in bulk, because a call for each byte would block a server
//! for longer than an election timeout.

use serde::de::{self, SeqAccess, Visitor};
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use std::fmt;
use std::sync::Arc;
use wasm_bindgen::prelude::*;

#[wasm_bindgen(typescript_custom_section)]
const TYPES: &str = r#"
/** `T` with the `data` of a snapshot, or a `chunk` of it, as a `Uint8Array`. */
export type Binary<T, Bytes = Uint8Array> = T extends LogEntry[] | number[] | string
    ? T
    : { [Key in keyof T]: Key extends "data" | "chunk" ? Bytes : Binary<T[Key], Bytes> };

/** `T` with its bytes in either form. */
export type AnyBytes<T> = Binary<T, number[] | Uint8Array>;
"#;

/// Bytes that are read and written in either `Form`.
#[derive(Debug, Clone)]
pub struct Bytes(pub Arc<[u8]>);

impl Serialize for Bytes {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_bytes(&self.0)
    }
}

impl<'de> Deserialize<'de> for Bytes {
    fn deserialize<D: Deserializer<'de>>(reader: D) -> Result<Self, D::Error> {
        reader.deserialize_bytes(Content).map(Self)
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
