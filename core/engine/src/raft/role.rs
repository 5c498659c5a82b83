//! The role of a server, with the state that exists only in that role.

use super::membership::Membership;
use super::message::ReadId;
use super::progress::Progress;
use crate::types::{LogIndex, NodeId};
use std::collections::VecDeque;
use std::ops::ControlFlow;

/// The role of a server (Figure 4), with the state that exists only in that role.
#[expect(
    clippy::large_enum_variant,
    reason = "a server has one role: a box would only be one more way to it"
)]
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Role {
    /// Follows a leader, or waits to hear one.
    Follower {
        /// The leader of the current term; none until it was heard.
        leader: Option<NodeId>,
    },
    /// Asks whether it would win an election (PreVote).
    PreCandidate {
        /// The number of this attempt. Only responses with this number count.
        round: u64,
        /// The servers that would vote for it, each once, itself included.
        votes: Vec<NodeId>,
    },
    /// Asks for votes in an election.
    Candidate {
        /// The servers that voted for it, each once. Includes itself only once its own vote is
        /// durable.
        votes: Vec<NodeId>,
    },
    /// Leads the current term.
    Leader(Leader),
}

/// The state of a leader.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Leader {
    /// The progress of every other server it sends to, in ascending order of their ids.
    pub progress: Vec<Progress>,
    /// Ticks since it last checked which followers have responded. Below the shortest election
    /// timeout between steps.
    pub(super) counted: u64,
    /// The servers that have left the cluster, each with the last round that was sent to it: see
    /// [`Progress::since`].
    pub(super) dismissed: Vec<(NodeId, u64)>,
    /// The leadership transfer under way. While there is one, proposals are refused.
    pub(super) transfer: Option<Transfer>,
    /// The membership change that waits for new servers to catch up. At most one.
    pub(super) pending_change: Option<PendingChange>,
    /// The current round of messages. Increases with every round of heartbeats; 0 before the first.
    pub(super) round: u64,
    /// When each of the latest rounds began, in ticks since this server became leader. The last one
    /// belongs to `round`; at most `ROUNDS_KEPT` are kept.
    pub(super) rounds_began: VecDeque<u64>,
    /// Ticks since it became leader.
    pub(super) age: u64,
    /// Reads that wait until a majority has acknowledged a round, oldest first.
    pub(super) reads: Vec<PendingRead>,
    /// Whether it has asked another server to start an election. Voters then no longer protect this
    /// leader, so it cannot rely on its lease.
    pub(super) gave_up_lease: bool,
    /// Whether it was made the leader of an exercise, and has sent no heartbeat yet.
    pub(super) owes_noop: bool,
}

/// Whether a leader goes on leading. It cannot change the role that holds it, so it returns
/// `Break(StepDown)`. Then `?` skips the rest of its work, and the server becomes a follower.
pub(super) type Tenure = ControlFlow<StepDown>;

/// The leader must step down.
pub(super) struct StepDown;

/// The number of rounds whose start a leader remembers. Acknowledgements of older rounds cannot
/// support a lease.
const ROUNDS_KEPT: usize = 64;

/// A leadership transfer under way.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) struct Transfer {
    pub(super) to: NodeId,
    /// Ticks since it began.
    pub(super) age: u64,
}

/// A read that waits until a majority has acknowledged a round.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) struct PendingRead {
    pub(super) id: ReadId,
    /// The server that forwarded the read; none if it came to the leader itself.
    pub(super) asker: Option<NodeId>,
    /// The round that must be acknowledged. It begins after the read arrived: an acknowledgement of
    /// an earlier round may be older than a new leader (etcd-io/etcd#20418).
    pub(super) round: u64,
    /// The commit index when the read arrived. None until the leader has committed an entry of its
    /// own term: before that, it may not know everything its predecessor committed (diss. §6.4,
    /// step 1).
    pub(super) index: Option<LogIndex>,
    /// The leader's uptime at which it gives the read up.
    pub(super) due: u64,
}

