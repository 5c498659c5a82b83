//! The kinds of faults, and the choice of faults for each seed.

use crate::sim::{DiskFault, Setup};
use kvraft_engine::rng::Rng;

/// A kind of fault.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[expect(missing_docs, reason = "the names say it")]
pub enum Fault {
    Crash,
    CrashAmidStep,
    Pause,
    Timeout,
    Cut,
    Isolate,
    Partition,
    OneWay,
    Bridge,
    Link(LinkFault),
    SlowDisk,
    Disk(DiskFault),
    Clock,
    Reach,
    Members,
    Transfer,
    Compact,
    Message,
    Patience,
    Work,
    Call,
    Straggler,
}

impl Fault {
    /// The fault that Raft does not claim to survive.
    pub const LIE: Self = Self::Disk(DiskFault::Lie);

    /// All kinds of faults.
    pub const ALL: [Self; 31] = [
        Self::Crash,
        Self::CrashAmidStep,
        Self::Pause,
        Self::Timeout,
        Self::Cut,
        Self::Isolate,
        Self::Partition,
        Self::OneWay,
        Self::Bridge,
        Self::Link(LinkFault::Delay),
        Self::Link(LinkFault::LongTail),
        Self::Link(LinkFault::Loss),
        Self::Link(LinkFault::Duplicate),
        Self::Link(LinkFault::Late),
        Self::Link(LinkFault::Reorder),
        Self::Link(LinkFault::Fifo),
        Self::Link(LinkFault::Bandwidth),
        Self::SlowDisk,
        Self::Disk(DiskFault::Disorder),
        Self::Disk(DiskFault::Full),
        Self::LIE,
        Self::Clock,
        Self::Reach,
        Self::Members,
        Self::Transfer,
        Self::Compact,
        Self::Message,
        Self::Patience,
        Self::Work,
        Self::Call,
        Self::Straggler,
    ];
}

/// A fault of a link.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[expect(missing_docs, reason = "the names say it")]
pub enum LinkFault {
    Delay,
    LongTail,
    Loss,
    Duplicate,
    Late,
    Reorder,
    Fifo,
    Bandwidth,
}

/// The number of seeds in a thousand whose disks lie.
const LIARS: u32 = 40;

/// The number of seeds in a thousand with messages that arrive after the leadership in which they
/// were sent.
const STRAGGLERS: u32 = 500;

/// The faults of a seed: about two thirds of those that its cluster must survive. `later` decides
/// about faults that were added to the program later, so that a seed without them still leads to
/// the same run as before.
pub(super) fn some_faults(setup: &Setup, rng: &mut Rng, later: &mut Rng) -> Vec<Fault> {
    let has_leases = setup.raft.lease_drift.is_some();
    let mut has = |fault: Fault| {
        if fault == Fault::Straggler {
            return later.chance(STRAGGLERS);
        }
        let permille = if fault == Fault::LIE { LIARS } else { 650 };
        // A timer fired by hand is like a wrong clock, and leases rely on clocks.
        rng.chance(permille) && !(fault == Fault::Timeout && has_leases)
    };
    Fault::ALL.into_iter().filter(|&fault| has(fault)).collect()
}
