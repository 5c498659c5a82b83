//! What an answer about typed logs or a typed history assumes, and the text that it has not used.
//! The page, the element, the bindings and `kvraft-lab` all show this record.

use kvraft_engine::kv::Text;

/// The maximum number of unused texts in a record.
pub const UNUSED_MAX: usize = 1000;
/// The maximum number of characters of each.
const TEXT_MAX: usize = 120;

/// Servers count from 1. A field that does not apply is empty.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Premises {
    /// The size of the cluster; 0 for a history.
    pub servers: usize,
    /// Whether the size was stated. Otherwise the rows were counted.
    pub is_size_stated: bool,
    /// The servers that are down.
    pub down: Vec<u32>,
    /// The servers without a given log. Their logs are taken as empty.
    pub omitted: Vec<u32>,
    /// The columns of a table that were left out because they are empty, from 1.
    pub empty_columns: Vec<usize>,
    /// The value with which each key of a history begins.
    pub first_values: Vec<FirstValue>,
    /// The first label whose letters were divided into a key and a value.
    pub divided_label: Option<DividedLabel>,
    /// In the order of the text.
    pub unused: Vec<Unused>,
}

/// The value of a key before the first call.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FirstValue {
    /// The key.
    pub key: Text,
    /// None if the key does not exist.
    pub value: Option<Text>,
    /// Whether the value was stated. Otherwise it is assumed.
    pub is_stated: bool,
}

/// `Axy` is read as key x and value y. Some exams mean the value xy.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DividedLabel {
    /// As it was typed.
    pub label: String,
    /// Its second letter.
    pub key: Text,
    /// Its further letters.
    pub value: Text,
}

/// A line or some words that have no effect on the answer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Unused {
    /// From 1.
    pub line: u64,
    /// As it was typed. A long text ends with `…`.
    pub text: String,
}

impl Premises {
    /// Notes a text that has no effect on the answer.
    pub(crate) fn add_unused(&mut self, line: u64, text: &str) {
        let text = crate::sniff::bare(text);
        if self.unused.len() < UNUSED_MAX {
            let cut = text.char_indices().nth(TEXT_MAX).map(|(at, _)| [&text[..at], "…"].concat());
            let at = self.unused.partition_point(|it| it.line <= line);
            self.unused.insert(at, Unused { line, text: cut.unwrap_or_else(|| text.to_owned()) });
        }
    }
}
