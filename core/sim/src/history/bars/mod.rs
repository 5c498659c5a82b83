//! Histories as lectures draw them. Each row is a client, and columns are times.
//!
//! ```text
//! C1: |-Wx1-| |-Wx2-|
//! C2:   |---Rx2---|
//! ```
//!
//! - A call's times are the columns of its two strokes, counted from 1. A Chinese character has two
//!   columns. A tab goes to the next of every eight columns; if every four would order the calls
//!   differently, the text is refused.
//! - Bars of two rows that touch in one column are concurrent, so no history is illegal only because
//!   of that column. Bars of one row are always in order.
//! - A textbook's row has no bars: `P1: W(x)a  R(x)b`. Each call then lasts as long as its label.
//! - A bar without its right stroke never returned. A read without a value, `Rx?`, constrains nothing.
//! - A reply such as `ErrMaybe` or `timeout` is a value only if the history writes it to that key.
//! - A key begins empty. It begins as 0 if a client has seen 0, and an empty key cannot explain that.
//!   A line such as `initially x = 5` above the rows gives other first values.
//! - Other text above and below the rows is named as unused, unless it seems to be a damaged row.

mod label;

mod reply;

mod row;

mod word;

use super::error::{Limit, LineError, Wrong};
use super::events::{Bar, History, Parsed};
use crate::check::linearizability::{
    Budget, Call, MissingKey, Outcome, Semantics, is_linearizable,
};
use crate::premises::{DividedLabel, FirstValue, Premises, UNUSED_MAX};
use crate::sniff::{has_drawn_bar, has_plain_row};
use kvraft_engine::kv::{Answer, Command, Text};
use row::Row;

/// The maximum number of bars.
const BARS_MAX: usize = 1000;
/// The maximum number of operations that are looked at to choose the first value of a key.
const STEPS: u64 = 100_000;

const ONE_HISTORY: &str = "one history, with one row for each client and no text between the rows";
const KEYS: &str = "a key in every bar or in none, and one spelling for each key";
const SPACES: &str =
    "spaces in place of tabs, because the order of the bars depends on a tab's width";

/// A line such as `initially x = 5, y = 0`.
#[derive(Clone, Debug)]
struct Stated {
    line: u64,
    text: String,
    values: Vec<(Text, Text)>,
}

/// The rows so far.
#[derive(Clone, Debug, Default)]
pub(super) struct Bars {
    rows: Vec<Row>,
    count: usize,
    /// The lines that state first values.
    stated: Vec<Stated>,
    premises: Premises,
    /// The last line with other text, and whether it seems to be a damaged row.
    other: Option<(u64, bool)>,
    /// The first error. It counts only if the file turns out to have no other format.
    error: Option<LineError>,
}

/// Whether a text has a row of typed calls, whatever words its keys and its other lines have.
pub fn has_calls(text: &str) -> bool {
    text.split(['\n', '\r']).any(row::has_calls)
}

impl Bars {
    /// The line of the first row.
    pub(super) fn first_line(&self) -> Option<u64> {
        self.rows.first().map(|row| row.line)
    }

    pub(super) fn len(&self) -> usize {
        self.count
    }

    pub(super) fn has_rows(&self) -> bool {
        !self.rows.is_empty() || self.error.is_some()
    }

    pub(super) fn error(&self) -> Result<(), LineError> {
        self.error.clone().map_or(Ok(()), Err)
    }

    /// Reads a line with its indentation, and returns whether it is a row.
    pub(super) fn line(&mut self, text: &str, line: u64) -> bool {
        // Beside drawn bars, a row without any may have lost them.
        let is_plain = has_plain_row(text) && self.rows.iter().all(|it| it.is_plain);
        let is_row = row::has_own_bar(text) || is_plain;
        if self.error.is_none() {
            self.error = if is_row { self.row(text, line) } else { self.text(text, line) }.err();
        }
        is_row
    }

    /// Notes the end of a block of code, which also ends a history.
    pub(super) fn fence(&mut self, line: u64) {
        self.other = Some((line, false));
    }

    /// Notes a text that is no part of the history.
    pub(super) fn aside(&mut self, text: &str, line: u64) {
        if text.contains(char::is_alphanumeric) {
            self.premises.add_unused(line, text);
        }
    }

    fn text(&mut self, text: &str, line: u64) -> Result<(), LineError> {
        if row::is_idle_client(text) {
            return Ok(());
        }
        let may_state = self.rows.is_empty() && self.stated.len() < UNUSED_MAX;
        match label::first_values(text).filter(|it| may_state && !it.is_empty()) {
            Some(values) => self.stated.push(Stated { line, text: text.to_owned(), values }),
            None => self.aside(text, line),
        }
        // A time axis may be between the rows.
        if !text.contains(char::is_alphabetic) {
            return Ok(());
        }
        let is_damaged = row::seems_damaged(text);
        let is_below_row = !self.rows.is_empty() && self.other.is_none();
        self.other = Some((line, is_damaged));
        if is_damaged && is_below_row { Err(expected(row::BAR, line)) } else { Ok(()) }
    }

