//! What clients have asked, from its arrival to its result. An attempt whose outcome is unknown is
//! only repeated if that cannot take effect twice.

use super::Driver;
use super::callers::Callers;
use super::changes::CHANGE_TICKS;
use crate::call::{Caller, Outcome, Request, Trouble};
use crate::clock::ticks;
use crate::inbox::Reader;
use crate::members::Change;
use crate::running::Halt;
use crate::service::Service;
use crate::wire::{Ask, Frame, Tell};
use kvraft_engine::types::{EntryId, NodeId, Term};
use std::collections::{BTreeMap, VecDeque};
use tokio::sync::oneshot;

/// The maximum number of calls that wait at one server, and of entries that wait for a majority or
/// for the leader's disk. Further calls are refused.
pub const WAITING_MAX: usize = 10_000;

/// A call of more bytes is refused earlier.
const LARGE: usize = 4 << 10;

/// The ticks between two looks at the calls that wait.
const REVIEW_TICKS: u64 = 20;

/// Who waits for a result.
pub enum Asker<S: Service> {
    Client(oneshot::Sender<Tell<S>>),
    /// A peer, and its ticket.
    Peer(NodeId, u64),
    /// It sees the whole state in place of the result of its read.
    Reader(Reader<S>),
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Place {
    /// It waits for a leader, and nothing is under way for it.
    Queued,
    /// It was passed to this leader at this time.
    Forwarded(NodeId, u64),
    /// This server works on it as leader.
    Here,
    /// This server has asked for its read index at this time.
    Reading(u64),
}

pub struct Waiting<S: Service> {
    pub ask: Ask<S>,
    pub asker: Asker<S>,
    deadline: u64,
    pub place: Place,
    /// Whether an earlier attempt may have taken effect.
    is_in_doubt: bool,
    /// Whether it is a read that this server could not answer in time.
    pub is_late: bool,
}

/// An entry that this server has proposed.
pub struct Proposed {
    pub id: EntryId,
    pub ticket: u64,
    pub bytes: usize,
    /// What it may add to the size of the data.
    pub growth: u64,
    pub caller: Option<Caller>,
}

#[derive(Default)]
pub struct Calls<S: Service> {
    /// By ticket. The other lists may still have tickets that are no longer here.
    pub waiting: BTreeMap<u64, Waiting<S>>,
    waiting_bytes: usize,
    waiting_callers: Callers,
    last_ticket: u64,
    /// The tickets to try at the end of this turn.
    pub ready: Vec<u64>,
    /// In the order of the log, with the sums of their sizes and of their growth.
    pub proposed: VecDeque<Proposed>,
    pub proposed_bytes: usize,
    pub proposed_growth: u64,
    proposed_callers: Callers,
    /// The last leader that this server knew.
    leader: Option<(NodeId, Term)>,
    /// The tick since which this server has had an entry of that leader in its state.
    committed_since: Option<u64>,
    next_review: u64,
}

impl<S: Service> Calls<S> {
    /// Tickets begin at random, so that a late result from before a restart finds no call.
    pub fn new(random: u64) -> Self {
        Self { last_ticket: random >> 16, ..Self::default() }
    }

    pub fn len(&self) -> usize {
        self.waiting.len()
    }

    pub fn contains(&self, ticket: u64) -> bool {
        self.waiting.contains_key(&ticket)
    }

    pub fn tickets(&self, is_wanted: impl Fn(&Waiting<S>) -> bool) -> Vec<u64> {
        self.waiting.iter().filter(|(_, one)| is_wanted(one)).map(|(ticket, _)| *ticket).collect()
    }

    /// Whether a write of this caller is in the log, and not applied yet.
    pub fn has_proposed(&self, caller: Caller) -> bool {
        self.proposed_callers.contains(caller)
    }

    /// Whether an attempt of this caller's write is still under way here.
    fn has_attempt(&self, caller: Caller) -> bool {
        self.has_proposed(caller) || self.waiting_callers.contains(caller)
    }

    pub fn assert_sums(&self) {
        let (waiting, proposed) = (|| self.waiting.values(), || self.proposed.iter());
        assert_eq!(self.waiting_bytes, waiting().map(|one| one.ask.size()).sum::<usize>());
        assert_eq!(self.waiting_callers, Callers::of(waiting().map(|one| one.ask.caller())));
        assert_eq!(self.proposed_callers, Callers::of(proposed().map(|one| one.caller)));
        assert_eq!(self.proposed_bytes, proposed().map(|one| one.bytes).sum::<usize>());
        assert_eq!(self.proposed_growth, proposed().map(|one| one.growth).sum::<u64>());
    }

    pub fn push_proposed(&mut self, proposed: Proposed) {
        self.proposed_bytes += proposed.bytes;
        self.proposed_growth += proposed.growth;
        self.proposed_callers.add(proposed.caller);
        self.proposed.push_back(proposed);
    }

