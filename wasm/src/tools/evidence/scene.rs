//! What goes on in a growing run, in real time.

use super::diagram::{count, reply_kind, request_kind};
use super::{milliseconds, signed};
use crate::convert::number;
use kvraft_debugger::evidence::picture::Flight;
use kvraft_debugger::evidence::{GrowingRun, Happening, SeenCall, Store, TestRun};
use kvraft_engine::types::NodeId;
use serde::Serialize;
use tsify::Tsify;

/// The maximum number of keys of a store that are shown.
const KEYS_SHOWN: usize = 50;

/// What a `MomentView` leaves out.
#[derive(Debug, Serialize, Tsify)]
pub struct SceneView {
    paused: Vec<u32>,
    /// Undefined unless the trace tells the configuration.
    voters: Option<Vec<u32>>,
    learners: Vec<u32>,
    messages: Vec<TravelView>,
    /// In the order of the servers.
    stores: Vec<DerivedStoreView>,
    /// Those that wait and the last 20 that have ended, the oldest first.
    calls: Vec<SeenCallView>,
}

/// A request or a response under way.
#[derive(Debug, Serialize, Tsify)]
pub struct TravelView {
    /// The number of the request in the trace.
    m: f64,
    is_response: bool,
    /// As in `Session.frame`, plus 100 for a response that grants.
    kind: u16,
    /// Undefined for a client.
    from: Option<u32>,
    to: Option<u32>,
    client: Option<f64>,
    term: Option<f64>,
    /// Of the request: its number of entries, the index before them, and its first command.
    count: Option<u32>,
    prev: Option<f64>,
    text: Option<String>,
    /// The record in which it has left, and its time.
    sent: usize,
    sent_at: f64,
    /// When it is due, or else when it has arrived; undefined if the trace tells neither yet.
    due_at: Option<f64>,
    held_at: Option<f64>,
    /// Whether it is known not to arrive: the trace has its loss already, or its link is cut.
    is_lost: bool,
}

/// The keys and values that follow from the commands which a server has applied.
#[derive(Debug, Serialize, Tsify)]
pub struct DerivedStoreView {
    /// Whether no key is left out.
    is_whole: bool,
    /// The latest written first.
    values: Vec<(String, String)>,
}

/// A call of a client.
#[derive(Debug, Serialize, Tsify)]
pub struct SeenCallView {
    client: f64,
    op: String,
    key: String,
    value: Option<String>,
    begun_at: f64,
    ended_at: Option<f64>,
    /// The value that it has read, or a word such as `ok`.
    answer: Option<String>,
    /// Whether `answer` is a value.
    #[tsify(optional)]
    is_value: bool,
}

impl SceneView {
    pub(super) fn new(core: &mut GrowingRun, record: usize) -> Self {
        let stage = core.seek(record.saturating_add(1)).1.clone();
        let (core, numbers) = (&*core, |ids: &[NodeId]| ids.iter().map(|id| id.0).collect());
        let store = |id| {
            let Store { mut values, is_whole, .. } = core.store(id);
            let is_whole = is_whole && values.len() <= KEYS_SHOWN;
            values.truncate(KEYS_SHOWN);
            DerivedStoreView { is_whole, values }
        };
        let call = |call: &SeenCall| SeenCallView {
            client: number(call.client),
            op: call.op.clone(),
            key: call.key.clone(),
            value: call.value.clone(),
            begun_at: milliseconds(call.begun),
            ended_at: call.ended.map(milliseconds),
            answer: call.answer.clone(),
            is_value: call.is_value,
        };
        Self {
            paused: core.run().ids().filter(|id| stage.is_paused(*id)).map(|id| id.0).collect(),
            voters: stage.members().map(|members| numbers(&members.voters)),
            learners: stage.members().map_or_else(Vec::new, |members| numbers(&members.learners)),
            messages: stage.flights().filter_map(|flight| travel(core, flight)).collect(),
            stores: core.run().ids().map(store).collect(),
            calls: stage.calls().iter().map(call).collect(),
        }
    }
}

fn travel(core: &GrowingRun, flight: &Flight) -> Option<TravelView> {
    let (run, exchange) = (core.run(), core.replay().exchanges().of(flight.request)?);
    let (request, reply) = (exchange.request(run)?, exchange.reply(run));
    let (kind, term, arrived) = if flight.is_response {
        (reply_kind(request, reply), reply.and_then(|reply| reply.term), exchange.returned)
    } else {
        (request_kind(request), request.term, exchange.arrived())
    };
    let link = exchange.from.zip(exchange.to);
    let is_cut = link.is_some_and(|link| core.replay().picture().cuts.contains(&link));
    let first = request.entries.iter().flatten().next();
    Some(TravelView {
        m: number(flight.message),
        is_response: flight.is_response,
        kind,
        from: flight.from.map(|id| id.0),
        to: flight.to.map(|id| id.0),
        client: flight.client.map(number),
        term: term.map(signed),
        count: count(request),
        prev: request.index.map(signed),
        text: first.map(|entry| core.file().entries.get(*entry).text.to_string()),
        sent: flight.sent,
        sent_at: milliseconds(run.records[flight.sent].time),
        due_at: flight.due.or(arrived.map(|at| run.records[at].time)).map(milliseconds),
        held_at: flight.held.map(milliseconds),
        is_lost: arrived.is_none() && (is_cut || exchange.lost.is_some()),
    })
}

/// Something notable in a run.
#[derive(Debug, Serialize, Tsify)]
pub struct HappeningView {
    record: usize,
    time: f64,
    /// A command is `applied` only by the first server, and a call has `returned`.
    #[tsify(
        type = "'election' | 'elected' | 'stepped-down' | 'crashed' | 'restarted' | 'paused' | 'resumed' | 'cut' | 'mended' | 'proposed' | 'applied' | 'snapshot' | 'installed' | 'returned' | 'stalled' | 'found'"
    )]
    kind: &'static str,
    server: Option<u32>,
    /// The other end of a link.
    peer: Option<u32>,
    term: Option<f64>,
    index: Option<f64>,
    /// A command, the answer to a call, or the sentence of a stall or a finding.
    text: Option<String>,
}

impl HappeningView {
    pub(super) fn new(run: &TestRun, one: Happening) -> Self {
        Self {
            record: one.record,
            time: milliseconds(run.records[one.record].time),
            kind: one.kind,
            server: one.server.map(|id| id.0),
            peer: one.peer.map(|id| id.0),
            term: one.term.map(signed),
            index: one.index.map(signed),
            text: one.text,
        }
    }
}
