//! Reads without an entry in the log (diss. §6.4). A leader may answer them from its own store if
//! it is sure that it is still leader. There are two ways to make sure. *ReadIndex*: a majority
//! acknowledges a round of messages that began after the read arrived. *Lease*: a majority
//! acknowledged a round so recently that it cannot have elected another leader since, provided the
//! clocks run about equally fast (§6.4.1).

use super::effects::{Effect, NotLeader, ReadKind, Sink};
use super::message::{Message, ReadId};
use super::role::{Forwarded, Leader, PendingRead, Role};
use super::rules;
use super::server::Server;
use super::state::State;
use crate::reason::Reason;
use crate::types::{LogIndex, NodeId};

/// The maximum number of forwarded reads a follower remembers. It refuses the oldest one if there
/// are more, and the client retries.
const FORWARDED_MAX: usize = 1024;

/// The number of longest election timeouts after which a read that is not confirmed is refused. Its
/// request or response may be lost, or the leader may be cut off from its majority.
const READ_TIMEOUTS: u64 = 4;

impl<C: Clone> Server<C> {
    /// Handles a request to read the state machine of this server.
    pub(super) fn read(&mut self, id: ReadId, kind: ReadKind, effects: &mut impl Sink<C>) {
        match (&mut self.role, kind) {
            (Role::Leader(leader), _) => leader.read(&mut self.state, id, kind, effects),
            (&mut Role::Follower { leader: Some(leader) }, ReadKind::Index) => {
                self.forward_read(leader, id, effects);
            }
            (Role::Follower { .. } | Role::PreCandidate { .. } | Role::Candidate { .. }, _) => {
                self.refuse_read(id, effects);
            }
        }
    }

    /// A follower asks the leader up to which entry it must apply its log before it may read.
    fn forward_read(&mut self, leader: NodeId, id: ReadId, effects: &mut impl Sink<C>) {
        effects.reason(|| Reason::ReadForwarded { leader });
        if self.state.forwarded.len() >= FORWARDED_MAX {
            let oldest = self.state.forwarded.remove(0);
            self.refuse_read(oldest.id, effects);
        }
        let state = &mut self.state;
        let sent_as = state.forwarded_id(id);
        state.forwarded.push(Forwarded { id, sent_as, due: state.read_deadline() });
        state.send(leader, Message::ReadIndex { id: sent_as }, effects);
    }

    /// The uptime at which the oldest read is refused; none if no read waits.
    pub(super) fn first_read_due(&self) -> Option<u64> {
        match &self.role {
            Role::Leader(leader) => leader.reads.first().map(|read| read.due),
            Role::Follower { .. } | Role::PreCandidate { .. } | Role::Candidate { .. } => {
                self.state.forwarded.first().map(|read| read.due)
            }
        }
    }

    /// Refuses the reads that have waited too long. A follower refuses those that it forwarded.
    pub(super) fn refuse_overdue_reads(&mut self, effects: &mut impl Sink<C>) {
        let now = self.state.uptime;
        if self.first_read_due().is_some_and(|due| due <= now) {
            let overdue = self.take_reads_due_by(now);
            self.refuse_reads(overdue, effects);
        }
    }

    /// Removes and returns the reads that came to this server, because it is no longer leader or
    /// follows another one.
    pub(super) fn take_reads(&mut self) -> Vec<ReadId> {
        self.take_reads_due_by(u64::MAX)
    }

    /// Removes the reads that are due by this uptime, and returns those that came to this server.
    fn take_reads_due_by(&mut self, uptime: u64) -> Vec<ReadId> {
        let forwarded = self.state.forwarded.extract_if(.., |read| read.due <= uptime);
        let mut taken: Vec<ReadId> = forwarded.map(|read| read.id).collect();
        if let Role::Leader(leader) = &mut self.role {
            let reads = leader.reads.extract_if(.., |read| read.due <= uptime);
            taken.extend(reads.filter(|read| read.asker.is_none()).map(|read| read.id));
        }
        taken
    }

    /// Refuses these reads and names the server that this one now considers the leader, if any.
    pub(super) fn refuse_reads(&self, orphans: Vec<ReadId>, effects: &mut impl Sink<C>) {
        for id in orphans {
            self.refuse_read(id, effects);
        }
    }

    fn refuse_read(&self, id: ReadId, effects: &mut impl Sink<C>) {
        let refusal = NotLeader { leader: self.leader() };
        effects.push(Effect::ReadRefused { id, refusal });
    }
}

impl<C: Clone> State<C> {
    /// The leader has responded to a read that this server forwarded.
    pub(super) fn handle_read_index_response(
        &mut self,
        id: ReadId,
        index: LogIndex,
        effects: &mut impl Sink<C>,
    ) {
        if let Some(at) = self.forwarded.iter().position(|read| read.sent_as == id) {
            let Forwarded { id, .. } = self.forwarded.remove(at);
            effects.push(Effect::ReadReady { id, index });
        } else {
            effects.reason(|| Reason::LateResponse);
        }
    }