    pub fn pop_proposed_if(&mut self, is_due: impl Fn(EntryId) -> bool) -> Option<Proposed> {
        let proposed = self.proposed.pop_front_if(|it| is_due(it.id))?;
        self.proposed_bytes -= proposed.bytes;
        self.proposed_growth -= proposed.growth;
        self.proposed_callers.remove(proposed.caller);
        Some(proposed)
    }
}

impl<S: Service> Driver<S> {
    pub(super) fn asked(&mut self, ask: Ask<S>, asker: Asker<S>) {
        let (patience, refusal) = match &ask {
            Ask::Status => {
                let status = self.service.status(self.status(), &self.machine.data);
                return self.reply(asker, Some(Tell::Status(Box::new(status))));
            }
            Ask::Change(_) => (CHANGE_TICKS, None),
            Ask::Call(call) => (ticks(self.options.call_timeout), S::refusal(call)),
        };
        let (bytes_max, calls) = (self.budget().waiting(), &mut self.calls);
        calls.last_ticket += 1;
        let ticket = calls.last_ticket;
        if let (Ask::Call(call), Asker::Client(_)) = (&ask, &asker) {
            self.watchers.called(ticket, call);
        }
        // Large values leave room for reads and small writes.
        let bytes_max = if ask.size() > LARGE { bytes_max / 8 * 7 } else { bytes_max };
        let is_full = calls.len() >= WAITING_MAX || calls.waiting_bytes >= bytes_max;
        let refusal = refusal
            .map(Trouble::Invalid)
            .or(self.stopping.as_ref().map(|_| Trouble::Stopped))
            .or(is_full.then_some(Trouble::Busy))
            .or(self.peers.is_joining.then_some(Trouble::NoLeader));
        let deadline = self.now.saturating_add(patience);
        calls.waiting_bytes += ask.size();
        calls.waiting_callers.add(ask.caller());
        let waiting = Waiting {
            ask,
            asker,
            deadline,
            place: Place::Queued,
            is_in_doubt: false,
            is_late: false,
        };
        calls.waiting.insert(ticket, waiting);
        match refusal {
            Some(trouble) => self.finish(ticket, Some(Tell::Trouble(trouble))),
            None => calls.ready.push(ticket),
        }
    }

    pub(super) fn asked_to_read(&mut self, reader: Reader<S>) {
        self.asked(Ask::Call(S::Call::any_read().into()), Asker::Reader(reader));
    }

    /// An unfit server shows its state to nobody, and only it could show this state.
    pub(super) fn refuse_reader(&mut self, ticket: u64) {
        let why = format!("{} {}", self.options.id, self.why_unfit().unwrap_or_default());
        self.finish(ticket, Some(Tell::Trouble(Trouble::Invalid(why))));
    }

    /// Ends a call. Without a result, a peer is told to find the leader.
    pub(super) fn finish(&mut self, ticket: u64, tell: Option<Tell<S>>) {
        let Some(Waiting { ask, asker, is_in_doubt, .. }) = self.calls.waiting.remove(&ticket)
        else {
            return;
        };
        self.calls.waiting_bytes -= ask.size();
        self.calls.waiting_callers.remove(ask.caller());
        let tell = match tell {
            None if is_in_doubt => Some(Tell::Trouble(Trouble::Unknown)),
            Some(Tell::Trouble(
                trouble @ (Trouble::Busy | Trouble::NoLeader | Trouble::Stopped | Trouble::Full),
            )) => Some(self.not_done(&ask, trouble, is_in_doubt)),
            // Another server may have taken it: one of a later release, or before its session was removed.
            Some(Tell::Trouble(trouble @ (Trouble::Invalid(_) | Trouble::Forgotten)))
                if is_in_doubt && matches!(ask, Ask::Call(_)) =>
            {
                Some(self.not_done(&ask, trouble, is_in_doubt))
            }
            tell => tell,
        };
        if let (Ask::Call(_), Asker::Client(_), Some(tell)) = (&ask, &asker, &tell) {
            self.watchers.returned(ticket, tell);
        }
        self.reply(asker, tell);
    }

    /// The result of a call that this attempt has not done. Another attempt may have, or may still.
    fn not_done(&self, ask: &Ask<S>, trouble: Trouble, mut is_in_doubt: bool) -> Tell<S> {
        if let Some(tell) = self.result_in_session(ask) {
            return tell;
        } else if let Ask::Call(call) = ask {
            is_in_doubt |=
                !call.is_read() && call.caller().is_some_and(|it| self.calls.has_attempt(it));
        }
        Tell::Trouble(if is_in_doubt { Trouble::Unknown } else { trouble })
    }

