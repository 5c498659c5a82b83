//! The JSON of a line. A leader may send its whole log in each line, and a [`Value`] of that, with
//! a map and strings for each entry, would take most of a run's time.
//!
//! The `Object` of traces cannot replace this tree. It scans a value again at each level, which takes
//! three to four times the instructions for such a line. And traces need the digits of their decimal
//! numbers, which a tree has lost.

use serde_core::de::{Deserialize, Deserializer, MapAccess, SeqAccess, Visitor};
use serde_core::ser::{Serialize, Serializer};
use serde_json::{Number, Value};
use std::borrow::Cow;
use std::fmt;

/// A value whose texts borrow from its line.
pub enum Json<'a> {
    Null,
    Flag(bool),
    Number(Number),
    Text(Cow<'a, str>),
    List(Vec<Self>),
    /// Names and values in their order. A name may come twice.
    Object(Vec<(Self, Self)>),
}

impl<'a> Json<'a> {
    /// None if the line is no JSON.
    pub fn parse(line: &'a str) -> Option<Self> {
        // The core handles no floats, so a rare line with a fraction goes through a `Value`.
        let copied = |_| serde_json::from_str(line).map(Self::copied);
        serde_json::from_str(line).or_else(copied).ok()
    }

    fn copied(value: Value) -> Self {
        let member = |(name, value): (String, _)| (Self::Text(name.into()), Self::copied(value));
        match value {
            Value::Null => Self::Null,
            Value::Bool(flag) => Self::Flag(flag),
            Value::Number(number) => Self::Number(number),
            Value::String(text) => Self::Text(text.into()),
            Value::Array(items) => Self::List(items.into_iter().map(Self::copied).collect()),
            Value::Object(members) => Self::Object(members.into_iter().map(member).collect()),
        }
    }

    pub fn number(&self) -> Option<&Number> {
        if let Self::Number(number) = self { Some(number) } else { None }
    }

    pub fn text(&self) -> Option<&str> {
        if let Self::Text(text) = self { Some(text) } else { None }
    }

    pub fn items(&self) -> Option<&[Self]> {
        if let Self::List(items) = self { Some(items) } else { None }
    }

    /// Empty if it is no object.
    pub fn members(&self) -> &[(Self, Self)] {
        if let Self::Object(members) = self { members } else { &[] }
    }

    /// The member of an object. Of two with the same name, the last counts.
    pub fn get(&self, name: &str) -> Option<&Self> {
        self.members().iter().rfind(|(key, _)| key.text() == Some(name)).map(|(_, value)| value)
    }

    /// The value without spaces and needless escapes, so that its size is the same in every language.
    pub fn compact(&self) -> String {
        serde_json::to_string(self).expect("it was read as JSON")
    }
}

impl Serialize for Json<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        match self {
            Self::Null => serializer.serialize_unit(),
            Self::Flag(flag) => flag.serialize(serializer),
            Self::Number(number) => number.serialize(serializer),
            Self::Text(text) => serializer.serialize_str(text),
            Self::List(items) => serializer.collect_seq(items),
            Self::Object(members) => {
                serializer.collect_map(members.iter().map(|(name, value)| (name, value)))
            }
        }
    }
}

impl<'a> Deserialize<'a> for Json<'a> {
    fn deserialize<D: Deserializer<'a>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_any(JsonVisitor)
    }
}

struct JsonVisitor;

impl<'a> Visitor<'a> for JsonVisitor {
    type Value = Json<'a>;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("a value without fractions")
    }

    fn visit_unit<E>(self) -> Result<Json<'a>, E> {
        Ok(Json::Null)
    }

    fn visit_bool<E>(self, flag: bool) -> Result<Json<'a>, E> {
        Ok(Json::Flag(flag))
    }

    fn visit_u64<E>(self, number: u64) -> Result<Json<'a>, E> {
        Ok(Json::Number(number.into()))
    }

    fn visit_i64<E>(self, number: i64) -> Result<Json<'a>, E> {
        Ok(Json::Number(number.into()))
    }

    fn visit_borrowed_str<E>(self, text: &'a str) -> Result<Json<'a>, E> {
        Ok(Json::Text(text.into()))
    }

    fn visit_str<E>(self, text: &str) -> Result<Json<'a>, E> {
        Ok(Json::Text(text.to_owned().into()))
    }

    fn visit_seq<A: SeqAccess<'a>>(self, mut list: A) -> Result<Json<'a>, A::Error> {
        let mut items = Vec::new();
        while let Some(item) = list.next_element()? {
            items.push(item);
        }
        Ok(Json::List(items))
    }

    fn visit_map<A: MapAccess<'a>>(self, mut map: A) -> Result<Json<'a>, A::Error> {
        let mut members = Vec::new();
        while let Some(member) = map.next_entry()? {
            members.push(member);
        }
        Ok(Json::Object(members))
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
    use kvraft_engine::rng::Rng;

    fn assert_read_as_by_serde(line: &str) -> bool {
        let expected = serde_json::from_str::<Value>(line).ok();
        let json = Json::parse(line);
        // Both are written and read again, because that may round a large number differently.
        let reread = |text: String| serde_json::from_str::<Value>(&text).expect(line);
        let rewritten = expected.as_ref().map(Value::to_string).map(reread);
        assert_eq!(json.as_ref().map(Json::compact).map(reread), rewritten, "{line}");
        for (name, value) in expected.iter().filter_map(Value::as_object).flatten() {
            let found = json.as_ref().and_then(|json| json.get(name)).expect(line);
            assert_eq!((found.number(), found.text()), (value.as_number(), value.as_str()));
        }
        expected.is_some()
    }

    #[test]
    fn damaged_lines_are_read_as_serde_reads_them() {
        let line = r#"{"a": [0,10,-1,2.50,{}],"b":"é\n\u00e9","\u0063":18446744073709551615,"a":null,"d":[true,""]}"#;
        let signs: Vec<char> = "{}[]\",:\\ \t\u{1}é019-+.eu".chars().collect();
        let (mut rng, mut valid) = (Rng::new(1), 0);
        // A line with a fraction is read in another way.
        for line in [line, &line.replace("2.50", "250")].into_iter().cycle().take(20_000) {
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
        let compact = Json::parse(line).map(|json| json.compact());
        assert_eq!(compact.as_deref(), Some(r#"{"a":[1,2.5,{}],"b":"é\""}"#));
        let compact = Json::parse(r#"{ "b" : [ -1 ] , "\u0061" : 0 }"#).map(|json| json.compact());
        assert_eq!(compact.as_deref(), Some(r#"{"b":[-1],"a":0}"#));
        assert_eq!(List([Quoted("é"), Quoted("\"\n")].each_ref()).to_string(), r#"["é","\"\n"]"#);
    }
}
