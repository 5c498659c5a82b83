//! The label of a bar: `Wx1`, `W(x,1)`, `R(x)=2`, `Rx?`, `Get(x)->1`, `Append(x,a)`, `x.write(1)`,
//! `Put(x,a,2)->ErrMaybe`.

use super::reply;
use super::word::{EMPTY, is_among, value};
use crate::check::linearizability::Outcome;
use crate::history::error::Wrong;
use crate::history::reply::fit;
use kvraft_engine::kv::{Answer, Command, Text};

pub(super) const OPERATION: &str = "an operation such as `Wx1`, `Rx1`, `Rx?`, `Put(x,1)`, `Get(x)->1` or `Append(x,a)` in each bar";

/// The key of a history whose labels name none, as in `write(1)`.
const ONLY_KEY: &str = "x";

#[derive(Clone, Debug)]
pub(super) struct Operation {
    pub command: Command,
    /// What the client has learned if the call has returned.
    pub outcome: Outcome,
    pub has_key: bool,
    /// Whether the label has the reply.
    pub has_reply: bool,
}

#[derive(Clone, Copy, PartialEq)]
enum Verb {
    Put,
    Get,
    Append,
    Cas,
    Delete,
}

const VERBS: [(Verb, &str); 5] = [
    (Verb::Put, "w write put set 写 写入"),
    (Verb::Get, "r read get 读 读取"),
    (Verb::Append, "a append 追加"),
    (Verb::Cas, "cas"),
    (Verb::Delete, "delete del"),
];
const DONE: &str = "ok true";
const REFUSED: &str = "fail failed false";
/// The signs before a reply.
const ARROWS: [&str; 5] = ["-->", "->", "=>", "→", " returns "];

/// The outcome is unknown if the label has no reply and the operation can have several.
pub(super) fn operation(label: &str) -> Result<Operation, Wrong> {
    let narrow = |it: char| match it {
        '！'..='～' => char::from_u32(u32::from(it) - 0xFEE0).unwrap_or(it),
        '“' | '”' => '"',
        '‘' | '’' => '\'',
        _ => it,
    };
    let label: String = label.chars().map(narrow).collect();
    let call =
        |text: &str| read(text).or_else(|| letter_appended(text)).or_else(|| conditional(text));
    let whole = call(&label);
    let apart = divided(&label).and_then(|(text, reply, has_arrow)| {
        Some((call(text).filter(|it| !it.has_reply)?, reply, has_arrow))
    });
    // `W(x)->1` and `W(x)=fail` write to x, but `Wx1->ErrMaybe` is no write to the key x1.
    let writes_error = |it: &Operation, reply: &str, has_arrow| {
        !it.has_reply && reply::is_status(reply) && (has_arrow || reply.starts_with("Err"))
    };
    match (whole, apart) {
        // Go prints an empty text as nothing: `(,0)`.
        (_, Some((call, reply, _))) if let Some(rest) = reply.strip_prefix("(,") => {
            call.with_reply(&format!("(\"\",{rest}"))
        }
        (Some(whole), Some((call, reply, has_arrow))) if writes_error(&whole, reply, has_arrow) => {
            call.with_reply(reply)
        }
        (Some(whole), _) => Ok(whole),
        (None, Some((call, reply, _))) => call.with_reply(reply),
        (None, None) => Err(Wrong::expected(OPERATION)),
    }
}

impl Operation {
    /// The same call with this reply.
    pub fn with_reply(&self, reply: &str) -> Result<Self, Wrong> {
        let outcome = reply::read(&self.command, reply);
        let fitting = outcome.and_then(|outcome| fit(self.command.clone(), outcome).ok());
        let (command, outcome) = fitting.ok_or_else(|| Wrong::Reply(reply.to_owned()))?;
        Ok(Self { command, outcome, has_key: self.has_key, has_reply: true })
    }

    /// Whether it is a write that may be refused, and its label does not say whether it was.
    pub fn lacks_reply(&self) -> bool {
        self.outcome == Outcome::Unknown && !matches!(self.command, Command::Get { .. })
    }
}

