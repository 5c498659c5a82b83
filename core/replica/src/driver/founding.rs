//! Blank servers found a cluster only when every listed server has answered as blank. One that does not
//! answer may have the data of a cluster, which a majority of blank servers would otherwise replace.
//!
//! Only the candidate needs to know that, so a blank server still votes.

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

    /// Whether this server is blank, and some other founder is not known to be.
    pub(super) fn must_not_found(&self) -> bool {
        self.other_founders().into_iter().any(|id| self.peers.is_peer_blank(id) != Some(true))
    }

    /// The founders that have not answered. There are none if the cluster is known to exist.
    pub(super) fn awaited_founders(&self) -> Vec<NodeId> {
        let mut founders = self.other_founders();
        let exists = founders.iter().any(|&id| self.peers.is_peer_blank(id) == Some(false));
        founders.retain(|&id| !exists && self.peers.is_peer_blank(id).is_none());
        founders
    }
}
