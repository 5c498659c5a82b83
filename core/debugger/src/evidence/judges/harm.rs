//! Ranks findings by the harm that they show.

use super::words;
use crate::evidence::finding::{Finding, Review};
use kvraft_engine::sorted::sort_few;
use kvraft_sim::check::Property;

/// How much harm a finding shows, the worst first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub enum Harm {
    /// Damage is done: data is lost or differs, a term has two leaders, or the run cannot go on.
    Damage,
    /// A rule that prevents damage is broken.
    Danger,
    /// A step does not meet a duty of Figure 2 or 13, whether or not a promise is broken later.
    WrongStep,
    /// No promise is known to be broken, but the finding often explains a failure.
    Hint,
    /// A rule is broken in a way that can do no harm.
    Harmless,
}

/// The promises whose violation is damage in itself.
const DAMAGE: [Property; 7] = [
    Property::Linearizability,
    Property::StateMachineSafety,
    Property::CommittedImmutable,
    Property::LeaderCompleteness,
    Property::LeaderAppendOnly,
    Property::LogMatching,
    Property::ElectionSafety,
];

impl Finding {
    /// How much harm it shows.
    pub fn harm(&self) -> Harm {
        let is = |word: &kvraft_engine::sentence::Word| word.code == self.headline.code;
        match self.property {
            Some(property) if DAMAGE.contains(&property) => Harm::Damage,
            Some(_) => Harm::Danger,
            None if is(words::LOCK_HELD) || is(words::SPINS) || is(words::PANICKED) => Harm::Damage,
            None if is(words::VOTED_FOR_LEADER) => Harm::Harmless,
            None if self.duty().is_some_and(|duty| !duty.is_hint) => Harm::WrongStep,
            None => Harm::Hint,
        }
    }
}

impl Review {
    /// The violations and notes, the worst first; equal ones in the order of the run.
    pub fn by_harm(&self) -> Vec<&Finding> {
        let mut all: Vec<&Finding> = self.violations.iter().chain(&self.notes).collect();
        sort_few(&mut all, |one, other| (one.harm(), one.record) < (other.harm(), other.record));
        all
    }
}
