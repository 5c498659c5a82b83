//! Where rows end: at line breaks, semicolons and LaTeX's `\\`, and between the lists of a list.

use super::token::{Token, has, inside, kind_at, outermost, skip, word_at};
use super::vocabulary::Kind;

/// The tokens of each row, with its line. In a text of one line, the rows count as lines.
pub(super) fn split<'t, 'a>(tokens: &'t [Token<'a>]) -> Vec<(&'t [Token<'a>], u64)> {
    let tokens = trimmed(tokens);
    let has_lines = tokens.last().is_some_and(|it| it.line > 1);
    let list = list_of_logs(tokens);
    let tokens = list.unwrap_or(tokens);
    let mut rows = Vec::new();
    // The position behind the outermost bracket that is open.
    let mut closed = 0;
    let mut start = 0;
    for at in 0..=tokens.len() {
        let is_inside = at < closed;
        let is_break = tokens.get(at).is_none_or(|it| it.kind == Kind::Break);
        let ends_row = is_break && !(is_inside && continues(tokens, at));
        if ends_row || (list.is_some() && !is_inside && begins_item(tokens, at)) {
            let row = &tokens[start..at];
            let line =
                row.first().filter(|_| has_lines).map_or(rows.len() as u64 + 1, |it| it.line);
            rows.push((row, line));
            start = at + usize::from(is_break || tokens[at].word == ",");
        }
        closed = closed.max(at + tokens.get(at).map_or(0, |it| it.span));
    }
    rows
}

/// Without empty lines and code fences at both ends.
fn trimmed<'t, 'a>(tokens: &'t [Token<'a>]) -> &'t [Token<'a>] {
    let is_text = |it: &Token| !it.is("\n \r `");
    let start = tokens.iter().position(is_text).unwrap_or(0);
    let end = tokens.iter().rposition(is_text).map_or(0, |at| at + 1);
    &tokens[start..end]
}

/// The inside of a bracket around several logs, as in `[[1, 1], [1]]` or `{"S1": [1]}`.
fn list_of_logs<'t, 'a>(tokens: &'t [Token<'a>]) -> Option<&'t [Token<'a>]> {
    let inner = inside(tokens).filter(|inner| inner.len() + 2 == tokens.len())?;
    let has_list = inner.iter().any(|it| it.word == "[");
    let has_names = outermost(inner).iter().any(|&at| inner[at].kind == Kind::Colon);
    let is_struct = word_at(inner, 0) == "{" && !has(inner, &[Kind::Log]);
    ((has_list || has_names) && !is_struct).then_some(inner)
}

/// Whether the next log of a list begins here.
fn begins_item(tokens: &[Token], at: usize) -> bool {
    let follows_group = at > 0 && tokens[at - 1].kind == Kind::Close;
    let next = skip(tokens, at + 1, &[Kind::Break]);
    let is_member =
        word_at(tokens, next) == "\"" && kind_at(tokens, next + 1) != Some(Kind::Number);
    match word_at(tokens, at) {
        "," => is_member || (follows_group && kind_at(tokens, next) == Some(Kind::Open)),
        "[" => follows_group && tokens[0].word == "[",
        _ => false,
    }
}

/// Whether a list goes on behind this line break, as it does in indented JSON.
fn continues(tokens: &[Token], at: usize) -> bool {
    let is_text = |it: &&Token| !it.is("\n \r \t");
    let before = tokens[..at].iter().rev().take(64).find(is_text);
    let behind = tokens.iter().skip(at).take(64).find(is_text);
    let is_open = before.is_some_and(|it| it.is(", [ {"));
    let is_closed = behind.is_some_and(|it| it.is("] } {"));
    tokens.get(at).is_some_and(|it| it.is("\n \r")) && (is_open || is_closed)
}
