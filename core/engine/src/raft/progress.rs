//! The leader's view of one follower: how far its log is known to match, and which messages to it
//! are under way.

use super::log::Snapshot;
use super::message::Mismatch;
use crate::types::{LogIndex, NodeId};
use std::collections::VecDeque;
use std::sync::Arc;

/// How the leader sends to this follower.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Pace {
    /// The leader looks for the point up to which the logs agree, with one request at a time.
    Probe {
        /// Whether a request is unanswered. More entries are sent after the response; heartbeats
        /// until then carry none.
        waiting: bool,
    },
    /// The logs agree up to `match_index`. `next_index` advances with each request, without waiting
    /// for responses (diss. §10.2.2).
    Replicate,
    /// The leader has already compacted the entry to send next, so it sends a snapshot first, chunk
    /// by chunk.
    Snapshot {
        /// The snapshot being sent. The leader may have a newer one by now; once the follower has
        /// responded, this one is still sent to its end.
        snapshot: Arc<Snapshot>,
        /// How many bytes of it the follower has acknowledged.
        offset: u64,
    },
}

/// The progress of one follower (`nextIndex[]` and `matchIndex[]` of Figure 2).
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Progress {
    /// The follower.
    pub server: NodeId,
    /// The highest index up to which the follower's log is known to equal the leader's. It decreases
    /// only if the follower has lost entries.
    pub match_index: LogIndex,
    /// The leader's round when `match_index` last increased.
    pub(super) match_round: u64,
    /// Index of the next entry to send. Always above `match_index`, never above the leader's last
    /// index plus one.
    pub next_index: LogIndex,
    /// How to send entries.
    pub pace: Pace,
    /// The latest round that the follower has acknowledged. Never above the leader's own round.
    pub round: u64,
    /// The round in which a removed follower was added again; 0 if it never was. A response that
    /// names an earlier round belongs to the earlier membership: the follower may have lost entries
    /// since then.
    pub(super) since: u64,
    /// Whether the follower has left the cluster. It is only told that its removal is committed,
    /// then forgotten.
    pub leaves: bool,
    /// Whether the follower has responded since the leader last counted responses (CheckQuorum).
    pub heard: bool,
    /// The highest commit index sent to this follower, as far as it concerns entries sent before.
    /// Never above the leader's commit index, and known to the follower if no message was lost.
    pub(super) commit_sent: LogIndex,
    /// The last index of each unanswered request with entries, oldest first. Empty except while
    /// replicating.
    pub(super) in_flight: VecDeque<LogIndex>,
    pub(super) catch_up: CatchUp,
}

/// How a follower catches up that needs compacted entries.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct CatchUp {
    /// Whether the leader keeps the compacted entries that the follower lacks.
    pub(super) keeps_entries: bool,
    /// Whether the follower is receiving the snapshot, so that a newer one does not replace it.
    pub(super) is_receiving: bool,
    /// The round in which the latest chunk was sent; none if it is to be sent now.
    pub(super) chunk_round: Option<u64>,
    /// How often the follower has received the chunk before the current one again.
    pub(super) needless_copies: u8,
    /// Whether copies of chunks have queued on the link during this transfer.
    pub(super) is_congested: bool,
}

/// What a response proves about the follower's log.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Proof {
    /// What it says.
    Full,
    /// It may belong to an earlier membership. The next request finds out whether the follower has
    /// all entries up to this index.
    ToBeTried(LogIndex),
    /// Nothing: it belongs to an earlier membership.
    None,
}

impl Progress {
    /// What a new leader assumes: nothing is known to match, and the first request starts after the
    /// leader's own last entry (Figure 2).
    pub fn new(server: NodeId, last_index: LogIndex) -> Self {
        Self {
            server,
            match_index: LogIndex::ZERO,
            match_round: 0,
            next_index: last_index.next(),
            pace: Pace::Probe { waiting: false },
            // Every follower has time to respond before the leader counts responses for the first
            // time.
            heard: true,
            leaves: false,
            round: 0,
            since: 0,
            commit_sent: LogIndex::ZERO,
            in_flight: VecDeque::new(),
            catch_up: CatchUp::default(),
        }
    }

