//! The leader's work on a change of members or of the leader. Each move follows from the log alone,
//! so a later leader that is asked for the same change goes on where this one stopped.

use super::Driver;
use super::difference::Learner;
use crate::address::Address;
use crate::call::Trouble;
use crate::members::{Change, Member, spell};
use crate::proposal::{Logged, addresses_in};
use crate::service::Service;
use crate::wire::Tell;
use kvraft_engine::raft::{self, Input, Membership};
use kvraft_engine::types::{LogIndex, NodeId, Term};
use std::sync::Arc;

/// The ticks for which a client waits for a change.
pub const CHANGE_TICKS: u64 = 60_000;

/// The ticks in which a new server must catch up: so few that the client still hears why not.
const CATCH_UP_TICKS: u64 = CHANGE_TICKS - 10_000;

/// A learner that could not be compared within this many ticks gets its vote all the same.
const COMPARISON_TICKS: u64 = 20_000;

/// A learner has caught up if it lacks at most this many committed entries.
const LAG_MAX: usize = 1024;

/// The maximum number of members, learners included.
const MEMBERS_MAX: usize = 31;

pub struct Job {
    change: Change,
    /// The calls that wait for it.
    tickets: Vec<u64>,
    /// The term in which this server began it, and the time.
    term: Term,
    began: u64,
    /// The server that was asked to take over.
    successor: Option<NodeId>,
    /// The no-op that shows which servers work, and the time at which it was appended.
    probe: Option<(LogIndex, u64)>,
    /// The last entry when the learner had first caught up, and the time.
    caught_up: Option<(LogIndex, u64)>,
    /// Whether the learner has passed its comparison.
    is_compared: bool,
}

/// What a change needs next.
enum Move {
    Done,
    Wait,
    /// Wait for a learner.
    CatchUp,
    /// Wait for a comparison with a learner.
    Compare,
    /// Note that the learner has passed.
    Compared,
    /// Wait a moment for servers that may just have started; then refuse for this reason.
    Reach(String),
    /// Append a no-op.
    Probe,
    Announce(Member),
    Enter {
        voters: Vec<NodeId>,
        learners: Vec<NodeId>,
    },
    HandOver(NodeId),
}

impl<S: Service> Driver<S> {
    pub(super) fn begin_change(&mut self, change: Change, ticket: u64) {
        match &mut self.job {
            Some(job) if job.change == change => return job.tickets.push(ticket),
            // A server that never comes must not keep the operator from removing it.
            Some(Job { change: Change::Add(new) | Change::Replace { new, .. }, .. })
                if change == Change::Remove(new.id) && !self.raft.membership().is_voter(new.id) =>
            {
                self.end_change(&Tell::Trouble(Trouble::NotCaughtUp));
            }
            Some(_) => {
                let why = "another change is under way; try again when it is done".into();
                return self.finish(ticket, Some(Tell::Trouble(Trouble::Invalid(why))));
            }
            None => {}
        }
        let (term, began) = (self.raft.current_term(), self.now);
        self.job = Some(Job {
            change,
            tickets: vec![ticket],
            term,
            began,
            successor: None,
            probe: None,
            caught_up: None,
            is_compared: false,
        });
    }

    fn end_change(&mut self, tell: &Tell<S>) {
        for ticket in self.job.take().into_iter().flat_map(|job| job.tickets) {
            self.finish(ticket, Some(tell.clone()));
        }
    }

