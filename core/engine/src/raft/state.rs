//! What a server has in every role: Figure 2's "state on all servers", its timers, and what it knows
//! about its disk. The state that exists only in one role is in `role.rs`.

use super::bug::BugSet;
use super::cluster_id::ClusterId;
use super::config::Config;
use super::effects::WriteId;
use super::limits::{Limits, SizeOf};
use super::log::{Batch, Entry, Incoming, Kept, Log, Payload, Snapshot};
use super::membership::{Membership, Memberships};
use super::message::Envelope;
use super::role::Forwarded;
use super::stored::Durable;
use crate::rng::Rng;
use crate::types::{EntryId, LogIndex, NodeId, Term};
use std::collections::VecDeque;
use std::sync::Arc;

/// All of a server except its role.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct State<C> {
    pub(super) id: NodeId,
    pub(super) memberships: Memberships,
    pub(super) config: Config,
    pub(super) limits: Limits,
    pub(super) size_of: SizeOf<C>,
    pub(super) bugs: BugSet,
    pub(super) rng: Rng,
    /// Whether its invariants must hold, see `invariants.rs`.
    pub(super) is_sound: bool,
    /// Its cluster; none until an added server has joined one, or if the driver keeps clusters apart.
    pub(super) cluster: Option<ClusterId>,

    // Persistent state on all servers (Figure 2). Every change is noted in `unsaved`, and written
    // before the messages that rely on it.
    pub(super) current_term: Term,
    pub(super) voted_for: Option<NodeId>,
    pub(super) log: Log<C>,
    /// The entries most recently sent, written or received. A cache of the log, not written itself.
    pub(super) batch: Batch<C>,
    /// The latest snapshot, which covers the log up to its base. None while nothing is compacted.
    pub(super) snapshot: Option<Arc<Snapshot>>,
    /// Compacted entries that followers still need. Not written; none unless this server is leader.
    pub(super) kept: Option<Box<Kept<C>>>,

    // Volatile state on all servers. `last_applied` never exceeds `commit_index`.
    pub(super) commit_index: LogIndex,
    pub(super) last_applied: LogIndex,
    /// The highest index that a leader has reported as committed since the start.
    pub(super) heard_commit: LogIndex,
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
    /// The founders and the joined cluster, if the disk lacks them. They are written before the next term
    /// and vote.
    pub(super) unsaved_founders: Option<Arc<Membership>>,
    pub(super) unsaved_cluster: Option<ClusterId>,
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

impl<C: Clone> State<C> {
    /// The state of a server that starts from the contents of its disk.
    pub(super) fn new(
        id: NodeId,
        membership: Membership,
        config: Config,
        bugs: BugSet,
        durable: Durable<C>,
        rng: Rng,
    ) -> Self {
        let base = durable.snapshot.as_ref().map_or(EntryId::ZERO, |snapshot| snapshot.last);
        let is_sound = !bugs.any() && durable.check().is_ok();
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
        let mut state = Self {
            id,
            memberships,
            config,
            limits: Limits::default(),
            size_of: SizeOf::default(),
            bugs,
            rng,
            is_sound,
            cluster: None,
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
            heard_commit: LogIndex::ZERO,
            uptime: 0,
            timer: 0,
            timer_length: 0,
            ticks_since_leader_contact: None,
            start: Start::Uncounted(durable.current_term),
            pre_votes: 0,
            forwards: 0,
            unsaved: Unsaved::default(),
            unsaved_founders: None,
            unsaved_cluster: None,
            last_write: WriteId(0),
            last_hard_state_write: WriteId(0),
            saved_at_once: None,
            writing: VecDeque::new(),
            snapshot_write: None,
            held: VecDeque::new(),
        };
        state.restart_election_timer();
        if state.config.leader_stickiness && state.current_term > Term(0) {
            state.vote_lockout = state.config.election_timeout_min;
        }
        state
    }

    /// The membership in force: the latest one in the log, committed or not.
    pub(super) fn membership(&self) -> &Membership {
        self.memberships.latest().1
    }

    /// Whether this server has a vote in the committed membership or in a later one.
    pub(super) fn may_lead(&self) -> bool {
        self.memberships.may_vote(self.id, self.commit_index)
    }

    /// Enters a later term. This server has not voted in it yet.
    pub(super) fn enter_term(&mut self, term: Term) {
        debug_assert!(self.current_term < term, "the term only increases");
        self.current_term = term;
        if !self.bugs.keeps_old_vote() {
            self.voted_for = None;
        }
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

    /// Advances all clocks except `timer`.
    pub(super) fn pass_time(&mut self, elapsed: u64) {
        self.uptime = self.uptime.saturating_add(elapsed);
        self.vote_lockout = self.vote_lockout.saturating_sub(elapsed);
        if let Some(ticks) = &mut self.ticks_since_leader_contact {
            *ticks = ticks.saturating_add(elapsed);
        }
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
