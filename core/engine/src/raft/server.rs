//! One Raft server: its state (Figure 2), its single entry point [`Server::step`], and the changes
//! of term and role.

use super::bug::BugSet;
use super::config::Config;
use super::effects::{Effect, Event, Input, NotLeader, Sink, WriteId};
use super::limits::{Limits, SizeOf};
use super::log::{Batch, Entry, Incoming, Kept, Log, Payload, Snapshot};
use super::membership::{Membership, Memberships};
use super::message::Envelope;
use super::role::{Forwarded, Leader, Leaders, Role};
use super::stored::Durable;
use super::switches;
use crate::reason::Reason;
use crate::rng::Rng;
use crate::types::{EntryId, LogIndex, NodeId, Term};
use std::collections::VecDeque;
use std::sync::Arc;

/// The consensus of one server. `C` is the type of commands, which are opaque here and should be
/// cheap to clone (an `Arc`, for example).
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Server<C> {
    pub(super) id: NodeId,
    pub(super) memberships: Memberships,
    pub(super) config: Config,
    pub(super) limits: Limits,
    pub(super) size_of: SizeOf<C>,
    pub(super) bugs: BugSet,
    pub(super) rng: Rng,
    /// Whether its invariants must hold, see `invariants.rs`.
    pub(super) is_sound: bool,
    pub(super) leaders: Leaders,

    // Persistent state on all servers (Figure 2). Every change is noted in `unsaved`, and written
    // before the messages that rely on it.
    pub(super) current_term: Term,
    pub(super) voted_for: Option<NodeId>,
    pub(super) log: Log<C>,
    /// The entries most recently sent, written or received.
    pub(super) batch: Batch<C>,
    /// The latest snapshot, which covers the log up to its base. None while nothing is compacted.
    pub(super) snapshot: Option<Arc<Snapshot>>,
    /// Compacted entries that followers still need. None unless this server is leader.
    pub(super) kept: Option<Box<Kept<C>>>,

    // Volatile state on all servers. `last_applied` never exceeds `commit_index`.
    pub(super) commit_index: LogIndex,
    pub(super) last_applied: LogIndex,
    pub(super) role: Role,
    /// Ticks since the start.
    pub(super) uptime: u64,
    /// Ticks until the election timeout or, for a leader, until the next heartbeat.
    pub(super) timer: u64,
    /// The ticks with which `timer` began.
    pub(super) timer_length: u64,
    /// Ticks since this server last heard a leader, of this term or an earlier one. None if it
    /// never did, or if it has given that leader up.
    pub(super) ticks_since_leader_contact: Option<u64>,
    /// Ticks for which it still ignores candidates although it knows no leader. It may have promised
    /// to protect one just before a restart, or before its election timer was fired by hand.
    pub(super) vote_lockout: u64,
    /// Reads forwarded to the leader and not answered yet, oldest first.
    pub(super) forwarded: Vec<Forwarded>,
    /// The latest round of the current term's leader that this server has acknowledged; 0 if none.
    pub(super) answered_round: u64,
    /// A snapshot of which some chunks have arrived.
    pub(super) incoming: Option<Incoming>,
    /// What tells the ids of this start's requests from those of earlier starts.
    pub(super) start: Start,
    /// The numbers of attempts at a pre-vote, and of forwarded reads, since the start.
    pub(super) pre_votes: u64,
    pub(super) forwards: u64,

    // Durability: what is known about the disk.
    pub(super) unsaved: Unsaved,
    /// The founders, if the disk lacks them. They are written before the next term and vote.
    pub(super) unsaved_founders: Option<Arc<Membership>>,
    pub(super) last_write: WriteId,
    /// The last write of term and vote. Never above `last_write`. A leader's messages rely only on
    /// this one: it may send entries while its own disk is still writing them (diss. §10.2.1).
    pub(super) last_hard_state_write: WriteId,
    /// The last write that the disk reported durable immediately, within this step. None between
    /// steps.
    pub(super) saved_at_once: Option<WriteId>,
    /// Unfinished writes that extend the log, oldest first, each with the last index it makes
    /// durable.
    pub(super) writing: VecDeque<(WriteId, LogIndex)>,
    /// The snapshots that the disk is writing; none if all are durable.
    pub(super) snapshot_write: Option<SnapshotWrite>,
    /// The messages that wait for those snapshots, oldest first, each with the write it relies on.
    /// Empty if all snapshots are durable.
    pub(super) held: VecDeque<(WriteId, Envelope<C>)>,
    /// The last index that would survive a crash. Decreases only when entries are removed.
    pub(super) durable_index: LogIndex,
}

