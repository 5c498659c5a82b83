//! The index of each entry: where the logs begin, and that they have no holes.

use super::entry::{Entry, Form, Gap};
use super::refusal::{INDEXES, NO_HOLE, NUMBERED, SAME_START};
use super::row::{Row, differ};
use crate::premises::Premises;
use crate::scenario::json::error::FormatError;
use crate::scenario::json::format::FIRST_INDEX_MAX;

/// Refuses a log in which a cell or a column is empty before an entry, and a heading that has no
/// index above a first entry.
pub(super) fn refuse_holes(logs: &[Row], headings: &[Row]) -> Result<(), FormatError> {
    let logs: Vec<&Row> = logs.iter().filter(|log| !log.entries.is_empty()).collect();
    let has_single = logs.iter().any(|log| log.entries[1..].iter().any(|it| it.gap == Gap::Cell));
    let narrowest_hole = if has_single { Gap::Doubled } else { Gap::Empty };
    for heading in headings.iter().filter(|it| it.entries[0].gap >= Gap::Empty) {
        let is_earlier = |log: &&Row| (1..heading.entries[0].cell).contains(&log.entries[0].cell);
        if logs.iter().any(is_earlier) {
            return Err(heading.error(INDEXES));
        }
    }
    for log in &logs {
        let mut others = logs.iter().copied().chain(headings);
        if log.entries[1..].iter().any(|it| it.gap >= narrowest_hole)
            || begins_in_later_cell(log, &logs, headings)
            || others.any(|other| skips_column(log, other))
        {
            return Err(log.error(NO_HOLE));
        }
    }
    Ok(())
}

/// An empty cell before the first entry is a hole, unless its column has something else than
/// entries, as in `S1,leader,5` and `S2,,5`, or it is the place of a name, as in `,5,6`.
fn begins_in_later_cell(log: &Row, logs: &[&Row], headings: &[Row]) -> bool {
    let first = &log.entries[0];
    let has_cells = |row: &Row| row.entries.get(1).is_some_and(|it| it.cell > row.entries[0].cell);
    let is_earlier = |row: &Row| row.entries[0].cell < first.cell;
    let is_level = |row: &Row| row.entries[0].cell == first.cell;
    match first.gap {
        Gap::Missing => true,
        Gap::Empty => {
            let is_filled = logs.iter().any(|row| is_level(row) && row.entries[0].gap < Gap::Empty);
            let is_for_name = !log.has_name() && headings.is_empty();
            let is_explained = is_filled || is_for_name || headings.iter().any(is_level);
            logs.iter().any(|row| is_earlier(row)) || !is_explained
        }
        Gap::Space | Gap::Cell | Gap::Doubled => {
            let is_plain = |row: &Row| row.is_bare() && row.term.or(row.commit).is_none();
            is_plain(log)
                && logs.iter().any(|row| is_plain(row) && has_cells(row) && is_earlier(row))
        }
    }
}

/// Whether a log has white space below an entry or an index of another row, and its further entries
/// are all below later ones.
///
/// ```text
///     10 11 12
/// S1:     3  3
/// ```
fn skips_column(log: &Row, other: &Row) -> bool {
    let overlap = |(one, two): (&Entry, &Entry)| {
        one.columns.start < two.columns.end && two.columns.start < one.columns.end
    };
    let at = log.entries.iter().zip(&other.entries).take_while(|pair| overlap(*pair)).count();
    let (Some(entry), Some(skipped)) = (log.entries.get(at), other.entries.get(at)) else {
        return false;
    };
    let is_blank = entry.space < skipped.columns.start && skipped.columns.end < entry.columns.start;
    // Indentation or a longer name may move a whole row.
    let width = |it: &Entry| it.columns.start.saturating_sub(it.space);
    let is_moved = entry.space == 0 || (other.has_name() && width(entry) <= width(skipped));
    let is_same_cell = entry.gap > Gap::Space && entry.cell == skipped.cell;
    if !is_blank || is_moved || is_same_cell {
        return false;
    }
    let mut later = other.entries[at..].iter().skip_while(|it| !overlap((entry, it))).peekable();
    later.peek().is_some() && log.entries[at..].iter().zip(later).all(overlap)
}

/// The index of the first entries, if a heading or an entry names it. Removes the dummy entries at
/// index 0, with which many programs begin their logs.
pub(super) fn first(
    logs: &mut [Row],
    headings: &[Row],
    premises: &mut Premises,
) -> Result<Option<u64>, FormatError> {
    let mut first = None;
    let mut agree = |index: u64, row: &Row| {
        if !(1..=FIRST_INDEX_MAX).contains(&index) {
            Err(row.error(INDEXES))
        } else if differ(first.replace(index), Some(index)) {
            Err(row.error(SAME_START))
        } else {
            Ok(())
        }
    };
    let has_dummies = logs.iter().all(|log| log.entries.first().is_none_or(is_dummy));
    let counts_from_zero = has_dummies && headings.iter().any(|row| row.entries[0].term == 0);
    for heading in headings {
        agree(heading.entries[0].term.max(counts_from_zero.into()), heading)?;
    }
    for log in logs {
        let is_printed = |it: &Entry| it.form != Form::Plain || it.index.is_some();
        if log
            .entries
            .first()
            .is_some_and(|it| is_dummy(it) && (counts_from_zero || is_printed(it)))
        {
            let command = log.entries.remove(0).command;
            if let Some(words) = command.filter(|it| it.contains(char::is_alphabetic)) {
                premises.add_unused(log.line, &words);
            }
        }
        let mut starts =
            (0..).zip(&log.entries).filter_map(|(at, it)| Some(it.index?.saturating_sub(at)));
        let Some(start) = starts.next() else { continue };
        if starts.any(|it| it != start) {
            return Err(log.error(INDEXES));
        }
        agree(start, log)?;
    }
    Ok(first)
}

fn is_dummy(entry: &Entry) -> bool {
    let has_number = |text: &String| text.bytes().any(|it| matches!(it, b'1'..=b'9'));
    entry.term == 0
        && entry.index.unwrap_or(0) == 0
        && !entry.command.as_ref().is_some_and(has_number)
}

/// Checks the second numbers of `3.1 3.2 4.1`. They count the entries of each term, or they are the
/// indexes, or they are all 0, as a spreadsheet prints whole numbers.
pub(super) fn check_numbers(log: &Row, first_index: u64) -> Result<(), FormatError> {
    let (mut are_counts, mut are_indexes, mut are_zero) = (true, true, true);
    // A snapshot may have the earlier entries of the first term.
    let first = log.entries.first().and_then(|it| it.number).unwrap_or(1);
    let mut count = first.clamp(1, first_index.max(1)) - 1;
    let mut term = log.entries.first().map_or(0, |it| it.term);
    for (at, entry) in (0..).zip(&log.entries) {
        count = if entry.term == term { count + 1 } else { 1 };
        term = entry.term;
        are_counts &= !differ(entry.number, Some(count));
        are_indexes &= !differ(entry.number, first_index.checked_add(at));
        are_zero &= !differ(entry.number, Some(0));
    }
    if are_counts || are_indexes || are_zero { Ok(()) } else { Err(log.error(NUMBERED)) }
}
