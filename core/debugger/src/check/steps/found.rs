//! Collects wrong steps.

use crate::check::words as label;
use crate::finding::catalogue::{Harm, Kind, Reach};
use crate::run::indexed::{Exchange, Run};
use crate::run::record::What;
use crate::run::source::Variable;
use crate::statement::Statement;
use crate::statement::say;
use kvraft_engine::sentence::Word;
use kvraft_engine::sorted::{SortedMap, sort_by_number};
use kvraft_engine::types::NodeId;
use std::fmt::Display;

/// The number of wrong steps of one kind that are kept. The rest are only counted.
const KEPT: u64 = 2000;
/// How often a hint must show before it is told.
const HINT_MIN: u64 = 3;

/// A step of a server that breaks a rule.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct WrongStep {
    pub(crate) kind: &'static Kind,
    /// The record whose code is to blame: a `state`, an `answer`, a `send` or a `back`.
    pub(crate) record: usize,
    pub(crate) server: NodeId,
    /// The request that it sends, handles, or has the response to.
    pub(crate) message: Option<u64>,
    /// The variable whose write is wrong, missing, or not persisted.
    pub(crate) variable: Option<Variable>,
    /// The term of the vote, the request or the leader.
    pub(crate) term: Option<i64>,
    /// The first index that is wrong.
    pub(crate) index: Option<i64>,
    /// The shard that a controller moves.
    pub(crate) shard: Option<usize>,
    pub(crate) statement: Statement,
    /// The records that prove it, in order. `record` is among them.
    pub(crate) proof: Vec<(usize, &'static Word)>,
    /// How often its kind occurs in the run.
    pub(crate) count: u64,
}

impl WrongStep {
    /// The record at which it is certain.
    pub(crate) fn certain(&self) -> usize {
        self.proof.last().map_or(self.record, |(at, _)| *at)
    }

    /// A step with a sentence of the catalogue, which names the server as `{server}`.
    pub(super) fn new(
        (record, server): (usize, NodeId),
        word: &'static Word,
        facts: &[(&'static str, &dyn Display)],
    ) -> Self {
        let kind = Kind::of_sentence(word.code).expect("each sentence of a step has a row");
        let facts = [&[("server", &server as &dyn Display)], facts].concat();
        Self {
            kind,
            record,
            server,
            message: None,
            variable: kind.variable,
            term: None,
            index: None,
            shard: None,
            statement: say(word, &facts),
            proof: vec![(record, label::HERE)],
            count: 0,
        }
    }

    pub(super) fn in_term(self, term: impl Into<Option<i64>>) -> Self {
        Self { term: term.into(), ..self }
    }

    pub(super) fn at_index(self, index: i64) -> Self {
        Self { index: Some(index), ..self }
    }

    pub(super) fn about(self, variable: Variable) -> Self {
        Self { variable: Some(variable), ..self }
    }

    pub(super) fn shown_by(mut self, record: usize, label: &'static Word) -> Self {
        if let Err(position) = self.proof.binary_search_by_key(&record, |(at, _)| *at) {
            self.proof.insert(position, (record, label));
        }
        self
    }

    /// Names its request, whose term it has unless it has one already.
    pub(super) fn of(mut self, run: &Run<'_>, exchange: &Exchange) -> Self {
        if let What::Sent { message, .. } = run.records[exchange.sent].what {
            self.message = Some(message);
        }
        self.term = self.term.or(exchange.request.term);
        self.shown_by(exchange.sent, label::REQUEST)
    }
}

/// The wrong steps so far.
#[derive(Default)]
pub(super) struct Found {
    steps: Vec<WrongStep>,
    counts: SortedMap<&'static str, u64>,
}

impl Found {
    /// Whether it has a step of the kind whose first sentence this is.
    pub(super) fn has(&self, first: &Word) -> bool {
        self.counts.contains_key(&first.code)
    }

    pub(super) fn add(&mut self, step: Option<WrongStep>) {
        let Some(step) = step else { return };
        let count = self.counts.get_or_default(step.kind.code);
        *count += 1;
        if *count <= KEPT {
            self.steps.push(step);
        }
    }

    /// The steps to report, and apart from them the hints that are too rare for that.
    pub(super) fn in_order(self, run: &Run<'_>) -> (Vec<WrongStep>, Vec<WrongStep>) {
        let (Self { mut steps, counts }, has_failed) = (self, run.test.has_failed());
        steps.retain_mut(|step| {
            step.count = counts[&step.kind.code];
            // A write that is never saved does harm only with a crash at the right moment, which is rare.
            let is_usual = step.kind.reach != Reach::Unsaved
                && run.origin.usual.iter().any(|code| code == step.kind.code);
            !is_usual && !run.predates_term(step.term)
        });
        sort_by_number(&mut steps, |step| step.record as u64);
        let is_told =
            |it: &WrongStep| it.kind.harm != Harm::Hint || has_failed && it.count >= HINT_MIN;
        steps.into_iter().partition(is_told)
    }
}