/// Changes of persistent state that no write covers yet. Empty between steps, except for new
/// entries that wait to be written together (`coalesce`).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Unsaved {
    pub(super) hard_state: bool,
    pub(super) snapshot: bool,
    pub(super) log_from: Option<LogIndex>,
}

/// The unfinished writes of snapshots, see `slow_write.rs`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) struct SnapshotWrite {
    /// The first and the last of them.
    pub(super) first: WriteId,
    pub(super) last: WriteId,
    /// The furthest write that the disk has reported meanwhile; 0 if none. Below `last`.
    pub(super) reported: WriteId,
    /// The uptime at which the first of them began.
    pub(super) since: u64,
    /// The uptime at which `reported` last increased. Never below `since`.
    pub(super) progressed: u64,
    /// Whether the last one is the leader's snapshot, and not this server's own.
    pub(super) is_installed: bool,
}

/// What a server knows about its start id, see `ids.rs`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) enum Start {
    /// The server started in this term, and has not needed a start id yet.
    Uncounted(Term),
    /// The server started in this term, and has written this id to its disk.
    Counted(Term, u32),
    /// The driver gave this id.
    Given(u64),
}

impl<C: Clone> Server<C> {
    /// [`Server::start`] with teaching bugs, and without its checks. It stores no founders.
    #[doc(hidden)]
    pub fn new(
        id: NodeId,
        membership: Membership,
        config: Config,
        bugs: BugSet,
        durable: Durable<C>,
        rng: Rng,
    ) -> Self {
        let base = durable.snapshot.as_ref().map_or(EntryId::ZERO, |snapshot| snapshot.last);
        let is_sound = switches::is_correct(bugs) && durable.check().is_ok();
        let log = Log::after_base(base, durable.log);
        let first = match &durable.snapshot {
            Some(snapshot) => snapshot.membership.clone(),
            None => Arc::new(membership),
        };
        let mut memberships = Memberships::new(first, base.index);
        for index in base.index.up_to(log.last_index()) {
            if let Some(Entry { payload: Payload::Membership(membership), .. }) = log.entry(index) {
                memberships.push(index, membership.clone());
            }
        }
        let mut server = Self {
            id,
            memberships,
            config,
            limits: Limits::default(),
            size_of: SizeOf::default(),
            bugs,
            rng,
            is_sound,
            leaders: Leaders::default(),
            current_term: durable.current_term,
            voted_for: durable.voted_for,
            durable_index: log.last_index(),
            log,
            batch: Batch::default(),
            snapshot: durable.snapshot,
            kept: None,
            vote_lockout: 0,
            forwarded: Vec::new(),
            answered_round: 0,
            incoming: None,
            commit_index: base.index,
            last_applied: base.index,
            role: Role::Follower { leader: None },
            uptime: 0,
            timer: 0,
            timer_length: 0,
            ticks_since_leader_contact: None,
            start: Start::Uncounted(durable.current_term),
            pre_votes: 0,
            forwards: 0,
            unsaved: Unsaved::default(),
            unsaved_founders: None,
            last_write: WriteId(0),
            last_hard_state_write: WriteId(0),
            saved_at_once: None,
            writing: VecDeque::new(),
            snapshot_write: None,
            held: VecDeque::new(),
        };
        server.restart_election_timer();
        if server.config.leader_stickiness && server.current_term > Term(0) {
            server.vote_lockout = server.config.election_timeout_min;
        }
        server
    }

