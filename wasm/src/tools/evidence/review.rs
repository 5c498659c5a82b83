//! What the judges say of a run.

use super::phrase::PhraseView;
use super::shards::GroupsView;
use super::story::{StoryView, stories};
use kvraft_debugger::evidence::{Analysis, Evidence, Finding, Review, Standing, TestRun, What};
use kvraft_sim::check::Property;
use serde::Serialize;
use tsify::Tsify;

/// All that the judges say of one run.
#[derive(Debug, Serialize, Tsify)]
pub struct ReviewView {
    promises: Vec<PromiseView>,
    /// The violations, then the notes.
    findings: Vec<DiagnosisView>,
    /// The findings of a hunt's run, the worst first.
    stories: Vec<StoryView>,
    /// Whether its servers are nodes.
    is_of_nodes: bool,
    /// The tester's complaint, if it can be translated.
    coded_complaint: Option<PhraseView>,
    /// Only in a service with shards.
    groups: Option<GroupsView>,
}

/// The answer of one judge.
#[derive(Debug, Serialize, Tsify)]
pub struct PromiseView {
    property: &'static str,
    #[tsify(type = "'holds' | 'broken' | 'untold'")]
    standing: &'static str,
    /// The number of checks if it holds, of violations if it is broken.
    count: u64,
    /// Why it cannot be told.
    why: Option<PhraseView>,
}

/// A violation, or without a property a note.
#[derive(Debug, Serialize, Tsify)]
pub struct DiagnosisView {
    property: Option<&'static str>,
    record: usize,
    server: Option<u32>,
    headline: PhraseView,
    clue: Option<PhraseView>,
    look: PhraseView,
    /// The place in the source.
    at: Option<String>,
    /// The records that prove it, each with what it shows.
    proof: Vec<(usize, PhraseView)>,
    /// Their lines in the file.
    lines: Vec<u32>,
    causes: Vec<CauseView>,
    /// Present if the run cannot go on: the places in the source that wait for a lock.
    waiting: Option<Vec<String>>,
    /// The threads that wait for each other, if the trace tells.
    cycle: Vec<WaitView>,
}

/// A thread in a deadlock.
#[derive(Debug, Serialize, Tsify)]
pub struct WaitView {
    function: Option<String>,
    at: Option<String>,
    /// The lock that it holds.
    holds: Option<String>,
    /// The lock or the channel that it waits for.
    waits: Option<String>,
}

/// A usual cause of a finding.
#[derive(Debug, Serialize, Tsify)]
pub struct CauseView {
    title: PhraseView,
    /// A few lines of Go; empty for nodes.
    shape: &'static str,
    ruled_out: Option<PhraseView>,
}

impl ReviewView {
    pub(super) fn new(file: &Evidence, run: &TestRun, analysis: &Analysis) -> Self {
        let stories = stories(file, run, analysis);
        Self { stories, ..Self::without_stories(file, run, analysis.review()) }
    }

    /// The stories take the whole run to read.
    pub(super) fn without_stories(file: &Evidence, run: &TestRun, review: &Review) -> Self {
        let promise = |&(property, standing): &(Property, Standing)| {
            let (standing, count, why) = match standing {
                Standing::Holds(checks) => ("holds", checks, None),
                Standing::Broken(times) => ("broken", times, None),
                Standing::Untold(why) => ("untold", 0, Some(why.into())),
            };
            PromiseView { property: property.id(), standing, count, why }
        };
        let findings = review.violations.iter().chain(&review.notes);
        Self {
            promises: review.standings.iter().map(promise).collect(),
            findings: findings.map(|finding| DiagnosisView::new(file, run, finding)).collect(),
            stories: Vec::new(),
            is_of_nodes: file.is_of_nodes(run),
            groups: GroupsView::of(file, run),
            coded_complaint: file.coded_complaint(run).as_ref().map(PhraseView::from),
        }
    }
}

impl DiagnosisView {
    pub(super) fn new(file: &Evidence, run: &TestRun, finding: &Finding) -> Self {
        let causes = finding.suspects().map(|suspect| CauseView {
            title: (&suspect.cause.title).into(),
            shape: suspect.cause.shape,
            ruled_out: suspect.ruled_out.map(PhraseView::from),
        });
        let waiting = match run.records.get(finding.record).map(|record| &record.what) {
            Some(What::Stalled(stall)) if finding.property.is_none() => Some(stall.waiting.clone()),
            _ => None,
        };
        let cycle = file.cycle(run, finding.record).iter().cloned().map(|wait| WaitView {
            function: wait.function,
            at: wait.at,
            holds: wait.holds,
            waits: wait.waits,
        });
        Self {
            property: finding.property.map(Property::id),
            record: finding.record,
            server: finding.server.map(|server| server.0),
            headline: (&finding.headline).into(),
            clue: finding.clue.as_ref().map(PhraseView::from),
            look: finding.look().into(),
            at: finding.at.clone(),
            proof: finding.proof.iter().map(|&(record, word)| (record, word.into())).collect(),
            lines: finding
                .proof
                .iter()
                .filter_map(|(at, _)| Some(run.records.get(*at)?.line))
                .collect(),
            causes: causes.collect(),
            waiting,
            cycle: cycle.collect(),
        }
    }
}
