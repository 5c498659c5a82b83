//! The interface of a release as it is stored, and the ways in which a later version breaks
//! programs.
//!
//! The text has one line for each item. The members of a closed item follow in `{ … }`, and the
//! traits of a type share one line: `impl A | B for Type`.

use std::collections::{BTreeMap, BTreeSet};

use crate::interface::{Interface, Lines, own_path};

const SEPARATOR: &str = " | ";

#[derive(Default)]
pub struct Released(Lines);

impl Released {
    pub fn of(interface: &Interface) -> Self {
        let mut lines = interface.lines(|_| true);
        // Neither `impl !Send for Type` nor `impl Type` promises anything.
        lines.retain(|line, _| {
            !line.starts_with("impl") || line.contains(" for ") && !line.contains(" !core::")
        });
        Self(lines)
    }

    pub fn len(&self) -> usize {
        self.0.len()
    }

    /// Adds the items of a stored text.
    pub fn read(&mut self, text: &str) {
        for line in text.lines() {
            let closed = line.strip_suffix(" }").and_then(|line| line.rsplit_once(" { "));
            if let Some((traits, owner)) = implementation(line) {
                let lines = traits.split(SEPARATOR).map(|one| format!("impl {one} for {owner}"));
                self.0.extend(lines.map(|line| (line, None)));
            } else if let Some((line, members)) = closed {
                let members = members.split_whitespace().map(str::to_owned).collect();
                self.0.insert(line.to_owned(), Some(members));
            } else {
                self.0.insert(line.to_owned(), None);
            }
        }
    }

    /// The text of the items that `base` does not have.
    pub fn text_beyond(&self, base: &Self) -> String {
        let mut traits: BTreeMap<&str, Vec<&str>> = BTreeMap::new();
        let mut lines = Vec::new();
        for (line, closed) in self.0.iter().filter(|(line, own)| base.0.get(*line) != Some(own)) {
            if let Some((name, owner)) = implementation(line) {
                traits.entry(owner).or_default().push(name);
            } else if let Some(members) = closed {
                let members: Vec<&str> = members.iter().map(String::as_str).collect();
                lines.push(format!("{line} {{ {} }}\n", members.join(" ")));
            } else {
                lines.push(format!("{line}\n"));
            }
        }
        for (owner, names) in traits {
            lines.push(format!("impl {} for {owner}\n", names.join(SEPARATOR)));
        }
        lines.concat()
    }

    /// One line for each change in `later` that breaks a program written for this interface.
    pub fn broken_by(&self, later: &Interface) -> Vec<String> {
        let paths: BTreeSet<&str> = self.0.keys().filter_map(|line| own_path(line)).collect();
        let now = later.lines(|path| paths.contains(path));
        let mut breaks = Vec::new();
        for (line, closed) in &self.0 {
            match (closed, now.get(line)) {
                (_, None) if now.contains_key(&allowing_more(line)) => {}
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

    /// The paths of the enums and structs in `later` that are new, and can gain no member.
    pub fn new_closed_types(&self, later: &Interface) -> Vec<String> {
        let known: BTreeSet<&str> = self.0.keys().filter_map(|line| own_path(line)).collect();
        let is_type = |line: &str| line.contains("pub enum ") || line.contains("pub struct ");
        let lines = later.lines(|_| true);
        let closed = lines.iter().filter(|(line, members)| members.is_some() && is_type(line));
        let paths = closed.filter_map(|(line, _)| own_path(line));
        paths.filter(|path| !known.contains(path)).map(str::to_owned).collect()
    }
}

/// The traits and the type in a line `impl … for …` without parameters.
fn implementation(line: &str) -> Option<(&str, &str)> {
    line.strip_prefix("impl ")?.split_once(" for ")
}

/// The same item as a `const fn`, or as an exhaustive type.
fn allowing_more(line: &str) -> String {
    line.trim_start_matches("#[non_exhaustive] ").replacen("pub fn ", "pub const fn ", 1)
}