    pub(super) fn advance_change(&mut self) {
        let Some(mut job) = self.job.take() else { return };
        job.tickets.retain(|&ticket| self.calls.contains(ticket));
        if job.tickets.is_empty() || !self.raft.is_leader() || self.raft.current_term() != job.term
        {
            for ticket in job.tickets {
                self.retry(ticket, true);
            }
            return;
        }
        let (age, patience) = (self.now - job.began, self.raft.config().election_timeout_max);
        let next = match self.next_move(&job) {
            Ok(Move::CatchUp) if age > CATCH_UP_TICKS => Err(Trouble::NotCaughtUp),
            Ok(Move::Reach(why))
                if self.now > job.probe.map_or(job.began, |(_, at)| at) + patience =>
            {
                Err(Trouble::Invalid(why))
            }
            Ok(Move::Probe) => {
                job.probe = Some((self.raft.log().last_index().next(), self.now));
                Ok(Move::Probe)
            }
            Ok(Move::Compare) => {
                job.caught_up.get_or_insert((self.raft.log().last_index(), self.now));
                Ok(Move::Compare)
            }
            Ok(Move::Compared) => {
                job.is_compared = true;
                Ok(Move::Compared)
            }
            Ok(Move::HandOver(to)) if job.successor.replace(to) == Some(to) => {
                Err(Trouble::Invalid(format!("{to} has not taken over in time")))
            }
            next => next.map_err(Trouble::Invalid),
        };
        self.job = Some(job);
        match next {
            Err(trouble) => self.end_change(&Tell::Trouble(trouble)),
            Ok(Move::Done) => self.end_change(&Tell::Changed),
            Ok(Move::Wait | Move::CatchUp | Move::Compare | Move::Compared | Move::Reach(_)) => {}
            Ok(Move::Probe) => self.append_noop(),
            Ok(Move::Announce(new)) => self.propose(vec![Logged::of_addresses(Arc::new(new))]),
            Ok(Move::Enter { voters, learners }) => {
                self.step(Input::ChangeMembership(raft::Change { voters, learners }));
            }
            Ok(Move::HandOver(to)) => self.step(Input::TransferLeadership { to }),
        }
    }

    /// The error says why the change is not allowed.
    fn next_move(&self, job: &Job) -> Result<Move, String> {
        let (raft, membership) = (&self.raft, self.raft.membership());
        let is_settled = self.accepts()
            && self.has_committed_in_term()
            && raft.membership_at(self.applying.last) == membership
            && !membership.is_joint();
        let (old, new) = match &job.change {
            _ if !is_settled => return Ok(Move::Wait),
            Change::Transfer(to) if *to == raft.id() => return Ok(Move::Done),
            Change::Transfer(to) if !membership.is_voter(*to) => {
                return Err(format!(
                    "{to} has no vote; the voters are {}",
                    spell(membership.voters())
                ));
            }
            Change::Transfer(to) if !self.is_up(*to) => {
                return Ok(Move::Reach(format!("{to} is not connected, or does not respond")));
            }
            Change::Transfer(to) => return Ok(self.hand_over_to(*to)),
            Change::Add(new) => (None, Some(new)),
            Change::Remove(old) => (Some(*old), None),
            Change::Replace { old, new } => (Some(*old), Some(new)),
        };
        if let Some(old) = old
            && !membership.contains(old)
            && !self.machine.removed.contains(&old)
        {
            return Err(format!(
                "{old} is no member; the members are {}",
                spell(&membership.members())
            ));
        }
        if let Some(new) = new
            && let Some(next) = self.bring_in(new, old)?
        {
            return Ok(next);
        }
        if let Some(new) = new.filter(|it| !membership.is_voter(it.id) && !job.is_compared) {
            return self.compare_learner(new.id, job);
        }
        let stays = |id: &NodeId| Some(*id) != old;
        let voters = membership.voters().iter().copied().filter(stays).chain(new.map(|new| new.id));
        let target = Membership::new(voters)
            .with_learners(membership.learners().iter().copied().filter(stays));
        self.move_to(&target, job)
    }

    /// The next move until a new server is a learner that has caught up.
    fn bring_in(&self, new: &Member, old: Option<NodeId>) -> Result<Option<Move>, String> {
        let (membership, id) = (self.raft.membership(), new.id);
        if old == Some(id) || self.machine.removed.contains(&id) {
            return Err(format!(
                "the id {} is never used again; give the new server another",
                id.0
            ));
        }
        if membership.is_voter(id) {
            let known = self.member(id).raft;
            let is_running = id == self.options.id || self.peers.is_connected(id);
            // A replacement gets its vote in the very change that removes the old server.
            let is_done =
                known == new.raft && old.map_or(is_running, |old| !membership.contains(old));
            return is_done.then_some(None).ok_or_else(|| {
                format!("{id} is already a member, at {known}; a new server needs a new id")
            });
        }
        check_address(&new.raft)?;
        if !new.http.is_empty() {
            check_address(&new.http)?;
        }
        let others = membership.members().into_iter().filter(|&it| it != id && Some(it) != old);
        let others: Vec<NodeId> = others.collect();
        if let Some(other) = others.iter().find(|&&other| self.member(other).raft == new.raft) {
            return Err(format!("{other} has the address {}", new.raft));
        }
        if others.len() >= MEMBERS_MAX {
            return Err(format!("a cluster has at most {MEMBERS_MAX} members"));
        }
        let commit = self.raft.commit_index();
        let is_close =
            |matched: LogIndex| matched > LogIndex::ZERO && matched.plus(LAG_MAX) >= commit;
        Ok(
            if self.peers.added.get(&id) != Some(new)
                || self.machine.addresses.get(&id) != Some(new)
            {
                // `added` may also have the addresses from an entry that an earlier leader has lost.
                let entries = self.raft.log().after(self.applying.last, usize::MAX);
                let is_on_its_way = entries.iter().any(|it| addresses_in(&it.payload) == Some(new));
                Some(if is_on_its_way { Move::Wait } else { Move::Announce(new.clone()) })
            } else if !membership.contains(id) {
                let learners = [membership.learners(), &[id]].concat();
                Some(Move::Enter { voters: membership.voters().to_vec(), learners })
            } else {
                (!self.is_up(id) || !self.matched(id).is_some_and(is_close))
                    .then_some(Move::CatchUp)
            },
        )
    }

