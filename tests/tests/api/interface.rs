//! The public items of a crate, read from rustdoc.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::PathBuf;

use serde_json::Value;

use crate::linked::link;

/// The line of each item, with its members if it is closed.
pub type Lines = BTreeMap<String, Option<BTreeSet<String>>>;

/// The public items of a crate.
#[derive(Default)]
pub struct Interface {
    items: Vec<Item>,
    /// Each public path of a type or trait, with rustdoc's number for what it names.
    types: BTreeMap<String, u32>,
}

struct Item {
    /// Its whole path and signature.
    line: String,
    /// Whether it is a type or a trait.
    is_type: bool,
    /// Its members, if programs may spell all of them out: the variants of an enum, the fields of a
    /// struct or a variant, the required items of a trait.
    closed: Option<BTreeSet<String>>,
}

impl Interface {
    /// Reads rustdoc's JSON of a crate, followed by that of the crates from which it re-exports.
    pub fn read(files: &[PathBuf]) -> Self {
        let (json, file) = (link(files), files[0].with_extension("linked.json"));
        fs::write(&file, json.to_string()).expect("it can be written");
        // Blanket implementations follow from the others, and from the crates of others.
        let api = public_api::Builder::from_rustdoc_json(file).omit_blanket_impls(true).build();
        let api = api.expect("public-api knows this rustdoc; after a new Rust: cargo update");
        let index = &json["index"];
        let mut interface = Self::default();
        for item in api.items() {
            let (line, own) = (item.to_string(), &index[item.id().0.to_string()]);
            let is = |kind: &str| own["inner"].get(kind).is_some();
            // The trait decides the signatures of its methods.
            let parent = item.parent_id().map(|id| &index[id.0.to_string()]["inner"]);
            if is("function") && parent.is_some_and(|parent| parent["impl"]["trait"].is_object()) {
                continue;
            }
            let is_type = ["struct", "enum", "trait", "type_alias"].into_iter().any(is);
            if is_type && let Some(path) = own_path(&line) {
                interface.types.insert(path.to_owned(), item.id().0);
            }
            interface.items.push(Item { line, is_type, closed: closed_members(index, own) });
        }
        interface
    }

    /// The items by lines that stay the same when a type moves and keeps its released paths.
    pub fn lines(&self, is_released: impl Fn(&str) -> bool) -> Lines {
        let mut names: BTreeMap<u32, &str> = BTreeMap::new();
        for (path, id) in self.types.iter().filter(|(path, _)| is_released(path)) {
            names.entry(*id).or_insert(path);
        }
        let renamed = |path: &str| Some(*names.get(self.types.get(path)?)?);
        let line_of = |item: &Item| {
            let mut is_own_path = !item.line.starts_with("impl");
            let spelt = words(&item.line).map(|word| {
                let Some((above, last)) = word.rsplit_once("::") else { return word.to_owned() };
                let is_own_path = std::mem::take(&mut is_own_path);
                let mut ends = word.match_indices("::").map(|(at, _)| at).chain([word.len()]);
                match ends.find_map(|end| Some((renamed(&word[..end])?, &word[end..]))) {
                    _ if is_own_path && item.is_type => word.to_owned(),
                    Some((name, member)) => format!("{name}{member}"),
                    // Of a type without a public path here, rustdoc knows only where it is defined.
                    None if !is_own_path && above.starts_with("kvraft") => last.to_owned(),
                    None => word.to_owned(),
                }
            });
            spelt.collect::<String>()
        };
        self.items.iter().map(|item| (line_of(item), item.closed.clone())).collect()
    }
}

/// The path of the item that a line declares.
pub fn own_path(line: &str) -> Option<&str> {
    words(line).find(|word| word.contains("::"))
}

/// Cuts a line into paths, and the text between them.
fn words(line: &str) -> impl Iterator<Item = &str> {
    let is_in_name = |c: char| c.is_alphanumeric() || c == '_';
    let mut rest = line;
    std::iter::from_fn(move || {
        let mut end = rest.chars().next()?.len_utf8();
        if rest.starts_with(is_in_name) {
            let run = rest.split(|c| !is_in_name(c) && c != ':').next()?;
            end = run.trim_end_matches(':').len();
        }
        let (word, after) = rest.split_at(end);
        rest = after;
        Some(word)
    })
}

/// The members that a program must know all of, if the item is closed.
fn closed_members(index: &Value, item: &Value) -> Option<BTreeSet<String>> {
    if item["attrs"].as_array()?.iter().any(|attribute| attribute == "non_exhaustive") {
        return None;
    }
    let (kind, inner) = item["inner"].as_object()?.iter().next()?;
    let fields = |kind: &Value| -> Option<Vec<Value>> {
        let named = kind.get("plain").or(kind.get("struct"));
        match (named, kind.get("tuple")) {
            (Some(named), _) if named["has_stripped_fields"] == true => None,
            (Some(named), _) => named["fields"].as_array().cloned(),
            // A private field of a tuple is null.
            (_, Some(tuple)) => tuple.as_array().filter(|ids| !ids.contains(&Value::Null)).cloned(),
            (None, None) => Some(Vec::new()),
        }
    };
    let ids = match kind.as_str() {
        "enum" => inner["variants"].as_array()?.clone(),
        "struct" | "variant" => fields(&inner["kind"])?,
        "trait" => inner["items"].as_array()?.clone(),
        _ => return None,
    };
    let members = ids.iter().map(|id| &index[id.to_string()]).filter(|one| !has_default(one));
    Some(members.filter_map(|member| Some(member["name"].as_str()?.to_owned())).collect())
}

/// Whether an implementation of a trait may leave this item out.
fn has_default(member: &Value) -> bool {
    let inner = &member["inner"];
    inner["function"]["has_body"] == true || inner["assoc_const"]["value"].is_string()
}
