//! Moving in time, branches, and scenarios in and out.

use crate::convert::{list, number, to_js};
use crate::error::{LabError, LabErrorFacts};
use crate::session::Session;
use crate::session::argument::{Number, Text, position_or_zero, saturated};
use crate::session::event::{self, EventView};
use kvraft_engine::types::Tick;
use kvraft_sim::scenario::{Deadline, Scenario, Texts, Verdict};
use kvraft_sim::session::{Branch, BranchId, Mark, MarkKind, Place, Recorded, Session as Core};
use serde::{Serialize, Serializer};
use std::sync::Arc;
use tsify::{Ts, Tsify};
use wasm_bindgen::prelude::*;

/// A branch of a session.
#[derive(Debug, Serialize, Tsify)]
pub struct BranchView {
    /// The number of the branch. 0 is the first.
    pub id: u32,
    /// The name that was given to it.
    #[tsify(optional)]
    pub name: Option<String>,
    /// The branch from which it starts; none for the first.
    #[tsify(optional)]
    pub origin: Option<u32>,
    /// The tick at which it starts.
    pub start: f64,
    /// The tick up to which it has been seen.
    pub end: f64,
    /// The number of events up to there.
    pub events: f64,
    /// The trace hash at its end, 16 hexadecimal digits.
    pub hash: String,
    /// The number of actions in it, including those before it starts.
    pub actions: u32,
}

/// A notable moment of a run.
#[derive(Debug, Serialize, Tsify)]
pub struct MarkView {
    /// The tick of the event.
    pub tick: f64,
    /// The event's position in the run, from 0.
    pub event: f64,
    /// `leader`, `crashed`, `restarted`, `cut`, `healed`, `added`, `removed` or `violation`.
    pub kind: &'static str,
    /// The server that the event is about.
    #[tsify(optional)]
    pub server: Option<u32>,
    /// The term of a new leader.
    #[tsify(optional)]
    pub term: Option<f64>,
    /// The broken property.
    #[tsify(optional)]
    pub property: Option<&'static str>,
}

/// The description of a scenario.
#[derive(Debug, Serialize, Tsify)]
pub struct ScenarioView {
    /// The id that links use; empty for a scenario without a name.
    pub id: String,
    /// One line, by language.
    #[serde(serialize_with = "by_language")]
    #[tsify(type = "Map<string, string>")]
    pub title: Texts,
    /// A few sentences, by language.
    #[serde(serialize_with = "by_language")]
    #[tsify(type = "Map<string, string>")]
    pub caption: Texts,
    /// The source on which the scenario is based.
    pub source: String,
    /// The tick at which it ends.
    #[tsify(optional)]
    pub until: Option<f64>,
    /// The bugs that are switched on.
    pub bugs: Vec<&'static str>,
}

/// A sentence of the narrator.
#[derive(Debug, Serialize, Tsify)]
pub struct ToldView {
    /// The tick at which it was said.
    pub tick: f64,
    /// The position of its step in the scenario, from 0.
    pub step: u32,
    /// The text, by language.
    #[serde(serialize_with = "by_language")]
    #[tsify(type = "Map<string, string>")]
    pub say: Texts,
    /// The field `show` of its step, as JSON.
    #[tsify(optional)]
    pub show: Option<String>,
}

fn by_language<S: Serializer>(texts: &Texts, serializer: S) -> Result<S::Ok, S::Error> {
    serializer.collect_map(texts)
}

/// Converts lists of texts.
pub(crate) fn each_by_language<S: Serializer>(
    list: &[Texts],
    serializer: S,
) -> Result<S::Ok, S::Error> {
    struct ByLanguage<'a>(&'a Texts);
    impl Serialize for ByLanguage<'_> {
        fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
            by_language(self.0, serializer)
        }
    }
    serializer.collect_seq(list.iter().map(ByLanguage))
}

/// The result of an expectation so far.
#[derive(Debug, Serialize, Tsify)]
pub struct ExpectationView {
    /// `at`, `by`, `always`, `never` or `end`.
    pub when: &'static str,
    /// The tick of `at` and `by`.
    #[tsify(optional)]
    pub tick: Option<f64>,
    /// `open`, `met` or `failed`.
    pub verdict: &'static str,
    /// When the result was known.
    #[tsify(optional)]
    pub decided: Option<f64>,
}

/// A line of the scenario that was impossible.
#[derive(Debug, Serialize, Tsify)]
pub struct TroubleView {
    /// When it was attempted.
    pub tick: f64,
    /// The place of the line: `steps[3].do[0]`.
    pub place: String,
    /// The reason.
    pub why: LabErrorFacts,
}

#[wasm_bindgen]
impl Session {
    /// A session that plays a scenario, given as JSON. Throws a `LabError` that names the place in it.
    pub fn play(json: &Text) -> Result<Self, JsValue> {
        let json = &json.read("json")?;
        let scenario = Scenario::from_json(json).map_err(LabError::from)?;
        Ok(Self { core: Core::play(Arc::new(scenario)) })
    }

