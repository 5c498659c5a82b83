//! "Is this history linearizable?", for a history that is typed as bars.

use super::premises::PremisesView;
use crate::convert::to_js;
use crate::error::LabError;
use kvraft_engine::kv::Answer;
use kvraft_sim::check::linearizability::{ANSWERS_MAX, Budget, Judgement, MissingKey, Point};
use kvraft_sim::history::{Decision, Doubt, KeyCount, Limits, LineError, Parsed, Reader, Wrong};
use serde::Serialize;
use tsify::{Ts, Tsify};
use wasm_bindgen::prelude::*;

const LIMITS: Limits = Limits { operations: 10_000, bytes: 1 << 20 };

/// The steps for the verdict and its reasons together.
const STEPS: u64 = 2_000_000;

/// A typed history, and its verdict.
#[derive(Debug, Serialize, Tsify)]
pub struct HistoryAnswerView {
    #[tsify(type = r#""linearizable" | "illegal" | "unknown""#)]
    verdict: &'static str,
    /// The name of each row. It is empty if the row has none.
    clients: Vec<String>,
    bars: Vec<BarView>,
    /// With `linearizable`: a legal order, as positions in `bars`. A call that took no effect is not in it.
    order: Vec<usize>,
    /// With `illegal`: the calls that contradict each other.
    culprits: Vec<BarCulpritView>,
    /// With `illegal`: how many keys fail.
    #[serde(skip_serializing_if = "Option::is_none")]
    keys: Option<KeyCountView>,
    /// With `unknown`: the history is linearizable only if every key begins with this value.
    #[serde(skip_serializing_if = "Option::is_none")]
    needed_first_value: Option<String>,
    /// With `unknown`: a key that is linearizable only if it has a first value.
    #[serde(skip_serializing_if = "Option::is_none")]
    needs_first_value: Option<String>,
    /// A history without any reply is `unknown`.
    has_reply: bool,
    premises: PremisesView,
}

/// The keys of a history that is not linearizable.
#[derive(Debug, Serialize, Tsify)]
pub struct KeyCountView {
    all: usize,
    failing: usize,
    undecided: usize,
}

/// One call. Its times are columns of the text.
#[derive(Debug, Serialize, Tsify)]
pub struct BarView {
    /// A position in `clients`.
    client: usize,
    label: String,
    call: u64,
    /// Missing if it never returned.
    #[serde(skip_serializing_if = "Option::is_none")]
    returned: Option<u64>,
    /// With `linearizable`: when it takes effect.
    #[serde(skip_serializing_if = "Option::is_none")]
    point: Option<u64>,
    /// With `linearizable`: legal replies of a read such as `Rx?`, for the first ten such reads.
    replies: Vec<String>,
    /// Whether such a read may have further replies.
    are_replies_cut: bool,
}

/// A call that is part of a contradiction.
#[derive(Debug, Serialize, Tsify)]
pub struct BarCulpritView {
    /// A position in `bars`.
    bar: usize,
    /// Other results with which the history would be legal up to there.
    could_have_seen: Vec<String>,
    /// Whether that list has reached its limit.
    is_cut: bool,
}

/// Whether a text has bars, and is neither a log nor a history of another format.
#[cfg(not(feature = "session"))]
#[wasm_bindgen]
pub fn is_typed_history(text: &str) -> bool {
    use kvraft_sim::{history, sniff};
    let has_format = |line: &str| history::Format::of(line.trim()).is_some();
    let is_log = if history::has_typed_calls(text) {
        sniff::has_failed_test(text)
    } else {
        sniff::is_log(text)
    };
    sniff::has_bar(text) && !is_log && !text.lines().any(has_format)
}

/// A text without the colour codes of a console.
#[cfg(not(feature = "session"))]
#[wasm_bindgen]
pub fn without_colours(text: &str) -> String {
    kvraft_sim::sniff::without_colours(text).into_owned()
}

/// Judges a history such as `C1: |-Wx1-| |-Rx1-|`. Throws a `LabError` that names the line.
#[wasm_bindgen]
pub fn judge_history(text: &str) -> Result<Ts<HistoryAnswerView>, JsValue> {
    let parsed = read(text).map_err(|error| LabError::from(&error))?;
    let calls = &parsed.history.calls;
    let Decision { judged, doubt, keys } =
        parsed.decide(&mut Budget::new(STEPS), MissingKey::AsShown);
    // The calls after the bars are the values with which keys begin.
    let is_bar = |operation: &usize| *operation < parsed.bars().len();
    let needed = if let Some(Doubt::FirstValue(needed)) = &doubt { Some(needed) } else { None };
    let common = needed.filter(|it| it.fits_all_keys).and_then(|it| it.value.as_deref());
    let (verdict, points, culprits): (_, &[Point], &[_]) = match &judged.judgement {
        Judgement::Linearizable(points) if doubt.is_none() => ("linearizable", points, &[]),
        Judgement::Illegal(found) if doubt.is_none() => ("illegal", &[], &found.culprits),
        Judgement::Linearizable(_) | Judgement::Illegal(_) | Judgement::Unknown { .. } => {
            ("unknown", &[], &[])
        }
    };
    let (mut processes, mut clients, mut bars) = (Vec::new(), Vec::new(), Vec::new());
    let asked = if verdict == "linearizable" { parsed.asked_reads() } else { Vec::new() };
    for (operation, (bar, call)) in parsed.bars().iter().zip(calls).enumerate() {
        let client = processes.iter().position(|it| *it == call.process).unwrap_or(processes.len());
        if client == processes.len() {
            processes.push(call.process);
            clients.push(bar.client.clone());
        }
        let point = points.iter().find(|it| it.operation == operation).map(|it| it.at);
        let replies = asked.iter().find(|(read, _)| *read == operation).map(|(_, it)| it);
        bars.push(BarView {
            replies: replies.iter().flat_map(|it| &it.answers).map(result).collect(),
            are_replies_cut: replies.is_some_and(|it| it.is_cut),
            client,
            label: bar.label.clone(),
            call: call.call,
            returned: call.returned,
            point,
        });
    }
    let culprits = culprits.iter().filter(|it| is_bar(&it.operation)).map(|it| BarCulpritView {
        bar: it.operation,
        could_have_seen: it.could_have_seen.iter().map(result).collect(),
        is_cut: it.could_have_seen.len() == ANSWERS_MAX,
    });
    let order = parsed.in_order(points).into_iter().filter(is_bar).collect();
    to_js(&HistoryAnswerView {
        verdict,
        clients,
        bars,
        order,
        culprits: culprits.collect(),
        keys: keys.map(|KeyCount { all, failing, undecided }| KeyCountView {
            all,
            failing,
            undecided,
        }),
        needed_first_value: common.map(str::to_owned),
        needs_first_value: needed.map(|it| it.key.to_string()),
        has_reply: doubt != Some(Doubt::NoReply),
        premises: parsed.premises().clone().into(),
    })
}

fn read(text: &str) -> Result<Parsed, LineError> {
    let mut reader = Reader::new(LIMITS);
    reader.text(text)?;
    let parsed = reader.parsed()?;
    let no_bars = LineError {
        line: 1,
        kind: Wrong::Syntax("bars such as `|-Wx1-|`, and only a client's name before them".into()),
    };
    if parsed.bars().is_empty() { Err(no_bars) } else { Ok(parsed) }
}

fn result(answer: &Answer) -> String {
    if let Answer::Value(value) = answer {
        value.to_string()
    } else if *answer == Answer::NoKey {
        "nil".to_owned()
    } else {
        answer.to_string()
    }
}
