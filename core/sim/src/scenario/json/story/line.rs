//! The kinds of lines in a story.

use super::settings;
use crate::console;
use crate::sniff::bare;
use kvraft_engine::types::NodeId;

/// A line, with the text that follows its first word.
pub(super) enum Line<'a> {
    Blank,
    Slide(&'a str),
    Setting(String, &'a str),
    Wait(&'a str),
    At(&'a str),
    Show(&'a str),
    Look(&'a str),
    Label(&'a str),
    Action,
    /// A row of typed logs, or a line such as `term 9` beside them.
    Row,
    /// A mistake, or an action on a server with a name of its own.
    Other,
}

/// The lines of a text, without the blanks around them.
pub(super) fn lines(text: &str) -> impl Iterator<Item = &str> {
    text.lines().flat_map(|line| line.split('\r')).map(bare)
}

pub(super) fn kind(line: &str) -> Line<'_> {
    if line.is_empty() || line.starts_with(['#', '＃']) || line.starts_with("```") {
        return Line::Blank;
    }
    if let Some(caption) = line.strip_prefix(['>', '＞']) {
        return Line::Slide(caption.trim_start());
    }
    let named = line
        .split_once([':', '：'])
        .map(|(name, value)| (name.trim().to_ascii_lowercase(), value.trim()));
    let named = named.or_else(|| (line == "autoplay").then(|| (line.to_owned(), "")));
    if let Some((name, value)) = named.clone().filter(|(name, _)| settings::is_known(name)) {
        return Line::Setting(name, value);
    }
    let (word, rest) = first_word(line);
    match &*word.to_ascii_lowercase() {
        "wait" => return Line::Wait(rest),
        "at" => return Line::At(rest),
        "show" => return Line::Show(rest),
        "look" => return Line::Look(rest),
        "label" => return Line::Label(rest),
        "partition" if console::split_at_clients(line).is_some() => return Line::Action,
        "term" | "leader" | "commit" | "first" => return Line::Row,
        _ => {}
    }
    let is_word = |name: &str| {
        name.len() > 2 && name.bytes().all(|it| it.is_ascii_lowercase() || b"._".contains(&it))
    };
    match (console::parse(line, Some(NodeId(1))), named) {
        (Ok(_), _) => Line::Action,
        (_, Some((name, value))) if is_word(&name) => Line::Setting(name, value),
        (_, Some((name, _))) if !name.contains(' ') => Line::Row,
        _ if line.starts_with(|it: char| it.is_ascii_digit() || "|(".contains(it)) => Line::Row,
        _ => Line::Other,
    }
}

pub(super) fn first_word(text: &str) -> (&str, &str) {
    text.split_once(char::is_whitespace)
        .map_or((text, ""), |(word, rest)| (word, rest.trim_start()))
}

/// Reads `500`, `500 ms` or `2s` as ms. Also returns the rest of the text.
pub(super) fn time(text: &str) -> Option<(u64, &str)> {
    let (digits, rest) =
        text.split_at(text.find(|it: char| !it.is_ascii_digit()).unwrap_or(text.len()));
    let (count, rest) = (digits.parse::<u64>().ok()?, rest.trim_start());
    let (unit, behind) =
        rest.split_at(rest.find(|it: char| !it.is_ascii_alphabetic()).unwrap_or(rest.len()));
    match unit {
        "ms" => Some((count, behind.trim_start())),
        "s" => Some((count.checked_mul(1000)?, behind.trim_start())),
        _ => Some((count, rest)),
    }
}
