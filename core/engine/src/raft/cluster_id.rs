//! The id by which an envelope names its cluster.

use super::membership::Membership;
use crate::hash::Fingerprint;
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
            for server in part {
                hash.write_u64(server.0.into());
            }
        }
        (!founders.members().is_empty()).then(|| Self(LOWEST | (hash.finish() % LOWEST)))
    }
}
