//! Compares the value that a tester has expected with the one that it has read.

use super::hint::Hint;
use crate::finding::catalogue::{Mistake, advice as mistake};
use kvraft_sim::course::failure::clipped;

/// The number of equal characters after which two random values are in step again.
const IN_STEP: usize = 4;
/// The maximum number of characters of a value that are quoted.
const QUOTED: usize = 60;

/// The Append that is twice in a value, missing from it or made by another client, by the lines of a tester's message.
pub(super) fn wrong(lines: &[&str], at: usize) -> Option<Hint> {
    let (mistake, part) = lines.iter().find_map(|line| named(line)).or_else(|| {
        let middle = lines.iter().position(|line| ["received:", ", got"].contains(&line.trim()))?;
        // An empty value may have no line.
        let expected = lines[..middle].last().filter(|line| !line.ends_with(':'))?;
        let (expected, read) = (expected.trim(), lines.get(middle + 1).unwrap_or(&"").trim());
        of_other_client(expected, read).or_else(|| compared(expected, read))
    })?;
    Some(Hint::new(mistake, at, &[("value", &clipped(part, QUOTED))]))
}

/// Reads `duplicate element x 0 1 y in Append result`.
fn named(line: &str) -> Option<(&'static Mistake, &str)> {
    let (before, part) = line.split_once(" in Append result")?.0.split_once(" element ")?;
    match before.rsplit(' ').next()? {
        "duplicate" => Some((mistake::APPENDED_TWICE, part)),
        "missing" => Some((mistake::APPEND_MISSING, part)),
        _ => None,
    }
}

/// Where each client appends to its own key: a value that has only the Appends of another client.
fn of_other_client<'a>(expected: &str, read: &'a str) -> Option<(&'static Mistake, &'a str)> {
    fn only_client(value: &str) -> Option<&str> {
        let mut clients =
            value.split_inclusive('y').map(|it| it.strip_prefix("x ")?.split(' ').next());
        clients.next()?.filter(|first| clients.all(|it| it == Some(first)))
    }
    (only_client(expected)? != only_client(read)?).then_some((mistake::OTHER_VALUE, read))
}

/// The tests append `x CLIENT NUMBER y`, or random letters. The first difference counts.
fn compared<'a>(expected: &'a str, read: &'a str) -> Option<(&'static Mistake, &'a str)> {
    let is_numbered = expected.starts_with("x ");
    let units = |value: &'a str| value.split_inclusive(move |c| !is_numbered || c == 'y');
    let pairs = units(expected).zip(units(read));
    let same: usize = pairs.take_while(|(one, other)| one == other).map(|it| it.0.len()).sum();
    let (before, wanted, got) = (&expected[..same], &expected[same..], &read[same..]);
    let head = |value: &'a str| {
        &value[..units(value).take(if is_numbered { 1 } else { IN_STEP }).map(str::len).sum()]
    };
    // What one value has before it goes on as the other.
    let surplus = |long: &'a str, short: &'a str| {
        let part = long.strip_suffix(short).or_else(|| Some(long.split_once(head(short))?.0));
        part.filter(|part| !part.is_empty())
    };
    if let Some(extra) = surplus(got, wanted).filter(|extra| before.contains(head(extra))) {
        let part = if before.contains(extra) { extra } else { head(extra) };
        return Some((mistake::APPENDED_TWICE, part));
    }
    let missing = surplus(wanted, got).filter(|part| !read.contains(head(part)))?;
    Some((mistake::APPEND_MISSING, missing))
}
