//! What an answer about typed logs or a typed history assumes, as `kvraft-lab` prints it.

use kvraft_sim::premises::{DividedLabel, FirstValue, Premises, Unused};
use serde_json::{Value, json};

/// The number of unused texts that get a line each. `--json` has the others.
const UNUSED_SHOWN: usize = 10;

/// What the reader has assumed about a text. The servers are left to the answer about logs.
pub fn in_words(premises: &Premises) -> Vec<String> {
    let Premises { first_values, divided_label, empty_columns, unused, .. } = premises;
    let mut lines = Vec::new();
    for (word, is_stated) in [("stated", true), ("assumed", false)] {
        let values = first_values.iter().filter(|it| it.is_stated == is_stated).map(first_value);
        let values: Vec<String> = values.collect();
        lines.extend((!values.is_empty()).then(|| format!("{word}: {}", values.join(", "))));
    }
    lines.extend(divided_label.iter().map(|DividedLabel { label, key, value }| {
        format!("assumed: {label} has the key {key} and the value {value}")
    }));
    let left_out = |column| format!("warning: column {column} is empty, and was left out");
    lines.extend(empty_columns.iter().map(left_out));
    let not_used = |Unused { line, text }: &Unused| {
        format!("warning: not used in line {line}: {}", Value::from(&**text))
    };
    lines.extend(unused.iter().take(UNUSED_SHOWN).map(not_used));
    if unused.len() > UNUSED_SHOWN {
        lines.push("warning: more text is not used; `--json` lists it".to_owned());
    }
    lines
}

fn first_value(FirstValue { key, value, .. }: &FirstValue) -> String {
    value
        .as_ref()
        .map_or_else(|| format!("{key} begins empty"), |it| format!("{key} begins as {it}"))
}

pub fn in_json(premises: &Premises) -> Value {
    let first = |FirstValue { key, value, is_stated }: &FirstValue| json!({ "key": **key, "value": value.as_deref(), "stated": is_stated });
    let divided = |DividedLabel { label, key, value }: &DividedLabel| json!({ "label": label, "key": **key, "value": **value });
    let unused = |Unused { line, text }: &Unused| json!({ "line": line, "text": text });
    json!({
        "servers": premises.servers,
        "sizeStated": premises.is_size_stated,
        "down": premises.down,
        "omitted": premises.omitted,
        "emptyColumns": premises.empty_columns,
        "firstValues": premises.first_values.iter().map(first).collect::<Value>(),
        "dividedLabel": premises.divided_label.as_ref().map(divided),
        "unused": premises.unused.iter().map(unused).collect::<Value>(),
    })
}
