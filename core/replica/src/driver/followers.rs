//! What a leader knows about its followers beyond Raft: which of them work, and which has gone back.

use super::Driver;
use crate::service::Service;
use crate::wire::Frame;
use kvraft_engine::raft::{Envelope, Input, Mismatch, Progress, Role};
use kvraft_engine::types::{LogIndex, NodeId};

impl<S: Service> Driver<S> {
    /// Empty unless this server is leader.
    pub(super) fn followers(&self) -> &[Progress] {
        if let Role::Leader(leader) = self.raft.role() { &leader.progress } else { &[] }
    }

    /// How far a server's log is known to equal this one's, if this is the leader.
    pub(super) fn matched(&self, id: NodeId) -> Option<LogIndex> {
        let follower = self.followers().iter().find(|one| one.server == id);
        let matched = follower.map_or(self.raft.durable_index(), |one| one.match_index);
        self.raft.is_leader().then_some(matched)
    }

    /// Whether a server helps this leader to commit.
    pub(super) fn is_up(&self, id: NodeId) -> bool {
        if id == self.options.id {
            return !self.is_disk_overdue();
        }
        let accepted = self.accepted.get(&id).copied();
        let is_recent = |at| self.now - at <= self.raft.config().election_timeout_min;
        self.peers.is_connected(id) && accepted.is_some_and(is_recent)
    }

    pub(super) fn hear_follower(
        &mut self,
        response: Envelope<S::Proposal>,
        outcome: Result<LogIndex, Mismatch>,
    ) {
        let (from, is_current) = (response.from, response.term == self.raft.current_term());
        let is_known = is_current && self.followers().iter().any(|one| one.server == from);
        // Index 0 responds to the heartbeat for a follower that receives a snapshot.
        if is_known && outcome.is_ok_and(|index| index > LogIndex::ZERO) {
            self.accepted.insert(from, self.now);
        }
        self.step(Input::Receive(response));
    }

    /// Raft refills a follower that has lost entries. The follower must know of its loss, for its votes.
    pub(super) fn tell_loss(&mut self, follower: NodeId, matched: LogIndex) {
        log::warn!(
            "{follower} has gone back: it has acknowledged entry {}, but no longer has it",
            matched.0
        );
        let log = self.raft.log();
        self.peers.send(follower, &Frame::Acknowledged(log.id_at(matched).unwrap_or(log.base())));
        self.end_uploads(|to, _| to == follower);
    }
}
