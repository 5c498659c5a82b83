//! The driver of a live run of somebody else's Raft. Times are whole ms.

use crate::convert::{self, from_number, to_js};
use crate::error::LabError;
use crate::session::argument::Number;
use crate::session::view::percent;
use crate::tools::evidence::{GrowingRun, PhraseView};
use kvraft_debugger::live::{self, LiveError, Scenario};
use kvraft_engine::types::NodeId;
use kvraft_sim::console;
use kvraft_sim::sim::Action;
use serde::Serialize;
use tsify::{Ts, Tsify};
use wasm_bindgen::prelude::*;

/// The state of a live run.
#[derive(Debug, Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
#[expect(clippy::struct_excessive_bools, reason = "they are independent facts")]
pub struct LiveView {
    /// The time of the cluster.
    now: u64,
    /// The time at which the file or link that is repeated ends.
    end: u64,
    /// Whether the cluster can go on no longer.
    ended: bool,
    /// Whether `next` may have another order.
    busy: bool,
    /// The number of servers; 0 until the cluster has begun.
    servers: u32,
    service: bool,
    snapshots: bool,
    seed: String,
    module: String,
    /// The hash of the build that it was recorded on, if that is another one.
    #[tsify(optional)]
    made_with: Option<String>,
    /// The verbs that can be done.
    offered: Vec<&'static str>,
    /// The actions so far, and then the recorded ones that are still to come.
    actions: Vec<LiveActionView>,
    #[tsify(optional)]
    scenario: Option<StagedView>,
}

/// An action of a live run.
#[derive(Debug, Serialize, Tsify)]
pub struct LiveActionView {
    at: u64,
    line: String,
    /// Whether its time has come.
    done: bool,
    /// Why it could not be done.
    #[tsify(optional)]
    refused: Option<PhraseView>,
    /// The percentage of lost messages that it sets for all links; 0 for `calm`.
    #[serde(skip_serializing_if = "Option::is_none")]
    loss: Option<f64>,
    /// True if it changes delays, or the loss of one link; false for `calm`, which undoes that.
    #[serde(skip_serializing_if = "Option::is_none")]
    tunes: Option<bool>,
    /// The client that does it.
    #[serde(skip_serializing_if = "Option::is_none")]
    client: Option<u32>,
}

impl LiveActionView {
    fn planned(at: u64, line: &str) -> Self {
        // Neither the loss nor the client depends on which server is the leader.
        let action = console::parse(line, Some(NodeId(0))).ok();
        let loss = match action {
            Some(Action::Loss { link: None, permille }) => Some(percent(permille)),
            Some(Action::Calm) => Some(0.0),
            _ => None,
        };
        let tunes = match action {
            Some(Action::Loss { link: Some(_), .. } | Action::Delay { .. }) => Some(true),
            Some(Action::Calm) => Some(false),
            _ => None,
        };
        let client = action.and_then(|action| action.client()).map(|client| client.0);
        Self { at, line: line.to_owned(), done: false, refused: None, loss, tunes, client }
    }
}

/// How far a scenario has come.
#[derive(Debug, Serialize, Tsify)]
pub struct StagedView {
    id: &'static str,
    title: PhraseView,
    /// The number of captions in the whole scenario.
    stages: usize,
    captions: Vec<StagedCaptionView>,
    #[tsify(optional)]
    outcome: Option<StagedOutcomeView>,
}

/// What a scenario says when a stage begins.
#[derive(Debug, Serialize, Tsify)]
pub struct StagedCaptionView {
    at: u64,
    text: PhraseView,
}

/// The end of a scenario.
#[derive(Debug, Serialize, Tsify)]
pub struct StagedOutcomeView {
    at: u64,
    #[tsify(type = "'as-the-paper-says' | 'finding' | 'not-reached'")]
    kind: &'static str,
    text: PhraseView,
}

/// A scenario that can be staged on any Raft.
#[derive(Debug, Serialize, Tsify)]
pub struct LiveScenarioView {
    id: &'static str,
    title: PhraseView,
    summary: PhraseView,
}

/// The scenarios, in the order of the labs.
#[wasm_bindgen]
pub fn live_scenarios() -> Result<Vec<Ts<LiveScenarioView>>, JsValue> {
    let view = |Scenario { id, title, summary, .. }: &'static Scenario| {
        to_js(&LiveScenarioView { id, title: (*title).into(), summary: (*summary).into() })
    };
    Scenario::ALL.iter().map(view).collect()
}

/// The hash of the program that a file or link was made with; undefined if it is no live run.
#[wasm_bindgen]
pub fn live_module_of(text: &str) -> Option<String> {
    live::module_of(text).map(hex)
}

fn hex(hash: u32) -> String {
    format!("{hash:08x}")
}

fn hash(module: &str) -> Result<u32, LabError> {
    u32::from_str_radix(module, 16).map_err(|error| LabError::invalid("module", &error))
}

fn thrown(LiveError { statement, column, .. }: LiveError) -> LabError {
    let error = LabError::new(statement.code, statement.sentence);
    if let Some(column) = column { error.at_column(column) } else { error }
}

/// Gives the orders for one cluster: `while (order = live.next(run)) run.push(live.answer(cluster.order(order)))`.
/// Each new one needs a new cluster and a new run. `module` is the hash of the program.
#[wasm_bindgen]
#[derive(Debug)]
pub struct Live(live::Live);

