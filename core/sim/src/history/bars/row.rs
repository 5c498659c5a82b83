//! One row of a typed history: the client's name, and where each bar begins and ends.

use super::label::{self, Operation};
use crate::check::linearizability::Outcome;
use crate::history::error::Wrong;
use crate::sniff::{has_drawn_bar, has_plain_row, is_plain_label};

pub(super) const BAR: &str = "bars such as `|-Wx1-|`, and only a client's name before them";
const CLOSED: &str =
    "`-|` at the end of a bar that has a reply, or that is not the last of its row";
const REPLY: &str =
    "an operation such as `Put(x,a,2)->OK`, with the reply that says whether it has written";
const FAILED: &str =
    "an open bar such as `|-Wx1---` for a call without a reply, in place of a remark";

/// A remark with one of these says that a bar does not mean what it shows.
const FAILURES: [&str; 9] =
    ["fail", "timeout", "timed out", "crash", "err", "no reply", "失败", "超时", "崩溃"];

/// The widths of a tab. The first gives the times.
const TABS: [u64; 2] = [8, 4];
const NAME_MAX: usize = 24;

#[derive(Clone, Debug)]
pub(super) struct Row {
    pub line: u64,
    pub name: String,
    /// At least one.
    pub bars: Vec<Drawn>,
    pub has_tab: bool,
    /// Whether it has only labels, without bars.
    pub is_plain: bool,
    /// What follows the last bar, such as `(sent twice)`.
    pub remark: String,
}

#[derive(Clone, Debug)]
pub(super) struct Drawn {
    pub label: String,
    pub operation: Operation,
    /// The first and the last column, for each width of a tab.
    pub start: [u64; 2],
    pub end: [u64; 2],
    pub is_open: bool,
}

/// The text between two strokes, or between a stroke and an end of the line.
struct Part<'a> {
    text: &'a str,
    /// The columns of the stroke before it, and of the stroke behind it or its own last character.
    start: [u64; 2],
    end: [u64; 2],
}

impl Row {
    pub fn read(text: &str, line: u64) -> Result<Self, Wrong> {
        let (text, remark) = text.split_at(remark_position(text));
        let text = text.trim_end();
        let parts = parts(text);
        let name = name(parts[0].text).ok_or_else(no_bar)?;
        let mut bars = Vec::new();
        let mut rest = parts[1..].iter().peekable();
        while let Some(part) = rest.next() {
            let is_open = rest.peek().is_none();
            let mut label = label_of(part.text, is_open).to_owned();
            if label.is_empty() {
                continue;
            }
            // In `|-Wx1--- |-Wx2-|`, the stroke may belong to either bar.
            let inner = part.text.trim_end();
            if !is_open && inner.len() < part.text.len() && inner.ends_with(is_dash) {
                return Err(Wrong::expected(CLOSED));
            } else if !part.text.starts_with(is_dash) {
                return Err(Wrong::expected(BAR));
            }
            if let Some(reply) = rest.next_if(|it| is_reply(it.text)) {
                label = format!("{label} {}", reply.text.trim());
            }
            let mut operation = label::operation(&label)
                .or_else(|error| label::letters_read(&label).ok_or(error))?;
            if is_open && operation.has_reply {
                return Err(Wrong::expected(CLOSED));
            } else if is_open {
                operation.outcome = Outcome::Unknown;
            } else if operation.lacks_reply() {
                return Err(Wrong::expected(REPLY));
            } else if operation.outcome == Outcome::Unknown
                && !remark.is_empty()
                && !label.contains('?')
            {
                // The remark may be the reply.
                return Err(Wrong::expected(label::OPERATION));
            }
            bars.push(Drawn { label, operation, start: part.start, end: part.end, is_open });
        }
        let has_failed = FAILURES.iter().any(|word| remark.to_ascii_lowercase().contains(word));
        if !bars.last().ok_or_else(no_bar)?.is_open && has_failed {
            return Err(Wrong::expected(FAILED));
        }
        Ok(Self {
            line,
            name: name.to_owned(),
            bars,
            has_tab: text.contains('\t'),
            is_plain: false,
            remark: remark.to_owned(),
        })
    }

    /// Reads a row such as `P1: W(x)a  R(x)b`.
    pub fn read_plain(text: &str, line: u64) -> Result<Self, Wrong> {
        let (before, labels) = text.trim_end().split_once([':', '：']).ok_or_else(no_bar)?;
        let (at, mut bars) = (text.trim_end().len() - labels.len(), Vec::new());
        let mut width = text[..at].chars().fold([0; 2], widened);
        for word in labels.split_inclusive(char::is_whitespace) {
            let label = word.trim_end();
            let (start, end) = (width.map(|it| it + 1), label.chars().fold(width, widened));
            width = word.chars().fold(width, widened);
            if !label.is_empty() {
                let operation = label::operation(label)?;
                if operation.lacks_reply() {
                    return Err(Wrong::expected(REPLY));
                }
                bars.push(Drawn { label: label.to_owned(), operation, start, end, is_open: false });
            }
        }
        let (name, has_tab) = (name(before).ok_or_else(no_bar)?.to_owned(), text.contains('\t'));
        Ok(Self { line, name, bars, has_tab, is_plain: true, remark: String::new() })
    }
}

fn no_bar() -> Wrong {
    Wrong::expected(BAR)
}

/// Whether a line has a bar. One behind a brace is a part of JSON or EDN.
pub(super) fn has_own_bar(text: &str) -> bool {
    has_drawn_bar(text)
        && text.find('{').is_none_or(|brace| text[..brace].contains(['|', '│', '├', '｜']))
}

