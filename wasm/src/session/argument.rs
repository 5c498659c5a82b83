//! Reads the numbers and strings that JavaScript passes to a method. A method reads all of them
//! before it changes anything.
//!
//! With a parameter of type `f64` or `u32`, JavaScript would convert the value first: `undefined`
//! would count as 0, and so would `Infinity` for a `u32`.

use super::options::{TEXT, WHOLE, expecting, whole};
use crate::convert::from_number;
use crate::error::{LabError, code};
use js_sys::JsString;
use kvraft_engine::sentence::{Sentence, Word, listed};
use wasm_bindgen::prelude::*;

listed!(
    pub(crate) const WORDS: &[&Word];

    const NUMBER: &Word = &Word::new("some-number", "a number");
    const AMOUNT: &Word = &Word::new("some-amount", "a number that is 0 or more");
);

#[wasm_bindgen]
extern "C" {
    /// An argument that is declared as a number, and may be any value.
    #[wasm_bindgen(typescript_type = "number")]
    pub type Number;

    /// An argument that is declared as a string, and may be any value.
    #[wasm_bindgen(typescript_type = "string")]
    pub type Text;
}

/// Each reader takes the name of the argument, for its error.
impl Number {
    /// A string such as the `value` of a slider counts as its number, as in earlier releases.
    fn value(&self) -> Option<f64> {
        let is_text = || self.is_string() && self.is_truthy();
        self.as_f64().or_else(|| is_text().then(|| self.unchecked_into_f64()))
    }

    /// Any number but `NaN`.
    pub(crate) fn signed(&self, name: &str) -> Result<f64, JsValue> {
        let number = self.value().filter(|number| !number.is_nan());
        number.ok_or_else(|| refused(name, NUMBER))
    }

    /// A number that is 0 or more, with its fraction.
    pub(crate) fn real(&self, name: &str) -> Result<f64, JsValue> {
        let number = self.value().filter(|number| 0.0 <= *number);
        number.ok_or_else(|| refused(name, AMOUNT))
    }

    /// A duration, a limit, an index or a term, without its fraction. `Infinity` is `u64::MAX`.
    #[inline(never)]
    pub(crate) fn amount(&self, name: &str) -> Result<u64, JsValue> {
        self.real(name).map(from_number)
    }

    /// The same as `amount`, for items of a list.
    pub(crate) fn count(&self, name: &str) -> Result<usize, JsValue> {
        self.amount(name).map(saturated)
    }

    /// A moment, or an end of a range. A negative position is the start, so that `count - 50` names
    /// the last 50 items also of a shorter list. `Infinity` is `u64::MAX`.
    #[inline(never)]
    pub(crate) fn position(&self, name: &str) -> Result<u64, JsValue> {
        self.signed(name).map(from_number)
    }

    /// The position of one item of a list. A negative number, as from `indexOf`, names no item.
    pub(crate) fn item(&self, name: &str) -> Result<usize, JsValue> {
        let number = self.signed(name)?;
        Ok(if number <= -1.0 { usize::MAX } else { saturated(from_number(number)) })
    }

    /// A whole number of 32 bits, such as the id of a server, a client or a branch.
    #[inline(never)]
    pub(crate) fn whole(&self, name: &str) -> Result<u32, JsValue> {
        self.value().and_then(whole).ok_or_else(|| refused(name, WHOLE))
    }

    /// The same as `amount`, for a limit of 32 bits.
    #[cfg(feature = "tools")]
    pub(crate) fn limit(&self, name: &str) -> Result<u32, JsValue> {
        Ok(u32::try_from(self.amount(name)?).unwrap_or(u32::MAX))
    }

    /// A number of 32 bits that may be negative, without its fraction.
    #[cfg(feature = "tools")]
    #[expect(clippy::cast_possible_truncation, reason = "`as` saturates")]
    pub(crate) fn integer(&self, name: &str) -> Result<i32, JsValue> {
        Ok(self.signed(name)? as i32)
    }
}

impl Text {
    /// A string, or the content of a `String` object.
    #[inline(never)]
    pub(crate) fn read(&self, name: &str) -> Result<String, JsValue> {
        if self.is_instance_of::<JsString>() {
            return Ok(self.unchecked_ref::<JsString>().value_of().into());
        }
        self.as_string().ok_or_else(|| refused(name, TEXT))
    }
}

/// A position that is 0 if it is left out.
pub(crate) fn position_or_zero(given: Option<Number>, name: &str) -> Result<u64, JsValue> {
    given.map_or(Ok(0), |given| given.position(name))
}

/// A limit that is `u64::MAX` if it is left out.
pub(crate) fn limit_or_none(given: Option<Number>, name: &str) -> Result<u64, JsValue> {
    given.map_or(Ok(u64::MAX), |given| given.amount(name))
}

/// The nearest `usize`.
pub(crate) fn saturated(number: u64) -> usize {
    usize::try_from(number).unwrap_or(usize::MAX)
}

#[cold]
#[inline(never)]
fn refused(name: &str, expected: &'static Word) -> JsValue {
    let facts = expecting("argument", name, expected);
    let sentence = Sentence::new("The argument `{argument}` must be {expected}.", facts);
    LabError::new(code::BAD_OPTIONS, sentence).at_path(name.to_owned()).into()
}
