//! The public view of the kinds of wrong steps.

use crate::finding::catalogue::{Harm, Kind, rules, steps};
use crate::run::record::Rpc;
use kvraft_engine::sentence::Word;
use kvraft_sim::check::Property;

words! {
    /// The sentences of wrong steps and of their rules, for translations.
    STEP_WORDS, steps::WORDS, rules::WORDS:
}

/// One thing that a step of a server must do, or must not do.
#[derive(Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Duty {
    /// Its stable code, which is that of its first sentence.
    pub code: &'static str,
    /// The rule of Figure 2 or 13.
    pub rule: &'static Word,
    /// The request whose handler has this duty; none if it is not that of one handler.
    pub handler: Option<Rpc>,
    /// The promises that depend on it, the nearest first.
    pub endangers: &'static [Property],
    /// Whether a trace can only suggest that it is not met. It is then told only in a failed run.
    pub is_hint: bool,
}

const ALL: &[Duty; steps::KINDS.len()] = &{
    let (mut all, mut at) = ([const { Duty::new(&steps::KINDS[0]) }; _], 0);
    while at < steps::KINDS.len() {
        all[at] = Duty::new(&steps::KINDS[at]);
        at += 1;
    }
    all
};

/// All duties.
pub const DUTIES: &[&Duty] = &ALL.each_ref();

impl Duty {
    /// The duty that a sentence with this code is about.
    pub fn of(code: &str) -> Option<&'static Self> {
        let kind = Kind::of_sentence(code)?;
        DUTIES.iter().copied().find(|duty| duty.code == kind.code)
    }

    const fn new(kind: &Kind) -> Self {
        Self {
            code: kind.code,
            rule: kind.rule.expect("each wrong step breaks a rule"),
            handler: kind.handler,
            endangers: kind.promises,
            is_hint: matches!(kind.harm, Harm::Hint),
        }
    }
}
