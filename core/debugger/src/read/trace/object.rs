//! A JSON object whose members are parsed only when they are asked for, by any spelling of their
//! names. It borrows from its line, because a trace has millions of members.

use crate::read::error::{self, ReadError};
use kvraft_engine::sentence::Word;
use serde_core::de::{Deserializer as _, MapAccess, Visitor};
use serde_json::Value;
use serde_json::value::RawValue;
use std::borrow::Cow;
use std::fmt;

/// The largest term or index. Sums of such numbers do not overflow, and JavaScript holds them.
const NUMBER_MAX: i64 = 1 << 53;

/// The members of an object, in their order.
#[derive(Debug, Default)]
pub(crate) struct Object<'a>(Vec<(Spelling, Member<'a>)>);

/// A name in lower case without underscores, cut after more letters than any known name has.
#[derive(Debug, Default)]
struct Spelling {
    letters: [u8; 23],
    length: u8,
}

impl Spelling {
    fn of(name: &str) -> Self {
        let mut new = Self::default();
        for (slot, letter) in new.letters.iter_mut().zip(name.bytes().filter(|c| *c != b'_')) {
            *slot = letter.to_ascii_lowercase();
            new.length += 1;
        }
        new
    }

    fn is(&self, name: &str) -> bool {
        usize::from(self.length) == name.len()
            && name.bytes().zip(&self.letters).all(|(a, b)| a == *b)
    }
}

/// A member of an object, or an item of a list with the name of the list.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Member<'a> {
    pub(crate) name: &'a str,
    /// Its value, as well-formed JSON.
    pub(crate) json: &'a str,
}

impl<'a> Visitor<'a> for Object<'a> {
    type Value = Self;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("an object")
    }

    fn visit_map<A: MapAccess<'a>>(mut self, mut map: A) -> Result<Self, A::Error> {
        while let Some((name, value)) = map.next_entry::<&RawValue, &RawValue>()? {
            let name = name.get().trim_matches('"');
            self.0.push((Spelling::of(name), Member { name, json: value.get() }));
        }
        Ok(self)
    }
}

impl<'a> Object<'a> {
    pub(crate) fn parse(json: &'a str) -> serde_json::Result<Self> {
        let mut parser = serde_json::Deserializer::from_str(json);
        let object = parser.deserialize_map(Self(Vec::with_capacity(12)))?;
        parser.end().map(|()| object)
    }

    pub(crate) fn members(&self) -> impl Iterator<Item = Member<'a>> {
        self.0.iter().map(|(_, member)| *member)
    }

    /// The member with the first of these names that occurs, even if it is null.
    pub(crate) fn nullable(&self, names: &[&str]) -> Option<Member<'a>> {
        let find = |name: &&str| self.0.iter().find(|(spelling, _)| spelling.is(name));
        names.iter().find_map(find).map(|(_, member)| *member)
    }

    /// The same, but null counts as missing.
    pub(crate) fn get(&self, names: &[&str]) -> Option<Member<'a>> {
        self.nullable(names).filter(|member| !member.is_null())
    }

    pub(crate) fn required(&self, names: &[&str]) -> Result<Member<'a>, ReadError> {
        self.get(names).ok_or_else(|| ReadError::new(error::MISSING).with("member", &names[0]))
    }

    /// An optional member, which must have the right type if it is there.
    pub(crate) fn read<T>(
        &self,
        names: &[&str],
        parse: impl FnOnce(Member<'a>) -> Result<T, ReadError>,
    ) -> Result<Option<T>, ReadError> {
        self.get(names).map(parse).transpose()
    }

    /// What a line of a trace says has happened: its `e`, in lower case and without spaces around it.
    pub(crate) fn kind(&self) -> Option<Cow<'a, str>> {
        let kind = self.get(&["e"])?.printed();
        let is_plain = kind.bytes().all(|letter| letter.is_ascii_lowercase());
        Some(if is_plain { kind } else { kind.trim().to_ascii_lowercase().into() })
    }

    /// An optional number.
    pub(crate) fn number(&self, names: &[&str]) -> Result<Option<i64>, ReadError> {
        self.read(names, Member::number)
    }

    /// An optional text; empty if it is missing.
    pub(crate) fn text(&self, names: &[&str]) -> Result<String, ReadError> {
        Ok(self.read(names, Member::text)?.unwrap_or_default().into_owned())
    }
}

impl<'a> Member<'a> {
    pub(crate) fn wrong(self, what: &'static Word) -> ReadError {
        let found = &self.json[..self.json.floor_char_boundary(40)];
        ReadError::new(what).with("member", &self.name).with("found", &found)
    }

    /// Its name without escapes.
    pub(crate) fn key(self) -> String {
        Member { json: &format!("\"{}\"", self.name), ..self }.printed().into_owned()
    }

    pub(crate) fn is_null(self) -> bool {
        self.json == "null"
    }

    fn too_large(self, max: &dyn fmt::Display) -> ReadError {
        self.wrong(error::TOO_LARGE).with("max", max)
    }

    /// Whether it is a whole number of any size. Programs print large ones with an exponent.
    pub(crate) fn is_whole(self) -> bool {
        let digits = self.json.trim_end_matches(".0").trim_start_matches('-');
        let power = digits.split_once(['e', 'E']).and_then(|(_, power)| power.parse::<u32>().ok());
        let is_number = digits.starts_with(|c: char| c.is_ascii_digit());
        is_number && (digits.bytes().all(|c| c.is_ascii_digit()) || power >= Some(16))
    }

