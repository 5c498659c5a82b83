//! The serializer that adds up the values of a state by their places.

use kvraft_engine::hash::fingerprint;
use serde::Serialize;
use serde::ser::{self, Serializer};
use std::collections::{BTreeMap, BTreeSet};
use std::fmt::{self, Error};
use std::hash::Hash;
use std::num::Wrapping;

/// A recursive type has ever more places. Those that are met after this many are left out.
const PLACES_MAX: usize = 2_000;

/// The kind of a field that is not written. Its count stays 1, so it is always compared.
const SKIPPED: &str = "skipped";

#[derive(Default)]
pub struct Sums {
    pub places: BTreeMap<u64, (u64, u64)>,
    /// The sums of the places and of the hashes of all values so far.
    pub all_places: Wrapping<u64>,
    pub all_values: Wrapping<u64>,
    /// Whether `places` stays empty.
    pub is_total_only: bool,
    pub skipped: BTreeSet<&'static str>,
}

/// One value, or one compound value while its items are added.
pub struct Walk<'a> {
    sums: &'a mut Sums,
    place: u64,
    /// The hash of the keys of the maps around the value.
    keys: u64,
    /// The number of items so far.
    count: u64,
    /// In a map, the places and the value of the last key.
    key: (u64, u64),
    /// Whether a map has no known length. A struct with a flattened field is such a map.
    is_flattened: bool,
}

impl<'a> Walk<'a> {
    pub fn new(sums: &'a mut Sums, place: u64) -> Self {
        Self { sums, place, keys: 0, count: 0, key: (0, 0), is_flattened: false }
    }

    fn inner(&mut self, step: impl Hash) -> Walk<'_> {
        Walk { keys: self.keys, ..Walk::new(self.sums, fingerprint(&(self.place, step))) }
    }

    /// The kind is part of the place, so a field whose type has changed is not compared.
    #[expect(clippy::unnecessary_wraps, reason = "most methods of the serializer return it")]
    fn add(&mut self, kind: &str, value: impl Hash) -> fmt::Result {
        let (place, value) = (fingerprint(&(self.place, kind)), fingerprint(&(self.keys, value)));
        let Sums { places, all_places, all_values, is_total_only, .. } = self.sums;
        *all_places += place;
        *all_values += value;
        if let Some((count, sum)) = places.get_mut(&place) {
            (*count, *sum) = (*count + u64::from(kind != SKIPPED), sum.wrapping_add(value));
        } else if places.len() < PLACES_MAX && !*is_total_only {
            places.insert(place, (1, value));
        }
        Ok(())
    }

    fn variant(mut self, name: &str) -> Result<Self, Error> {
        self.add("variant", name)?;
        Ok(Self { place: fingerprint(&(self.place, name)), ..self })
    }

    fn next_field(&mut self, value: &(impl Serialize + ?Sized)) -> fmt::Result {
        self.count += 1;
        value.serialize(self.inner(self.count))
    }
}

/// The methods for plain values, each with its kind and with what is hashed of `$value`.
macro_rules! plain {
    ($value:ident: $($kind:literal $hashed:expr => $($method:ident $type:ty),+;)+) => {
        $($(fn $method(mut self, $value: $type) -> fmt::Result {
            self.add($kind, $hashed)
        })+)+
    };
}

