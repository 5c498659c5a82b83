//! The search of a hunt, for the page, whose sandboxes play the runs. Times are in ms.

use crate::convert::to_js;
use crate::error::LabError;
use crate::session::argument::Number;
use crate::tools::evidence::PhraseView;
use kvraft_debugger::evidence::Duty;
use kvraft_debugger::hunt::search::{
    Coverage, Gone, Group, Kept, Next, Order, Outcome, Part, Plan, Scope, Search, Sighting,
    UnseenBug,
};
use kvraft_debugger::hunt::{Class, Fault, Finding, Verdict};
use serde::de::IgnoredAny;
use serde::{Deserialize, Deserializer, Serialize};
use std::collections::BTreeMap;
use std::time::Duration;
use tsify::{Ts, Tsify};
use wasm_bindgen::prelude::*;

/// What a search needs of a finding.
#[derive(Debug, Serialize, Deserialize, Tsify)]
pub struct SightingView {
    kind: String,
    at: Option<String>,
    code: Option<String>,
    text: String,
    is_damage: bool,
    severity: u8,
    class: usize,
    decisions: Vec<u64>,
    topics: Vec<Vec<u64>>,
    faults: String,
    bytes: usize,
}

impl From<Sighting> for SightingView {
    fn from(found: Sighting) -> Self {
        let (class, faults) = (found.class as usize, found.faults.to_string());
        let Sighting {
            kind, at, code, text, is_damage, severity, decisions, topics, bytes, ..
        } = found;
        Self { kind, at, code, text, is_damage, severity, class, decisions, topics, faults, bytes }
    }
}

impl From<SightingView> for Sighting {
    fn from(view: SightingView) -> Self {
        let class = Class::ALL.get(view.class).copied().unwrap_or(Class::Duplicate);
        let faults = view.faults.parse().unwrap_or_default();
        let SightingView {
            kind,
            at,
            code,
            text,
            is_damage,
            severity,
            decisions,
            topics,
            bytes,
            ..
        } = view;
        Self { kind, at, code, text, is_damage, severity, class, decisions, topics, faults, bytes }
    }
}

/// The outcome of a run that has come to its end.
#[derive(Debug, Serialize, Deserialize, Tsify)]
pub struct HuntOutcomeView {
    /// The worst first.
    findings: Vec<SightingView>,
    reached: Vec<String>,
    missed: Vec<String>,
    /// Each of those texts with its stable code, if it has one.
    #[serde(default)]
    codes: Vec<(String, String)>,
    /// The parts of a module.
    written: Vec<String>,
    unwritten: Vec<String>,
    #[serde(default)]
    wrong_steps: Vec<String>,
    /// Why it has no result, unless it has a finding.
    given_up: Option<String>,
    /// The requests and the fields of messages that were not understood. A search does not need them.
    #[serde(default, deserialize_with = "ignored")]
    not_understood: Vec<PhraseView>,
}

/// With `skip_deserializing`, the field would be missing from the type for TypeScript.
fn ignored<'de, D: Deserializer<'de>>(phrases: D) -> Result<Vec<PhraseView>, D::Error> {
    IgnoredAny::deserialize(phrases).map(|_| Vec::new())
}

impl From<HuntOutcomeView> for Outcome {
    fn from(view: HuntOutcomeView) -> Self {
        let HuntOutcomeView {
            findings,
            reached,
            missed,
            codes,
            written,
            unwritten,
            wrong_steps,
            given_up,
            ..
        } = view;
        let coverage = Coverage {
            requests: 0,
            reached,
            missed,
            codes,
            written,
            unwritten,
            wrong_steps,
            given_up,
        };
        Self::new(findings.into_iter().map(Sighting::from).collect(), coverage)
    }
}

/// Judges the trace of a hunt's run. Only that of a module names its situations.
#[wasm_bindgen]
pub fn hunt_outcome(trace: &str) -> Result<Ts<HuntOutcomeView>, JsValue> {
    let verdict = (!trace.is_empty()).then(|| Verdict::read(trace)).transpose();
    let Verdict { findings, summary, not_understood, .. } =
        verdict.map_err(|error| LabError::invalid("trace", &error))?.unwrap_or_default();
    to_js(&HuntOutcomeView {
        findings: findings.iter().map(|found| Sighting::new(found, trace).into()).collect(),
        reached: summary.reached,
        missed: summary.missed,
        codes: summary.codes,
        written: summary.written,
        unwritten: summary.unwritten,
        wrong_steps: summary.wrong_steps,
        given_up: summary.given_up,
        not_understood: not_understood.iter().map(PhraseView::from).collect(),
    })
}

/// The faults that a node can have, and the parts that it lacks.
#[derive(Debug, Serialize, Deserialize, Tsify)]
pub struct HuntScopeView {
    faults: String,
    unwritten: Vec<String>,
}

