//! The result of the diagnosis for one finding: its steps, its cause and its source lines.

use crate::finding::catalogue::{Effect, Family, Harm, Kind};
use crate::finding::{Cause, Finding};
use crate::run::mark::Layer;
use crate::run::source::Sources;
use crate::statement::Statement;
use kvraft_engine::sentence::Word;
use kvraft_engine::types::NodeId;

words! {
    /// The labels of explanations, for translations.
    REPORT_LABELS:

    BROKEN_PROMISE "report-broken-promise" "violated property"
    STALL "report-stall" "the run cannot go on"
    WRONG_STEP "report-wrong-step" "deviation"
    NOTE "report-note" "note"
    COMMON "report-common" "{at} ran in all {failing} failing runs, and in {passing} of the {others} others."
    LINE_UNKNOWN "report-line-unknown" "The cause is unknown, because no violated rule leads to this failure. Any line that is shown may be correct."
    SEPARATE "report-separate" "This is a separate finding: the test failed for another reason."
}

/// A finding, from its cause to its consequence.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Explanation {
    /// The id of the promise, the code of the duty or of the note, or the hunt's name for it.
    pub kind: String,
    /// The finding as its judge has reported it.
    pub finding: Finding,
    /// What sort of finding it is.
    pub class: Class,
    /// How often it happens in the run. At least 1.
    pub count: u64,
    /// What happened.
    pub headline: Statement,
    /// How it came about, in the order of the run. Never empty.
    pub steps: Vec<Step>,
    /// The wrong step that has led to it, or else what the variables show.
    pub cause: Option<Statement>,
    /// The sentence of Figure 2 or 13 that the cause breaks.
    pub rule: Option<&'static Word>,
    /// At most three places in the source, the most likely first.
    pub places: Vec<Place>,
    /// Whether no violated rule explains it. Its places have then only run on the way to it, and may
    /// all be correct. [`Explanation::LINE_UNKNOWN`] says so.
    pub is_line_unknown: bool,
    /// If its line is unknown, the code on both sides of the exchange that has decided it. It joins `places` last.
    pub(crate) handlers: Vec<Place>,
    /// The usual mistakes that the run does not contradict, the most likely first. They have no
    /// shape if the trace has the program's own source.
    pub suspects: Vec<&'static Cause>,
    /// Whether the test has failed for another reason. [`Explanation::SEPARATE`] says so.
    pub is_separate: bool,
    /// The shard that it is about, in a service that has some.
    #[doc(hidden)]
    pub shard: Option<usize>,
    /// The part of a service in which its cause is, if the diagnosis knows that.
    pub(crate) layer: Option<Layer>,
}

/// The sorts of findings, the gravest first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub enum Class {
    /// A promise of Raft is broken.
    BrokenPromise,
    /// The run cannot go on: a deadlock, an endless loop or a panic.
    Stall,
    /// A server has not done what Figure 2 or 13 asks, and no harm is known to follow.
    WrongStep,
    /// Something that often explains a failed test.
    Note,
}

/// One step on the way to a finding.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Step {
    /// Its position in the run's records.
    pub record: usize,
    /// The server that takes it.
    pub server: Option<NodeId>,
    /// What happens.
    pub statement: Statement,
    /// Whether this is where the run goes wrong. True of at most one step of a finding.
    pub is_cause: bool,
}

/// A line of the program's source to look at.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Place {
    /// Such as `raft.go:224`.
    pub at: String,
    /// The function that it is in, such as `Raft.AppendEntries`.
    pub function: Option<String>,
    /// The position of the record in which it ran.
    pub record: usize,
    /// What the line has to do with the finding.
    pub why: Statement,
    /// Whether the line itself is right, and something is missing next to it.
    pub is_missing: bool,
}

impl Explanation {
    /// The sentence for a finding that [is separate](Self::is_separate).
    pub const SEPARATE: &'static Word = SEPARATE;

    /// The sentence for a finding whose [line is unknown](Self::is_line_unknown).
    pub const LINE_UNKNOWN: &'static Word = LINE_UNKNOWN;

    /// Whether both have the same kind and the same first place, as one mistake has in many runs.
    pub fn is_like(&self, other: &Self) -> bool {
        let place = |one: &Self| one.places.first().map(|place| place.at.clone());
        self.kind == other.kind && place(self) == place(other)
    }

    /// Whether it has the first place of another. Without a place, both must mark the same kind of step.
    pub(crate) fn has_cause_of(&self, other: &Self) -> bool {
        match other.places.first() {
            Some(first) => self.places.iter().any(|own| own.at == first.at),
            None => self.marked_kind().map(|it| it.code) == other.marked_kind().map(|it| it.code),
        }
    }

    /// The kind of the step that is marked as the cause.
    pub(crate) fn marked_kind(&self) -> Option<&'static Kind> {
        Kind::of_sentence(self.steps.iter().find(|step| step.is_cause)?.statement.code)
    }

    /// The position of the record to show first: that of the cause, or else that of the finding.
    pub fn moment(&self) -> usize {
        let cause = self.steps.iter().find(|step| step.is_cause);
        cause.map_or(self.finding.record, |step| step.record)
    }
}

impl Place {
    pub(crate) fn new(sources: Sources<'_>, record: usize, at: String, why: Statement) -> Self {
        let function = sources.function_at(&at).map(|function| function.name.clone());
        Self { at, function, record, why, is_missing: false }
    }
}

impl Class {
    pub(crate) fn of(kind: &Kind) -> Self {
        match kind.family {
            _ if kind.effect == Effect::Halt => Self::Stall,
            Family::Violation | Family::Hunted => Self::BrokenPromise,
            Family::Step if kind.harm == Harm::WrongStep => Self::WrongStep,
            Family::Step | Family::Note => Self::Note,
        }
    }

    /// Its stable name, such as `wrong-step`.
    pub fn code(self) -> &'static str {
        match self {
            Self::BrokenPromise => "broken-promise",
            Self::Stall => "stall",
            Self::WrongStep => "wrong-step",
            Self::Note => "note",
        }
    }

    /// Its label.
    pub fn word(self) -> &'static Word {
        match self {
            Self::BrokenPromise => BROKEN_PROMISE,
            Self::Stall => STALL,
            Self::WrongStep => WRONG_STEP,
            Self::Note => NOTE,
        }
    }
}
