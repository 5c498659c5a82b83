//! The entries of a recorded run that any server has ever regarded as committed.
//!
//! A server can forget a commit: it crashes, compacts its log, or has a bug. The entry stays committed.

use kvraft_debugger::evidence::Entries;
use kvraft_debugger::evidence::picture::Picture;
use std::collections::BTreeMap;

/// A log is read backwards from its commit index until this many indexes in a row add nothing. One
/// is not enough, because a log that is known only from messages has gaps.
const GAP_MAX: i64 = 32;

#[derive(Debug, Default)]
pub(super) struct Commits {
    /// The edition of a growing run that was read.
    pub edition: u32,
    /// The number of records that were read.
    pub records: usize,
    /// By index and term, the first record at which the entry was committed.
    since: BTreeMap<(i64, i64), usize>,
    /// The index and the term from which each server's log was last read.
    read_from: Vec<(i64, Option<i64>)>,
}

impl Commits {
    pub fn new(edition: u32) -> Self {
        Self { edition, ..Self::default() }
    }

    /// Adds the commits in the picture after the next record.
    pub fn add(&mut self, picture: &Picture, entries: &Entries) {
        self.read_from.resize(picture.servers.len(), (-1, None));
        for (server, read_from) in picture.servers.iter().zip(&mut self.read_from) {
            let Some(commit) = server.commit.or(server.applied) else { continue };
            let term_at = |index| server.entry(index, entries).map(|entry| entry.term);
            let last = commit.value.min(server.reach().unwrap_or(-1));
            if std::mem::replace(read_from, (last, term_at(last))) == *read_from {
                continue;
            }
            let mut lowest_new = last;
            for index in (0..=last).rev() {
                if lowest_new - index > GAP_MAX {
                    break;
                }
                if let Some(term) = term_at(index)
                    && *self.since.entry((index, term)).or_insert(self.records) == self.records
                {
                    lowest_new = index;
                }
            }
        }
        self.records += 1;
    }

    /// The terms that were committed at an index by a record: at most one in a correct run.
    pub fn terms(&self, index: i64, record: usize) -> impl Iterator<Item = i64> {
        let all = self.since.range((index, i64::MIN)..=(index, i64::MAX));
        all.filter(move |(_, since)| **since <= record).map(|((_, term), _)| *term)
    }
}
