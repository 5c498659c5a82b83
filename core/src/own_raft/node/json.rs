//! A line of JSON as a flat list of tokens that borrow from it. A leader may send its whole log in
//! each line, and building a tree of that took most of a run's time. Whatever is not plain, such as
//! an escape or a fraction, is left to `serde_json`.

use serde_json::Value;
use std::borrow::Cow;
use std::fmt;

/// The maximum depth of lists and objects, as in `serde_json`.
const DEPTH_MAX: u32 = 127;

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Shape {
    Object,
    List,
    /// A string without escapes.
    Text,
    /// A whole number of at most 18 digits, without a sign.
    Digits,
    /// `true`, `false` or `null`.
    Keyword,
    /// Any other string or number.
    Unusual,
}

#[derive(Clone, Copy)]
struct Token {
    shape: Shape,
    start: u32,
    end: u32,
    /// The position of the first token that is not inside this one.
    after: u32,
}

pub struct Tokens<'a> {
    line: &'a str,
    list: Vec<Token>,
    /// The offset up to which the line is read.
    at: usize,
    /// Whether each value is already written as [`Json::compact`] writes it.
    is_compact: bool,
}

impl<'a> Tokens<'a> {
    /// None if the line is no JSON.
    pub fn parse(line: &'a str) -> Option<Self> {
        let line = line.trim_end_matches(['\r', '\n', ' ', '\t']);
        let list = Vec::with_capacity(line.len() / 4);
        let mut new = Self { line, list, at: 0, is_compact: true };
        new.value(0)?;
        (new.at == line.len()).then_some(new)
    }

    pub fn root(&self) -> Json<'_> {
        Json { all: self, at: 0 }
    }

    /// The next byte that is no space.
    #[inline]
    fn peek(&mut self) -> Option<u8> {
        loop {
            match *self.line.as_bytes().get(self.at)? {
                b' ' | b'\t' | b'\r' | b'\n' => (self.at, self.is_compact) = (self.at + 1, false),
                byte => return Some(byte),
            }
        }
    }

    #[inline]
    fn takes(&mut self, byte: u8) -> bool {
        let is_next = self.peek() == Some(byte);
        self.at += usize::from(is_next);
        is_next
    }

    #[inline]
    fn value(&mut self, depth: u32) -> Option<()> {
        match self.peek()? {
            b'{' => self.container(Shape::Object, b'}', depth),
            b'[' => self.container(Shape::List, b']', depth),
            b'"' => self.string(),
            _ => self.word(),
        }
    }

    fn container(&mut self, shape: Shape, last: u8, depth: u32) -> Option<()> {
        (depth < DEPTH_MAX).then_some(())?;
        let place = self.list.len();
        self.push(shape, self.at + 1)?;
        let mut is_over = self.takes(last);
        while !is_over {
            if shape == Shape::Object {
                (self.peek()? == b'"').then(|| self.string())??;
                self.takes(b':').then_some(())?;
            }
            self.value(depth + 1)?;
            is_over = !self.takes(b',');
            (!is_over || self.takes(last)).then_some(())?;
        }
        let (end, after) = (self.at.try_into().ok()?, self.list.len().try_into().ok()?);
        self.list[place] = Token { end, after, ..self.list[place] };
        Some(())
    }

    #[inline]
    fn string(&mut self) -> Option<()> {
        let (bytes, mut end, mut shape) = (self.line.as_bytes(), self.at + 1, Shape::Text);
        loop {
            end += bytes.get(end..)?.iter().position(|byte| is_special(*byte))?;
            if bytes[end] == b'"' {
                return self.push(shape, end + 1);
            }
            (end, shape) = (end + 2, Shape::Unusual);
        }
    }

    #[inline]
    fn word(&mut self) -> Option<()> {
        let rest = &self.line.as_bytes()[self.at..];
        let is_part =
            |byte: &&u8| matches!(byte, b'0'..=b'9' | b'a'..=b'z' | b'E' | b'+' | b'-' | b'.');
        let word = &rest[..rest.iter().take_while(is_part).count()];
        let shape = match word {
            [b'0'..=b'9'] => Shape::Digits,
            [b'1'..=b'9', ..] if word.len() <= 18 && word.iter().all(u8::is_ascii_digit) => {
                Shape::Digits
            }
            b"true" | b"false" | b"null" => Shape::Keyword,
            _ => Shape::Unusual,
        };
        self.push(shape, self.at + word.len())
    }

    /// Adds the token from the present offset to `end`, and goes there.
    #[inline]
    fn push(&mut self, shape: Shape, end: usize) -> Option<()> {
        let start = std::mem::replace(&mut self.at, end);
        if shape == Shape::Unusual {
            self.is_compact = false;
            unusual(self.line.get(start..end)?)?;
        }
        let (start, end) = (start.try_into().ok()?, end.try_into().ok()?);
        let after = (self.list.len() + 1).try_into().ok()?;
        self.list.push(Token { shape, start, end, after });
        Some(())
    }
}

#[cold]
fn unusual(token: &str) -> Option<Value> {
    serde_json::from_str(token).ok()
}

/// Whether a string cannot have this byte without an escape.
#[inline]
fn is_special(byte: u8) -> bool {
    byte == b'"' || byte == b'\\' || byte < b' '
}

/// A value in a line.
#[derive(Clone, Copy)]
pub struct Json<'a> {
    all: &'a Tokens<'a>,
    at: u32,
}

impl<'a> Json<'a> {
    #[inline]
    fn token(self) -> Token {
        self.all.list[self.at as usize]
    }

    pub fn shape(self) -> Shape {
        self.token().shape
    }

