//! The error for an argument that cannot be read.

use crate::error::LabError;
use js_sys::Array;
use kvraft_sim::console::{nearest, shortened};
use serde::de;
use std::fmt::{self, Display};
use wasm_bindgen::JsValue;

/// What is wrong with a value, and where.
#[derive(Debug)]
pub struct Wrong(Box<Problem>);

#[derive(Debug)]
struct Problem {
    /// Such as `.durable.log[2].term`; empty for the argument itself.
    path: String,
    /// The rest of a sentence about that place: `must be true or false, not 1`.
    text: String,
}

impl Wrong {
    /// `found` is not what is `expected`.
    pub fn instead_of(expected: &str, found: &JsValue) -> Self {
        Self::because(format!("must be {expected}, not {}", shown(found)))
    }

    /// The value itself has this problem.
    pub fn because(problem: String) -> Self {
        Self(Box::new(Problem { path: String::new(), text: problem }))
    }

    /// The same, seen from the object that has the value as its field `key`.
    pub fn in_field(mut self, key: &str) -> Self {
        self.0.path = format!(".{key}{}", self.0.path);
        self
    }

    /// The same, seen from the list that has the value at `position`.
    pub fn in_item(mut self, position: usize) -> Self {
        self.0.path = format!("[{position}]{}", self.0.path);
        self
    }

    /// The error that JavaScript gets.
    pub fn in_argument(self, what: &str) -> LabError {
        LabError::invalid(what, &self).at_path(self.0.path.trim_start_matches('.').to_owned())
    }
}

impl Display for Wrong {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.0.path.trim_start_matches('.') {
            "" => write!(f, "it {}", self.0.text),
            path => write!(f, "`{path}` {}", self.0.text),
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

pub fn expected(known: &[&str]) -> String {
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
