//! The entries of a row, with their commands, and what else may be in brackets.

use super::cursor::Cursor;
use crate::scenario::json::error::FormatError;
use crate::scenario::json::typed::command::{self, assignment_length, word_length};
use crate::scenario::json::typed::entry::{Entry, Gap};
use crate::scenario::json::typed::refusal::{PAIR, ROW};
use crate::scenario::json::typed::token::{Token, has, inside, kind_at, skip, word_at};
use crate::scenario::json::typed::vocabulary::Kind;

/// Whether the tokens begin with `t1`.
pub(super) fn is_short_term(tokens: &[Token]) -> bool {
    word_at(tokens, 0) == "t"
        && tokens.get(1).is_some_and(|it| it.kind == Kind::Number && it.is_glued)
}

/// Reads the entry whose number is `at` tokens behind the cursor: `3`, `t3`, `3.1` or `4@3`.
pub(super) fn number(cursor: &mut Cursor, at: usize) -> Result<usize, FormatError> {
    let rest = cursor.rest();
    let first = rest[at].number().ok_or_else(|| cursor.error(ROW))?;
    match cursor.column() {
        Some(kind @ (Kind::Term | Kind::OwnTerm | Kind::Commit)) => {
            cursor.set(kind, first)?;
            return Ok(at + 1);
        }
        Some(kind) if kind != Kind::Log => return Err(cursor.error(ROW)),
        _ => {}
    }
    if cursor.row.entries.is_empty() {
        let is_list = word_at(rest, 1) == "[" && !rest[1].is_glued;
        let is_cell = word_at(rest, 1) == "|" && kind_at(rest, 3) == Some(Kind::Number);
        let is_pointer = matches!(kind_at(rest, 1), Some(Kind::Assign | Kind::Separator));
        let is_repeated =
            word_at(rest, 2) == word_at(rest, 1) || word_at(rest, 3) == word_at(rest, 1);
        cursor.row.is_first_apart = (is_list || is_cell || is_pointer) && !is_repeated;
    }
    let second = rest.get(at + 2).filter(|it| it.is_glued && rest[at + 1].is_glued);
    let (entry, length) = match (word_at(rest, at + 1), second.and_then(Token::number)) {
        (".", Some(number)) => (Entry { number: Some(number), ..Entry::of_term(first) }, 3),
        ("@", Some(term)) => (Entry { index: Some(first), ..Entry::of_term(term) }, 3),
        // Either number may be the term.
        (":" | "/" | "(" | "[", Some(_)) => return Err(cursor.error(PAIR)),
        _ => (Entry::of_term(first), 1),
    };
    with_command(cursor, entry, at + length)
}

/// Adds an entry of this length, with the command that is attached to it: `1(x=3)`, `1:x=3`, `1a`.
pub(super) fn with_command(
    cursor: &mut Cursor,
    mut entry: Entry,
    length: usize,
) -> Result<usize, FormatError> {
    let rest = &cursor.rest()[length..];
    let is_label = |it: &Token| it.kind == Kind::Word && it.is_letter() && it.is_glued;
    let (command, more) = if let Some(length) = colon_command(rest) {
        (&rest[1..length], length)
    } else if let Some(inner) = inside(rest).filter(|_| is_command_in_brackets(cursor, rest)) {
        (inner, inner.len() + 2)
    } else if rest.first().is_some_and(is_label) && word_length(rest) == 1 {
        (&rest[..1], 1)
    } else {
        (&rest[..0], 0)
    };
    entry.command = command::text(command);
    cursor.push(entry, length + more)
}

/// The length of `:x=3` or `:add`, if the tokens begin so.
pub(super) fn colon_command(tokens: &[Token]) -> Option<usize> {
    let [colon, rest @ ..] = tokens else { return None };
    let first = rest.first().filter(|_| colon.kind == Kind::Colon)?;
    let is_word = first.kind == Kind::Word && first.is_glued && !is_short_term(rest);
    let length = assignment_length(rest).or_else(|| is_word.then(|| word_length(rest)))?;
    Some(1 + length)
}

/// Whether the bracket behind an entry has its command. After a space, it may have a remark.
fn is_command_in_brackets(cursor: &Cursor, tokens: &[Token]) -> bool {
    let inner = inside(tokens).unwrap_or_default();
    let has_commands = cursor.row.entries.last().is_some_and(|it| it.command.is_some());
    let has_more =
        kind_at(tokens, skip(tokens, inner.len() + 2, &[Kind::Cell])) == Some(Kind::Number);
    let is_assignment = has(inner, &[Kind::Assign]) && (has_commands || has_more);
    let is_attached = tokens[0].is_glued || is_assignment;
    command::is_certain(inner) || (command::is_free_text(inner) && is_attached)
}

/// Reads an assignment that follows its entry after a space or in the next cell: `1 x←3`.
pub(super) fn loose_command(cursor: &mut Cursor) -> Option<usize> {
    let rest = cursor.rest();
    let length = assignment_length(rest).filter(|_| !cursor.has_equals)?;
    let (entry, earlier) = cursor.row.entries.split_last_mut()?;
    // In `(1, 2, x=3)`, one of the numbers is no entry.
    let is_in_turn = cursor.at == cursor.entry_end + 1
        && cursor.gap == Gap::Cell
        && earlier.last().is_none_or(|it| it.command.is_some());
    if entry.command.is_some() || !(cursor.at == cursor.entry_end || is_in_turn) {
        return None;
    }
    entry.command = command::text(&rest[..length]);
    cursor.gap = Gap::Space;
    Some(length)
}

/// Reads a bracket that has one entry, no entry or a remark. Of any other, it reads only the sign.
pub(super) fn group(cursor: &mut Cursor) -> Result<usize, FormatError> {
    let rest = cursor.rest();
    cursor.opened_at = cursor.row.entries.len();
    let Some(inner) = inside(rest) else { return Ok(1) };
    let length = inner.len() + 2;
    let is_pointer = rest[0].is_glued && cursor.previous().is_some_and(|it| it.word == "&");
    let is_struct = rest[0].word == "{"
        && (cursor.style.has_structs || is_pointer || has(inner, &[Kind::Nothing]));
    let entry = Entry::with_names(inner)
        .or_else(|| Entry::of_pair(inner))
        .or_else(|| Entry::of_triple(inner).filter(|_| rest[0].word != "["))
        .or_else(|| Entry::without_names(inner).filter(|_| is_struct));
    if let Some(entry) = entry {
        return cursor.push(entry, length);
    }
    if skip(inner, 0, &[Kind::Dash, Kind::Nothing, Kind::Break]) == inner.len() {
        cursor.widen(Gap::Missing);
        cursor.row.has_empty_list = true;
    } else if rest[0].word == "(" && is_remark(inner) && cursor.ended.is_none() {
        cursor.skip_unused(length);
        cursor.interrupt();
        // In `S1: (lost) 2`, the remark may stand for an entry.
        cursor.ended = cursor.ended.or(cursor.has_colon.then_some(ROW));
    } else {
        return Ok(1);
    }
    Ok(length)
}

/// Whether the tokens are words without a meaning here, such as `cut off`.
fn is_remark(tokens: &[Token]) -> bool {
    let has_word = tokens.iter().any(|it| it.kind == Kind::Word && !it.is_letter());
    let is_command = command::is_certain(tokens) || has(tokens, &[Kind::Number, Kind::Assign]);
    has_word && command::is_free_text(tokens) && !is_command
}
