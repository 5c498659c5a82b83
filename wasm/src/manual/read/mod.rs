//! Reads a value from JavaScript, and refuses all that would be ignored or changed on the way: an
//! unknown key, a number that is not whole, half of a surrogate pair. The error names the place.
//!
//! `serde-wasm-bindgen` cannot do that: it looks only at the keys that it knows.
//!
//! The exception is a message from a peer, to which a later release may add a field: see `EXTENSIBLE`.

use super::bytes::in_bulk;
use crate::convert::{from_number, number};
use crate::error::LabError;
use js_sys::{Array, JsString, Object, Reflect, Symbol};
use kvraft_sim::console::{nearest, shortened};
use serde::de::value::StrDeserializer;
use serde::de::{self, DeserializeOwned, DeserializeSeed, Deserializer, Visitor};
use std::fmt::{self, Display};
use wasm_bindgen::{JsCast, JsValue};

/// `Number.MAX_SAFE_INTEGER`.
pub const SAFE_MAX: u64 = (1 << 53) - 1;
/// The highest term or index. A server counts on from it, and the result must be safe, too.
const COUNTER_MAX: u64 = 1 << 52;

/// The outer parts of a message, in which an unknown key is ignored. Any other type is strict with
/// all that it contains. So a `ClientRequest` is extensible on its way to the leader, but not inside
/// a `LogEntry`: there, ignoring a key could make two servers apply different commands.
const EXTENSIBLE: [&str; 4] = ["MessageEnvelope", "RaftMessage", "ClientRequest", "ServerReply"];
/// Keys that show that the caller has passed an effect or an instance of a class, not a message.
const RESERVED: [&str; 2] = ["kind", "__wbg_ptr"];

/// Reads an argument. `what` is its name in the error: `request`, `server options`.
pub fn read<T: DeserializeOwned>(what: &str, value: &JsValue) -> Result<T, LabError> {
    T::deserialize(Reader::of(value.clone())).map_err(|wrong| wrong.in_argument(what))
}

/// Reads the fields of an effect, without its `kind`.
pub fn read_effect<T: DeserializeOwned>(what: &str, value: &JsValue) -> Result<T, LabError> {
    let reader = Reader { has_kind: true, ..Reader::of(value.clone()) };
    T::deserialize(reader).map_err(|wrong| wrong.in_argument(what))
}

/// Reads a term or an index.
pub fn counter<'de, D: Deserializer<'de>>(reader: D) -> Result<u64, D::Error> {
    match de::Deserialize::deserialize(reader)? {
        found @ ..=COUNTER_MAX => Ok(found),
        found => Err(de::Error::custom(format!("must be at most {COUNTER_MAX}, not {found}"))),
    }
}

/// What is wrong with a value, and where.
#[derive(Debug)]
pub struct Wrong {
    /// Such as `.durable.log[2].term`; empty for the argument itself.
    path: String,
    /// The rest of a sentence about that place: `must be true or false, not 1`.
    problem: String,
}

impl Wrong {
    /// `found` is not what is `expected`.
    pub fn instead_of(expected: &str, found: &JsValue) -> Self {
        Self::because(format!("must be {expected}, not {}", shown(found)))
    }

    /// The value itself has this problem.
    pub fn because(problem: String) -> Self {
        Self { path: String::new(), problem }
    }

    /// The same, seen from the object that has the value as its field `key`.
    pub fn in_field(mut self, key: &str) -> Self {
        self.path = format!(".{key}{}", self.path);
        self
    }

    /// The same, seen from the list that has the value at `position`.
    pub fn in_item(mut self, position: usize) -> Self {
        self.path = format!("[{position}]{}", self.path);
        self
    }

    /// The error that JavaScript gets.
    pub fn in_argument(self, what: &str) -> LabError {
        LabError::invalid(what, &self).at_path(self.path.trim_start_matches('.').to_owned())
    }
}

impl Display for Wrong {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.path.trim_start_matches('.') {
            "" => write!(f, "it {}", self.problem),
            path => write!(f, "`{path}` {}", self.problem),
        }
    }
}

impl std::error::Error for Wrong {}

impl de::Error for Wrong {
    fn custom<T: Display>(problem: T) -> Self {
        Self::because(problem.to_string())
    }

    // `Reader` checks types and ranges itself. Serde's own texts for these two would add the
    // printing of floats to the module.
    fn invalid_type(_: de::Unexpected<'_>, _: &dyn de::Expected) -> Self {
        Self::custom("has the wrong type")
    }

    fn invalid_value(_: de::Unexpected<'_>, _: &dyn de::Expected) -> Self {
        Self::custom("has a wrong value")
    }

