//! Reads without an entry in the log (diss. §6.4). A leader may answer them from its own store if
//! it is sure that it is still leader. There are two ways to make sure. *ReadIndex*: a majority
//! acknowledges a round of messages that began after the read arrived. *Lease*: a majority
//! acknowledged a round so recently that it cannot have elected another leader since, provided the
//! clocks run about equally fast (§6.4.1).

use super::effects::{Effect, NotLeader, ReadKind, Sink};
use super::message::{Message, ReadId};
use super::role::{Forwarded, PendingRead, Role};
use super::rules;
use super::server::Server;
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
        match (&self.role, kind) {
            (Role::Leader(_), ReadKind::Lease) if self.holds_lease() => {
                effects.reason(|| Reason::LeaseHeld { index: self.commit_index });
                effects.push(Effect::ReadReady { id, index: self.commit_index });
            }
            (Role::Leader(_), ReadKind::Lease | ReadKind::Index) => {
                effects.reason(|| match kind {
                    ReadKind::Lease => Reason::NoLease,
                    ReadKind::Index => Reason::ReadWaits,
                });
                self.queue_read(id, None, effects);
            }
            (Role::Follower { leader: Some(leader) }, ReadKind::Index) => {
                let leader = *leader;
                effects.reason(|| Reason::ReadForwarded { leader });
                if self.forwarded.len() >= FORWARDED_MAX {
                    let oldest = self.forwarded.remove(0);
                    self.refuse_read(oldest.id, effects);
                }
                let sent_as = self.forwarded_id(id);
                self.forwarded.push(Forwarded { id, sent_as, due: self.read_deadline() });
                self.send(leader, Message::ReadIndex { id: sent_as }, effects);
            }
            (Role::Follower { .. } | Role::PreCandidate { .. } | Role::Candidate { .. }, _) => {
                self.refuse_read(id, effects);
            }
        }
    }

    fn refuse_read(&mut self, id: ReadId, effects: &mut impl Sink<C>) {
        let refusal = NotLeader { leader: self.leader() };
        effects.push(Effect::ReadRefused { id, refusal });
    }

    /// The uptime at which a read that arrives now is refused, unless it is answered before.
    pub(crate) fn read_deadline(&self) -> u64 {
        self.uptime.saturating_add(self.config.election_timeout_max.saturating_mul(READ_TIMEOUTS))
    }

    /// The uptime at which the oldest read is refused; none if no read waits.
    #[inline]
    pub(super) fn first_read_due(&self) -> Option<u64> {
        match &self.role {
            Role::Leader(leader) => leader.reads.first().map(|read| read.due),
            Role::Follower { .. } | Role::PreCandidate { .. } | Role::Candidate { .. } => {
                self.forwarded.first().map(|read| read.due)
            }
        }
    }

    /// Refuses the reads that have waited too long. A follower refuses those that it forwarded.
    pub(super) fn refuse_overdue_reads(&mut self, effects: &mut impl Sink<C>) {
        let now = self.uptime;
        if self.first_read_due().is_none_or(|due| now < due) {
            return;
        }
        let forwarded = self.forwarded.extract_if(.., |read| read.due <= now);
        let mut overdue: Vec<ReadId> = forwarded.map(|read| read.id).collect();
        if let Role::Leader(leader) = &mut self.role {
            let reads = leader.reads.extract_if(.., |read| read.due <= now);
            overdue.extend(reads.filter(|read| read.asker.is_none()).map(|read| read.id));
        }
        self.refuse_reads(overdue, effects);
    }

    /// A follower forwards a read. If this server is not leader, the follower will hear from the
    /// leader itself.
    pub(super) fn handle_read_index(
        &mut self,
        asker: NodeId,
        id: ReadId,
        effects: &mut impl Sink<C>,
    ) {
        if self.is_leader() {
            effects.reason(|| Reason::ReadWaits);
            self.queue_read(id, Some(asker), effects);
        } else {
            effects.reason(|| Reason::OnlyForLeader);
        }
    }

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

    /// Assigns a read to the next round and begins that round, unless earlier reads still wait for
    /// theirs. In that case all reads that arrive in the meantime share the round after it.
    fn queue_read(&mut self, id: ReadId, asker: Option<NodeId>, effects: &mut impl Sink<C>) {
        let (index, due) = (self.readable_index(), self.read_deadline());
        let Role::Leader(leader) = &mut self.role else { return };
        let is_idle = leader.reads.is_empty();
        let round = rules::round_for_read(self.bugs, leader.round);
        leader.reads.push(PendingRead { id, asker, round, index, due });
        if is_idle {
            self.send_heartbeats(effects);
            self.serve_reads(effects);
        }
    }

    /// The index that a read must wait for; none while the leader cannot know it.
    fn readable_index(&self) -> Option<LogIndex> {
        let committed = self.log.term_at(self.commit_index);
        rules::knows_what_is_committed(self.bugs, committed, self.current_term)
            .then_some(self.commit_index)
    }

    /// Answers the reads whose round a majority has acknowledged, and begins the next round if more
    /// reads wait.
    #[inline]
    pub(super) fn serve_reads(&mut self, effects: &mut impl Sink<C>) {
        if matches!(&self.role, Role::Leader(leader) if !leader.reads.is_empty()) {
            self.serve_waiting_reads(effects);
        }
    }

    fn serve_waiting_reads(&mut self, effects: &mut impl Sink<C>) {
        let acknowledged = self.acknowledged_round();
        let readable = self.readable_index();
        let Role::Leader(leader) = &mut self.role else { return };
        let mut ready = Vec::new();
        leader.reads.retain_mut(|read| {
            // A read that arrived before the no-op was committed waits for it, then reads the state
            // after it.
            read.index = read.index.or(readable);
            match read.index {
                Some(index) if read.round <= acknowledged => {
                    ready.push((*read, index));
                    false
                }
                _ => true,
            }
        });
        let wants_round = leader.reads.iter().any(|read| read.round > leader.round);
        let is_out = acknowledged < leader.round;
        for (PendingRead { id, asker, .. }, index) in ready {
            match asker {
                None => effects.push(Effect::ReadReady { id, index }),
                Some(asker) => {
                    self.send_as_leader(asker, Message::ReadIndexResponse { id, index }, effects);
                }
            }
        }
        if wants_round && !is_out {
            self.send_heartbeats(effects);
        }
    }

    /// The latest round that a majority has acknowledged, counting this leader.
    fn acknowledged_round(&self) -> u64 {
        let Role::Leader(leader) = &self.role else { return 0 };
        let mut progress_of = leader.progress_in_turn();
        let reached = |server: NodeId| {
            if server == self.id {
                return LogIndex(leader.round);
            }
            LogIndex(progress_of(server).map_or(0, |one| one.round))
        };
        self.membership().majority_index(reached).0
    }

    /// Whether no other server can have been elected since a majority last acknowledged a round.
    /// The servers that acknowledged it vote for nobody during the shortest election timeout after
    /// that (leader stickiness), as long as the clocks stay within the allowed drift.
    fn holds_lease(&self) -> bool {
        let Role::Leader(leader) = &self.role else { return false };
        let Some(drift) = self.config.lease_drift else { return false };
        // Once the leader's removal is committed, the only voter that is left protects nobody.
        if !self.config.leader_stickiness || leader.gave_up_lease || !self.may_lead() {
            return false;
        }
        let acknowledged = self.acknowledged_round();
        let Some(began) = leader.round_began(acknowledged) else { return false };
        let kept = u64::from(1000u32.saturating_sub(drift));
        let lease = rules::lease(self.bugs, self.config.election_timeout_min, kept);
        self.readable_index().is_some() && leader.age.saturating_sub(began) < lease
    }

    /// Removes and returns the reads that came to this server, because it is no longer leader or
    /// follows another one.
    pub(super) fn take_reads(&mut self) -> Vec<ReadId> {
        let mut orphans: Vec<ReadId> = self.forwarded.drain(..).map(|read| read.id).collect();
        if let Role::Leader(leader) = &mut self.role {
            let own = leader.reads.drain(..).filter(|read| read.asker.is_none());
            orphans.extend(own.map(|read| read.id));
        }
        orphans
    }

    /// Refuses these reads and names the server that this one now considers the leader, if any.
    pub(super) fn refuse_reads(&mut self, orphans: Vec<ReadId>, effects: &mut impl Sink<C>) {
        for id in orphans {
            self.refuse_read(id, effects);
        }
    }
}
