//! One Raft server, and its entry points [`Server::step`] and [`Server::propose_all`].

use super::bug::BugSet;
use super::config::Config;
use super::effects::{ChangeRefused, Effect, Event, Input, NotLeader, Sink};
use super::limits::{Limits, SizeOf};
use super::membership::Membership;
use super::role::Role;
use super::state::{State, Unsaved};
use super::stored::Durable;
use crate::rng::Rng;
use crate::types::NodeId;

/// The consensus of one server. `C` is the type of commands, which are opaque here and should be
/// cheap to clone (an `Arc`, for example).
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Server<C> {
    pub(super) state: State<C>,
    pub(super) role: Role,
}

impl<C: Clone> Server<C> {
    /// A server that stores no founders and names no cluster, for a driver that does both itself.
    #[doc(hidden)]
    pub fn new(
        id: NodeId,
        membership: Membership,
        config: Config,
        bugs: BugSet,
        durable: Durable<C>,
        rng: Rng,
    ) -> Self {
        let state = State::new(id, membership, config, bugs, durable, rng);
        Self { state, role: Role::Follower { leader: None } }
    }

    /// Before the first step: sets the limits. `size_of` gives the bytes of a command in a message.
    #[must_use]
    pub fn with_limits(mut self, limits: Limits, size_of: fn(&C) -> usize) -> Self {
        self.state.limits = limits;
        self.state.size_of = SizeOf(size_of);
        self
    }

    #[cfg(feature = "lab")]
    pub(crate) fn forget_bugs(&mut self) {
        self.state.bugs = BugSet::NONE;
    }

    /// The way to change a server. What follows from `input` is added to `effects`.
    #[inline(always)]
    pub fn step(&mut self, input: Input<C>, effects: &mut impl Sink<C>) {
        let Self { state, role } = self;
        match input {
            // In every role.
            Input::Tick { elapsed } => self.tick(elapsed, effects),
            Input::Receive(envelope) => self.receive(envelope, effects),
            Input::Persisted(id) => self.persisted(id, effects),
            Input::Read { id, kind } => self.read(id, kind, effects),
            Input::Compact { up_to, data } => self.compact(up_to, data, effects),

            // As leader.
            Input::Propose(command) if let Role::Leader(leader) = role => {
                leader.propose(state, command, effects);
                // Entries that wait to be sent together may also wait to be written together: no
                // message relies on them yet.
                if leader.is_holding_back(state) {
                    return;
                }
            }
            Input::Heartbeat if let Role::Leader(leader) = role => leader.heartbeat(state, effects),
            Input::ChangeMembership(change) if let Role::Leader(leader) = role => {
                leader.change_membership(state, change, effects);
            }
            Input::TransferLeadership { to } if let Role::Leader(leader) = role => {
                leader.start_transfer(state, to, effects);
            }
            Input::ElectionTimeout if self.is_leader() => {}

            // In the other roles.
            Input::ElectionTimeout => self.time_out_early(effects),
            Input::Propose(_) => self.refuse_proposal(effects),
            Input::ChangeMembership(_) => {
                effects.push(Effect::ChangeAccepted(Err(ChangeRefused::NotLeader)));
            }
            Input::Heartbeat | Input::TransferLeadership { .. } => {}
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
        if let Role::Leader(leader) = &mut self.role {
            for command in commands {
                leader.accept(&mut self.state, command, effects);
            }
            leader.replicate(&mut self.state, effects);
            if leader.is_holding_back(&self.state) {
                return;
            }
        } else {
            commands.into_iter().for_each(|_| self.refuse_proposal(effects));
        }
        self.end_step(effects);
    }

    fn refuse_proposal(&self, effects: &mut impl Sink<C>) {
        effects.push(Effect::Proposed(Err(NotLeader { leader: self.leader() })));
    }

    /// Writes what the step has changed.
    #[inline(always)]
    pub(super) fn end_step(&mut self, effects: &mut impl Sink<C>) {
        self.state.save(effects);
        // A write that was durable immediately is handled at the end of the step, as if the disk
        // had reported it in the next one.
        while let Some(id) = self.state.saved_at_once.take() {
            self.persisted(id, effects);
            self.state.save(effects);
        }
        debug_assert_eq!(self.state.unsaved, Unsaved::default());
        debug_assert_eq!(self.check_invariants(), Ok(()), "an invariant of {}", self.state.id);
    }

    fn tick(&mut self, elapsed: u64, effects: &mut impl Sink<C>) {
        self.state.pass_time(elapsed);
        if let Role::Leader(leader) = &mut self.role
            && leader.tick(&mut self.state, elapsed, effects).is_break()
        {
            self.become_follower(None, effects);
        }
        if elapsed < self.state.timer {
            self.state.timer -= elapsed;
        } else if let Role::Leader(leader) = &mut self.role {
            // Only a leader of a teaching scenario owes a no-op.
            leader.append_owed_noop(&mut self.state, effects);
            leader.heartbeat(&mut self.state, effects);
        } else {
            self.time_out(effects);
        }
        self.refuse_overdue_reads(effects);
    }

    /// Becomes a follower of `leader`, if known, in the current term. A running election timer is
    /// not restarted: only a message from the leader or a vote for a candidate does that (Figure
    /// 2).
    pub(super) fn become_follower(&mut self, leader: Option<NodeId>, effects: &mut impl Sink<C>) {
        // Usually the server already follows that leader, because this runs for every message from
        // it.
        if !matches!(self.role, Role::Follower { leader: known } if known == leader) {
            self.change_to_follower(leader, effects);
        }
    }

    #[cold]
    fn change_to_follower(&mut self, leader: Option<NodeId>, effects: &mut impl Sink<C>) {
        let was_leader = self.is_leader();
        let orphans =
            if was_leader || self.leader() != leader { self.take_reads() } else { Vec::new() };
        let state = &mut self.state;
        if !matches!(self.role, Role::Follower { .. }) {
            effects.event(Event::SteppedDown { term: state.current_term, was_leader });
            if state.bugs.forgets_vote() {
                state.voted_for = None;
                state.unsaved.hard_state = true;
            }
        }
        if was_leader {
            state.kept = None;
            state.restart_election_timer();
        }
        self.role = Role::Follower { leader };
        self.refuse_reads(orphans, effects);
    }
}
