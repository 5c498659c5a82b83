//! The functions of `slots.js`. A function that cannot do its work returns a negative number.

use crate::write::names::Names;
use wasm_bindgen::prelude::*;

/// The number of a place in which JavaScript keeps a part of an argument.
pub type Slot = u32;
/// The names of a type's fields or variants.
pub type Known = &'static [&'static str];

pub const WRONG_TYPE: i32 = -1;
/// The key is then in the slot `to`.
pub const WRONG_KEY: i32 = -2;
/// A getter has thrown. Its key is then in the slot `to`.
pub const THROWS: i32 = -3;

/// A bit of `rules`: the object may have a key `kind`.
pub const ALLOWS_KIND: u32 = 1;
/// A bit of `rules`: the object may have unknown keys.
pub const IS_EXTENSIBLE: u32 = 2;

thread_local! {
    static LISTS: Names = const { Names::new() };
}

#[wasm_bindgen(module = "/src/manual/read/slots.js", js_namespace = slots)]
extern "C" {
    #[wasm_bindgen(js_name = addList)]
    fn add_list(names: &JsValue) -> u32;
    /// Makes new slots, with an argument in slot 0.
    pub fn hold(value: &JsValue);
    /// Drops the slots of the last `hold`.
    pub fn release();
    pub fn value(slot: Slot) -> JsValue;
    /// Whether the value is `undefined` or `null`.
    #[wasm_bindgen(js_name = isNothing)]
    pub fn is_nothing(slot: Slot) -> bool;
    /// NaN if the value is not a number. This is faster than `JsValue::as_f64`.
    pub fn float(value: &JsValue) -> f64;
    /// The same for the value in a slot.
    pub fn number(slot: Slot) -> f64;
    /// The length of a string in UTF-16 code units.
    #[wasm_bindgen(js_name = textLength)]
    pub fn text_length(slot: Slot) -> i32;
    /// Four code units of a string from `start` on, the first in the lowest byte. Fails unless they
    /// are ASCII. A unit after the end is 0.
    pub fn ascii(slot: Slot, start: usize) -> i32;
    /// Writes a string as UTF-8, and returns whether all of it has fit.
    pub fn encode(slot: Slot, buffer: &mut [u8]) -> bool;
    /// A string, unless it has half of a surrogate pair.
    #[wasm_bindgen(js_name = wellFormed)]
    pub fn well_formed(slot: Slot) -> Option<String>;
    /// The content of a `Uint8Array`, or of an array of whole numbers from 0 to 255.
    pub fn bytes(slot: Slot) -> Option<Vec<u8>>;
    /// Checks the keys of an object, and reads the fields of `list` into the slots from `to` on.
    /// Bit `n` of the result is set if field `n` is not `undefined`.
    pub fn fields(slot: Slot, list: u32, rules: u32, to: Slot) -> i32;
    /// Reads a name, or an object with one key. Returns the position of that name in `list`, and puts
    /// the content into `to`.
    pub fn variant(slot: Slot, list: u32, to: Slot) -> i32;
    /// Reads the field `kind` into `to`, and returns its position in `list`.
    pub fn kind(slot: Slot, list: u32, to: Slot) -> i32;
    /// Makes an array of anything that `for … of` accepts, except a string, and returns its length.
    pub fn items(slot: Slot) -> f64;
    pub fn item(slot: Slot, position: u32, to: Slot);
}

/// The number of a list of names. Each list is converted once.
pub fn list(known: Known) -> u32 {
    let add = || {
        assert!(known.len() < 32, "the result of `fields` has a bit for each name");
        add_list(&known.iter().copied().map(JsValue::from).collect::<js_sys::Array>())
    };
    LISTS.with(|lists| lists.number(known, add))
}
