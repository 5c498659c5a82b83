//! What typed logs say, and nothing else.

use super::premises::PremisesView;
use crate::convert::to_js;
use serde::Serialize;
use tsify::{Ts, Tsify};
use wasm_bindgen::prelude::*;

/// Logs as they were understood.
#[derive(Debug, Serialize, Tsify)]
pub struct GivenLogsView {
    first_index: u64,
    /// S1 is the first.
    servers: Vec<GivenLogView>,
    premises: PremisesView,
}

/// What is given about one server. A term or a commit index that is not given is missing.
#[derive(Debug, Serialize, Tsify)]
pub struct GivenLogView {
    /// What the question calls it, such as `S0` or `(a)`. Missing if that is its name in the simulator.
    #[serde(skip_serializing_if = "Option::is_none")]
    name: Option<String>,
    entries: Vec<GivenEntryView>,
    #[serde(skip_serializing_if = "Option::is_none")]
    term: Option<u64>,
    #[serde(skip_serializing_if = "Option::is_none")]
    commit: Option<u64>,
    is_leader: bool,
}

/// An entry, with its command if that is given.
#[derive(Debug, Serialize, Tsify)]
pub struct GivenEntryView {
    term: u64,
    #[serde(skip_serializing_if = "Option::is_none")]
    command: Option<String>,
}

/// Reads typed logs, or the logs of a scenario file. It adds no default.
#[wasm_bindgen]
pub fn read_logs(logs: &str) -> Result<Ts<GivenLogsView>, JsValue> {
    let (logs, premises) = super::read(logs)?;
    let servers = logs.servers.into_iter().map(|log| {
        let entries = log
            .terms
            .into_iter()
            .zip(log.commands)
            .map(|(term, command)| GivenEntryView { term, command });
        GivenLogView {
            name: log.name,
            entries: entries.collect(),
            term: log.term,
            commit: log.commit,
            is_leader: log.is_leader,
        }
    });
    to_js(&GivenLogsView {
        first_index: logs.base + 1,
        servers: servers.collect(),
        premises: premises.into(),
    })
}

/// A scenario file that the page's own module can play.
#[cfg(not(feature = "session"))]
#[wasm_bindgen]
pub fn with_complete_logs(file: &str) -> Result<String, JsValue> {
    Ok(kvraft_sim::scenario::with_complete_logs(file).map_err(crate::error::LabError::from)?)
}
