//! What may become of each entry.

use super::premises::PremisesView;
use crate::convert::to_js;
use kvraft_sim::logs::{Entries, Fate, Moment, STEPS, Story};
use kvraft_sim::premises::Premises;
use serde::Serialize;
use tsify::{Ts, Tsify};
use wasm_bindgen::prelude::*;

/// The future of a set of logs.
#[derive(Debug, Serialize, Tsify)]
pub struct FatesView {
    /// The entries before this index are committed, and on every server.
    first_index: u64,
    /// The other entries, sorted by index and term.
    entries: Vec<EntriesFateView>,
    /// The servers whose logs can win an election now, if all servers that are up vote.
    electable: Vec<u32>,
    /// Each server that is up.
    candidates: Vec<CandidateVotesView>,
    /// What the question calls each server, from server 1 on.
    names: Vec<String>,
    premises: PremisesView,
}

/// The votes that a server can get by its log.
#[derive(Debug, Serialize, Tsify)]
pub struct CandidateVotesView {
    server: u32,
    /// Itself among them.
    voters: Vec<u32>,
}

/// Entries of one term in a row, which the same servers have and which share their fate.
#[derive(Debug, Serialize, Tsify)]
pub struct EntriesFateView {
    first: u64,
    last: u64,
    term: u64,
    servers: Vec<u32>,
    /// Every future leader has a `safe` entry, and none has a `lost` one.
    #[tsify(type = r#""safe" | "open" | "lost" | "unknown""#)]
    fate: &'static str,
    /// With `open`: a scenario file in which the entries are committed.
    #[serde(skip_serializing_if = "Option::is_none")]
    kept: Option<String>,
    /// With `open`: a scenario file in which they are removed.
    #[serde(skip_serializing_if = "Option::is_none")]
    removed: Option<String>,
}

/// The fate of each entry, while the members stay the same. Undefined if the logs violate Log Matching.
#[wasm_bindgen]
pub fn fates(logs: &str) -> Result<Option<Ts<FatesView>>, JsValue> {
    let (logs, premises) = super::read(logs)?;
    answer(&Moment::of_logs(&logs), premises)
}

/// The same for what `Session.moment` of the page's own module has returned.
#[cfg(not(feature = "session"))]
#[wasm_bindgen]
pub fn fates_of_moment(moment: &[f64]) -> Result<Option<Ts<FatesView>>, JsValue> {
    let numbers: Vec<u64> = moment.iter().copied().map(crate::convert::from_number).collect();
    Moment::from_numbers(&numbers).map_or(Ok(None), |moment| fates_at(&moment))
}

pub(crate) fn fates_at(moment: &Moment) -> Result<Option<Ts<FatesView>>, JsValue> {
    let (servers, down) = (moment.logs.servers.len(), moment.logs.down());
    answer(moment, Premises { servers, is_size_stated: true, down, ..Premises::default() })
}

fn answer(moment: &Moment, premises: Premises) -> Result<Option<Ts<FatesView>>, JsValue> {
    let Some(all) = moment.fates(STEPS) else { return Ok(None) };
    let names = (1..).zip(&moment.logs.servers).map(|(id, _)| moment.logs.name(id)).collect();
    let entries = all.iter().map(|entries| view(moment, entries)).collect();
    let candidates = moment.logs.candidates().into_iter();
    to_js(&FatesView {
        first_index: moment.logs.base + 1,
        entries,
        names,
        electable: moment.logs.electable(),
        candidates: candidates
            .map(|it| CandidateVotesView { server: it.server, voters: it.voters })
            .collect(),
        premises: premises.into(),
    })
    .map(Some)
}

fn view(moment: &Moment, entries: &Entries) -> EntriesFateView {
    let file = |story: &Story| story.to_decide(moment, entries).map(|file| file.to_string());
    let (kept, removed) = match &entries.fate {
        Fate::Open { kept, removed } => (file(kept), file(removed)),
        Fate::Safe | Fate::Lost | Fate::Unknown => (None, None),
    };
    let Entries { first, last, term, .. } = *entries;
    EntriesFateView {
        first,
        last,
        term,
        servers: entries.servers.clone(),
        fate: entries.fate.word(),
        kept,
        removed,
    }
}
