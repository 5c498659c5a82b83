//! The events of the current step, and the hash of all events of a run.
//!
//! The frequent kinds of events have functions of their own. These hash the fields as they arrive
//! and build the event in its place, so that it is neither examined nor copied.

use super::event::Event;
use super::message::{Address, MessageId, Packet, Summary};
use super::stored_hash::hashed_in_place_of;
use kvraft_engine::hash::Fingerprint;
use kvraft_engine::kv::Applied;
use kvraft_engine::raft::{self, WriteId};
use kvraft_engine::types::{NodeId, Tick};
use std::hash::{Hash, Hasher};
use std::mem;

/// The positions of variants in [`Event`], which its derived hash begins with.
const SENT: u8 = 0;
const DELIVERED: u8 = 2;
const RAFT: u8 = 4;
const APPLIED: u8 = 5;
const PERSISTED: u8 = 7;

#[derive(Clone, Debug, Default)]
pub(super) struct Journal {
    events: Vec<Event>,
    hash: Fingerprint,
    /// The number of events in the whole run.
    pub(super) count: u64,
    /// Whether one of `events` may own memory.
    has_owner: bool,
    /// Whether one of `events` may be more than routine, see `World::is_routine`.
    pub(super) has_news: bool,
}

impl Journal {
    /// Adds an event of any kind.
    #[inline(never)]
    pub(super) fn add(&mut self, now: Tick, event: Event) {
        self.has_owner |= !matches!(event, Event::Dropped { .. });
        self.has_news |= !matches!(
            event,
            Event::Called { .. }
                | Event::Returned { .. }
                | Event::Dropped { .. }
                | Event::Duplicated { .. }
                | Event::Written { .. }
        );
        self.push(now, self.hash_with_event(now, &event), || event);
    }

    /// Returns whether the message is a remote procedure call.
    #[inline(always)]
    pub(super) fn sent(
        &mut self,
        now: Tick,
        message: MessageId,
        (from, to): (Address, Address),
        parcel: &Packet,
    ) -> bool {
        let mut hash = self.hash_with_message(now, SENT, message, (from, to));
        let summary = parcel.summary();
        hash_summary(summary, &mut hash);
        self.push(now, hash, || Event::Sent { message, from, to, summary });
        summary.is_rpc()
    }

    #[inline(always)]
    pub(super) fn delivered(&mut self, now: Tick, message: MessageId, from: Address, to: Address) {
        let hash = self.hash_with_message(now, DELIVERED, message, (from, to));
        self.push(now, hash, || Event::Delivered { message, from, to });
    }

    #[inline(always)]
    pub(super) fn raft(&mut self, now: Tick, server: NodeId, event: raft::Event) {
        if !matches!(event, raft::Event::Appended { .. } | raft::Event::Committed { .. }) {
            self.has_owner = true;
            self.has_news |= matches!(
                event,
                raft::Event::BecameLeader { .. } | raft::Event::MembershipEntered { .. }
            );
        }
        let hash = self.hash_with(now, &(RAFT, server, &event));
        self.push(now, hash, || Event::Raft { server, event });
    }

    #[inline(always)]
    pub(super) fn applied(&mut self, now: Tick, server: NodeId, applied: Applied) {
        self.has_owner = true;
        let hash = self.hash_with(now, &(APPLIED, server, &applied));
        self.push(now, hash, || Event::Applied { server, applied });
    }

    #[inline(always)]
    pub(super) fn persisted(&mut self, now: Tick, server: NodeId, write: WriteId) {
        let hash = self.hash_with(now, &(PERSISTED, server, write));
        self.push(now, hash, || Event::Persisted { server, write });
    }

    fn hash_with_event(&self, now: Tick, event: &Event) -> Fingerprint {
        let other = if let Event::Tuned { by } = event { hashed_in_place_of(by) } else { None };
        let other = other.map(|action| Event::Tuned { by: Box::new(action) });
        self.hash_with(now, other.as_ref().unwrap_or(event))
    }

    #[inline(always)]
    fn hash_with(&self, now: Tick, fields: &impl Hash) -> Fingerprint {
        let mut hash = self.hash;
        hash.write_u64(now.0);
        fields.hash(&mut hash);
        hash
    }

