//! The lines of a log as the program has printed them: without colours, and without the prefix that
//! CI, Docker Compose or `cat -n` puts before each.

use super::joined::{self, Prefix};
use super::marks;
use super::time::{self, Stamp};
use super::tokens::span;
use crate::run::lines::Lines;
use kvraft_engine::sorted::SortedMap;
use kvraft_sim::sniff::without_colours;
use std::borrow::Cow;

/// The maximum number of different prefixes that are considered.
const SHAPES_MAX: usize = 16;

/// The lines of a log, cleaned when they are asked for.
pub(super) struct Printed<'a> {
    lines: &'a Lines,
    /// The prefixes, with `0` for each number and one space for each gap.
    shapes: Vec<String>,
    /// Whether a line belongs to another reader, and counts as empty.
    is_foreign: fn(&str) -> bool,
}

impl<'a> Printed<'a> {
    /// Learns the prefixes from the lines that Go and the tester are known to print without one.
    pub(super) fn new(lines: &'a Lines, is_foreign: fn(&str) -> bool) -> Self {
        let mut counts = SortedMap::<String, usize>::new();
        for (_, line) in lines.iter().filter(|(_, line)| !is_foreign(line)) {
            let line = plain(joined::split(line).1);
            if let Some(shape) = marks::start(&line).map(|at| shape(&line[..at]))
                && (shape.is_empty() || counts.len() < SHAPES_MAX || counts.get(&shape).is_some())
            {
                *counts.get_or_default(shape) += 1;
            }
        }
        // A print that lacks its line break looks like a prefix, but only once in a while.
        let bare = counts.get(&String::new()).copied().unwrap_or(0);
        let is_prefix = |count: usize| bare < count && (count > 1 || counts.len() == 1);
        let shapes = counts.iter().filter(|(_, count)| is_prefix(**count));
        Self { lines, shapes: shapes.map(|(shape, _)| shape.clone()).collect(), is_foreign }
    }

    pub(super) fn count(&self) -> u32 {
        self.lines.count()
    }

    /// The line with this number, counted from 1; empty if there is none. It keeps its indentation.
    pub(super) fn get(&self, number: u32) -> Cow<'a, str> {
        let line = joined::split(self.lines.get(number)).1;
        let mut line = plain(if (self.is_foreign)(line) { "" } else { line });
        let prefix = self.prefix(&line);
        match &mut line {
            Cow::Borrowed(text) => *text = &text[prefix..],
            Cow::Owned(text) => text.replace_range(..prefix, ""),
        }
        line
    }

    /// The prefix that a line has got when its file was joined to others.
    pub(super) fn joined(&self, number: u32) -> Option<Prefix<'a>> {
        joined::split(self.lines.get(number)).0
    }

    /// The joined file or the container of Docker Compose that a line comes from; empty if unknown.
    pub(super) fn source(&self, number: u32) -> Cow<'a, str> {
        let (prefix, line) = joined::split(self.lines.get(number));
        let line = plain(line);
        let container = line.split_once(" | ").map(|(name, _)| name.trim());
        // A time or a level may come before a bar, too.
        let is_name = |name: &&str| {
            name.ends_with(|c: char| c.is_ascii_alphanumeric())
                && name.starts_with(|c: char| c.is_ascii_lowercase())
                && !name.contains([' ', ':'])
        };
        match container.filter(is_name) {
            Some(name) => name.to_owned().into(),
            None => prefix.map_or("", |prefix| prefix.file).into(),
        }
    }

    /// The time in the prefix of a line.
    pub(super) fn stamp(&self, number: u32) -> Option<Stamp> {
        self.shapes.first()?;
        let line = plain(self.lines.get(number));
        time::split(&line[..self.prefix(&line)]).0.filter(|stamp| matches!(stamp, Stamp::Micros(_)))
    }

    /// The length of a line's prefix in bytes.
    fn prefix(&self, line: &str) -> usize {
        let rests = self.shapes.iter().filter_map(|shape| after(shape, line));
        line.len() - rests.map(str::len).min().unwrap_or(line.len())
    }
}

fn shape(prefix: &str) -> String {
    let class = |c: char| match c {
        '0'..='9' => '0',
        '\t' => ' ',
        _ => c,
    };
    let mut shape: Vec<char> = prefix.trim().chars().map(class).collect();
    shape.dedup_by(|one, other| one == other && matches!(one, '0' | ' '));
    shape.into_iter().collect()
}

/// The text after a prefix of this shape and one space.
fn after<'a>(shape: &str, line: &'a str) -> Option<&'a str> {
    let mut rest = line.trim_start();
    for c in shape.chars() {
        let length = match c {
            '0' => span(rest, u8::is_ascii_digit),
            ' ' => span(rest, u8::is_ascii_whitespace),
            _ => usize::from(rest.starts_with(c)) * c.len_utf8(),
        };
        rest = rest.get(length..).filter(|_| length > 0)?;
    }
    Some(rest.strip_prefix([' ', '\t']).unwrap_or(rest))
}

/// A line without invisible characters and the escape sequences for colours, and with plain spaces
/// where a web page or a word processor has put others.
fn plain(line: &str) -> Cow<'_, str> {
    const INVISIBLE: [char; 2] = ['\u{200b}', '\u{feff}'];
    let line = line.trim_end();
    let is_odd = |c: char| !c.is_ascii() && (c.is_whitespace() || INVISIBLE.contains(&c));
    if !line.contains('\u{1b}') && (line.is_ascii() || !line.contains(is_odd)) {
        return line.into();
    }
    without_colours(line).replace(INVISIBLE, "").trim_end().replace(is_odd, " ").into()
}
