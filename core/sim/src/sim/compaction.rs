//! `compact auto`: how a run continues for days in constant memory. In each round, every running
//! server takes a snapshot (§7). A little later, the session removes old calls from the history,
//! and the judges forget the entries that no longer exist anywhere.

use super::message::Packet;
use super::node::Status;
use super::world::{Due, World};
use kvraft_engine::kv::KvInput;
use kvraft_engine::raft::{Envelope, Message, Pace, Role, Write};
use kvraft_engine::types::LogIndex;

/// The least number of calls between two rounds.
const ROUND_CALLS: usize = 256;

/// A round waits for one call for this many bytes of a snapshot, so that the cost of a call does
/// not grow with the store (diss. §5.1.3).
const BYTES_FOR_A_CALL: usize = 64;

/// Ticks from the snapshots to the end of a round. Usual disks have written them by then.
const ROUND_TICKS: u64 = 50;

/// The number of latest calls that stay in the history, for each client.
const CALLS_KEPT: usize = 50;

/// A history with fewer calls is shortened in each round.
const LONG_HISTORY: usize = 10_000;

/// Maximum number of messages that wait for a paused server under `compact auto`.
const INBOX_MAX: usize = 256;

impl World {
    /// Whether [`Action::CompactAuto`](super::Action::CompactAuto) has been done.
    pub fn compacts(&self) -> bool {
        self.compaction.calls_left.is_some()
    }

    /// The number of calls that were removed from [`Self::history`].
    pub fn calls_removed(&self) -> u64 {
        self.compaction.calls_removed
    }

    /// The number of calls and messages that have piled up because `compact auto` is off.
    pub(crate) fn backlog(&self) -> u64 {
        self.compaction.backlog
    }

    pub(crate) fn has_round_ended(&self) -> bool {
        self.compaction.has_round_ended
    }

    /// The number of latest calls that must stay in the history.
    pub(crate) fn calls_kept(&self) -> usize {
        CALLS_KEPT * self.clients.len()
    }

    pub(super) fn start_compacting(&mut self) {
        self.compaction.backlog = 0;
        for node in self.nodes.iter_mut().filter(|node| node.status == Status::Paused) {
            node.inbox.truncate(INBOX_MAX);
        }
        self.start_round();
    }

    pub(super) fn count_call(&mut self) {
        match &mut self.compaction.calls_left {
            None => self.compaction.backlog += 1,
            Some(0) => self.start_round(),
            Some(left) => *left -= 1,
        }
    }

    /// Counts a message for a paused server. Returns whether its inbox has room for it.
    pub(super) fn admit_to_inbox(&mut self, at: usize) -> bool {
        self.compaction.backlog += u64::from(!self.compacts());
        !self.compacts() || self.nodes[at].inbox.len() < INBOX_MAX
    }

    #[cold]
    fn start_round(&mut self) {
        let snapshots = self.nodes.iter().filter_map(|node| node.raft().snapshot());
        let bytes = snapshots.map(|snapshot| snapshot.data.len()).max().unwrap_or(0);
        let calls = ROUND_CALLS.max(self.calls_kept()).max(bytes / BYTES_FOR_A_CALL);
        self.compaction.calls_left = Some(calls);
        for server in 0..self.nodes.len() {
            self.schedule(self.now, Due::Snapshot(server));
        }
        self.schedule(self.now.plus(ROUND_TICKS), Due::RoundEnd);
    }

    #[cold]
    pub(super) fn take_snapshot(&mut self, at: usize) {
        if self.nodes[at].status == Status::Up {
            self.step_server(at, KvInput::Compact);
        }
    }

    /// Ends a round. Returns whether its history is worth shortening. That takes as long as the
    /// history is, so one that stays long, as with writes of unknown outcome, must first grow by a quarter.
    pub(crate) fn end_round(&mut self) -> bool {
        self.compaction.has_round_ended = false;
        let left = self.compaction.calls_that_stayed;
        left < LONG_HISTORY.max(4 * self.calls_kept()) || self.history.len() >= left + left / 4
    }

    /// Keeps the calls for which `stays` is true. Calls under way must be among them. The run does
    /// not depend on this.
    pub(crate) fn shorten_history(&mut self, stays: &[bool]) {
        let removed = |stays: &[bool]| stays.iter().filter(|stays| !**stays).count();
        for place in self.clients.iter_mut().filter_map(|client| client.operation.as_mut()) {
            *place -= removed(&stays[..*place]);
        }
        self.compaction.calls_removed += removed(stays) as u64;
        self.history.retain_marked(stays);
        self.compaction.calls_that_stayed = self.history.len();
    }

    /// The first and last index of every log, write, snapshot and message that exists. An entry
    /// outside these spans cannot enter a log again.
    pub(crate) fn index_spans(&self) -> Vec<(LogIndex, LogIndex)> {
        let mut spans = Vec::new();
        let mut packets: Vec<&Packet> = self.messages().map(|one| &one.parcel).collect();
        for node in &self.nodes {
            let (log, durable) = (node.raft().log(), node.disk.durable());
            spans.push((log.base().index, log.last_index()));
            spans.extend(node.raft().kept_log().map(|kept| (kept.base().index, kept.last_index())));
            let base = durable.snapshot.as_ref().map_or(LogIndex::ZERO, |one| one.last.index);
            spans.push((base, base.plus(durable.log.len())));
            for write in node.disk.volatile_writes() {
                match write {
                    Write::HardState { .. } | Write::Founders(_) | Write::Cluster(_) => {}
                    Write::Snapshot(one) => spans.push((one.last.index, one.last.index)),
                    Write::Log { first, entries } => {
                        spans.push((*first, first.plus(entries.len())));
                    }
                }
            }
            if let Role::Leader(leader) = node.raft().role() {
                for follower in &leader.progress {
                    if let Pace::Snapshot { snapshot, .. } = &follower.pace {
                        spans.push((snapshot.last.index, snapshot.last.index));
                    }
                }
            }
            packets.extend(node.inbox.iter().map(|(_, packet)| packet));
            packets.extend(node.outbox.iter().map(|(.., packet)| packet));
        }
        for packet in packets {
            let Packet::Raft(Envelope { message, .. }) = packet else { continue };
            if let Message::AppendEntries { prev, entries, .. } = message {
                spans.push((prev.index, prev.index.plus(entries.len())));
            } else if let Message::InstallSnapshot { last, .. } = message {
                spans.push((last.index, last.index));
            }
        }
        spans
    }
}