    fn row(&mut self, text: &str, line: u64) -> Result<(), LineError> {
        match self.other.take() {
            Some((above, true)) => return Err(expected(row::BAR, above)),
            Some(_) if !self.rows.is_empty() => return Err(expected(ONE_HISTORY, line)),
            _ => {}
        }
        let read = if has_drawn_bar(text) { Row::read } else { Row::read_plain };
        let row = read(text, line).map_err(|kind| LineError { line, kind })?;
        if let Some(plain) = self.rows.first().filter(|it| it.is_plain && !row.is_plain) {
            return Err(expected(row::BAR, plain.line));
        }
        let is_again = !row.name.is_empty() && self.rows.iter().any(|it| it.name == row.name);
        // An empty line begins another history, unless there is one between all rows.
        let is_apart =
            matches!(&self.rows[..], [.., a, b] if a.line + 1 == b.line && b.line + 1 < line);
        if is_again || (is_apart && row.name.is_empty()) {
            return Err(expected(ONE_HISTORY, line));
        }
        self.aside(&row.remark, line);
        self.count += row.bars.len();
        if self.count > BARS_MAX {
            return Err(LineError { line, kind: Wrong::TooLong(Limit::Bars(BARS_MAX)) });
        }
        self.rows.push(row);
        Ok(())
    }

    /// Beside a write without a key, such as `Ax`, the letters of `Ryx` are a value and no key.
    fn read_letters_as_values(&mut self) {
        let is_keyless_write = |it: &row::Drawn| {
            !it.operation.has_key && !matches!(it.operation.command, Command::Get { .. })
        };
        if !self.rows.iter().flat_map(|row| &row.bars).any(is_keyless_write) {
            return;
        }
        for bar in self.rows.iter_mut().flat_map(|row| &mut row.bars) {
            if bar.operation.has_key
                && !bar.is_open
                && let Some(operation) = label::letters_read(&bar.label)
            {
                bar.operation = operation;
            }
        }
    }

    /// If all other bars name one key, a read without a key, such as `read()`, has that one.
    fn name_only_key(&mut self) {
        let named = self.rows.iter().flat_map(|row| &row.bars).filter(|it| it.operation.has_key);
        let mut keys = named.map(|it| it.operation.command.key());
        let Some(only) = keys.next().filter(|first| keys.all(|it| it == *first)) else { return };
        let only = Text::from(only);
        for bar in self.rows.iter_mut().flat_map(|row| &mut row.bars) {
            // In `Reply` or `R1`, the key may have been lost.
            if let Command::Get { key, .. } = &mut bar.operation.command
                && bar.label.contains(['(', '（'])
            {
                (*key, bar.operation.has_key) = (only.clone(), true);
            }
        }
    }

    /// Reads a reply such as `ErrMaybe` as that error, unless the history writes this word to its key.
    fn read_errors(&mut self) -> Result<(), LineError> {
        let commands = self.rows.iter().flat_map(|row| &row.bars).map(|it| &it.operation.command);
        let written =
            commands.filter_map(|it| Some((it.key().into(), it.values().last()?.clone())));
        let stated = self.stated.iter().flat_map(|it| it.values.iter().cloned());
        let values: Vec<(Text, Text)> = written.chain(stated).collect();
        for Row { line, bars, .. } in &mut self.rows {
            // `{"value":"timeout"}` says that it is a value.
            let plain = bars.iter_mut().filter(|bar| !bar.label.ends_with('}'));
            for operation in plain.map(|bar| &mut bar.operation) {
                let Outcome::Answered(
                    answer @ (Answer::Value(seen) | Answer::Versioned { value: seen, .. }),
                ) = &operation.outcome
                else {
                    continue;
                };
                let is_it = |(key, value): &(Text, Text)| {
                    **key == *operation.command.key() && value == seen
                };
                if reply::is_status(seen) && !values.iter().any(is_it) {
                    let read = if let Answer::Value(_) = answer {
                        operation.with_reply(seen)
                    } else {
                        Err(Wrong::Reply(seen.to_string()))
                    };
                    *operation = read.map_err(|kind| LineError { line: *line, kind })?;
                }
            }
        }
        Ok(())
    }

