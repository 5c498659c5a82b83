//! Membership changes (paper §6, diss. §4). New servers first catch up as learners. Then decisions
//! need majorities of the old and the new voters, and finally of the new voters alone. The leader
//! drives a change; a later leader completes a joint one.

use super::effects::{Change, ChangeRefused, Effect, Event, Sink};
use super::log::Payload;
use super::membership::Membership;
use super::progress::Progress;
use super::role::{Leader, PendingChange, Role, Tenure};
use super::rules;
use super::server::Server;
use super::state::State;
use crate::sorted::sort_few;
use crate::types::{LogIndex, NodeId};
use std::ops::ControlFlow::Continue;
use std::sync::Arc;

/// The number of rounds after which a new server that still lags is given up (diss. §4.2.1 uses
/// ten).
const ROUNDS_MAX: u32 = 10;

impl<C: Clone> Server<C> {
    #[doc(hidden)]
    pub fn check_change(&self, target: &Membership) -> Result<(), ChangeRefused> {
        let Role::Leader(leader) = &self.role else { return Err(ChangeRefused::NotLeader) };
        leader.check_change(&self.state, target)
    }
}

impl<C: Clone> State<C> {
    /// Notes that a membership has entered the log at `index`. It is in force immediately.
    pub(super) fn note_membership(
        &mut self,
        index: LogIndex,
        membership: &Arc<Membership>,
        effects: &mut impl Sink<C>,
    ) {
        self.memberships.push(index, membership.clone());
        effects.event(Event::MembershipEntered { index, membership: membership.clone() });
    }

    /// Maximum ticks for one round of catching up, counted from the last acknowledged chunk or entry.
    pub(super) fn change_patience(&self) -> u64 {
        self.config.election_timeout_max.saturating_mul(ROUNDS_MAX.into())
    }
}

impl Leader {
    /// Starts a change of members, if it is possible now.
    pub(super) fn change_membership<C: Clone>(
        &mut self,
        state: &mut State<C>,
        change: Change,
        effects: &mut impl Sink<C>,
    ) {
        let target = Membership::new(change.voters).with_learners(change.learners);
        let outcome = self.check_change(state, &target);
        effects.push(Effect::ChangeAccepted(outcome));
        if outcome.is_err() {
            return;
        }
        let current = state.membership();
        let newcomers: Vec<NodeId> =
            target.voters().iter().copied().filter(|&server| !current.contains(server)).collect();
        self.pending_change = Some(PendingChange {
            target,
            round_target: state.log.last_index(),
            round_age: 0,
            idle: 0,
            reached: LogIndex::ZERO,
            rounds: 0,
        });
        if newcomers.is_empty() {
            return self.advance_pending_change(state, effects);
        }
        let learners = current.learners().iter().copied().chain(newcomers);
        let learning = Membership::new(current.voters().iter().copied()).with_learners(learners);
        self.enter_membership(state, learning, effects);
    }

    fn check_change<C: Clone>(
        &self,
        state: &State<C>,
        target: &Membership,
    ) -> Result<(), ChangeRefused> {
        let (index, current) = state.memberships.latest();
        // A removed leader stays only until its successor is ready.
        if !state.may_lead() && !current.is_joint() && self.transfer.is_some() {
            return Err(ChangeRefused::NotLeader);
        }
        if target.voters().is_empty() {
            return Err(ChangeRefused::NoVoters);
        }
        if self.pending_change.is_some() || current.is_joint() || index > state.commit_index {
            return Err(ChangeRefused::ChangeUnderWay);
        }
        let committed = state.log.term_at(state.commit_index);
        if !rules::may_change_membership(state.bugs, committed, state.current_term) {
            return Err(ChangeRefused::NothingCommittedYet);
        }
        if !state.config.joint_consensus && differ_by_more_than_one(current, target) {
            return Err(ChangeRefused::TooMuchAtOnce);
        }
        Ok(())
    }

    /// A follower that has asked for the chunk at offset `from` now asks for the one at `to`. A
    /// change waits for a new server whose snapshot advances, unless it begins again too often.
    pub(super) fn note_chunk_for_change<C: Clone>(
        &mut self,
        state: &State<C>,
        follower: NodeId,
        from: u64,
        to: u64,
    ) {
        let Some(change) = &mut self.pending_change else { return };
        let is_new = !state.membership().is_voter(follower) && change.target.is_voter(follower);
        if !is_new || !state.limits.revision.waits_for_new_servers() || change.rounds >= ROUNDS_MAX
        {
            return;
        }
        if to == 0 {
            change.rounds += 1;
        } else if to > from {
            change.idle = 0;
        }
    }

