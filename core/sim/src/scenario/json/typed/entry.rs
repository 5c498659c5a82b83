//! One entry, and the forms that have all its parts in one bracket.

use super::command;
use super::token::{Token, has, kind_at, outermost, skip, typed, word_at};
use super::vocabulary::Kind;
use std::ops::Range;

/// The names of the field that has an entry's command.
const COMMANDS: &str = "command cmd op operation data value val key 命令 指令";

#[derive(Default)]
pub(in crate::scenario::json) struct Entry {
    pub term: u64,
    pub command: Option<String>,
    pub(super) form: Form,
    /// The index, if the entry names it.
    pub(super) index: Option<u64>,
    /// The 2 of `3.2`.
    pub(super) number: Option<u64>,
    /// The fields of Go's `{1 101}`, until it is known which is the term.
    pub(super) fields: Vec<String>,
    pub(super) gap: Gap,
    /// The number of cells before it in its row.
    pub(super) cell: usize,
    pub(super) columns: Range<usize>,
    /// The first column of the white space before it.
    pub(super) space: usize,
}

#[derive(Clone, Copy, Default, PartialEq)]
pub(super) enum Form {
    /// `3`, `t3`, `3.1`, `3(x=1)`.
    #[default]
    Plain,
    /// `term 3`, which may also be the term of the server.
    Worded,
    /// `{Term:3 Index:1}`, `{3 101}`.
    Struct,
}

/// What is between an entry and the one before it.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Gap {
    #[default]
    Space,
    /// The end of a cell.
    Cell,
    /// Two tabs or `||`, which may be how the text separates all its entries.
    Doubled,
    /// An empty cell.
    Empty,
    /// A sign for a missing entry, such as `-` or `[ ]`.
    Missing,
}

impl Entry {
    pub(super) fn of_term(term: u64) -> Self {
        Self { term, ..Self::default() }
    }

    /// Whether it is a plain number, which may also be a name or an index.
    pub(super) fn is_number(&self) -> bool {
        self.form == Form::Plain
            && self.command.is_none()
            && self.index.is_none()
            && self.number.unwrap_or(0) == 0
    }

    /// Reads the inside of `{Term:1 Index:2 Command:101}` or `(term 1, x=3)`. All that is neither the
    /// term nor the index is the command.
    pub(super) fn with_names(tokens: &[Token]) -> Option<Self> {
        let mut entry = Self { form: Form::Struct, ..Self::default() };
        let mut term = None;
        let mut others = Vec::new();
        let mut start = 0;
        for at in outermost(tokens) {
            let place = if tokens[at].kind == Kind::Term {
                &mut term
            } else if tokens[at].kind == Kind::Index {
                &mut entry.index
            } else {
                continue;
            };
            let value = value_position(tokens, at);
            if place.replace(tokens.get(value)?.number()?).is_some() {
                return None;
            }
            let is_quoted = at > start && kind_at(tokens, at + 1) == Some(Kind::Quote);
            others.push(without_commas(&tokens[start..at - usize::from(is_quoted)]));
            start = value + 1;
        }
        entry.term = term?;
        others.push(without_commas(&tokens[start..]));
        others.retain(|part| !part.is_empty());
        let is_command =
            |part: &&[Token]| named_command(part).is_some() || command::is_certain(part);
        let is_unknown = |part: &&[Token]| command::is_free_text(part) && !has(part, &[Kind::Log]);
        let is_entry = entry.index.is_some() || others.iter().any(is_command);
        if !is_entry || !others.iter().all(|part| is_command(part) || is_unknown(part)) {
            return None;
        }
        let texts: Vec<String> = others.into_iter().filter_map(command_of).collect();
        entry.command = (!texts.is_empty()).then(|| texts.join(" "));
        Some(entry)
    }

