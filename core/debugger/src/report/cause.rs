//! Which findings have the same cause, in one run or in several.

use crate::diagnose::explanation::{Class, Explanation};
use crate::finding::catalogue::{Effect, Kind};
use crate::statement::Statement;
use kvraft_engine::sentence::Word;

/// The first place of a finding, and the code of its cause with the function, as far as they are known.
/// The second stays when an edit moves the line. A finding whose cause is unknown has no key.
#[doc(hidden)]
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct CauseKeys(pub Vec<String>);

impl CauseKeys {
    pub fn meet(&self, other: &Self) -> bool {
        self.0.iter().any(|key| other.0.contains(key))
    }

    /// For each finding, the position of the one under which it is reported: the first with its cause.
    pub fn reports<'a>(all: impl IntoIterator<Item = &'a Self>) -> Vec<usize> {
        let mut firsts = Vec::<(usize, &Self)>::new();
        let report = |(at, keys)| {
            let first = firsts.iter().find(|(_, first)| first.meet(keys)).map(|(at, _)| *at);
            firsts.extend(first.is_none().then_some((at, keys)));
            first.unwrap_or(at)
        };
        all.into_iter().enumerate().map(report).collect()
    }
}

#[doc(hidden)]
impl Explanation {
    pub fn cause_keys(&self) -> CauseKeys {
        if self.is_line_unknown {
            // The places of such a finding are guesses.
            return CauseKeys::default();
        }
        let judged =
            self.marked_kind().filter(|kind| kind.effect != Effect::Halt).map(|kind| kind.code);
        let Some(place) = self.places.first() else {
            let code = judged.or(self.earlier_cause().map(|cause| cause.code));
            return CauseKeys(code.into_iter().map(str::to_owned).collect());
        };
        let code = judged.or(self.cause.as_ref().map(|cause| cause.code)).unwrap_or(&self.kind);
        // Two panics in one function have nothing else in common.
        let function =
            place.function.as_ref().filter(|_| judged.is_some() || self.class != Class::Stall);
        let named = function.map(|function| format!("{code} in {function}"));
        CauseKeys([place.at.clone()].into_iter().chain(named).collect())
    }

    /// Its cause, if that is an earlier step, and more than what its variables show.
    pub fn earlier_cause(&self) -> Option<&Statement> {
        let is_earlier = self.steps.iter().any(|it| it.is_cause && it.statement != self.headline);
        self.cause.as_ref().filter(|cause| is_earlier && **cause != self.headline)
    }

    /// The part of the code to look at, unless its cause may be in another.
    pub fn look(&self) -> Option<&'static Word> {
        let topic = self.earlier_cause().and_then(|cause| Kind::of_sentence(cause.code));
        let fits = |kind: &Kind| kind.rule.is_some() && kind.topic == self.finding.topic;
        topic.is_none_or(fits).then_some(self.finding.look())
    }
}