    pub(super) fn abandon_pending_change<C>(&mut self, effects: &mut impl Sink<C>) {
        self.pending_change = None;
        effects.event(Event::ChangeAbandoned);
    }

    /// Continues a change once its new servers have caught up. That is the case when a round of
    /// catching up took less than an election timeout: they will then not delay the others (diss.
    /// §4.2.1).
    pub(super) fn advance_pending_change<C: Clone>(
        &mut self,
        state: &mut State<C>,
        effects: &mut impl Sink<C>,
    ) {
        let Some(change) = &mut self.pending_change else { return };
        let (index, current) = state.memberships.latest();
        if index > state.commit_index || current.is_joint() {
            return;
        }
        let is_behind = |one: &&Progress| {
            change.target.is_voter(one.server)
                && !current.is_voter(one.server)
                && one.match_index < change.round_target
        };
        let slowest = self.progress.iter().filter(is_behind).map(|one| one.match_index).min();
        if let Some(slowest) = slowest {
            if change.reached < slowest && state.limits.revision.waits_for_new_servers() {
                change.reached = slowest;
                change.idle = 0;
            }
            return;
        }
        let learns = change.target.voters().iter().any(|&server| !current.is_voter(server));
        if learns && change.round_age > state.config.election_timeout_min {
            change.rounds += 1;
            change.round_target = state.log.last_index();
            (change.round_age, change.idle) = (0, 0);
            if change.rounds >= ROUNDS_MAX {
                return self.abandon_pending_change(effects);
            }
            // A new server that already has all entries has completed this round, too. Without new
            // entries no response would come to report that.
            return self.advance_pending_change(state, effects);
        }
        let target = change.target.clone();
        let is_small = current.voters() == target.voters() || !state.config.joint_consensus;
        let next = if is_small { target } else { current.joint_with(&target) };
        self.pending_change = None;
        if next != **current {
            self.enter_membership(state, next, effects);
        }
    }

    /// Appends a new membership to the leader's log, and replicates it.
    fn enter_membership<C: Clone>(
        &mut self,
        state: &mut State<C>,
        membership: Membership,
        effects: &mut impl Sink<C>,
    ) {
        let membership = Arc::new(membership);
        let entry = state.append_own(Payload::Membership(membership.clone()), effects);
        state.note_membership(entry.index, &membership, effects);
        self.adjust_progress(state);
        // A server that has lost its vote could not start an election, and proposals would be
        // refused until the transfer's time is over.
        if let Some(to) = self.transfer_to()
            && !membership.is_voter(to)
        {
            self.abandon_transfer(to, effects);
        }
        self.replicate(state, effects);
    }

    /// A leader sends to all members, and to removed servers until their removal is committed.
    fn adjust_progress<C: Clone>(&mut self, state: &State<C>) {
        let members = state.membership().members();
        for one in &mut self.progress {
            one.leaves = !members.contains(&one.server);
        }
        for &member in members.iter().filter(|&&member| member != state.id) {
            if self.progress.iter().all(|one| one.server != member) {
                self.take_up(member, state.log.last_index());
            }
        }
        sort_few(&mut self.progress, |a, b| a.server < b.server);
    }

    /// The leader's commit index has increased, which may complete a step of a change.
    pub(super) fn membership_committed<C: Clone>(
        &mut self,
        state: &mut State<C>,
        effects: &mut impl Sink<C>,
    ) -> Tenure {
        let (index, current) = state.memberships.latest();
        if index > state.commit_index && !(state.bugs.leaves_joint_early() && current.is_joint()) {
            return Continue(());
        }
        if current.is_joint() {
            // It does not matter which leader began the change: C-old,new can only be followed by
            // C-new (Figure 11).
            let next = current.without_outgoing();
            self.enter_membership(state, next, effects);
            return Continue(());
        }
        let is_voter = current.is_voter(state.id);
        // Removed servers are told that their removal is committed, and then forgotten.
        if self.progress.iter().any(|one| one.leaves) {
            self.send_heartbeats(state, effects);
            self.dismiss_leaving();
        }
        if !is_voter {
            self.send_heartbeats(state, effects);
            return self.leave_if_removed(state, effects);
        }
        if self.pending_change.is_some() {
            self.advance_pending_change(state, effects);
        }
        Continue(())
    }
}

fn differ_by_more_than_one(a: &Membership, b: &Membership) -> bool {
    let missing = |from: &Membership, to: &Membership| {
        from.voters().iter().filter(|voter| !to.voters().contains(voter)).count()
    };
    missing(a, b) + missing(b, a) > 1
}
