//! One attempt of a call. A leader proposes writes; any other server passes them to the leader.

use super::Driver;
use super::calls::{Asker, Place, Proposed, WAITING_MAX, Waiting};
use crate::call::{Request, Trouble};
use crate::proposal::Logged;
use crate::service::{Data, Service};
use crate::wire::{Ask, Frame, Tell};
use kvraft_engine::raft::Role;
use kvraft_engine::types::{EntryId, LogIndex, NodeId};

impl<S: Service> Driver<S> {
    /// Whether Raft accepts proposals. A leader that transfers leadership accepts none.
    pub(super) fn accepts(&self) -> bool {
        matches!(self.raft.role(), Role::Leader(it) if it.transfer_to().is_none())
    }

    /// Whether this server has applied all that earlier leaders have committed.
    pub(super) fn has_committed_in_term(&self) -> bool {
        self.raft.log().term_at(self.applying.last) == Some(self.raft.current_term())
    }

    /// Whether this leader, which has committed an entry of its term, may accept calls.
    fn settle_data(&mut self) -> bool {
        let (data, applied) = (&self.machine.data, self.applying.last);
        if data.is_settled() {
            return true;
        }
        if applied == self.raft.log().last_index() {
            let proposal = data.settling(applied, self.host.microseconds(), &mut self.rng);
            self.propose(vec![proposal]);
        }
        false
    }

    /// Tries the calls that are ready. Those that find no leader stay queued.
    pub(super) fn dispatch(&mut self) {
        let (mut proposals, mut reads) = (Vec::new(), Vec::new());
        // A new leader does not know the size of the data yet.
        if self.accepts() && !(self.has_committed_in_term() && self.settle_data()) {
            return;
        }
        let may_use_state = self.may_use_state();
        for ticket in std::mem::take(&mut self.calls.ready) {
            let waiting = self.calls.waiting.get(&ticket).filter(|one| one.place == Place::Queued);
            let Some(waiting) = waiting else { continue };
            let mut place = Place::Here;
            match waiting.ask.clone() {
                _ if matches!(waiting.asker, Asker::Reader(_)) && !may_use_state => {
                    self.refuse_reader(ticket);
                }
                _ if may_use_state && self.reads_here(waiting) => {
                    reads.push(ticket);
                    place = Place::Reading(self.now);
                }
                _ if !self.accepts() => {
                    self.forward(ticket);
                    continue;
                }
                ask if let Some(tell) = self.result_in_session(&ask) => {
                    self.finish(ticket, Some(tell));
                }
                Ask::Call(_) if !may_use_state || self.is_congested() => continue,
                // A retry waits for the result of its first attempt, and needs no entry of its own.
                Ask::Call(call) if self.is_proposed(&call) => continue,
                Ask::Call(call) => match self.admit(&call, ticket, proposals.len()) {
                    Ok(()) => proposals.push(Logged::of_write(call)),
                    Err(trouble) => self.finish(ticket, Some(Tell::Trouble(trouble))),
                },
                Ask::Change(change) => self.begin_change(*change, ticket),
                Ask::Status => {}
            }
            self.calls.waiting.entry(ticket).and_modify(|waiting| waiting.place = place);
        }
        // The proposals come first, because their indexes were counted from the end of the log.
        if !proposals.is_empty() {
            self.propose(proposals);
        }
        if !reads.is_empty() {
            self.begin_reads(reads);
        }
    }

    /// The result of a write that this server has applied. A slow disk would delay a new entry for it
    /// beyond the client's patience, in every attempt.
    pub(super) fn result_in_session(&self, ask: &Ask<S>) -> Option<Tell<S>> {
        let Ask::Call(call) = ask else { return None };
        let result = self.machine.result_of(call).filter(|_| !self.doubts_results())?;
        Some(result.map_or_else(Tell::Trouble, Tell::Done))
    }

    fn is_proposed(&self, call: &S::Call) -> bool {
        !call.is_read() && call.caller().is_some_and(|caller| self.calls.has_proposed(caller))
    }

