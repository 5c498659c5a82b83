//! Finds the row of a finding.

use super::criterion::Criterion;
use super::kind::{Family, Kind};
use super::topic::Topic;
use super::{hunted, kinds, steps};

impl Kind {
    /// The judges' kind that has a sentence with this code.
    pub fn of_sentence(code: &str) -> Option<&'static Self> {
        let mut all = steps::KINDS.iter().chain(kinds::KINDS);
        all.find(|kind| kind.words.iter().any(|word| word.code == code))
    }

    /// Whether it is a hunt's kind for something that Raft has given to a service wrongly.
    pub fn is_delivery(&self) -> bool {
        self.family == Family::Hunted
            && (self.topic == Topic::Apply
                || self.has(hunted::BAD_SNAPSHOT)
                || self.has(hunted::CONFLICT))
    }

    /// The hunt's kind with this code.
    pub fn of_hunt(code: &str) -> &'static Self {
        hunted::KINDS.iter().find(|kind| kind.code == code).unwrap_or(hunted::OTHER)
    }
}

/// How to find the lines of a wrong step whose sentence has this code.
pub(crate) fn lines_of(code: &str) -> Option<Criterion> {
    let kind = Kind::of_sentence(code)?;
    kind.lines_for.filter(|(word, _)| word.code == code).map(|(_, lines)| lines).or(kind.lines)
}
