//! One row of logs as people type or paste them, such as `S1: 5 6 7 leader` or `(a) [1, 1, 4]`.

use super::error::{FormatError, Problem};
use crate::console::shortened;
use kvraft_engine::sentence::{Fact, Word, listed};

listed!(
    pub(super) const WORDS: &[&Word];

    const IN_LINE: &Word = &Word::new("in-line", "`{word}` in line {line}");
    pub(super) const ROW: &Word =
        &Word::new("log-row", "a row such as `S1: 5 6 7 leader term 8 commit 2`");
    pub(super) const TERMS: &Word =
        &Word::new("log-terms", "terms from 1 up to the server's own term");
    pub(super) const SERVER: &Word =
        &Word::new("log-server", "one log for each server, from S1 to S31");
    pub(super) const COMMIT: &Word = &Word::new("log-commit", "a commit index that the log has");
    pub(super) const INDEXES: &Word =
        &Word::new("log-indexes", "indexes without a gap, the first from 1 to 100000");
);

const SERVERS: &str = "s server n node p peer r replica 服务器 节点";
const FOLLOWERS: &str = "f follower 跟随者";
const LEADERS: &str = "* ★ l leader leads 领导者";
const TERM_WORDS: &str = "term currentterm 任期";
const COMMIT_WORDS: &str = "commit commitindex committed 提交 已提交 提交索引";
const INDEX_WORDS: &str = "index indexes indices idx first firstindex slot 索引 日志索引";
const FILLERS: &str = "log logs entries terms for in is of current 日志";
const SEPARATORS: &str = ",:=|&\\()[]{}<>\"'`、。【】\u{feff}\u{200b}";
/// An empty cell, or a line of a table.
const BLANKS: &str = "-_+.–—";

#[derive(Default)]
pub(super) struct Row<'a> {
    line: u64,
    text: &'a str,
    /// The number in a name such as `S2`.
    pub server: Option<u64>,
    /// Whether it has a name without such a number, as `(a)` or `follower 1` are.
    pub has_other_name: bool,
    /// The letter of a name such as `(a)`.
    pub letter: Option<u8>,
    pub heading: Option<Heading>,
    pub is_leader: bool,
    /// Whether the word for the leader comes before any name or number, as in `leader 2`.
    pub begins_with_leader: bool,
    pub term: Option<u64>,
    pub commit: Option<u64>,
    /// The terms of the entries, or the indexes.
    pub numbers: Vec<u64>,
}

/// A row of indexes.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Heading {
    Indexes,
    /// As in `server | 1 | 2`: the first column has the names.
    NamesAndIndexes,
}

/// What the next number of a row is.
#[derive(Clone, Copy, PartialEq)]
enum Next {
    Entry,
    Server,
    PartOfName,
    Term,
    Commit,
}

/// The text in lower case, with ASCII in place of full-width characters. Markdown's `**` becomes a
/// space, because a single `*` marks a leader.
fn plain(text: &str) -> String {
    let narrow = |it: char| match u8::try_from(u32::from(it).wrapping_sub(0xFEE0)) {
        Ok(ascii @ b'!'..=b'~') => char::from(ascii),
        _ => it,
    };
    text.replace("**", " ").chars().map(|it| narrow(it).to_ascii_lowercase()).collect()
}

/// The number or the word with which a text begins, or else its first character.
fn token(text: &str) -> &str {
    let kind =
        |it: char| (it.is_ascii_digit(), it.is_ascii_alphabetic(), ('一'..='鿿').contains(&it));
    let first = text.chars().next().map(kind).filter(|it| *it != (false, false, false));
    let end = text.char_indices().skip(1).find(|(_, it)| Some(kind(*it)) != first);
    &text[..end.map_or(text.len(), |(at, _)| at)]
}

fn has_digit(text: &str) -> bool {
    text.bytes().any(|it| it.is_ascii_digit())
}

/// Whether the first number of a row is its name, by what follows it: `1: 5 6` or `1) 5 6`.
fn ends_name(rest: &str) -> bool {
    rest.starts_with(':') || (rest.starts_with(')') && has_digit(rest) && !rest.contains('('))
}

fn is_number_next(rest: &str) -> bool {
    rest.bytes().find(|it| !b" ,".contains(it)).is_some_and(|it| it.is_ascii_digit())
}

