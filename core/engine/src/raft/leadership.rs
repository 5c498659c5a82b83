//! What a leader does besides replication: it checks that a majority still hears it (CheckQuorum,
//! diss. §6.2), and transfers its leadership (diss. §3.10).

use super::effects::{Event, Sink};
use super::message::Message;
use super::role::{Leader, StepDown, Tenure, Transfer};
use super::state::State;
use crate::types::NodeId;
use std::ops::ControlFlow::{Break, Continue};

impl Leader {
    /// Time passes for a leader.
    pub(super) fn tick<C: Clone>(
        &mut self,
        state: &mut State<C>,
        elapsed: u64,
        effects: &mut impl Sink<C>,
    ) -> Tenure {
        self.pass_time(elapsed);
        // The target of a transfer may be down. Clients must not wait for it longer than for an
        // election.
        if let Some(Transfer { to, age }) = self.transfer
            && age >= state.config.election_timeout_max
            && !state.bugs.transfers_for_ever()
        {
            self.abandon_transfer(to, effects);
            self.leave_if_removed(state, effects)?;
        }
        if self.pending_change.as_ref().is_some_and(|it| it.idle > state.change_patience()) {
            self.abandon_pending_change(effects);
        }
        if self.counted >= state.config.election_timeout_min {
            self.check_quorum(state, effects)?;
            self.trim_kept(state);
        }
        Continue(())
    }

    /// Steps down unless a majority has responded since the last check.
    fn check_quorum<C: Clone>(&mut self, state: &State<C>, effects: &mut impl Sink<C>) -> Tenure {
        if state.config.check_quorum && !self.is_heard_by_majority(state) {
            effects.event(Event::QuorumLost { term: state.current_term });
            return Break(StepDown);
        }
        self.counted = 0;
        for follower in &mut self.progress {
            follower.heard = false;
        }
        Continue(())
    }

    fn is_heard_by_majority<C: Clone>(&self, state: &State<C>) -> bool {
        let heard = self.progress.iter().filter(|one| one.heard).map(|one| one.server);
        // A server that is a majority by itself has no successor, and may as well go on reading.
        let counts_itself = !state.has_hung_disk() || state.membership().is_majority(&[state.id]);
        let present: Vec<NodeId> = heard.chain(counts_itself.then_some(state.id)).collect();
        state.membership().is_majority(&present)
    }

    /// Starts to transfer leadership to `to`. Ignored unless `to` is another voter. A second
    /// transfer replaces the first.
    pub(super) fn start_transfer<C: Clone>(
        &mut self,
        state: &mut State<C>,
        to: NodeId,
        effects: &mut impl Sink<C>,
    ) {
        if to != state.id && state.membership().is_voter(to) && self.transfer_to() != Some(to) {
            self.transfer = Some(Transfer { to, age: 0 });
            effects.event(Event::TransferStarted { to });
            self.hand_over_if_ready(state, effects);
        }
    }

    pub(super) fn abandon_transfer<C>(&mut self, to: NodeId, effects: &mut impl Sink<C>) {
        self.transfer = None;
        effects.event(Event::TransferAbandoned { to });
    }

    /// Asks the target of a transfer to start an election, once it has the whole log, so that no
    /// voter's log is ahead of its own. Returns whether it was asked.
    pub(super) fn hand_over_if_ready<C: Clone>(
        &mut self,
        state: &mut State<C>,
        effects: &mut impl Sink<C>,
    ) -> bool {
        let Some(to) = self.transfer_to() else { return false };
        let last = state.log.last_index();
        let is_ready = self.progress.iter().any(|one| one.server == to && one.match_index == last);
        if is_ready {
            self.gave_up_lease = !state.bugs.keeps_lease_in_transfer();
            state.send_as_leader(to, Message::TimeoutNow, effects);
        }
        is_ready
    }

    /// Steps down if this leader's removal is committed. If it is transferring leadership, it
    /// completes that first: otherwise no server would ask for votes before an election timeout.
    pub(super) fn leave_if_removed<C: Clone>(
        &mut self,
        state: &mut State<C>,
        effects: &mut impl Sink<C>,
    ) -> Tenure {
        if state.is_removal_committed()
            && (self.transfer.is_none() || self.hand_over_if_ready(state, effects))
        {
            return Break(StepDown);
        }
        Continue(())
    }
}

impl<C: Clone> State<C> {
    /// Whether it is committed that this server no longer belongs to the cluster (paper §6).
    pub(super) fn is_removal_committed(&self) -> bool {
        let (index, membership) = self.memberships.latest();
        index <= self.commit_index
            && !membership.is_joint()
            && !membership.is_voter(self.id)
            && !self.bugs.removed_leader_stays()
    }
}
