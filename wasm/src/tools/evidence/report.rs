//! The findings of a run, explained.

use super::account::AccountView;
use super::judged::Explained;
use super::phrase::PhraseView;
use super::review::DiagnosisView;
use super::story::CatchView;
use kvraft_debugger::evidence::{DUTIES, Evidence, Explanation, Opening, TestRun};
use kvraft_debugger::hunt::{Finding, needed_steps};
use kvraft_sim::check::Property;
use serde::Serialize;
use tsify::Tsify;

/// All that is wrong in one run.
#[derive(Debug, Serialize, Tsify)]
pub struct ReportView {
    /// The gravest first.
    explanations: Vec<ExplanationView>,
    /// Why its test has failed.
    account: Option<AccountView>,
    /// What a run that was sent shows first: a position in `explanations`, or -1 for the account.
    opens: Option<i32>,
}

/// A finding, from its cause to its consequence.
#[derive(Debug, Serialize, Tsify)]
pub struct ExplanationView {
    kind: String,
    finding: DiagnosisView,
    /// The id of the promise that is broken, or else of the nearest one that its rule protects.
    promise: Option<&'static str>,
    #[tsify(type = "'broken-promise' | 'stall' | 'wrong-step' | 'note'")]
    class: &'static str,
    /// The name of its class.
    label: PhraseView,
    count: u64,
    headline: PhraseView,
    steps: Vec<ExplainedStepView>,
    cause: Option<PhraseView>,
    /// Whether that is an earlier step.
    has_earlier_cause: bool,
    /// The part of the code to look at, unless the cause may be in another.
    look: Option<PhraseView>,
    /// The sentence of Figure 2 or 13 that the cause breaks.
    rule: Option<PhraseView>,
    /// The most likely first.
    places: Vec<SuspectPlaceView>,
    /// If no violated rule explains it, the sentence that says that its line is unknown.
    line_unknown: Option<PhraseView>,
    suspects: Vec<SuspectView>,
    /// Whether the test has failed for another reason.
    is_separate: bool,
    /// The sentence that says so.
    separate: Option<PhraseView>,
    /// The record to show first.
    moment: usize,
    /// What the hunt says of it, in a run of the hunt.
    caught: Option<CatchView>,
    /// The shard that it is about.
    shard: Option<usize>,
}

/// One step on the way to a finding.
#[derive(Debug, Serialize, Tsify)]
pub struct ExplainedStepView {
    record: usize,
    server: Option<u32>,
    text: PhraseView,
    is_cause: bool,
    /// False for a decision of the hunt that is shown only on request.
    is_needed: bool,
}

/// A line of the source to look at.
#[derive(Debug, Serialize, Tsify)]
pub struct SuspectPlaceView {
    at: String,
    function: Option<String>,
    /// The record in which it ran.
    record: usize,
    why: PhraseView,
    /// Whether the line is right, and something is missing next to it.
    is_missing: bool,
}

/// A usual mistake that the run does not contradict.
#[derive(Debug, Serialize, Tsify)]
pub struct SuspectView {
    title: PhraseView,
    /// A few lines of Go; empty for nodes, and where the program's own source is there.
    shape: &'static str,
}

/// The opening that JavaScript means by a number.
pub(super) fn opening(number: i32) -> Opening {
    usize::try_from(number).map_or(Opening::Account, Opening::Explanation)
}

impl ReportView {
    pub(super) fn new(file: &Evidence, run: &TestRun, explained: &Explained) -> Self {
        let Explained { report, caught } = explained;
        let view = |one: &Explanation| {
            let line = run.records.get(one.finding.record).map_or(0, |record| record.line);
            let same = caught.iter().filter(|found| {
                found.kind == one.kind || found.judged.as_ref() == Some(&one.finding)
            });
            explanation(file, run, one, same.min_by_key(|it| line.abs_diff(it.line)))
        };
        Self {
            explanations: report.explanations.iter().map(view).collect(),
            account: report.account.as_ref().map(AccountView::from),
            opens: file.opening(run, report).and_then(|opening| {
                let Opening::Explanation(at) = opening else { return Some(-1) };
                at.try_into().ok()
            }),
        }
    }
}

fn explanation(
    file: &Evidence,
    run: &TestRun,
    one: &Explanation,
    caught: Option<&Finding>,
) -> ExplanationView {
    let steps = one.steps.iter().zip(needed_steps(file, run, &one.steps));
    let steps = steps.map(|(step, is_needed)| ExplainedStepView {
        is_needed,
        record: step.record,
        server: step.server.map(|server| server.0),
        text: (&step.statement).into(),
        is_cause: step.is_cause,
    });
    let places = one.places.iter().map(|place| SuspectPlaceView {
        at: place.at.clone(),
        function: place.function.clone(),
        record: place.record,
        why: (&place.why).into(),
        is_missing: place.is_missing,
    });
    let endangered = || {
        let duty = DUTIES.iter().find(|duty| Some(duty.rule) == one.rule);
        duty?.endangers.first().copied()
    };
    let suspects = one.suspects.iter();
    ExplanationView {
        kind: one.kind.clone(),
        finding: DiagnosisView::new(file, run, &one.finding),
        promise: one.finding.promise().or_else(endangered).map(Property::id),
        class: one.class.code(),
        label: one.class.word().into(),
        count: one.count,
        headline: (&one.headline).into(),
        steps: steps.collect(),
        cause: one.cause.as_ref().map(PhraseView::from),
        has_earlier_cause: one.earlier_cause().is_some(),
        look: one.look().map(PhraseView::from),
        rule: one.rule.map(PhraseView::from),
        places: places.collect(),
        suspects: suspects
            .map(|it| SuspectView { title: (&it.title).into(), shape: it.shape })
            .collect(),
        line_unknown: one.is_line_unknown.then(|| Explanation::LINE_UNKNOWN.into()),
        is_separate: one.is_separate,
        shard: one.shard,
        separate: one.is_separate.then(|| Explanation::SEPARATE.into()),
        moment: one.moment(),
        caught: caught.map(|found| CatchView::explained(found, one)),
    }
}
