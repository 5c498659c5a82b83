//! Membership changes (paper §6, diss. §4). New servers first catch up as learners. Then decisions
//! need majorities of the old and the new voters, and finally of the new voters alone. The leader
//! drives a change; a later leader completes a joint one.

use super::effects::{Change, ChangeRefused, Effect, Event, Sink};
use super::log::Payload;
use super::membership::Membership;
use super::progress::Progress;
use super::role::{Leader, PendingChange, Role};
use super::rules;
use super::server::Server;
use super::switches;
use crate::sorted::sort_few;
use crate::types::{LogIndex, NodeId};
use std::sync::Arc;

/// The number of rounds after which a new server that still lags is given up (diss. §4.2.1 uses
/// ten).
const ROUNDS_MAX: u32 = 10;

impl<C: Clone> Server<C> {
    /// Starts a change of members, if it is possible now.
    #[inline(never)]
    pub(super) fn change_membership(&mut self, change: Change, effects: &mut impl Sink<C>) {
        let target = Membership::new(change.voters).with_learners(change.learners);
        let outcome = self.check_change(&target);
        effects.push(Effect::ChangeAccepted(outcome));
        if outcome.is_err() {
            return;
        }
        let (_, current) = self.memberships.latest();
        let newcomers: Vec<NodeId> =
            target.voters().iter().copied().filter(|&server| !current.contains(server)).collect();
        let next = if newcomers.is_empty() {
            None
        } else {
            let learners = current.learners().iter().copied().chain(newcomers);
            Some(Membership::new(current.voters().iter().copied()).with_learners(learners))
        };
        let round_target = self.log.last_index();
        if let Role::Leader(leader) = &mut self.role {
            leader.pending_change = Some(PendingChange {
                target,
                round_target,
                round_age: 0,
                idle: 0,
                reached: LogIndex::ZERO,
                rounds: 0,
            });
        }
        match next {
            Some(learning) => self.enter_membership(learning, effects),
            None => self.advance_pending_change(effects),
        }
    }

    #[doc(hidden)]
    pub fn check_change(&self, target: &Membership) -> Result<(), ChangeRefused> {
        let Role::Leader(leader) = &self.role else { return Err(ChangeRefused::NotLeader) };
        let (index, current) = self.memberships.latest();
        // A removed leader stays only until its successor is ready.
        if !self.may_lead() && !current.is_joint() && leader.transfer.is_some() {
            return Err(ChangeRefused::NotLeader);
        }
        if target.voters().is_empty() {
            return Err(ChangeRefused::NoVoters);
        }
        if leader.pending_change.is_some() || current.is_joint() || index > self.commit_index {
            return Err(ChangeRefused::ChangeUnderWay);
        }
        let committed = self.log.term_at(self.commit_index);
        if !rules::may_change_membership(self.bugs, committed, self.current_term) {
            return Err(ChangeRefused::NothingCommittedYet);
        }
        if !self.config.joint_consensus && differ_by_more_than_one(current, target) {
            return Err(ChangeRefused::TooMuchAtOnce);
        }
        Ok(())
    }

    /// Time passes for a change that waits for new servers to catch up.
    pub(super) fn tick_pending_change(&mut self, elapsed: u64, effects: &mut impl Sink<C>) {
        if let Role::Leader(Leader { pending_change: Some(pending_change), .. }) = &mut self.role {
            pending_change.round_age = pending_change.round_age.saturating_add(elapsed);
            pending_change.idle = pending_change.idle.saturating_add(elapsed);
            if pending_change.idle > self.change_patience() {
                self.abandon_pending_change(effects);
            }
        }
    }

    /// A follower that has asked for the chunk at offset `from` now asks for the one at `to`. A
    /// change waits for a new server whose snapshot advances, unless it begins again too often.
    pub(super) fn note_chunk_for_change(&mut self, follower: NodeId, from: u64, to: u64) {
        let is_voter = self.membership().is_voter(follower);
        let Role::Leader(Leader { pending_change: Some(change), .. }) = &mut self.role else {
            return;
        };
        let is_new = !is_voter && change.target.is_voter(follower);
        if !is_new || !self.limits.revision.waits_for_new_servers() || change.rounds >= ROUNDS_MAX {
            return;
        }
        if to == 0 {
            change.rounds += 1;
        } else if to > from {
            change.idle = 0;
        }
    }

    /// Maximum ticks for one round of catching up, counted from the last acknowledged chunk or entry.
    pub(super) fn change_patience(&self) -> u64 {
        self.config.election_timeout_max.saturating_mul(ROUNDS_MAX.into())
    }

    fn abandon_pending_change(&mut self, effects: &mut impl Sink<C>) {
        if let Role::Leader(leader) = &mut self.role
            && leader.pending_change.take().is_some()
        {
            effects.event(Event::ChangeAbandoned);
        }
    }

