//! Finds signs that a write has been executed twice.

use crate::run::indexed::Run;
use crate::run::record::What;
use kvraft_engine::kv::{Answer, Command};
use kvraft_sim::check::linearizability::{Call, Outcome};
use std::collections::BTreeMap;

/// The applied commands: each with its record, its index and its text.
fn applied<'a>(run: &'a Run<'_>) -> impl Iterator<Item = (usize, i64, &'a str)> {
    run.facts().filter_map(|(record, what)| {
        let What::Applied { index, entry: Some(entry), .. } = *what else { return None };
        Some((record, index, &*run.entries.get(entry).text))
    })
}

/// The first command that has all of `parts` and is applied at two indexes: the two records, with those indexes.
pub(super) fn logged_twice(run: &Run<'_>, parts: &[&str]) -> Option<[(usize, i64); 2]> {
    let mut firsts = BTreeMap::new();
    let mut fitting = applied(run).filter(|(.., text)| parts.iter().all(|it| text.contains(it)));
    fitting.find_map(|(record, index, text)| {
        let first = *firsts.entry(text).or_insert((record, index));
        (first.1 != index).then_some([first, (record, index)])
    })
}

/// Whether a command on a key may be in the log twice. It is not if all that were applied differ.
pub(super) fn may_repeat(run: &Run<'_>, key: &str) -> bool {
    logged_twice(run, &[key]).is_some() || applied(run).all(|(.., text)| !text.contains(key))
}

/// An Append among `suspects` whose text is twice in a reply. No other write of its key has that text, or a part of it.
pub(super) fn appended_twice<'a>(
    all: &[Call],
    wrong: &Call,
    mut suspects: impl Iterator<Item = &'a Call>,
) -> Option<(&'a Call, &'a str)> {
    let Outcome::Answered(Answer::Value(read)) = &wrong.outcome else { return None };
    suspects.find_map(|call| {
        let Command::Append { key, value } = &call.command else { return None };
        let writes = all.iter().filter(|other| other.command.key() == &**key);
        let is_alike =
            |text: &str| !text.is_empty() && (text.contains(&**value) || value.contains(text));
        let alike = writes.flat_map(|it| it.command.values()).filter(|text| is_alike(text));
        (!value.is_empty() && read.matches(&**value).nth(1).is_some() && alike.count() == 1)
            .then_some((call, &**value))
    })
}
