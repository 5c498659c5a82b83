//! Which behaviour a server or a Clerk has where a release has improved it. Only this file compares
//! revisions.

/// The behaviour of the servers and Clerks in a simulated run.
///
/// A stored run must repeat exactly. So an improvement that would change such a run belongs to a new
/// revision, and each run records its own. Outside the simulator, all servers and Clerks have the
/// latest revision. Servers of different revisions work together.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
#[non_exhaustive]
pub enum Revision {
    /// The behaviour of release 0.1.5.
    R1,
    /// The behaviour of releases 0.1.6 and 0.1.7.
    R2,
    /// The behaviour of release 0.2.0.
    R3,
    /// The behaviour from release 0.3.0 on.
    #[default]
    R4,
}

impl Revision {
    /// The behaviour of this release.
    pub const LATEST: Self = Self::R4;

    /// Its number in files, links and options, from 1.
    pub const fn number(self) -> u32 {
        self as u32 + 1
    }

    /// The revision with this number; none if this release does not have it.
    pub fn from_number(number: u64) -> Option<Self> {
        [Self::R1, Self::R2, Self::R3, Self::R4]
            .into_iter()
            .find(|it| u64::from(it.number()) == number)
    }

    /// A follower whose disk hangs in a snapshot stops responding, and such a leader no longer counts
    /// itself in CheckQuorum (`slow_write.rs`).
    pub(crate) fn notices_hung_disks(self) -> bool {
        self >= Self::R2
    }

    /// A server keeps back the messages that wait for a snapshot (`slow_write.rs`).
    pub(crate) fn holds_messages(self) -> bool {
        self >= Self::R2
    }

    /// A change of members waits for a new server whose snapshot or log advances (`change.rs`).
    pub(crate) fn waits_for_new_servers(self) -> bool {
        self >= Self::R2
    }

    /// A Clerk follows no hint to a server that has just timed out (`kv/clerk.rs`).
    pub(crate) fn skips_silent_servers(self) -> bool {
        self >= Self::R2
    }

    /// A leader refills a follower that has lost entries, and a server ignores a message that would
    /// break its invariants (`impossible.rs`).
    pub(crate) fn distrusts_peers(self) -> bool {
        self >= Self::R3
    }

    /// A sole founder that has lost its state starts no election while it is refilled (`impossible.rs`).
    pub(crate) fn awaits_lost_entries(self) -> bool {
        self >= Self::R4
    }

    /// A simulated server starts as a program's does, and names its cluster (`cluster.rs`).
    #[cfg(feature = "lab")]
    #[doc(hidden)]
    pub fn starts_as_program(self) -> bool {
        self >= Self::R4
    }

    /// A leader without a session rule writes the requests that it refuses into the log (`kv/simulated/`).
    #[cfg(feature = "lab")]
    pub(crate) fn logs_refused_requests(self) -> bool {
        self < Self::R2
    }
}
