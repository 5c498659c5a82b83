//! What the simulator needs for exercises that begin with given logs.

use super::effects::{Event, Sink};
use super::role::{Leader, Role};
use super::rules;
use super::server::Server;
use super::state::State;
use crate::types::{EntryId, LogIndex, NodeId};

#[doc(hidden)]
impl<C: Clone> Server<C> {
    /// Before the first step: it knows of this commit, and perhaps leads its term. Its log stays as
    /// it was given.
    pub(crate) fn assume(&mut self, commit: LogIndex, is_leader: bool, effects: &mut impl Sink<C>) {
        let state = &mut self.state;
        if state.commit_index < commit {
            state.is_sound &= commit <= state.log.last_index();
            state.commit_up_to(commit, effects);
        }
        if is_leader {
            state.is_sound &= state.voted_for == Some(state.id);
            effects.event(Event::BecameLeader { term: state.current_term });
            self.role = Role::Leader(Leader { owes_noop: true, ..state.new_leader() });
            state.start_timer(state.config.heartbeat_interval);
        }
    }

    /// Takes the election timeouts and the heartbeat interval of `config`, and restarts its timer.
    /// A lease that was granted with a longer timeout is no longer safe.
    pub(crate) fn set_timers(&mut self, config: &super::Config) {
        let is_leader = self.is_leader();
        let state = &mut self.state;
        state.config.election_timeout_min = config.election_timeout_min;
        state.config.election_timeout_max = config.election_timeout_max;
        state.config.heartbeat_interval = config.heartbeat_interval;
        state.vote_lockout = state.vote_lockout.min(config.election_timeout_min);
        if is_leader {
            state.start_timer(state.timer.min(config.heartbeat_interval));
        } else {
            state.restart_election_timer();
        }
    }

    /// Whether it would vote, in a new term, for a candidate whose log ends with `last`.
    pub fn would_vote_for(&self, last: EntryId) -> bool {
        rules::is_up_to_date(self.bugs(), last, self.log().last())
    }

    /// The other servers that it would ask for their votes; none if it would start no election.
    pub fn would_ask(&self) -> Option<Vec<NodeId>> {
        self.state
            .starts_elections()
            .then(|| rules::electorate(self.bugs(), self.membership(), self.id()))
    }

    /// Whether these votes of other servers would elect it.
    pub fn would_win(&self, mut votes: Vec<NodeId>) -> bool {
        if !self.state.forgets_own_vote() {
            votes.push(self.id());
        }
        rules::has_won(self.bugs(), self.membership(), &votes)
    }
}

impl Leader {
    /// The leader of an exercise commits nothing without an entry of its term, so its first heartbeat
    /// carries its no-op.
    pub(super) fn append_owed_noop<C: Clone>(
        &mut self,
        state: &mut State<C>,
        effects: &mut impl Sink<C>,
    ) {
        if std::mem::take(&mut self.owes_noop) && state.log.last().term < state.current_term {
            state.append_first_entry(effects);
        }
    }
}
