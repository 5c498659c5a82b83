//! The findings in a run of the hunt, with the steps that lead to them.

use super::milliseconds;
use super::phrase::PhraseView;
use kvraft_debugger::evidence::{Analysis, Evidence, Explanation, TestRun};
use kvraft_debugger::hunt::{Class, Finding, Verdict};
use serde::Serialize;
use tsify::Tsify;

/// Damage or a broken rule that a hunt has found.
#[derive(Debug, Serialize, Tsify)]
pub struct CatchView {
    /// Such as `conflict`, or the id of a judge.
    kind: String,
    /// The place in the source.
    at: Option<String>,
    is_damage: bool,
    /// Whether a judge has found it, not the hunt itself.
    is_judged: bool,
    /// The name of its kind, unless that is a judge's.
    title: Option<PhraseView>,
    headline: PhraseView,
    /// In a run of a service: the sentence that blames it, or the Raft beneath it.
    layer: Option<PhraseView>,
    /// Whether the course's network can produce it.
    class: PhraseView,
    /// The position of its class: 0 if the course's network can produce it.
    rarity: usize,
    /// The numbers of the decisions before it.
    decisions: Vec<u64>,
}

impl From<&Finding> for CatchView {
    fn from(finding: &Finding) -> Self {
        Self {
            kind: finding.kind.clone(),
            at: finding.at.clone(),
            is_damage: finding.is_damage,
            is_judged: finding.judged.is_some(),
            title: finding.title.map(PhraseView::from),
            headline: (&finding.headline).into(),
            layer: finding.layer.map(PhraseView::from),
            class: finding.class.word().into(),
            rarity: Class::ALL.iter().filter(|milder| **milder < finding.class).count(),
            decisions: finding.decisions.clone(),
        }
    }
}

impl CatchView {
    pub(super) fn explained(finding: &Finding, explanation: &Explanation) -> Self {
        Self { layer: finding.layer_in(explanation).map(PhraseView::from), ..finding.into() }
    }
}

/// A finding of the hunt in a recorded run.
#[derive(Debug, Serialize, Tsify)]
pub struct StoryView {
    found: CatchView,
    record: usize,
    time: f64,
    /// Its position among the findings of the review, if a judge has found it.
    judged: Option<usize>,
    steps: Vec<StoryStepView>,
}

/// A step before a finding.
#[derive(Debug, Serialize, Tsify)]
pub struct StoryStepView {
    record: usize,
    text: PhraseView,
}

/// The findings of a run, the worst first; none unless it is one of the hunt.
pub(super) fn stories(file: &Evidence, run: &TestRun, analysis: &Analysis) -> Vec<StoryView> {
    if !run.is_hunt() && !file.is_live(run) {
        return Vec::new();
    }
    let review = analysis.review();
    let record = |line| run.records.partition_point(|record| record.line < line);
    let story = |finding: &Finding| StoryView {
        found: finding.into(),
        record: record(finding.line),
        time: milliseconds(finding.micros),
        judged: (review.violations.iter().chain(&review.notes))
            .position(|judged| finding.judged.as_ref() == Some(judged)),
        steps: (finding.story_in(file, run).iter())
            .map(|step| StoryStepView { record: record(step.line), text: (&step.statement).into() })
            .collect(),
    };
    Verdict::of(file, run, analysis).findings.iter().map(story).collect()
}
