//! Histories from files: the calls of clients and their answers, in our own format and in those of
//! Jepsen, Maelstrom, Elle and Porcupine. A [`Reader`] takes a file line by line, or as bytes. It
//! does not open files itself.
//!
//! # The format
//!
//! JSON Lines: each line is one operation, an object with these members and no others. A member
//! that is null counts as missing. Lines may have any order, except that the lines of a client with
//! a `number` must be in the order of its calls. An array of such objects, or objects over several
//! lines, can be read as well.
//!
//! | member | |
//! | --- | --- |
//! | `client` | the caller, a number; a client makes one call at a time |
//! | `number` | optional: the number of the client's call, counted up by 1, so that a missing line is noticed |
//! | `call` | the time of the call, a whole number in any unit |
//! | `return` | the time of its return; missing if it never returned |
//! | `op` | `get` `put` `append` `delete` `cas` |
//! | `key` | a text |
//! | `value` | of `put` and `append`; of `cas`, the new one |
//! | `expected` | of `cas` |
//! | `version` | of `put`, optional: the version that the key must have |
//! | `via` | of `get`, optional: `log` `index` `lease` `version` |
//! | `answer` | missing if there was none: then the operation may have taken effect any time after its call, or never |
//!
//! | operation | answers |
//! | --- | --- |
//! | `get` | `{"value": "a"}`, `{"value": "a", "version": 2}`, `"no-key"` |
//! | `put` | `"ok"` |
//! | `put` with a `version` | `"ok"`, `"refused"` (another version, or no key), `{"actual": 3}` (the version found), `"no-key"` |
//! | `append` | `"ok"`, `{"value": "a"}` (what the key held before, as in the lab of 2024), `"value-too-long"` |
//! | `delete` | `"ok"`, `"no-key"` |
//! | `cas` | `"ok"`, `"refused"`, `{"actual": "b"}` (the value found), `"no-key"` |
//!
//! The answer to each may also be `"maybe"`, which means the same as no answer. The lab's own
//! words, `OK`, `ErrNoKey`, `ErrVersion` and `ErrMaybe`, mean `ok`, `no-key`, `refused` and
//! `maybe`. An answer that is impossible for its operation is an error of the log, and the line is
//! rejected.
//!
//! ```text
//! {"client":1,"number":1,"call":0,"return":31,"op":"put","key":"x","value":"a","answer":"ok"}
//! {"client":2,"number":1,"call":12,"return":40,"op":"get","key":"x","answer":{"value":"a"}}
//! {"client":1,"number":2,"call":35,"op":"append","key":"x","value":"b"}
//! ```
//!
//! In the lab until 2024 a Get of a missing key returns "". Log that unchanged, as `{"value": ""}`:
//! where no operation is answered `no-key`, "" may mean a missing key; see
//! [`MissingKey`](crate::check::linearizability::MissingKey).
//!
//! # Formats of other tools
//!
//! They are recognised from the content of the file:
//! - Jepsen's and Maelstrom's `history.edn` and `history.txt`, and the log of the console, even
//!   with other lines in it: `:read`, `:write` and `:cas` of one register, or of several as
//!   `[KEY VALUE]` or with a `:key`. The same in JSON, as Elle reads it, with transactions of one operation. Events
//!   of the nemesis are ignored.
//! - The page that Porcupine draws, which a failing test of the lab writes, and the logs of
//!   Porcupine's own tests (`{:process 0, :type :invoke, :f :get, :key "0", :value nil}`), where a
//!   missing key reads as "". A page since 2025 is judged by the course's own model; see
//!   [`Parsed::semantics`].
//! - Bars as lectures draw them, such as `C1: |-Wx1-| |-Rx2-|`. Each row is a client, and columns are
//!   times. [`Format`] has no value for them.
//!
//! Lines of comment, and the fences of Markdown with the text around them, are skipped. Colour
//! codes are removed. Any other line that holds an event is read or refused.

mod bars;

mod contradiction;

mod decision;

mod edn;

