//! Limits in bytes. Commands are opaque to Raft, so the driver says how large one is.

use super::log::{Entry, Payload};
use super::revision::Revision;
use std::hash::{Hash, Hasher};

/// The bytes that an entry counts for besides its command: its term, its kind and a length.
const ENTRY_BYTES: usize = 32;

/// Limits on what a leader sends and keeps. They may differ between servers and between starts.
///
/// ```
/// use kvraft_engine::raft::Limits;
///
/// let mut limits = Limits::default();
/// limits.message_bytes = Some(1 << 20);
/// limits.lag_entries = 1000;
/// ```
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[non_exhaustive]
pub struct Limits {
    /// The maximum bytes of the entries in one AppendEntries, and of the chunk in one
    /// InstallSnapshot. An entry counts for its command and 32 bytes more. An entry that is larger
    /// than the limit is sent alone. By default there is no limit.
    pub message_bytes: Option<usize>,
    /// A follower that lacks at most this many entries at a compaction receives those entries, and
    /// not the whole snapshot. By default 0.
    pub lag_entries: usize,
    /// The maximum bytes of compacted entries that a leader keeps in memory: for such a follower,
    /// and for one that receives an earlier snapshot. By default 64 MiB.
    pub kept_bytes: usize,
    /// A chunk of at most this many bytes is repeated with every heartbeat. By default 256, which
    /// costs little more than an empty heartbeat.
    #[doc(hidden)]
    pub small_chunk: usize,
    /// Whether the driver lets a later message pass one that waits for its write. Then the server
    /// keeps no message back, so each response is in the step of its request. By default false.
    #[doc(hidden)]
    pub driver_reorders: bool,
    /// By default the latest.
    #[doc(hidden)]
    pub revision: Revision,
}

impl Default for Limits {
    fn default() -> Self {
        Self {
            message_bytes: None,
            lag_entries: 0,
            kept_bytes: 64 << 20,
            small_chunk: 256,
            driver_reorders: false,
            revision: Revision::default(),
        }
    }
}

/// The function that gives the size of a command. It is no state, so all are equal.
#[derive(Debug)]
pub(super) struct SizeOf<C>(pub(super) fn(&C) -> usize);

impl<C> SizeOf<C> {
    pub(super) fn entry(&self, entry: &Entry<C>) -> usize {
        ENTRY_BYTES.saturating_add(match &entry.payload {
            Payload::Noop => 0,
            Payload::Command(command) => self.0(command),
            Payload::Membership(membership) => 4 * membership.members().len(),
        })
    }
}

impl<C> Default for SizeOf<C> {
    fn default() -> Self {
        Self(|_| 0)
    }
}

impl<C> Clone for SizeOf<C> {
    fn clone(&self) -> Self {
        Self(self.0)
    }
}

impl<C> PartialEq for SizeOf<C> {
    fn eq(&self, _: &Self) -> bool {
        true
    }
}

impl<C> Eq for SizeOf<C> {}

impl<C> Hash for SizeOf<C> {
    fn hash<H: Hasher>(&self, _: &mut H) {}
}