    /// A session that plays the run in a link.
    pub fn open_link(link: &Text) -> Result<Self, JsValue> {
        let link = &link.read("link")?;
        let scenario = Scenario::from_link(link).map_err(LabError::from)?;
        Ok(Self { core: Core::play(Arc::new(scenario)) })
    }

    /// The current branch as a scenario in JSON, up to the latest tick that has been seen.
    pub fn export(&self) -> String {
        format!("{:#}", self.core.export().to_json())
    }

    /// The same in a short form for links: letters, digits, `-` and `_`.
    pub fn link(&self) -> String {
        self.core.export().to_link()
    }

    /// The scenario that is played, as JSON, without further actions; none if no scenario is
    /// played.
    pub fn script(&self) -> Option<String> {
        self.core.scenario().map(|scenario| scenario.to_json().to_string())
    }

    /// The same in a short form for links.
    pub fn script_link(&self) -> Option<String> {
        self.core.scenario().map(|scenario| scenario.to_link())
    }

    /// The description of the scenario that is played; none if there is none.
    pub fn scenario(&self) -> Result<Option<Ts<ScenarioView>>, JsValue> {
        self.core.scenario().map(|scenario| to_js(&scenario_view(scenario))).transpose()
    }

    /// The sentences of its narrator so far.
    pub fn told(&self) -> Result<Vec<Ts<ToldView>>, JsValue> {
        let steps = self.core.scenario().map_or(&[][..], |scenario| scenario.steps.as_slice());
        list(self.core.told().iter().map(|told| ToldView {
            tick: number(told.tick.0),
            step: u32::try_from(told.step).unwrap_or(u32::MAX),
            say: steps.get(told.step).map_or_else(Texts::new, |step| step.say.clone()),
            show: steps.get(told.step).and_then(|step| step.show.clone()),
        }))
    }

    /// The results of its expectations so far.
    pub fn expectations(&self) -> Result<Vec<Ts<ExpectationView>>, JsValue> {
        let all = self.core.scenario().map_or(&[][..], |scenario| &scenario.expectations);
        let verdicts = self.core.verdicts().iter();
        list(
            all.iter()
                .zip(verdicts)
                .map(|(expectation, verdict)| expectation_view(expectation.deadline, *verdict)),
        )
    }

    /// The lines of the scenario that were impossible, and the planned ones.
    pub fn troubles(&self) -> Result<Vec<Ts<TroubleView>>, JsValue> {
        list(self.core.troubles().iter().chain(self.current().left_out()).map(|trouble| {
            TroubleView {
                tick: number(trouble.tick.0),
                place: trouble.place.clone(),
                why: LabErrorFacts::new(trouble.code, trouble.reason.clone()),
            }
        }))
    }

    /// Moves to the end of a tick, back or forth. Beyond the latest tick that has been seen, the
    /// run continues. Throws `memory-full` if it stops before the tick for lack of memory.
    pub fn seek(&mut self, tick: &Number) -> Result<(), JsValue> {
        let tick = tick.position("tick")?;
        self.core.seek(Tick(tick));
        self.ensure_reached(Tick(tick))
    }

    /// Moves to the moment after this number of events, but not further than the latest one seen.
    pub fn seek_event(&mut self, events: &Number) -> Result<(), JsValue> {
        let events = events.position("events")?;
        self.core.seek_event(events);
        Ok(())
    }

    /// The same as `seek`, but simulates only about `budget_events` events, so that a long jump
    /// need not block a page. False if the session is still before the tick: call it again.
    pub fn seek_within(&mut self, tick: &Number, budget_events: &Number) -> Result<bool, JsValue> {
        let tick = tick.position("tick")?;
        let budget = budget_events.amount("budget_events")?;
        Ok(self.core.seek_within(Tick(tick), budget))
    }

    /// The same for `seek_event`.
    pub fn seek_event_within(
        &mut self,
        events: &Number,
        budget_events: &Number,
    ) -> Result<bool, JsValue> {
        let events = events.position("events")?;
        let budget = budget_events.amount("budget_events")?;
        Ok(self.core.seek_event_within(events, budget))
    }

    /// Moves back before the last step that had an event. False at the start.
    pub fn step_back(&mut self) -> bool {
        self.core.step_back()
    }

    /// Moves to just before the last action of a person. Returns it as a line of the action
    /// language; none if there is no action before this moment.
    pub fn undo(&mut self) -> Option<String> {
        let mut recording = self.core.recording();
        let last = recording.rposition(Recorded::is_own)?;
        let recorded = self.core.recording().nth(last)?.clone();
        self.core.seek(recorded.tick);
        while self.core.recording().len() > last {
            if !self.core.step_back() {
                return None;
            }
        }
        // The latest moment at which the action has not happened yet.
        let before = Tick(recorded.tick.0.saturating_sub(1));
        if self.core.world().now() < before {
            self.core.seek(before);
        }
        Some(recorded.action.to_string())
    }

    /// Whether this branch has been seen beyond the current moment. An action then starts a new
    /// branch.
    pub fn in_past(&self) -> bool {
        self.core.place() < self.current().end()
    }

