//! Makes the digests by which servers compare their states. Now and then the leader appends a no-op.
//! Each server copies its state at that entry, and sends a [`Digest`] of the copy to the others.
//!
//! A snapshot may have the time at which it was taken. So before a server believes that it differs, it
//! *rechecks*: it takes another snapshot of the same copy a second later, and leaves out what has changed.

use super::Driver;
use crate::clock::ticks;
use crate::digest::{Digest, METHOD, Places, RECHECK_PAUSE};
use crate::host::Worker;
use crate::inbox::Incoming;
use crate::service::{Data, Recheck, Service};
use crate::wire::Frame;
use kvraft_engine::raft::Input;
use kvraft_engine::types::{EntryId, LogIndex, NodeId};
use std::collections::BTreeMap;
use std::time::{Duration, Instant};

/// The least ticks between two comparisons.
const INTERVAL: u64 = 1_000;

/// The interval grows by so many times the worker's time, which keeps comparisons to a hundredth of a
/// core. It grows more for the time of the copy, during which the server answers nothing.
const WORK_FACTOR: u64 = 100;
const COPY_FACTOR: u64 = 500;

/// That growth is divided by this if a server is new or differs.
const URGENCY: u64 = 10;

/// A server waits this many ticks for its peers' digests, plus twice the time that its own took.
const PATIENCE: u64 = 5_000;

/// After a server has missed so many comparisons in a row because of its snapshots, the next snapshot
/// waits. A single miss may be a coincidence.
const MISSES_MAX: u32 = 2;

/// The number of entries whose digests are kept, for servers that are behind.
const ROUNDS_MAX: usize = 8;

/// The digests of the servers after one entry.
pub type Round = BTreeMap<NodeId, Digest>;

#[derive(Default)]
#[expect(clippy::struct_excessive_bools, reason = "they are independent facts")]
pub struct Comparison {
    rounds: BTreeMap<LogIndex, Round>,
    /// The entry of this server's latest copy, and that of its latest digest.
    copied: LogIndex,
    latest: LogIndex,
    /// The tick until which the peers' digests for that entry are awaited.
    pub round_ends: u64,
    /// Whether all its places have passed a recheck.
    pub is_rechecked: bool,
    /// Whether a round has ended. Until then, this program may have applied entries
    /// differently than the one that has acknowledged them.
    pub is_confirmed: bool,
    /// The places that have changed during a recheck, and those that have passed the last one.
    varying: Places,
    steady: Places,
    stage: Stage,
    /// The tick of the last comparison, whichever leader has asked for it, and `state_changes` then.
    last: Option<(u64, u64)>,
    /// The tick at which this server's last digest began.
    began: Option<u64>,
    /// The times of the last copy and of the last digest, in µs.
    copy_time: u64,
    work_time: u64,
    /// The cost by the comparison before.
    earlier_cost: Option<u64>,
    /// The ticks for which a copy has stopped this turn.
    pub paused: u64,
    /// The comparisons that came during a snapshot, since the last digest or the end of the last wait.
    misses: u32,
    has_warned: bool,
    /// Whether a peer has connected since the last comparison.
    has_new_peer: bool,
}

#[derive(Default)]
enum Stage {
    #[default]
    Idle,
    /// The next turn copies the state after this entry.
    Due(LogIndex),
    /// A worker has the copy.
    Working,
    /// The copy is kept until the peers have agreed. It can be rechecked from this tick on.
    Kept(Recheck, u64),
}

impl Comparison {
    /// The peer may have restarted with another program.
    pub fn forget(&mut self, peer: NodeId) {
        self.has_new_peer = true;
        self.rounds.values_mut().for_each(|round| _ = round.remove(&peer));
    }

    /// Whether further entries must wait for the next turn.
    pub fn is_due(&self) -> bool {
        matches!(self.stage, Stage::Due(_))
    }

    pub fn has_copy(&self) -> bool {
        !matches!(self.stage, Stage::Idle)
    }

    /// Whether a snapshot should wait for the next comparison. A server whose snapshots follow each other
    /// without a pause would otherwise never be compared.
    pub fn delays_snapshot(&self) -> bool {
        self.misses >= MISSES_MAX
    }

    /// A snapshot that could not wait ends the wait, because no further comparison may come.
    pub fn snapshot_began(&mut self) {
        if self.delays_snapshot() {
            self.misses = 0;
        }
    }

    /// Whether a recheck has shown that this place changes without a command.
    pub fn varies(&self, place: u64) -> bool {
        self.varying.contains(&place)
    }

    /// The latest round in which this server has made a digest.
    pub fn latest(&self) -> Option<(LogIndex, &Round)> {
        Some((self.latest, self.rounds.get(&self.latest)?))
    }

