//! Which behaviour a server has where a release has improved it.

/// A stored run of the simulator must repeat exactly. So an improvement that would change such a run
/// belongs to a new revision, and the simulator keeps the first one unless a run asks for another.
/// All other programs get the latest revision. Servers of different revisions work together.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[non_exhaustive]
pub enum Revision {
    /// The behaviour of release 0.1.5.
    R1,
    /// The behaviour from release 0.1.6 on:
    ///
    /// - A follower whose disk hangs in a snapshot stops responding, and such a leader no longer
    ///   counts itself in CheckQuorum (`slow_write.rs`).
    /// - A server keeps back the messages that wait for a snapshot (`slow_write.rs`).
    /// - A change of members waits for a new server whose snapshot or log advances (`change.rs`).
    /// - A Clerk follows no hint to a server that has just timed out (`kv/clerk.rs`).
    #[default]
    R2,
}