    /// The value as it is written.
    #[inline]
    pub fn source(self) -> &'a str {
        &self.all.line[self.token().start as usize..self.token().end as usize]
    }

    #[inline]
    pub fn number(self) -> Option<u64> {
        let add = |number: u64, digit: u8| 10 * number + u64::from(digit - b'0');
        match self.shape() {
            Shape::Digits => Some(self.source().bytes().fold(0, add)),
            Shape::Unusual => unusual(self.source())?.as_u64(),
            Shape::Object | Shape::List | Shape::Text | Shape::Keyword => None,
        }
    }

    #[inline]
    pub fn text(self) -> Option<Cow<'a, str>> {
        let source = self.source();
        match self.shape() {
            Shape::Text => Some(source[1..source.len() - 1].into()),
            Shape::Unusual => unusual(source)?.as_str().map(|text| text.to_owned().into()),
            Shape::Object | Shape::List | Shape::Digits | Shape::Keyword => None,
        }
    }

    /// The items of a list; or the names and the values of an object, in turn.
    pub fn items(self) -> impl Iterator<Item = Self> {
        let (mut at, after) = (self.at + 1, self.token().after);
        std::iter::from_fn(move || {
            let item = (at < after).then_some(Self { at, ..self })?;
            at = item.token().after;
            Some(item)
        })
    }

    /// The member of an object. Of two with the same name, the last counts.
    #[inline]
    pub fn get(self, name: &str) -> Option<Self> {
        let Token { shape, after, .. } = self.token();
        (shape == Shape::Object).then_some(())?;
        let Tokens { line, list, .. } = self.all;
        let (mut at, mut found) = (self.at + 1, None);
        while at < after {
            let Token { shape, start, end, .. } = list[at as usize];
            let is_named = if shape == Shape::Text {
                // Names are short, and most differ in their length or their first letter.
                (end - start) as usize == name.len() + 2
                    && name
                        .bytes()
                        .zip(&line.as_bytes()[start as usize + 1..])
                        .all(|(a, b)| a == *b)
            } else {
                Self { at, ..self }.text().is_some_and(|key| key == name)
            };
            if is_named {
                found = Some(Self { at: at + 1, ..self });
            }
            at = list[at as usize + 1].after;
        }
        found
    }

    /// The value without spaces and needless escapes, so that its size is the same in every language.
    pub fn compact(self) -> String {
        let mut text = String::with_capacity(self.source().len());
        self.write(&mut text);
        text
    }

    fn write(self, text: &mut String) {
        let source = self.source();
        match self.shape() {
            Shape::Object | Shape::List if !self.all.is_compact => {
                text.push_str(&source[..1]);
                for (at, item) in self.items().enumerate() {
                    let is_value = self.shape() == Shape::Object && at % 2 == 1;
                    text.extend((at > 0).then_some(if is_value { ':' } else { ',' }));
                    item.write(text);
                }
                text.push_str(&source[source.len() - 1..]);
            }
            Shape::Unusual => text.push_str(&unusual(source).unwrap_or_default().to_string()),
            Shape::Object | Shape::List | Shape::Text | Shape::Digits | Shape::Keyword => {
                text.push_str(source);
            }
        }
    }
}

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
        if !self.0.bytes().any(is_special) {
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
    use crate::rng::Rng;

    fn assert_read_as_by_serde(line: &str) -> bool {
        let expected = serde_json::from_str::<Value>(line).ok();
        let tokens = Tokens::parse(line);
        let compact = tokens.as_ref().map(|tokens| tokens.root().compact());
        // Both are written and read again, because that may round a large number differently.
        let rewritten = expected.as_ref().and_then(|value| unusual(&value.to_string()));
        assert_eq!(compact.as_deref().and_then(unusual), rewritten, "{line}");
        assert_eq!(tokens.is_some(), expected.is_some(), "{line}");
        for (name, value) in expected.iter().filter_map(Value::as_object).flatten() {
            let found = tokens.as_ref().and_then(|tokens| tokens.root().get(name)).expect(line);
            assert_eq!((found.number(), found.text().as_deref()), (value.as_u64(), value.as_str()));
        }
        expected.is_some()
    }

    #[test]
    fn damaged_lines_are_read_as_serde_reads_them() {
        let line = r#"{"a": [0,10,-1,2.50,{}],"b":"é\n\u00e9","\u0063":18446744073709551615,"a":null,"d":[true,""]}"#;
        let signs: Vec<char> = "{}[]\",:\\ \t\u{1}é019-+.eu".chars().collect();
        let (mut rng, mut valid) = (Rng::new(1), 0);
        for _ in 0..20_000 {
            let mut damaged = String::new();
            for sign in line.chars() {
                damaged.extend(rng.pick(&signs).filter(|_| rng.chance(10)));
                damaged.extend(rng.chance(990).then_some(sign));
            }
            valid += u32::from(assert_read_as_by_serde(&damaged));
        }
        assert!((2000..18_000).contains(&valid), "{valid}");
        for depth in [127, 128, 100_000] {
            assert_read_as_by_serde(&("[".repeat(depth) + &"]".repeat(depth)));
        }
    }

    #[test]
    fn a_value_is_written_as_serde_writes_it() {
        let line = r#" { "a" : [ 1 , 2.50 , { } ] , "\u0062" : "\u00e9\"" } "#;
        let compact = Tokens::parse(line).map(|tokens| tokens.root().compact());
        assert_eq!(compact.as_deref(), Some(r#"{"a":[1,2.5,{}],"b":"é\""}"#));
        assert_eq!(List([Quoted("é"), Quoted("\"\n")].each_ref()).to_string(), r#"["é","\"\n"]"#);
    }
}
