//! The functions of `builder.js`, and what Rust remembers of the strings that it has passed to them.

use super::names::Names;
use std::cell::Cell;
use wasm_bindgen::prelude::*;

/// Where a value goes: `ITEM`, or the number of a field's name.
pub type Place = u32;
/// The end of the open array.
pub const ITEM: Place = 0;

/// A string of less than 24 bytes, padded with zeros. The last byte is its length plus 1.
type Short = [u64; 3];

thread_local! {
    static NAMES: Names = const { Names::new() };
    /// The strings that `recent` in `builder.js` has. A string replaces another with the same hash.
    static RECENT: [Cell<Short>; 256] = const { [const { Cell::new([0; 3]) }; 256] };
}

#[wasm_bindgen(module = "/src/write/builder.js", js_namespace = builder)]
extern "C" {
    #[wasm_bindgen(js_name = addName)]
    fn add_name(name: &str) -> u32;
    /// Begins a value, whose place is `ITEM`. Only one value is built at a time.
    pub fn begin();
    /// Returns that value, and drops all that is still open.
    pub fn finish() -> JsValue;
    #[wasm_bindgen(js_name = openObject)]
    pub fn open_object();
    #[wasm_bindgen(js_name = openArray)]
    pub fn open_array();
    pub fn close(place: Place);
    /// Closes an array in which keys and values alternate, and makes a `Map` of it.
    #[wasm_bindgen(js_name = closeMap)]
    pub fn close_map(place: Place);
    #[wasm_bindgen(js_name = put)]
    pub fn put_number(place: Place, value: f64);
    #[wasm_bindgen(js_name = put)]
    pub fn put_bool(place: Place, value: bool);
    #[wasm_bindgen(js_name = put)]
    pub fn put_value(place: Place, value: &JsValue);
    #[wasm_bindgen(js_name = put)]
    fn put_long(place: Place, value: &str);
    #[wasm_bindgen(js_name = putUndefined)]
    pub fn put_undefined(place: Place);
    #[wasm_bindgen(js_name = putName)]
    pub fn put_name(place: Place, name: u32);
    #[wasm_bindgen(js_name = putAndRemember)]
    fn put_and_remember(place: Place, slot: u8, text: &str);
    #[wasm_bindgen(js_name = putRecent)]
    fn put_recent(place: Place, slot: u8);
    #[wasm_bindgen(js_name = putBinary)]
    pub fn put_binary(place: Place, bytes: &[u8]);
    #[wasm_bindgen(js_name = putNumbers)]
    pub fn put_numbers(place: Place, bytes: &[u8]);
}

/// The number of the name of a field or a variant. Each name is converted once.
pub fn name(name: &'static str) -> u32 {
    NAMES.with(|names| names.number(name.as_bytes(), || add_name(name)))
}

/// A short string is converted only if it is not among the recent ones. Serde passes the `kind` of
/// a value as such a string, not as a constant.
pub fn put_text(place: Place, text: &str) {
    let Some(short) = short(text) else { return put_long(place, text) };
    // Fibonacci hashing: the highest byte of a product with 2^64 divided by the golden ratio.
    let slot = ((short[0] ^ short[1] ^ short[2]).wrapping_mul(0x9e37_79b9_7f4a_7c15) >> 56) as u8;
    let [a, b, c] = RECENT.with(|recent| recent[usize::from(slot)].replace(short));
    if (a, b, c) == short.into() {
        put_recent(place, slot);
    } else {
        put_and_remember(place, slot, text);
    }
}

fn short(text: &str) -> Option<Short> {
    if text.len() >= size_of::<Short>() {
        return None;
    }
    let mut words = [0, 0, (text.len() as u64 + 1) << 56];
    let (whole, rest) = text.as_bytes().as_chunks();
    for (word, bytes) in words.iter_mut().zip(whole) {
        *word = u64::from_le_bytes(*bytes);
    }
    words[whole.len()] |= rest.iter().rev().fold(0, |word, &byte| word << 8 | u64::from(byte));
    Some(words)
}
