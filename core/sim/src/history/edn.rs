//! Parses values in EDN, the notation of Clojure. Jepsen and related tools write it.

use super::error::Wrong;
use std::fmt;

/// A value. JSON is parsed into the same type.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Datum {
    Nil,
    /// A number, as written in the file.
    Number(String),
    /// A keyword without its colon.
    Word(String),
    /// A symbol, a character, a pattern or a boolean.
    Symbol(String),
    Text(String),
    /// A vector, a list or a set.
    List(Vec<Datum>),
    /// Pairs of key and value.
    Map(Vec<(Datum, Datum)>),
}

impl Datum {
    /// The text of a name, written either as a keyword or as a string.
    pub(super) fn name(&self) -> Option<&str> {
        match self {
            Self::Word(name) | Self::Symbol(name) => Some(name),
            Self::Text(name) => Some(name.strip_prefix(':').unwrap_or(name)),
            Self::Nil | Self::Number(_) | Self::List(_) | Self::Map(_) => None,
        }
    }
}

/// Strings print without quotes, as the keys and values of a store; see [`super::spelling`].
impl fmt::Display for Datum {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Nil => f.write_str("nil"),
            Self::Number(text) | Self::Word(text) | Self::Symbol(text) | Self::Text(text) => {
                f.write_str(text)
            }
            Self::List(items) => {
                f.write_str("[")?;
                for (at, item) in items.iter().enumerate() {
                    write!(f, "{}{item}", if at == 0 { "" } else { " " })?;
                }
                f.write_str("]")
            }
            Self::Map(members) => {
                f.write_str("{")?;
                for (at, (key, value)) in members.iter().enumerate() {
                    write!(f, "{}{key} {value}", if at == 0 { "" } else { ", " })?;
                }
                f.write_str("}")
            }
        }
    }
}

/// The maximum depth of a value. No operation is deeper.
const DEPTH_MAX: usize = 32;

/// Parses a value. Also returns the rest of the text.
pub(super) fn value(text: &str) -> Result<(Datum, &str), Wrong> {
    read(text, DEPTH_MAX)
}

/// The rest of the text after white space, commas and comments.
pub(super) fn skip_blank(text: &str) -> &str {
    let mut text = text;
    loop {
        text = text.trim_start_matches(|c: char| c.is_whitespace() || c == ',');
        if !text.starts_with(';') {
            return text;
        }
        text = text.split_once('\n').map_or("", |(_, rest)| rest);
    }
}

/// The same, and after each value that `#_` discards.
fn skip_ignored(text: &str, depth: usize) -> Result<&str, Wrong> {
    let mut text = skip_blank(text);
    while let Some(discarded) = text.strip_prefix("#_") {
        text = skip_blank(read(discarded, deeper(depth)?)?.1);
    }
    Ok(text)
}

fn deeper(depth: usize) -> Result<usize, Wrong> {
    depth.checked_sub(1).ok_or_else(|| Wrong::expected("a value less deep"))
}

fn read(text: &str, depth: usize) -> Result<(Datum, &str), Wrong> {
    let text = skip_ignored(text, depth)?;
    let deeper = || deeper(depth);
    let mut chars = text.chars();
    match chars.next() {
        Some('"') => quoted(chars.as_str()),
        Some('[') => list(chars.as_str(), ']', deeper()?),
        Some('(') => list(chars.as_str(), ')', deeper()?),
        Some('{') => map(chars.as_str(), deeper()?),
        Some('#') => match chars.clone().next() {
            Some('{') => list(&chars.as_str()[1..], '}', deeper()?),
            Some('"') => pattern(&chars.as_str()[1..]),
            // `##Inf`, `##-Inf` and `##NaN`.
            Some('#') => word(text),
            // Only the value counts; its tag is ignored.
            _ => read(chars.as_str().trim_start_matches(is_of_word), deeper()?),
        },
        Some('\\') => character(chars.as_str()),
        _ => word(text),
    }
}

/// Parses a character after its backslash: `a`, `(`, `newline` or `u00e9`.
fn character(text: &str) -> Result<(Datum, &str), Wrong> {
    let wrong = || Wrong::expected("a character such as `\\a`, `\\newline` or `\\u00e9`");
    let first = text.chars().next().ok_or_else(wrong)?;
    let more = text.find(|c: char| !c.is_ascii_alphanumeric()).unwrap_or(text.len());
    let (name, rest) = text.split_at(more.max(first.len_utf8()));
    let code = |radix| u32::from_str_radix(&name[1..], radix).ok().and_then(char::from_u32);
    let found = match name {
        _ if name.len() == first.len_utf8() => Some(first),
        "newline" => Some('\n'),
        "return" => Some('\r'),
        "space" => Some(' '),
        "tab" => Some('\t'),
        "backspace" => Some('\u{8}'),
        "formfeed" => Some('\u{c}'),
        _ if first == 'u' && name.len() == 5 => code(16),
        _ => None,
    };
    Ok((Datum::Symbol(format!("\\{}", found.ok_or_else(wrong)?)), rest))
}