mod error;

mod events;

mod initial;

mod jepsen;

mod join;

mod pieces;

mod reply;

mod skipped;

mod spelling;

#[cfg(feature = "json")]
mod json;

mod order;

#[cfg(feature = "json")]
mod page;

#[cfg(feature = "json")]
pub use json::{answer_value, to_line};

#[cfg(feature = "json")]
pub(crate) use page::has_data as is_page;

#[doc(hidden)]
pub use bars::has_calls as has_typed_calls;
#[doc(hidden)]
pub use contradiction::Needed;
#[doc(hidden)]
pub use decision::{Decision, Doubt, KeyCount};
pub use error::{Limit, LineError, Wrong};
#[doc(hidden)]
pub use events::Bar;
pub use events::{History, Parsed};
#[doc(hidden)]
pub use join::{Relation, relations};

use crate::sniff;
use bars::Bars;
use events::Events;
use events::LOST;
use pieces::Pieces;
use std::borrow::Cow;
use std::fmt;

/// The formats that can be read.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Format {
    /// Our own format.
    JsonLines,
    /// The format of Jepsen and related tools.
    Jepsen,
    /// The formats of Porcupine: its page, or the log of its tests.
    Porcupine,
}

impl Format {
    /// The format of a file, by its first line.
    pub fn of(line: &str) -> Option<Self> {
        let is_edn = line.starts_with("{:");
        if is_edn && line.contains(":key ") || line.starts_with('<') {
            Some(Self::Porcupine)
        } else if is_edn || is_log(line) || jepsen::columns(line).is_some() {
            Some(Self::Jepsen)
        } else if line.starts_with('{') {
            Some(Self::JsonLines)
        } else {
            None
        }
    }
}

impl fmt::Display for Format {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::JsonLines => "JSON Lines",
            Self::Jepsen => "a Jepsen log",
            Self::Porcupine => "a Porcupine log",
        })
    }
}

/// The limits at which a [`Reader`] stops with an error.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Limits {
    /// The maximum number of operations.
    pub operations: usize,
    /// The maximum number of bytes in all lines.
    pub bytes: u64,
}

impl Default for Limits {
    /// Four million operations, and 1 GiB.
    fn default() -> Self {
        Self { operations: 4_000_000, bytes: 1 << 30 }
    }
}

/// The maximum length of a line in bytes. An operation cannot be longer, because no value is longer
/// than 1 MiB. A line that contains a whole history can.
const LINE_MAX: usize = 16 << 20;

/// The arrangement of the operations in a file.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Layout {
    /// One object on each line.
    Lines,
    /// Maps, one after another or in a vector.
    Pieces,
    /// One event on each line, possibly with other lines between them.
    Columns,
    /// All on one line of a page.
    Page,
}

/// What has become of a line. A comment counts as read, because its writer has left it out on purpose.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Taken {
    Read,
    Skipped,
}

/// Reads a history line by line, or from pieces of its text as they arrive.
#[derive(Clone, Debug, Default)]
pub struct Reader {
    format: Option<Format>,
    layout: Option<Layout>,
    limits: Limits,
    line: u64,
    bytes: u64,
    events: Events,
    pieces: Pieces,
    /// The rows of a typed history. They count only if no line has another format.
    bars: Bars,
    /// The first line with lost bytes.
    lossy: Option<u64>,
    /// The beginning of a line whose end has not arrived yet.
    partial: String,
    /// The number of the first line that does not belong to the history. Such lines may come before
    /// it.
    stranger: Option<u64>,
    /// The number of the first line between or after columns that is no event.
    skipped: Option<u64>,
    /// The number of the first line that was skipped although it holds an event.
    unread: Option<u64>,
    is_patient: bool,
    /// The number of Markdown's code fences so far.
    fences: u64,
}

impl Reader {
    /// An empty reader. It recognises the format from the first line.
    pub fn new(limits: Limits) -> Self {
        Self { limits, ..Self::default() }
    }