/// The call, the reply, and whether an arrow is between them. Without an arrow, the reply follows the
/// brackets, or it is the last word and says how the call has ended.
fn divided(label: &str) -> Option<(&str, &str, bool)> {
    let is_unquoted =
        |at: usize| ['"', '\''].iter().all(|it| label[..at].matches(*it).count() % 2 == 0);
    let first = |sign: &'static str| label.match_indices(sign).find(|(at, _)| is_unquoted(*at));
    let is_sign = |it: char| it.is_whitespace() || ":=".contains(it);
    if let Some((at, arrow)) = ARROWS.into_iter().filter_map(first).min() {
        return Some((label[..at].trim_end(), label[at + arrow.len()..].trim(), true));
    }
    let (call, reply) = match first(")") {
        Some((at, _)) => label.split_at(at + 1),
        None => label.rsplit_once(is_sign).filter(|(_, last)| reply::is_status(last))?,
    };
    let reply = reply.trim_start_matches(is_sign);
    (!reply.is_empty()).then_some((call.trim_end_matches(is_sign), reply, false))
}

/// A write that may be refused, without its reply: `Put(x,a,2)`, `CAS(x,0,1)`, `Delete(x)`.
fn conditional(label: &str) -> Option<Operation> {
    let (verb, key, rest) = beginning(label)?;
    let mut words = words(rest.trim_start().strip_prefix('(')?.strip_suffix(')')?)?;
    let is_keyless = key.is_some() || words.is_empty() || verb == Verb::Cas && words.len() == 2;
    let key = if is_keyless { key } else { Some(words.remove(0)) };
    let (has_key, key) = (key.is_some(), value(key.unwrap_or(ONLY_KEY))?);
    let command = match (verb, &words[..]) {
        (Verb::Put, [new, version @ ..]) => {
            Command::PutAt { key, value: value(new)?, version: reply::version(version)? }
        }
        (Verb::Cas, [old, new]) => Command::Cas { key, expected: value(old)?, new: value(new)? },
        (Verb::Delete, []) => Command::Delete { key },
        _ => return None,
    };
    Some(Operation { command, outcome: Outcome::Unknown, has_key, has_reply: false })
}

/// Exams write `Ax` for appending x to the only key.
fn letter_appended(label: &str) -> Option<Operation> {
    let letter = label.strip_prefix('A').filter(|it| matches!(it.as_bytes(), [b'a'..=b'z']))?;
    read(&format!("A({letter})"))
}

/// What `Ryx` and `R(yx)` mean beside writes without a key: the read has returned yx.
pub(super) fn letters_read(label: &str) -> Option<Operation> {
    let rest = label.strip_prefix('R')?;
    let letters = rest.strip_prefix('(').and_then(|it| it.strip_suffix(')')).unwrap_or(rest);
    let are_letters = !letters.is_empty() && letters.bytes().all(|it| it.is_ascii_lowercase());
    read(&format!("R()={letters}")).filter(|_| are_letters)
}

/// The keys and values of a line such as `initially x = 5, y = 0`.
pub(super) fn first_values(text: &str) -> Option<Vec<(Text, Text)>> {
    let mut words = words(text).filter(|_| text.contains('='))?;
    words.retain(|it| !is_among(it, "initially initial init and 初始 初始值"));
    let pair = |pair: &[&str]| Some((value(pair[0])?, value(pair.get(1)?.trim_end_matches('.'))?));
    let has_signs = text.matches('=').count() * 2 == words.len();
    words.chunks(2).map(pair).collect::<Option<_>>().filter(|_| has_signs)
}

fn read(label: &str) -> Option<Operation> {
    let (verb, key, rest) = beginning(label)?;
    let mut words = words(rest)?;
    // Behind the arguments of a write, `ok` is its reply.
    let is_done = verb != Verb::Get
        && !rest.ends_with(')')
        && words.pop_if(|it| is_among(it, DONE) && rest.len() > it.len() + 1).is_some();
    let is_key = |word: &str| word.starts_with(char::is_alphabetic) && !is_among(word, EMPTY);
    let has_key = match (verb, &words[..]) {
        _ if key.is_some() || rest.starts_with("()") => false,
        (Verb::Get, [only]) => is_key(only) && !rest.trim_start().starts_with([':', '=', '-', '→']),
        (Verb::Cas, _) => words.len() > 2,
        _ => words.len() > 1,
    };
    let key = if has_key { Some(words.remove(0)) } else { key };
    let has_key = key.is_some();
    let key = value(key.unwrap_or(ONLY_KEY))?;
    let done = Outcome::Answered(Answer::Ok);
    let (command, reply) = match (verb, &words[..]) {
        (Verb::Get, []) => (Command::get(key), None),
        (Verb::Get, [asked]) if asked.chars().all(|it| "?_".contains(it)) => {
            (Command::get(key), None)
        }
        (Verb::Get, [seen]) if is_among(seen, EMPTY) => {
            (Command::get(key), Some(Outcome::Answered(Answer::NoKey)))
        }
        (Verb::Get, [seen]) => {
            (Command::get(key), Some(Outcome::Answered(Answer::Value(value(seen)?))))
        }
        (Verb::Put, [new]) => (Command::Put { key, value: value(new)? }, None),
        (Verb::Append, [new]) => (Command::Append { key, value: value(new)? }, None),
        (Verb::Cas, [old, new, reply @ ..]) => {
            let is_refused = matches!(reply, [word] if is_among(word, REFUSED));
            if is_refused == is_done || reply.len() > usize::from(is_refused) {
                return None;
            }
            let command = Command::Cas { key, expected: value(old)?, new: value(new)? };
            (command, is_refused.then_some(Outcome::Refused))
        }
        _ => return None,
    };
    let has_reply = reply.is_some() || is_done;
    let usual = if verb == Verb::Get { Outcome::Unknown } else { done };
    Some(Operation { command, outcome: reply.unwrap_or(usual), has_key, has_reply })
}

