//! A member of a line, with its path for error messages. A missing member and null are the same.

use super::failure::{self, Failure, Result};
use super::json::Json;
use kvraft_engine::sentence::Word;
use serde_json::Number;
use std::borrow::Cow;
use std::fmt;

/// The largest whole number that every language holds exactly.
pub const NUMBER_MAX: u64 = (1 << 53) - 1;

/// `'a` is the life of the line, and `'p` that of the path.
#[derive(Clone, Copy)]
pub struct Member<'a, 'p> {
    /// None if it is missing.
    pub value: Option<&'a Json<'a>>,
    place: Place<'p>,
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

pub fn parse(line: &str) -> Result<Json<'_>> {
    match Json::parse(kvraft_sim::sniff::bare(line)) {
        Some(object @ Json::Object(_)) => Ok(object),
        _ => Err(Failure::new(failure::NO_JSON)),
    }
}

impl<'a> Member<'a, '_> {
    pub fn line(line: &'a Json<'a>) -> Self {
        Self { value: Some(line), place: Place::Line }
    }

    pub fn get<'p>(&'p self, name: &'p str) -> Member<'a, 'p> {
        let value = self.value.and_then(|object| object.get(name));
        Member { value, place: Place::Named(&self.place, name) }
    }

    /// Whether the object names this member, even as null.
    pub fn names(self, name: &str) -> bool {
        self.get(name).value.is_some()
    }

    pub fn is_null(self) -> bool {
        matches!(self.value, None | Some(Json::Null))
    }

    pub fn optional<T>(self, read: impl FnOnce(Self) -> Result<T>) -> Result<Option<T>> {
        if self.is_null() { Ok(None) } else { read(self).map(Some) }
    }

    #[cold]
    pub fn wrong(self, text: &'static Word) -> Failure {
        let is_missing = self.is_null() && text != failure::UNKNOWN;
        Failure::new(if is_missing { failure::MISSING } else { text }).with("member", &self.place)
    }

    pub fn object(self) -> Result<&'a Json<'a>> {
        let object = self.value.filter(|value| matches!(value, Json::Object(_)));
        object.ok_or_else(|| self.wrong(failure::OBJECT))
    }

    /// Demands an object with no other members than these, so that a wrong spelling is noticed.
    pub fn only(self, known: &[&str]) -> Result {
        let mut names = self.object()?.members().iter().filter_map(|(name, _)| name.text());
        match names.find(|name| !known.contains(name)) {
            Some(name) => {
                Err(self.get(name).wrong(failure::UNKNOWN).with("known", &known.join(", ")))
            }
            None => Ok(()),
        }
    }

    /// Its value, if that is a whole number without a sign.
    pub fn as_number(self) -> Option<u64> {
        self.value?.number()?.as_u64()
    }

    pub fn between(self, least: u64, most: u64) -> Result<u64> {
        let number = self.as_number().filter(|number| (least..=most).contains(number));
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
        let is_nobody = self.value.and_then(Json::number).and_then(Number::as_i64) == Some(-1);
        if is_nobody { Ok(None) } else { self.optional(|server| server.below(servers)) }
    }

    pub fn text(self) -> Result<Cow<'a, str>> {
        self.value
            .and_then(Json::text)
            .map(Cow::Borrowed)
            .ok_or_else(|| self.wrong(failure::STRING))
    }

    pub fn flag(self) -> Result<bool> {
        match self.value {
            Some(Json::Flag(flag)) => Ok(*flag),
            _ => Err(self.wrong(failure::CHOICE).with("known", &"true, false")),
        }
    }

    pub fn choice(self, known: &[&'static str]) -> Result<&'static str> {
        let text = self.value.and_then(Json::text);
        let found = known.iter().copied().find(|name| text == Some(name));
        found.ok_or_else(|| self.wrong(failure::CHOICE).with("known", &known.join(", ")))
    }

    /// The items of a list. Null is an empty list, as Go prints it.
    pub fn list<T>(self, read: impl Fn(Member<'a, '_>) -> Result<T>) -> Result<Vec<T>> {
        if self.is_null() {
            return Ok(Vec::new());
        }
        let items = self.value.and_then(Json::items).ok_or_else(|| self.wrong(failure::LIST))?;
        let mut list = Vec::with_capacity(items.len());
        for (at, item) in items.iter().enumerate() {
            list.push(read(Member { value: Some(item), place: Place::Item(&self.place, at) })?);
        }
        Ok(list)
    }
}
