//! A state of the search: a world that stands still, the judges that watched how it came about, and
//! what is left of the bounds.

use super::scope::Scope;
use super::step::{PACE, Step};
use crate::check::{Checker, Report};
use crate::sim::{Address, Event, InFlight, Node, Packet, Spare, Status, World};
use kvraft_engine::canon::{Canonical, Naming, Writer};
use kvraft_engine::hash::fingerprint;
use kvraft_engine::kv::{Execution, Op, Reply};
use kvraft_engine::raft::{BugId, Envelope, Message, Role};
use kvraft_engine::types::{ClientId, LogIndex, RequestNumber};

/// How much of each bound has been used.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Spent {
    pub timeouts: u8,
    pub crashes: u8,
    pub copies: u8,
    pub heartbeats: u8,
    pub repeats: u8,
    pub stalls: u8,
    pub snapshots: u8,
    pub transfers: u8,
    pub changes: u8,
    /// The calls of the scope that were made, one bit for each.
    pub calls: u64,
}

/// What clients observed, and when their commands took effect: everything that the judges of the
/// history know, except for the exact times.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
enum Seen {
    Called(ClientId, RequestNumber),
    Applied(ClientId, RequestNumber),
    Returned(ClientId, RequestNumber, u64),
}

/// A state of the search.
#[derive(Clone, Debug)]
pub struct State {
    world: World,
    checker: Checker,
    spent: Spent,
    /// The highest index that any server has applied.
    applied: LogIndex,
    /// In the order of events, except that neighbours of the same kind are sorted.
    seen: Vec<Seen>,
    /// The number of steps that led here.
    depth: u64,
}

/// A bound that a state can exceed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Bound {
    Term,
    Log,
    Messages,
    Steps,
}

impl State {
    /// The first state of a scope.
    pub fn first(scope: &Scope) -> Self {
        Self {
            world: World::new(scope.frozen_setup()),
            checker: Checker::new(),
            spent: Spent::default(),
            applied: LogIndex::ZERO,
            seen: Vec::new(),
            depth: 0,
        }
    }

    /// The world in this state.
    pub fn world(&self) -> &World {
        &self.world
    }

    /// What the judges have found on the path to this state.
    pub fn report(&self) -> &Report {
        self.checker.report()
    }

    /// How much of each bound has been used.
    pub fn spent(&self) -> &Spent {
        &self.spent
    }

    /// The request that a client is waiting for.
    pub(super) fn request_of(&self, client: ClientId) -> Option<&Op> {
        self.world.client(client)?.clerk().request()
    }

    /// The state after a step. None if the step turns out to be impossible, such as a membership
    /// change that is refused.
    pub fn after(&self, scope: &Scope, step: &Step) -> Option<Self> {
        let mut next = self.clone();
        next.take(scope, step).then_some(next)
    }

    /// Shows `look` the state after a step, like [`State::after`], but clones less. Afterwards this
    /// state is as it was before.
    pub(super) fn peek<T>(
        &mut self,
        scope: &Scope,
        step: &Step,
        spare: &mut Spare,
        look: impl FnOnce(&Self) -> T,
    ) -> Option<T> {
        let Some(server) = step.server() else { return self.after(scope, step).as_ref().map(look) };
        let Self { world: _, ref checker, ref seen, spent, applied, depth } = *self;
        let checker = checker.clone();
        let seen = seen.clone();
        let trial = |state: &mut Self| state.take(scope, step).then(|| look(state));
        let result = World::try_at(self, |state| &mut state.world, server, spare, trial);
        self.checker = checker;
        (self.seen, self.spent, self.applied, self.depth) = (seen, spent, applied, depth);
        result
    }

    /// Takes a step. False if it is impossible; the state is then useless.
    pub(super) fn take(&mut self, scope: &Scope, step: &Step) -> bool {
        let actions = step.actions(scope, self);
        self.depth += 1;
        self.world.pass_time_until(kvraft_engine::types::Tick(self.depth * PACE));
        for action in &actions {
            if self.world.act(action).is_err() {
                return false;
            }
            let events = self.world.take_events();
            self.checker.observe(&self.world, &events);
            self.note(scope, &events);
            self.world.recycle(events);
        }
        self.spend(step);
        true
    }