impl From<Scope> for HuntScopeView {
    fn from(Scope { faults, unwritten, .. }: Scope) -> Self {
        Self {
            faults: faults.to_string(),
            unwritten: unwritten.iter().map(|it| it.name().into()).collect(),
        }
    }
}

/// What an idle player does next.
#[derive(Debug, Serialize, Tsify)]
#[serde(tag = "kind", rename_all = "lowercase")]
pub enum HuntOrderView {
    /// It plays a run, and abandons it at the deadline.
    #[expect(missing_docs, reason = "they are those of the search's order")]
    Play { seed: u64, only: Option<Vec<u64>>, bytes_max: Option<usize>, deadline: Option<f64> },
    /// It asks again after the next outcome.
    Wait,
    /// It is no longer needed.
    Done,
}

/// The runs with one kind of finding at one place.
#[derive(Debug, Serialize, Tsify)]
pub struct HuntGroupView {
    kind: String,
    at: Option<String>,
    is_damage: bool,
    /// The name of its kind, unless that is a judge's.
    title: Option<PhraseView>,
    runs: u64,
    #[tsify(type = "'found' | 'shrinking' | 'shrunk'")]
    state: &'static str,
    /// What `take` was given with its best run.
    #[serde(with = "serde_wasm_bindgen::preserve")]
    #[tsify(type = "unknown")]
    example: JsValue,
}

impl From<&Group<JsValue>> for HuntGroupView {
    fn from(group: &Group<JsValue>) -> Self {
        let found = &group.best.found;
        let unfinished = if group.is_busy() { "shrinking" } else { "found" };
        Self {
            kind: found.kind.clone(),
            at: found.at.clone(),
            is_damage: found.is_damage,
            title: Finding::title_of(&found.kind).map(PhraseView::from),
            runs: group.runs(),
            state: if group.is_finished() { "shrunk" } else { unfinished },
            example: group.payload.clone(),
        }
    }
}

/// How far a search is.
#[derive(Debug, Serialize, Tsify)]
pub struct HuntProgressView {
    runs: u64,
    /// Whether only shrinking is left.
    has_searched: bool,
    /// The worst first.
    groups: Vec<HuntGroupView>,
}

/// A kept finding that a hunt has not found.
#[derive(Debug, Serialize, Tsify)]
pub struct HuntGoneView {
    kind: String,
    title: Option<PhraseView>,
    evidence: PhraseView,
}

/// The end of a search.
#[derive(Debug, Serialize, Tsify)]
pub struct HuntSummaryView {
    #[tsify(type = "'damage' | 'rule' | 'incomplete' | 'clean' | 'none'")]
    verdict: &'static str,
    /// For each group, whether an earlier hunt has had it.
    are_kept: Vec<bool>,
    /// For each group, the position of the first with its cause.
    reports: Vec<usize>,
    /// Those first positions, in the order to show them.
    bugs: Vec<usize>,
    /// The positions among those whose bug an earlier hunt has had, perhaps by another symptom.
    still_there: Vec<usize>,
    /// The rules that runs without a finding break, each with the number of those runs.
    wrong_steps: Vec<(PhraseView, u64)>,
    /// With the runs of earlier hunts on the same code.
    total_runs: u64,
    gone: Vec<HuntGoneView>,
    /// For each bug of which no symptom has shown: its findings in `gone`, and the evidence for all of them.
    unseen_bugs: Vec<(Vec<HuntGoneView>, PhraseView)>,
    /// Each situation, with the number of runs that have reached it.
    situations: Vec<(String, u64)>,
    /// The faults that no run could have.
    left_out: Vec<&'static str>,
    /// The parts of Raft that are not written.
    unwritten: Vec<&'static str>,
    /// What the next search begins with.
    kept: String,
    next_seed: u64,
}

/// A search for 30 seconds. It plays nothing itself.
#[wasm_bindgen]
pub struct HuntSearch {
    search: Search<JsValue>,
    /// By their players.
    orders: BTreeMap<u32, Order>,
}

#[wasm_bindgen]
impl HuntSearch {
    /// `kept` and `first_seed` come from the summary of an earlier search. `code` is a fingerprint of the program.
    #[wasm_bindgen(constructor)]
    pub fn new(
        first_seed: &Number,
        kept: Option<String>,
        code: Option<String>,
    ) -> Result<Self, JsValue> {
        let first_seed = first_seed.whole("first_seed")?;
        let kept = kept.map(|text| Kept::read(&text)).transpose();
        let kept = kept.map_err(|why| LabError::invalid("kept", &why))?.unwrap_or_default();
        let plan = Plan {
            first_seed: first_seed.into(),
            continues: code.is_some(),
            code,
            shrinks_early: true,
            ..Plan::default()
        };
        Ok(Self { search: Search::new(plan, kept), orders: BTreeMap::new() })
    }

