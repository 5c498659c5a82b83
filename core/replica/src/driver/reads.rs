//! Reads by read index. Each server answers from its own state, once that has all that was committed
//! when the read arrived. A follower passes a read to the leader instead if it is behind or unfit,
//! or if its state has not been compared since its start.

use super::Driver;
use super::calls::{Asker, Waiting};
use crate::call::Request;
use crate::service::{Data, Service};
use crate::wire::{Ask, Tell};
use kvraft_engine::raft::{Input, ReadId, ReadKind};
use kvraft_engine::types::LogIndex;
use std::collections::{BTreeMap, VecDeque};

/// Tickets in groups. A ticket's call may have ended.
#[derive(Default)]
pub struct Reads {
    last: ReadId,
    unconfirmed: BTreeMap<ReadId, Vec<u64>>,
    /// Each group waits until its entry is applied.
    confirmed: Vec<(LogIndex, Vec<u64>)>,
    /// These wait only for time in a turn.
    due: VecDeque<u64>,
}

impl Reads {
    pub fn has_due(&self) -> bool {
        !self.due.is_empty()
    }

    pub fn confirm(&mut self, id: ReadId, index: LogIndex) {
        self.confirmed.extend(self.unconfirmed.remove(&id).map(|tickets| (index, tickets)));
    }
}

impl<S: Service> Driver<S> {
    /// Whether a call is a read that this server answers itself, if it may use its state.
    pub(super) fn reads_here(&self, waiting: &Waiting<S>) -> bool {
        let is_behind = || waiting.is_late || self.lacks_snapshot();
        let is_confirmed = !S::IS_OF_USER || self.comparison.is_confirmed;
        matches!(&waiting.ask, Ask::Call(call) if call.is_read())
            && match waiting.asker {
                _ if self.raft.is_leader() => true,
                Asker::Peer(..) => false,
                Asker::Client(_) => !is_behind() && is_confirmed && self.machine.data.is_settled(),
                Asker::Reader(_) => true,
            }
    }

    fn lacks_snapshot(&self) -> bool {
        self.download.as_ref().is_some_and(|it| it.last.index > self.raft.commit_index())
    }

    pub(super) fn begin_reads(&mut self, tickets: Vec<u64>) {
        self.reads.last.0 += 1;
        self.reads.unconfirmed.insert(self.reads.last, tickets);
        self.step(Input::Read { id: self.reads.last, kind: ReadKind::Index });
    }

    pub(super) fn retry_reads(&mut self, id: ReadId) {
        for ticket in self.reads.unconfirmed.remove(&id).unwrap_or_default() {
            self.retry(ticket, false);
        }
    }

    pub(super) fn answer_reads(&mut self) {
        let applied = self.applying.last;
        let is_over = |(index, tickets): &mut (LogIndex, Vec<u64>)| {
            *index <= applied || !tickets.iter().any(|&ticket| self.calls.contains(ticket))
        };
        let over = self.reads.confirmed.extract_if(.., is_over);
        self.reads.due.extend(over.flat_map(|(_, tickets)| tickets));
        // Reads have their own time, so that a burst of writes does not keep them waiting.
        self.applying.begin_work();
        while self.reads.has_due()
            && self.may_work()
            && let Some(ticket) = self.reads.due.pop_front()
        {
            if !self.may_use_state() {
                self.retry(ticket, false);
            } else if let Some(Waiting { ask: Ask::Call(call), .. }) =
                self.calls.waiting.get(&ticket)
            {
                let result = self.machine.data.read(call, applied);
                self.finish(ticket, Some(result.map_or_else(Tell::Trouble, Tell::Done)));
            }
        }
    }
}
