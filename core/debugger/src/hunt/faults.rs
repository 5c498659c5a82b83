//! The kinds of faults, their classes, and lists of them as people write those.

use super::words::{self, statement};
use crate::evidence::Statement;
use kvraft_engine::sentence::{Fact, Word};
use std::fmt;
use std::str::FromStr;

/// How far a fault is from the course's tests, the nearest first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub enum Class {
    /// The course's network can produce it.
    Network,
    /// Any schedule is legal, but this one is rare in the course's tests.
    Schedule,
    /// A request is later than the course's network makes it.
    Late,
    /// A request arrives twice.
    Duplicate,
}

impl Class {
    /// All classes, in order.
    pub const ALL: &[Self] = &[Self::Network, Self::Schedule, Self::Late, Self::Duplicate];

    /// Its name in lists of faults.
    pub fn name(self) -> &'static str {
        ["network", "schedule", "late", "duplicate"][self as usize]
    }

    /// What it means for a run that needs a fault of this class.
    pub fn word(self) -> &'static Word {
        [words::NETWORK, words::SCHEDULE, words::LATE, words::DUPLICATE][self as usize]
    }
}

macro_rules! faults {
    ($($(#[$doc:meta])* $fault:ident $name:literal $class:ident)*) => {
        /// A kind of fault. The tap has the same list.
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        #[non_exhaustive]
        pub enum Fault {
            $($(#[$doc])* $fault,)*
        }

        impl Fault {
            /// All kinds.
            pub const ALL: &[Self] = &[$(Self::$fault),*];

            /// Its name in lists of faults and in traces.
            pub fn name(self) -> &'static str {
                [$($name),*][self as usize]
            }

            /// Its class.
            pub fn class(self) -> Class {
                [$(Class::$class),*][self as usize]
            }
        }
    };
}

// Stored runs name a fault by its position, so a new one comes last.
faults! {
    /// A request or a response is lost.
    Loss "loss" Network
    /// A request takes up to 26 ms.
    Delay "delay" Network
    /// A response takes 0.2 to 2.2 s.
    LateResponse "late-response" Network
    /// Some servers are separated from the others.
    Partition "partition" Network
    /// The requests of one server to another are lost.
    OneWayCut "one-way-cut" Network
    /// A server crashes, and restarts later.
    Crash "crash" Network
    /// The service takes a snapshot, at any index.
    Snapshot "snapshot" Network
    /// The service does not read `applyCh` for a while.
    SlowReader "slow-reader" Schedule
    /// A goroutine pauses before a lock.
    Pause "pause" Schedule
    /// A goroutine pauses before a send on a channel.
    Stall "stall" Schedule
    /// A server crashes at a write to its disk.
    CrashAtWrite "crash-at-write" Schedule
    /// A request takes up to 3 s.
    LateRequest "late-request" Late
    /// A request arrives twice.
    Duplicate "duplicate" Duplicate
}

impl Fault {
    /// The kind with this name.
    pub fn named(name: &str) -> Option<Self> {
        Self::ALL.iter().copied().find(|fault| fault.name() == name)
    }
}

/// The seeds below this one have only the faults of the course's network.
pub(super) const GENTLE_SEEDS: u64 = 200;

/// A search gives a long log or large snapshots to one run of this many, because they take time.
const BULKY_SHARE: u64 = 7;
/// Only seeds from here on have them, so that the seeds which people have stored keep their runs.
/// Runs with clients have them from twice this seed on.
pub const FIRST_BULKY_SEED: u64 = BULKY_SHARE << 48;

/// The seed that a search plays instead of this one. Both have the same classes of faults.
pub(super) fn with_bulk(seed: u64) -> u64 {
    let bulky = seed + 2 * FIRST_BULKY_SEED;
    if seed % BULKY_SHARE == BULKY_SHARE - 1 && is_harsh(seed) == is_harsh(bulky) {
        bulky
    } else {
        seed
    }
}

/// Whether the run of a seed may have faults of all classes.
pub(super) fn is_harsh(seed: u64) -> bool {
    seed >= GENTLE_SEEDS && !seed.is_multiple_of(2)
}

/// A set of kinds of faults. The default is `all`: every kind but duplicates.
///
/// Its text is a list of kinds, classes and `all`, separated by commas. `-name` takes one away,
/// from `all` if the list begins so.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Faults(u32);

impl Faults {
    /// Whether this kind is in the set.
    pub fn contains(self, fault: Fault) -> bool {
        self.0 >> fault as u32 & 1 == 1
    }

    /// The kinds in the set, in the order of [`Fault::ALL`].
    pub fn iter(self) -> impl Iterator<Item = Fault> {
        Fault::ALL.iter().copied().filter(move |fault| self.contains(*fault))
    }

    /// Those of the set that meet a condition.
    pub fn filter(self, keeps: impl FnMut(&Fault) -> bool) -> Self {
        self.iter().filter(keeps).collect()
    }

    /// Those of the set that the run of a seed may have. Nobody can dispute a finding of the class
    /// `network`, so the first 200 seeds and every second one after them have no others.
    pub fn of_seed(self, seed: u64) -> Self {
        self.filter(|fault| is_harsh(seed) || fault.class() == Class::Network)
    }

    fn named(name: &str) -> Result<Self, Statement> {
        let is_meant = |fault: &Fault| name == fault.name() || name == fault.class().name();
        let named: Self = Fault::ALL.iter().copied().filter(is_meant).collect();
        match name {
            "all" => Ok(Self::default()),
            _ if named.0 != 0 => Ok(named),
            _ => {
                let classes = Class::ALL.iter().map(|class| class.name());
                let classes = classes.filter(|name| Fault::named(name).is_none());
                let kinds = Fault::ALL.iter().map(|fault| fault.name());
                let known: Vec<_> = kinds.chain(classes).chain(["all"]).collect();
                let facts = vec![("found", Fact::name(&name)), ("known", Fact::names(&known))];
                Err(statement(words::UNKNOWN_FAULT, facts))
            }
        }
    }
}

impl Default for Faults {
    fn default() -> Self {
        Fault::ALL.iter().copied().filter(|fault| *fault != Fault::Duplicate).collect()
    }
}

impl FromIterator<Fault> for Faults {
    fn from_iter<T: IntoIterator<Item = Fault>>(faults: T) -> Self {
        Self(faults.into_iter().fold(0, |bits, fault| bits | 1 << fault as u32))
    }
}

impl FromStr for Faults {
    type Err = Statement;

    fn from_str(list: &str) -> Result<Self, Statement> {
        let first = if list.trim_start().starts_with('-') { Self::default() } else { Self(0) };
        list.split(',').map(str::trim).try_fold(first, |Self(bits), name| {
            Ok(Self(match name.strip_prefix('-') {
                Some(name) => bits & !Self::named(name)?.0,
                None => bits | Self::named(name)?.0,
            }))
        })
    }
}

impl fmt::Display for Faults {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let all = Self::default();
        let shortest = |fault: Fault| {
            let mut class = Fault::ALL.iter().filter(|other| other.class() == fault.class());
            if class.all(|other| self.contains(*other)) {
                fault.class().name()
            } else {
                fault.name()
            }
        };
        let mut names: Vec<_> = match self.0 {
            0 => vec!["-all"],
            bits if bits & all.0 == all.0 => {
                ["all"].into_iter().chain(Self(bits & !all.0).iter().map(Fault::name)).collect()
            }
            _ => self.iter().map(shortest).collect(),
        };
        names.dedup();
        f.write_str(&names.join(","))
    }
}