    /// Before the first step: sets the limits. `size_of` gives the bytes of a command in a message.
    #[must_use]
    pub fn with_limits(self, limits: Limits, size_of: fn(&C) -> usize) -> Self {
        Self { limits, size_of: SizeOf(size_of), ..self }
    }

    #[cfg(feature = "lab")]
    pub(crate) fn forget_bugs(&mut self) {
        self.bugs = BugSet::NONE;
    }

    /// The way to change a server. What follows from `input` is added to `effects`.
    #[expect(clippy::inline_always, reason = "a service around it has a step of its own: one call")]
    #[inline(always)]
    pub fn step(&mut self, input: Input<C>, effects: &mut impl Sink<C>) {
        match input {
            Input::Tick { elapsed } => self.tick(elapsed, effects),
            Input::Receive(envelope) => self.receive(envelope, effects),
            Input::Propose(command) => {
                self.propose(command, effects);
                // Entries that wait to be sent together may also wait to be written together: no
                // message relies on them yet.
                if self.config.coalesce && self.is_holding_back() {
                    return;
                }
            }
            Input::ElectionTimeout => {
                if !self.is_leader() {
                    self.time_out_early(effects);
                }
            }
            Input::Heartbeat => {
                if self.is_leader() {
                    self.heartbeat_and_serve_reads(effects);
                }
            }
            Input::Read { id, kind } => self.read(id, kind, effects),
            Input::ChangeMembership(change) => self.change_membership(change, effects),
            Input::Compact { up_to, data } => self.compact(up_to, data, effects),
            Input::TransferLeadership { to } => self.start_transfer(to, effects),
            Input::Persisted(id) => self.persisted(id, effects),
        }
        self.end_step(effects);
    }

    /// One step for commands that arrived together. Each has the outcome of an [`Input::Propose`],
    /// but their entries share one write and, as far as `batch_max` allows, one message.
    pub fn propose_all(
        &mut self,
        commands: impl IntoIterator<Item = C>,
        effects: &mut impl Sink<C>,
    ) {
        for command in commands {
            self.accept(command, effects);
        }
        self.replicate(effects);
        if !(self.config.coalesce && self.is_holding_back()) {
            self.end_step(effects);
        }
    }

    #[expect(clippy::inline_always, reason = "it is part of `step`")]
    #[inline(always)]
    pub(super) fn end_step(&mut self, effects: &mut impl Sink<C>) {
        self.save(effects);
        // A write that was durable immediately is handled at the end of the step, as if the disk
        // had reported it in the next one.
        while let Some(id) = self.saved_at_once.take() {
            self.persisted(id, effects);
            self.save(effects);
        }
        debug_assert_eq!(self.check_invariants(), Ok(()), "an invariant of {}", self.id);
    }

    fn tick(&mut self, elapsed: u64, effects: &mut impl Sink<C>) {
        self.uptime = self.uptime.saturating_add(elapsed);
        self.vote_lockout = self.vote_lockout.saturating_sub(elapsed);
        self.ticks_since_leader_contact =
            self.ticks_since_leader_contact.map(|ticks| ticks.saturating_add(elapsed));
        self.tick_leader(elapsed, effects);
        if elapsed < self.timer {
            self.timer -= elapsed;
        } else if self.is_leader() {
            self.append_owed_noop(effects);
            self.heartbeat_and_serve_reads(effects);
        } else {
            self.time_out(effects);
        }
        self.refuse_overdue_reads(effects);
    }

    fn heartbeat_and_serve_reads(&mut self, effects: &mut impl Sink<C>) {
        effects.reason(|| Reason::Heartbeats);
        self.send_heartbeats(effects);
        // If this server has become the only voter, no response will arrive to trigger this.
        self.serve_reads(effects);
    }

