//! What a leader does besides replication: it checks that a majority still hears it (CheckQuorum,
//! diss. §6.2), and transfers its leadership (diss. §3.10).

use super::effects::{Event, Sink};
use super::message::Message;
use super::role::{Leader, Role, Transfer};
use super::server::Server;
use super::switches;
use crate::types::NodeId;

impl<C: Clone> Server<C> {
    /// Time passes for a leader. It checks which followers have responded, and abandons a transfer
    /// that takes too long.
    pub(super) fn tick_leader(&mut self, elapsed: u64, effects: &mut impl Sink<C>) {
        let Role::Leader(leader) = &mut self.role else { return };
        leader.age = leader.age.saturating_add(elapsed);
        if let Some(transfer) = &mut leader.transfer {
            transfer.age = transfer.age.saturating_add(elapsed);
            // The target may be down. Clients must not wait for it longer than for an election.
            let is_over = transfer.age >= self.config.election_timeout_max;
            if is_over && switches::gives_up_transfer(self.bugs) {
                let to = transfer.to;
                leader.transfer = None;
                effects.event(Event::TransferAbandoned { to });
                self.leave_if_removed(effects);
            }
        }
        self.tick_pending_change(elapsed, effects);
        let Role::Leader(leader) = &mut self.role else { return };
        leader.counted = leader.counted.saturating_add(elapsed);
        if leader.counted >= self.config.election_timeout_min {
            leader.counted = 0;
            if self.config.check_quorum && !self.is_heard_by_majority() {
                effects.event(Event::QuorumLost { term: self.current_term });
                return self.become_follower(None, effects);
            }
            self.reset_recent_activity();
        }
    }

    fn is_heard_by_majority(&self) -> bool {
        let Role::Leader(Leader { progress, .. }) = &self.role else { return false };
        let heard = progress.iter().filter(|one| one.heard).map(|one| one.server);
        // A server that is a majority by itself has no successor, and may as well go on reading.
        let counts_itself = !self.has_hung_disk() || self.membership().is_majority(&[self.id]);
        let present: Vec<NodeId> = heard.chain(counts_itself.then_some(self.id)).collect();
        self.membership().is_majority(&present)
    }

    fn reset_recent_activity(&mut self) {
        if let Role::Leader(Leader { progress, .. }) = &mut self.role {
            for one in progress {
                one.heard = false;
            }
        }
        self.trim_kept();
    }

    /// Starts to transfer leadership to `to`. Ignored unless this server is leader and `to` is
    /// another voter. A second transfer replaces the first.
    #[inline(never)]
    pub(super) fn start_transfer(&mut self, to: NodeId, effects: &mut impl Sink<C>) {
        let is_peer = to != self.id && self.membership().is_voter(to);
        let Role::Leader(leader) = &mut self.role else { return };
        if is_peer && leader.transfer_to() != Some(to) {
            leader.transfer = Some(Transfer { to, age: 0 });
            effects.event(Event::TransferStarted { to });
            self.hand_over_if_ready(effects);
        }
    }

    /// Abandons a transfer to a server that has lost its vote. It could not start an election, and
    /// proposals would be refused until the transfer's time is over.
    pub(super) fn keep_transfer_to_voter(&mut self, effects: &mut impl Sink<C>) {
        let (_, membership) = self.memberships.latest();
        if let Role::Leader(leader) = &mut self.role
            && let Some(to) = leader.transfer_to()
            && !membership.is_voter(to)
        {
            leader.transfer = None;
            effects.event(Event::TransferAbandoned { to });
        }
    }

    /// The target of a transfer is asked to start an election after each of its responses, because
    /// the request may get lost. A response means that it has not started one yet.
    #[inline]
    pub(super) fn hand_over_after_answer_of(
        &mut self,
        follower: NodeId,
        effects: &mut impl Sink<C>,
    ) {
        if matches!(&self.role, Role::Leader(leader) if leader.transfer_to() == Some(follower))
            && self.hand_over_if_ready(effects)
            && self.has_led_to_its_end()
        {
            self.become_follower(None, effects);
        }
    }

    /// Steps down if this leader's removal is committed. If it is transferring leadership, it
    /// completes that first: otherwise no server would ask for votes before an election timeout.
    pub(super) fn leave_if_removed(&mut self, effects: &mut impl Sink<C>) {
        let Role::Leader(leader) = &self.role else { return };
        let waits = leader.transfer.is_some();
        if self.has_led_to_its_end() && (!waits || self.hand_over_if_ready(effects)) {
            self.become_follower(None, effects);
        }
    }

    /// Whether it is committed that this server no longer belongs to the cluster (paper §6).
    fn has_led_to_its_end(&self) -> bool {
        let (index, membership) = self.memberships.latest();
        index <= self.commit_index
            && !membership.is_joint()
            && !membership.is_voter(self.id)
            && switches::leaves_when_removed(self.bugs)
    }

    /// Asks the target of a transfer to start an election, once it has the whole log and no voter
    /// can refuse it. Returns whether it was asked.
    fn hand_over_if_ready(&mut self, effects: &mut impl Sink<C>) -> bool {
        let Role::Leader(Leader { progress, transfer: Some(transfer), .. }) = &self.role else {
            return false;
        };
        let to = transfer.to;
        let last = self.log.last_index();
        let is_ready = progress.iter().any(|one| one.server == to && one.match_index == last);
        if is_ready {
            if let Role::Leader(leader) = &mut self.role {
                leader.gave_up_lease = switches::gives_up_lease(self.bugs);
            }
            self.send_as_leader(to, Message::TimeoutNow, effects);
        }
        is_ready
    }
}
