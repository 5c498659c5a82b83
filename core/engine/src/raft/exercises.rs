//! What the simulator needs for exercises that begin with given logs.

use super::effects::{Event, Sink};
use super::role::{Leader, Role};
use super::server::Server;
use super::{rules, switches};
use crate::types::{EntryId, LogIndex, NodeId};

#[doc(hidden)]
impl<C: Clone> Server<C> {
    /// Before the first step: it knows of this commit, and perhaps leads its term. Its log stays as
    /// it was given.
    pub(crate) fn assume(&mut self, commit: LogIndex, is_leader: bool, effects: &mut impl Sink<C>) {
        if self.commit_index < commit {
            self.is_sound &= commit <= self.log.last_index();
            self.commit_up_to(commit, effects);
        }
        if is_leader {
            self.is_sound &= self.voted_for == Some(self.id);
            effects.event(Event::BecameLeader { term: self.current_term });
            self.take_lead(Leader { owes_noop: true, ..Leader::default() });
            self.start_timer(self.config.heartbeat_interval);
        }
    }

    /// Takes the election timeouts and the heartbeat interval of `config`, and restarts its timer.
    /// A lease that was granted with a longer timeout is no longer safe.
    pub(crate) fn set_timers(&mut self, config: &super::Config) {
        self.config.election_timeout_min = config.election_timeout_min;
        self.config.election_timeout_max = config.election_timeout_max;
        self.config.heartbeat_interval = config.heartbeat_interval;
        self.vote_lockout = self.vote_lockout.min(config.election_timeout_min);
        if self.is_leader() {
            self.start_timer(self.timer.min(config.heartbeat_interval));
        } else {
            self.restart_election_timer();
        }
    }

    /// Such a leader commits nothing without an entry of its term, so its first heartbeat carries its no-op.
    pub(super) fn append_owed_noop(&mut self, effects: &mut impl Sink<C>) {
        if let Role::Leader(Leader { owes_noop: owes @ true, .. }) = &mut self.role {
            *owes = false;
            if self.log.last().term < self.current_term {
                self.append_first_entry(effects);
            }
        }
    }

    /// Whether it would vote, in a new term, for a candidate whose log ends with `last`.
    pub fn would_vote_for(&self, last: EntryId) -> bool {
        rules::is_up_to_date(self.bugs, last, self.log.last())
    }

    /// The other servers that it would ask for their votes; none if it would start no election.
    pub fn would_ask(&self) -> Option<Vec<NodeId>> {
        switches::may_stand(self.bugs, self.memberships.may_vote(self.id, self.commit_index))
            .then(|| rules::electorate(self.bugs, self.membership(), self.id))
    }

    /// Whether these votes of other servers would elect it.
    pub fn would_win(&self, mut votes: Vec<NodeId>) -> bool {
        if switches::counts_own_vote(self.bugs, self.membership(), self.id) {
            votes.push(self.id);
        }
        rules::has_won(self.bugs, self.membership(), &votes)
    }
}