    fn reply(&mut self, asker: Asker<S>, tell: Option<Tell<S>>) {
        match asker {
            Asker::Client(client) => {
                let _ = client.send(tell.unwrap_or(Tell::Trouble(Trouble::NoLeader)));
            }
            Asker::Peer(peer, ticket) => {
                self.peers.send(peer, &Frame::Tell(ticket, tell));
            }
            Asker::Reader(reader) => {
                let done = tell.map_or(Err(Trouble::NoLeader), Tell::done);
                reader(done.map(|done| (&mut self.machine, done.index())));
            }
        }
    }

    /// Ends a call that has no result, with `trouble` if it has certainly had no effect.
    fn give_up(&mut self, ticket: u64, trouble: Trouble) {
        if let Some(waiting) = self.calls.waiting.get_mut(&ticket) {
            waiting.is_in_doubt |= waiting.place != Place::Queued && waiting.ask.has_effect();
            self.finish(ticket, Some(Tell::Trouble(trouble)));
        }
    }

    /// An attempt has ended without a result. `may_have_worked` says whether it may have taken
    /// effect, or may still do so. The next review tries again, if that is harmless.
    pub(super) fn retry(&mut self, ticket: u64, may_have_worked: bool) {
        let Some(waiting) = self.calls.waiting.get_mut(&ticket) else { return };
        waiting.place = Place::Queued;
        waiting.is_in_doubt |= may_have_worked && waiting.ask.has_effect();
        let is_stuck = waiting.is_in_doubt && !waiting.ask.may_be_repeated();
        if is_stuck || matches!(waiting.asker, Asker::Peer(..)) {
            self.finish(ticket, None);
        }
    }

    /// The ticks until the next review is needed.
    pub(super) fn until_review(&self) -> u64 {
        let is_idle = self.calls.waiting.is_empty() && self.stopping.is_none();
        if is_idle { u64::MAX } else { self.calls.next_review.saturating_sub(self.now) }
    }

    /// Now and then, and when there is a new leader: ends the calls whose time is over, and makes
    /// those ready that wait for another attempt.
    pub(super) fn review(&mut self) {
        let (now, term) = (self.now, self.raft.current_term());
        let leader = self.raft.leader().filter(|&it| self.calls.leader != Some((it, term)));
        if let Some(leader) = leader {
            self.calls.leader = Some((leader, term));
            self.calls.committed_since = None;
            self.metrics.leader_changes += 1;
            log::info!("{leader} leads in term {}", term.0);
        } else if now < self.calls.next_review {
            return;
        }
        self.calls.next_review = now + REVIEW_TICKS;
        self.advance_change();
        let is_busy = self.accepts() && self.has_committed_in_term() && self.is_congested();
        for ticket in self.calls.tickets(|one| one.deadline <= now) {
            self.give_up(ticket, if is_busy { Trouble::Busy } else { Trouble::NoLeader });
        }
        // The reply may have been dropped, or the earlier leader may be cut off.
        let patience = self.raft.config().election_timeout_max;
        let is_overdue = |one: &Waiting<S>| matches!(one.place, Place::Forwarded(_, at) if leader.is_some() || now > at + patience);
        for ticket in self.calls.tickets(|one| is_overdue(one) && one.ask.may_be_repeated()) {
            self.retry(ticket, true);
        }
        self.end_calls_at_earlier_leaders();
        for one in self.calls.waiting.values_mut() {
            if matches!(one.place, Place::Reading(at) if now > at + patience / 2) {
                (one.place, one.is_late) = (Place::Queued, true);
            }
        }
        self.calls.ready = self.calls.tickets(|one| one.place == Place::Queued);
    }

    /// Once a new leader has committed an entry, an earlier leader that works replies within a
    /// heartbeat or two. A write that cannot be repeated then waits in vain.
    fn end_calls_at_earlier_leaders(&mut self) {
        let Some(leader) = self.raft.leader().filter(|_| self.has_committed_in_term()) else {
            return;
        };
        let since = *self.calls.committed_since.get_or_insert(self.now);
        if self.now < since + 2 * self.raft.config().heartbeat_interval {
            return;
        }
        let is_elsewhere =
            |one: &Waiting<S>| matches!(one.place, Place::Forwarded(to, _) if to != leader);
        for ticket in self.calls.tickets(is_elsewhere) {
            self.retry(ticket, true);
        }
    }

    /// Ends all calls, because the server stops.
    pub(super) fn give_up_calls(&mut self, stop: &Halt) {
        let id = self.options.id;
        let removes_it = |one: &Waiting<S>| {
            matches!(&one.ask, Ask::Change(change)
                if matches!(**change, Change::Remove(old) | Change::Replace { old, .. } if old == id))
        };
        for ticket in self.calls.tickets(|one| matches!(stop, Halt::Removed) && removes_it(one)) {
            self.finish(ticket, Some(Tell::Changed));
        }
        for ticket in self.calls.tickets(|_| true) {
            self.give_up(ticket, Trouble::Stopped);
        }
    }
}