/// A follower's read that waits for the leader's response.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) struct Forwarded {
    /// The driver's id.
    pub(super) id: ReadId,
    /// The id in the messages.
    pub(super) sent_as: ReadId,
    /// The uptime at which it is refused.
    pub(super) due: u64,
}

/// A membership change that waits for new servers to catch up.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct PendingChange {
    pub(super) target: Membership,
    /// The current round of catching up ends when all new servers have the log up to this index.
    pub(super) round_target: LogIndex,
    /// Ticks since the current round of catching up began.
    pub(super) round_age: u64,
    /// Ticks since that round began, or since a new server acknowledged a chunk, or since `reached`
    /// increased. Never above `round_age`.
    pub(super) idle: u64,
    /// The highest index that all lagging new servers have acknowledged.
    pub(super) reached: LogIndex,
    /// The rounds that were too slow, and the snapshots that a new server began again.
    pub(super) rounds: u32,
}

impl Leader {
    /// The position of `server` in `progress`.
    pub(super) fn position(&self, server: NodeId) -> Option<usize> {
        // Servers are usually numbered from 1 without gaps, except for the leader itself.
        let is_at = |at: &usize| self.progress.get(*at).is_some_and(|one| one.server == server);
        let guess =
            [2, 1].into_iter().map(|less| (server.0 as usize).wrapping_sub(less)).find(is_at);
        guess.or_else(|| self.progress.binary_search_by_key(&server, |one| one.server).ok())
    }

    /// Returns the progress of each server; none for the leader itself and for servers it does not
    /// send to. Fastest if servers are asked for in ascending order.
    pub(super) fn progress_in_turn<'a>(&'a self) -> impl FnMut(NodeId) -> Option<&'a Progress> {
        let mut next = self.progress.iter();
        move |server| match next.next() {
            Some(one) if one.server == server => Some(one),
            _ => {
                next = self.progress[self.position(server)?..].iter();
                next.next()
            }
        }
    }

    /// Forgets the progress of all servers that have left the cluster.
    pub(super) fn dismiss_leaving(&mut self) {
        for one in self.progress.extract_if(.., |one| one.leaves) {
            self.dismissed.retain(|(server, _)| *server != one.server);
            self.dismissed.push((one.server, self.round));
        }
    }

    /// Starts to send to a server. If it was a member before, this begins a new round: responses
    /// still under way describe the log it had then.
    pub(super) fn take_up(&mut self, server: NodeId, last_index: LogIndex) {
        let mut one = Progress::new(server, last_index);
        if let Some(&(_, round)) = self.dismissed.iter().find(|(left, _)| *left == server) {
            if self.round == round {
                self.begin_round();
            }
            one.since = round + 1;
        }
        self.progress.push(one);
    }

    /// The server it is transferring leadership to.
    pub fn transfer_to(&self) -> Option<NodeId> {
        self.transfer.map(|transfer| transfer.to)
    }

    /// Advances the clocks of the leader.
    pub(super) fn pass_time(&mut self, elapsed: u64) {
        self.age = self.age.saturating_add(elapsed);
        self.counted = self.counted.saturating_add(elapsed);
        if let Some(transfer) = &mut self.transfer {
            transfer.age = transfer.age.saturating_add(elapsed);
        }
        if let Some(change) = &mut self.pending_change {
            change.round_age = change.round_age.saturating_add(elapsed);
            change.idle = change.idle.saturating_add(elapsed);
        }
    }

    /// Begins a new round. Messages sent from now on ask for acknowledgements of it.
    pub(super) fn begin_round(&mut self) {
        self.round += 1;
        self.rounds_began.push_back(self.age);
        if self.rounds_began.len() > ROUNDS_KEPT {
            self.rounds_began.pop_front();
        }
    }

    /// When a round began, in ticks since this server became leader; none if that is no longer
    /// known.
    pub(super) fn round_began(&self, round: u64) -> Option<u64> {
        let back = usize::try_from(self.round.checked_sub(round)?).ok()?;
        let at = self.rounds_began.len().checked_sub(1 + back)?;
        self.rounds_began.get(at).copied()
    }
}
