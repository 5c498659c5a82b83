//! Why a test has failed, and the charts of a whole run.

use super::phrase::PhraseView;
use super::{milliseconds, signed};
use kvraft_debugger::evidence::{Account, Overview, Point, Share, Statement};
use serde::Serialize;
use tsify::Tsify;

/// Why a test has failed, as far as its trace tells.
#[derive(Debug, Serialize, Tsify)]
pub struct AccountView {
    headline: PhraseView,
    /// The tester's own words; empty if they are unknown.
    complaint: String,
    summary: Vec<PhraseView>,
    window: Option<WindowView>,
    shares: Vec<ShareView>,
    /// The most promising first.
    advice: Vec<AdviceView>,
    ruled_out: Vec<PhraseView>,
    /// The record to show first.
    moment: usize,
    moment_note: Option<PhraseView>,
    curve: Option<CurveView>,
    /// The record of the finding that is the reason.
    explained_by: Option<usize>,
}

/// The stretch of a run that the shares divide.
#[derive(Debug, Serialize, Tsify)]
pub struct WindowView {
    from: f64,
    to: f64,
    record: usize,
    title: PhraseView,
    conditions: Option<PhraseView>,
}

/// The time in which one thing was in the way.
#[derive(Debug, Serialize, Tsify)]
pub struct ShareView {
    code: &'static str,
    label: PhraseView,
    ms: f64,
    spans: Vec<ShareSpanView>,
    is_largest: bool,
}

/// A stretch of a share, with its first record.
#[derive(Debug, Serialize, Tsify)]
pub struct ShareSpanView {
    from: f64,
    to: f64,
    record: usize,
}

/// One thing to try.
#[derive(Debug, Serialize, Tsify)]
pub struct AdviceView {
    title: PhraseView,
    evidence: PhraseView,
    at: Option<String>,
    record: usize,
}

/// The entries that a majority shares with a leader, over the time of its term.
#[derive(Debug, Serialize, Tsify)]
pub struct CurveView {
    leader: u32,
    term: f64,
    points: Vec<PointView>,
    to: f64,
    /// The index of the first entry of its term.
    needed: Option<PointView>,
}

/// A value from one moment on.
#[derive(Debug, Serialize, Tsify)]
pub struct PointView {
    time: f64,
    record: usize,
    value: f64,
}

/// The charts of a run. Its lists are thinned.
#[derive(Debug, Serialize, Tsify)]
pub struct OverviewView {
    end: f64,
    terms: Vec<LeadView>,
    last_term: Option<f64>,
    longest_log: Vec<PointView>,
    commit: Vec<PointView>,
    /// Each with their number so far.
    refusals: Vec<PointView>,
    /// Each with their number so far.
    faults: Vec<PointView>,
}

/// The time in which one server led the highest term.
#[derive(Debug, Serialize, Tsify)]
pub struct LeadView {
    term: f64,
    leader: u32,
    record: usize,
    from: f64,
    to: f64,
}

fn phrases(all: &[Statement]) -> Vec<PhraseView> {
    all.iter().map(PhraseView::from).collect()
}

fn point(point: &Point) -> PointView {
    PointView { time: milliseconds(point.micros), record: point.record, value: signed(point.value) }
}

fn points(all: &[Point]) -> Vec<PointView> {
    all.iter().map(point).collect()
}

fn share(share: &Share) -> ShareView {
    let spans = share.spans.iter().map(|span| ShareSpanView {
        from: milliseconds(span.from),
        to: milliseconds(span.to),
        record: span.record,
    });
    ShareView {
        code: share.code,
        label: (&share.label).into(),
        ms: milliseconds(share.micros),
        spans: spans.collect(),
        is_largest: share.is_largest,
    }
}

impl From<&Account> for AccountView {
    fn from(account: &Account) -> Self {
        let advice = account.advice.iter().map(|advice| AdviceView {
            title: (&advice.title).into(),
            evidence: (&advice.evidence).into(),
            at: advice.at.clone(),
            record: advice.record,
        });
        Self {
            headline: (&account.headline).into(),
            complaint: account.complaint.clone(),
            summary: phrases(&account.summary),
            window: account.window.as_ref().map(|window| WindowView {
                from: milliseconds(window.from),
                to: milliseconds(window.to),
                record: window.record,
                title: (&window.title).into(),
                conditions: window.conditions.as_ref().map(PhraseView::from),
            }),
            shares: account.shares.iter().map(share).collect(),
            advice: advice.collect(),
            ruled_out: phrases(&account.ruled_out),
            moment: account.moment,
            moment_note: account.moment_note.as_ref().map(PhraseView::from),
            curve: account.curve.as_ref().map(|curve| CurveView {
                leader: curve.leader.0,
                term: signed(curve.term),
                points: points(&curve.points),
                to: milliseconds(curve.to),
                needed: curve.needed.as_ref().map(point),
            }),
            explained_by: account.explained_by,
        }
    }
}

impl From<&Overview> for OverviewView {
    fn from(overview: &Overview) -> Self {
        let terms = overview.terms.iter().map(|lead| LeadView {
            term: signed(lead.term),
            leader: lead.leader.0,
            record: lead.record,
            from: milliseconds(lead.from),
            to: milliseconds(lead.to),
        });
        Self {
            end: milliseconds(overview.end),
            terms: terms.collect(),
            last_term: overview.last_term.map(signed),
            longest_log: points(&overview.longest_log),
            commit: points(&overview.commit),
            refusals: points(&overview.refusals),
            faults: points(&overview.faults),
        }
    }
}
