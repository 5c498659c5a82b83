//! Writes a Rust value as plain JavaScript data, in the form that `tsify` declares.
//!
//! `serde-wasm-bindgen` gives the same data, but makes and drops a `JsValue` for each key and value.

mod builder;
pub(crate) mod names;

use self::builder::{ITEM, Place, name};
use serde::de::value::Error;
use serde::ser::{self, Serialize, Serializer};
use wasm_bindgen::JsValue;

/// `Number.MAX_SAFE_INTEGER`.
pub(crate) const SAFE_MAX: u64 = (1 << 53) - 1;

#[expect(clippy::cast_precision_loss, reason = "ticks, terms and indexes stay below 2^53")]
pub(crate) fn number(value: u64) -> f64 {
    value as f64
}

type Written = Result<(), Error>;

/// What JavaScript gets for bytes.
#[derive(Debug, Clone, Copy)]
pub(crate) enum Form {
    /// An array of numbers, which JSON can hold.
    #[cfg_attr(not(feature = "manual"), expect(dead_code, reason = "only for snapshots"))]
    Numbers,
    /// A `Uint8Array` with a buffer of its own.
    Binary,
}

/// Fails for a whole number that JavaScript cannot hold exactly.
pub(crate) fn write<T: Serialize + ?Sized>(value: &T, form: Form) -> Result<JsValue, Error> {
    build(form, |writer| value.serialize(writer))
}

/// Writes the items as one array.
#[cfg(feature = "manual")]
pub(crate) fn write_all<T: Serialize>(
    items: impl Iterator<Item = T>,
    form: Form,
) -> Result<JsValue, Error> {
    build(form, |writer| writer.collect_seq(items))
}

fn build(form: Form, write: impl FnOnce(Writer) -> Written) -> Result<JsValue, Error> {
    builder::begin();
    let written = write(Writer { place: ITEM, form });
    let value = builder::finish();
    written.map(|()| value)
}

/// Writes one value to `place`. While that value is an open object or array, it writes the content.
#[derive(Clone, Copy)]
struct Writer {
    place: Place,
    form: Form,
}

impl Writer {
    fn at(self, place: Place) -> Self {
        Self { place, ..self }
    }

    /// Opens the object around a variant's content: `{ put: … }`.
    fn variant(self, variant: &'static str) -> Variant {
        builder::open_object();
        Variant { outer: self.place, content: self.at(name(variant)) }
    }
}

fn too_large(magnitude: u64) -> Error {
    ser::Error::custom(format_args!("{magnitude} is too large for a number of JavaScript"))
}

macro_rules! as_float {
    ($($method:ident: $type:ty),*) => {$(
        fn $method(self, value: $type) -> Written {
            self.serialize_f64(value.into())
        }
    )*};
}

impl Serializer for Writer {
    type Ok = ();
    type Error = Error;
    type SerializeSeq = Self;
    type SerializeTuple = Self;
    type SerializeTupleStruct = Self;
    type SerializeTupleVariant = Variant;
    type SerializeMap = Self;
    type SerializeStruct = Self;
    type SerializeStructVariant = Variant;

    as_float! {
        serialize_i8: i8, serialize_i16: i16, serialize_i32: i32, serialize_f32: f32,
        serialize_u8: u8, serialize_u16: u16, serialize_u32: u32
    }

    fn serialize_f64(self, value: f64) -> Written {
        builder::put_number(self.place, value);
        Ok(())
    }

    fn serialize_u64(self, value: u64) -> Written {
        if value > SAFE_MAX { Err(too_large(value)) } else { self.serialize_f64(number(value)) }
    }

    fn serialize_i64(self, value: i64) -> Written {
        match value.unsigned_abs() {
            magnitude if magnitude > SAFE_MAX => Err(too_large(magnitude)),
            magnitude if value < 0 => self.serialize_f64(-number(magnitude)),
            magnitude => self.serialize_f64(number(magnitude)),
        }
    }

    fn serialize_bool(self, value: bool) -> Written {
        builder::put_bool(self.place, value);
        Ok(())
    }

    fn serialize_char(self, value: char) -> Written {
        self.serialize_str(value.encode_utf8(&mut [0; 4]))
    }

    fn serialize_str(self, value: &str) -> Written {
        builder::put_text(self.place, value);
        Ok(())
    }

    fn serialize_bytes(self, bytes: &[u8]) -> Written {
        match self.form {
            Form::Numbers => builder::put_numbers(self.place, bytes),
            Form::Binary => builder::put_binary(self.place, bytes),
        }
        Ok(())
    }

    fn serialize_none(self) -> Written {
        self.serialize_unit()
    }

    fn serialize_some<T: Serialize + ?Sized>(self, value: &T) -> Written {
        value.serialize(self)
    }

