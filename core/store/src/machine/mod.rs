//! The state that the servers replicate: keys, sessions, and what they know about members. Every
//! server builds the same state from the same log.

mod keys;

mod sessions;

#[cfg(test)]
mod tests;

use crate::call::{Call, Caller, Done, Trouble};
use crate::codec::{put, take, to_bytes};
use crate::members::Member;
use crate::proposal::Proposal;
use keys::Keys;
pub use keys::place;
use kvraft_engine::kv::{self, Command, Request, Store};
use kvraft_engine::raft::{Membership, Payload};
use kvraft_engine::types::{LogIndex, NodeId};
use sessions::Sessions;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

/// The maximum number of sessions. Those that were unused for longest make room.
const SESSIONS_MAX: usize = 100_000;

/// The same for entries of format 2.
const FORMAT2_SESSIONS_MAX: usize = 1_000;

/// The beginning of a snapshot. Then come sessions, addresses and removed servers, and for each
/// store its length and its encoding by the core.
const MAGIC: &[u8] = b"KV3";

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Machine {
    keys: Keys,
    sessions: Sessions,
    /// The members by the last membership that was applied.
    members: Vec<NodeId>,
    /// The addresses of the servers that were added.
    pub addresses: BTreeMap<NodeId, Member>,
    /// The servers that were members once. Their ids are never used again.
    pub removed: BTreeSet<NodeId>,
}

impl Machine {
    /// The state before the first entry.
    pub fn new(founders: Vec<NodeId>) -> Self {
        Self { members: founders, ..Self::default() }
    }

    pub fn stores(&self) -> &[Arc<Store>] {
        &self.keys.stores
    }

    pub fn key_count(&self) -> usize {
        self.keys.len()
    }

    pub fn session_count(&self) -> usize {
        self.sessions.len()
    }

    /// Answers a Get from the state after entry `applied`.
    pub fn read(&mut self, call: &Call, applied: LogIndex) -> Done {
        self.keys.execute(&call.command, None, applied)
    }

    /// Applies an entry. Returns the result if a client may wait for one.
    pub fn apply(
        &mut self,
        index: LogIndex,
        payload: &Payload<Proposal>,
    ) -> Option<Result<Done, Trouble>> {
        match payload {
            Payload::Command(Proposal::Write(call)) => return Some(self.write(call, index)),
            Payload::Command(Proposal::Format2(request)) => self.write_as_format2(request, index),
            Payload::Command(Proposal::Addresses(member)) => {
                self.addresses.insert(member.id, Member::clone(member));
            }
            Payload::Membership(membership) => {
                self.removed.extend(self.members.iter().filter(|&&id| !membership.contains(id)));
                self.members = membership.members();
            }
            Payload::Noop => {}
        }
        None
    }

    fn write(&mut self, call: &Call, index: LogIndex) -> Result<Done, Trouble> {
        let Some(caller) = call.caller else {
            return Ok(self.keys.execute(&call.command, call.condition, index));
        };
        if let Some(result) = self.sessions.look_up(caller) {
            return result;
        }
        // Until the table is full, no session was ever removed.
        let may_be_forgotten = self.sessions.len() >= SESSIONS_MAX && caller.number > 1;
        if may_be_forgotten && !self.sessions.contains(caller.client) {
            return Err(Trouble::Forgotten);
        }
        let done = self.keys.execute(&call.command, call.condition, index);
        self.sessions.remember(caller, done.clone(), SESSIONS_MAX);
        Ok(done)
    }

    /// Does what the core's `KvServer` did with this entry: a client had to open its session first,
    /// and a version counted the writes of its key. No later version equals such a count, because
    /// the index of a later entry is higher.
    fn write_as_format2(&mut self, request: &Request, index: LogIndex) {
        let Request { client, number, command } = request;
        let caller = Caller { client: client.0.into(), number: number.0 };
        let has_session = *command == Command::OpenSession || self.sessions.contains(caller.client);
        if !command.uses_session() {
            self.keys.store_of(command.key()).execute(command);
        } else if has_session && self.sessions.look_up(caller).is_none() {
            let answer = self.keys.store_of(command.key()).execute(command);
            let done = Done { answer, version: 0, index };
            self.sessions.remember(caller, done, FORMAT2_SESSIONS_MAX);
        }
    }

    /// The parts of a snapshot's data. Each store is released as soon as it is encoded.
    pub fn encode(self) -> impl Iterator<Item = Vec<u8>> {
        let mut head = MAGIC.to_vec();
        put(&mut head, &(self.sessions, self.addresses, self.removed));
        std::iter::once(head).chain(self.keys.stores.into_iter().map(|store| {
            if store.is_empty() {
                return to_bytes(&0_usize);
            }
            let encoded = kv::snapshot::encode(&store, &kv::Sessions::default());
            [&to_bytes(&encoded.len()), &*encoded].concat()
        }))
    }

    /// The state in a snapshot with this membership; none if the data is no such state.
    pub fn decode(membership: &Membership, data: &[u8]) -> Option<Self> {
        let mut machine = Self::new(membership.members());
        let Some(mut rest) = data.strip_prefix(MAGIC) else { return machine.with_format2(data) };
        (machine.sessions, machine.addresses, machine.removed) = take(&mut rest).ok()?;
        for store in &mut machine.keys.stores {
            let length = take(&mut rest).ok()?;
            let encoded = rest.split_off(..length)?;
            if length > 0 {
                *store = Arc::new(kv::snapshot::decode(encoded)?.0);
            }
        }
        rest.is_empty().then_some(machine)
    }

    fn with_format2(mut self, data: &[u8]) -> Option<Self> {
        let (store, sessions) = kv::snapshot::decode(data)?;
        for (key, value, version) in store.versions() {
            self.keys.store_of(key).restore(key, value.into(), version);
        }
        for (client, number, answer) in sessions.iter() {
            let caller = Caller { client: client.0.into(), number: number.0 };
            let done =
                Done { answer: answer.clone(), version: 0, index: sessions.last_used(client) };
            self.sessions.remember(caller, done, FORMAT2_SESSIONS_MAX);
        }
        Some(self)
    }
}
