//! Which server a row belongs to, and which servers get a term or a commit index without a name.

use super::refusal::{APART, COMMIT, ONCE, ROW, SERVER, TERMS};
use super::row::{Row, differ};
use crate::scenario::json::error::FormatError;
use crate::sim::SERVERS_MAX;

/// One row for each server. `leader S1` adds to the row of S1, and a row without a number takes the first
/// free one. If there is an S0, all numbers count from 0.
pub(super) fn by_server(rows: Vec<Row<'_>>) -> Result<Vec<Row<'_>>, FormatError> {
    let mut taken: Vec<u64> = rows.iter().filter_map(|row| row.server).collect();
    let first = u64::from(!taken.contains(&0));
    let mut logs: Vec<Row> = Vec::new();
    // `leader B` has to wait until B has its number.
    let is_mark = |row: &Row| row.is_leader && row.entries.is_empty();
    let letters = rows.iter().filter(|row| !is_mark(row)).filter_map(|row| row.letter);
    let letters: Vec<_> = letters.take(SERVERS_MAX as usize).collect();
    let waits = |row: &Row| {
        let is_reference = row.begins_with_leader && matches!(row.letter, Some((_, None)));
        is_mark(row) && (is_reference || row.letter.is_some_and(|it| letters.contains(&it)))
    };
    let (mut later, mut rows): (Vec<_>, Vec<_>) = rows.into_iter().partition(waits);
    rows.append(&mut later);
    let (named, count) = (taken.len(), rows.len());
    for (position, mut row) in (1..).zip(rows) {
        if let Some(at) = logs.iter().position(|log| {
            row.letter.is_some() && log.letter == row.letter && row.entries.is_empty()
        }) {
            row.server = Some(first + at as u64);
        }
        // `leader 2` means S2 if a row has that name, or if it is the last row. Otherwise 2 is an entry.
        let known = if position == count { &taken } else { &taken[..named] };
        let is_reference =
            matches!(&row.entries[..], [one] if one.is_number() && known.contains(&one.term));
        if row.begins_with_leader && !row.has_name() && is_reference {
            row.server = row.entries.pop().map(|it| it.term);
        }
        let mut possible = (0..SERVERS_MAX as usize).zip(first..);
        let found =
            possible.find(|(_, id)| row.server.map_or_else(|| !taken.contains(id), |it| it == *id));
        let (at, id) = found.ok_or_else(|| row.error(SERVER))?;
        taken.push(id);
        logs.resize_with(logs.len().max(at + 1), Row::default);
        merge(&mut logs[at], row)?;
    }
    for (at, log) in logs.iter_mut().enumerate() {
        log.name = if first == 0 { Some(format!("S{at}")) } else { letter_name(log) };
    }
    if logs.is_empty() { Err(Row::default().error(ROW)) } else { Ok(logs) }
}

/// Adds a server without a row until there are `size`. After an `S0`, their names count from 0, too.
pub(super) fn fill_up(logs: &mut Vec<Row>, size: usize) {
    let counts_from_zero = logs[0].name.as_deref() == Some("S0");
    for at in logs.len()..size {
        logs.push(Row { name: counts_from_zero.then(|| format!("S{at}")), ..Row::default() });
    }
}

/// A name such as `(a)`, `B` or `F1`, in the case in which it was typed.
fn letter_name(row: &Row) -> Option<String> {
    let (letter, number) = row.letter?;
    let mut words = row.text.split(|it: char| !it.is_ascii_alphabetic());
    let typed = words.find(|word| word.as_bytes().eq_ignore_ascii_case(&[letter]))?;
    let name = number.map_or_else(|| typed.to_owned(), |number| format!("{typed}{number}"));
    let enclosed = format!("({name})");
    Some(if row.text.contains(&enclosed) { enclosed } else { name })
}

/// Lecture notes write `1114` for four entries, and that is also a term.
pub(super) fn refuse_joined_terms(logs: &[Row]) -> Result<(), FormatError> {
    let is_joined = |row: &&Row| {
        let digits = row.highest_term().to_string().into_bytes();
        digits.len() > 2 && digits[0] > b'0' && digits.is_sorted()
    };
    let has_one_number_each = logs.iter().all(|row| row.entries.len() <= 1);
    logs.iter()
        .find(is_joined)
        .filter(|_| has_one_number_each)
        .map_or(Ok(()), |row| Err(row.error(APART)))
}

fn merge<'a>(log: &mut Row<'a>, mut row: Row<'a>) -> Result<(), FormatError> {
    if !log.entries.is_empty() && !row.entries.is_empty() {
        return Err(row.error(SERVER));
    }
    row.add(log.term, log.commit)?;
    row.is_leader |= log.is_leader;
    row.down = row.down.or(log.down);
    if log.entries.is_empty() {
        *log = row;
    } else {
        (log.is_leader, log.down) = (row.is_leader, row.down);
        log.term = row.term;
        log.commit = row.commit;
    }
    Ok(())
}

/// A term in a row of its own is that of each server that has no term, and no entry of a later term.
pub(super) fn give_term(logs: &mut [Row], given: &Row) -> Result<(), FormatError> {
    let Some(term) = given.term else { return Ok(()) };
    if logs.iter().all(|log| log.highest_term() > term) {
        return Err(given.error(TERMS));
    }
    for log in logs.iter_mut().filter(|log| log.highest_term() <= term) {
        log.term = log.term.or(given.term);
    }
    Ok(())
}

/// A commit index in a row of its own is the leader's. Without a leader, it is that of the first server
/// whose entry at that index has the most copies.
pub(super) fn give_commit(logs: &mut [Row], given: &Row, base: u64) -> Result<(), FormatError> {
    let Some(index) = given.commit else { return Ok(()) };
    let position = index.checked_sub(base + 1).and_then(|it| usize::try_from(it).ok());
    let term = |log: &Row| Some(log.entries.get(position?)?.term);
    let copies =
        |log| logs.iter().filter(|other| term(other).is_some() && term(other) == term(log)).count();
    let best = (0..logs.len()).rev().max_by_key(|&at| (logs[at].is_leader, copies(&logs[at])));
    let best = best.filter(|&at| index <= base || term(&logs[at]).is_some());
    let log = &mut logs[best.ok_or_else(|| given.error(COMMIT))?];
    if differ(log.commit.replace(index), given.commit) {
        return Err(given.error(ONCE));
    }
    Ok(())
}

/// Checks the term and the commit index of a server against its log.
pub(super) fn check(log: &Row, base: u64) -> Result<(), FormatError> {
    let is_behind = log.term.is_some_and(|term| term < log.highest_term());
    if is_behind || log.entries.iter().any(|it| it.term == 0) {
        Err(log.error(TERMS))
    } else if log.commit.unwrap_or(0).saturating_sub(base) > log.entries.len() as u64 {
        Err(log.error(COMMIT))
    } else {
        Ok(())
    }
}
