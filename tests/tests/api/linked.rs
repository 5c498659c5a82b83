//! Joins rustdoc's JSON of several crates. The JSON of one crate has only the name of an item that
//! it re-exports from another; in the joined one, that item has its members and implementations.

use std::collections::BTreeMap;
use std::fs;
use std::path::PathBuf;

use serde_json::{Map, Value};

/// Rustdoc numbers the items of each crate from zero. Each crate gets a range of this size.
const RANGE: u64 = 1 << 24;

/// The first crate, as if it defined the items of the others in private modules.
pub fn link(files: &[PathBuf]) -> Value {
    let read = |file: &PathBuf| -> Value {
        serde_json::from_slice(&fs::read(file).expect("it is there")).expect("it is JSON")
    };
    let mut crates: Vec<Value> = files.iter().map(read).collect();
    let starts = (0..).map(|position| position * RANGE);

    let mut defined = BTreeMap::new();
    for (one, start) in crates.iter().zip(starts.clone()) {
        let own = entries(&one["paths"]).filter(|(_, summary)| summary["crate_id"] == 0);
        defined.extend(own.map(|(id, summary)| (definition(summary), start + id)));
    }

    let (mut index, mut paths) = (Map::new(), Map::new());
    for (one, start) in crates.iter().zip(starts) {
        let imported: BTreeMap<u64, u64> = entries(&one["paths"])
            .filter(|(_, summary)| summary["crate_id"] != 0)
            .filter_map(|(id, summary)| Some((id, *defined.get(&definition(summary))?)))
            .collect();
        let new_id = |id: u64| imported.get(&id).copied().unwrap_or(start + id);
        let is_kept = |(id, _): &(u64, &Value)| !imported.contains_key(id);
        for (id, summary) in entries(&one["paths"]).filter(is_kept) {
            paths.insert(new_id(id).to_string(), summary.clone());
        }
        for (id, item) in entries(&one["index"]).filter(is_kept) {
            let mut item = item.clone();
            // In these members, every number is an id.
            for member in ["id", "inner", "links"] {
                renumber(&mut item[member], &new_id);
            }
            index.insert(new_id(id).to_string(), item);
        }
    }

    let mut linked = crates.swap_remove(0);
    linked["index"] = index.into();
    linked["paths"] = paths.into();
    linked
}

fn entries(by_id: &Value) -> impl Iterator<Item = (u64, &Value)> {
    let entries = by_id.as_object().expect("it is an object").iter();
    entries.map(|(id, value)| (id.parse().expect("an id is a number"), value))
}

/// The kind of an item and the place of its definition, which are the same in every crate's JSON.
fn definition(summary: &Value) -> String {
    format!("{} {}", summary["kind"], summary["path"])
}

fn renumber(value: &mut Value, new_id: &impl Fn(u64) -> u64) {
    match value {
        Value::Number(id) => *id = new_id(id.as_u64().expect("an id is whole")).into(),
        Value::Array(values) => values.iter_mut().for_each(|one| renumber(one, new_id)),
        Value::Object(members) => members.values_mut().for_each(|one| renumber(one, new_id)),
        Value::Null | Value::Bool(_) | Value::String(_) => {}
    }
}