/// Whether a line is meant as a row of calls: it can be read as one, or its bars have a call in
/// brackets. `S1 [--leader--] term 2` in a log is none.
pub(super) fn has_calls(text: &str) -> bool {
    let has_call =
        |part: &Part<'_>| part.text.starts_with(is_dash) && part.text.contains(['(', '（']);
    let is_drawn = || {
        let parts = parts(text);
        !text.contains('[') && name(parts[0].text).is_some() && parts.get(1).is_some_and(has_call)
    };
    has_plain_row(text) || has_own_bar(text) && (Row::read(text, 0).is_ok() || is_drawn())
}

/// Whether a line is only the name of a client that does nothing.
pub(super) fn is_idle_client(text: &str) -> bool {
    behind_name(text).is_some_and(|it| it.trim_matches(is_line).is_empty())
}

/// Whether a line without a bar was meant to have one: `C3: Rx1`, `-Rx1-|`.
pub(super) fn seems_damaged(text: &str) -> bool {
    let is_operation = |word: &str| {
        let label = word.trim_matches(|it| is_line(it) || is_stroke(it));
        label.len() < word.len() && label::operation(label).is_ok()
    };
    let has_stroke = text.contains(['|', '│', '├', '┤', '｜']);
    let mut parts = text.split(is_stroke).skip(1);
    let has_label = parts.any(|it| it.contains(char::is_alphabetic)) || text.contains("-|");
    // A textbook's row with another name than `P1:`.
    let mut labels = text.split_whitespace().skip_while(|it| !is_plain_label(it));
    let is_plain =
        text.split_whitespace().take(3).any(is_plain_label) && labels.all(is_plain_label);
    behind_name(text).is_some()
        || is_plain
        || (has_stroke && has_label)
        || text.split_whitespace().any(is_operation)
}

/// The name in the text before the first stroke. None if that is a sentence, or the end of a bar.
fn name(text: &str) -> Option<&str> {
    let name = text.trim_matches(|it| is_line(it) || ">*:：\\\u{feff}".contains(it));
    let is_bar = text.ends_with(is_dash) && label::operation(name).is_ok_and(|it| it.has_key);
    let is_name = name.chars().count() <= NAME_MAX && !name.contains([';', ':', '"', '`']);
    (is_name && !is_bar).then_some(name)
}

/// What follows a name such as `C3:`.
fn behind_name(text: &str) -> Option<&str> {
    let (name, rest) = text.trim_start().split_once([':', '：'])?;
    let letters = name.trim_end_matches(|it: char| it.is_ascii_digit());
    let is_name = letters.len() == 1 || letters.trim().eq_ignore_ascii_case("client");
    // `A:` may also begin the answer to a question.
    let is_client = letters.len() < name.len() || label::operation(rest.trim()).is_ok();
    (is_name && is_client).then_some(rest)
}

fn is_stroke(sign: char) -> bool {
    "|[]│├┤｜".contains(sign)
}

fn is_dash(sign: char) -> bool {
    crate::sniff::DASHES.contains(&sign)
}

/// Whether a character can be in a bar beside its label.
fn is_line(sign: char) -> bool {
    is_dash(sign) || sign.is_whitespace()
}

/// Whether the text behind a bar is its reply, as in `|-Get(x)-| -> 1`.
fn is_reply(text: &str) -> bool {
    let text = text.trim();
    let reply = ["->", "=>", "→", "="].iter().find_map(|sign| text.strip_prefix(sign));
    reply.is_some_and(|it| !it.is_empty())
}

/// An open bar may end with an arrow or dots. Markdown may have a backslash before each stroke.
fn label_of(text: &str, is_open: bool) -> &str {
    let is_tail = |it| is_line(it) || it == '\\' || (is_open && ">→.…".contains(it));
    text.trim_start_matches(is_line).trim_end_matches(is_tail)
}

/// Where a remark behind the last bar begins, such as `(sent twice)`, or else the end of the row.
fn remark_position(text: &str) -> usize {
    let last = text.rfind(is_stroke).unwrap_or(0);
    let is_remark = |&(at, _): &(usize, char)| {
        let follows_bar =
            text[..at].trim_end().ends_with(|it| is_stroke(it) || is_dash(it) || it == '>');
        let marks = ["(", "（", "#", "//", "<", "←"];
        at > last && marks.iter().any(|mark| text[at..].starts_with(mark)) && follows_bar
    };
    text.char_indices().find(is_remark).map_or(text.len(), |(at, _)| at)
}

/// Divides a row at its strokes. There is at least one part.
fn parts(text: &str) -> Vec<Part<'_>> {
    let mut parts = Vec::new();
    // The number of columns that are full.
    let mut width = [0; 2];
    let (mut from, mut start) = (0, [0; 2]);
    for (at, sign) in text.char_indices() {
        if is_stroke(sign) {
            let end = width.map(|it| it + 1);
            parts.push(Part { text: &text[from..at], start, end });
            from = at + sign.len_utf8();
            start = end;
        }
        if !text[at..].starts_with("\\|") {
            width = widened(width, sign);
        }
    }
    parts.push(Part { text: &text[from..], start, end: width });
    parts
}

/// The number of full columns after one more character, for each width of a tab.
fn widened(mut width: [u64; 2], sign: char) -> [u64; 2] {
    for (width, tab) in width.iter_mut().zip(TABS) {
        *width += match sign {
            '\t' => tab - *width % tab,
            '\u{feff}' | '\u{200b}' | '\u{300}'..='\u{36f}' => 0,
            '\u{2e80}'..='\u{d7a3}' | '！'..='｠' => 2,
            _ => 1,
        };
    }
    width
}