    fn serialize_unit(self) -> Written {
        builder::put_undefined(self.place);
        Ok(())
    }

    fn serialize_unit_struct(self, _: &'static str) -> Written {
        self.serialize_unit()
    }

    fn serialize_unit_variant(self, _: &'static str, _: u32, variant: &'static str) -> Written {
        builder::put_name(self.place, name(variant));
        Ok(())
    }

    fn serialize_newtype_struct<T: Serialize + ?Sized>(
        self,
        name: &'static str,
        value: &T,
    ) -> Written {
        if !cfg!(feature = "tools") {
            return value.serialize(self);
        }
        // The tools have fields with `serde_wasm_bindgen::preserve`. Such a field is a newtype that
        // only this library can unwrap.
        let value = serde_wasm_bindgen::Serializer::new().serialize_newtype_struct(name, value);
        builder::put_value(self.place, &value.map_err(ser::Error::custom)?);
        Ok(())
    }

    fn serialize_newtype_variant<T: Serialize + ?Sized>(
        self,
        _: &'static str,
        _: u32,
        variant: &'static str,
        value: &T,
    ) -> Written {
        value.serialize(self.variant(variant).content)?;
        builder::close(self.place);
        Ok(())
    }

    fn serialize_seq(self, _: Option<usize>) -> Result<Self, Error> {
        builder::open_array();
        Ok(self)
    }

    fn serialize_tuple(self, _: usize) -> Result<Self, Error> {
        self.serialize_seq(None)
    }

    fn serialize_tuple_struct(self, _: &'static str, _: usize) -> Result<Self, Error> {
        self.serialize_seq(None)
    }

    fn serialize_tuple_variant(
        self,
        _: &'static str,
        _: u32,
        variant: &'static str,
        _: usize,
    ) -> Result<Variant, Error> {
        let variant = self.variant(variant);
        builder::open_array();
        Ok(variant)
    }

    fn serialize_map(self, _: Option<usize>) -> Result<Self, Error> {
        self.serialize_seq(None)
    }

    fn serialize_struct(self, _: &'static str, _: usize) -> Result<Self, Error> {
        builder::open_object();
        Ok(self)
    }

    fn serialize_struct_variant(
        self,
        _: &'static str,
        _: u32,
        variant: &'static str,
        _: usize,
    ) -> Result<Variant, Error> {
        let variant = self.variant(variant);
        builder::open_object();
        Ok(variant)
    }
}

macro_rules! as_array {
    ($($kind:ident: $method:ident),*) => {$(
        impl ser::$kind for Writer {
            type Ok = ();
            type Error = Error;

            fn $method<T: Serialize + ?Sized>(&mut self, value: &T) -> Written {
                value.serialize(self.at(ITEM))
            }

            fn end(self) -> Written {
                builder::close(self.place);
                Ok(())
            }
        }
    )*};
}

as_array! {
    SerializeSeq: serialize_element, SerializeTuple: serialize_element,
    SerializeTupleStruct: serialize_field
}

impl ser::SerializeMap for Writer {
    type Ok = ();
    type Error = Error;

    fn serialize_key<T: Serialize + ?Sized>(&mut self, key: &T) -> Written {
        key.serialize(self.at(ITEM))
    }

    fn serialize_value<T: Serialize + ?Sized>(&mut self, value: &T) -> Written {
        value.serialize(self.at(ITEM))
    }

    fn end(self) -> Written {
        builder::close_map(self.place);
        Ok(())
    }
}

impl ser::SerializeStruct for Writer {
    type Ok = ();
    type Error = Error;

    fn serialize_field<T: Serialize + ?Sized>(&mut self, key: &'static str, value: &T) -> Written {
        value.serialize(self.at(name(key)))
    }

    fn end(self) -> Written {
        builder::close(self.place);
        Ok(())
    }
}

/// The open content of a variant, and the place of the object around it.
struct Variant {
    outer: Place,
    content: Writer,
}

impl ser::SerializeTupleVariant for Variant {
    type Ok = ();
    type Error = Error;

    fn serialize_field<T: Serialize + ?Sized>(&mut self, value: &T) -> Written {
        value.serialize(self.content.at(ITEM))
    }

    fn end(self) -> Written {
        ser::SerializeStructVariant::end(self)
    }
}

impl ser::SerializeStructVariant for Variant {
    type Ok = ();
    type Error = Error;

    fn serialize_field<T: Serialize + ?Sized>(&mut self, key: &'static str, value: &T) -> Written {
        ser::SerializeStruct::serialize_field(&mut self.content, key, value)
    }

    fn end(self) -> Written {
        builder::close(self.content.place);
        builder::close(self.outer);
        Ok(())
    }
}