    /// Reads the inside of `(1, "put x")` or `(x=3, 1)`.
    pub(super) fn of_pair(tokens: &[Token]) -> Option<Self> {
        let (term, command) = match tokens {
            [term, comma, rest @ ..] if term.kind == Kind::Number && comma.word == "," => {
                (term, rest)
            }
            [rest @ .., comma, term] if comma.word == "," && rest.len() > 1 => (term, rest),
            _ => return None,
        };
        let first = command.get(skip(command, 0, &[Kind::Quote]))?;
        let is_word = first.kind == Kind::Word && first.word != "t";
        let is_one = outermost(command).iter().all(|&at| command[at].word != ",");
        let entry = Self { command: command::text(command), ..Self::of_term(term.number()?) };
        ((is_word || command::is_certain(command)) && is_one).then_some(entry)
    }

    /// Reads the inside of `<1, 2, inc>`. Which of the numbers is the term shows only in all entries.
    pub(super) fn of_triple(tokens: &[Token]) -> Option<Self> {
        let [one, comma, other, second_comma, rest @ ..] = tokens else { return None };
        let is_word = kind_at(rest, skip(rest, 0, &[Kind::Quote])) == Some(Kind::Word);
        let is_one = outermost(rest).iter().all(|&at| rest[at].word != ",");
        let is_command = (is_word || command::is_certain(rest)) && is_one;
        let fields =
            vec![one.number()?.to_string(), other.number()?.to_string(), command::text(rest)?];
        (comma.word == "," && second_comma.word == "," && is_command).then(|| Self {
            form: Form::Struct,
            fields,
            ..Self::default()
        })
    }

    /// Reads the inside of Go's `{1 101}`.
    pub(super) fn without_names(tokens: &[Token]) -> Option<Self> {
        let mut starts = outermost(tokens);
        if starts.iter().any(|&at| tokens[at].is(", : term log")) {
            return None;
        }
        starts.retain(|&at| at == 0 || !tokens[at].is_glued);
        starts.push(tokens.len());
        let field = |ends: &[usize]| typed(&tokens[ends[0]..ends[1]]).to_owned();
        let fields: Vec<String> = starts.windows(2).map(field).collect();
        (fields.len() > 1).then(|| Self { form: Form::Struct, fields, ..Self::default() })
    }
}

/// Where the value of the field begins whose name is at this position.
fn value_position(tokens: &[Token], name: usize) -> usize {
    let sign = name + 1 + usize::from(tokens.get(name + 1).is_some_and(is_closing_quote));
    sign + usize::from(matches!(kind_at(tokens, sign), Some(Kind::Colon | Kind::Assign)))
}

fn is_closing_quote(token: &Token) -> bool {
    token.kind == Kind::Quote && token.is_glued
}

fn without_commas<'t, 'a>(tokens: &'t [Token<'a>]) -> &'t [Token<'a>] {
    let is_text = |it: &Token| !matches!(it.kind, Kind::Cell | Kind::Break | Kind::Colon);
    let start = tokens.iter().position(is_text).unwrap_or(0);
    let end = tokens.iter().rposition(is_text).map_or(0, |at| at + 1);
    &tokens[start..end]
}

/// What follows the name in `Command:101` or `"key": "x"`.
fn named_command<'t, 'a>(tokens: &'t [Token<'a>]) -> Option<&'t [Token<'a>]> {
    let name = skip(tokens, 0, &[Kind::Quote]);
    let has_number = tokens.get(name + 1).is_some_and(|it| it.kind == Kind::Number && it.is_glued);
    let is_named = tokens.get(name)?.is(COMMANDS) && !has_number;
    is_named.then(|| &tokens[value_position(tokens, name)..])
}

/// The command in some fields. `"key": "x", "value": "1"` is `x=1`.
fn command_of(tokens: &[Token]) -> Option<String> {
    let rest = named_command(tokens).unwrap_or(tokens);
    if word_at(tokens, skip(tokens, 0, &[Kind::Quote])) != "key" {
        return command::text(rest);
    }
    let (key, rest) = rest.split_at(command::word_length(rest));
    match named_command(without_commas(rest)) {
        Some(value) => {
            Some([command::text(key)?, command::text(value).unwrap_or_default()].join("="))
        }
        None => command::text(tokens),
    }
}