impl<'a> Row<'a> {
    pub fn read(text: &'a str, line: u64) -> Result<Self, FormatError> {
        let (mut row, lower) = (Self { line, text, ..Self::default() }, plain(text));
        // No entry may follow an empty cell or a closed list, because its index would be a guess.
        let (mut rest, mut next, mut has_ended) = (lower.as_str(), Next::Entry, false);
        let (mut previous, mut opened_at) = ("", 0);
        while !rest.is_empty() {
            let word = token(rest);
            rest = &rest[word.len()..];
            if word == " " {
                continue;
            }
            let before = std::mem::replace(&mut previous, word);
            let is = |words: &str| words.split(' ').any(|it| it == word);
            let is_sign = |signs: &str| signs.chars().any(|it| word.starts_with(it));
            let is_first = row.numbers.is_empty() && row.server.is_none();
            if let Ok(number) = word.parse::<u32>().map(u64::from) {
                match std::mem::replace(&mut next, Next::Entry) {
                    Next::Server if row.server.is_none() => row.server = Some(number),
                    Next::PartOfName => row.letter = None,
                    // `term: 1 1 2` may mean the terms of the entries.
                    Next::Term if before == ":" && is_number_next(rest) => {
                        return Err(row.error(ROW));
                    }
                    Next::Term => row.term = Some(number),
                    Next::Commit => row.commit = Some(number),
                    Next::Entry if is_first && ends_name(rest) => row.server = Some(number),
                    Next::Entry if !has_ended && !rest.starts_with(':') => row.numbers.push(number),
                    Next::Entry | Next::Server => return Err(row.error(ROW)),
                }
            } else if is_sign(BLANKS) {
                let is_minus = has_digit(token(rest)) && next == Next::Entry;
                let is_cell = row.has_name() && matches!(before, ":" | "|" | "\t");
                has_ended |= is_minus || is_cell || !row.numbers.is_empty();
            } else if is_sign(SEPARATORS) || word.trim().is_empty() || is(FILLERS) {
                match word {
                    "(" | "[" | "<" | "{" => opened_at = row.numbers.len(),
                    ")" | "]" | ">" | "}" => has_ended |= row.numbers.len() > opened_at + 1,
                    "|" | "\t" => {
                        has_ended |= before == word && row.has_name() && !lower.contains(':');
                    }
                    _ => {}
                }
                // Only a space may be between a name and its number.
                if next == Next::Server && !row.has_name() {
                    row.heading = Some(Heading::NamesAndIndexes);
                }
                if matches!(next, Next::Server | Next::PartOfName) {
                    next = Next::Entry;
                }
            } else if is(INDEX_WORDS) {
                row.heading = row.heading.or((next != Next::Commit).then_some(Heading::Indexes));
            } else if matches!(next, Next::Term | Next::Commit) {
                return Err(row.error(ROW));
            } else if is(SERVERS) {
                next = Next::Server;
            } else if is(LEADERS) {
                row.is_leader = true;
                row.begins_with_leader |= is_first && !row.has_name();
                has_ended |= !row.numbers.is_empty();
            } else if is(TERM_WORDS) {
                next = Next::Term;
            } else if is(COMMIT_WORDS) {
                next = Next::Commit;
            } else if is(FOLLOWERS) || (is_first && matches!(word.as_bytes(), [b'a'..=b'z'])) {
                next = row.take_name(word, rest)?;
            } else {
                return Err(Row { text: word, ..row }.error(ROW));
            }
        }
        if matches!(next, Next::Term | Next::Commit) { Err(row.error(ROW)) } else { Ok(row) }
    }

    /// Takes a letter, or a word for a follower.
    fn take_name(&mut self, word: &str, rest: &str) -> Result<Next, FormatError> {
        let is_first = !self.has_name() && self.numbers.is_empty();
        self.has_other_name = true;
        self.letter = word.bytes().next().filter(|_| word.len() == 1).or(self.letter);
        if has_digit(token(rest)) || rest.contains(':') {
            Ok(Next::PartOfName)
        } else if is_first && self.letter.is_none() && is_number_next(rest) {
            // In `follower 2 1 1`, the 2 may be its name or an entry.
            Err(self.error(ROW))
        } else {
            Ok(Next::Entry)
        }
    }

    pub fn has_name(&self) -> bool {
        self.server.is_some() || self.has_other_name
    }

    pub fn highest_term(&self) -> u64 {
        self.numbers.iter().copied().max().unwrap_or(0)
    }

    pub fn error(&self, expected: &'static Word) -> FormatError {
        let facts = vec![
            ("expected", expected.into()),
            ("found", IN_LINE.into()),
            ("word", Fact::Name(shortened(self.text.trim()))),
            ("line", Fact::Number(self.line.max(1))),
        ];
        FormatError::new("logs", Problem::Expected(facts))
    }
}
