//! Entries, calls and stores, as records tell them. Long texts are cut, so that the size of a record
//! does not depend on the size of a value.

use super::record::{Contents, Entry, Extent, Operation, Outcome};
use crate::call::Done;
use crate::proposal::Proposal;
use crate::watcher::View;
use kvraft_engine::kv::{Answer, Command};
use kvraft_engine::raft::Payload;
use kvraft_engine::types::Term;
use serde_json::json;
use std::borrow::Cow;

/// The number of characters of a command that the reader of a trace keeps.
const TEXT_MAX: usize = 60;
/// The maximum length of a value in a call or a store, in bytes.
const VALUE_MAX: usize = 256;
/// The maximum number of keys of a store that are told at once.
const KEYS_MAX: usize = 100;

fn cut(text: &str, characters: usize) -> &str {
    text.char_indices().nth(characters).map_or(text, |(end, _)| &text[..end])
}

/// A key or a value in the text of a command.
fn word(text: &str) -> Cow<'_, str> {
    let text = cut(text, TEXT_MAX);
    let is_odd = |c: char| c.is_whitespace() || c.is_control() || c == '=' || c == '"';
    if text.is_empty() || text.contains(is_odd) {
        json!(text).to_string().into()
    } else {
        text.into()
    }
}

fn text_of(command: &Command) -> String {
    let values: Vec<_> = command.values().map(|value| word(value)).collect();
    let sign = if values.is_empty() { "" } else { "=" };
    [command.verb(), " ", &word(command.key()), sign, &values.join("→")].concat()
}

pub(super) fn entry(term: Term, payload: &Payload<Proposal>) -> Entry {
    let mut text = match payload {
        Payload::Noop => "no-op".to_owned(),
        Payload::Membership(members) => format!("members {members}"),
        Payload::Command(Proposal::Addresses(member)) => format!("addresses of {}", member.id),
        Payload::Command(Proposal::FirstVersion(version)) => format!("versions from {version}"),
        Payload::Command(proposal) => proposal.command().map_or_default(text_of),
    };
    text.truncate(cut(&text, TEXT_MAX).len());
    Entry { term: term.0, text }
}

/// The command of an entry, if it may change the store.
pub(super) fn write_in(payload: &Payload<Proposal>) -> Option<&Command> {
    let Payload::Command(proposal) = payload else { return None };
    proposal.command().filter(|it| !matches!(it, Command::Get { .. } | Command::OpenSession))
}

/// Whether the text of an entry tells what it does to the store.
pub(super) fn is_plain(payload: &Payload<Proposal>, entry: &Entry) -> bool {
    let Payload::Command(Proposal::Write(call)) = payload else { return false };
    call.condition.is_none()
        && call.caller.is_none()
        && entry.text.len() < TEXT_MAX
        && matches!(call.command, Command::Put { .. } | Command::Delete { .. })
}

pub(super) fn operation(command: &Command) -> Operation {
    let is_too_long = command.values().any(|value| value.len() > VALUE_MAX);
    let mut values: Vec<_> =
        command.values().filter(|_| !is_too_long).map(ToString::to_string).collect();
    let (verb, key) = (command.verb().to_owned(), command.key().to_owned());
    Operation { verb, key, value: values.pop(), expected: values.pop(), is_too_long }
}

/// None if the write was not executed because of its condition, or if a value is too long.
pub(super) fn outcome(done: &Done) -> Option<Outcome> {
    let answer = match &done.answer {
        Answer::Ok => json!("ok"),
        Answer::NoKey => json!("no-key"),
        Answer::Value(value) if value.len() <= VALUE_MAX => json!({ "value": &**value }),
        Answer::CasFailed { .. } => json!("refused"),
        Answer::Value(_)
        | Answer::Versioned { .. }
        | Answer::WrongVersion { .. }
        | Answer::Maybe
        | Answer::ValueTooLong => return None,
    };
    Some(Outcome { index: done.index.0, answer: answer.to_string() })
}

fn shortened(value: &str) -> String {
    let kept = &value[..value.floor_char_boundary(VALUE_MAX)];
    [kept, if kept.len() < value.len() { "…" } else { "" }].concat()
}

/// The keys of the store, or the first of them.
pub(super) fn store(view: View<'_>) -> Contents {
    let all = view.stores.iter().flat_map(|store| store.iter()).take(KEYS_MAX + 1);
    let mut values: Vec<_> =
        all.map(|(key, value)| (key.to_string(), Some(shortened(value)))).collect();
    let extent = if values.len() > KEYS_MAX { Extent::Sample } else { Extent::All };
    values.truncate(KEYS_MAX);
    Contents { index: view.raft.last_applied().0, values, extent }
}

/// The present values of some keys.
pub(super) fn changed(view: View<'_>, keys: &mut Vec<&str>) -> Contents {
    keys.sort_unstable();
    keys.dedup();
    let values = keys.iter().map(|key| ((*key).to_owned(), view.get(key).map(shortened))).collect();
    Contents { index: view.raft.last_applied().0, values, extent: Extent::Changed }
}
