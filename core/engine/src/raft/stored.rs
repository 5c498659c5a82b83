//! What a server reads from its disk when it starts.

use super::cluster_id::ClusterId;
use super::effects::Write;
use super::log::{Entry, Snapshot};
use super::membership::Membership;
use crate::tape::Tape;
use crate::types::{LogIndex, NodeId, Term};
use std::sync::Arc;

/// What a server reads from its disk when it starts. Empty for a new server.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Durable<C> {
    /// `currentTerm`.
    pub current_term: Term,
    /// `votedFor`. It need not be a member, see
    /// [`Server::with_start_id`](super::Server::with_start_id).
    pub voted_for: Option<NodeId>,
    /// The latest snapshot.
    pub snapshot: Option<Arc<Snapshot>>,
    /// `log[]`: the entries after the snapshot, or from index 1 on without one.
    pub log: Tape<Entry<C>>,
    /// The founders with which the server first started; no members if it was added later. None in a
    /// state of a release before 0.2.0.
    pub founders: Option<Arc<Membership>>,
    /// The cluster that the server has joined. None for a founder, whose list gives its cluster.
    pub cluster: Option<ClusterId>,
}

/// Why no server can have written a [`Durable`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum BadState {
    /// An entry has an earlier term than the entry before it.
    TermDecreases {
        /// Its position in [`Durable::log`], from 0.
        position: usize,
        /// Its term.
        term: Term,
        /// The term of the entry before it.
        before: Term,
    },
    /// An entry has a later term than the server. So a write is missing, and the server could vote
    /// twice in a term.
    TermBehindLog {
        /// The server's term.
        current: Term,
        /// The term of its last entry.
        last: Term,
    },
    /// The snapshot ends at an index that no log reaches.
    IndexTooHigh,
}

/// No log grows this long. A higher index leaves no room for the entries after it.
pub(super) const INDEX_MAX: LogIndex = LogIndex(1 << 62);

impl<C> Default for Durable<C> {
    fn default() -> Self {
        let log = Tape::default();
        Self {
            current_term: Term(0),
            voted_for: None,
            snapshot: None,
            log,
            founders: None,
            cluster: None,
        }
    }
}

impl<C: Clone> Durable<C> {
    /// Whether it has no term, vote or entry, as for a new server.
    pub fn is_empty(&self) -> bool {
        let has_entries = self.snapshot.is_some() || !self.log.is_empty();
        self.current_term == Term(0) && self.voted_for.is_none() && !has_entries
    }

    /// The index of the last entry, in the log or in the snapshot.
    pub fn last_index(&self) -> LogIndex {
        self.base().plus(self.log.len())
    }

    /// Changes it as a write changes a disk. The entries of a write must begin at most one after
    /// [`Durable::last_index`], as those of a server do.
    pub fn apply(&mut self, write: &Write<C>) {
        match write {
            Write::HardState { current_term, voted_for } => {
                (self.current_term, self.voted_for) = (*current_term, *voted_for);
            }
            Write::Snapshot(snapshot) => {
                let covered = self.entries_up_to(snapshot.last.index);
                let last = covered.checked_sub(1).and_then(|at| self.log.get(at));
                // Entries after the snapshot's last one belong to the same log only if the log
                // contains that entry, or begins right after it.
                let continues = last.is_some_and(|entry| entry.term == snapshot.last.term)
                    || self.snapshot.as_ref().is_some_and(|held| held.last == snapshot.last);
                self.log.free_first(if continues { covered } else { self.log.len() });
                self.snapshot = Some(snapshot.clone());
            }
            Write::Log { first, entries } => {
                self.log.truncate(self.entries_up_to(first.previous()));
                self.log.extend_from_slice(entries);
            }
            Write::Founders(founders) => self.founders = Some(founders.clone()),
            Write::Cluster(cluster) => self.cluster = Some(*cluster),
        }
    }

    /// Checks that a server can have written this state.
    pub fn check(&self) -> Result<(), BadState> {
        if self.base() > INDEX_MAX {
            return Err(BadState::IndexTooHigh);
        }
        let mut before = self.snapshot.as_ref().map_or(Term(0), |snapshot| snapshot.last.term);
        for (position, &Entry { term, .. }) in self.log.iter().enumerate() {
            if term < before {
                return Err(BadState::TermDecreases { position, term, before });
            }
            before = term;
        }
        if self.current_term < before {
            return Err(BadState::TermBehindLog { current: self.current_term, last: before });
        }
        Ok(())
    }

    fn base(&self) -> LogIndex {
        self.snapshot.as_ref().map_or(LogIndex::ZERO, |snapshot| snapshot.last.index)
    }

    /// The number of entries after the snapshot, up to `index`.
    fn entries_up_to(&self, index: LogIndex) -> usize {
        usize::try_from(index.0.saturating_sub(self.base().0)).unwrap_or(usize::MAX)
    }
}
