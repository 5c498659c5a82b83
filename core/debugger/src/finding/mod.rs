//! A finding: what is wrong, as data. The checkers fill in its fields, and the diagnosis reads only
//! those. Its sentences are for the reader, so their wording can change freely.

pub(crate) mod catalogue;
mod duty;

use crate::statement::Statement;
pub use catalogue::causes::Cause;
use catalogue::{Family, Harm, Kind, Topic, kinds};
pub use duty::{DUTIES, Duty, STEP_WORDS};
use kvraft_engine::sentence::Word;
use kvraft_engine::types::NodeId;
use kvraft_sim::check::Property;

/// A violation, a deviation from the paper, a note, or a failure that a hunt has seen.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Finding {
    /// Its row in the catalogue.
    pub(crate) kind: &'static Kind,
    /// The property that is violated. None if there is none, or if the trace leaves a doubt.
    pub property: Option<Property>,
    /// The part of the code to look at.
    pub(crate) topic: Topic,
    /// The position in the run's records at which it is certain.
    pub record: usize,
    /// The server whose code to look at.
    pub server: Option<NodeId>,
    /// The first index that is wrong or lost.
    pub(crate) index: Option<i64>,
    /// The term in which it happens.
    pub(crate) term: Option<i64>,
    /// The client whose call is wrong, or the controller of shards.
    pub(crate) caller: Option<u64>,
    /// The source line, such as `raft.go:171`, if the trace names one.
    pub at: Option<String>,
    /// The positions of the records that prove it, in order, each with what it shows.
    pub proof: Vec<(usize, &'static Word)>,
    /// The mistakes that usually lead to it. Those that the run rules out are last.
    pub(crate) causes: Vec<Suspect>,
    /// What has happened.
    pub headline: Statement,
    /// The variable that shows it, by the program's own name.
    pub clue: Option<Statement>,
    /// Whether its run is one of nodes. They get advice in the terms of their protocol, and not in those
    /// of the course's Go code.
    pub(crate) is_of_nodes: bool,
}

/// The answer of one judge.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Standing {
    /// The promise holds, after this number of checks. Never 0.
    Holds(u64),
    /// It is broken, this number of times.
    Broken(u64),
    /// It cannot be told, for this reason.
    Untold(&'static Word),
}

/// A usual cause of a finding, held against the run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Suspect {
    /// The cause.
    pub cause: &'static Cause,
    /// Why it cannot be the cause in this run; none if it can.
    pub ruled_out: Option<&'static Word>,
}

impl Finding {
    /// A note of the kind that has this headline.
    pub(crate) fn new(
        record: usize,
        server: impl Into<Option<NodeId>>,
        headline: impl Into<Statement>,
        topic: Topic,
    ) -> Self {
        let headline = headline.into();
        Self {
            kind: Kind::of_sentence(headline.code).unwrap_or(&Kind::NOTE),
            property: None,
            topic,
            record,
            server: server.into(),
            index: None,
            term: None,
            caller: None,
            at: None,
            proof: Vec::new(),
            causes: Vec::new(),
            headline,
            clue: None,
            is_of_nodes: false,
        }
    }

    /// How much harm it shows.
    pub fn harm(&self) -> Harm {
        self.kind.harm_of(self.property)
    }