#[wasm_bindgen]
impl Live {
    /// A run of new servers.
    #[wasm_bindgen(constructor)]
    pub fn new(seed: &str, servers: &Number, module: &str) -> Result<Self, JsValue> {
        let servers = servers.whole("servers")?;
        Ok(Self(live::Live::new(convert::seed(seed)?, servers, hash(module)?).map_err(thrown)?))
    }

    /// Plays on from a time of a run of the hunt or of a test. `only` is the list of a shrunk run,
    /// and `faults` that of a hunt which has not used the usual ones.
    pub fn from_run(
        test: &str,
        seed: &str,
        only: Option<Vec<String>>,
        ms: &Number,
        module: &str,
        faults: Option<String>,
    ) -> Result<Self, JsValue> {
        let ms = ms.signed("ms")?;
        let (run, ms) = ((test, convert::seed(seed)?), from_number(ms.ceil()));
        Ok(Self(live::Live::from_run(run, only, faults, ms, hash(module)?).map_err(thrown)?))
    }

    /// A run that a scenario steers.
    pub fn scenario(id: &str, seed: &str, module: &str) -> Result<Self, JsValue> {
        let (scenario, seed) = (Scenario::named(id).map_err(thrown)?, convert::seed(seed)?);
        let mut live = live::Live::directed(scenario, seed, hash(module)?).map_err(thrown)?;
        live.run_until(0);
        Ok(Self(live))
    }

    /// Repeats a file or a link, also on another build. Its goal is its end.
    pub fn open(text: &str, module: &str) -> Result<Self, JsValue> {
        Ok(Self(live::Live::open(text, hash(module)?).map_err(thrown)?))
    }

    /// Sets the goal to a time.
    pub fn run_until(&mut self, ms: &Number) -> Result<(), JsValue> {
        let ms = ms.position("ms")?;
        self.0.run_until(ms);
        Ok(())
    }

    /// Sets the goal to the next instant with a line of trace, or at most to a time.
    pub fn step(&mut self, ms: &Number) -> Result<(), JsValue> {
        let ms = ms.position("ms")?;
        self.0.step(ms);
        Ok(())
    }

    /// Sets the goal to the end of the recorded actions, and to the outcome of a scenario.
    pub fn run_to_end(&mut self) {
        self.0.run_to_end();
    }

    /// Does a line now. What only the cluster can refuse is told among the view's actions.
    pub fn act(&mut self, line: &str, run: &GrowingRun) -> Result<(), JsValue> {
        Ok(self.0.act(line, &run.core()).map_err(thrown)?)
    }

    /// The words that can complete a line.
    pub fn complete(&self, line: &str) -> Vec<String> {
        self.0.complete(line)
    }

    /// The next order; undefined when the goal is reached.
    pub fn next(&mut self, run: &GrowingRun) -> Option<String> {
        self.0.next(&mut run.core())
    }

    /// Takes the answer to that order, and returns its lines of trace.
    pub fn answer(&mut self, text: &str) -> Result<String, JsValue> {
        Ok(self.0.answer(text).map_err(thrown)?.to_owned())
    }

    /// The same run with the actions up to a time, which is its goal.
    pub fn branch(&self, ms: &Number) -> Result<Self, JsValue> {
        let ms = ms.signed("ms")?;
        Ok(Self(self.0.branch(from_number(ms.ceil()))))
    }

    /// The same run up to its last action, without that.
    pub fn undone(&self) -> Option<Self> {
        self.0.undone().map(Self)
    }

    /// The same run on another build. Its goal is its end.
    pub fn again(&self, module: &str) -> Result<Self, JsValue> {
        Ok(Self(self.0.again(hash(module)?)))
    }

    /// The content of a `raft.live.json`.
    pub fn file(&self) -> String {
        self.0.file()
    }

    /// The part of a link after `#own-raft&`.
    pub fn link(&self) -> String {
        self.0.link()
    }

    /// Its state.
    pub fn view(&self) -> Result<Ts<LiveView>, JsValue> {
        let (live, abilities) = (&self.0, self.0.abilities());
        let done = live.actions().iter().map(|done| LiveActionView {
            done: true,
            refused: done.refusal.as_ref().map(PhraseView::from),
            ..LiveActionView::planned(done.at(), done.line())
        });
        let planned = live.planned().map(|(at, line)| LiveActionView::planned(at, line));
        to_js(&LiveView {
            now: live.now(),
            end: live.end(),
            ended: live.has_ended(),
            busy: live.is_busy(),
            servers: abilities.map_or(0, |abilities| abilities.servers),
            service: abilities.is_some_and(|abilities| abilities.has_service),
            snapshots: abilities.is_some_and(|abilities| abilities.has_snapshots),
            seed: live.seed().to_string(),
            module: hex(live.module()),
            made_with: live.made_with().map(hex),
            offered: live.offered(),
            actions: done.chain(planned).collect(),
            scenario: live.scenario().map(|scenario| staged(live, scenario)),
        })
    }
}

fn staged(live: &live::Live, scenario: &Scenario) -> StagedView {
    let captions = live.captions().iter();
    StagedView {
        id: scenario.id,
        title: scenario.title.into(),
        stages: live.stages(),
        captions: captions
            .map(|caption| StagedCaptionView { at: caption.at, text: (&caption.statement).into() })
            .collect(),
        outcome: live.outcome().map(|outcome| StagedOutcomeView {
            at: outcome.at,
            kind: outcome.ending.name(),
            text: (&outcome.statement).into(),
        }),
    }
}