    fn unknown_variant(name: &str, known: &'static [&'static str]) -> Self {
        Self::because(format!("cannot be `{}`; {}", shortened(name), expected(known)))
    }

    fn unknown_field(key: &str, known: &'static [&'static str]) -> Self {
        // An instance of a class of this module has no other key.
        if key == "__wbg_ptr" {
            return Self::custom("must be plain data, such as the result of `Durable.state()`");
        }
        if key == "kind" {
            return Self::custom(
                "must be the `envelope` or `request` of an effect, not the effect",
            );
        }
        let meant = nearest(key, known).or_else(|| nearest(&key.to_ascii_lowercase(), known));
        let way_out = meant.map_or_else(|| expected(known), |it| format!("the nearest is `{it}`"));
        Self::because(format!("is an unknown key; {way_out}")).in_field(&shortened(key))
    }

    fn missing_field(key: &'static str) -> Self {
        Self::custom("is missing").in_field(key)
    }
}

fn expected(known: &[&str]) -> String {
    // The empty name is an earlier spelling of `via: 'log'`.
    let names: Vec<&str> = known.iter().copied().filter(|name| !name.is_empty()).collect();
    if names.is_empty() {
        "expected no key".to_owned()
    } else {
        format!("expected {}", names.join(", "))
    }
}

/// A value in a few characters.
fn shown(value: &JsValue) -> String {
    if let Some(text) = value.as_string() {
        format!("the string \"{}\"", shortened(&text))
    } else if value.is_null() {
        "null".to_owned()
    } else if value.is_undefined() {
        "undefined".to_owned()
    } else if Array::is_array(value) {
        "an array".to_owned()
    } else if value.is_object() {
        "an object".to_owned()
    } else if value.is_function() || value.is_symbol() {
        format!("a {}", value.js_typeof().as_string().unwrap_or_default())
    } else {
        shortened(&String::from(Array::of1(value).join("")))
    }
}

struct Reader {
    value: JsValue,
    /// Whether the value may have a key `kind`, which the caller has looked at.
    has_kind: bool,
    /// Whether all types around the value are `EXTENSIBLE`.
    is_extensible: bool,
}

impl Reader {
    fn of(value: JsValue) -> Self {
        Self { value, has_kind: false, is_extensible: true }
    }

    /// The reader for the content of the type with this name.
    fn inside(self, name: &str) -> Self {
        Self { is_extensible: self.is_extensible && EXTENSIBLE.contains(&name), ..self }
    }

    fn wrong(&self, expected: &str) -> Wrong {
        Wrong::instead_of(expected, &self.value)
    }

    fn whole(&self, greatest: u64) -> Result<u64, Wrong> {
        let is_whole =
            |found: &f64| found.fract() == 0.0 && (0.0..=number(SAFE_MAX)).contains(found);
        let found = if self.value.is_bigint() {
            u64::try_from(self.value.clone()).ok()
        } else {
            self.value.as_f64().filter(is_whole).map(from_number)
        };
        found
            .filter(|&found| found <= greatest)
            .ok_or_else(|| self.wrong(&format!("a whole number from 0 to {greatest}")))
    }

    fn text(&self) -> Result<String, Wrong> {
        let text = self.value.as_string().ok_or_else(|| self.wrong("a string"))?;
        // The conversion puts U+FFFD in the place of half a pair, so two keys could become one.
        if text.contains('\u{fffd}') && !self.value.unchecked_ref::<JsString>().is_valid_utf16() {
            return Err(de::Error::custom("has half of a surrogate pair, which is no character"));
        }
        Ok(text)
    }

    fn keys(&self) -> Result<Vec<String>, Wrong> {
        if !self.value.is_object() || Array::is_array(&self.value) {
            return Err(self.wrong("an object"));
        }
        let keys = Object::keys(self.value.unchecked_ref::<Object>());
        Ok(keys.iter().filter_map(|key| key.as_string()).collect())
    }

    fn field(&self, key: &str) -> Result<Self, Wrong> {
        let throws = |_| Wrong::because("throws when it is read".to_owned()).in_field(key);
        let value = Reflect::get(&self.value, &key.into()).map_err(throws)?;
        Ok(Self { is_extensible: self.is_extensible, ..Self::of(value) })
    }

    /// The fields that are not `undefined`. Fails for a key that is neither `known` nor ignored.
    fn fields(&self, known: &'static [&'static str]) -> Result<Fields, Wrong> {
        let is_known = |key: &str| known.contains(&key) || (self.has_kind && key == "kind");
        let is_ignored = |key: &str| self.is_extensible && !RESERVED.contains(&key);
        if let Some(key) = self.keys()?.iter().find(|key| !is_known(key) && !is_ignored(key)) {
            return Err(de::Error::unknown_field(key, known));
        }
        let mut fields = Vec::with_capacity(known.len());
        for &key in known.iter().rev() {
            fields.extend(Some((key, self.field(key)?)).filter(|(_, it)| !it.value.is_undefined()));
        }
        Ok(Fields(fields))
    }

    /// The items of an array, a typed array, or anything else that `for … of` accepts.
    fn items(&self) -> Result<Items, Wrong> {
        let iterator = Reflect::get(&self.value, &Symbol::iterator());
        if !iterator.is_ok_and(|iterator| iterator.is_function()) {
            return Err(self.wrong("an array"));
        }
        Ok(Items { array: Array::from(&self.value), next: 0 })
    }

    /// A name alone, or an object with one key: `"lease"`, `{ put: { … } }`.
    fn variant(self, known: &'static [&'static str]) -> Result<Variant, Wrong> {
        if self.value.is_string() {
            return Ok(Variant { name: self.text()?, content: Self::of(JsValue::UNDEFINED) });
        }
        match self.keys().as_deref() {
            Ok([name]) => Ok(Variant { name: name.clone(), content: self.field(name)? }),
            Ok(_) => Err(Wrong::because(format!("must have one key; {}", expected(known)))),
            Err(_) => Err(self.wrong(&format!("one of {}", known.join(", ")))),
        }
    }
}

