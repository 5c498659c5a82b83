//! The findings of a trace: those that its hunt wrote into it, and those of the judges.

use super::by_hand;
use super::faults::Class;
use super::marks::Mark;
use super::story::{self, Step};
use super::words::{WORDS, statement};
use crate::course::failure;
use crate::evidence::{self, ReadError, Record, StallReason, Statement, TestRun, What};
use kvraft_engine::sentence::{Fact, Word};
use kvraft_sim::check::Property;
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

/// The name of a hunt in traces and in names of runs.
pub const NAME: &str = "Hunt";

/// All that is wrong in one run.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Verdict {
    /// The first finding of each kind and place: damage, and then broken rules, the worst first.
    pub findings: Vec<Finding>,
    /// The judges' notes, each with its line in the trace.
    pub notes: Vec<(u32, evidence::Finding)>,
}

/// Damage, or a broken rule.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Finding {
    /// Its kind, such as `conflict`, or the id of its judge.
    pub kind: String,
    /// Its place in the source, if the trace names one.
    pub at: Option<String>,
    /// Whether a service or its clients would see it. Otherwise only a rule is broken.
    pub is_damage: bool,
    /// The name of its kind; none for a judge's, and for one that is unknown here.
    pub title: Option<&'static Word>,
    /// What happened. Its code is that of a judge's sentence, of a [`failure`], or `step-text`.
    pub headline: Statement,
    /// Its proof and its usual causes, if a judge has found it.
    pub judged: Option<evidence::Finding>,
    /// In a run of a service: the sentence that blames the service, or the Raft beneath it.
    pub layer: Option<&'static Word>,
    /// The highest class among the faults before it.
    pub class: Class,
    /// The numbers of the decisions before it, in order.
    pub decisions: Vec<u64>,
    /// The same numbers, divided by what they decide.
    pub(super) by_topic: Vec<Vec<u64>>,
    /// Its line in the trace, counted from 1.
    pub line: u32,
    /// Its time since the run began.
    pub micros: u64,
}

impl Verdict {
    /// Judges the first run of a trace.
    pub fn read(trace: &str) -> Result<Self, ReadError> {
        Self::skipping(trace, &[])
    }

    /// The same without some judges.
    pub fn skipping(trace: &str, skipped: &[Property]) -> Result<Self, ReadError> {
        let read = evidence::read(trace)?;
        let Some(run) = read.runs.first() else { return Ok(Self::default()) };
        let mut review = evidence::review(run, &read.entries);
        review.skip(skipped);
        let said = Mark::all(trace, run, &["\"finding\""]);
        let judged = review.by_harm().into_iter().filter_map(|found| Finding::judged(run, found));
        let (damage, rules): (Vec<_>, Vec<_>) =
            said.iter().filter_map(Finding::said).chain(judged).partition(|found| found.is_damage);

        let mut verdict = Self::default();
        for finding in damage.into_iter().chain(rules) {
            if verdict.like(&finding).is_none() {
                verdict.findings.push(finding);
            }
        }
        if !verdict.findings.is_empty() {
            let decisions = Mark::all(trace, run, &["\"decision\""]);
            verdict.findings.iter_mut().for_each(|finding| finding.follow(&decisions));
            let by_hand = if read.is_live(run) { by_hand::classes(trace, run) } else { Vec::new() };
            for finding in &mut verdict.findings {
                let before = by_hand.iter().filter(|(line, _)| *line <= finding.line);
                finding.class = before.map(|(_, class)| *class).fold(finding.class, Class::max);
            }
        }
        let with_line = |note: evidence::Finding| (run.records[note.record].line, note);
        verdict.notes = review.notes.into_iter().map(with_line).collect();
        Ok(verdict)
    }

    /// The finding of the same kind and place as one of another run.
    pub fn like(&self, other: &Finding) -> Option<&Finding> {
        self.findings.iter().find(|finding| finding.is_like(other))
    }
}

impl Finding {
    /// Whether both have the same kind and place.
    pub fn is_like(&self, other: &Self) -> bool {
        (&self.kind, &self.at) == (&other.kind, &other.at)
    }

    /// The steps that lead to it, from the trace in which it was found.
    pub fn story(&self, trace: &str) -> Vec<Step> {
        story::before(trace, self.line)
    }

    fn new(kind: &str, headline: Statement, line: u32, micros: u64) -> Self {
        Self {
            kind: kind.to_owned(),
            at: None,
            is_damage: false,
            title: word_for("kind-", kind),
            headline,
            judged: None,
            layer: None,
            class: Class::Network,
            decisions: Vec::new(),
            by_topic: Vec::new(),
            line,
            micros,
        }
    }

    /// The finding of a `say` line. One of nodes has the code and the facts of its failure.
    pub(super) fn said(Mark { line, micros, members }: &Mark) -> Option<Self> {
        let kind = members["finding"].as_str()?;
        let text = failure::TEXTS.iter().find(|text| members["code"] == text.code);
        let fact = |name| Some((name, Fact::name(&members["facts"][name].as_str()?)));
        let headline = match text {
            Some(text) => statement(text, story::names_in(text).filter_map(fact).collect()),
            None => story::own_text(members),
        };
        Some(Self {
            at: members["at"].as_str().filter(|at| !at.is_empty()).map(str::to_owned),
            is_damage: members["damage"] == true,
            layer: members["layer"].as_str().and_then(|layer| word_for("layer-", layer)),
            ..Self::new(kind, headline, *line, *micros)
        })
    }

    /// The finding of a violation, or of the note that a run cannot go on.
    fn judged(run: &TestRun, found: &evidence::Finding) -> Option<Self> {
        let Record { line, time, what, .. } = &run.records[found.record];
        let (kind, is_damage) = match (found.property, what) {
            (Some(property), _) => (property.id(), property == Property::Linearizability),
            (None, What::Stalled(stall)) if found.harm() == evidence::Harm::Damage => {
                match stall.why {
                    StallReason::Lock => ("deadlock", true),
                    StallReason::Spin => ("endless-loop", true),
                    StallReason::Panic => ("panic", true),
                }
            }
            (None, _) => return None,
        };
        Some(Self {
            at: found.at.clone(),
            is_damage,
            judged: Some(found.clone()),
            ..Self::new(kind, found.headline.clone(), *line, *time)
        })
    }

    /// Takes note of the decisions before it.
    fn follow(&mut self, marks: &[Mark]) {
        let before = marks.iter().take_while(|mark| mark.line < self.line);
        self.class = before.clone().filter_map(Mark::class).max().unwrap_or(Class::Network);
        // A burst of commands has one number on several lines.
        let mut seen = BTreeSet::new();
        let numbers = before.clone().filter_map(Mark::decision);
        self.decisions = numbers.filter(|number| seen.insert(*number)).collect();
        let mut topics = BTreeMap::<_, Vec<u64>>::new();
        for mark in before {
            // The kinds that are farthest from the course's network are the first to be left out.
            let topic = (Reverse(mark.class()), mark.members["what"].as_str());
            topics.entry(topic).or_default().extend(mark.decision());
        }
        self.by_topic = topics.into_values().collect();
    }
}

/// The word whose code is a name after a prefix.
fn word_for(prefix: &str, name: &str) -> Option<&'static Word> {
    WORDS.iter().copied().find(|word| word.code.strip_prefix(prefix) == Some(name))
}
