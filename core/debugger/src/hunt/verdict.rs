//! The findings of a trace: those that its hunt wrote into it, and those of the judges.

use super::by_hand;
use super::faults::{Class, Fault, Faults};
use super::words;
use crate::evidence::{
    self, Analysis, Evidence, Explanation, Harm, ReadError, Record, StallReason, Statement,
    TestRun, What,
};
use crate::finding::catalogue::{Effect, Kind, hunted};
use crate::report::story::{self, Step};
pub use crate::run::mark::Summary;
use crate::run::mark::{FindingLine, Layer, Mark};
use kvraft_engine::sentence::Word;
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
    /// What a Go lab says at the end of its run. For nodes it has only the wrong steps.
    #[doc(hidden)]
    pub summary: Summary,
    /// The requests and the fields of messages that were not understood.
    #[doc(hidden)]
    pub not_understood: Vec<Statement>,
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
    /// What happened. Its code is that of a sentence of a judge or of the tap, of a
    /// [`failure`](kvraft_sim::course::failure), or `step-text`.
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
    /// The kinds of faults among them.
    pub(super) faults: Faults,
    has_shards: bool,
    /// Its line in the trace, counted from 1.
    pub line: u32,
    /// Its time since the run began.
    pub micros: u64,
}

fn has_clients(file: &Evidence, run: &TestRun) -> bool {
    file.entries.marks(run).filter_map(|(_, mark)| mark.event()).any(|event| event.name == "call")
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
        let mut analysis = Analysis::new(&read, run);
        analysis.skip(skipped);
        Ok(Self::of(&read, run, &analysis))
    }

    /// The verdict on a run that is read and judged already. Its lines are those of the file.
    #[doc(hidden)]
    pub fn of(file: &Evidence, run: &TestRun, analysis: &Analysis) -> Self {
        let (review, indexed) = (analysis.review(), analysis.reporter(file, run).run);
        let said = indexed.finding_lines().map(|(at, line)| Finding::said(line, &run.records[at]));
        let judged = review.by_harm().into_iter().filter_map(|found| Finding::judged(run, found));
        let (damage, mut rules): (Vec<_>, Vec<_>) =
            said.chain(judged).partition(|found| found.is_damage);
        // A storm of retries is often only the consequence of another broken rule.
        rules.sort_by_key(Finding::is_unmet_demand);
        let by_hand = if file.is_live(run) { by_hand::classes(file, run) } else { Vec::new() };

        let has_shards = !file.sharding(run).configs.is_empty();
        // Logs that a service has changed differ without a fault of Raft.
        let is_changed = |found: &Finding| Kind::of_hunt(&found.kind).has(hunted::CHANGED_COMMAND);
        let may_blame_raft = !rules.iter().any(is_changed);
        let mut verdict =
            Self { not_understood: file.not_understood(run).into(), ..Self::default() };
        for mut finding in damage.into_iter().chain(rules) {
            if verdict.like(&finding).is_none() {
                finding.follow(file, run);
                finding.has_shards = has_shards;
                let is_earlier = |broken: &crate::finding::Finding| {
                    broken.is_of_entries() && run.records[broken.record].line <= finding.line
                };
                if finding.is_damage
                    && may_blame_raft
                    && (finding.layer.is_some() || has_clients(file, run))
                    && analysis.checked.violations.iter().any(is_earlier)
                {
                    finding.layer = Some(words::IN_RAFT);
                }
                let before = by_hand.iter().filter(|(line, _)| *line <= finding.line);
                finding.class = before.map(|(_, class)| *class).fold(finding.class, Class::max);
                verdict.findings.push(finding);
            }
        }
        let with_line = |note: &evidence::Finding| (run.records[note.record].line, note.clone());
        verdict.notes = review.notes.iter().map(with_line).collect();
        for (_, mark) in file.entries.marks(run) {
            if let Mark::Summary(summary) = mark {
                verdict.summary.clone_from(summary);
            }
        }
        let wrong = review.notes.iter().filter(|note| note.harm() == Harm::WrongStep);
        verdict.summary.wrong_steps =
            wrong.filter_map(|note| Some(note.duty()?.code.to_owned())).collect();
        verdict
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
        let file = evidence::read(trace).unwrap_or_default();
        file.runs.first().map_or_else(Vec::new, |run| self.story_in(&file, run))
    }

    /// The same for a finding of [`Verdict::of`].
    #[doc(hidden)]
    pub fn story_in(&self, file: &Evidence, run: &TestRun) -> Vec<Step> {
        let (mut steps, sharding) = (story::before(file, run, self.line), file.sharding(run));
        for step in &mut steps {
            sharding.name_servers(&mut step.statement);
        }
        steps
    }

    /// Its layer. Its explanation may know better: that Raft had no leader, or the part of a service
    /// with shards.
    #[doc(hidden)]
    pub fn layer_in(&self, explanation: &Explanation) -> Option<&'static Word> {
        let is_open = self.has_shards && self.layer == Some(words::IN_SERVICE);
        explanation
            .layer
            .filter(|layer| is_open || *layer == Layer::Raft)
            .map(Layer::word)
            .or(self.layer)
    }

    /// Explains it, from the trace in which it was found. None if that trace does not have it.
    pub fn explain(&self, trace: &str) -> Option<Explanation> {
        let file = evidence::read(trace).ok()?;
        let run = file.runs.first()?;
        Analysis::new(&file, run).explain((&file, run), self.judged.as_ref(), self.line)
    }

    /// How much harm it shows. Some damage, such as two leaders, is seen by no service: `is_damage`
    /// is then false.
    pub fn harm(&self) -> Harm {
        let kind = Kind::of_hunt(&self.kind);
        match &self.judged {
            Some(judged) => judged.harm(),
            None if self.is_damage => Harm::Damage,
            None if kind.is_damage() => Harm::Danger,
            None => kind.harm,
        }
    }

    /// Whether its run has ended without something that was owed, such as progress.
    #[doc(hidden)]
    pub fn is_unmet_demand(&self) -> bool {
        matches!(Kind::of_hunt(&self.kind).effect, Effect::Unmet(_))
    }

    /// Whether Raft has gone wrong beneath the service that shows it.
    #[doc(hidden)]
    pub fn is_beneath_service(&self) -> bool {
        self.layer == Some(words::IN_RAFT)
    }

    /// The title of a kind, as in the field `title`.
    #[doc(hidden)]
    pub fn title_of(kind: &str) -> Option<&'static Word> {
        Kind::of_hunt(kind).title()
    }

    fn new(kind: &str, headline: Statement, record: &Record) -> Self {
        Self {
            kind: kind.to_owned(),
            at: None,
            is_damage: false,
            title: Self::title_of(kind),
            headline,
            judged: None,
            layer: None,
            class: Class::Network,
            decisions: Vec::new(),
            by_topic: Vec::new(),
            faults: Faults::from_iter([]),
            has_shards: false,
            line: record.line,
            micros: record.time,
        }
    }

    fn said(found: &FindingLine, record: &Record) -> Self {
        Self {
            at: found.at.clone(),
            is_damage: found.is_damage,
            layer: found.layer.map(Layer::word),
            ..Self::new(&found.code, found.headline.clone(), record)
        }
    }

    /// The breach of a rule that a stage demands, so that it can be shrunk.
    pub(crate) fn of_rule(file: &Evidence, run: &TestRun, found: &crate::finding::Finding) -> Self {
        let headline = found.headline.clone();
        let mut finding = Self::new(headline.code, headline, &run.records[found.record]);
        finding.follow(file, run);
        finding
    }

    /// The finding of a violation, or of the note that a run cannot go on.
    fn judged(run: &TestRun, found: &evidence::Finding) -> Option<Self> {
        let (record, kind) = (&run.records[found.record], found.kind);
        let code = match (found.property, &record.what) {
            (Some(property), _) => property.id(),
            (None, What::Stalled(stall)) if kind.effect == Effect::Halt => match stall.why {
                StallReason::Lock => "deadlock",
                StallReason::Spin => "endless-loop",
                StallReason::Panic => "panic",
            },
            (None, _) => return None,
        };
        Some(Self {
            at: found.at.clone(),
            is_damage: kind.is_damage(),
            judged: Some(found.clone()),
            ..Self::new(code, found.headline.clone(), record)
        })
    }

    /// Takes note of the decisions before it.
    fn follow(&mut self, file: &Evidence, run: &TestRun) {
        let (mut seen, mut topics) = (BTreeSet::new(), BTreeMap::<_, Vec<u64>>::new());
        let before =
            file.entries.marks(run).take_while(|(at, _)| run.records[*at].line < self.line);
        for event in before.filter_map(|(_, mark)| mark.event()) {
            let Some(number) = event.decision else { continue };
            let class = Fault::named(&event.name).map(Fault::class);
            self.class = self.class.max(class.unwrap_or(Class::Network));
            // A burst of commands has one number on several lines.
            if seen.insert(number) {
                self.decisions.push(number);
            }
            // The kinds that are farthest from the course's network are the first to be left out.
            topics.entry((Reverse(class), &event.name)).or_default().push(number);
        }
        self.faults = topics.keys().filter_map(|(_, name)| Fault::named(name)).collect();
        self.by_topic = topics.into_values().collect();
    }
}

impl Layer {
    fn word(self) -> &'static Word {
        match self {
            Self::Service => words::IN_SERVICE,
            Self::Group => words::IN_GROUP,
            Self::Controller => words::IN_CONTROLLER,
            Self::Clerk => words::IN_CLERK,
            Self::Raft => words::IN_RAFT,
        }
    }
}