    #[inline(always)]
    fn hash_with_message(
        &self,
        now: Tick,
        kind: u8,
        message: MessageId,
        (from, to): (Address, Address),
    ) -> Fingerprint {
        let mut hash = self.hash_with(now, &kind);
        message.hash(&mut hash);
        from.hash(&mut hash);
        to.hash(&mut hash);
        hash
    }

    #[inline(always)]
    fn push(&mut self, now: Tick, hash: Fingerprint, event: impl FnOnce() -> Event) {
        // Once the compiler knows that there is room, the event needs no copy on the stack.
        while self.events.len() == self.events.capacity() {
            self.grow();
        }
        self.events.push(event());
        debug_assert_eq!(
            self.events.last().map(|event| self.hash_with_event(now, event)),
            Some(hash)
        );
        self.hash = hash;
        self.count += 1;
    }

    #[cold]
    #[inline(never)]
    fn grow(&mut self) {
        self.events.reserve(1);
    }

    pub(super) fn events(&self) -> &[Event] {
        &self.events
    }

    pub(super) fn trace_hash(&self) -> u64 {
        self.hash.finish()
    }

    #[inline]
    pub(super) fn clear(&mut self) {
        if self.has_owner {
            self.events.clear();
        } else {
            // Nothing is to be freed, so no event needs to be looked at.
            while let Some(event) = self.events.pop() {
                mem::forget(event);
            }
        }
        (self.has_owner, self.has_news) = (false, false);
    }

    /// Moves each event to `take`. In a build for size, `Vec::drain` costs calls in every step.
    pub(super) fn drain(&mut self, mut take: impl FnMut(Event)) {
        for event in &mut self.events {
            take(mem::replace(event, Event::Healed));
        }
        // The placeholders own no memory.
        self.has_owner = false;
        self.clear();
    }

    pub(super) fn take(&mut self) -> Vec<Event> {
        (self.has_owner, self.has_news) = (false, false);
        mem::take(&mut self.events)
    }

    pub(super) fn recycle(&mut self, mut events: Vec<Event>) {
        events.clear();
        if self.events.is_empty() {
            self.events = events;
        }
    }
}

/// Does what the derived hash does, without a call for the frequent kinds.
#[inline(always)]
fn hash_summary(summary: Summary, hash: &mut Fingerprint) {
    let kind = mem::discriminant(&summary);
    if let Summary::AppendEntries { term, prev, count, leader_commit } = summary {
        (kind, term, prev, count, leader_commit).hash(hash);
    } else if let Summary::AppendEntriesResponse { term, outcome: outcome @ Ok(index) } = summary {
        (kind, term, mem::discriminant(&outcome), index).hash(hash);
    } else if let Summary::Request { client, number } = summary {
        (kind, client, number).hash(hash);
    } else if let Summary::Reply { number, definite } = summary {
        (kind, number, definite).hash(hash);
    } else {
        // Copies, so that the originals can stay in registers.
        let (summary, mut copy) = ([summary], *hash);
        summary[0].hash(&mut copy);
        *hash = copy;
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use kvraft_engine::kv::{Command, Execution, Request};
    use kvraft_engine::types::{ClientId, EntryId, RequestNumber};
    use std::sync::Arc;

    #[test]
    fn cleared_events_free_what_they_own() {
        let (client, number, server) = (ClientId(1), RequestNumber(1), NodeId(1));
        let shared = Arc::new(Request { client, number, command: Command::OpenSession });
        let applied = || {
            let request = Some(shared.clone());
            Applied { id: EntryId::ZERO, request, outcome: Execution::Executed, digest: 0 }
        };
        let (mut quick, mut general) = (Journal::default(), Journal::default());
        quick.applied(Tick(1), server, applied());
        general.add(Tick(1), Event::Applied { server, applied: applied() });
        assert_eq!(quick.trace_hash(), general.trace_hash());
        for journal in [&mut quick, &mut general] {
            journal.persisted(Tick(1), server, WriteId(1));
            journal.clear();
        }
        assert_eq!(Arc::strong_count(&shared), 1);
    }
}