    /// Notes a write that will be proposed after `earlier` others, unless a limit is reached.
    fn admit(&mut self, call: &S::Call, ticket: u64, earlier: usize) -> Result<(), Trouble> {
        let bytes_max = self.budget().waiting();
        let refusal = self.why_log_is_full().or_else(|| self.peers.why_too_new(call.version()));
        let (calls, last) = (&mut self.calls, self.raft.log().last_index());
        if calls.proposed.len() >= WAITING_MAX
            || calls.proposed_bytes >= bytes_max
            || last >= self.raft.durable_index().plus(WAITING_MAX)
        {
            return Err(Trouble::Busy);
        }
        if let Some(why) = refusal {
            return Err(Trouble::Invalid(why));
        }
        let growth = self.service.admit(&self.machine.data, call, calls.proposed_growth)?;
        let id = EntryId::new(last.plus(earlier + 1), self.raft.current_term());
        let (bytes, caller) = (call.size(), call.caller());
        calls.push_proposed(Proposed { id, ticket, bytes, growth, caller });
        Ok(())
    }

    fn forward(&mut self, ticket: u64) {
        let Some(waiting) = self.calls.waiting.get_mut(&ticket) else { return };
        if matches!(waiting.asker, Asker::Peer(..)) {
            self.finish(ticket, None);
        } else if let Some(leader) = self.raft.leader()
            && self.peers.send(leader, &Frame::Ask(ticket, waiting.ask.clone()))
        {
            waiting.place = Place::Forwarded(leader, self.now);
            self.metrics.forwarded += 1;
        }
    }

    /// A peer has replied to a call that was passed to it.
    pub(super) fn told(&mut self, peer: NodeId, ticket: u64, tell: Option<Tell<S>>) {
        let place = self.calls.waiting.get(&ticket).map(|waiting| waiting.place);
        let is_latest = matches!(place, Some(Place::Forwarded(leader, _)) if leader == peer);
        match tell {
            Some(Tell::Done(_) | Tell::Changed) => self.finish(ticket, tell),
            _ if !is_latest => {}
            None | Some(Tell::Trouble(Trouble::NoLeader | Trouble::Stopped)) => {
                self.retry(ticket, false);
            }
            Some(Tell::Trouble(Trouble::Unknown)) => self.retry(ticket, true),
            Some(_) => self.finish(ticket, tell),
        }
    }

    /// An entry was applied, with this result.
    pub(super) fn applied(&mut self, id: EntryId, mut result: Option<Result<S::Done, Trouble>>) {
        // After an entry of a later term, no entry of an earlier one can be committed.
        while let Some(Proposed { id: own, ticket, .. }) =
            self.calls.pop_proposed_if(|own| own.term < id.term || own == id)
        {
            match result.take_if(|_| own == id) {
                Some(_) if self.doubts_results() => self.retry(ticket, true),
                Some(result) => {
                    self.finish(ticket, Some(result.map_or_else(Tell::Trouble, Tell::Done)));
                }
                None => self.retry(ticket, false),
            }
        }
    }

    /// A snapshot has replaced the entries up to `last`. It does not tell which of them were this
    /// server's.
    pub(super) fn doubt_proposed(&mut self, last: LogIndex) {
        let all: Vec<_> = std::iter::from_fn(|| self.calls.pop_proposed_if(|_| true)).collect();
        for proposed in all {
            if proposed.id.index <= last {
                self.retry(proposed.ticket, true);
            } else {
                self.calls.push_proposed(proposed);
            }
        }
    }

    /// A connection has ended, so calls that were passed to this peer may never get a reply.
    pub(super) fn doubt_forwarded(&mut self, peer: NodeId) {
        let is_there =
            |one: &Waiting<S>| matches!(one.place, Place::Forwarded(to, _) if to == peer);
        for ticket in self.calls.tickets(is_there) {
            self.retry(ticket, true);
        }
    }
}