    /// The rounds after this entry, the latest first.
    pub fn rounds_after(&self, index: LogIndex) -> impl Iterator<Item = &Round> {
        self.rounds.range(index.next()..).rev().map(|(_, round)| round)
    }

    fn last_cost(&self) -> u64 {
        (WORK_FACTOR * self.work_time + COPY_FACTOR * self.copy_time) / 1_000
    }

    /// The ticks that its measured cost adds to the interval. It is the lesser of two measurements, because
    /// a pause of the process during one would end the comparisons for a long time.
    fn cost(&self) -> u64 {
        self.last_cost().min(self.earlier_cost.unwrap_or(u64::MAX))
    }
}

impl<S: Service> Driver<S> {
    fn has_waited_to_compare(&self, interval: u64) -> bool {
        self.comparison.last.is_none_or(|(at, _)| self.now >= at + interval)
    }

    /// A leader asks after the state has changed, if a server has missed the last comparison, and for a
    /// learner that is to get a vote.
    pub(super) fn ask_for_comparison(&mut self) {
        let may_ask = S::IS_OF_USER && self.now >= INTERVAL && self.has_waited_to_compare(INTERVAL);
        if !(may_ask && self.accepts() && self.has_committed_in_term()) || self.stopping.is_some() {
            return;
        }
        let Comparison { rounds, last, has_new_peer, .. } = &self.comparison;
        let changes = last.map(|(_, changes)| changes);
        // An upgraded server should be compared before the next one is upgraded.
        let is_urgent = *has_new_peer || self.difference.is_some();
        let cost = self.comparison.cost() / if is_urgent { URGENCY } else { 1 };
        let has_missed = |id| rounds.values().next_back().is_none_or(|it| !it.contains_key(&id));
        let is_outdated = changes != Some(self.state_changes) || has_missed(self.options.id);
        let is_wanted = |id| (is_outdated || has_missed(id)) && self.is_up(id);
        // The only voter is a majority, and so ends its own difference.
        let is_alone = self.difference.is_some() && self.is_only_voter();
        let is_due = self.learner_waits_since().is_some()
            || (self.has_waited_to_compare(INTERVAL + cost)
                && (is_alone || self.peers.all_reached().any(is_wanted)));
        let is_busy = matches!(self.comparison.stage, Stage::Due(_) | Stage::Working);
        if is_due && self.machine.data.is_settled() && !is_busy && !self.is_verdict_open() {
            self.note_comparison();
            self.append_noop();
        }
    }

    fn note_comparison(&mut self) {
        self.comparison.last = Some((self.now, self.state_changes));
        self.comparison.has_new_peer = false;
    }

    /// The first no-op of a term does not count: copying a large state could cost the new leader its term.
    /// Nor do those that come too early for this server, as when it catches up.
    pub(super) fn applied_noop(&mut self, EntryId { index, term }: EntryId) {
        let is_first = self.raft.log().term_at(LogIndex(index.0 - 1)) != Some(term);
        if !S::IS_OF_USER || !self.machine.data.is_settled() || is_first {
            return;
        }
        let has_learners = !self.raft.membership().learners().is_empty();
        let cost = if has_learners { 0 } else { self.comparison.cost() / URGENCY };
        let interval = INTERVAL + cost;
        if self.comparison.began.is_some_and(|at| self.now < at + interval / 2) {
            return;
        }
        self.give_up_agreed_copy();
        if !self.has_copy_of_state() {
            self.comparison.stage = Stage::Due(index);
        } else if self.snapshots.is_under_way() {
            self.comparison.misses = self.comparison.misses.saturating_add(1);
        }
    }

    /// The followers must hear of the commit before the leader copies its state. Then all copy at the same
    /// time, and none misses a heartbeat.
    pub(super) fn announce_comparison(&mut self) {
        if self.comparison.is_due() && self.raft.is_leader() {
            self.step(Input::Heartbeat);
        }
    }

    pub(super) fn begin_digest(&mut self) {
        let Stage::Due(index) = self.comparison.stage else { return };
        self.comparison.stage = Stage::Idle;
        // A snapshot may have replaced the state meanwhile.
        if self.applying.last != index {
            return;
        }
        // No digest is awaited beyond the next comparison.
        self.comparison.round_ends = 0;
        self.judge_state();
        self.comparison.earlier_cost = self.comparison.began.map(|_| self.comparison.last_cost());
        self.comparison.copied = index;
        self.comparison.misses = 0;
        let began = self.host.microseconds();
        let digester = self.machine.data.digester();
        self.comparison.copy_time = self.host.microseconds().saturating_sub(began);
        self.comparison.paused = self.comparison.copy_time / 1_000;
        self.comparison.stage = Stage::Working;
        self.comparison.began = Some(self.now);
        self.note_comparison();
        let job = move || {
            let began = Instant::now();
            Some(Incoming::Digested(index, digester(), began.elapsed()))
        };
        self.host.spawn(Worker::Snapshot, Box::new(job));
    }