    fn propose(&mut self, command: C, effects: &mut impl Sink<C>) {
        if self.accept(command, effects) && !(self.config.coalesce && self.all_await_batches()) {
            self.replicate(effects);
        }
    }

    /// Appends a command to the log, or refuses it. Returns whether it was appended.
    #[inline]
    fn accept(&mut self, command: C, effects: &mut impl Sink<C>) -> bool {
        let refusal = match &self.role {
            Role::Leader(Leader { transfer: None, .. }) => None,
            // The target of a transfer might not receive a command proposed now, so the client
            // should ask that server.
            Role::Leader(leader) => Some(NotLeader { leader: leader.transfer_to() }),
            Role::Follower { .. } | Role::PreCandidate { .. } | Role::Candidate { .. } => {
                Some(NotLeader { leader: self.leader() })
            }
        };
        if let Some(refusal) = refusal {
            effects.push(Effect::Proposed(Err(refusal)));
            return false;
        }
        let id = self.append_own(Payload::Command(command), effects);
        effects.push(Effect::Proposed(Ok(id)));
        true
    }

    /// Whether every follower is busy, and none lacks enough entries to fill a request.
    fn all_await_batches(&self) -> bool {
        let Role::Leader(leader) = &self.role else { return false };
        let last = self.log.last_index();
        leader.progress.iter().all(|one| one.awaits_batch(last, self.config.batch_max))
    }

    /// Whether new entries wait because every follower still has an unanswered request.
    fn is_holding_back(&self) -> bool {
        let Role::Leader(leader) = &self.role else { return false };
        let last = self.log.last_index();
        !leader.progress.is_empty()
            && leader.progress.iter().all(|one| one.is_busy() && one.next_index <= last)
    }

    /// Enters a later term. This server has not voted in it yet.
    pub(super) fn enter_term(&mut self, term: Term) {
        self.current_term = term;
        self.voted_for = switches::vote_in_new_term(self.bugs, self.voted_for);
        self.answered_round = 0;
        self.unsaved.hard_state = true;
    }

    /// Votes for `candidate` in the current term.
    pub(super) fn vote_for(&mut self, candidate: NodeId) {
        if self.voted_for != Some(candidate) {
            self.voted_for = Some(candidate);
            self.unsaved.hard_state = true;
        }
    }

    /// Becomes a follower of `leader`, if known, in the current term. A running election timer is
    /// not restarted: only a message from the leader or a vote for a candidate does that (Figure
    /// 2).
    #[inline]
    pub(super) fn become_follower(&mut self, leader: Option<NodeId>, effects: &mut impl Sink<C>) {
        // Usually the server already follows that leader, because this runs for every message from
        // it.
        if !matches!(self.role, Role::Follower { leader: known } if known == leader) {
            self.change_to_follower(leader, effects);
        }
    }

    fn change_to_follower(&mut self, leader: Option<NodeId>, effects: &mut impl Sink<C>) {
        let was_leader = self.is_leader();
        let orphans =
            if was_leader || self.leader() != leader { self.take_reads() } else { Vec::new() };
        if !matches!(self.role, Role::Follower { .. }) {
            effects.event(Event::SteppedDown { term: self.current_term, was_leader });
            if !switches::keeps_vote(self.bugs) {
                self.voted_for = None;
                self.unsaved.hard_state = true;
            }
        }
        if was_leader {
            self.kept = None;
            self.restart_election_timer();
        }
        self.role = Role::Follower { leader };
        self.refuse_reads(orphans, effects);
    }

    /// Restarts the election timer with a new random timeout.
    pub(super) fn restart_election_timer(&mut self) {
        let Config { election_timeout_min, election_timeout_max, .. } = self.config;
        let ticks = self.rng.between(election_timeout_min, election_timeout_max).max(1);
        self.start_timer(ticks);
    }

    pub(super) fn start_timer(&mut self, ticks: u64) {
        (self.timer, self.timer_length) = (ticks, ticks);
    }
}