    /// The format; none before the first line was read, and for typed bars.
    pub fn format(&self) -> Option<Format> {
        self.format
    }

    /// Whether no operation has been read yet.
    pub fn is_empty(&self) -> bool {
        self.events.len() + self.bars.len() == 0
    }

    /// Reads the next line. Empty lines are ignored. After an error, the reader must not be used
    /// further.
    pub fn line(&mut self, line: &str) -> Result<(), LineError> {
        self.line += 1;
        self.bytes += line.len() as u64;
        // A crash leaves zeros in place of events, and each missing event can change the verdict.
        let is_unquoted = |(before, _): (&str, _)| before.matches('"').count().is_multiple_of(2);
        if !self.pieces.is_in_text() && line.split_once('\0').is_some_and(is_unquoted) {
            return Err(self.wrong(Wrong::expected(ZEROS)));
        }
        if skipped::hides_event(line) {
            return Err(self.wrong(Wrong::expected(ONE_ENCODING)));
        }
        #[cfg(feature = "json")]
        let plain = &*sniff::without_colours(line);
        #[cfg(not(feature = "json"))]
        let plain = line;
        let taken = self.plain_line(plain)?;
        // A broken escape sequence may have taken the event with it.
        let holds_event =
            || skipped::holds_event(plain) || plain != line && skipped::holds_event(line);
        if taken == Taken::Skipped && self.unread.is_none() && holds_event() {
            self.unread = Some(self.line);
        }
        // Until the history begins, the file may be of another kind.
        match self.unread.filter(|_| self.layout.is_some()) {
            Some(line) => Err(unread(line)),
            None => Ok(()),
        }
    }

    /// Reads a line without colour codes.
    fn plain_line(&mut self, line: &str) -> Result<Taken, LineError> {
        let text = sniff::bare(line);
        if text.is_empty() {
            return Ok(Taken::Skipped);
        }
        if self.events.len() + self.bars.len() >= self.limits.operations {
            return Err(self.wrong(Wrong::TooLong(Limit::Operations(self.limits.operations))));
        }
        if self.bytes > self.limits.bytes {
            return Err(self.wrong(Wrong::TooLong(Limit::Bytes(self.limits.bytes))));
        }
        let is_lossy = self.events.is_lossy && text.contains(LOST);
        self.lossy = self.lossy.or(is_lossy.then_some(self.line));
        let is_in_text = self.pieces.is_in_text();
        let taken = if is_in_text || self.layout == Some(Layout::Page) {
            self.take(text)
        } else if self.is_comment(text) {
            self.aside(text);
            return Ok(Taken::Read);
        } else if self.is_markdown(text) {
            // Text beside typed bars is named in the verdict.
            let is_named = self.layout.is_none() && has_typed_calls(text);
            return Ok(if is_named { Taken::Read } else { Taken::Skipped });
        } else if self.layout.is_none()
            && Format::of(text).is_none()
            && self.bars.line(line, self.line)
        {
            let error = if self.is_patient { Ok(()) } else { self.bars.error() };
            return error.map(|()| Taken::Read);
        } else {
            self.take(&plain_spaces(text))
        };
        if self.events.is_garbled
            || is_lossy && (taken.is_err() || self.has_lost_syntax(text, is_in_text))
        {
            return Err(not_utf8(self.line));
        }
        taken
    }

    /// Whether lost bytes stand between the parts of an operation, as a no-break space of
    /// Windows-1252 does. The operation would be skipped or misread.
    fn has_lost_syntax(&self, text: &str, mut is_quoted: bool) -> bool {
        fn head(text: &str) -> Option<(u64, &str)> {
            let (_, process, _, rest) = jepsen::columns(text)?;
            Some((process.parse().ok()?, rest.split_whitespace().next()?))
        }
        match self.layout {
            Some(Layout::Page) => false,
            None | Some(Layout::Columns) => head(text) != head(&text.replace(LOST, " ")),
            Some(Layout::Lines | Layout::Pieces) => {
                let mut is_escaped = false;
                let first = text.chars().find(|&c| {
                    is_quoted ^= c == '"' && !is_escaped;
                    is_escaped = c == '\\' && !is_escaped;
                    !is_quoted && [LOST, ';'].contains(&c)
                });
                first == Some(LOST)
            }
        }
    }

