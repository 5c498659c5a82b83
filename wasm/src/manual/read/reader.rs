//! Gives serde the parts of an argument, and checks their types and ranges.

use super::slots::{self, ALLOWS_KIND, IS_EXTENSIBLE, Known, Slot, THROWS, WRONG_KEY, WRONG_TYPE};
use super::wrong::{Wrong, expected};
use crate::convert::{from_number, number};
use crate::write::SAFE_MAX;
use serde::de::value::StrDeserializer;
use serde::de::{self, DeserializeSeed, Deserializer, Visitor};
use std::borrow::Cow;
use wasm_bindgen::JsValue;

/// Up to this length, a call for every four ASCII characters is faster than `TextEncoder`.
const SHORT: usize = 32;

/// The outer parts of a message, in which an unknown key is ignored. Any other type is strict with
/// all that it contains. So a `ClientRequest` is extensible on its way to the leader, but not inside
/// a `LogEntry`: there, ignoring a key could make two servers apply different commands.
fn is_extensible(name: &str) -> bool {
    matches!(name, "MessageEnvelope" | "RaftMessage" | "ClientRequest" | "ServerReply")
}

/// Reads the value in one slot.
#[derive(Clone, Copy)]
pub struct Reader {
    slot: Slot,
    /// The first slot for the parts of the value. No value that is still to be read is in or after it.
    free: Slot,
    /// `ALLOWS_KIND` for an effect, and `IS_EXTENSIBLE` while all types around the value are extensible.
    rules: u32,
}

impl Reader {
    /// The reader of the whole argument.
    pub fn of(has_kind: bool) -> Self {
        Self { slot: 0, free: 1, rules: IS_EXTENSIBLE | if has_kind { ALLOWS_KIND } else { 0 } }
    }

