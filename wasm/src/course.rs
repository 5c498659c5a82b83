//! The lab's tests on our servers: the rows of their table, their results and their runs.

use crate::convert::{self, list, number, to_js};
use crate::error::{LabError, by_name, code};
use crate::violation::{ViolationView, violation};
use kvraft_engine::raft::{BugId, BugSet};
use kvraft_engine::sentence::Sentence;
use kvraft_engine::types::{ClientId, RequestNumber};
use kvraft_sim::check::Breach;
use kvraft_sim::course::{Complaint, Gap, Mismatch, Outcome, Part, Row};
use serde::Serialize;
use std::hint::black_box;
use std::sync::Once;
use tsify::{Ts, Tsify};
use wasm_bindgen::prelude::*;

/// Approximate memory of the longest history. Each Get in it has its own copy of a long value.
const HISTORY_BYTES: usize = 100 << 20;

/// A row of the lab's table.
#[derive(Debug, Serialize, Tsify)]
pub struct LabRow {
    /// The name of its test. The second and third row of a test add `.2` and `.3`.
    id: String,
    /// The name of its test in Go since 2025, without `Test`.
    test: &'static str,
    /// The words that the lab prints for it.
    title: &'static str,
    #[tsify(type = r#""kv" | "snapshots" | "raft""#)]
    part: &'static str,
    servers: u32,
}

/// The result of a row.
#[derive(Debug, Serialize, Tsify)]
pub struct LabResult {
    /// The id of the row.
    id: String,
    /// `violated` means that the test has passed, although a property was violated.
    #[tsify(type = r#""passed" | "violated" | "failed""#)]
    verdict: &'static str,
    /// The number of calls in this row; none if the test has failed before it.
    #[tsify(optional)]
    calls: Option<u64>,
    /// The tick at which the row begins.
    start: u64,
    /// The tick at which the test ends, and its events and its hash up to there.
    end: u64,
    events: u64,
    hash: String,
    #[tsify(optional)]
    complaint: Option<LabComplaint>,
    /// The first violation, also in a test that has failed.
    #[tsify(optional)]
    violation: Option<ViolationView>,
    /// The call that this violation is about, if any.
    #[tsify(optional)]
    violated_call: Option<LabCall>,
}

/// What the tester says about a failed test.
#[derive(Debug, Serialize, Tsify)]
pub struct LabComplaint {
    /// The stable code of the sentence: `wrong-value`, `no-reply`, …
    code: &'static str,
    /// One English sentence.
    text: String,
    #[serde(serialize_with = "by_name")]
    #[tsify(type = "Record<string, string>")]
    facts: Sentence,
    /// When `call` returned, or else began. Without a call: the end of the test.
    tick: f64,
    #[tsify(optional)]
    call: Option<LabCall>,
    #[tsify(optional)]
    mismatch: Option<LabMismatch>,
}

/// A call of a client.
#[derive(Debug, Serialize, Tsify)]
pub struct LabCall {
    client: u32,
    number: u64,
}

/// A client has read `before + found + after` in place of `before + expected + after`. Long parts are cut.
#[derive(Debug, Serialize, Tsify)]
pub struct LabMismatch {
    before: String,
    found: String,
    expected: String,
    after: String,
}

/// A run of one test.
#[derive(Debug, Serialize, Tsify)]
pub struct LabRun {
    /// The result of each of its rows.
    results: Vec<LabResult>,
    /// The run for `Session.play`, if it was asked for.
    #[tsify(optional)]
    scenario: Option<String>,
}

/// The rows of the lab's table, in its order.
#[wasm_bindgen]
pub fn lab_rows() -> Result<Vec<Ts<LabRow>>, JsValue> {
    list(Row::ALL.iter().map(|row| LabRow {
        id: row.id(),
        test: row.test.name,
        title: row.title,
        part: row.part().id(),
        servers: row.test.servers,
    }))
}