    /// Checks what only all rows together show.
    pub(super) fn check(&mut self) -> Result<(), LineError> {
        self.error()?;
        self.read_letters_as_values();
        self.name_only_key();
        self.read_errors()?;
        let bars = || self.rows.iter().flat_map(|row| row.bars.iter().map(move |bar| (row, bar)));
        for (row, bar) in bars() {
            let is_before = |other: &row::Drawn, tab: usize| other.end[tab] < bar.start[tab];
            let depends =
                |other: &row::Drawn| !other.is_open && is_before(other, 0) != is_before(other, 1);
            if let Some((other, _)) = bars().find(|(_, other)| depends(other)) {
                return Err(expected(SPACES, if row.has_tab { row.line } else { other.line }));
            }
            let key = bar.operation.command.key();
            let is_misspelt = |other: &str| other != key && other.eq_ignore_ascii_case(key);
            let mut above = bars().take_while(|(other, _)| other.line <= row.line);
            if bar.operation.has_key != self.rows[0].bars[0].operation.has_key
                || above.any(|(_, other)| is_misspelt(other.operation.command.key()))
            {
                return Err(expected(KEYS, row.line));
            }
        }
        Ok(())
    }

    /// Makes these rows the history of a file that has no other operations.
    pub(super) fn finish(mut self, parsed: &mut Parsed) {
        self.read_letters_as_values();
        self.name_only_key();
        // Only `check` reports a reply that cannot be read.
        _ = self.read_errors();
        let mut keys: Vec<Text> = Vec::new();
        let mut premises = self.premises;
        for (process, row) in (1..).zip(self.rows) {
            for bar in row.bars {
                let key = Text::from(bar.operation.command.key());
                premises.divided_label = premises.divided_label.or_else(|| divided(&bar, &key));
                if !keys.contains(&key) {
                    keys.push(key);
                }
                let label::Operation { command, outcome, .. } = bar.operation;
                let returned = (!bar.is_open).then_some(bar.end[0]);
                let call = Call { process, command, call: bar.start[0], returned, outcome };
                parsed.history.calls.push(call);
                parsed.history.lines.push(row.line);
                parsed.bars.push(Bar { client: row.name.clone(), label: bar.label });
            }
        }
        let stated = write_stated(&self.stated, &keys, &mut parsed.history, &mut premises);
        begin_with_zeros(&mut parsed.history);
        let first = |key: Text| {
            let (value, is_stated) = (parsed.history.first_value(&key), stated.contains(&key));
            FirstValue { key, value, is_stated }
        };
        premises.first_values = keys.into_iter().map(first).collect();
        parsed.premises = premises;
    }
}

/// Gives each of the keys its last stated value, and returns the keys that have one.
fn write_stated(
    lines: &[Stated],
    keys: &[Text],
    history: &mut History,
    premises: &mut Premises,
) -> Vec<Text> {
    let mut written = Vec::new();
    for Stated { line, text, values } in lines.iter().rev() {
        for (key, value) in values {
            if keys.contains(key) && !written.contains(key) {
                history.write_first(1, key, value);
                written.push(key.clone());
            } else if values.len() == 1 {
                premises.add_unused(*line, text);
            } else {
                premises.add_unused(*line, &format!("{key} = {value}"));
            }
        }
    }
    written
}

/// How a label such as `Axy` was read.
fn divided(bar: &row::Drawn, key: &Text) -> Option<DividedLabel> {
    let value = bar.label.get(1..)?.strip_prefix(&**key)?;
    let is_word = value.bytes().all(|it| it.is_ascii_lowercase()) && !value.is_empty();
    let has_value = bar.operation.outcome != Outcome::Answered(Answer::NoKey);
    (bar.operation.has_key && is_word && has_value).then(|| DividedLabel {
        label: bar.label.clone(),
        key: key.clone(),
        value: value.into(),
    })
}

fn expected(what: &str, line: u64) -> LineError {
    LineError { line, kind: Wrong::expected(what) }
}

/// Lets each key begin as 0 that needs it.
fn begin_with_zeros(history: &mut History) {
    let mut seen: Vec<Text> = Vec::new();
    for call in history.calls.clone().iter().filter(|call| saw_zero(call)) {
        let key = Text::from(call.command.key());
        if seen.contains(&key) {
            continue;
        }
        let own = history.calls.iter().filter(|it| it.command.key() == &*key);
        let own: Vec<Call> = own.cloned().collect();
        let was_empty = own.iter().any(|it| it.outcome == Outcome::Answered(Answer::NoKey));
        let is_stated = own.iter().any(|it| it.call == 0);
        let semantics = Semantics::AnyStore(MissingKey::Empty);
        let may_be_empty =
            || is_linearizable(&own, semantics, &mut Budget::new(STEPS)) == Some(true);
        if !was_empty && !is_stated && !may_be_empty() {
            history.write_first(call.process, &key, &"0".into());
        }
        seen.push(key);
    }
}

/// Whether a call has seen 0, also with something appended.
fn saw_zero(call: &Call) -> bool {
    match (&call.command, &call.outcome) {
        (_, Outcome::Answered(Answer::Value(value))) => value.starts_with('0'),
        (Command::Cas { expected, .. }, _) => &**expected == "0",
        _ => false,
    }
}

#[cfg(test)]
mod tests;

#[cfg(all(test, feature = "json"))]
mod reply_tests;
