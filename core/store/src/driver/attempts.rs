//! One attempt of a call. A leader proposes writes and confirms reads; any other server passes them
//! to the leader.

use super::Driver;
use super::calls::{Asker, Place, WAITING_BYTES_MAX, WAITING_MAX, Waiting};
use crate::call::{Done, Trouble};
use crate::handle::Stop;
use crate::members::Change;
use crate::proposal::Proposal;
use crate::wire::{Ask, Frame, Tell};
use kvraft_engine::raft::{Input, ReadId, ReadKind, Role};
use kvraft_engine::types::{EntryId, LogIndex, NodeId};

impl Driver {
    /// Whether Raft accepts proposals. A leader that transfers leadership accepts none.
    pub(super) fn accepts(&self) -> bool {
        matches!(self.raft.role(), Role::Leader(it) if it.transfer_to().is_none())
    }

    /// Tries the calls that are ready. Those that find no leader stay queued.
    pub(super) fn dispatch(&mut self) -> Result<(), Stop> {
        let (mut proposals, mut reads) = (Vec::new(), Vec::new());
        let leads = self.accepts();
        let unsynced = self.raft.log().last_index().0.saturating_sub(self.raft.durable_index().0);
        for ticket in std::mem::take(&mut self.calls.ready) {
            let calls = &mut self.calls;
            let waiting = calls.waiting.get_mut(&ticket).filter(|one| one.place == Place::Queued);
            let Some(waiting) = waiting else { continue };
            if !leads {
                self.forward(ticket);
                continue;
            }
            waiting.place = Place::Here;
            let is_full = calls.proposed.len().max(usize::try_from(unsynced).unwrap_or(usize::MAX))
                >= WAITING_MAX
                || calls.proposed_bytes >= WAITING_BYTES_MAX;
            match &waiting.ask {
                Ask::Call(call) if call.is_read() => reads.push(ticket),
                Ask::Call(_) if is_full => self.finish(ticket, Some(Tell::Trouble(Trouble::Busy))),
                Ask::Call(call) => {
                    proposals.push(Proposal::Write(call.clone()));
                    let index = self.raft.log().last_index().plus(proposals.len());
                    let (id, size) =
                        (EntryId::new(index, self.raft.current_term()), waiting.ask.size());
                    calls.proposed.push_back((id, ticket, size));
                    calls.proposed_bytes += size;
                }
                Ask::Change(change) => {
                    let change = Change::clone(change);
                    self.begin_change(change, ticket);
                }
                Ask::Status => {}
            }
        }
        // The proposals come first, because their indexes were counted from the end of the log.
        if !proposals.is_empty() {
            self.propose(proposals)?;
        }
        if !reads.is_empty() {
            self.calls.last_read.0 += 1;
            self.calls.reads.insert(self.calls.last_read, reads);
            self.step(Input::Read { id: self.calls.last_read, kind: ReadKind::Index })?;
        }
        Ok(())
    }

    fn forward(&mut self, ticket: u64) {
        let Some(waiting) = self.calls.waiting.get_mut(&ticket) else { return };
        if matches!(waiting.asker, Asker::Peer(..)) {
            self.finish(ticket, None);
        } else if let Some(leader) = self.raft.leader()
            && self.peers.send(leader, &Frame::Ask(ticket, waiting.ask.clone()))
        {
            waiting.place = Place::Forwarded(leader, self.clock.now());
            self.metrics.forwarded += 1;
        }
    }

    /// A peer has replied to a call that was passed to it.
    pub(super) fn told(&mut self, peer: NodeId, ticket: u64, tell: Option<Tell>) {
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
    pub(super) fn applied(&mut self, id: EntryId, mut result: Option<Result<Done, Trouble>>) {
        // After an entry of a later term, no entry of an earlier one can be committed.
        while let Some((own, ticket)) =
            self.calls.pop_proposed_if(|own| own.term < id.term || own == id)
        {
            match result.take_if(|_| own == id) {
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
        let covered = self.calls.proposed.iter().filter(|(id, ..)| id.index <= last);
        for ticket in covered.map(|(_, ticket, _)| *ticket).collect::<Vec<u64>>() {
            self.retry(ticket, true);
        }
        self.calls.proposed.retain(|(id, ..)| id.index > last);
        self.calls.proposed_bytes = self.calls.proposed.iter().map(|(.., size)| size).sum();
    }

    /// A connection has ended, so calls that were passed to this peer may never get a reply.
    pub(super) fn doubt_forwarded(&mut self, peer: NodeId) {
        let is_there = |one: &Waiting| matches!(one.place, Place::Forwarded(to, _) if to == peer);
        for ticket in self.calls.tickets(is_there) {
            self.retry(ticket, true);
        }
    }

    pub(super) fn answer_reads(&mut self, id: ReadId, index: LogIndex) {
        let applied = self.raft.last_applied().max(index);
        for ticket in self.calls.reads.remove(&id).unwrap_or_default() {
            if let Some(Waiting { ask: Ask::Call(call), .. }) = self.calls.waiting.get(&ticket) {
                let done = self.machine.read(call, applied);
                self.finish(ticket, Some(Tell::Done(done)));
            }
        }
    }

    pub(super) fn retry_reads(&mut self, id: ReadId) {
        for ticket in self.calls.reads.remove(&id).unwrap_or_default() {
            self.retry(ticket, false);
        }
    }
}