    pub(super) fn digested(
        &mut self,
        index: LogIndex,
        made: Option<(Digest, Recheck)>,
        took: Duration,
    ) {
        let (id, comparison) = (self.options.id, &mut self.comparison);
        if made.is_none() && !std::mem::replace(&mut comparison.has_warned, true) {
            log::warn!(
                "{id} does not compare its state with the other servers: `COMPARES_SNAPSHOTS` is off, or \
                 its `Snapshot` is plain text or bytes, or cannot be read back"
            );
        }
        let (digest, copy) = made.unzip();
        let mut digest = digest.unwrap_or_default();
        digest.leave_out(&comparison.varying);
        comparison.stage =
            copy.map_or(Stage::Idle, |it| Stage::Kept(it, self.now + ticks(RECHECK_PAUSE)));
        comparison.work_time = u64::try_from(took.as_micros()).unwrap_or(0);
        comparison.latest = index;
        comparison.round_ends = self.now + PATIENCE + 2 * comparison.work_time / 1_000;
        comparison.is_rechecked = digest.places().all(|it| comparison.steady.contains(&it));
        let frame = Frame::DigestBy(METHOD, index, digest.with_varying(&comparison.varying));
        for peer in self.peers.all_reached() {
            self.peers.send(peer, &frame);
        }
        self.note_digest(id, METHOD, index, digest);
    }

    /// Notes the digest of a server, which may be this one.
    pub(super) fn note_digest(
        &mut self,
        server: NodeId,
        method: u32,
        index: LogIndex,
        digest: Digest,
    ) {
        let Comparison { rounds, varying, copied, latest, .. } = &mut self.comparison;
        let mut digest = if method == METHOD { digest } else { Digest::default() };
        digest.leave_out(varying);
        // A slow server must keep the round for which it still works.
        let oldest = rounds.keys().copied().find(|it| it != copied && it != latest);
        if let Some(oldest) = oldest.filter(|_| rounds.len() > ROUNDS_MAX) {
            rounds.remove(&oldest);
        }
        rounds.entry(index).or_default().insert(server, digest);
        self.judge_state();
    }

    /// Whether the kept copy waits for its recheck.
    pub(super) fn is_in_doubt(&self) -> bool {
        matches!(self.comparison.stage, Stage::Kept(..)) && self.needs_recheck()
    }

    /// Frees the kept copy for a snapshot or the next comparison, unless it waits for its recheck.
    pub(super) fn give_up_agreed_copy(&mut self) {
        if !self.is_in_doubt()
            && let Some(copy) = self.take_copy(Stage::Idle)
        {
            self.free(Box::new(move || drop(copy)));
        }
    }

    fn take_copy(&mut self, next: Stage) -> Option<Recheck> {
        match std::mem::replace(&mut self.comparison.stage, next) {
            Stage::Kept(copy, _) => Some(copy),
            other @ (Stage::Idle | Stage::Due(_) | Stage::Working) => {
                self.comparison.stage = other;
                None
            }
        }
    }

    /// Rechecks the kept copy if a peer differs, and frees it once all peers have agreed.
    pub(super) fn recheck_or_free_copy(&mut self) {
        let Stage::Kept(_, due) = self.comparison.stage else { return };
        if !self.needs_recheck() {
            if self.is_round_complete() {
                self.give_up_agreed_copy();
            }
        } else if self.now >= due
            && let Some(recheck) = self.take_copy(Stage::Working)
        {
            self.host.spawn(Worker::Snapshot, Box::new(|| Some(Incoming::Rechecked(recheck()))));
        }
    }

    pub(super) fn rechecked(&mut self, later: Option<Digest>) {
        let Comparison { rounds, latest, varying, steady, stage, is_rechecked, .. } =
            &mut self.comparison;
        *stage = Stage::Idle;
        let own = rounds.get(latest).and_then(|round| round.get(&self.options.id));
        let Some((own, later)) = own.zip(later) else { return };
        varying.extend(own.changed_in(&later));
        *steady = own.places().collect();
        *is_rechecked = true;
        for digest in rounds.values_mut().flat_map(BTreeMap::values_mut) {
            digest.leave_out(varying);
        }
        self.judge_state();
    }
}
