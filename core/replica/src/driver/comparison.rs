//! Notices servers whose states differ. Now and then the leader appends a no-op. Each server makes a
//! [`Digest`] of its state at that entry, and sends it to the others. A server stops if a majority has
//! one other state. If no state has a majority, the servers report that, and only the leader answers.

use super::Driver;
use super::handover::Stopping;
use crate::digest::Digest;
use crate::disk::differs;
use crate::host::Worker;
use crate::inbox::Incoming;
use crate::members::spell;
use crate::running::Halt;
use crate::service::{Data, Service};
use crate::wire::Frame;
use kvraft_engine::types::{EntryId, LogIndex, NodeId};
use std::collections::BTreeMap;
use std::fmt;

/// The least ticks between two comparisons.
const INTERVAL: u64 = 1_000;

/// The interval grows by a tick for so many values in the state, or so many bytes in the snapshot.
/// That keeps the comparisons to about a hundredth of a core.
const VALUES_PER_TICK: u64 = 15;
const BYTES_PER_TICK: u64 = 500;

/// The number of entries whose digests are kept, for servers that are behind.
const ROUNDS_MAX: usize = 8;

#[derive(Default)]
pub struct Comparison {
    rounds: BTreeMap<LogIndex, BTreeMap<NodeId, Digest>>,
    /// The tick at which this server last asked for a comparison, and `state_changes` then.
    asked: (u64, u64),
    /// The tick at which this server's last digest began.
    began: Option<u64>,
    pub is_under_way: bool,
    /// The size of the state by that digest.
    size: u64,
    has_warned: bool,
    /// Whether a peer has connected since this server last asked.
    has_new_peer: bool,
    /// It lasts until a majority agrees with this server.
    pub difference: Option<Difference>,
}

#[derive(Clone, PartialEq, Eq)]
pub struct Difference {
    index: LogIndex,
    peers: Vec<NodeId>,
}

impl fmt::Display for Difference {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "has another state than {} after entry {}", spell(&self.peers), self.index.0)
    }
}

impl Comparison {
    /// The peer may have restarted with another program.
    pub fn forget(&mut self, peer: NodeId) {
        self.has_new_peer = true;
        self.rounds.values_mut().for_each(|round| _ = round.remove(&peer));
    }
}

impl<S: Service> Driver<S> {
    fn comparison_interval(&self) -> u64 {
        let more =
            (self.comparison.size / VALUES_PER_TICK).max(self.snapshots.bytes() / BYTES_PER_TICK);
        // An upgraded server should be compared before the next one is upgraded.
        INTERVAL + if self.comparison.has_new_peer { more / 10 } else { more }
    }

    /// A leader asks after the state has changed, and if a server has missed the last comparison.
    pub(super) fn ask_for_comparison(&mut self) {
        let Comparison { rounds, asked: (asked_at, changes), .. } = &self.comparison;
        let is_due = self.now >= asked_at + self.comparison_interval();
        if !(S::IS_OF_USER && is_due && self.accepts() && self.has_committed_in_term()) {
            return;
        }
        let has_missed = |id| rounds.values().next_back().is_none_or(|it| !it.contains_key(&id));
        let is_outdated = *changes != self.state_changes || has_missed(self.options.id);
        if self.machine.data.is_settled()
            && self.peers.with_digests().any(|id| (is_outdated || has_missed(id)) && self.is_up(id))
        {
            self.comparison.asked = (self.now, self.state_changes);
            self.comparison.has_new_peer = false;
            self.append_noop();
        }
    }

    /// The first no-op of a term does not count: copying a large state could cost the new leader its term.
    /// Nor do those that a server passes quickly while it catches up.
    pub(super) fn applied_noop(&mut self, EntryId { index, term }: EntryId) {
        let is_first = self.raft.log().term_at(LogIndex(index.0 - 1)) != Some(term);
        let is_early = self.comparison.began.is_some_and(|at| self.now < at + INTERVAL / 2);
        if !S::IS_OF_USER
            || !self.machine.data.is_settled()
            || is_first
            || is_early
            || self.has_copy_of_state()
        {
            return;
        }
        (self.comparison.began, self.comparison.is_under_way) = (Some(self.now), true);
        let digester = self.machine.data.digester();
        self.host
            .spawn(Worker::Snapshot, Box::new(move || Some(Incoming::Digested(index, digester()))));
    }

    pub(super) fn digested(&mut self, index: LogIndex, digest: Option<Digest>) {
        let id = self.options.id;
        if digest.is_none() && !std::mem::replace(&mut self.comparison.has_warned, true) {
            log::warn!(
                "{id} does not compare its state with the other servers: `COMPARES_SNAPSHOTS` is off, or \
                 its `Snapshot` is plain text or bytes, differs each time, or cannot be read back"
            );
        }
        let digest = digest.unwrap_or_default();
        (self.comparison.size, self.comparison.is_under_way) = (digest.size, false);
        for peer in self.peers.with_digests() {
            self.peers.send(peer, &Frame::Digest(index, digest.clone()));
        }
        self.compare(id, index, digest);
    }

    /// Notes the digest of a server, which may be this one.
    pub(super) fn compare(&mut self, server: NodeId, index: LogIndex, digest: Digest) {
        let (rounds, membership) = (&mut self.comparison.rounds, self.raft.membership());
        if rounds.len() > ROUNDS_MAX {
            rounds.pop_first();
        }
        let round = rounds.entry(index).or_default();
        round.insert(server, digest);
        let Some(own) = round.get(&self.options.id).filter(|_| self.stopping.is_none()) else {
            return;
        };
        let voters_that = |agree: bool, with: &Digest| -> Vec<NodeId> {
            let found = round.iter().filter(|(_, it)| with.agrees(it) == Some(agree));
            found.map(|(&id, _)| id).filter(|&id| membership.is_voter(id)).collect()
        };
        let peers = voters_that(false, own);
        let is_outvoted = peers.iter().any(|peer| {
            let mut alike = voters_that(true, &round[peer]);
            alike.retain(|id| peers.contains(id));
            membership.is_majority(&alike)
        });
        if membership.is_majority(&voters_that(true, own)) {
            self.comparison.difference = None;
        } else if is_outvoted {
            self.stop_for_difference(format!(
                "{} {}",
                self.options.id,
                Difference { index, peers }
            ));
        } else if !peers.is_empty() {
            self.comparison.difference.get_or_insert(Difference { index, peers });
        }
    }

    /// It answers nothing from now on, but still sends its digest and transfers leadership.
    fn stop_for_difference(&mut self, what: String) {
        let (folder, error) = (self.folder.clone(), differs::error(&*self.folder, &what));
        self.stopping =
            Some(Stopping::failed(self.now + self.raft.config().heartbeat_interval, error));
        self.give_up_calls(&Halt::Asked);
        let note =
            move || differs::write(&*folder, &what).err().map(|it| Incoming::Synced(Err(it)));
        self.host.spawn(Worker::Log, Box::new(note));
    }
}