/// The verb, the key if it is attached to the verb, and the rest of a label.
fn beginning(label: &str) -> Option<(Verb, Option<&str>, &str)> {
    let named = |name: &str| Some(VERBS.iter().find(|(_, names)| is_among(name, names))?.0);
    let is_latin = label.starts_with(|it: char| it.is_ascii());
    let end = label.find(|it: char| !it.is_alphabetic() || it.is_ascii() != is_latin);
    let (name, rest) = label.split_at(end.unwrap_or(label.len()));
    if let Some((method, _)) = rest.strip_prefix('.').and_then(|it| it.split_once('(')) {
        return Some((named(method)?, Some(name), &rest[1 + method.len()..]));
    } else if let Some(verb) = named(name) {
        // In `W1(x)`, the number may be the client.
        let is_numbered = rest.starts_with(|it: char| it.is_ascii_digit()) && rest.contains('(');
        return (!is_numbered).then_some((verb, None, rest));
    }
    let (letter, rest) = label.split_at_checked(1)?;
    // A key of several characters needs a sign and a value behind it. In `Wx1->ok`, the key is x.
    let sign = rest.find([':', '=', '(', '←', '→']).or_else(|| rest.find("->"));
    let end = sign.filter(|&at| has_value(&rest[at..]) && !rest.contains(" ("));
    let (key, rest) =
        rest.split_at_checked(end.map_or(1, |at| rest[..at].trim_end_matches(['-', ' ']).len()))?;
    // `Wait` is no write of `it`.
    let is_word = rest.starts_with(char::is_alphabetic) && !is_among(key, "x y z");
    let is_key = key.starts_with(|it: char| it.is_ascii_alphabetic());
    (is_key && (!is_word || is_among(rest, EMPTY))).then_some((named(letter)?, Some(key), rest))
}

fn has_value(text: &str) -> bool {
    words(text).is_some_and(|words| words.iter().any(|it| !is_among(it, DONE)))
}

/// The arguments and the reply, without the signs between them. A text keeps its quotes.
fn words(text: &str) -> Option<Vec<&str>> {
    let is_sign = |it: char| it.is_whitespace() || "(),:=>←→".contains(it);
    let mut words = Vec::new();
    let mut rest = text.trim_start_matches(is_sign);
    while let Some(first) = rest.chars().next() {
        let arrow = ["->", "-->", "<-"].iter().find(|it| rest.starts_with(**it));
        let length = match (arrow, first) {
            (Some(arrow), _) => arrow.len(),
            (None, '"' | '\'') => rest[1..].find(first)? + 2,
            (None, '-') => rest.find(is_sign).unwrap_or(rest.len()),
            (None, _) => {
                rest.find(|it| is_sign(it) || it == '-' || it == '<').unwrap_or(rest.len()).max(1)
            }
        };
        let (word, behind) = rest.split_at_checked(length)?;
        // In `Wx-1`, the dash may be a minus or a part of the bar.
        if arrow.is_none() && first == '-' && !text[..text.len() - rest.len()].ends_with(is_sign) {
            return None;
        } else if arrow.is_none() && word != "returns" {
            words.push(word);
        }
        rest = behind.trim_start_matches(is_sign);
    }
    Some(words)
}