    /// The next move for a learner that has caught up.
    fn compare_learner(&self, learner: NodeId, job: &Job) -> Result<Move, String> {
        let (since, at) = job.caught_up.unwrap_or((self.raft.log().last_index(), self.now));
        let is_late = self.now > at + COMPARISON_TICKS;
        let refusal = |other: &str| {
            format!(
                "{learner} has another state than {other}, and remains a learner. Correct its \
                 program; if the states are equal, turn off `COMPARES_SNAPSHOTS`"
            )
        };
        match self.judge_learner(learner, since) {
            Learner::Differs(index) => {
                Err(refusal(&format!("{} after entry {}", self.options.id, index.0)))
            }
            Learner::Unjudged => {
                log::warn!(
                    "{learner} gets its vote, although it has another state than {id}: the state \
                     of {id} has no majority",
                    id = self.options.id
                );
                Ok(Move::Compared)
            }
            Learner::InDoubt => Ok(Move::Compare),
            Learner::Uncompared if !is_late => Ok(Move::Compare),
            Learner::Uncompared if self.is_outvoted(learner) => Err(refusal("a majority")),
            Learner::Uncompared | Learner::Passes => Ok(Move::Compared),
        }
    }

    /// The entry after which a learner waits for a comparison.
    pub(super) fn learner_waits_since(&self) -> Option<LogIndex> {
        let (since, _) = self.job.as_ref().filter(|job| !job.is_compared)?.caught_up?;
        Some(since)
    }

    fn hand_over_to(&self, server: NodeId) -> Move {
        self.why_not_leader(server).map_or(Move::HandOver(server), Move::Reach)
    }

    fn move_to(&self, target: &Membership, job: &Job) -> Result<Move, String> {
        let (membership, voters) = (self.raft.membership(), target.voters());
        if target == membership {
            return Ok(Move::Done);
        }
        if voters.is_empty() {
            return Err("the last voter cannot be removed".into());
        }
        let Some((probe, _)) = job.probe else { return Ok(Move::Probe) };
        let works = |id: &NodeId| self.is_up(*id) && self.matched(*id) >= Some(probe);
        let (up, down): (Vec<NodeId>, Vec<NodeId>) = voters.iter().copied().partition(works);
        if !target.is_majority(&up) {
            let down = spell(&down);
            return Ok(Move::Reach(format!(
                "the cluster would have no majority without {down}, which the leader cannot reach \
                 or which does not keep up"
            )));
        }
        // A leader that leaves hands over first, so that no client waits for an election.
        let successors = up.into_iter().filter(|&id| membership.is_voter(id));
        Ok(match self.best_of(successors) {
            Some(successor) if !target.is_voter(self.raft.id()) => self.hand_over_to(successor),
            _ => Move::Enter { voters: voters.to_vec(), learners: target.learners().to_vec() },
        })
    }
}

/// An address is replicated and dialled as it is written, so it must have its plain spelling.
fn check_address(address: &str) -> Result<(), String> {
    let plain = Address::to_reach(address)?.to_string();
    if plain.eq_ignore_ascii_case(address) {
        Ok(())
    } else {
        Err(format!("write the address as {plain}"))
    }
}
