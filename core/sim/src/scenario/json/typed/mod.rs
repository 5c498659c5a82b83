//! Logs as people type or paste them: `S1: 5 6 7 leader`, a table, or what a program has printed.
//!
//! A text is read or refused. Each number becomes an entry, a name, an index, a term, a commit index
//! or a part of a command. No value replaces another, and no entry moves to close a hole. What has
//! two readings is decided by the other rows, or else refused at its line. Words that change no
//! answer are named in the premises.
//!
//! | file | job |
//! | --- | --- |
//! | `vocabulary` | what a word or a sign means |
//! | `token` | the words and signs of a text, without the markup of Markdown and LaTeX |
//! | `margins` | titles, questions and the cluster's size, above and below the rows |
//! | `columns` | the empty columns of a spreadsheet |
//! | `lines` | where rows end |
//! | `entry`, `command` | one entry, and its command |
//! | `row`, `parser` | what one row says, and how it is read |
//! | `doubts` | stars and the word `term`, which only all rows together decide |
//! | `structs` | which field of Go's `{1 101}` is the term |
//! | `table` | which rows are logs, and which are headings |
//! | `servers` | which server a log belongs to |
//! | `indexes` | the index of the first entries, and holes |

mod refusal;

mod vocabulary;

mod token;

mod margins;

mod columns;

mod lines;

mod command;

mod entry;

mod row;

mod parser;

mod doubts;

mod structs;

mod table;

mod servers;

mod indexes;

pub(super) use entry::Entry;
pub(super) use refusal::WORDS;
pub(super) use row::Row;

use super::error::FormatError;
use crate::premises::Premises;
use margins::Margin;
use std::ops::Range;

/// All that a text says.
pub(super) struct Typed<'a> {
    /// One row for each server, from S1 on.
    pub logs: Vec<Row<'a>>,
    /// The index of the first entries, if the text has one.
    pub first_index: Option<u64>,
    /// Without `servers` and `down`, which the reader of the whole file fills in.
    pub premises: Premises,
}

/// Reads a text. Its logs begin at `first_index` unless it says otherwise. `size` is that of the
/// cluster, if the file around the text states it.
pub(super) fn read(
    text: &str,
    first_index: u64,
    mut size: Option<usize>,
) -> Result<Typed<'_>, FormatError> {
    let margins = margins::around_rows(text);
    let skipped = margins.iter().map(|it| it.bytes.clone()).collect();
    let (mut typed, margins) = match read_table(text, first_index, skipped) {
        Ok(typed) => (typed, margins),
        // A text is never refused because one of its rows looks like a margin.
        Err(error) => (read_every_line(text, first_index).map_err(|_| error)?, Vec::new()),
    };
    for Margin { bytes, line, size: stated } in margins {
        let fitting =
            stated.filter(|&it| typed.logs.len() <= it && size.is_none_or(|own| own == it));
        size = size.or(fitting);
        if fitting.is_none() {
            typed.premises.add_unused(line, &text[bytes]);
        }
    }
    typed.premises.is_size_stated = size.is_some();
    servers::fill_up(&mut typed.logs, size.unwrap_or(0));
    let omitted = (1..).zip(&typed.logs).filter(|(_, log)| log.is_omitted());
    typed.premises.omitted = omitted.map(|(id, _)| id).collect();
    Ok(typed)
}

/// Reads each line of a text as a row.
pub(super) fn read_every_line(text: &str, first_index: u64) -> Result<Typed<'_>, FormatError> {
    read_rows(text, first_index, &[])
}

/// Leaves out the empty columns only of a text that is refused with them.
fn read_table(
    text: &str,
    first_index: u64,
    mut skipped: Vec<Range<usize>>,
) -> Result<Typed<'_>, FormatError> {
    read_rows(text, first_index, &skipped).or_else(|error| {
        let Some(empty) = columns::empty(text, &skipped) else { return Err(error) };
        skipped.extend(empty.bytes);
        let Ok(mut typed) = read_rows(text, first_index, &skipped) else { return Err(error) };
        // Where names are missing, the first row may be a heading.
        if empty.columns[0] == 1 && !typed.logs.iter().any(Row::has_name) {
            return Err(error);
        }
        typed.premises.empty_columns = empty.columns;
        Ok(typed)
    })
}

/// Reads a text without its `skipped` bytes.
fn read_rows<'a>(
    text: &'a str,
    first_index: u64,
    skipped: &[Range<usize>],
) -> Result<Typed<'a>, FormatError> {
    let tokens = token::tokens(text, skipped);
    let mut premises = Premises::default();
    let mut rows = parser::rows(&tokens, &mut premises)?;
    for (line, caption) in token::captions(text) {
        premises.add_unused(line, caption);
    }
    doubts::decide_stars(&mut rows)?;
    doubts::decide_terms(&mut rows)?;
    structs::name_fields(&mut rows)?;
    let table = table::sorted(rows, &mut premises)?;
    let mut logs = servers::by_server(table.logs)?;
    servers::refuse_joined_terms(&logs)?;
    indexes::refuse_holes(&logs, &table.headings)?;
    let typed_index = indexes::first(&mut logs, &table.headings, &mut premises)?;
    let first_index = typed_index.unwrap_or(first_index);
    for log in &logs {
        indexes::check_numbers(log, first_index)?;
    }
    let base = first_index.saturating_sub(1);
    servers::give_term(&mut logs, &table.term)?;
    servers::give_commit(&mut logs, &table.commit, base)?;
    for log in &logs {
        servers::check(log, base)?;
    }
    Ok(Typed { logs, first_index: typed_index, premises })
}

#[cfg(test)]
mod tests;

#[cfg(test)]
mod random_tests;
