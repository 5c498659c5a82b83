//! What one row says, such as `S1: 5 6 7 leader` or `(a) [1, 1, 4]`.

use super::entry::Entry;
use super::refusal::{ONCE, refusal};
use crate::scenario::json::error::FormatError;
use kvraft_engine::sentence::Word;

#[derive(Default)]
#[expect(clippy::struct_excessive_bools, reason = "each is a separate fact about the row")]
pub(in crate::scenario::json) struct Row<'a> {
    /// The entries. In a heading, their terms are indexes.
    pub entries: Vec<Entry>,
    pub is_leader: bool,
    /// The word that marks its server as down.
    pub down: Option<&'a str>,
    pub term: Option<u64>,
    pub commit: Option<u64>,
    /// How it was named, if that is not its name in the simulator.
    pub name: Option<String>,
    /// 0 for a server without a row.
    pub(super) line: u64,
    /// Its words that change no answer.
    pub(super) unused: Vec<&'a str>,
    pub(super) text: &'a str,
    /// The number in a name such as `S2`.
    pub(super) server: Option<u64>,
    /// Whether it has a name without such a number, as `(a)` or `follower 1` are.
    pub(super) has_other_name: bool,
    /// The letter of a name such as `(a)`, with the number of one such as `F1`.
    pub(super) letter: Option<(u8, Option<u64>)>,
    pub(super) heading: Option<Heading>,
    /// Whether the word for the leader comes before any name or number, as in `leader 2`.
    pub(super) begins_with_leader: bool,
    pub(super) bullet: Option<Bullet>,
    /// How the word `term` is written, if the row begins with an entry that may be the server's term.
    pub(super) doubt: Option<Doubt>,
    /// Whether a sign sets the first number apart from the others, as in `1 | 5 6` or `1 [5 6]`.
    pub(super) is_first_apart: bool,
    /// Whether it has brackets without an entry, as an empty log is printed.
    pub(super) has_empty_list: bool,
    /// Whether the row is a line of a table, such as `|---|---|`.
    pub(super) is_rule: bool,
}

/// A row of indexes.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Heading {
    Indexes,
    /// As in `server | 1 | 2`: the first column has the names.
    NamesAndIndexes,
}

/// A sign and a space at the beginning of a row.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Bullet {
    /// An item of a list, or the mark of a leader.
    Star,
    /// An item of a list, or a missing entry.
    Dash,
}

#[derive(Clone, Copy, PartialEq)]
pub(super) enum Doubt {
    /// `term 1`.
    Plain,
    /// `{Term:1}` or `[term 1]`.
    Boxed,
    /// `term 1 1 2`, where the word may be the title of all numbers.
    Title,
    /// `term: 1 1 2` or `term [1, 1, 2]`, where the word is that title.
    List,
}

impl Row<'_> {
    pub(super) fn has_name(&self) -> bool {
        self.server.is_some() || self.has_other_name
    }

    pub(super) fn is_omitted(&self) -> bool {
        self.line == 0
    }

    /// Whether the row has entries, and nothing that says whose they are.
    pub(super) fn is_bare(&self) -> bool {
        !self.has_name() && !self.is_leader && !self.entries.is_empty()
    }

    pub(super) fn highest_term(&self) -> u64 {
        self.entries.iter().map(|it| it.term).max().unwrap_or(0)
    }

    pub(super) fn counts_up(&self) -> bool {
        self.entries.windows(2).all(|pair| pair[0].term + 1 == pair[1].term)
    }

    /// Adds a term and a commit index. Each must agree with what the row has already.
    pub(super) fn add(
        &mut self,
        term: Option<u64>,
        commit: Option<u64>,
    ) -> Result<(), FormatError> {
        if differ(self.term, term) || differ(self.commit, commit) {
            return Err(self.error(ONCE));
        }
        self.term = self.term.or(term);
        self.commit = self.commit.or(commit);
        Ok(())
    }

    pub(super) fn error(&self, expected: &'static Word) -> FormatError {
        refusal(expected, self.text, self.line)
    }
}

/// Whether both are given, and are not the same.
pub(super) fn differ(one: Option<u64>, other: Option<u64>) -> bool {
    one.is_some() && other.is_some() && one != other
}
