//! Blank servers found a cluster only when every listed server has answered as blank. One that does not
//! answer may have the data of a cluster, which a majority of blank servers would otherwise replace.
//!
//! Only the candidate needs to know that, so a blank server still votes.
//!
//! A server that is listed alone has nobody to ask, although its cluster may have grown. The members of
//! that cluster dial it all the time, so it first listens for them.

use super::Driver;
use crate::service::Service;
use kvraft_engine::types::NodeId;

impl<S: Service> Driver<S> {
    /// The other founders, while this server could found a cluster with them.
    fn other_founders(&self) -> Vec<NodeId> {
        let (id, membership) = (self.options.id, self.raft.membership());
        let may_found = self.peers.is_blank && !self.peers.is_joining && membership.is_voter(id);
        if may_found { membership.other_voters(id) } else { Vec::new() }
    }

    /// Whether this server is blank, is listed alone, and has not yet listened for the longest election timeout.
    pub(super) fn listens_for_members(&self) -> bool {
        self.peers.is_blank
            && self.now < self.raft.config().election_timeout_max
            && self.is_only_voter()
    }

    /// Whether this server is blank, and some other server may have its cluster.
    pub(super) fn must_not_found(&self) -> bool {
        self.listens_for_members()
            || self
                .other_founders()
                .into_iter()
                .any(|id| self.peers.is_peer_blank(id) != Some(true))
    }

    /// The founders that have not answered. There are none if the cluster is known to exist.
    pub(super) fn awaited_founders(&self) -> Vec<NodeId> {
        let mut founders = self.other_founders();
        let exists = founders.iter().any(|&id| self.peers.is_peer_blank(id) == Some(false));
        founders.retain(|&id| !exists && self.peers.is_peer_blank(id).is_none());
        founders
    }
}