    /// The field `kind`, which must be one of `known`.
    pub fn kind(self, known: Known, expected: &str) -> Result<&'static str, Wrong> {
        let found = slots::kind(self.slot, slots::list(known), self.free);
        name_at(known, found).ok_or_else(|| self.part().wrong(expected).in_field("kind"))
    }

    /// The reader for the content of the type with this name.
    fn inside(self, name: &str) -> Self {
        let stays = self.rules & IS_EXTENSIBLE != 0 && is_extensible(name);
        if stays { self } else { Self { rules: self.rules & ALLOWS_KIND, ..self } }
    }

    /// The reader of the first free slot.
    fn part(self) -> Self {
        Self { slot: self.free, free: self.free + 1, rules: self.rules & IS_EXTENSIBLE }
    }

    fn value(self) -> JsValue {
        slots::value(self.slot)
    }

    /// The key at which `slots::fields` or `slots::variant` has failed.
    fn failed_key(self) -> String {
        self.part().value().as_string().unwrap_or_default()
    }

    fn wrong(self, expected: &str) -> Wrong {
        Wrong::instead_of(expected, &self.value())
    }

    fn throws(self) -> Wrong {
        Wrong::because("throws when it is read".to_owned()).in_field(&self.failed_key())
    }

    #[expect(clippy::float_cmp, reason = "only a whole number is unchanged")]
    fn whole(self, greatest: u64) -> Result<u64, Wrong> {
        let float = slots::number(self.slot);
        let found = if number(from_number(float)) == float {
            Some(from_number(float))
        } else {
            Some(self.value()).filter(JsValue::is_bigint).and_then(|big| u64::try_from(big).ok())
        };
        found
            .filter(|&found| found <= greatest)
            .ok_or_else(|| self.wrong(&format!("a whole number from 0 to {greatest}")))
    }

    fn text<T>(self, visit: impl FnOnce(&str) -> Result<T, Wrong>) -> Result<T, Wrong> {
        visit(&self.copied(&mut [0; SHORT])?)
    }

    /// The string, in `short` if it is ASCII and fits there.
    fn copied(self, short: &mut [u8; SHORT]) -> Result<Cow<'_, str>, Wrong> {
        let length = usize::try_from(slots::text_length(self.slot));
        let length = length.map_err(|_| self.wrong("a string"))?;
        let ascii = if length <= SHORT {
            self.short_ascii(length, short).map(Cow::Borrowed)
        } else {
            self.long_ascii(length).map(Cow::Owned)
        };
        // Replacing half a pair by U+FFFD could make two keys one.
        ascii
            .or_else(|| slots::well_formed(self.slot).map(Cow::Owned))
            .ok_or_else(|| de::Error::custom("has half of a surrogate pair, which is no character"))
    }

    fn short_ascii(self, length: usize, buffer: &mut [u8; SHORT]) -> Option<&str> {
        for (at, bytes) in buffer.as_chunks_mut().0[..length.div_ceil(4)].iter_mut().enumerate() {
            *bytes = u32::try_from(slots::ascii(self.slot, at * 4)).ok()?.to_le_bytes();
        }
        str::from_utf8(&buffer[..length]).ok()
    }

    /// wasm-bindgen would copy an ASCII string character by character, which is much slower.
    fn long_ascii(self, length: usize) -> Option<String> {
        let mut buffer = vec![0; length];
        slots::encode(self.slot, &mut buffer).then(|| String::from_utf8(buffer).ok())?
    }

    /// The fields that are not `undefined`. Fails for a key that is neither `known` nor ignored.
    fn fields(self, known: Known) -> Result<Fields, Wrong> {
        match slots::fields(self.slot, slots::list(known), self.rules, self.free) {
            WRONG_TYPE => Err(self.wrong("an object")),
            WRONG_KEY => Err(de::Error::unknown_field(&self.failed_key(), known)),
            THROWS => Err(self.throws()),
            present => Ok(Fields { known, unread: present.cast_unsigned(), first: self.part() }),
        }
    }

    /// The items of an array, a typed array, or anything else that `for … of` accepts.
    fn items(self) -> Result<Items, Wrong> {
        let count = slots::items(self.slot);
        if count < 0.0 {
            return Err(self.wrong("an array"));
        }
        let positions = 0..u32::try_from(from_number(count)).unwrap_or(u32::MAX);
        Ok(Items { array: Self { rules: 0, ..self }, positions })
    }

    /// A name alone, or an object with one key: `"lease"`, `{ put: { … } }`.
    fn variant(self, known: Known) -> Result<Variant, Wrong> {
        let found = slots::variant(self.slot, slots::list(known), self.free);
        let name = name_at(known, found).ok_or_else(|| match found {
            WRONG_TYPE => self.wrong(&format!("one of {}", known.join(", "))),
            WRONG_KEY => match self.copied(&mut [0; SHORT]) {
                Err(half_of_pair) if self.value().is_string() => half_of_pair,
                _ => de::Error::unknown_variant(&self.failed_key(), known),
            },
            THROWS => self.throws(),
            _ => Wrong::because(format!("must have one key; {}", expected(known))),
        })?;
        Ok(Variant { name, content: self.part() })
    }
}

fn name_at(known: Known, position: i32) -> Option<&'static str> {
    known.get(usize::try_from(position).ok()?).copied()
}

impl<'de> Deserializer<'de> for Reader {
    type Error = Wrong;

    fn deserialize_bool<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Wrong> {
        visitor.visit_bool(self.value().as_bool().ok_or_else(|| self.wrong("true or false"))?)
    }

    fn deserialize_u8<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Wrong> {
        visitor.visit_u64(self.whole(u8::MAX.into())?)
    }

    fn deserialize_u32<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Wrong> {
        visitor.visit_u64(self.whole(u32::MAX.into())?)
    }

    fn deserialize_u64<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Wrong> {
        visitor.visit_u64(self.whole(SAFE_MAX)?)
    }

    fn deserialize_string<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Wrong> {
        self.deserialize_str(visitor)
    }

    fn deserialize_str<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Wrong> {
        self.text(|text| visitor.visit_str(text))
    }

    fn deserialize_bytes<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Wrong> {
        // For a value that is not bytes, reading item by item finds the wrong item.
        match slots::bytes(self.slot) {
            Some(bytes) => visitor.visit_bytes(&bytes),
            None => self.deserialize_seq(visitor),
        }
    }

    fn deserialize_option<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Wrong> {
        if slots::is_nothing(self.slot) {
            return visitor.visit_none();
        }
        visitor.visit_some(self)
    }

    fn deserialize_seq<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Wrong> {
        visitor.visit_seq(self.items()?)
    }

