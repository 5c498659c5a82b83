//! A follower whose own snapshots fail *borrows* those of the leader, so that its log stays short.
//!
//! It asks with each heartbeat until it has one. The file comes as for a follower that is behind, while
//! the entries go on. The follower keeps its state: the file only replaces entries that it has applied.

use super::Driver;
use crate::disk::snapshots::SnapshotFile;
use crate::proposal::size_of_payload;
use crate::service::Service;
use crate::unfit::Unfit;
use crate::wire::Frame;
use kvraft_engine::raft::{Envelope, Message, Pace};
use kvraft_engine::types::{LogIndex, NodeId, Term};
use std::collections::BTreeMap;
use std::io;
use std::sync::Arc;

#[derive(Default)]
pub struct Loans {
    /// The tick from which this follower may ask again.
    next_request: u64,
    /// The term of a leader whose snapshot this follower could not decode.
    declined: Option<Term>,
    /// The leader's snapshot, until this follower has applied all its entries.
    pub file: Option<SnapshotFile>,
    /// The tick at which each follower last asked this leader.
    asked_at: BTreeMap<NodeId, u64>,
    /// A follower needs a snapshot that ends after this entry.
    wanted_after: Option<LogIndex>,
}

impl<S: Service> Driver<S> {
    fn lender(&self) -> Option<NodeId> {
        let has_declined = self.loans.declined == Some(self.raft.current_term());
        self.raft.leader().filter(|&id| id != self.raft.id() && !has_declined)
    }

    /// Whether this follower has a leader that takes snapshots for it.
    pub(super) fn can_borrow(&self) -> bool {
        self.lender().is_some_and(|id| self.fitness.of(id) <= Some(Unfit::Undecided))
    }

    pub(super) fn is_borrowing(&self) -> bool {
        self.is_log_stuck_at(self.log_budget().compaction())
            && self.loans.file.is_none()
            && self.lender().is_some()
    }

    pub(super) fn borrow(&mut self) {
        if self.is_borrowing()
            && self.now >= self.loans.next_request
            && let Some(leader) = self.lender()
        {
            self.loans.next_request = self.now + self.raft.config().heartbeat_interval / 2;
            self.peers.send(leader, &Frame::Borrow(self.raft.log().base().index));
        }
    }

    /// With such a snapshot, the server could not start again.
    pub(super) fn decline_loan(&mut self, term: Term, error: &io::Error) {
        log::warn!("{} cannot use the leader's snapshot: {error}", self.options.id);
        self.loans.declined = Some(term);
    }

    /// Lets the borrowed snapshot replace its entries, once they are applied.
    pub(super) fn use_loan(&mut self) {
        let (applied, log) = (self.applying.last, self.raft.log());
        let is_due = |it: &mut SnapshotFile| it.index <= applied && !self.snapshots.is_under_way();
        if let Some(file) = self.loans.file.take_if(is_due)
            && file.index > log.base().index
        {
            let rest = file.index.up_to(applied).filter_map(|index| log.entry(index));
            self.snapshots.applied_bytes = rest.map(|it| size_of_payload(&it.payload) as u64).sum();
            self.compact(file);
        }
    }

    /// A follower asks for a snapshot that ends after this entry.
    pub(super) fn lend(&mut self, to: NodeId, after: LogIndex) {
        let follower = self.followers().iter().find(|one| one.server == to);
        // Raft itself may send it one.
        if follower.is_none_or(|it| matches!(it.pace, Pace::Snapshot { .. }))
            || !self.may_use_state()
        {
            return;
        }
        self.loans.asked_at.insert(to, self.now);
        let (term, last) = (self.raft.current_term(), self.raft.log().base());
        let begun = self.uploads.get(&to);
        if let Some(it) = begun.filter(|it| it.request.term == term && it.last.index > after) {
            self.send_snapshot(it.request.clone(), it.last);
        } else if last.index > after {
            let membership = Arc::new(self.raft.membership_at(last.index).clone());
            let chunk = Arc::default();
            let message =
                Message::InstallSnapshot { last, membership, offset: 0, chunk, done: true };
            self.send_snapshot(
                Envelope { cluster: None, from: self.options.id, to, term, message },
                last,
            );
        } else {
            self.loans.wanted_after = self.loans.wanted_after.max(Some(after));
        }
    }

    /// Whether this follower has lately asked for a snapshot.
    pub(super) fn is_borrower(&self, follower: NodeId) -> bool {
        let is_recent = |at: &u64| self.now - at <= self.raft.config().election_timeout_max;
        self.loans.asked_at.get(&follower).is_some_and(is_recent)
    }

    /// Whether a follower waits for the next snapshot of this server.
    pub(super) fn owes_snapshot(&self) -> bool {
        let applied = self.raft.log().base().index..self.applying.last;
        self.loans.wanted_after.is_some_and(|after| applied.contains(&after))
    }
}
