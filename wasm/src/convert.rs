//! The conversions between Rust and JavaScript that all bindings share.

use crate::error::{LabError, code};
#[cfg(any(feature = "course", feature = "manual", feature = "session", feature = "tools"))]
pub(crate) use crate::write::number;
#[cfg(feature = "manual")]
use crate::write::write_all;
use crate::write::{Form, write};
use kvraft_engine::sentence::{Fact, Sentence};
use serde::Serialize;
use tsify::{Ts, Tsify};
use wasm_bindgen::JsValue;

/// A number without its fraction. `NaN` and a negative number count as 0, so check an argument first.
#[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "`as` saturates")]
pub(crate) fn from_number(number: f64) -> u64 {
    number as u64
}

#[cfg(any(feature = "session", feature = "answers", feature = "course"))]
pub(crate) fn list<T: Tsify + Serialize>(
    items: impl Iterator<Item = T>,
) -> Result<Vec<Ts<T>>, JsValue> {
    // `collect` into a `Result` compiles to much more code for each type.
    let mut all = Vec::with_capacity(items.size_hint().0);
    for item in items {
        all.push(to_js(&item)?);
    }
    Ok(all)
}

pub(crate) fn to_js<T: Tsify + Serialize>(value: &T) -> Result<Ts<T>, JsValue> {
    in_form(value, Form::Binary).map(Ts::new_unchecked)
}

/// A value with its bytes in this form.
pub(crate) fn in_form<T: Serialize + ?Sized>(value: &T, form: Form) -> Result<JsValue, JsValue> {
    write(value, form).map_err(|error| internal(&error))
}

/// An array of the items, with their bytes in this form.
#[cfg(feature = "manual")]
pub(crate) fn all_in_form<T: Serialize>(
    items: impl Iterator<Item = T>,
    form: Form,
) -> Result<JsValue, JsValue> {
    write_all(items, form).map_err(|error| internal(&error))
}

fn internal(error: &dyn std::fmt::Display) -> JsValue {
    LabError::said(code::INTERNAL, error).into()
}

/// Reads a seed: a decimal unsigned 64-bit integer.
pub(crate) fn seed(text: &str) -> Result<u64, LabError> {
    let plain = !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit());
    text.parse().ok().filter(|_| plain).ok_or_else(|| {
        let shown = text.chars().take(40).collect();
        let facts = vec![("found", Fact::Name(shown)), ("greatest", Fact::Number(u64::MAX))];
        let template = "`{found}` is not a seed; write a whole number from 0 to {greatest}.";
        LabError::new(code::BAD_SEED, Sentence::new(template, facts))
    })
}