    /// The tick up to which the branch has been seen.
    pub fn end(&self) -> f64 {
        number(self.current().end().tick.0)
    }

    /// All branches, by id.
    pub fn branches(&self) -> Result<Vec<Ts<BranchView>>, JsValue> {
        list((0..).zip(self.core.branches()).map(|(id, branch)| branch_view(id, branch)))
    }

    /// The id of the current branch.
    pub fn branch(&self) -> u32 {
        self.core.current().0
    }

    /// Switches to another branch. False if there is none with this id.
    pub fn switch_branch(&mut self, id: &Number) -> Result<bool, JsValue> {
        let id = id.whole("id")?;
        Ok(self.core.switch(BranchId(id)))
    }

    /// Sets or removes the name of a branch. False if there is none with this id.
    pub fn name_branch(&mut self, id: &Number, name: Option<Text>) -> Result<bool, JsValue> {
        let id = id.whole("id")?;
        let name = name.map(|given| given.read("name")).transpose()?;
        Ok(self.core.name_branch(BranchId(id), name.filter(|name| !name.is_empty())))
    }

    /// The notable moments of the branch, from position `since` on.
    #[wasm_bindgen(unchecked_return_type = "ExactMark[]")]
    pub fn marks(&self, since: Option<Number>) -> Result<Vec<Ts<MarkView>>, JsValue> {
        let since = saturated(position_or_zero(since, "since")?);
        list(self.current().marks().iter().skip(since).map(mark_view))
    }

    /// The events of the branch from position `from` to `to`, `to` excluded, including those after
    /// the current moment.
    #[wasm_bindgen(unchecked_return_type = "ExactEvent[]")]
    pub fn events_between(
        &self,
        from: &Number,
        to: &Number,
    ) -> Result<Vec<Ts<EventView>>, JsValue> {
        let from = from.position("from")?;
        let to = to.position("to")?;
        let events = self.core.events_between(from, to);
        list((from..).zip(&events).map(|(at, happened)| event::event(at, happened)))
    }
}

impl Session {
    pub(super) fn current(&self) -> &Branch {
        &self.core.branches()[self.core.current().0 as usize]
    }
}

/// The JSON Schema of scenario files.
#[cfg(feature = "manual")]
#[wasm_bindgen]
pub fn scenario_schema() -> String {
    format!("{:#}", kvraft_sim::scenario::schema())
}

fn scenario_view(scenario: &Scenario) -> ScenarioView {
    ScenarioView {
        id: scenario.id.clone(),
        title: scenario.title.clone(),
        caption: scenario.caption.clone(),
        source: scenario.source.clone(),
        until: scenario.until.map(|tick| number(tick.0)),
        bugs: scenario.setup.bugs.ids().collect(),
    }
}

fn expectation_view(deadline: Deadline, verdict: Verdict) -> ExpectationView {
    let (when, tick) = match deadline {
        Deadline::At(tick) => ("at", Some(tick)),
        Deadline::By(tick) => ("by", Some(tick)),
        Deadline::Always => ("always", None),
        Deadline::Never => ("never", None),
        Deadline::End => ("end", None),
    };
    let (verdict, decided) = match verdict {
        Verdict::Open => ("open", None),
        Verdict::Met(tick) => ("met", Some(tick)),
        Verdict::Failed(tick) => ("failed", Some(tick)),
    };
    let ticks = |tick: Option<Tick>| tick.map(|tick| number(tick.0));
    ExpectationView { when, tick: ticks(tick), verdict, decided: ticks(decided) }
}

fn branch_view(id: u32, branch: &Branch) -> BranchView {
    let origin = branch.origin();
    BranchView {
        id,
        name: branch.name().map(str::to_owned),
        origin: origin.map(|(origin, _)| origin.0),
        start: number(origin.map_or(Place::default(), |(_, place)| place).tick.0),
        end: number(branch.end().tick.0),
        events: number(branch.end().events),
        hash: format!("{:016x}", branch.end_hash()),
        actions: u32::try_from(branch.recording().len()).unwrap_or(u32::MAX),
    }
}

fn mark_view(mark: &Mark) -> MarkView {
    let (kind, server, term, property) = match mark.kind {
        MarkKind::Leader(server, term) => ("leader", Some(server), Some(term), None),
        MarkKind::Crashed(server) => ("crashed", Some(server), None, None),
        MarkKind::Restarted(server) => ("restarted", Some(server), None, None),
        MarkKind::Cut => ("cut", None, None, None),
        MarkKind::Healed => ("healed", None, None, None),
        MarkKind::Added(server) => ("added", Some(server), None, None),
        MarkKind::Removed(server) => ("removed", Some(server), None, None),
        MarkKind::Violation(property) => ("violation", None, None, Some(property.id())),
    };
    MarkView {
        tick: number(mark.tick.0),
        event: number(mark.event),
        kind,
        server: server.map(|server| server.0),
        term: term.map(|term| number(term.0)),
        property,
    }
}