    /// Whether entries may be sent now, if at most `in_flight_max` requests may be unanswered.
    pub fn may_send(&self, in_flight_max: usize) -> bool {
        match self.pace {
            Pace::Probe { waiting } => !waiting,
            Pace::Replicate => self.in_flight.len() < in_flight_max,
            Pace::Snapshot { .. } => false,
        }
    }

    /// Whether the logs agree and a request with entries is unanswered.
    pub fn is_busy(&self) -> bool {
        matches!(self.pace, Pace::Replicate) && !self.in_flight.is_empty()
    }

    /// Whether the follower is busy, and the unsent entries up to `last` do not fill a request.
    pub(super) fn awaits_batch(&self, last: LogIndex, batch_max: usize) -> bool {
        self.is_busy() && self.next_index.previous().plus(batch_max) > last
    }

    /// Whether the follower has responded to all requests with entries, but has not been told that
    /// its entries up to `commit_index` are committed.
    pub fn awaits_notice(&self, commit_index: LogIndex) -> bool {
        let known = self.next_index.previous().min(commit_index);
        matches!(self.pace, Pace::Replicate)
            && self.in_flight.is_empty()
            && self.commit_sent < known
    }

    /// Notes that a request was sent whose last entry is `last` (without entries, its `prev`) and
    /// whose `leader_commit` is `commit_index`.
    #[inline]
    pub fn sent(&mut self, last: LogIndex, commit_index: LogIndex) {
        self.commit_sent = self.commit_sent.max(last.min(commit_index));
        match &mut self.pace {
            Pace::Probe { waiting } => *waiting = true,
            Pace::Replicate if last >= self.next_index => {
                self.in_flight.push_back(last);
                self.next_index = last.next();
            }
            Pace::Replicate | Pace::Snapshot { .. } => {}
        }
    }

    /// Starts to send this snapshot instead of entries.
    pub fn start_snapshot(&mut self, snapshot: Arc<Snapshot>) {
        if !self.takes_snapshot() {
            self.catch_up = CatchUp::default();
        }
        self.catch_up.keeps_entries = true;
        self.in_flight.clear();
        self.next_index = snapshot.last.index.next();
        self.pace = Pace::Snapshot { snapshot, offset: 0 };
    }

    /// Whether the leader sends a snapshot to the follower, instead of entries.
    pub(super) fn takes_snapshot(&self) -> bool {
        matches!(self.pace, Pace::Snapshot { .. })
    }

    /// Notes that the follower's log equals the leader's up to `index`. Returns whether that was
    /// not known before.
    pub fn accepted(&mut self, index: LogIndex) -> bool {
        while self.in_flight.front().is_some_and(|&last| last <= index) {
            self.in_flight.pop_front();
        }
        let news = index > self.match_index;
        // Responses can overtake each other, so neither index may decrease here (etcd-io/raft#149).
        self.match_index = self.match_index.max(index);
        self.next_index = self.next_index.max(self.match_index.next());
        // Entries that were still under way may also bring the follower past the snapshot.
        let arrived = match &self.pace {
            Pace::Probe { .. } => true,
            Pace::Replicate => false,
            Pace::Snapshot { snapshot, .. } => index >= snapshot.last.index,
        };
        if arrived {
            self.pace = Pace::Replicate;
        }
        news
    }

    /// What a response with this round proves.
    pub(super) fn weigh(&self, outcome: Result<LogIndex, Mismatch>, round: u64) -> Proof {
        if round >= self.since {
            return Proof::Full;
        }
        match (outcome, &self.pace) {
            // The last chunk of a snapshot is acknowledged without a round.
            (Ok(index), Pace::Snapshot { snapshot, .. })
                if round == 0 && snapshot.last.index == index =>
            {
                Proof::ToBeTried(index)
            }
            // A refusal does no harm: it only changes where the next request starts.
            (Err(_), _) if round == 0 => Proof::Full,
            _ => Proof::None,
        }
    }

