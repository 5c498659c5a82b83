//! A key or a value of the store. It crosses as a string, without a copy in a `String`.

use kvraft_engine::kv;
use serde::de::{self, Visitor};
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use std::fmt;

/// A field of this type needs `#[tsify(type = "string")]`.
#[derive(Debug, Clone)]
pub struct Text(pub kv::Text);

impl From<&kv::Text> for Text {
    fn from(text: &kv::Text) -> Self {
        Self(text.clone())
    }
}

impl Serialize for Text {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(&self.0)
    }
}

impl<'de> Deserialize<'de> for Text {
    fn deserialize<D: Deserializer<'de>>(reader: D) -> Result<Self, D::Error> {
        reader.deserialize_str(Content)
    }
}

struct Content;

impl Visitor<'_> for Content {
    type Value = Text;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("a string")
    }

    fn visit_str<E: de::Error>(self, text: &str) -> Result<Text, E> {
        Ok(Text(text.into()))
    }
}