    fn spend(&mut self, step: &Step) {
        let spent = &mut self.spent;
        match step {
            Step::Timeout(_) => spent.timeouts = spent.timeouts.saturating_add(1),
            Step::Heartbeat(_) => spent.heartbeats += 1,
            Step::Deliver { keeps_copy, .. } => spent.copies += u8::from(*keeps_copy),
            Step::Call { call, .. } => spent.calls |= 1 << call,
            Step::AskAgain { .. } => spent.repeats += 1,
            Step::Crash(_) => spent.crashes += 1,
            Step::Restart(_) => {}
            Step::Stall(_) => spent.stalls += 1,
            Step::Snapshot(_) => spent.snapshots += 1,
            Step::Transfer(_) => spent.transfers += 1,
            Step::Change => spent.changes += 1,
        }
    }

    /// Records what clients observed.
    fn note(&mut self, scope: &Scope, events: &[Event]) {
        if !scope.answers {
            return;
        }
        for event in events {
            if let Event::Called { client, number, .. } = event {
                self.remember(Seen::Called(*client, *number));
            } else if let Event::Returned { client, number, answer } = event {
                self.remember(Seen::Returned(*client, *number, fingerprint(answer)));
            } else if let Event::Applied { applied, .. } = event
                && applied.id.index > self.applied
            {
                self.applied = applied.id.index;
                if let (Some(request), Execution::Executed) = (&applied.request, applied.outcome) {
                    self.seen.push(Seen::Applied(request.client, request.number));
                }
            }
        }
    }

    fn remember(&mut self, what: Seen) {
        let kind = std::mem::discriminant(&what);
        let run = self.seen.iter().rev().take_while(|seen| std::mem::discriminant(*seen) == kind);
        let first = self.seen.len() - run.count();
        let at = first + self.seen[first..].partition_point(|seen| *seen < what);
        self.seen.insert(at, what);
    }

    /// Whether a message can still have an effect.
    pub(super) fn concerns(&self, scope: &Scope, message: &InFlight) -> bool {
        match (&message.parcel, message.to) {
            (Packet::Raft(envelope), _) => !self.is_spent(scope, envelope),
            (Packet::Request(_), _) => scope.answers,
            // Clients retry at any time anyway, so a reply that asks them to retry changes nothing.
            (Packet::Reply { number, reply }, Address::Client(client)) => {
                scope.answers
                    && matches!(reply, Reply::Executed(_))
                    && self.request_of(client).is_some_and(|request| request.number == *number)
            }
            (Packet::Reply { .. }, Address::Server(_)) => false,
        }
    }

    /// Whether a response goes to a server that does not wait for it, in this term or a later one,
    /// and never will: then it can only be ignored. With a disk that stalls, terms can repeat, and
    /// with one bug, votes of old terms count.
    fn is_spent(&self, scope: &Scope, envelope: &Envelope<Op>) -> bool {
        if scope.bounds.stalls > 0 || scope.setup.bugs.contains(BugId::CountOldVotes) {
            return false;
        }
        let Some(node) = self.world.node(envelope.to) else { return true };
        let raft = node.raft();
        let waits = match &envelope.message {
            Message::RequestVoteResponse { .. } => matches!(raft.role(), Role::Candidate { .. }),
            Message::AppendEntriesResponse { .. } | Message::InstallSnapshotResponse { .. } => {
                // A candidate may still become the leader of this term.
                matches!(raft.role(), Role::Candidate { .. } | Role::Leader(_))
            }
            Message::RequestVote { .. }
            | Message::RequestPreVote { .. }
            | Message::RequestPreVoteResponse { .. }
            | Message::TimeoutNow
            | Message::AppendEntries { .. }
            | Message::InstallSnapshot { .. }
            | Message::ReadIndex { .. }
            | Message::ReadIndexResponse { .. } => return false,
        };
        envelope.term < raft.current_term() || (envelope.term == raft.current_term() && !waits)
    }

