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

const SERVERS: &str = "s server n node 服务器 节点";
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
    pub is_indexes: bool,
    pub is_leader: bool,
    pub term: Option<u64>,
    pub commit: Option<u64>,
    /// The terms of the entries, or the indexes.
    pub numbers: Vec<u64>,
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

/// The text in lower case, with ASCII in place of full-width characters.
fn plain(text: &str) -> String {
    let narrow = |it: char| match u8::try_from(u32::from(it).wrapping_sub(0xFEE0)) {
        Ok(ascii @ b'!'..=b'~') => char::from(ascii),
        _ => it,
    };
    text.chars().map(|it| narrow(it).to_ascii_lowercase()).collect()
}

/// The number or the word with which a text begins, or else its first character.
fn token(text: &str) -> &str {
    let kind =
        |it: char| (it.is_ascii_digit(), it.is_ascii_alphabetic(), ('一'..='鿿').contains(&it));
    let first = text.chars().next().map(kind).filter(|it| *it != (false, false, false));
    let end = text.char_indices().skip(1).find(|(_, it)| Some(kind(*it)) != first);
    &text[..end.map_or(text.len(), |(at, _)| at)]
}

impl<'a> Row<'a> {
    pub fn read(text: &'a str, line: u64) -> Result<Self, FormatError> {
        let (mut row, lower) = (Self { line, text, ..Self::default() }, plain(text));
        let (mut rest, mut next, mut has_gap) = (lower.as_str(), Next::Entry, false);
        while !rest.is_empty() {
            let word = token(rest);
            rest = &rest[word.len()..];
            let is = |words: &str| words.split(' ').any(|it| it == word);
            let is_sign = |signs: &str| signs.chars().any(|it| word.starts_with(it));
            let is_first = row.numbers.is_empty() && row.server.is_none();
            if let Ok(number) = word.parse::<u32>().map(u64::from) {
                match std::mem::replace(&mut next, Next::Entry) {
                    Next::Server if row.server.is_none() => row.server = Some(number),
                    Next::PartOfName => {}
                    Next::Term => row.term = Some(number),
                    Next::Commit => row.commit = Some(number),
                    Next::Entry if is_first && rest.starts_with(':') => row.server = Some(number),
                    Next::Entry if !has_gap => row.numbers.push(number),
                    Next::Entry | Next::Server => return Err(row.error(ROW)),
                }
            } else if is_sign(BLANKS) {
                let is_minus =
                    rest.starts_with(|it: char| it.is_ascii_digit()) && next == Next::Entry;
                has_gap |= is_minus || !row.numbers.is_empty();
            } else if is_sign(SEPARATORS) || word.trim().is_empty() || is(FILLERS) {
                // Only a space may be between a name and its number: `server | 1 | 2` heads a table.
                if word != " " && matches!(next, Next::Server | Next::PartOfName) {
                    next = Next::Entry;
                }
            } else if is(INDEX_WORDS) {
                row.is_indexes |= next != Next::Commit;
            } else if matches!(next, Next::Term | Next::Commit) {
                return Err(row.error(ROW));
            } else if is(SERVERS) {
                next = Next::Server;
            } else if is(LEADERS) {
                row.is_leader = true;
            } else if is(TERM_WORDS) {
                next = Next::Term;
            } else if is(COMMIT_WORDS) {
                next = Next::Commit;
            } else if is(FOLLOWERS) || (is_first && matches!(word.as_bytes(), [b'a'..=b'z'])) {
                row.has_other_name = true;
                if rest.starts_with(|it: char| it.is_ascii_digit()) || rest.contains(':') {
                    next = Next::PartOfName;
                }
            } else {
                return Err(Row { text: word, ..row }.error(ROW));
            }
        }
        if matches!(next, Next::Term | Next::Commit) { Err(row.error(ROW)) } else { Ok(row) }
    }

    pub fn has_name(&self) -> bool {
        self.server.is_some() || self.has_other_name || self.is_leader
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
