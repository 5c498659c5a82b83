//! Which cluster a message belongs to. Servers that start with another list of founders form a cluster
//! of their own. If the lists overlap, both clusters send their logs to the same servers.
//!
//! So each envelope names its cluster. A founder computes that id from its list. A server that is added
//! later takes the id from the first message that it accepts, and stores it.

use super::cluster_id::ClusterId;
use super::effects::{Event, Ignored, Sink};
use super::server::Server;
use crate::types::{LogIndex, NodeId};

impl<C: Clone> Server<C> {
    /// Whether the server handles a message whose envelope has another `cluster` than its own.
    #[cold]
    pub(super) fn admits(
        &mut self,
        from: NodeId,
        cluster: Option<ClusterId>,
        effects: &mut impl Sink<C>,
    ) -> bool {
        let reason = match (self.state.cluster, cluster) {
            (Some(_), Some(_)) => Ignored::OtherCluster,
            _ if self.is_stranger(from) => Ignored::UnknownCluster,
            (Some(_), None) => return true,
            (None, _) => {
                self.state.cluster = cluster;
                self.state.unsaved_cluster = cluster;
                self.state.unsaved.hard_state = true;
                return true;
            }
        };
        effects.event(Event::Ignored { from, reason });
        false
    }

    /// One of the two servers has no id, for example because its release or its state is from before
    /// 0.3.0. Then a voter with entries hears only its members, and the leader that it follows.
    fn is_stranger(&self, from: NodeId) -> bool {
        let members = self.membership();
        let has_entries = self.state.log.last_index() > LogIndex::ZERO;
        let is_known = members.contains(from) || self.leader() == Some(from);
        members.is_voter(self.state.id) && has_entries && !is_known
    }
}
