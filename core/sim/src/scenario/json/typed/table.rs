//! Which rows are logs, which are headings with indexes, and which speak of all servers.

use super::entry::{Entry, Gap};
use super::refusal::{INDEXES, ROW, TITLE};
use super::row::{Heading, Row};
use crate::premises::Premises;
use crate::scenario::json::error::FormatError;

#[derive(Default)]
pub(super) struct Table<'a> {
    pub logs: Vec<Row<'a>>,
    /// The rows whose numbers are indexes. Each has at least one, and they count up.
    pub headings: Vec<Row<'a>>,
    /// The row that has only a term, or an empty row.
    pub term: Row<'a>,
    /// The row that has only a commit index, or an empty row.
    pub commit: Row<'a>,
}

pub(super) fn sorted<'a>(
    mut rows: Vec<Row<'a>>,
    premises: &mut Premises,
) -> Result<Table<'a>, FormatError> {
    if !rows.iter().any(Row::has_name) {
        find_untitled_heading(&mut rows, premises)?;
    }
    let rows = joined(rows)?;
    let has_names = rows.iter().any(|row| row.has_name() && !row.entries.is_empty());
    let mut has_column_of_names = !has_names && are_numbered(&rows);
    let mut table = Table::default();
    let mut is_above = has_names;
    for mut row in rows {
        has_column_of_names |= !has_names && row.heading == Some(Heading::NamesAndIndexes);
        let is_heading = row.heading.is_some() || (row.is_bare() && is_above && row.counts_up());
        if is_heading && !row.entries.is_empty() {
            if !row.counts_up()
                || row.has_name()
                || row.is_leader
                || !row.entries.iter().all(Entry::is_number)
            {
                return Err(row.error(INDEXES));
            }
            add_for_all(&mut table, &row, premises)?;
            table.headings.push(row);
        } else if row.is_bare()
            && (has_names || table.logs.last().is_some_and(|it| it.has_name() && is_title(it)))
        {
            return Err(row.error(ROW));
        } else if row.has_name() || row.is_leader || row.is_bare() {
            let is_name = |it: &Entry| it.is_number() && it.gap < Gap::Empty;
            if has_column_of_names && row.entries.first().is_some_and(is_name) {
                row.server = Some(row.entries.remove(0).term);
            }
            is_above &= row.entries.is_empty();
            table.logs.push(row);
        } else {
            add_for_all(&mut table, &row, premises)?;
        }
    }
    Ok(table)
}

/// Notes a term or a commit index in a row without a server. A second one would be meant for a
/// single server, and belongs in its row.
fn add_for_all<'a>(
    table: &mut Table<'a>,
    row: &Row<'a>,
    premises: &mut Premises,
) -> Result<(), FormatError> {
    if let Some(word) = row.down {
        premises.add_unused(row.line, word);
    }
    if table.term.term.and(row.term).or(table.commit.commit.and(row.commit)).is_some() {
        return Err(row.error(ROW));
    }
    let copy = || Row {
        line: row.line,
        text: row.text,
        term: row.term,
        commit: row.commit,
        ..Row::default()
    };
    if row.term.is_some() {
        table.term = copy();
    }
    if row.commit.is_some() {
        table.commit = copy();
    }
    Ok(())
}

/// Whether a row is only a name. `leader S1` speaks of another row.
fn is_title(row: &Row) -> bool {
    let is_reference = row.has_name() && row.begins_with_leader;
    row.entries.is_empty() && (row.has_name() || row.is_leader) && !is_reference
}

