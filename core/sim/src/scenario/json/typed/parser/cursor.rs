//! A place in a row, and what the tokens before it mean for the next entry.

use crate::scenario::json::error::FormatError;
use crate::scenario::json::typed::entry::{Entry, Form, Gap};
use crate::scenario::json::typed::refusal::{ONCE, PAIR, ROW, refusal};
use crate::scenario::json::typed::row::{Row, differ};
use crate::scenario::json::typed::token::{Token, typed};
use crate::scenario::json::typed::vocabulary::Kind;
use kvraft_engine::sentence::Word;

/// What the whole text says about each of its rows.
#[derive(Default)]
pub(super) struct Style {
    /// Whether braces are around entries, as Go prints them, and not around logs.
    pub has_structs: bool,
    /// Whether a row has entries such as `T1 T2`.
    pub has_short_terms: bool,
    /// What each column has, below a heading such as `server | term | log`. Otherwise empty.
    pub columns: Vec<Kind>,
}

pub(super) struct Cursor<'t, 'a> {
    pub tokens: &'t [Token<'a>],
    pub at: usize,
    pub style: &'t Style,
    pub row: Row<'a>,
    /// Whether a colon has come before the entries.
    pub has_colon: bool,
    /// Whether `=` follows the name, so that `b = 1` is no command.
    pub has_equals: bool,
    /// The position behind the last entry.
    pub entry_end: usize,
    /// The number of entries before the last opening bracket.
    pub opened_at: usize,
    /// Why no entry may follow: its index would be a guess.
    pub ended: Option<&'static Word>,
    pub gap: Gap,
    /// Whether its line has a colon. Without one, it is a row of a table, in which each cell counts.
    is_labelled: bool,
    /// The first sign that has ended a cell, and how often it has come.
    separator: &'t str,
    cell: usize,
}

impl<'t, 'a> Cursor<'t, 'a> {
    pub fn new(tokens: &'t [Token<'a>], line: u64, style: &'t Style) -> Self {
        Self {
            tokens,
            at: 0,
            style,
            row: Row { line, ..Row::default() },
            has_colon: false,
            has_equals: false,
            entry_end: 0,
            opened_at: 0,
            ended: None,
            gap: Gap::Space,
            is_labelled: tokens.iter().any(|it| it.kind == Kind::Colon),
            separator: "",
            cell: 0,
        }
    }

    pub fn rest(&self) -> &'t [Token<'a>] {
        &self.tokens[self.at..]
    }

    pub fn previous(&self) -> Option<&'t Token<'a>> {
        self.tokens[..self.at].last()
    }

    /// The last token before the cursor that has none of these kinds.
    pub fn previous_but(&self, kinds: &[Kind]) -> Option<&'t Token<'a>> {
        self.tokens[..self.at].iter().rev().find(|it| !kinds.contains(&it.kind))
    }

    /// Whether the row has more than a `term 3`, which may be the server's.
    pub fn has_entries(&self) -> bool {
        !matches!(self.row.entries[..], [] | [Entry { form: Form::Worded, .. }])
    }

    /// What the heading says about this cell. A log in the last column may have further cells.
    pub fn column(&self) -> Option<Kind> {
        let columns = &self.style.columns;
        columns.get(self.cell).or(columns.last()).copied()
    }

    /// Adds the entry that begins at the cursor and has this length.
    pub fn push(&mut self, mut entry: Entry, length: usize) -> Result<usize, FormatError> {
        if let Some(reason) = self.ended {
            return Err(self.error(reason));
        }
        let rest = self.rest();
        let before = self.tokens[..self.at].iter().rfind(|it| it.word != "\t");
        entry.columns = rest[0].columns.start..rest[length - 1].columns.end;
        entry.space = before.map_or(0, |it| it.columns.end);
        entry.gap = std::mem::take(&mut self.gap);
        entry.cell = self.cell;
        self.entry_end = self.at + length;
        self.row.entries.push(entry);
        Ok(length)
    }

    /// Sets the server's commit index, or else its term.
    pub fn set(&mut self, kind: Kind, number: u64) -> Result<(), FormatError> {
        let place = if kind == Kind::Commit { &mut self.row.commit } else { &mut self.row.term };
        if differ(place.replace(number), Some(number)) {
            return Err(self.error(ONCE));
        }
        self.interrupt();
        Ok(())
    }

    /// Notes that these tokens at the cursor change no answer, and returns their number.
    pub fn skip_unused(&mut self, length: usize) -> usize {
        let tokens = &self.rest()[..length];
        if tokens.iter().any(|it| it.word.starts_with(char::is_alphanumeric)) {
            self.row.unused.push(typed(tokens));
        }
        length
    }

    pub fn widen(&mut self, gap: Gap) {
        self.gap = self.gap.max(gap);
    }

    /// Notes a word about the server. Such a word stands before all entries or behind them.
    pub fn interrupt(&mut self) {
        if self.has_entries() {
            self.ended = self.ended.or(Some(ROW));
        }
        self.gap = Gap::Space;
    }

    pub fn colon(&mut self) {
        self.has_colon |= !self.has_entries();
        self.interrupt();
    }

    /// A bracket with several entries is the whole log.
    pub fn close(&mut self) {
        let inner = &self.row.entries[self.opened_at..];
        if inner.iter().filter(|it| it.form != Form::Worded).nth(1).is_some() {
            self.ended = self.ended.or(Some(PAIR));
        }
        self.opened_at = self.row.entries.len();
    }

    pub fn end_cell(&mut self) {
        let token = &self.rest()[0];
        if self.separator.is_empty() {
            self.separator = &token.word;
        }
        self.cell += usize::from(token.word == self.separator);
        let is_tab = token.word == "\t";
        let is_text = |it: &&Token| it.kind != Kind::Quote && (is_tab || it.word != "\t");
        let before = self.tokens[..self.at].iter().rev().take(8).find(is_text);
        let is_empty = match before {
            Some(sign) => sign.word == token.word || (sign.word == "[" && !is_tab),
            // A row may begin with a border or with indentation, but not with a comma.
            None => token.word == ",",
        };
        let may_be_layout = is_tab || (token.word == "|" && token.is_glued);
        self.widen(if !is_empty || !self.style.columns.is_empty() && !self.has_entries() {
            Gap::Cell
        } else if may_be_layout && (self.is_labelled || !self.row.has_name()) {
            Gap::Doubled
        } else {
            Gap::Empty
        });
    }

    pub fn error(&self, expected: &'static Word) -> FormatError {
        refusal(expected, typed(self.tokens), self.row.line)
    }

    /// The error for the token at the cursor.
    pub fn unknown(&self) -> FormatError {
        refusal(ROW, typed(&self.rest()[..1]), self.row.line)
    }
}
