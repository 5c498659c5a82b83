//! Shrinks a failing run in slices, on the page's own thread or in a worker.

use super::explore::{BugIds, FindingView, read_bugs, read_seed};
use crate::convert::{number, to_js};
use crate::error::{LabError, code};
use crate::session::argument::Number;
use crate::session::performance;
use kvraft_sim::nemesis::{Nemesis, Seed};
use kvraft_sim::scenario::Scenario;
use kvraft_sim::shrink::Shrinker as Core;
use serde::Serialize;
use tsify::{Ts, Tsify};
use wasm_bindgen::prelude::*;

/// The progress of shrinking.
#[derive(Debug, Serialize, Tsify)]
pub struct ShrinkView {
    /// The violated property, or another kind of finding.
    pub property: &'static str,
    /// The number of candidates played.
    pub trials: f64,
    /// The number of actions in the smallest failing run.
    pub actions: u32,
    /// The number of servers in it.
    pub servers: u32,
    /// Whether nothing can be made smaller.
    pub done: bool,
    /// The finding of the smallest run, unless that is a violation.
    #[tsify(optional)]
    pub finding: Option<FindingView>,
}

/// Makes a failing run smaller.
#[wasm_bindgen]
#[derive(Debug)]
pub struct Shrinker {
    core: Core,
    seed: Option<Seed>,
}

#[wasm_bindgen]
impl Shrinker {
    /// Starts with a scenario, given as JSON, in which a judge reports a violation. Throws a
    /// `LabError` if none does.
    #[wasm_bindgen(constructor)]
    pub fn new(json: &str) -> Result<Self, JsValue> {
        let scenario = Scenario::from_json(json).map_err(LabError::from)?;
        let core =
            Core::new(&scenario).map_err(|error| LabError::said(code::NO_VIOLATION, &error))?;
        Ok(Self { core, seed: None })
    }

    /// Starts with the finding of a seed, of any kind. Give the `bugs` with which the seed was explored.
    /// Throws a `LabError` if the seed has no finding.
    pub fn of_seed(seed: &str, bugs: Option<BugIds>) -> Result<Self, JsValue> {
        let seed = read_seed(seed)?;
        let core = Core::of_seed(Nemesis::of(seed, read_bugs(bugs)?))
            .map_err(|error| LabError::said(code::NO_VIOLATION, &error))?;
        Ok(Self { core, seed: Some(seed) })
    }

    /// Continues for this many milliseconds of real time. To stop shrinking, do not call it again.
    pub fn advance(&mut self, milliseconds: &Number) -> Result<Ts<ShrinkView>, JsValue> {
        let milliseconds = milliseconds.real("milliseconds")?;
        let clock = performance();
        let end = clock.as_ref().map_or(0.0, web_sys::Performance::now) + milliseconds;
        while self.core.step() {
            if clock.as_ref().is_none_or(|clock| clock.now() >= end) {
                break;
            }
        }
        let best = self.core.best();
        to_js(&ShrinkView {
            property: self.core.kind().id(),
            trials: number(self.core.trials()),
            actions: u32::try_from(self.core.actions()).unwrap_or(u32::MAX),
            servers: best.setup.servers,
            done: self.core.is_done(),
            finding: self
                .seed
                .zip(self.core.finding())
                .map(|(seed, it)| FindingView::new(seed, it.clone())),
        })
    }

    /// The smallest failing run so far, with narration, as a scenario in JSON.
    pub fn story(&self) -> String {
        format!("{:#}", self.core.story().to_json())
    }
}