    /// The uptime at which a read that arrives now is refused, unless it is answered before.
    pub(super) fn read_deadline(&self) -> u64 {
        self.uptime.saturating_add(self.config.election_timeout_max.saturating_mul(READ_TIMEOUTS))
    }

    /// The index that a read must wait for; none while the leader cannot know it.
    fn readable_index(&self) -> Option<LogIndex> {
        let committed = self.log.term_at(self.commit_index);
        rules::knows_what_is_committed(self.bugs, committed, self.current_term)
            .then_some(self.commit_index)
    }
}

impl Leader {
    /// Handles a read that came to the leader itself.
    fn read<C: Clone>(
        &mut self,
        state: &mut State<C>,
        id: ReadId,
        kind: ReadKind,
        effects: &mut impl Sink<C>,
    ) {
        match kind {
            ReadKind::Lease if self.holds_lease(state) => {
                effects.reason(|| Reason::LeaseHeld { index: state.commit_index });
                return effects.push(Effect::ReadReady { id, index: state.commit_index });
            }
            ReadKind::Lease => effects.reason(|| Reason::NoLease),
            ReadKind::Index => effects.reason(|| Reason::ReadWaits),
        }
        self.queue_read(state, id, None, effects);
    }

    /// Handles a read that a follower has forwarded.
    pub(super) fn handle_read_index<C: Clone>(
        &mut self,
        state: &mut State<C>,
        asker: NodeId,
        id: ReadId,
        effects: &mut impl Sink<C>,
    ) {
        effects.reason(|| Reason::ReadWaits);
        self.queue_read(state, id, Some(asker), effects);
    }

    /// Assigns a read to the next round and begins that round, unless earlier reads still wait for
    /// theirs. In that case all reads that arrive in the meantime share the round after it.
    fn queue_read<C: Clone>(
        &mut self,
        state: &mut State<C>,
        id: ReadId,
        asker: Option<NodeId>,
        effects: &mut impl Sink<C>,
    ) {
        let is_idle = self.reads.is_empty();
        let round = rules::round_for_read(state.bugs, self.round);
        let (index, due) = (state.readable_index(), state.read_deadline());
        self.reads.push(PendingRead { id, asker, round, index, due });
        if is_idle {
            self.send_heartbeats(state, effects);
            self.serve_reads(state, effects);
        }
    }

    /// Answers the reads whose round a majority has acknowledged, and begins the next round if more
    /// reads wait.
    pub(super) fn serve_reads<C: Clone>(
        &mut self,
        state: &mut State<C>,
        effects: &mut impl Sink<C>,
    ) {
        if !self.reads.is_empty() {
            self.serve_waiting_reads(state, effects);
        }
    }

    fn serve_waiting_reads<C: Clone>(&mut self, state: &mut State<C>, effects: &mut impl Sink<C>) {
        let acknowledged = self.acknowledged_round(state);
        let readable = state.readable_index();
        self.reads.retain_mut(|read| {
            // A read that arrived before the no-op was committed waits for it, then reads the state
            // after it.
            read.index = read.index.or(readable);
            let PendingRead { id, asker, round, index, .. } = *read;
            let Some(index) = index.filter(|_| round <= acknowledged) else { return true };
            match asker {
                None => effects.push(Effect::ReadReady { id, index }),
                Some(asker) => {
                    state.send_as_leader(asker, Message::ReadIndexResponse { id, index }, effects);
                }
            }
            false
        });
        let wants_round = self.reads.iter().any(|read| read.round > self.round);
        if wants_round && acknowledged >= self.round {
            self.send_heartbeats(state, effects);
        }
    }

    /// The latest round that a majority has acknowledged, counting this leader.
    fn acknowledged_round<C: Clone>(&self, state: &State<C>) -> u64 {
        let mut progress_of = self.progress_in_turn();
        state.membership().majority_value(|server| {
            if server == state.id {
                self.round
            } else {
                progress_of(server).map_or(0, |follower| follower.round)
            }
        })
    }

    /// Whether no other server can have been elected since a majority last acknowledged a round.
    /// The servers that acknowledged it vote for nobody during the shortest election timeout after
    /// that (leader stickiness), as long as the clocks stay within the allowed drift.
    fn holds_lease<C: Clone>(&self, state: &State<C>) -> bool {
        let Some(drift) = state.config.lease_drift else { return false };
        // Once the leader's removal is committed, the only voter that is left protects nobody.
        if !state.config.leader_stickiness || self.gave_up_lease || !state.may_lead() {
            return false;
        }
        let Some(began) = self.round_began(self.acknowledged_round(state)) else { return false };
        let kept = u64::from(1000u32.saturating_sub(drift));
        let lease = rules::lease(state.bugs, state.config.election_timeout_min, kept);
        state.readable_index().is_some() && self.age.saturating_sub(began) < lease
    }
}
