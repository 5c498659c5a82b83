//! Runs random clusters with random faults in the browser, for Web Workers.
//!
//! Each worker calls [`explore`] repeatedly with its own share of the seeds (for example, worker k
//! of n those from k · 10⁹ on), posts the results, and continues with `next`. It stops when it no
//! longer calls. To open a seed with a problem, pass [`link_of_seed`] to `Session.open_link`. A
//! panic ends the worker: it is the finding of the last known seed `next`, or of one of the `count`
//! seeds after it.
//!
//! A seed such as `v5:42` belongs to version 5 of the search, and a plain number to version 1.

use crate::convert::{self, number, to_js};
use crate::error::{LabError, by_name};
use crate::session::argument::Number;
use crate::session::performance;
use kvraft_engine::raft::BugSet;
use kvraft_engine::sentence::Sentence;
use kvraft_sim::nemesis::{Finding, Nemesis, Seed, Version};
use kvraft_sim::scenario::Scenario;
use serde::Serialize;
use tsify::{Ts, Tsify};
use wasm_bindgen::prelude::*;

/// The results of one call of `explore`.
#[derive(Debug, Serialize, Tsify)]
pub struct ExplorationView {
    /// The seed to continue with, of the same version as the first.
    pub next: String,
    /// The number of seeds that were run.
    pub seeds: u32,
    /// The virtual time of their runs, in ms.
    pub ticks: f64,
    /// The number of events in these runs.
    pub events: f64,
    /// The problems found.
    pub findings: Vec<FindingView>,
}

/// A seed with a problem.
#[derive(Debug, Serialize, Tsify)]
pub struct FindingView {
    /// The seed, such as `v5:42`.
    pub seed: String,
    /// The judge that reported a violation, or another kind of problem: `no-leader`, `diverged`, …
    pub kind: &'static str,
    /// When it was noticed, in ticks.
    pub at: f64,
    /// The details, in one English sentence.
    pub sentence: String,
    /// The stable code of the sentence, such as `two-leaders`, for translations.
    pub code: &'static str,
    /// The facts in the sentence, by name, as in a `ViolationView`.
    #[serde(serialize_with = "by_name")]
    #[tsify(type = "Record<string, string | string[]>")]
    pub facts: Sentence,
}

impl FindingView {
    pub(super) fn new(seed: Seed, finding: Finding) -> Self {
        Self {
            seed: seed.to_string(),
            kind: finding.kind.id(),
            at: number(finding.at.0),
            sentence: finding.sentence.to_string(),
            code: finding.code,
            facts: finding.sentence,
        }
    }
}

pub(super) fn read_seed(text: &str) -> Result<Seed, LabError> {
    let (version, number) = Version::split(text);
    // Stored results have the seeds of the first version as plain numbers.
    Ok(Seed::new(version.unwrap_or(Version::V1), convert::seed(number)?))
}

#[wasm_bindgen]
extern "C" {
    /// An argument that is declared as a list of the ids of bugs, and may be any value.
    #[wasm_bindgen(typescript_type = "readonly string[]")]
    pub type BugIds;
}

/// Reads the list as the field `bugs` of a scenario file, so that both have the same errors.
pub(super) fn read_bugs(ids: Option<BugIds>) -> Result<BugSet, LabError> {
    let Some(ids) = ids else { return Ok(BugSet::NONE) };
    let list = js_sys::JSON::stringify(&ids).ok().and_then(|json| json.as_string());
    let file = format!(r#"{{"format":1,"bugs":{}}}"#, list.as_deref().unwrap_or("false"));
    Ok(Scenario::from_json(&file)?.setup.bugs)
}

/// Runs at most `count` seeds from `first` on, but at least one, and starts none after
/// `milliseconds` have passed. A seed takes some ms. Throws a `LabError` if `first` is not a seed.
/// Give one such as `v5:0`: a plain number belongs to the first version of the search.
///
/// Every cluster has the `bugs`, such as `['vote-twice']`, as with `kvraft-lab explore --bug`.
#[wasm_bindgen]
pub fn explore(
    first: &str,
    count: &Number,
    milliseconds: &Number,
    bugs: Option<BugIds>,
) -> Result<Ts<ExplorationView>, JsValue> {
    let count = count.limit("count")?;
    let milliseconds = milliseconds.real("milliseconds")?;
    let Seed { version, number: first, .. } = read_seed(first)?;
    let bugs = read_bugs(bugs)?;
    let clock = performance();
    let now = || clock.as_ref().map_or(0.0, web_sys::Performance::now);
    let end = now() + milliseconds;
    let (mut seeds, mut ticks, mut events, mut findings) = (0, 0, 0, Vec::new());
    while seeds < count && (seeds == 0 || now() < end) {
        let Some(seed) = first.checked_add(seeds.into()) else { break };
        let seed = Seed::new(version, seed);
        let outcome = Nemesis::of(seed, bugs).run();
        seeds += 1;
        ticks += outcome.ticks;
        events += outcome.events;
        findings.extend(outcome.finding.map(|finding| FindingView::new(seed, finding)));
    }
    let next = Seed::new(version, first.saturating_add(seeds.into())).to_string();
    to_js(&ExplorationView { next, seeds, ticks: number(ticks), events: number(events), findings })
}

/// The trace hash of a seed's run: 16 hexadecimal digits, equal on every platform.
#[wasm_bindgen]
pub fn trace_hash_of_seed(seed: &str) -> Result<String, JsValue> {
    Ok(format!("{:016x}", read_seed(seed)?.explore().hash))
}

/// The digest of `count` seeds from `first` on, as `kvraft-lab digest` prints it.
#[wasm_bindgen]
pub fn digest_of_seeds(first: &str, count: &Number) -> Result<String, JsValue> {
    let count = count.whole("count")?;
    let Seed { version, number: first, .. } = read_seed(first)?;
    Ok(format!("{:016x}", version.digest(first..first.saturating_add(count.into()))))
}

/// A link that repeats all actions of a seed's run, for `Session.open_link`. Give the `bugs` with
/// which the seed was explored. A finding that no judge reports is a caption at its moment.
#[wasm_bindgen]
pub fn link_of_seed(seed: &str, bugs: Option<BugIds>) -> Result<String, JsValue> {
    let mut nemesis = Nemesis::of(read_seed(seed)?, read_bugs(bugs)?);
    nemesis.run();
    Ok(nemesis.export().to_link())
}