    /// The first bound that the state exceeds, if any.
    pub(super) fn beyond(&self, scope: &Scope) -> Option<Bound> {
        let bounds = &scope.bounds;
        let rafts = || self.world.nodes().iter().map(Node::raft);
        if rafts().any(|raft| raft.current_term().0 > bounds.term) {
            return Some(Bound::Term);
        }
        if rafts().any(|raft| raft.log().last_index().0 > bounds.log) {
            return Some(Bound::Log);
        }
        let alive = || self.world.messages().filter(|message| self.concerns(scope, message));
        if bounds.messages.is_some_and(|most| alive().count() > most) {
            return Some(Bound::Messages);
        }
        (self.depth >= Scope::steps_max() as u64).then_some(Bound::Steps)
    }

    /// For each server, S1 first, a value that does not depend on any names.
    pub(super) fn signatures(&self, scope: &Scope) -> Vec<u64> {
        let mut mail = vec![0u64; self.world.nodes().len()];
        for message in self.world.messages().filter(|message| self.concerns(scope, message)) {
            for (end, weight) in [(message.from, 1), (message.to, 256)] {
                if let Address::Server(server) = end {
                    mail[server.0 as usize - 1] += weight;
                }
            }
        }
        let of = |(mail, node): (u64, &Node)| {
            let (raft, own) = (node.raft(), node.id());
            let role = match raft.role() {
                Role::Follower { leader } => u64::from(leader.is_some()),
                Role::PreCandidate { votes, .. } => 2 + votes.len() as u64,
                Role::Candidate { votes } => 16 + votes.len() as u64,
                Role::Leader(_) => 32,
            };
            let vote = raft.voted_for().map_or(0, |voted| if voted == own { 1 } else { 2 });
            let last = raft.log().last();
            let status = u64::from(node.status() == Status::Crashed);
            let applied = raft.last_applied().0;
            let term = raft.current_term().0;
            let log = last.index.0 << 8 ^ last.term.0;
            let small = status << 16 ^ role << 8 ^ vote;
            fingerprint(&(small, term, log, raft.commit_index().0, applied, mail))
        };
        mail.into_iter().zip(self.world.nodes()).map(of).collect()
    }

    /// The canonical form of the state under a naming, written into the memory of `bytes`.
    pub(super) fn form(
        &self,
        scope: &Scope,
        naming: &Naming,
        has_rounds: bool,
        bytes: Vec<u8>,
    ) -> Vec<u8> {
        let mut out = Writer::new(naming, has_rounds, bytes);
        let Spent {
            timeouts,
            crashes,
            copies,
            heartbeats,
            repeats,
            stalls,
            snapshots,
            transfers,
            changes,
            calls,
        } = self.spent;
        // Timeouts that are limited only by the terms are not counted.
        let timeouts = scope.bounds.timeouts.map_or(0, |_| timeouts);
        let spent =
            [timeouts, crashes, copies, heartbeats, repeats, stalls, snapshots, transfers, changes];
        for count in spent {
            out.tag(count);
        }
        out.number(calls);
        self.world.write_canonical(|message| self.concerns(scope, message), &mut out);
        self.checker.write_canonical(&mut out);
        if scope.answers {
            out.list(self.world.clients(), |out, client| {
                out.number(client.clerk().last_number().0);
                out.tag(client.clerk().request().is_some());
            });
            out.list(&self.seen, |out, seen| seen.write(out));
        }
        out.into_bytes()
    }
}

impl Canonical for Seen {
    fn write(&self, out: &mut Writer<'_>) {
        let (tag, client, number, answer) = match *self {
            Self::Called(client, number) => (0, client, number, 0),
            Self::Applied(client, number) => (1, client, number, 0),
            Self::Returned(client, number, answer) => (2, client, number, answer),
        };
        out.tag(tag);
        out.number(client.0.into());
        out.number(number.0);
        out.number(answer);
    }
}
