//! Takes typed values from a table of TOML, and knows the line of each. No message repeats a line
//! of the file, because a secret may have been written there.

use crate::spelling;
use std::ops::RangeInclusive;
use toml::Spanned;
use toml::de::{DeTable, DeValue};

/// A mistake, at a byte of the file.
pub struct Mistake {
    pub at: usize,
    pub words: String,
}

/// A table whose keys are all known.
pub struct Table<'a> {
    entries: &'a DeTable<'a>,
    /// The byte at which it begins.
    at: usize,
}

impl<'a> Table<'a> {
    /// `hint` may give a better sentence for an unknown key than a guess at its spelling.
    pub fn new(
        entries: &'a DeTable<'a>,
        at: usize,
        known: &[&str],
        hint: impl Fn(&str) -> Option<String>,
    ) -> Result<Self, Mistake> {
        let unknown = entries.keys().filter(|key| !known.contains(&&**key.get_ref()));
        let Some(key) = unknown.min_by_key(|key| key.span().start) else {
            return Ok(Self { entries, at });
        };
        let name = &**key.get_ref();
        let words = hint(name).unwrap_or_else(|| spelling::unknown("key", name, known));
        Err(Mistake { at: key.span().start, words })
    }

    /// A mistake in the value of `key`, or in the table if it has none.
    pub fn mistake(&self, key: &str, words: impl Into<String>) -> Mistake {
        Mistake { at: self.place(key), words: words.into() }
    }

    /// The byte at which the value of `key` begins, or the table if it has none.
    pub fn place(&self, key: &str) -> usize {
        self.entries.get(key).map_or(self.at, |value| value.span().start)
    }

    fn typed<T>(
        &self,
        key: &str,
        expected: &str,
        read: impl FnOnce(&'a DeValue<'a>) -> Option<T>,
    ) -> Result<Option<T>, Mistake> {
        let wrong = || self.mistake(key, format!("`{key}` must be {expected}."));
        self.entries.get(key).map(|value| read(value.get_ref()).ok_or_else(wrong)).transpose()
    }

    pub fn number(&self, key: &str, range: RangeInclusive<u64>) -> Result<Option<u64>, Mistake> {
        let expected =
            format!("a whole number from {} to {}, without quotes", range.start(), range.end());
        self.typed(key, &expected, |value| {
            let number = value.as_integer()?;
            let number = u64::from_str_radix(number.as_str(), number.radix()).ok()?;
            range.contains(&number).then_some(number)
        })
    }

    /// A text that is not empty, as `read` understands it.
    pub fn text<T>(
        &self,
        key: &str,
        read: impl FnOnce(&str) -> Result<T, String>,
    ) -> Result<Option<T>, Mistake> {
        let text = self.typed(key, "a text in quotes, and not empty", |value| {
            value.as_str().filter(|text| !text.trim().is_empty())
        })?;
        text.map(|text| read(text).map_err(|words| self.mistake(key, words))).transpose()
    }

    /// The tables that are headed `[[key]]`, each with the byte at which it begins.
    pub fn tables(&self, key: &str) -> Result<Vec<(&'a DeTable<'a>, usize)>, Mistake> {
        let one = |value: &'a Spanned<DeValue<'a>>| {
            Some((value.get_ref().as_table()?, value.span().start))
        };
        let expected = format!("a list of tables, each headed [[{key}]] with two brackets");
        let tables =
            self.typed(key, &expected, |value| value.as_array()?.iter().map(one).collect());
        Ok(tables?.unwrap_or_default())
    }
}