    fn is_comment(&self, text: &str) -> bool {
        // In a map, `##Inf` is a value.
        let is_heading = text.starts_with("##") && !self.pieces.is_in_map();
        text == "#" || is_heading || ["//", "# ", ";"].iter().any(|to| text.starts_with(to))
    }

    /// Notes a text that may be beside typed bars.
    fn aside(&mut self, text: &str) {
        if self.layout.is_none() {
            self.bars.aside(text, self.line);
        }
    }

    /// Whether a line is a code fence, or prose behind a block of code.
    fn is_markdown(&mut self, text: &str) -> bool {
        if text.starts_with("```") || text.starts_with("~~~") {
            self.fences += 1;
            self.bars.fence(self.line);
            let info = text.trim_start_matches(['`', '~']);
            if !info.bytes().all(|it| it.is_ascii_lowercase()) {
                self.aside(info);
            }
            // What came before was prose.
            self.stranger = self.stranger.filter(|_| self.fences > 1);
            return true;
        }
        let is_prose = self.fences > 0
            && self.fences.is_multiple_of(2)
            && !text.starts_with(['[', '(', '#'])
            && Format::of(text).is_none();
        if is_prose {
            self.aside(text);
        }
        is_prose
    }

    /// Reads an operation that is on this line of a file with other content.
    #[cfg(feature = "json")]
    #[doc(hidden)]
    pub fn numbered_line(&mut self, number: u64, line: &str) -> Result<(), LineError> {
        self.events.is_strict = true;
        json::read(line, number, &mut self.events).map_err(|kind| LineError { line: number, kind })
    }

    /// Says that invalid bytes of the file have become U+FFFD. That is an error only where it could
    /// change an operation.
    pub fn expect_lost_bytes(&mut self) {
        self.events.is_lossy = true;
    }

    /// Reads the next piece of a file, divided anywhere. Lines before the history, as on a console, are
    /// skipped. An answer that is impossible for its operation is an error here, while
    /// [`Reader::line`] leaves it to the judge.
    pub fn text(&mut self, text: &str) -> Result<(), LineError> {
        (self.is_patient, self.events.is_strict) = (true, true);
        let mut rest = text;
        while let Some((line, behind)) = rest.split_once('\n') {
            if self.partial.is_empty() {
                self.lines(line)?;
            } else {
                let whole = std::mem::take(&mut self.partial) + line;
                self.lines(&whole)?;
            }
            rest = behind;
        }
        self.partial.push_str(rest);
        let length = self.partial.len();
        let wrong = if self.bytes + length as u64 > self.limits.bytes {
            Wrong::TooLong(Limit::Bytes(self.limits.bytes))
        } else if length >= LINE_MAX && !self.may_be_long() {
            Wrong::expected("a line of less than 16 MiB")
        } else {
            return Ok(());
        };
        Err(LineError { line: self.line + 1, kind: wrong })
    }

    /// Whether the incomplete line may contain a whole history.
    fn may_be_long(&self) -> bool {
        match self.layout {
            None => self.partial.trim_start().starts_with(['[', '(']),
            Some(Layout::Pieces | Layout::Page) => true,
            Some(Layout::Lines | Layout::Columns) => false,
        }
    }

    /// Reads a line, or several if they end as on old Macintoshes.
    fn lines(&mut self, line: &str) -> Result<(), LineError> {
        let line = line.strip_suffix('\r').unwrap_or(line);
        if line.contains('\r') {
            line.split('\r').try_for_each(|line| self.line(line))
        } else {
            self.line(line)
        }
    }

    fn wrong(&self, kind: Wrong) -> LineError {
        LineError { line: self.line, kind }
    }

