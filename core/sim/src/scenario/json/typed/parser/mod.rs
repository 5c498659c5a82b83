//! Reads rows from left to right. Each step takes the tokens that it has understood.

mod cursor;

mod entries;

mod names;

mod words;

use super::entry::Gap;
use super::lines;
use super::refusal::ROW;
use super::row::{Bullet, Heading, Row};
use super::token::{Token, has, kind_at, skip, typed, word_at};
use super::vocabulary::Kind;
use crate::premises::Premises;
use crate::scenario::json::error::FormatError;
use cursor::{Cursor, Style};

/// The rows of a text, without the empty ones.
pub(super) fn rows<'a>(
    tokens: &[Token<'a>],
    premises: &mut Premises,
) -> Result<Vec<Row<'a>>, FormatError> {
    let is_struct = |pair: &[Token]| pair[1].word == "{" && pair[0].is("[ }");
    let mut style = Style { has_structs: tokens.windows(2).any(is_struct), ..Style::default() };
    style.has_short_terms = (1..tokens.len()).any(|at| {
        let next = || skip(tokens, at + 1, &[Kind::Cell, Kind::Open, Kind::Close]);
        entries::is_short_term(&tokens[at - 1..]) && entries::is_short_term(&tokens[next()..])
    });
    let mut rows = Vec::new();
    for (mut rest, line) in lines::split(tokens) {
        if let Some(columns) = columns(rest) {
            style.columns = columns;
            for cell in rest.split(|it| it.kind == Kind::Cell) {
                if has(cell, &[Kind::Word, Kind::Remark, Kind::Down]) {
                    premises.add_unused(line, typed(cell));
                }
            }
            continue;
        }
        while !rest.is_empty() {
            let mut cursor = Cursor::new(rest, line, &style);
            read(&mut cursor)?;
            words::doubt_down(&mut cursor);
            for words in &cursor.row.unused {
                premises.add_unused(line, words);
            }
            let (own, others) = rest.split_at(cursor.at);
            rows.push(Row { text: typed(own), ..cursor.row });
            rest = others;
        }
    }
    Ok(rows)
}

/// What each column has, if the row is a heading such as `server | term | log`.
fn columns(tokens: &[Token]) -> Option<Vec<Kind>> {
    let meant = [Kind::Commit, Kind::OwnTerm, Kind::Term, Kind::Log, Kind::Server];
    let meaning = |cell: &[Token]| meant.into_iter().find(|kind| has(cell, &[*kind]));
    let cells = tokens.split(|it| it.kind == Kind::Cell);
    let columns: Vec<Kind> = cells.map(|cell| meaning(cell).unwrap_or(Kind::Filler)).collect();
    let has_numbers = meant[..3].iter().any(|kind| columns.contains(kind));
    (has_numbers && columns.contains(&Kind::Log) && !has(tokens, &[Kind::Number]))
        .then_some(columns)
}

/// Reads up to the end of the tokens, or up to the name of the next server.
fn read(cursor: &mut Cursor) -> Result<(), FormatError> {
    let tokens = cursor.tokens;
    let is_drawn =
        |it: &Token| matches!(it.kind, Kind::Dash | Kind::Cell | Kind::Colon | Kind::Assign);
    if tokens.iter().all(is_drawn) {
        cursor.row.is_rule = tokens.len() > 2;
        cursor.at = tokens.len();
    } else if tokens[0].is("* - + •") && tokens.get(1).is_some_and(|it| !it.is_glued) {
        cursor.row.bullet = Some(if tokens[0].word == "*" { Bullet::Star } else { Bullet::Dash });
        cursor.at = 1;
    }
    while cursor.at < tokens.len() {
        if let Some(length) = entries::loose_command(cursor) {
            cursor.at += length;
        } else if names::begins_next_row(cursor)? {
            break;
        } else {
            cursor.at += step(cursor)?;
        }
    }
    Ok(())
}

/// Reads what begins at the cursor, and returns its length.
fn step(cursor: &mut Cursor) -> Result<usize, FormatError> {
    if let Some(length) = names::name(cursor)? {
        return Ok(length);
    }
    let rest = cursor.rest();
    match rest[0].kind {
        Kind::Number => return entries::number(cursor, 0),
        Kind::Word if entries::is_short_term(rest) => return entries::number(cursor, 1),
        Kind::Open => return entries::group(cursor),
        Kind::Term | Kind::OwnTerm => return words::term(cursor),
        Kind::Commit => return words::commit(cursor),
        Kind::Leader => return Ok(words::leader(cursor)),
        Kind::Comment => return Ok(words::comment(cursor)),
        // In `node A`, the letter is the name.
        Kind::Server if rest.get(1).is_some_and(Token::is_letter) => {}
        Kind::Server => cursor.row.heading = Some(Heading::NamesAndIndexes),
        Kind::Filler if is_title_of_names(cursor) => {
            cursor.row.heading = Some(Heading::NamesAndIndexes);
        }
        Kind::Index => cursor.row.heading = cursor.row.heading.or(Some(Heading::Indexes)),
        Kind::Follower => cursor.interrupt(),
        Kind::Down => {
            cursor.row.down = Some(typed(&rest[..1]));
            cursor.interrupt();
        }
        Kind::Remark => {
            cursor.skip_unused(1);
            cursor.interrupt();
        }
        Kind::Colon => cursor.colon(),
        Kind::Cell => cursor.end_cell(),
        Kind::Close => cursor.close(),
        Kind::Nothing => cursor.widen(Gap::Missing),
        Kind::Dash => dash(cursor)?,
        Kind::Sign if rest[0].word == "/" && !cursor.row.has_name() && !cursor.has_entries() => {}
        Kind::Word | Kind::Sign => return Err(cursor.unknown()),
        Kind::Log | Kind::Filler | Kind::Assign | Kind::Quote | Kind::Separator | Kind::Break => {}
    }
    Ok(1)
}

/// Whether the row begins as `name,1,2,3` does.
fn is_title_of_names(cursor: &Cursor) -> bool {
    let rest = cursor.rest();
    let is_first = cursor.previous_but(&[Kind::Cell, Kind::Quote]).is_none();
    let ends_cell = kind_at(rest, skip(rest, 1, &[Kind::Quote])) == Some(Kind::Cell);
    rest[0].word == "name" && is_first && ends_cell
}

/// A dash marks a missing entry, unless it leads from a name to its log, as in `S1 - 5 6`.
fn dash(cursor: &mut Cursor) -> Result<(), FormatError> {
    let rest = cursor.rest();
    let is_minus = kind_at(rest, 1) == Some(Kind::Number) && rest[1].is_glued;
    if is_minus && word_at(rest, 0) != "_" {
        return Err(cursor.error(ROW));
    }
    let begins_cell = cursor.previous().is_some_and(|it| it.is(": , ; | & \t │ [ ( ="));
    let is_blank = !rest[0].is_glued && rest[0].is("_ . ·");
    let is_arrow = kind_at(rest, 1) == Some(Kind::Separator);
    if (begins_cell || is_blank || cursor.has_entries()) && !is_arrow {
        cursor.widen(Gap::Missing);
    }
    Ok(())
}