impl Serializer for Walk<'_> {
    type Ok = ();
    type Error = Error;
    type SerializeSeq = Self;
    type SerializeTuple = Self;
    type SerializeTupleStruct = Self;
    type SerializeTupleVariant = Self;
    type SerializeMap = Self;
    type SerializeStruct = Self;
    type SerializeStructVariant = Self;

    // All NaNs are equal, and adding 0.0 turns -0.0 into 0.0.
    plain! { value:
        "bool" value => serialize_bool bool;
        "char" value => serialize_char char;
        "integer" i128::from(value).cast_unsigned() => serialize_i8 i8, serialize_i16 i16, serialize_i32 i32,
            serialize_i64 i64, serialize_u8 u8, serialize_u16 u16, serialize_u32 u32, serialize_u64 u64;
        "integer" value.cast_unsigned() => serialize_i128 i128;
        "integer" value => serialize_u128 u128;
        "f32" (!value.is_nan()).then_some((value + 0.0).to_bits()) => serialize_f32 f32;
        "f64" (!value.is_nan()).then_some((value + 0.0).to_bits()) => serialize_f64 f64;
    }

    fn is_human_readable(&self) -> bool {
        false
    }

    fn serialize_str(self, text: &str) -> fmt::Result {
        self.serialize_bytes(text.as_bytes())
    }

    /// The bytes may be the user's own encoding of a `HashMap`, so their order is left out.
    fn serialize_bytes(mut self, bytes: &[u8]) -> fmt::Result {
        self.add("bytes", bytes.iter().map(fingerprint).fold(0, u64::wrapping_add))
    }

    fn serialize_none(mut self) -> fmt::Result {
        self.add("option", false)
    }

    fn serialize_some<T: Serialize + ?Sized>(mut self, value: &T) -> fmt::Result {
        self.add("option", true)?;
        value.serialize(self.inner("some"))
    }

    fn serialize_unit(self) -> fmt::Result {
        Ok(())
    }

    fn serialize_unit_struct(self, _: &str) -> fmt::Result {
        Ok(())
    }

    fn serialize_unit_variant(self, _: &str, _: u32, name: &str) -> fmt::Result {
        self.variant(name).map(drop)
    }

    fn serialize_newtype_struct<T: Serialize + ?Sized>(self, _: &str, value: &T) -> fmt::Result {
        value.serialize(self)
    }

    fn serialize_newtype_variant<T: Serialize + ?Sized>(
        self,
        _: &str,
        _: u32,
        name: &str,
        value: &T,
    ) -> fmt::Result {
        value.serialize(self.variant(name)?)
    }

    fn serialize_seq(self, _: Option<usize>) -> Result<Self, Error> {
        Ok(self)
    }

    fn serialize_tuple(self, _: usize) -> Result<Self, Error> {
        Ok(self)
    }

    fn serialize_tuple_struct(self, _: &str, _: usize) -> Result<Self, Error> {
        Ok(self)
    }

    fn serialize_tuple_variant(self, _: &str, _: u32, name: &str, _: usize) -> Result<Self, Error> {
        self.variant(name)
    }

    fn serialize_map(self, length: Option<usize>) -> Result<Self, Error> {
        Ok(Self { is_flattened: length.is_none(), ..self })
    }

    fn serialize_struct(self, _: &str, _: usize) -> Result<Self, Error> {
        Ok(self)
    }

    fn serialize_struct_variant(
        self,
        _: &str,
        _: u32,
        name: &str,
        _: usize,
    ) -> Result<Self, Error> {
        self.variant(name)
    }
}

/// A list may come from a `HashSet`, so all its items have one place.
impl ser::SerializeSeq for Walk<'_> {
    type Ok = ();
    type Error = Error;

    fn serialize_element<T: Serialize + ?Sized>(&mut self, value: &T) -> fmt::Result {
        self.count += 1;
        value.serialize(self.inner("[*]"))
    }

    fn end(mut self) -> fmt::Result {
        self.add("list", self.count)
    }
}

impl ser::SerializeMap for Walk<'_> {
    type Ok = ();
    type Error = Error;

    fn serialize_key<T: Serialize + ?Sized>(&mut self, key: &T) -> fmt::Result {
        self.count += 1;
        if self.is_flattened {
            self.key = (fingerprint(&rmp_serde::to_vec(key).map_err(|_| Error)?), 0);
            return Ok(());
        }
        let (places, values) = (self.sums.all_places, self.sums.all_values);
        key.serialize(self.inner("{key}"))?;
        self.key = ((self.sums.all_places - places).0, (self.sums.all_values - values).0);
        Ok(())
    }

    /// A value is hashed with its key. If the key gets another field, the value gets another place.
    fn serialize_value<T: Serialize + ?Sized>(&mut self, value: &T) -> fmt::Result {
        let keys = fingerprint(&(self.keys, self.key.1));
        value.serialize(Walk { keys, ..self.inner(self.key.0) })
    }

    fn end(mut self) -> fmt::Result {
        if self.is_flattened { Ok(()) } else { self.add("map", self.count) }
    }
}

/// The traits for tuples and structs. Each field has a place of its own.
macro_rules! fields {
    ($($trait:ident $method:ident($walk:ident, $value:ident $(, $name:ident)?) $body:expr;)+) => {
        $(impl ser::$trait for Walk<'_> {
            type Ok = ();
            type Error = Error;

            fn $method<T: Serialize + ?Sized>(&mut self, $($name: &str,)? $value: &T) -> fmt::Result {
                let $walk = self;
                $body
            }

            $(fn skip_field(&mut self, $name: &'static str) -> fmt::Result {
                self.sums.skipped.insert($name);
                self.inner($name).add(SKIPPED, ())
            })?

            fn end(self) -> fmt::Result {
                Ok(())
            }
        })+
    };
}

fields! {
    SerializeTuple serialize_element(walk, value) walk.next_field(value);
    SerializeTupleStruct serialize_field(walk, value) walk.next_field(value);
    SerializeTupleVariant serialize_field(walk, value) walk.next_field(value);
    SerializeStruct serialize_field(walk, value, name) value.serialize(walk.inner(name));
    SerializeStructVariant serialize_field(walk, value, name) value.serialize(walk.inner(name));
}