    fn take(&mut self, text: &str) -> Result<Taken, LineError> {
        let layout = match self.layout {
            Some(layout) => layout,
            None => match self.begin(text) {
                Some(layout) => layout,
                None if self.is_patient => {
                    self.stranger.get_or_insert(self.line);
                    return Ok(Taken::Skipped);
                }
                None => return Err(self.wrong(Wrong::Format)),
            },
        };
        let (line, events) = (self.line, &mut self.events);
        let taken = match layout {
            #[cfg(feature = "json")]
            Layout::Lines => json::read(text, line, events),
            #[cfg(feature = "json")]
            Layout::Page if page::has_data(text) => page::read(text, line, events),
            #[cfg(not(feature = "json"))]
            Layout::Lines => Err(Wrong::Format),
            Layout::Page => Ok(()),
            Layout::Columns if let Some(columns) = jepsen::columns(text) => {
                jepsen::read_columns(text, columns, line, events)
            }
            Layout::Columns => {
                self.skipped.get_or_insert(line);
                return Ok(Taken::Skipped);
            }
            Layout::Pieces => {
                let most = self.limits.operations;
                let each = |piece: &str, line| {
                    if events.len() >= most {
                        Err(Wrong::TooLong(Limit::Operations(most)))
                    } else {
                        read_piece(piece, line, events)
                    }
                };
                let taken = self.pieces.line(text, line, each);
                return taken
                    .map(|()| Taken::Read)
                    .map_err(|(line, kind)| LineError { line, kind });
            }
        };
        taken.map(|()| Taken::Read).map_err(|kind| LineError { line, kind })
    }

    /// Recognises the arrangement of the operations, if the history begins here.
    fn begin(&mut self, text: &str) -> Option<Layout> {
        let is_first = self.stranger.is_none() && !self.bars.has_rows();
        let layout = match text.as_bytes()[0] {
            b'{' | b'[' | b'(' | b'#' if is_first => {
                if is_whole_object(text) {
                    Layout::Lines
                } else {
                    Layout::Pieces
                }
            }
            b'<' if is_first => Layout::Page,
            _ if jepsen::columns(text).is_some() => Layout::Columns,
            _ if is_log(text) => Layout::Columns,
            _ => return None,
        };
        self.format = Some(match layout {
            Layout::Lines => Format::JsonLines,
            Layout::Pieces => Format::of(text).unwrap_or(Format::Jepsen),
            Layout::Columns => Format::Jepsen,
            Layout::Page => Format::Porcupine,
        });
        self.layout = Some(layout);
        self.unread = self.unread.or(self.bars.first_line());
        self.bars = Bars::default();
        self.layout
    }

    /// The history, after all lines were read. An operation that has not returned has an unknown
    /// outcome. An incomplete one is left out; [`Reader::end`] reports it as an error.
    pub fn finish(self) -> History {
        self.into_parsed().history
    }

    fn into_parsed(self) -> Parsed {
        let mut parsed = self.events.finish();
        parsed.has_clock = !parsed.has_registers && !self.bars.has_rows();
        if self.bars.has_rows() {
            self.bars.finish(&mut parsed);
        }
        parsed
    }

    /// The history, at the end of the file. Unlike [`Reader::finish`], it returns an error if the
    /// file is cut off, and also if it has no operation, because an export that failed must not
    /// count as a success.
    pub fn end(self) -> Result<History, LineError> {
        self.parsed().map(|parsed| parsed.history)
    }

    /// Like [`Reader::end`], with what the file says about the way to judge the history.
    pub fn parsed(mut self) -> Result<Parsed, LineError> {
        self.close()?;
        if self.is_empty() {
            let none = match self.events.page {
                #[cfg(feature = "json")]
                Some(_) => page::ONLY_ANNOTATIONS,
                _ => "at least one operation; there is no operation in it",
            };
            return Err(LineError { line: self.line.max(1), kind: Wrong::expected(none) });
        }
        Ok(self.into_parsed())
    }

