//! What a row says about its server: `leader`, `term 8`, `commit 2`, and comments.

use super::cursor::Cursor;
use super::entries::{colon_command, with_command};
use crate::scenario::json::error::FormatError;
use crate::scenario::json::typed::entry::{Entry, Form};
use crate::scenario::json::typed::refusal::ROW;
use crate::scenario::json::typed::row::Doubt;
use crate::scenario::json::typed::token::{Token, has, kind_at, skip, word_at};
use crate::scenario::json::typed::vocabulary::Kind;

/// What may be between a word and its number, as in `commit_index = 2`.
const BETWEEN: [Kind; 11] = [
    Kind::Index,
    Kind::Filler,
    Kind::Log,
    Kind::Colon,
    Kind::Assign,
    Kind::Quote,
    Kind::Separator,
    Kind::Cell,
    Kind::Open,
    Kind::Close,
    Kind::Dash,
];

/// The number that belongs to the word at the cursor, and its position.
fn value(cursor: &Cursor) -> Result<(u64, usize), FormatError> {
    let rest = cursor.rest();
    let at = skip(rest, 1, &BETWEEN);
    let number = rest.get(at).and_then(Token::number).ok_or_else(|| cursor.error(ROW))?;
    let is_negative = at > 1 + usize::from(rest[1].is_glued) && rest[at].is_glued;
    if is_negative && rest[at - 1].is("- − –") {
        return Err(cursor.error(ROW));
    }
    Ok((number, at))
}

pub(super) fn commit(cursor: &mut Cursor) -> Result<usize, FormatError> {
    let (number, at) = value(cursor)?;
    cursor.set(Kind::Commit, number)?;
    Ok(at + 1)
}

/// Reads `term 3`. Unless it can only be the server's term, it is an entry for now.
pub(super) fn term(cursor: &mut Cursor) -> Result<usize, FormatError> {
    let (number, at) = value(cursor)?;
    if is_own(cursor, at) {
        cursor.set(Kind::Term, number)?;
        return Ok(at + 1);
    }
    if cursor.row.entries.is_empty() {
        cursor.row.doubt = Some(doubt(cursor, at));
    }
    with_command(cursor, Entry { form: Form::Worded, ..Entry::of_term(number) }, at + 1)
}

/// Whether the term is the server's, as in `current term 3`, `leader, term 3`, `1 1 term 3` and
/// `S1 (term 3): 1 1`.
fn is_own(cursor: &Cursor, at: usize) -> bool {
    let rest = cursor.rest();
    let is_text = |it: &&Token| it.word != "," && ![Kind::Open, Kind::Dash].contains(&it.kind);
    let mut before = cursor.tokens[..cursor.at].iter().rev().take(4).filter(is_text);
    let has_role =
        before.next().is_some_and(|it| it.kind == Kind::Leader || it.is("current for of in"));
    let behind = &rest[skip(rest, at + 1, &[Kind::Close])..];
    let ends_name = kind_at(behind, 0) == Some(Kind::Colon) && colon_command(behind).is_none();
    let follows_entry = cursor.row.entries.last().is_some_and(|it| it.form != Form::Worded);
    rest[0].kind == Kind::OwnTerm || has_role || ends_name || follows_entry
}

fn doubt(cursor: &Cursor, at: usize) -> Doubt {
    let rest = cursor.rest();
    let next = skip(rest, at + 1, &[Kind::Cell]);
    let has_more = kind_at(rest, next) == Some(Kind::Number);
    let is_even = word_at(rest, at + 1) == word_at(rest, at - 1) || (at == 1 && next == 2);
    let bracket = cursor.previous_but(&[Kind::Quote, Kind::Break]).map_or("", |it| &it.word);
    let is_closed = kind_at(rest, skip(rest, at + 1, &[Kind::Break])) == Some(Kind::Close);
    if has_more && rest[at - 1].is(": [ ( {") {
        Doubt::List
    } else if has_more && is_even {
        Doubt::Title
    } else if is_closed && (bracket == "{" || bracket == "[" && cursor.has_colon) {
        Doubt::Boxed
    } else {
        Doubt::Plain
    }
}

/// Reads `leader`, also with JSON's `true` or `false` behind it.
pub(super) fn leader(cursor: &mut Cursor) -> usize {
    let rest = cursor.rest();
    let at = skip(rest, 1, &[Kind::Quote, Kind::Colon, Kind::Assign]);
    let truth = word_at(rest, at);
    if truth != "false" {
        cursor.row.is_leader = true;
        cursor.row.begins_with_leader |= cursor.row.entries.is_empty() && !cursor.row.has_name();
    }
    cursor.interrupt();
    if ["true", "false"].contains(&truth) { at + 1 } else { 1 }
}

/// Takes back a row's mark as down if it may mean something else: `crashed, restarted`, or the next
/// server's mark in `S1: 1 crashed S2: 1`.
pub(super) fn doubt_down(cursor: &mut Cursor) {
    let is_back = cursor.tokens[..cursor.at].iter().any(|it| it.is("restarted alive"));
    let ends = cursor.previous().zip(cursor.rest().first());
    let is_between = ends.is_some_and(|(word, name)| {
        word.kind == Kind::Down && word.columns.end + 1 >= name.columns.start
    });
    if is_back || is_between {
        cursor.row.unused.extend(cursor.row.down.take());
    }
}

/// Skips a comment that has no number and no leader. Any other comment is read, but has no entries.
pub(super) fn comment(cursor: &mut Cursor) -> usize {
    let rest = cursor.rest();
    if !has(rest, &[Kind::Number, Kind::Leader]) {
        return cursor.skip_unused(rest.len());
    }
    // `#` may be the title of a column.
    if kind_at(rest, 1) != Some(Kind::Cell) || cursor.row.has_name() {
        cursor.ended = Some(ROW);
    }
    skip(rest, 0, &[Kind::Comment])
}