    /// Continues a change once its new servers have caught up. That is the case when a round of
    /// catching up took less than an election timeout: they will then not delay the others (diss.
    /// §4.2.1).
    #[inline]
    pub(super) fn advance_pending_change(&mut self, effects: &mut impl Sink<C>) {
        if matches!(self.role, Role::Leader(Leader { pending_change: Some(_), .. })) {
            self.continue_pending_change(effects);
        }
    }

    fn continue_pending_change(&mut self, effects: &mut impl Sink<C>) {
        let (index, current) = self.memberships.latest();
        let Role::Leader(Leader { pending_change: Some(pending_change), progress, .. }) =
            &mut self.role
        else {
            return;
        };
        if index > self.commit_index || current.is_joint() {
            return;
        }
        let is_behind = |one: &&Progress| {
            pending_change.target.is_voter(one.server)
                && !current.is_voter(one.server)
                && one.match_index < pending_change.round_target
        };
        if let Some(slowest) = progress.iter().filter(is_behind).map(|one| one.match_index).min() {
            if pending_change.reached < slowest && self.limits.revision.waits_for_new_servers() {
                pending_change.reached = slowest;
                pending_change.idle = 0;
            }
            return;
        }
        let learns = pending_change.target.voters().iter().any(|&server| !current.is_voter(server));
        if learns && pending_change.round_age > self.config.election_timeout_min {
            pending_change.rounds += 1;
            (pending_change.round_target, pending_change.round_age) = (self.log.last_index(), 0);
            pending_change.idle = 0;
            if pending_change.rounds >= ROUNDS_MAX {
                return self.abandon_pending_change(effects);
            }
            // A new server that already has all entries has completed this round, too. Without new
            // entries no response would come to report that.
            return self.continue_pending_change(effects);
        }
        let target = pending_change.target.clone();
        let is_small = current.voters() == target.voters() || !self.config.joint_consensus;
        let next = if is_small { target } else { current.joint_with(&target) };
        if let Role::Leader(leader) = &mut self.role {
            leader.pending_change = None;
        }
        if next != **self.memberships.latest().1 {
            self.enter_membership(next, effects);
        }
    }

    /// Appends a new membership to the leader's log. It is in force immediately.
    fn enter_membership(&mut self, membership: Membership, effects: &mut impl Sink<C>) {
        self.append_own(Payload::Membership(Arc::new(membership)), effects);
        self.replicate(effects);
    }

    /// Notes that a membership has entered the log at `index`.
    pub(super) fn note_membership(
        &mut self,
        index: LogIndex,
        membership: &Arc<Membership>,
        effects: &mut impl Sink<C>,
    ) {
        self.memberships.push(index, membership.clone());
        effects.event(Event::MembershipEntered { index, membership: membership.clone() });
        self.adjust_progress();
        self.keep_transfer_to_voter(effects);
    }

    /// A leader sends to all members, and to removed servers until their removal is committed.
    fn adjust_progress(&mut self) {
        let last = self.log.last_index();
        let (id, (_, membership)) = (self.id, self.memberships.latest());
        let members = membership.members();
        let Role::Leader(leader) = &mut self.role else { return };
        for one in &mut leader.progress {
            one.leaves = !members.contains(&one.server);
        }
        for &member in members.iter().filter(|&&member| member != id) {
            if leader.progress.iter().all(|one| one.server != member) {
                leader.take_up(member, last);
            }
        }
        sort_few(&mut leader.progress, |a, b| a.server < b.server);
    }

    /// The leader's commit index has increased, which may complete a step of a change.
    pub(super) fn membership_committed(&mut self, effects: &mut impl Sink<C>) {
        let (index, current) = self.memberships.latest();
        let is_committed = index <= self.commit_index;
        if !self.is_leader() || !switches::may_go_on(self.bugs, is_committed, current.is_joint()) {
            return;
        }
        if current.is_joint() {
            // It does not matter which leader began the change: C-old,new can only be followed by
            // C-new (Figure 11).
            let next = current.without_outgoing();
            return self.enter_membership(next, effects);
        }
        let is_voter = current.is_voter(self.id);
        self.dismiss_leaving(effects);
        if is_voter {
            self.advance_pending_change(effects);
        } else {
            self.send_heartbeats(effects);
            self.leave_if_removed(effects);
        }
    }

    /// Tells removed servers that their removal is committed, then forgets them.
    fn dismiss_leaving(&mut self, effects: &mut impl Sink<C>) {
        let leaves = |leader: &Leader| leader.progress.iter().any(|one| one.leaves);
        if matches!(&self.role, Role::Leader(leader) if leaves(leader)) {
            self.send_heartbeats(effects);
            if let Role::Leader(leader) = &mut self.role {
                leader.dismiss_leaving();
            }
        }
    }
}

fn differ_by_more_than_one(a: &Membership, b: &Membership) -> bool {
    let missing = |from: &Membership, to: &Membership| {
        from.voters().iter().filter(|voter| !to.voters().contains(voter)).count()
    };
    missing(a, b) + missing(b, a) > 1
}
