//! What holds for the state of one server between two steps, whatever its inputs were. A build with
//! debug assertions checks it after each step, and so does the random search.

use super::progress::{Pace, Progress};
use super::role::{Leader, Role};
use super::server::Server;
use super::state::State;
use crate::types::{EntryId, NodeId};

/// Returns the condition as text unless it holds.
macro_rules! invariant {
    ($condition:expr) => {
        let holds: bool = $condition;
        if !holds {
            return Err(stringify!($condition));
        }
    };
}

type Checked = Result<(), &'static str>;

impl<C: Clone> Server<C> {
    /// The first invariant that does not hold. That is a fault of this library. A server of the
    /// simulator is exempt if it has a teaching bug, or was given a state or a message that a program's
    /// server refuses.
    #[doc(hidden)]
    pub fn check_invariants(&self) -> Checked {
        let state = &self.state;
        if !state.is_sound {
            return Ok(());
        }
        state.check_log()?;
        state.check_writes()?;
        state.check_role(&self.role)?;
        // The search and the page do not pay for these.
        if cfg!(debug_assertions) {
            state.check_details(&self.role)?;
        }
        Ok(())
    }
}

impl<C: Clone> State<C> {
    fn check_log(&self) -> Checked {
        let (base, last) = (self.log.base(), self.log.last());
        invariant!(base == self.snapshot.as_ref().map_or(EntryId::ZERO, |it| it.last));
        invariant!(base.index <= self.last_applied);
        invariant!(self.last_applied == self.commit_index);
        invariant!(self.commit_index <= last.index);
        invariant!(self.log.term_at(last.index.previous()) <= Some(last.term));
        invariant!(last.term <= self.current_term);
        invariant!(self.memberships.latest().0 <= last.index);
        invariant!(self.kept_log().is_none_or(|kept| kept.last() == base));
        Ok(())
    }

    fn check_writes(&self) -> Checked {
        invariant!(self.durable_index <= self.log.last_index());
        invariant!(self.last_hard_state_write <= self.last_write);
        invariant!(self.saved_at_once.is_none());
        invariant!(self.held.is_empty() || self.snapshot_write.is_some());
        Ok(())
    }

    fn check_role(&self, role: &Role) -> Checked {
        invariant!(self.kept.is_none() || matches!(role, Role::Leader(_)));
        match role {
            Role::Follower { leader } => {
                invariant!(*leader != Some(self.id));
            }
            Role::PreCandidate { votes, .. } => {
                invariant!(votes.contains(&self.id) && are_distinct(votes));
            }
            Role::Candidate { votes } => {
                invariant!(self.voted_for == Some(self.id) && are_distinct(votes));
            }
            Role::Leader(leader) => {
                invariant!(self.voted_for == Some(self.id) && self.forwarded.is_empty());
                invariant!(leader.progress.is_sorted_by(|a, b| a.server < b.server));
                leader.progress.iter().try_for_each(|one| self.check_progress(leader, one))?;
            }
        }
        Ok(())
    }

    fn check_progress(&self, leader: &Leader, one: &Progress) -> Checked {
        invariant!(one.server != self.id);
        invariant!(one.match_index < one.next_index);
        invariant!(one.next_index <= self.log.last_index().next());
        invariant!(one.round.max(one.match_round) <= leader.round);
        invariant!(one.commit_sent <= self.commit_index);
        if let (Some(&oldest), Some(&newest)) = (one.in_flight.front(), one.in_flight.back()) {
            invariant!(one.pace == Pace::Replicate);
            invariant!(one.in_flight.len() <= self.config.in_flight_max);
            invariant!(one.match_index < oldest && newest < one.next_index);
        }
        Ok(())
    }

    fn check_details(&self, role: &Role) -> Checked {
        invariant!(self.timer <= self.timer_length);
        invariant!(self.memberships.list.is_sorted_by(|a, b| a.0 < b.0));
        invariant!(self.writing.iter().is_sorted_by(|a, b| a.0 < b.0));
        invariant!(self.writing.back().is_none_or(|&(write, _)| write <= self.last_write));
        if let Some(write) = self.snapshot_write {
            invariant!(write.first <= write.last && write.reported < write.last);
            invariant!(write.since <= write.progressed && write.progressed <= self.uptime);
        }
        let Role::Leader(leader) = role else { return Ok(()) };
        invariant!(leader.round == 0 || leader.round_began(leader.round).is_some());
        invariant!(leader.progress.iter().all(|one| one.since <= leader.round));
        invariant!(leader.reads.is_sorted_by_key(|read| read.round));
        invariant!(leader.transfer_to().is_none_or(|to| self.membership().is_voter(to)));
        invariant!(leader.pending_change.as_ref().is_none_or(|it| it.idle <= it.round_age));
        Ok(())
    }
}

fn are_distinct(servers: &[NodeId]) -> bool {
    servers.iter().enumerate().all(|(at, server)| !servers[..at].contains(server))
}

#[cfg(test)]
mod tests {
    use crate::raft::{Config, Durable, Effects, Input, Membership, Role, Server, WriteId};
    use crate::types::{LogIndex, NodeId, Term};

    fn leader() -> Server<u8> {
        let members = Membership::new([NodeId(1)]).with_learners([NodeId(2)]);
        let server = Server::start(NodeId(1), members, Config::default(), Durable::default(), 1);
        let mut server = server.expect("it starts");
        for input in [Input::ElectionTimeout, Input::Persisted(WriteId(2))] {
            server.step(input, &mut Effects::new());
        }
        assert!(server.is_leader());
        server
    }

    #[test]
    fn a_wrong_state_is_named() {
        let broken = |change: fn(&mut Server<u8>)| {
            let mut server = leader();
            change(&mut server);
            server.check_invariants().expect_err("it is wrong")
        };
        assert_eq!(leader().check_invariants(), Ok(()));
        assert_eq!(broken(|it| it.state.current_term = Term(0)), "last.term <= self.current_term");
        assert!(
            broken(|it| it.state.durable_index = LogIndex(2)).starts_with("self.durable_index")
        );
        assert!(broken(|it| it.state.voted_for = None).starts_with("self.voted_for"));
        let ahead = broken(|it| {
            let Role::Leader(leader) = &mut it.role else { return };
            leader.progress[0].match_index = LogIndex(1);
        });
        assert_eq!(ahead, "one.match_index < one.next_index");
    }

    #[test]
    #[cfg(debug_assertions)]
    fn a_debug_build_checks_the_details_too() {
        let mut server = leader();
        server.state.timer = server.state.timer_length + 1;
        assert_eq!(server.check_invariants(), Err("self.timer <= self.timer_length"));
    }

    #[test]
    #[cfg(debug_assertions)]
    #[should_panic(expected = "last.term <= self.current_term")]
    fn a_step_checks_the_state() {
        let mut server = leader();
        server.state.current_term = Term(0);
        server.step(Input::Heartbeat, &mut Effects::new());
    }
}
