//! A member of a line, with its path for error messages. A missing member and null are the same.

use super::failure::{self, Failure, Result};
use crate::sentence::Word;
use serde_json::Value;
use std::fmt;

/// The largest whole number that every language holds exactly.
pub const NUMBER_MAX: u64 = (1 << 53) - 1;

#[derive(Clone, Copy)]
pub struct Member<'a> {
    pub value: &'a Value,
    place: Place<'a>,
}

#[derive(Clone, Copy)]
enum Place<'a> {
    Line,
    Named(&'a Place<'a>, &'a str),
    Item(&'a Place<'a>, usize),
}

impl fmt::Display for Place<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Line => Ok(()),
            Self::Named(Self::Line, name) => f.write_str(name),
            Self::Named(outer, name) => write!(f, "{outer}.{name}"),
            Self::Item(outer, at) => write!(f, "{outer}[{at}]"),
        }
    }
}

pub fn parse(line: &str) -> Result<Value> {
    // Programs on Windows may begin their output with a byte order mark.
    let line = line.trim_start_matches('\u{feff}');
    let value = serde_json::from_str(line).ok().filter(Value::is_object);
    value.ok_or_else(|| Failure::new(failure::NO_JSON))
}

impl<'a> Member<'a> {
    pub fn line(value: &'a Value) -> Self {
        Self { value, place: Place::Line }
    }

    pub fn get<'b>(&'b self, name: &'b str) -> Member<'b> {
        Member { value: &self.value[name], place: Place::Named(&self.place, name) }
    }

    /// Whether the object names this member, even as null.
    pub fn names(self, name: &str) -> bool {
        self.value.get(name).is_some()
    }

    pub fn optional<T>(self, read: impl FnOnce(Self) -> Result<T>) -> Result<Option<T>> {
        if self.value.is_null() { Ok(None) } else { read(self).map(Some) }
    }

    pub fn wrong(self, text: &'static Word) -> Failure {
        let is_missing = self.value.is_null() && text != failure::UNKNOWN;
        Failure::new(if is_missing { failure::MISSING } else { text }).with("member", &self.place)
    }

    pub fn object(self) -> Result {
        failure::ensure(self.value.is_object(), || self.wrong(failure::OBJECT))
    }

    /// Demands an object with no other members than these, so that a wrong spelling is noticed.
    pub fn only(self, known: &[&str]) -> Result {
        let object = self.value.as_object().ok_or_else(|| self.wrong(failure::OBJECT))?;
        match object.keys().find(|name| !known.contains(&name.as_str())) {
            Some(name) => {
                Err(self.get(name).wrong(failure::UNKNOWN).with("known", &known.join(", ")))
            }
            None => Ok(()),
        }
    }

    pub fn between(self, least: u64, most: u64) -> Result<u64> {
        let number = self.value.as_u64().filter(|number| (least..=most).contains(number));
        number.ok_or_else(|| self.wrong(failure::NUMBER).with("least", &least).with("most", &most))
    }

    pub fn number(self) -> Result<u64> {
        self.between(0, NUMBER_MAX)
    }

    pub fn below(self, bound: u32) -> Result<u32> {
        let number = self.between(0, bound.saturating_sub(1).into())?;
        Ok(u32::try_from(number).expect("it is below the bound"))
    }

    /// A server; none for null and -1.
    pub fn server_or_nobody(self, servers: u32) -> Result<Option<u32>> {
        if self.value == -1 { Ok(None) } else { self.optional(|server| server.below(servers)) }
    }

    pub fn text(self) -> Result<String> {
        self.value.as_str().map(str::to_owned).ok_or_else(|| self.wrong(failure::STRING))
    }

    pub fn flag(self) -> Result<bool> {
        self.value
            .as_bool()
            .ok_or_else(|| self.wrong(failure::CHOICE).with("known", &"true, false"))
    }

    pub fn choice(self, known: &[&'static str]) -> Result<&'static str> {
        let found = known.iter().copied().find(|name| self.value == name);
        found.ok_or_else(|| self.wrong(failure::CHOICE).with("known", &known.join(", ")))
    }

    /// The items of a list. Null is an empty list, as Go prints it.
    pub fn list<T>(self, read: impl Fn(Member<'_>) -> Result<T>) -> Result<Vec<T>> {
        if self.value.is_null() {
            return Ok(Vec::new());
        }
        let items = self.value.as_array().ok_or_else(|| self.wrong(failure::LIST))?;
        let item = |(at, value)| read(Member { value, place: Place::Item(&self.place, at) });
        items.iter().enumerate().map(item).collect()
    }
}