/// Runs the test of the row `id` on servers with these `bugs` of the museum. `seed` is a decimal string.
#[wasm_bindgen]
pub fn run_lab_test(
    #[wasm_bindgen(unchecked_param_type = "string")] id: &JsValue,
    #[wasm_bindgen(unchecked_param_type = "string")] seed: &JsValue,
    #[wasm_bindgen(unchecked_optional_param_type = "readonly string[]")] bugs: &JsValue,
    #[wasm_bindgen(unchecked_optional_param_type = "boolean")] with_scenario: &JsValue,
) -> Result<Ts<LabRun>, JsValue> {
    let row = named("test of the lab", id, |id| Row::ALL.iter().find(|row| row.id() == id))?;
    let seed = convert::seed(&named("seed as a string", seed, |text| Some(text.to_owned()))?)?;
    let mut set = BugSet::NONE;
    if !bugs.is_undefined() {
        let list: &js_sys::Array = bugs.dyn_ref().ok_or_else(|| unknown("list of bugs", bugs))?;
        for bug in list.iter() {
            set = set.plus(named("bug of the museum", &bug, BugId::named)?);
        }
    }
    if row.test.stress().is_some() {
        // The allocator would grow the memory in steps of 64 kB, and each step makes the browser work.
        static GROWN: Once = Once::new();
        GROWN.call_once(|| drop(black_box(Vec::<u8>::with_capacity(HISTORY_BYTES))));
    }
    let outcome = row.run(seed, set);
    let rows = Row::ALL.iter().filter(|other| other.test.name == row.test.name);
    to_js(&LabRun {
        results: rows.map(|row| result(row, &outcome)).collect(),
        scenario: (with_scenario.as_bool() == Some(true))
            .then(|| outcome.scenario().to_json().to_string()),
    })
}

/// What a part of the lab lacks to show a bug, such as `pre-vote`; `undefined` if a seed may show it.
#[wasm_bindgen]
pub fn lab_gap(
    #[wasm_bindgen(unchecked_param_type = "string")] bug: &JsValue,
    #[wasm_bindgen(unchecked_param_type = r#"LabRow["part"]"#)] part: &JsValue,
) -> Result<Option<String>, JsValue> {
    let bug = named("bug of the museum", bug, BugId::named)?;
    let part = named("part of the lab", part, |id| Part::ALL.into_iter().find(|it| it.id() == id))?;
    Ok(Gap::of(bug, part).map(|gap| gap.words().0.to_owned()))
}

fn named<T>(what: &str, name: &JsValue, find: impl Fn(&str) -> Option<T>) -> Result<T, LabError> {
    name.as_string().and_then(|name| find(&name)).ok_or_else(|| unknown(what, name))
}

fn unknown(what: &str, found: &JsValue) -> LabError {
    let name = found.as_string().map_or("This value".to_owned(), |name| format!("`{name:.60}`"));
    LabError::said(code::BAD_OPTIONS, &format_args!("{name} is no {what}."))
}

#[expect(clippy::wildcard_enum_match_arm, reason = "the other violations are about no call")]
fn result(row: &Row, outcome: &Outcome) -> LabResult {
    let result = row.result(outcome);
    LabResult {
        id: row.id(),
        verdict: result.verdict().id(),
        calls: result.cost.map(|cost| cost.ops),
        start: result.start.0,
        end: outcome.end.0,
        events: outcome.events,
        hash: format!("{:016x}", outcome.hash),
        complaint: result.complaint.map(complaint),
        violation: result.violation.map(violation),
        violated_call: result.violation.and_then(|it| match it.breach {
            Breach::ExecutedAgain { client, number, .. }
            | Breach::AnsweredUnexecuted { client, number }
            | Breach::Unanswered { client, number, .. } => Some(call((client, number))),
            _ => None,
        }),
    }
}

fn complaint(Complaint { failure, call: about, tick, .. }: &Complaint) -> LabComplaint {
    LabComplaint {
        code: failure.code,
        text: failure.to_string(),
        facts: failure.sentence.clone(),
        tick: number(tick.0),
        call: about.map(call),
        mismatch: failure.call.as_ref().and_then(|call| call.mismatch.clone()).map(|parts| {
            let Mismatch { before, found, expected, after } = parts;
            LabMismatch { before, found, expected, after }
        }),
    }
}

fn call((client, number): (ClientId, RequestNumber)) -> LabCall {
    LabCall { client: client.0, number: number.call().0 }
}