    fn deserialize_struct<V: Visitor<'de>>(
        self,
        name: &'static str,
        known: Known,
        visitor: V,
    ) -> Result<V::Value, Wrong> {
        visitor.visit_map(self.inside(name).fields(known)?)
    }

    fn deserialize_enum<V: Visitor<'de>>(
        self,
        name: &'static str,
        known: Known,
        visitor: V,
    ) -> Result<V::Value, Wrong> {
        visitor.visit_enum(self.inside(name).variant(known)?)
    }

    fn deserialize_any<V: Visitor<'de>>(self, _: V) -> Result<V::Value, Wrong> {
        Err(de::Error::custom("has a type that no argument has"))
    }

    serde::forward_to_deserialize_any! {
        i8 i16 i32 i64 u16 f32 f64 char byte_buf unit unit_struct newtype_struct tuple
        tuple_struct map identifier ignored_any
    }
}

/// The fields of an object. Field `n` of `known` is `n` slots after the first.
struct Fields {
    known: Known,
    /// A bit for each field that is still to be read. The lowest is the next.
    unread: u32,
    first: Reader,
}

impl Fields {
    fn key(&self) -> Option<&'static str> {
        self.known.get(self.unread.trailing_zeros() as usize).copied()
    }

    fn take(&mut self) -> (&'static str, Reader) {
        let key = self.key().expect("serde reads a key before its value");
        let slot = self.first.slot + self.unread.trailing_zeros();
        let free = self.first.slot + self.unread.bit_width();
        self.unread &= self.unread - 1;
        (key, Reader { slot, free, ..self.first })
    }
}

impl<'de> de::MapAccess<'de> for Fields {
    type Error = Wrong;

    fn next_key_seed<K: DeserializeSeed<'de>>(
        &mut self,
        seed: K,
    ) -> Result<Option<K::Value>, Wrong> {
        self.key().map(|key| seed.deserialize(StrDeserializer::new(key))).transpose()
    }

    fn next_value_seed<V: DeserializeSeed<'de>>(&mut self, seed: V) -> Result<V::Value, Wrong> {
        let (key, reader) = self.take();
        seed.deserialize(reader).map_err(|wrong| wrong.in_field(key))
    }
}

struct Items {
    array: Reader,
    positions: std::ops::Range<u32>,
}

impl<'de> de::SeqAccess<'de> for Items {
    type Error = Wrong;

    fn next_element_seed<T: DeserializeSeed<'de>>(
        &mut self,
        seed: T,
    ) -> Result<Option<T::Value>, Wrong> {
        let Some(position) = self.positions.next() else { return Ok(None) };
        slots::item(self.array.slot, position, self.array.free);
        let item = seed.deserialize(self.array.part());
        item.map(Some).map_err(|wrong| wrong.in_item(position as usize))
    }
}

struct Variant {
    name: &'static str,
    content: Reader,
}

impl<'de> de::EnumAccess<'de> for Variant {
    type Error = Wrong;
    type Variant = Self;

    fn variant_seed<V: DeserializeSeed<'de>>(self, seed: V) -> Result<(V::Value, Self), Wrong> {
        Ok((seed.deserialize(StrDeserializer::new(self.name))?, self))
    }
}

impl<'de> de::VariantAccess<'de> for Variant {
    type Error = Wrong;

    fn unit_variant(self) -> Result<(), Wrong> {
        let is_name = self.content.value().is_undefined();
        if is_name { Ok(()) } else { Err(de::Error::custom("must be a string, not an object")) }
    }

    fn newtype_variant_seed<T: DeserializeSeed<'de>>(self, seed: T) -> Result<T::Value, Wrong> {
        seed.deserialize(self.content).map_err(|wrong| wrong.in_field(self.name))
    }

    fn tuple_variant<V: Visitor<'de>>(self, _: usize, visitor: V) -> Result<V::Value, Wrong> {
        self.content.deserialize_seq(visitor).map_err(|wrong| wrong.in_field(self.name))
    }

    fn struct_variant<V: Visitor<'de>>(self, known: Known, visitor: V) -> Result<V::Value, Wrong> {
        let read = self.content.fields(known).and_then(|fields| visitor.visit_map(fields));
        read.map_err(|wrong| wrong.in_field(self.name))
    }
}