impl<'de> Deserializer<'de> for Reader {
    type Error = Wrong;

    fn deserialize_bool<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Wrong> {
        visitor.visit_bool(self.value.as_bool().ok_or_else(|| self.wrong("true or false"))?)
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
        visitor.visit_string(self.text()?)
    }

    fn deserialize_bytes<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Wrong> {
        match in_bulk(&self.value) {
            Some(bytes) => visitor.visit_bytes(&bytes),
            None => self.deserialize_seq(visitor),
        }
    }

    fn deserialize_option<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Wrong> {
        if self.value.is_undefined() || self.value.is_null() {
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
        known: &'static [&'static str],
        visitor: V,
    ) -> Result<V::Value, Wrong> {
        visitor.visit_map(self.inside(name).fields(known)?)
    }

    fn deserialize_enum<V: Visitor<'de>>(
        self,
        name: &'static str,
        known: &'static [&'static str],
        visitor: V,
    ) -> Result<V::Value, Wrong> {
        visitor.visit_enum(self.inside(name).variant(known)?)
    }

    fn deserialize_any<V: Visitor<'de>>(self, _: V) -> Result<V::Value, Wrong> {
        Err(de::Error::custom("has a type that no argument has"))
    }

    serde::forward_to_deserialize_any! {
        i8 i16 i32 i64 u16 f32 f64 char str byte_buf unit unit_struct newtype_struct tuple
        tuple_struct map identifier ignored_any
    }
}

/// The fields of an object that are not read yet. The last one is the next.
struct Fields(Vec<(&'static str, Reader)>);

impl<'de> de::MapAccess<'de> for Fields {
    type Error = Wrong;

    fn next_key_seed<K: DeserializeSeed<'de>>(
        &mut self,
        seed: K,
    ) -> Result<Option<K::Value>, Wrong> {
        self.0.last().map(|(key, _)| seed.deserialize(StrDeserializer::new(key))).transpose()
    }

    fn next_value_seed<V: DeserializeSeed<'de>>(&mut self, seed: V) -> Result<V::Value, Wrong> {
        let (key, reader) = self.0.pop().expect("serde reads a key before its value");
        seed.deserialize(reader).map_err(|wrong| wrong.in_field(key))
    }
}

struct Items {
    array: Array,
    next: u32,
}

impl<'de> de::SeqAccess<'de> for Items {
    type Error = Wrong;

    fn next_element_seed<T: DeserializeSeed<'de>>(
        &mut self,
        seed: T,
    ) -> Result<Option<T::Value>, Wrong> {
        let position = self.next;
        if position == self.array.length() {
            return Ok(None);
        }
        self.next += 1;
        let item = Reader { is_extensible: false, ..Reader::of(self.array.get(position)) };
        seed.deserialize(item).map(Some).map_err(|wrong| wrong.in_item(position as usize))
    }
}

struct Variant {
    name: String,
    content: Reader,
}

impl<'de> de::EnumAccess<'de> for Variant {
    type Error = Wrong;
    type Variant = Self;

    fn variant_seed<V: DeserializeSeed<'de>>(self, seed: V) -> Result<(V::Value, Self), Wrong> {
        Ok((seed.deserialize(StrDeserializer::new(&self.name))?, self))
    }
}

impl<'de> de::VariantAccess<'de> for Variant {
    type Error = Wrong;

    fn unit_variant(self) -> Result<(), Wrong> {
        let is_name = self.content.value.is_undefined();
        if is_name { Ok(()) } else { Err(de::Error::custom("must be a string, not an object")) }
    }

    fn newtype_variant_seed<T: DeserializeSeed<'de>>(self, seed: T) -> Result<T::Value, Wrong> {
        seed.deserialize(self.content).map_err(|wrong| wrong.in_field(&self.name))
    }

    fn tuple_variant<V: Visitor<'de>>(self, _: usize, visitor: V) -> Result<V::Value, Wrong> {
        self.content.deserialize_seq(visitor).map_err(|wrong| wrong.in_field(&self.name))
    }

    fn struct_variant<V: Visitor<'de>>(
        self,
        known: &'static [&'static str],
        visitor: V,
    ) -> Result<V::Value, Wrong> {
        let read = self.content.fields(known).and_then(|fields| visitor.visit_map(fields));
        read.map_err(|wrong| wrong.in_field(&self.name))
    }
}
