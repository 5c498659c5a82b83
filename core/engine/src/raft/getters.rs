//! What other modules may read of a server.

use super::bug::BugSet;
use super::cluster_id::ClusterId;
use super::config::Config;
use super::limits::Limits;
use super::log::{Log, Snapshot};
use super::membership::Membership;
use super::role::Role;
use super::rules;
use super::server::Server;
use crate::types::{LogIndex, NodeId, Term};
use std::sync::Arc;

impl<C: Clone> Server<C> {
    /// Its id.
    pub fn id(&self) -> NodeId {
        self.state.id
    }

    /// The server's cluster; none until a server that is added has joined one.
    pub fn cluster(&self) -> Option<ClusterId> {
        self.state.cluster
    }

    /// The membership in force: the latest one in its log, committed or not.
    pub fn membership(&self) -> &Membership {
        self.state.membership()
    }

    /// The membership that was in force after entry `index`, as far as its log still tells.
    pub fn membership_at(&self, index: LogIndex) -> &Membership {
        self.state.memberships.at(index)
    }

    /// Whether it has a vote in the committed membership or in a later one. Only then may it become
    /// leader.
    pub fn may_lead(&self) -> bool {
        self.state.may_lead()
    }

    /// Its configuration.
    pub fn config(&self) -> &Config {
        &self.state.config
    }

    /// Its limits.
    pub fn limits(&self) -> Limits {
        self.state.limits
    }

    /// Its bugs.
    pub fn bugs(&self) -> BugSet {
        self.state.bugs
    }

    /// The latest term it has seen.
    pub fn current_term(&self) -> Term {
        self.state.current_term
    }

    /// The candidate it voted for in the current term. After a restart without a start id, it may be
    /// a count of starts instead, which is no server's id and uses up the vote.
    pub fn voted_for(&self) -> Option<NodeId> {
        self.state.voted_for
    }

    /// Its log.
    pub fn log(&self) -> &Log<C> {
        &self.state.log
    }

    /// The compacted entries that this leader keeps for followers.
    #[doc(hidden)]
    pub fn kept_log(&self) -> Option<&Log<C>> {
        self.state.kept_log()
    }

    /// Its latest snapshot.
    pub fn snapshot(&self) -> Option<&Arc<Snapshot>> {
        self.state.snapshot.as_ref()
    }

    /// The highest index it knows to be committed.
    pub fn commit_index(&self) -> LogIndex {
        self.state.commit_index
    }

    /// The number of entries in its log that it does not know to be committed. A leader accepts
    /// every proposal, even while it is isolated from its majority. A driver with limited memory
    /// should refuse proposals above some number of uncommitted entries.
    pub fn uncommitted(&self) -> u64 {
        self.state.log.last_index().0.saturating_sub(self.state.commit_index.0)
    }

    /// The last entry it has handed to the state machine.
    pub fn last_applied(&self) -> LogIndex {
        self.state.last_applied
    }

    /// The last index of its log that would survive a crash, as far as it knows.
    pub fn durable_index(&self) -> LogIndex {
        self.state.durable_index
    }

    /// The leader it hears: itself, or one it has heard within the shortest election timeout.
    pub fn hears_leader(&self) -> Option<NodeId> {
        let fresh = self.has_heard_leader_lately();
        self.leader().filter(|_| fresh || self.is_leader())
    }

    /// Whether a leader may rely on this server not to elect another one for now. That is the case
    /// if it is leader itself, if it has heard a leader recently, or if it may have done so just
    /// before a restart. A later term makes no difference, because the leader may not know of it
    /// yet. With [`Config::leader_stickiness`], such a server ignores candidates.
    pub fn protects_leader(&self) -> bool {
        self.has_heard_leader_lately() || self.is_leader() || self.state.vote_lockout > 0
    }

    /// Whether it ignores candidates to protect a leader.
    pub(super) fn ignores_candidates(&self) -> bool {
        self.state.config.leader_stickiness && self.protects_leader()
    }

    fn has_heard_leader_lately(&self) -> bool {
        let least = self.state.config.election_timeout_min;
        self.state
            .ticks_since_leader_contact
            .is_some_and(|ticks| rules::sticks_to_leader(self.state.bugs, ticks, least))
    }

    /// The latest round of the current term's leader that it has acknowledged since its start; 0 if
    /// none.
    pub fn answered_round(&self) -> u64 {
        self.state.answered_round
    }

    /// Its role.
    pub fn role(&self) -> &Role {
        &self.role
    }

    /// Whether it is leader, as far as it knows.
    pub fn is_leader(&self) -> bool {
        matches!(self.role, Role::Leader(_))
    }

    /// The server it believes to lead the current term: itself, or the one it has heard as leader.
    pub fn leader(&self) -> Option<NodeId> {
        match self.role {
            Role::Leader(_) => Some(self.state.id),
            Role::Follower { leader } => leader,
            Role::PreCandidate { .. } | Role::Candidate { .. } => None,
        }
    }

    /// Ticks since its start.
    pub(crate) fn uptime(&self) -> u64 {
        self.state.uptime
    }

    /// The uptime at which a read that arrives now is refused, unless it is answered before.
    pub(crate) fn read_deadline(&self) -> u64 {
        self.state.read_deadline()
    }

    /// Ticks until the next election timeout or heartbeat. The driver need not give it an
    /// [`Input::Tick`](super::Input::Tick) before that, unless it has another input.
    pub fn timer(&self) -> u64 {
        self.state.timer
    }

    /// The ticks with which that timer began: its election timeout, or a leader's heartbeat interval.
    pub fn timer_length(&self) -> u64 {
        self.state.timer_length
    }
}