    /// A whole number up to [`NUMBER_MAX`]. The largest unsigned number is how some programs write
    /// -1.
    pub(crate) fn number(self) -> Result<i64, ReadError> {
        match self.json.trim_end_matches(".0").parse::<i64>() {
            Ok(number) if (-NUMBER_MAX..=NUMBER_MAX).contains(&number) => Ok(number),
            _ if self.json.parse() == Ok(u64::MAX) => Ok(-1),
            _ if !self.is_whole() => Err(self.wrong(error::NOT_NUMBER)),
            _ if self.json.starts_with('-') => {
                let limits = self.wrong(error::NOT_SERVER).with("first", &-NUMBER_MAX);
                Err(limits.with("last", &NUMBER_MAX))
            }
            _ => Err(self.too_large(&NUMBER_MAX)),
        }
    }

    /// A whole number from 0 to `max`, which is the largest of its type.
    fn up_to<T: std::str::FromStr + fmt::Display>(self, max: &T) -> Result<T, ReadError> {
        self.json.trim_end_matches(".0").parse().map_err(|_| {
            let is_large = self.is_whole() && !self.json.starts_with('-');
            if is_large { self.too_large(max) } else { self.wrong(error::NOT_COUNT) }
        })
    }

    pub(crate) fn count(self) -> Result<u32, ReadError> {
        self.up_to(&u32::MAX)
    }

    pub(crate) fn id(self) -> Result<u64, ReadError> {
        self.up_to(&u64::MAX)
    }

    /// A decimal number times ten to the power of `shift`, rounded down.
    pub(crate) fn scaled(self, shift: i32) -> Result<u64, ReadError> {
        let scaled = || {
            let (digits, power) = self.json.split_once(['e', 'E']).unwrap_or((self.json, "0"));
            let (whole, fraction) = digits.split_once('.').unwrap_or((digits, ""));
            let power = i32::from(power.parse::<i16>().ok()?);
            let length = i32::try_from(whole.len()).ok()? + shift + power;
            let digits = whole.chars().chain(fraction.chars()).chain(std::iter::repeat('0'));
            digits.take(usize::try_from(length).unwrap_or(0)).try_fold(0_u64, |sum, digit| {
                sum.checked_mul(10)?.checked_add(digit.to_digit(10)?.into())
            })
        };
        let is_number = self.json.starts_with(|c: char| c.is_ascii_digit());
        if !is_number {
            return Err(self.wrong(error::NOT_COUNT));
        }
        let unit = 10_u128.pow(shift.unsigned_abs());
        let max = if shift < 0 { u128::from(u64::MAX) * unit } else { u128::from(u64::MAX) / unit };
        scaled().ok_or_else(|| self.too_large(&max))
    }

    pub(crate) fn truth(self) -> Result<bool, ReadError> {
        self.json.parse().map_err(|_| self.wrong(error::NOT_TRUTH))
    }

    pub(crate) fn text(self) -> Result<Cow<'a, str>, ReadError> {
        let inner = self.json.strip_prefix('"').and_then(|rest| rest.strip_suffix('"'));
        let inner = inner.ok_or_else(|| self.wrong(error::NOT_TEXT))?;
        let unescaped = inner.contains('\\').then(|| serde_json::from_str(self.json).ok());
        Ok(unescaped.flatten().map_or(Cow::Borrowed(inner), Cow::Owned))
    }

    /// A text without its quotes, or any other value as JSON.
    pub(crate) fn printed(self) -> Cow<'a, str> {
        self.text().unwrap_or(Cow::Borrowed(self.json))
    }

    /// The value that a text names.
    pub(crate) fn one_of<T: Copy>(self, known: &[(&str, T)]) -> Result<T, ReadError> {
        let text = self.printed();
        known.iter().find(|(name, _)| *name == text).map(|(_, value)| *value).ok_or_else(|| {
            let names: Vec<&str> = known.iter().map(|(name, _)| *name).collect();
            self.wrong(error::NOT_KNOWN).with("known", &names.join(", "))
        })
    }

    pub(crate) fn object(self) -> Result<Object<'a>, ReadError> {
        Object::parse(self.json).map_err(|_| self.wrong(error::NOT_OBJECT))
    }

    pub(crate) fn list<T>(
        self,
        mut parse: impl FnMut(Self) -> Result<T, ReadError>,
    ) -> Result<Vec<T>, ReadError> {
        let items: Vec<&RawValue> =
            serde_json::from_str(self.json).map_err(|_| self.wrong(error::NOT_LIST))?;
        items.into_iter().map(|item| parse(Self { json: item.get(), ..self })).collect()
    }
}

/// A line of a trace with these members in place of its own of the same names.
pub(crate) fn with_members(line: &str, members: &Value) -> String {
    let line =
        Object::parse(kvraft_sim::sniff::bare(line).trim_end_matches(',')).unwrap_or_default();
    let own = line.members().filter(|one| members.get(one.name.to_ascii_lowercase()).is_none());
    let own: String = own.flat_map(|one| ["\"", one.name, "\":", one.json, ","]).collect();
    format!("{{{own}{}", &members.to_string()[1..])
}