/// Parses a regular expression after its opening quote. Its backslashes belong to it.
fn pattern(text: &str) -> Result<(Datum, &str), Wrong> {
    let mut is_escaped = false;
    let end = text.find(|c: char| {
        let is_end = c == '"' && !is_escaped;
        is_escaped = c == '\\' && !is_escaped;
        is_end
    });
    let end = end.ok_or_else(|| Wrong::expected("a closing quote"))?;
    Ok((Datum::Symbol(format!("#\"{}\"", &text[..end])), &text[end + 1..]))
}

fn is_of_word(c: char) -> bool {
    !c.is_whitespace() && !",\"()[]{};\\".contains(c)
}

fn word(text: &str) -> Result<(Datum, &str), Wrong> {
    let end = text.find(|c: char| !is_of_word(c)).unwrap_or(text.len());
    let (word, rest) = text.split_at(end);
    let digits = word.strip_prefix(['-', '+']).unwrap_or(word);
    let datum = match word.strip_prefix(':') {
        Some("") => return Err(Wrong::expected("a `:keyword`")),
        Some(keyword) => Datum::Word(keyword.to_owned()),
        None if word.is_empty() => return Err(Wrong::expected("a value")),
        None if word == "nil" => Datum::Nil,
        None if digits.starts_with(|c: char| c.is_ascii_digit()) => {
            Datum::Number(word.trim_start_matches('+').trim_end_matches(['N', 'M']).to_owned())
        }
        None => Datum::Symbol(word.to_owned()),
    };
    Ok((datum, rest))
}

fn list(text: &str, end: char, depth: usize) -> Result<(Datum, &str), Wrong> {
    let (mut items, mut rest) = (Vec::new(), skip_ignored(text, depth)?);
    loop {
        if let Some(rest) = rest.strip_prefix(end) {
            return Ok((Datum::List(items), rest));
        }
        if rest.is_empty() {
            return Err(Wrong::Syntax(format!("`{end}`")));
        }
        let (item, behind) = read(rest, depth)?;
        items.push(item);
        rest = skip_ignored(behind, depth)?;
    }
}

/// Parses a map after its opening brace.
fn map(text: &str, depth: usize) -> Result<(Datum, &str), Wrong> {
    let (mut members, mut rest) = (Vec::new(), skip_ignored(text, depth)?);
    loop {
        if let Some(rest) = rest.strip_prefix('}') {
            return Ok((Datum::Map(members), rest));
        }
        if rest.is_empty() {
            return Err(Wrong::expected("a `:keyword` or `}`"));
        }
        let (key, behind) = read(rest, depth)?;
        let (value, behind) = read(behind, depth)?;
        members.push((key, value));
        rest = skip_ignored(behind, depth)?;
    }
}

/// Parses a string after its opening quote.
fn quoted(text: &str) -> Result<(Datum, &str), Wrong> {
    let mut read = String::new();
    let mut rest = text;
    loop {
        let plain = rest.find(['"', '\\']).ok_or_else(|| Wrong::expected("a closing quote"))?;
        read.push_str(&rest[..plain]);
        let escape = &rest[plain + 1..];
        if rest[plain..].starts_with('"') {
            return Ok((Datum::Text(read), escape));
        }
        let mut chars = escape.chars();
        let wrong =
            || Wrong::expected("`\\n`, `\\t`, `\\r`, `\\\"`, `\\\\` or `\\u` and four digits");
        read.push(match chars.next() {
            Some('n') => '\n',
            Some('t') => '\t',
            Some('r') => '\r',
            Some('b') => '\u{8}',
            Some('f') => '\u{c}',
            Some(c @ ('"' | '\\' | '\'')) => c,
            Some('u') => {
                let digits = chars.as_str().get(..4).ok_or_else(wrong)?;
                chars = chars.as_str()[4..].chars();
                let code = u32::from_str_radix(digits, 16).map_err(|_| wrong())?;
                char::from_u32(code).unwrap_or(char::REPLACEMENT_CHARACTER)
            }
            _ => return Err(wrong()),
        });
        rest = chars.as_str();
    }
}