    /// What this player does next.
    pub fn order(&mut self, player: &Number, now: &Number) -> Result<Ts<HuntOrderView>, JsValue> {
        let player = player.whole("player")?;
        let now = now.amount("now")?;
        to_js(&match self.search.next(Duration::from_millis(now)) {
            Next::Wait => HuntOrderView::Wait,
            Next::Done => HuntOrderView::Done,
            Next::Play(order) => {
                let (seed, only, bytes_max) =
                    (order.run.seed, order.run.only.clone(), order.bytes_max);
                let deadline = order.deadline.map(|time| time.as_secs_f64() * 1000.0);
                self.orders.insert(player, order);
                HuntOrderView::Play { seed, only, bytes_max, deadline }
            }
        })
    }

    /// Takes the outcome of a player's order; without one, the run was abandoned.
    pub fn take(
        &mut self,
        player: &Number,
        now: &Number,
        example: JsValue,
        outcome: Option<Ts<HuntOutcomeView>>,
    ) -> Result<(), JsValue> {
        let player = player.whole("player")?;
        let now = now.amount("now")?;
        let outcome = outcome.map(|outcome| outcome.to_rust()).transpose();
        let outcome = outcome.map_err(|why| LabError::invalid("outcome", &why))?;
        let outcome = outcome.map_or(Outcome::Abandoned, Outcome::from);
        let order = self.orders.remove(&player);
        let order = order.ok_or_else(|| LabError::invalid("player", &"it has no order"))?;
        self.search.take(order, outcome, example, Duration::from_millis(now));
        Ok(())
    }

    /// Begins no more runs.
    pub fn interrupt(&mut self) {
        self.search.interrupt();
    }

    /// How far it is.
    pub fn progress(&self) -> Result<Ts<HuntProgressView>, JsValue> {
        let (runs, has_searched) = (self.search.tally().runs(), self.search.has_searched());
        let groups = self.search.groups().into_iter().map(HuntGroupView::from).collect();
        to_js(&HuntProgressView { runs, has_searched, groups })
    }

    /// Takes the trace of a group before the end, and returns the trace to show.
    pub fn explain(&mut self, group: &Number, trace: &str) -> Result<String, JsValue> {
        let group = group.item("group")?;
        self.search.explain(group, trace);
        Ok(trace.to_owned())
    }

    /// Takes the trace of the first run with each kind of deviation, before the end.
    pub fn explain_deviations(&mut self, trace: &str) {
        self.search.explain_deviations(trace);
    }

    /// Ends it. A module has no `scope`.
    pub fn conclude(
        &mut self,
        scope: Option<Ts<HuntScopeView>>,
    ) -> Result<Ts<HuntSummaryView>, JsValue> {
        let scope = scope.map(|scope| scope.to_rust()).transpose();
        let scope = match scope.map_err(|why| LabError::invalid("scope", &why))? {
            None => Scope::of_module(self.search.tally()),
            Some(HuntScopeView { faults, unwritten }) => Scope {
                faults: faults.parse().unwrap_or_default(),
                unwritten: unwritten.iter().filter_map(|name| Part::named(name)).collect(),
                untried: Vec::new(),
            },
        };
        let summary = self.search.conclude(&scope, &[], "");
        let gone = |gone: &Gone| HuntGoneView {
            kind: gone.judge.as_ref().unwrap_or(&gone.kind).clone(),
            title: Finding::title_of(&gone.kind)
                .filter(|_| gone.judge.is_none())
                .map(PhraseView::from),
            evidence: (&gone.statement).into(),
        };
        let unseen = |bug: UnseenBug<'_>| {
            (bug.symptoms.into_iter().map(gone).collect(), (&bug.deciding.statement).into())
        };
        let wrong_steps = self.search.tally().wrong_steps.iter();
        to_js(&HuntSummaryView {
            reports: summary.reports.clone(),
            bugs: summary.bugs.clone(),
            still_there: (0..summary.reports.len())
                .filter(|at| summary.is_still_there(*at))
                .collect(),
            unseen_bugs: summary.unseen_bugs().map(unseen).collect(),
            wrong_steps: wrong_steps
                .filter_map(|(code, runs)| Some((Duty::of(code)?.rule.into(), *runs)))
                .collect(),
            total_runs: summary.total_runs,
            verdict: summary.conclusion.name(),
            are_kept: summary.numbers.iter().map(|(_, is_kept)| *is_kept).collect(),
            gone: summary.gone.iter().map(gone).collect(),
            situations: self.search.tally().situations.clone().into_iter().collect(),
            left_out: summary.left_out.iter().map(Fault::name).collect(),
            unwritten: summary.unwritten.iter().map(|part| part.name()).collect(),
            kept: summary.kept.to_string(),
            next_seed: self.search.next_seed(),
        })
    }
}
