//! The parts of the lab that a program has, and the faults that follow from them.

use super::tally::Tally;
use crate::hunt::{Fault, Faults};

/// A part of the lab, in the order in which people write them.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Part {
    Elections,
    Commands,
    Persistence,
    Snapshots,
    Service,
}

impl Part {
    pub const ALL: [Self; 5] =
        [Self::Elections, Self::Commands, Self::Persistence, Self::Snapshots, Self::Service];

    pub fn name(self) -> &'static str {
        ["elections", "commands", "persistence", "snapshots", "service"][self as usize]
    }

    pub fn named(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|part| part.name() == name)
    }

    /// The part without which a program is spared this fault.
    pub(super) fn needed_for(fault: Fault) -> Option<Self> {
        let is_crash = [Fault::Crash, Fault::CrashAtWrite].contains(&fault);
        is_crash
            .then_some(Self::Persistence)
            .or((fault == Fault::Snapshot).then_some(Self::Snapshots))
    }
}

/// What a hunt could test in a program.
#[derive(Clone, Debug)]
pub struct Scope {
    /// The faults that such a program can have at all.
    pub faults: Faults,
    pub unwritten: Vec<Part>,
    /// The parts of which that is unknown.
    pub untried: Vec<Part>,
}

impl Scope {
    /// A module reports its parts with each run.
    pub fn of_module(tally: &Tally) -> Self {
        let parts = |state| {
            Part::ALL.into_iter().filter(|part| tally.parts.get(part.name()) == state).collect()
        };
        Self {
            faults: Fault::ALL.iter().copied().collect(),
            unwritten: parts(Some(&false)),
            untried: parts(None),
        }
    }
}
