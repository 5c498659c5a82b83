//! The parts of a start that are no field of [`Setup`].
//!
//! They are extra entries of [`Setup::disks`], under `u32::MAX` minus the server that they belong to.
//! Server 0 means the whole run.
//!
//! | field of the extra disk | holds |
//! | --- | --- |
//! | `current_term` | the server's commit index |
//! | `voted_for` | the server itself, if it is leader |
//! | `log` | all later parts: the term of the entry at a part's position is its value, and 0 means none |
//!
//! A new part takes the next position.

use crate::sim::{ServerStart, Setup};
use kvraft_engine::raft::{Entry, Payload, Revision};
use kvraft_engine::types::{LogIndex, NodeId, Term};
use std::sync::Arc;

const WHOLE_RUN: NodeId = NodeId(0);

/// The positions of the later parts.
const REVISION_OF_CLERKS: usize = 0;
const REVISION_OF_SERVERS: usize = 1;
/// The position of a server's own later part.
const IS_DOWN: usize = 0;

fn extra_id(server: NodeId) -> NodeId {
    NodeId(u32::MAX - server.0)
}

impl Setup {
    /// What is given of a server's state at the start.
    pub fn start_of(&self, server: NodeId) -> ServerStart<'_> {
        let extra = self.disks.get(&extra_id(server));
        ServerStart {
            server,
            disk: self.disks.get(&server),
            commit_index: LogIndex(extra.map_or(0, |extra| extra.current_term.0)),
            is_leader: extra.is_some_and(|extra| extra.voted_for.is_some()),
            is_down: self.later_part(server, IS_DOWN) != 0,
        }
    }

    /// Gives a server the state that no disk has.
    #[cfg(feature = "json")]
    pub(crate) fn start_with(&mut self, server: NodeId, commit_index: LogIndex, is_leader: bool) {
        if commit_index > LogIndex::ZERO || is_leader {
            let extra = self.disks.get_or_default(extra_id(server));
            extra.current_term = Term(commit_index.0);
            extra.voted_for = is_leader.then_some(server);
        }
    }

    /// Lets a server begin crashed.
    #[cfg(feature = "json")]
    pub(crate) fn start_down(&mut self, server: NodeId) {
        self.set_later_part(server, IS_DOWN, 1);
    }

    /// Removes the servers with an id above `count`, and all that the start says about them. A vote
    /// for such a server is taken back.
    pub fn keep_servers(&mut self, count: u32) {
        let (removed, founders) = (count.saturating_add(1)..=self.servers, self.founders());
        let is_removed = |server: &NodeId| removed.contains(&server.0);
        self.servers = self.servers.min(count);
        self.members = self.members.map(|members| members.min(count));
        self.deviations.retain(|server, _| !is_removed(server));
        self.disks.retain(|id, _| !is_removed(id) && !is_removed(&extra_id(*id)));
        let fewer = Arc::new(self.founders());
        for server in (1..=self.servers).map(NodeId) {
            let Some(disk) = self.disks.get_mut(&server) else { continue };
            disk.voted_for.take_if(|candidate| is_removed(candidate));
            if let Some(snapshot) = disk.snapshot.as_mut().filter(|it| *it.membership == founders) {
                Arc::make_mut(snapshot).membership = fewer.clone();
            }
        }
    }

    /// The same start, with servers and Clerks of this revision. [`Setup::default`] has the first
    /// revision, so that a seed keeps its run. A new run should have [`Revision::LATEST`].
    ///
    /// The revision is stored in [`Setup::disks`], so call this after you have replaced that field.
    #[must_use]
    pub fn with_revision(mut self, revision: Revision) -> Self {
        self.set_revision_at(REVISION_OF_SERVERS, revision);
        self.set_revision_of_clerks(revision);
        self
    }

    /// The revision of its servers and Clerks. None if the two differ: a new run of release 0.1.6 had
    /// servers of the first revision, and Clerks of the second.
    pub fn revision(&self) -> Option<Revision> {
        Some(self.revision_of_servers()).filter(|&it| it == self.revision_of_clerks())
    }

    pub(crate) fn revision_of_servers(&self) -> Revision {
        self.revision_at(REVISION_OF_SERVERS)
    }

    #[doc(hidden)]
    pub fn revision_of_clerks(&self) -> Revision {
        self.revision_at(REVISION_OF_CLERKS)
    }

    /// Only for the runs of release 0.1.6.
    #[doc(hidden)]
    pub fn set_revision_of_clerks(&mut self, revision: Revision) {
        self.set_revision_at(REVISION_OF_CLERKS, revision);
    }

    /// A part has the revision's number minus 1.
    fn revision_at(&self, position: usize) -> Revision {
        let number = self.later_part(WHOLE_RUN, position).saturating_add(1);
        Revision::from_number(number).unwrap_or(Revision::LATEST)
    }

    fn set_revision_at(&mut self, position: usize, revision: Revision) {
        self.set_later_part(WHOLE_RUN, position, u64::from(revision.number() - 1));
    }

    fn later_part(&self, owner: NodeId, position: usize) -> u64 {
        let entry = self.disks.get(&extra_id(owner)).and_then(|extra| extra.log.get(position));
        entry.map_or(0, |entry| entry.term.0)
    }

    fn set_later_part(&mut self, owner: NodeId, position: usize, value: u64) {
        if self.later_part(owner, position) == value {
            return;
        }
        let log = &mut self.disks.get_or_default(extra_id(owner)).log;
        let mut entries: Vec<_> = log.iter().cloned().collect();
        let none = Entry { term: Term(0), payload: Payload::Noop };
        entries.resize(entries.len().max(position + 1), none);
        entries[position].term = Term(value);
        *log = entries.into();
    }
}
