//! Notices two values of Jepsen that differ only in their type, such as `1` and `"1"`. A history keeps the
//! text of a value, so it would take them for the same.

use super::edn::Datum;
use super::error::Wrong;
use crate::check::linearizability::{Call, Outcome};
use kvraft_engine::kv::{Answer, Text};
use std::collections::BTreeMap;
use std::mem::{Discriminant, discriminant};

const ONE_TYPE: &str = "each key and value in one type; `1` and `\"1\"` are not the same";

/// The type of each key or each value so far.
#[derive(Clone, Debug, Default)]
pub(super) struct Spellings {
    first: Option<Discriminant<Datum>>,
    /// Empty as long as all have the first type, as in most histories.
    types: BTreeMap<String, Discriminant<Datum>>,
}

impl Spellings {
    /// `earlier` has the texts of all that were noted before.
    pub(super) fn note<'a>(
        &mut self,
        datum: &Datum,
        earlier: impl Iterator<Item = &'a str>,
    ) -> Result<(), Wrong> {
        let kind = discriminant(datum);
        let first = *self.first.get_or_insert(kind);
        if self.types.is_empty() {
            if kind == first {
                return Ok(());
            }
            earlier.for_each(|text| _ = self.types.insert(text.to_owned(), first));
        }
        let known = *self.types.entry(datum.to_string()).or_insert(kind);
        if known == kind { Ok(()) } else { Err(Wrong::expected(ONE_TYPE)) }
    }
}

/// The values that a call writes, expects or has read.
pub(super) fn values_of(call: &Call) -> impl Iterator<Item = &Text> {
    let read = if let Outcome::Answered(Answer::Value(value)) = &call.outcome {
        Some(value)
    } else {
        None
    };
    call.command.values().chain(read)
}
