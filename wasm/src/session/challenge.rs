//! Challenges, and conditions that lessons check.

use crate::convert::{number, to_js};
use crate::error::{LabError, LabErrorFacts};
use crate::session::Session;
use crate::session::argument::Text;
use crate::session::time::each_by_language;
use kvraft_engine::types::NodeId;
use kvraft_sim::challenge::judge;
use kvraft_sim::console;
use kvraft_sim::scenario::{Challenge as Core, Condition, Scenario, Texts};
use serde::Serialize;
use std::sync::Arc;
use tsify::{Ts, Tsify};
use wasm_bindgen::prelude::*;

/// The description of a challenge. Texts are by language.
#[derive(Debug, Serialize, Tsify)]
pub struct ChallengeView {
    /// The id that links use.
    pub id: String,
    /// The level of difficulty, from 1, easy, to 3.
    pub level: u32,
    /// Hints, from a first idea to nearly the whole solution.
    #[serde(serialize_with = "each_by_language")]
    #[tsify(type = "Map<string, string>[]")]
    pub hints: Vec<Texts>,
    /// The verbs that may be used; if empty, all.
    pub allow: Vec<&'static str>,
    /// The maximum number of actions.
    #[tsify(optional)]
    pub moves: Option<u32>,
    /// The conditions that must come true, one after another.
    #[serde(serialize_with = "each_by_language")]
    #[tsify(type = "Map<string, string>[]")]
    pub goals: Vec<Texts>,
    /// The conditions that must never come true.
    #[serde(serialize_with = "each_by_language")]
    #[tsify(type = "Map<string, string>[]")]
    pub never: Vec<Texts>,
    /// The tick at which the attempt ends.
    pub until: f64,
    /// The scenario that the challenge is played as, in JSON.
    pub scenario: String,
}

/// The progress of an attempt.
#[derive(Debug, Serialize, Tsify)]
pub struct AttemptView {
    /// `solved`, `open`, `spoiled` or `refused`.
    pub verdict: &'static str,
    /// When each goal was reached; -1 for one that was not yet.
    pub goals: Vec<f64>,
    /// The position of the forbidden condition that has come true.
    #[tsify(optional)]
    pub spoiled: Option<u32>,
    /// The number of actions so far.
    pub moves: u32,
    /// Why the attempt is refused.
    #[tsify(optional)]
    pub refusal: Option<LabErrorFacts>,
}

/// A challenge: goals to reach in a given scenario.
#[wasm_bindgen]
#[derive(Debug)]
pub struct Challenge {
    core: Core,
}

#[wasm_bindgen]
impl Challenge {
    /// Parses a challenge file. Throws a `LabError` that names the place in it.
    #[wasm_bindgen(constructor)]
    pub fn new(json: &str) -> Result<Self, JsValue> {
        Ok(Self { core: Core::from_json(json).map_err(LabError::from)? })
    }

    /// The description of the challenge.
    pub fn view(&self) -> Result<Ts<ChallengeView>, JsValue> {
        let challenge = &self.core;
        to_js(&ChallengeView {
            id: challenge.id.clone(),
            level: challenge.level,
            hints: challenge.hints.clone(),
            allow: challenge.allow.clone(),
            moves: challenge.moves,
            goals: challenge.goals.iter().map(|goal| goal.say.clone()).collect(),
            never: challenge.never.iter().map(|goal| goal.say.clone()).collect(),
            until: number(challenge.start.until.unwrap_or_default().0),
            scenario: challenge.scenario().to_json().to_string(),
        })
    }

    /// Whether a line is allowed here. Lines that are not actions are always allowed.
    pub fn allows(&self, line: &str) -> bool {
        console::parse(line, Some(NodeId(1))).map_or(true, |action| self.core.allows(&action))
    }

    /// Judges a recording, given as JSON: the result of [`Session::export`].
    pub fn judge(&self, json: &str) -> Result<Ts<AttemptView>, JsValue> {
        let recording = Scenario::from_json(json).map_err(LabError::from)?;
        let view = match judge(&self.core, &recording) {
            Ok(attempt) => AttemptView {
                verdict: if attempt.is_solution() {
                    "solved"
                } else if attempt.spoiled.is_some() {
                    "spoiled"
                } else {
                    "open"
                },
                goals: attempt
                    .goals
                    .iter()
                    .map(|goal| goal.map_or(-1.0, |tick| number(tick.0)))
                    .collect(),
                spoiled: attempt.spoiled.and_then(|(at, _)| u32::try_from(at).ok()),
                moves: attempt.moves,
                refusal: None,
            },
            Err(refusal) => AttemptView {
                verdict: "refused",
                goals: vec![-1.0; self.core.goals.len()],
                spoiled: None,
                moves: 0,
                refusal: Some(LabErrorFacts::new(refusal.code(), Arc::new(refusal.sentence()))),
            },
        };
        to_js(&view)
    }
}

#[wasm_bindgen]
impl Session {
    /// Stops time as soon as a condition, given as JSON, is true; without a condition, time no
    /// longer stops. Throws a `LabError` if this is not a valid condition for this run.
    pub fn stop_when(&mut self, condition: Option<Text>) -> Result<(), JsValue> {
        let condition = condition.map(|given| given.read("condition")).transpose()?;
        let condition = condition.map(|json| self.condition(&json)).transpose()?;
        self.core.stop_when(condition);
        Ok(())
    }

    /// Whether the condition has stopped time.
    pub fn has_stopped(&self) -> bool {
        self.core.has_stopped()
    }

    /// Whether a condition, given as JSON, is true now.
    pub fn holds(&self, condition: &Text) -> Result<bool, JsValue> {
        let condition = &condition.read("condition")?;
        Ok(self.core.holds(&self.condition(condition)?))
    }
}

impl Session {
    fn condition(&self, json: &str) -> Result<Condition, LabError> {
        let servers = self.core.world().server_count();
        Condition::from_json(json, servers, self.clients()).map_err(LabError::from)
    }
}
