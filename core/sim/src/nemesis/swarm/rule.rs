//! A rule that only the search checks, and no scenario. Such a rule makes its finding itself.

use crate::nemesis::finding::{Finding, Kind};
use crate::sim::World;
use kvraft_engine::sentence::{Facts, Sentence};

/// A rule: the kind of finding, the stable code, and the sentence.
pub type Rule = (Kind, &'static str, &'static str);

/// A rule that is broken, with the facts for its sentence.
pub type Breach = (Rule, Facts);

pub fn finding(seed: u64, world: &World, (rule, facts): Breach) -> Finding {
    let (kind, code, template) = rule;
    Finding { seed, kind, at: world.now(), code, sentence: Sentence::new(template, facts) }
}
