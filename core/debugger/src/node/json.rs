//! Writes the parts of a line of JSON, without a tree of values.

use serde_json::Value;
use std::fmt;

/// A text that is displayed as a string of JSON.
pub struct Quoted<'a>(pub &'a str);

impl fmt::Display for Quoted<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("\"")?;
        Escaped(self.0).fmt(f)?;
        f.write_str("\"")
    }
}

/// The same without the quotation marks.
pub struct Escaped<'a>(pub &'a str);

impl fmt::Display for Escaped<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if !self.0.bytes().any(|byte| byte == b'"' || byte == b'\\' || byte < b' ') {
            return f.write_str(self.0);
        }
        let quoted = Value::from(self.0).to_string();
        f.write_str(&quoted[1..quoted.len() - 1])
    }
}

/// A value that is displayed as `null` if there is none.
#[derive(Clone, Copy, PartialEq, Eq)]
pub struct OrNull<T>(pub Option<T>);

impl<T: fmt::Display> fmt::Display for OrNull<T> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.0 {
            Some(value) => value.fmt(f),
            None => f.write_str("null"),
        }
    }
}

/// Items that are displayed as a list of JSON.
pub struct List<I>(pub I);

impl<I: Clone + IntoIterator<Item: fmt::Display>> fmt::Display for List<I> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("[")?;
        for (at, item) in self.0.clone().into_iter().enumerate() {
            f.write_str(if at == 0 { "" } else { "," })?;
            fmt::Display::fmt(&item, f)?;
        }
        f.write_str("]")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn texts_are_escaped() {
        assert_eq!(List([Quoted("é"), Quoted("\"\n")].each_ref()).to_string(), r#"["é","\"\n"]"#);
    }
}
