//! The public items of a crate, and the ways in which a later version breaks programs.

use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;

use serde_json::Value;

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
    /// Reads rustdoc's JSON.
    pub fn read(file: &Path) -> Self {
        // Blanket implementations follow from the others, and from the crates of others.
        let api = public_api::Builder::from_rustdoc_json(file).omit_blanket_impls(true).build();
        let api = api.expect("public-api knows this rustdoc; after a new Rust: cargo update");
        let json: Value = serde_json::from_slice(&fs::read(file).expect("it is there"))
            .expect("public-api has read it");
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
            if is_type && let Some(path) = words(&line).find(|word| word.contains("::")) {
                interface.types.insert(path.to_owned(), item.id().0);
            }
            interface.items.push(Item { line, is_type, closed: closed_members(index, own) });
        }
        interface
    }

    pub fn len(&self) -> usize {
        self.items.len()
    }

    /// One line for each change in `later` that breaks a program written for this interface.
    pub fn broken_by(&self, later: &Self) -> Vec<String> {
        let now = later.in_terms_of(self);
        let mut breaks = Vec::new();
        for (line, item) in self.in_terms_of(self) {
            match (&item.closed, now.get(&line).map(|item| &item.closed)) {
                (_, None) if now.keys().any(|other| serves(other, &line)) => {}
                (_, None) => breaks.push(format!("gone or changed: {line}")),
                (None, Some(_)) => {}
                (Some(_), Some(None)) => breaks.push(format!("has hidden members: {line}")),
                (Some(old), Some(Some(new))) => {
                    breaks.extend(new.difference(old).map(|one| format!("gains `{one}`: {line}")));
                }
            }
        }
        breaks
    }

    /// The items by lines that stay the same when a type moves and keeps its public paths.
    fn in_terms_of(&self, released: &Self) -> BTreeMap<String, &Item> {
        let mut names: BTreeMap<u32, &str> = BTreeMap::new();
        for (path, id) in self.types.iter().filter(|(path, _)| released.types.contains_key(*path)) {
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
        self.items.iter().map(|item| (line_of(item), item)).collect()
    }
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

/// Whether the item `later` is `earlier`, or allows programs more.
fn serves(later: &str, earlier: &str) -> bool {
    let is_now_const = later.replacen("pub const fn ", "pub fn ", 1) == earlier;
    let is_now_exhaustive = earlier.strip_prefix("#[non_exhaustive] ") == Some(later);
    // A line such as `impl !Send for …` promises nothing.
    let is_absence = earlier.starts_with("impl") && earlier.contains(" !core::");
    is_now_const || is_now_exhaustive || is_absence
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
