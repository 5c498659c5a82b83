//! What is learned of a program from its run: its roles, its indexes, and the ends of its logs.
//! A finished run is read with all that it teaches, a growing one with what it has taught so far.

use super::indexes::Indexes;
use super::object::{Member, Object};
use super::roles::Roles;
use super::tails::Tails;
use crate::evidence::asides::Origin;
use crate::evidence::entries::Entries;
use crate::evidence::record::Record;
use serde_json::{Value, json};

#[derive(Debug, Default)]
pub(super) struct Habits {
    roles: Roles,
    pub(super) indexes: Indexes,
    tails: Tails,
}

impl Habits {
    /// Settles all records of a run.
    pub(super) fn settle_all(mut self, records: &mut [Record], entries: &Entries, origin: &Origin) {
        let is_open = origin.is_open;
        self.indexes.is_partial = is_open || origin.is_joined;
        self.roles.name_all(records);
        for record in &*records {
            self.indexes.learn(record, entries);
        }
        for record in &mut *records {
            self.indexes.place(record, entries);
        }
        for record in &*records {
            self.tails.learn(record, entries);
        }
        for record in &mut *records {
            self.tails.cut(record, entries, is_open);
        }
    }

    /// Settles the last of these records. Returns whether that has changed earlier ones.
    pub(super) fn settle_last(&mut self, records: &mut [Record], entries: &Entries) -> bool {
        self.indexes.is_partial = true;
        let has_renamed = self.roles.name_last(records);
        if let Some(record) = records.last_mut() {
            self.indexes.learn(record, entries);
            self.indexes.place(record, entries);
            self.tails.learn(record, entries);
            self.tails.cut(record, entries, true);
        }
        has_renamed
    }

    /// The habits as members of `carried`, for a run whose beginning is forgotten.
    pub(super) fn carried(&self) -> Value {
        json!({
            "roles": self.roles.known, "offsets": self.indexes.offsets(),
            "compacts": self.indexes.has_compacted, "placeholder": self.indexes.uses_placeholder,
            "lazy": self.tails.is_lazy,
        })
    }

    /// Reads those members. One of another shape is ignored.
    pub(super) fn from_carried(carried: &Object<'_>) -> Self {
        fn numbers<const N: usize>(list: Option<Member<'_>>) -> [Option<i64>; N] {
            let list = list.and_then(|list| list.list(|item| Ok(item.number().ok())).ok());
            list.and_then(|list| list.try_into().ok()).unwrap_or([None; N])
        }
        let is = |name| carried.get(&[name]).is_some_and(|truth| truth.json == "true");
        let mut habits = Self {
            roles: Roles::knowing(numbers(carried.get(&["roles"]))),
            indexes: Indexes::knowing(numbers(carried.get(&["offsets"]))),
            tails: Tails::default(),
        };
        habits.indexes.has_compacted = is("compacts");
        habits.indexes.uses_placeholder = is("placeholder");
        habits.tails.is_lazy = is("lazy");
        habits
    }
}