    /// Sends again from `next` on, no matter what was known to match.
    pub fn set_back(&mut self, next: LogIndex) {
        self.next_index = next.max(LogIndex(1));
        self.pace = Pace::Probe { waiting: false };
        self.in_flight.clear();
    }

    /// Notes a refusal; `resume` is the index the leader would try next. Returns false if the
    /// refusal belongs to an older request, which changes nothing.
    pub fn refused(&mut self, mismatch: Mismatch, resume: LogIndex) -> bool {
        let stale = match self.pace {
            // A refusal of what the follower has acknowledged may be a late duplicate, unless
            // `impossible.rs` has found lost entries. A new request for each such refusal would
            // multiply without end in a network that duplicates messages.
            Pace::Probe { .. } => {
                mismatch.prev_index.next() != self.next_index
                    || mismatch.prev_index <= self.match_index
            }
            Pace::Replicate => mismatch.prev_index <= self.match_index,
            Pace::Snapshot { .. } => true,
        };
        if stale {
            return false;
        }
        // Never down to an index that is known to match, and never up.
        let upper = mismatch.prev_index.max(self.match_index.next());
        self.next_index = resume.clamp(self.match_index.next(), upper);
        self.pace = Pace::Probe { waiting: false };
        self.in_flight.clear();
        true
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::raft::log::Conflict;
    use crate::types::Term;

    fn mismatch(prev: u64) -> Mismatch {
        let conflict = Conflict { term: Some(Term(1)), index: LogIndex(1) };
        Mismatch { prev_index: LogIndex(prev), conflict }
    }

    #[test]
    fn a_probe_waits_and_an_acceptance_starts_replication() {
        let mut progress = Progress::new(NodeId(2), LogIndex(9));
        assert!(progress.may_send(4));
        progress.sent(LogIndex(9), LogIndex::ZERO);
        assert!(!progress.may_send(4));
        assert!(progress.accepted(LogIndex(9)));
        assert_eq!(progress.pace, Pace::Replicate);
        assert_eq!(progress.next_index, LogIndex(10));
    }

    #[test]
    fn the_window_fills_and_empties() {
        let mut progress = Progress::new(NodeId(2), LogIndex(0));
        progress.accepted(LogIndex(0));
        progress.sent(LogIndex(3), LogIndex::ZERO);
        progress.sent(LogIndex(5), LogIndex::ZERO);
        assert!(!progress.may_send(2));
        progress.accepted(LogIndex(3));
        assert!(progress.may_send(2));
        assert_eq!(progress.next_index, LogIndex(6));
    }

    #[test]
    fn stale_answers_move_nothing_back() {
        let mut progress = Progress::new(NodeId(2), LogIndex(9));
        progress.accepted(LogIndex(9));
        progress.sent(LogIndex(12), LogIndex::ZERO);
        assert!(!progress.accepted(LogIndex(4)));
        assert!(!progress.refused(mismatch(9), LogIndex(2)));
        assert_eq!((progress.match_index, progress.next_index), (LogIndex(9), LogIndex(13)));
        assert!(progress.refused(mismatch(12), LogIndex(2)));
        assert_eq!(progress.next_index, LogIndex(10));
    }

    #[test]
    fn a_refused_probe_moves_back_and_asks_again() {
        let mut progress = Progress::new(NodeId(2), LogIndex(9));
        progress.sent(LogIndex(9), LogIndex::ZERO);
        assert!(!progress.refused(mismatch(4), LogIndex(2)));
        assert!(progress.refused(mismatch(9), LogIndex(3)));
        assert_eq!(progress.next_index, LogIndex(3));
        assert!(progress.may_send(1));
    }
}
