//! The state that the servers replicate: a service's data, the sessions, and what they know about
//! members. Every server builds the same state from the same log.

mod image;

use crate::call::{Request, Trouble};
use crate::members::Member;
use crate::proposal::Logged;
use crate::service::{Data, Service};
use crate::sessions::Sessions;
pub use image::Image;
use kvraft_engine::raft::Payload;
use kvraft_engine::types::{LogIndex, NodeId};
use std::collections::{BTreeMap, BTreeSet};
use std::io;

/// The maximum number of sessions. Those that were unused for longest make room.
pub const SESSIONS_MAX: usize = 100_000;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Machine<S: Service> {
    pub data: S::Data,
    pub sessions: Sessions<S::Done>,
    /// The members by the last membership that was applied.
    pub members: Vec<NodeId>,
    /// The addresses of the servers that were added.
    pub addresses: BTreeMap<NodeId, Member>,
    /// The servers that were members once. Their ids are never used again.
    pub removed: BTreeSet<NodeId>,
}

impl<S: Service> Default for Machine<S> {
    fn default() -> Self {
        Self::new(Vec::new())
    }
}

impl<S: Service> Machine<S> {
    /// The state before the first entry.
    pub fn new(founders: Vec<NodeId>) -> Self {
        Self::of(S::Data::default(), Sessions::default(), founders)
    }

    fn of(data: S::Data, sessions: Sessions<S::Done>, members: Vec<NodeId>) -> Self {
        Self { data, sessions, members, addresses: BTreeMap::new(), removed: BTreeSet::new() }
    }

    /// The size of the data; 0 if it is not known.
    pub fn bytes(&self) -> u64 {
        self.data.bytes().unwrap_or(0)
    }

    /// The result of a write whose caller's number is used up.
    pub fn result_of(&self, call: &S::Call) -> Option<Result<S::Done, Trouble>> {
        self.sessions.look_up(call.caller().filter(|_| !call.is_read())?, || call.checksum())
    }

    /// Becomes another state, and returns the one that it was.
    pub fn replace(&mut self, mut new: Self) -> Self {
        new.data.succeed(&self.data);
        std::mem::replace(self, new)
    }

    /// Forgets all that belongs to the cluster and not to its data.
    pub fn leave_cluster(&mut self) {
        self.addresses.clear();
        self.removed.clear();
        self.data.leave_cluster();
    }

    /// Applies an entry. Returns the result if a client may wait for one. After an error, the state
    /// must not be used.
    pub fn apply(
        &mut self,
        index: LogIndex,
        payload: &Payload<S::Proposal>,
    ) -> io::Result<Option<Result<S::Done, Trouble>>> {
        match payload {
            Payload::Command(proposal) => {
                if let Some(call) = proposal.as_write() {
                    return self.write(call, index).map(Some);
                } else if let Some(member) = proposal.as_addresses() {
                    self.addresses.insert(member.id, member.clone());
                } else {
                    self.data.apply_other(proposal, index, &mut self.sessions)?;
                }
            }
            Payload::Membership(membership) => {
                self.removed.extend(self.members.iter().filter(|&&id| !membership.contains(id)));
                self.members = membership.members();
            }
            Payload::Noop => {}
        }
        Ok(None)
    }

    fn write(&mut self, call: &S::Call, index: LogIndex) -> io::Result<Result<S::Done, Trouble>> {
        let Some(caller) = call.caller() else { return self.data.execute(call, index).map(Ok) };
        if let Some(result) = self.sessions.look_up(caller, || call.checksum()) {
            return Ok(result);
        }
        // Until the table is full, no session was ever removed.
        let may_be_forgotten = self.sessions.count() >= SESSIONS_MAX && caller.number > 1;
        if may_be_forgotten && !self.sessions.contains(caller.client) {
            return Ok(Err(Trouble::Forgotten));
        }
        let done = self.data.execute(call, index)?;
        self.sessions.remember(caller, done.clone(), SESSIONS_MAX);
        self.sessions.commands.insert(caller.client, call.checksum());
        Ok(Ok(done))
    }
}