    /// Reads the incomplete last line, and reports an error if the history is not complete.
    fn close(&mut self) -> Result<(), LineError> {
        let last = std::mem::take(&mut self.partial);
        self.lines(&last)?;
        // After nothing but events, a last line without words is what is left of more events.
        let has_words = last.bytes().any(|byte| byte.is_ascii_graphic() && !byte.is_ascii_digit());
        if !has_words && self.stranger.is_none() && self.skipped == Some(self.line) {
            return Err(self.wrong(Wrong::expected(CUT_OFF)));
        }
        if let Some((piece, line)) = self.pieces.unfinished() {
            let kind = read_piece(piece, line, &mut Events::default()).err();
            let kind = kind.unwrap_or_else(|| Wrong::expected("`}`"));
            return Err(LineError { line, kind });
        }
        if self.bars.has_rows() {
            // Lost bytes would move the columns.
            self.lossy.map_or_else(|| self.bars.check(), |line| Err(not_utf8(line)))?;
            return self.unread.map_or(Ok(()), |line| Err(unread(line)));
        }
        if let (Some(line), None) = (self.stranger, self.layout) {
            return Err(self.lossy.map_or(LineError { line, kind: Wrong::Format }, not_utf8));
        }
        self.events.check_order().map_err(|(line, kind)| LineError { line, kind })
    }
}

/// The line with plain spaces for the no-break spaces that web pages and mail put between its
/// words. Those in quotes belong to a value.
fn plain_spaces(text: &str) -> Cow<'_, str> {
    const NO_BREAK: [char; 2] = ['\u{a0}', '\u{202f}'];
    if text.is_ascii() || !text.contains(NO_BREAK) {
        return text.into();
    }
    let (mut is_quoted, mut is_escaped) = (false, false);
    let plain = |c: char| {
        is_quoted ^= c == '"' && !is_escaped;
        is_escaped = c == '\\' && !is_escaped;
        if !is_quoted && NO_BREAK.contains(&c) { ' ' } else { c }
    };
    text.chars().map(plain).collect()
}

const CUT_OFF: &str = "a line break; the last line is cut off, or is not UTF-8";

const ZEROS: &str = "text without zero bytes; the file is damaged, or is not UTF-8";

const ONE_ENCODING: &str = "one encoding in the whole file; this line has events in another one";

fn unread(line: u64) -> LineError {
    LineError { line, kind: Wrong::expected(jepsen::EVENT) }
}

fn not_utf8(line: u64) -> LineError {
    LineError { line, kind: Wrong::expected("UTF-8; save the file as UTF-8") }
}

/// Whether a line is one whole object in JSON, as in a file with one on each line.
fn is_whole_object(text: &str) -> bool {
    #[cfg(feature = "json")]
    return is_json(text) && !json::is_cut_short(text);
    #[cfg(not(feature = "json"))]
    return is_json(text);
}

/// Whether a map is written in JSON. In EDN, its names are keywords.
fn is_json(text: &str) -> bool {
    text.strip_prefix('{').is_some_and(|inner| inner.trim_start().starts_with(['"', '}']))
}

fn read_piece(piece: &str, line: u64, events: &mut Events) -> Result<(), Wrong> {
    #[cfg(feature = "json")]
    if is_json(piece) {
        return json::read(piece, line, events);
    }
    jepsen::read_map(piece, line, events)
}

/// Whether a line comes from the console of Jepsen.
fn is_log(text: &str) -> bool {
    text.contains("jepsen") && ["INFO", "WARN", "ERROR"].iter().any(|level| text.contains(level))
}

/// Reads a whole history. An answer that is impossible for its operation is left to the judge.
pub fn parse(text: &str) -> Result<History, LineError> {
    let mut reader = Reader { is_patient: true, ..Reader::default() };
    text.split('\n').try_for_each(|line| reader.lines(line))?;
    reader.close()?;
    Ok(reader.finish())
}

#[cfg(all(test, feature = "json"))]
mod page_tests;

#[cfg(all(test, feature = "json"))]
mod verdict_tests;

#[cfg(test)]
mod tests;
