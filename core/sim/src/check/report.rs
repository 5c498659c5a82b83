//! What the judges have found.

use super::breach::Breach;
use super::property::Property;
use kvraft_engine::types::Tick;
use std::fmt;

/// A property was violated.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Violation {
    /// When it was noticed.
    pub tick: Tick,
    /// How it was violated, with all facts.
    pub breach: Breach,
}

impl fmt::Display for Violation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} at {} ms: {}", self.breach.property(), self.tick, self.breach)
    }
}

/// Maximum number of violations that are kept. Further ones are only counted.
pub const VIOLATIONS_KEPT: usize = 100;

/// What the judges have found so far.
#[derive(Clone, Debug, Default)]
pub struct Report {
    pub(super) tick: Tick,
    violations: Vec<Violation>,
    /// The first violation of each property that has none among `violations`.
    later: Vec<Violation>,
    checks: [u64; Property::ALL.len()],
    breaches: [u64; Property::ALL.len()],
}

impl Report {
    pub(super) fn checked(&mut self, property: Property) {
        self.checks[property as usize] += 1;
    }

    #[cold]
    #[inline(never)]
    pub(super) fn breach(&mut self, breach: Breach) {
        self.breaches[breach.property() as usize] += 1;
        if self.violations.len() < VIOLATIONS_KEPT {
            self.violations.push(Violation { tick: self.tick, breach });
        } else if self.breaches(breach.property()) == 1 {
            self.later.push(Violation { tick: self.tick, breach });
        }
    }

    /// The violations, oldest first, at most [`VIOLATIONS_KEPT`].
    pub fn violations(&self) -> &[Violation] {
        &self.violations
    }

    /// The first violation of any property but these, even if it is not among those that are kept.
    pub fn first_except(&self, skipped: &[Property]) -> Option<&Violation> {
        let mut all = self.violations.iter().chain(&self.later);
        all.find(|violation| !skipped.contains(&violation.breach.property()))
    }

    /// How often a property was checked.
    pub fn checks(&self, property: Property) -> u64 {
        self.checks[property as usize]
    }

    /// How often a property was found violated.
    pub fn breaches(&self, property: Property) -> u64 {
        self.breaches[property as usize]
    }

    /// The number of all checks.
    pub fn all_checks(&self) -> u64 {
        self.checks.iter().sum()
    }

    /// Whether no violation was found.
    pub fn is_clean(&self) -> bool {
        self.violations.is_empty()
    }
}
