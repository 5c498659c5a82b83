//! "Can these logs arise?"

use super::premises::PremisesView;
use crate::convert::to_js;
use crate::error::by_name;
use kvraft_engine::sentence::Sentence;
use kvraft_sim::logs::{Arising, STEPS};
use kvraft_sim::premises::Premises;
use serde::Serialize;
use tsify::{Ts, Tsify};
use wasm_bindgen::prelude::*;

/// Whether Raft can produce given logs.
#[derive(Debug, Serialize, Tsify)]
pub struct ArisingView {
    #[tsify(type = r#""yes" | "no" | "unknown""#)]
    verdict: &'static str,
    /// The size of the cluster for which that holds.
    servers: usize,
    /// With `yes`: a scenario file that leads from empty logs to these. It is missing if it would be too long.
    #[serde(skip_serializing_if = "Option::is_none")]
    scenario: Option<String>,
    /// Whether a leader of that run appends no entry, so that the scenario switches the no-op off.
    without_no_op: bool,
    /// With `no`: why.
    #[serde(skip_serializing_if = "Option::is_none")]
    reason: Option<ArisingReasonView>,
    /// With `no`, unless the size was stated: the answer for a cluster with further servers.
    #[serde(skip_serializing_if = "Option::is_none")]
    larger: Option<LargerClusterView>,
    premises: PremisesView,
}

/// Whether the logs could be a part of a larger cluster.
#[derive(Debug, Serialize, Tsify)]
pub struct LargerClusterView {
    #[tsify(type = r#""yes" | "no" | "unknown""#)]
    verdict: &'static str,
    /// With `yes`: the size of such a cluster. Its further servers have empty logs.
    #[serde(skip_serializing_if = "Option::is_none")]
    servers: Option<usize>,
}

/// Why logs cannot arise. Later releases may add codes.
#[derive(Debug, Serialize, Tsify)]
pub struct ArisingReasonView {
    code: &'static str,
    /// In English.
    text: String,
    #[serde(serialize_with = "by_name")]
    #[tsify(type = "Record<string, string>")]
    facts: Sentence,
}

/// Whether a run from empty logs can end in these, with their given terms, leaders and commit indexes.
#[wasm_bindgen]
pub fn can_arise(logs: &str) -> Result<Ts<ArisingView>, JsValue> {
    let (logs, premises) = super::read(logs)?;
    let Premises { servers, is_size_stated, .. } = premises;
    let mut view = ArisingView {
        verdict: "unknown",
        servers,
        scenario: None,
        without_no_op: false,
        reason: None,
        larger: None,
        premises: premises.into(),
    };
    match logs.can_arise(STEPS) {
        Arising::Yes(story) => {
            view.verdict = "yes";
            view.scenario = story.to_arise(&logs).map(|file| file.to_string());
            view.without_no_op = story.has_silent_leader();
        }
        Arising::No(reason) => {
            let (code, facts) = reason.sentence(&logs);
            view.verdict = "no";
            let larger = (!is_size_stated).then(|| logs.in_larger_cluster());
            view.larger =
                larger.map(|it| LargerClusterView { verdict: it.word(), servers: it.servers() });
            view.reason = Some(ArisingReasonView { code, text: facts.to_string(), facts });
        }
        Arising::Unknown => {}
    }
    to_js(&view)
}
