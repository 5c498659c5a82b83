//! A member of a line, with its path for error messages. A missing member and null are the same.

use super::failure::{self, Failure, Result};
use kvraft_engine::sentence::Word;
// A leader may send its whole log in each line. The maps and strings of `serde_json::Value` would
// take most of a run's time.
use serde_json_borrow::{Map, Value as Json};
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
    match serde_json::from_str(kvraft_sim::sniff::bare(line)) {
        Ok(object @ Json::Object(_)) => Ok(object),
        _ => Err(Failure::new(failure::NO_JSON)),
    }
}

impl<'a> Member<'a, '_> {
    pub fn line(line: &'a Json<'a>) -> Self {
        Self { value: Some(line), place: Place::Line }
    }

    /// Of two members with the same name, the last counts.
    pub fn get<'p>(&'p self, name: &'p str) -> Member<'a, 'p> {
        let members = self.value.and_then(Json::as_object).map_or(&[][..], |it| it.as_vec());
        let value = members.iter().rfind(|(key, _)| **key == *name).map(|(_, value)| value);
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

    pub fn object(self) -> Result<&'a Map<'a>> {
        self.value.and_then(Json::as_object).ok_or_else(|| self.wrong(failure::OBJECT))
    }

    /// An object without spaces and needless escapes, so that its size is the same in every language.
    pub fn compact(self) -> Result<String> {
        Ok(serde_json::to_string(self.object()?).expect("it was read as JSON"))
    }

    /// Demands an object with no other members than these, so that a wrong spelling is noticed.
    pub fn only(self, known: &[&str]) -> Result {
        match self.object()?.keys().find(|name| !known.contains(name)) {
            Some(name) => {
                Err(self.get(name).wrong(failure::UNKNOWN).with("known", &known.join(", ")))
            }
            None => Ok(()),
        }
    }

    /// Its value, if that is a whole number without a sign.
    pub fn as_number(self) -> Option<u64> {
        self.value?.as_u64()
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
        let is_nobody = self.value.and_then(Json::as_i64) == Some(-1);
        if is_nobody { Ok(None) } else { self.optional(|server| server.below(servers)) }
    }

    pub fn text(self) -> Result<Cow<'a, str>> {
        self.value
            .and_then(Json::as_str)
            .map(Cow::Borrowed)
            .ok_or_else(|| self.wrong(failure::STRING))
    }

    pub fn flag(self) -> Result<bool> {
        match self.value {
            Some(Json::Bool(flag)) => Ok(*flag),
            _ => Err(self.wrong(failure::CHOICE).with("known", &"true, false")),
        }
    }

    pub fn choice(self, known: &[&'static str]) -> Result<&'static str> {
        let text = self.value.and_then(Json::as_str);
        let found = known.iter().copied().find(|name| text == Some(name));
        found.ok_or_else(|| self.wrong(failure::CHOICE).with("known", &known.join(", ")))
    }

    /// The items of a list. Null is an empty list, as Go prints it.
    pub fn list<T>(self, read: impl Fn(Member<'a, '_>) -> Result<T>) -> Result<Vec<T>> {
        if self.is_null() {
            return Ok(Vec::new());
        }
        let items = self.value.and_then(Json::as_array).ok_or_else(|| self.wrong(failure::LIST))?;
        let mut list = Vec::with_capacity(items.len());
        for (at, item) in items.iter().enumerate() {
            list.push(read(Member { value: Some(item), place: Place::Item(&self.place, at) })?);
        }
        Ok(list)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_last_of_two_members_counts_and_an_object_is_written_compactly() {
        let line = r#" { "b" : [ -1 , 2.50 , { } ] , "\u0061" : "\u00e9\"" , "b" : 7 } "#;
        let line = parse(line).expect("it is JSON");
        let line = Member::line(&line);
        assert_eq!(line.get("b").as_number(), Some(7));
        assert_eq!(line.compact().ok().as_deref(), Some(r#"{"b":[-1,2.5,{}],"a":"é\"","b":7}"#));
    }

    #[test]
    fn a_line_that_is_nested_too_deeply_is_refused() {
        assert!(
            parse(&format!("{{\"a\":{}{}}}", "[".repeat(100_000), "]".repeat(100_000))).is_err()
        );
    }
}