    /// The part of the code to look at.
    pub fn look(&self) -> &'static Word {
        if self.is_of_nodes { self.topic.look_in_node() } else { self.topic.look() }
    }

    /// The mistakes that usually lead to it. Those that the run rules out are last.
    pub fn suspects(&self) -> impl Iterator<Item = Suspect> {
        let reworded = |one: &Suspect| Suspect { cause: one.cause.in_node(), ..*one };
        self.causes.iter().map(move |one| if self.is_of_nodes { reworded(one) } else { *one })
    }

    /// The property that it violates, or else the nearest one that it endangers.
    pub fn promise(&self) -> Option<Property> {
        self.property.or(self.kind.promises.first().copied())
    }

    /// The rule of Figure 2 or 13 that was not followed, if it is a deviation.
    pub fn duty(&self) -> Option<&'static Duty> {
        Duty::of(self.headline.code).filter(|_| self.property.is_none())
    }

    /// Whether it is the note that a property is violated if the lines come from one cluster.
    pub fn supposes_one_cluster(&self) -> bool {
        [kinds::LEADERS_IF_ONE.code, kinds::BROKEN_IF_ONE.code].contains(&self.headline.code)
    }

    /// Whether it is a deviation from Figure 2 or 13.
    pub(crate) fn is_wrong_step(&self) -> bool {
        self.kind.family == Family::Step
    }

    /// Whether it is a violation that its checker could not prove, and so has reported as a note.
    pub(crate) fn is_doubted(&self) -> bool {
        self.property.is_none() && self.kind.family == Family::Violation
    }

    /// Whether Raft has lost or mixed up entries, which no service can make up for. The tap has the same list.
    pub(crate) fn is_of_entries(&self) -> bool {
        use Property::{CommittedImmutable, LeaderCompleteness, LogMatching, StateMachineSafety};
        matches!(
            self.property,
            Some(CommittedImmutable | LeaderCompleteness | LogMatching | StateMachineSafety)
        )
    }

    /// Whether a service has been given an entry too early, too late, twice or not at all.
    pub(crate) fn is_of_apply_order(&self) -> bool {
        self.property == Some(Property::StateOrder) && self.topic == Topic::Apply
    }

    /// The same finding as one of another kind.
    pub(crate) fn retitled(self, headline: Statement) -> Self {
        Self { kind: Kind::of_sentence(headline.code).unwrap_or(self.kind), headline, ..self }
    }

    pub(crate) fn about(self, topic: Topic) -> Self {
        Self { topic, ..self }
    }

    pub(crate) fn at_index(self, index: impl Into<Option<i64>>) -> Self {
        Self { index: index.into(), ..self }
    }

    pub(crate) fn in_term(self, term: impl Into<Option<i64>>) -> Self {
        Self { term: term.into(), ..self }
    }

    pub(crate) fn with_clue(self, clue: impl Into<Option<Statement>>) -> Self {
        Self { clue: clue.into(), ..self }
    }

    /// Names the place in the source, unless it is empty or one is named already.
    pub(crate) fn in_source(self, at: &str) -> Self {
        Self { at: self.at.or_else(|| (!at.is_empty()).then(|| at.to_owned())), ..self }
    }

    pub(crate) fn shown_by(mut self, record: usize, label: &'static Word) -> Self {
        if let Err(position) = self.proof.binary_search_by_key(&record, |(at, _)| *at) {
            self.proof.insert(position, (record, label));
        }
        self
    }

    pub(crate) fn caused_by(self, causes: &[&'static Cause]) -> Self {
        causes.iter().fold(self, |finding, cause| finding.or_by(cause, None))
    }

    /// Adds a cause. Those that are ruled out stay last.
    pub(crate) fn or_by(mut self, cause: &'static Cause, ruled_out: Option<&'static Word>) -> Self {
        let is_before = |known: &Suspect| ruled_out.is_some() || known.ruled_out.is_none();
        self.causes.insert(self.causes.partition_point(is_before), Suspect { cause, ruled_out });
        self
    }

    /// Makes a cause the first, because the run supports it.
    pub(crate) fn mostly_by(mut self, cause: &'static Cause) -> Self {
        self.causes.retain(|known| known.cause != cause);
        self.causes.insert(0, Suspect { cause, ruled_out: None });
        self
    }

    /// The same, if the run does.
    pub(crate) fn mostly_by_if(self, is_supported: bool, cause: &'static Cause) -> Self {
        if is_supported { self.mostly_by(cause) } else { self }
    }
}