/// A name may stand above its entries.
fn joined(rows: Vec<Row<'_>>) -> Result<Vec<Row<'_>>, FormatError> {
    let mut all: Vec<Row> = Vec::new();
    for row in rows {
        let has_only_entries = !row.has_name()
            && !row.is_leader
            && row.heading.is_none()
            && row.term.or(row.commit).is_none();
        let is_log = row.has_empty_list || !(row.entries.is_empty() || row.begins_with_leader);
        let is_unnamed_log = is_log && !row.has_name() && row.heading.is_none();
        // The indexes of a log may be between its name and its terms.
        let is_log_of_terms =
            row.doubt.is_some() && all.last().is_some_and(|it| it.heading.is_some());
        match all.iter_mut().rev().nth(is_log_of_terms.into()) {
            Some(above) if has_only_entries && is_title(above) => {
                above.down = above.down.or(row.down);
                above.entries = row.entries;
            }
            Some(above) if is_unnamed_log && above.has_name() && is_title(above) => {
                above.add(row.term, row.commit)?;
                above.is_leader |= row.is_leader;
                above.down = above.down.or(row.down);
                above.entries = row.entries;
            }
            _ => all.push(row),
        }
    }
    Ok(all)
}

/// Whether the first numbers of these rows are 0, 1, 2 or 1, 2, 3.
fn count_servers(rows: &[&Row]) -> bool {
    let first = rows.first().map_or(0, |row| row.entries[0].term).min(1);
    rows.len() > 1 && rows.iter().zip(first..).all(|(row, id)| row.entries[0].term == id)
}

/// Whether the rows are like `1 | 5 6 7` and `2 | 5 8`.
fn are_numbered(rows: &[Row]) -> bool {
    let logs: Vec<&Row> =
        rows.iter().filter(|row| !row.entries.is_empty() && row.heading.is_none()).collect();
    let is_apart = |row: &&Row| row.is_first_apart || row.entries.len() < 3;
    count_servers(&logs) && logs.iter().all(is_apart) && logs.iter().any(|row| row.is_first_apart)
}

/// Among rows without names, the first has indexes if it counts up and its place shows that: an
/// empty corner is before it, or the only inner line of the table is below it. If the first cell
/// of every row is empty, the place shows nothing. Indexes from 1 on are then named as unused, and any
/// other text is refused.
fn find_untitled_heading(rows: &mut [Row], premises: &mut Premises) -> Result<(), FormatError> {
    let Some(top) = rows.iter().position(|row| !row.entries.is_empty()) else { return Ok(()) };
    let bottom = rows.iter().rposition(|row| !row.entries.is_empty()).unwrap_or(top);
    let (first, below) = (&rows[top], &rows[top + 1..=bottom]);
    if first.heading.is_some() || !first.is_bare() || !first.counts_up() || below.is_empty() {
        return Ok(());
    }
    let logs: Vec<&Row> = below.iter().filter(|row| !row.entries.is_empty()).collect();
    let corner = &first.entries[0];
    let has_cells =
        logs.iter().any(|row| row.entries.get(1).is_some_and(|it| it.cell > row.entries[0].cell));
    let is_in_later_cell =
        has_cells && logs.iter().all(|row| row.entries[0].cell + 1 == corner.cell);
    let is_above_second = |row: &&Row| {
        let is_right = row.entries[0].columns.end < corner.columns.start;
        is_right && row.entries.get(1).is_none_or(|it| it.columns.end == corner.columns.end)
    };
    let has_corner = is_in_later_cell || logs.iter().all(is_above_second);
    if has_corner && count_servers(&logs) {
        rows[top].heading = Some(Heading::NamesAndIndexes);
    } else if below[0].is_rule && logs.len() > 1 && !below[1..].iter().any(|row| row.is_rule) {
        rows[top].heading = Some(Heading::Indexes);
    } else if corner.gap == Gap::Empty && logs.iter().all(|row| fits_below(row, first)) {
        if corner.term != 1 {
            return Err(first.error(TITLE));
        }
        premises.add_unused(first.line, first.text);
        rows[top].heading = Some(Heading::Indexes);
    }
    Ok(())
}

/// Whether each entry of a row is in a column of a row of several numbers above it.
fn fits_below(row: &Row, above: &Row) -> bool {
    let is_level = row.entries[0].cell == above.entries[0].cell;
    is_level && above.entries.len() > 1 && row.entries.len() <= above.entries.len()
}
