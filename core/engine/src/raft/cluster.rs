//! Which cluster a message belongs to. Servers that start with another list of founders form a cluster
//! of their own. If the lists overlap, both clusters send their logs to the same servers.
//!
//! So each envelope names its cluster. A founder computes that id from its list. A server that is added
//! later takes the id from the first message that it accepts, and stores it.

use super::effects::{Event, Ignored, Sink};
use super::membership::Membership;
use super::server::Server;
use crate::hash::Fingerprint;
use crate::types::{LogIndex, NodeId};
use std::hash::Hasher;
use std::num::NonZeroU64;

/// The id of a cluster: a hash of its founders. Two clusters with the same founders have the same id.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct ClusterId(pub NonZeroU64);

/// Each computed id is from here up to 2^53, so that JavaScript's numbers hold it.
const LOWEST: NonZeroU64 = NonZeroU64::new(1 << 52).expect("it is not 0");

impl ClusterId {
    /// The id of the cluster with these founders; none for an empty list. It is the same in every
    /// release.
    pub fn of(founders: &Membership) -> Option<Self> {
        let mut hash = Fingerprint::default();
        for part in [founders.voters(), founders.outgoing(), founders.learners()] {
            hash.write_u64(part.len() as u64);
            part.iter().for_each(|server| hash.write_u64(server.0.into()));
        }
        (!founders.members().is_empty()).then(|| Self(LOWEST | (hash.finish() % LOWEST)))
    }
}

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
