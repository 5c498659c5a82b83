//! A recorded run in the columns of the space-time diagram.

use super::signed;
use crate::convert::number;
use kvraft_debugger::evidence::picture::{Exchange, Phase, PhaseChange, Replay};
use kvraft_debugger::evidence::{Content, Role, Rpc, TestRun, What};
use kvraft_engine::types::NodeId;
use std::collections::BTreeSet;

// The kinds of events, as in `Chronicle.read`.
const OTHER: u8 = 0;
const SENT: u8 = 1;
const DELIVERED: u8 = 2;
const DROPPED: u8 = 3;
const ELECTION_STARTED: u8 = 7;
const BECAME_LEADER: u8 = 8;
const STEPPED_DOWN: u8 = 9;
const VOTE_GRANTED: u8 = 10;
const APPENDED: u8 = 13;
const COMMITTED: u8 = 16;
const APPLIED: u8 = 17;
const CRASHED: u8 = 19;
const RESTARTED: u8 = 20;
const CUT: u8 = 23;
const MENDED: u8 = 24;
const SNAPSHOT_INSTALLED: u8 = 35;

/// The kind of a message that has no sign of its own.
const PLAIN_MESSAGE: u16 = 13;
const GRANTED: u16 = 100;
const GUESS: u16 = 1000;

#[derive(Clone, Copy, Default)]
struct Event {
    kind: u8,
    lane: Option<NodeId>,
    peer: Option<NodeId>,
    message: usize,
    term: Option<i64>,
    index: i64,
    more: u16,
}

/// The kind of a request as in `Session.frame`.
pub(super) fn request_kind(request: &Content) -> u16 {
    match request.rpc {
        Some(Rpc::Vote) => 0,
        Some(Rpc::Append) => 2,
        Some(Rpc::Snapshot) => 7,
        Some(Rpc::PreVote) => 11,
        Some(Rpc::Other) | None => PLAIN_MESSAGE,
    }
}

/// The kind of a response, plus 100 if it grants. An unknown result must not look like a refusal.
pub(super) fn reply_kind(request: &Content, reply: Option<&Content>) -> u16 {
    match (request_kind(request), reply.and_then(|reply| reply.is_granted)) {
        (PLAIN_MESSAGE, _) | (_, None) => PLAIN_MESSAGE,
        (kind, Some(is_granted)) => kind + 1 + GRANTED * u16::from(is_granted),
    }
}

/// The number of entries in a request.
pub(super) fn count(request: &Content) -> Option<u32> {
    request.count.or_else(|| request.entries.as_ref()?.len().try_into().ok())
}

fn lane(run: &TestRun, id: Option<NodeId>) -> f64 {
    id.and_then(|id| run.server(id.0.into())).map_or(0, |id| id.0 - run.first + 1).into()
}

/// The events after the replay's current picture.
pub(super) fn events(run: &TestRun, replay: &Replay) -> Vec<f64> {
    let mut out = Vec::new();
    let (first, mut cuts) = (replay.picture().records, replay.picture().cuts.clone());
    // The kind of the latest event; none while the tester sets the cluster up.
    let mut latest = (first > 0).then_some(OTHER);
    for (at, record) in run.records.iter().enumerate().skip(first) {
        let mut push = |event: Event| {
            let is_wall = matches!(event.kind, CUT | MENDED);
            let is_setup = is_wall || matches!(event.kind, CRASHED | RESTARTED | OTHER);
            // A partition is many cuts, but one wall.
            if (is_setup && latest.is_none()) || (is_wall && latest == Some(event.kind)) {
                return;
            }
            latest = Some(event.kind);
            out.extend([
                number(at as u64),
                event.kind.into(),
                lane(run, event.lane),
                lane(run, event.peer),
                number(event.message as u64),
                signed(event.term.unwrap_or(0)),
                signed(event.index),
                (event.more % GUESS + GUESS * u16::from(record.is_guess || event.more >= GUESS))
                    .into(),
            ]);
        };
        if let What::Linked { from, to, is_up } = record.what {
            let is_new = if is_up { cuts.remove(&(from, to)) } else { cuts.insert((from, to)) };
            if is_new && from != to {
                push(Event { kind: if is_up { MENDED } else { CUT }, ..Event::default() });
            }
            continue;
        }
        let own = of_record(&record.what).filter(|_| !record.is_after_death);
        if let Some(event) = own.or_else(|| replay.change_at(at).map(of_change)) {
            push(event);
        }
        if let Some(exchange) = replay.exchanges().of(at) {
            of_exchange(run, exchange, (first, at), &cuts, push);
        }
    }
    out
}

fn of_record(what: &What) -> Option<Event> {
    #[expect(clippy::wildcard_enum_match_arm, reason = "the others are changes or messages")]
    let (kind, server) = match *what {
        What::Voted { server, .. } => (VOTE_GRANTED, server),
        What::Proposed { server, .. } => (APPENDED, server),
        What::Applied { server, .. } => (APPLIED, server),
        What::Restored { server, .. } => (SNAPSHOT_INSTALLED, server),
        _ => return None,
    };
    Some(Event { kind, lane: Some(server), ..Event::default() })
}

fn of_change(change: &PhaseChange) -> Event {
    let PhaseChange { server, before, after, .. } = *change;
    let index = after.commit.unwrap_or(0);
    let kind = if before.is_down != after.is_down {
        if after.is_down { CRASHED } else { RESTARTED }
    } else if change.becomes(Role::Leader) {
        BECAME_LEADER
    } else if change.becomes(Role::Candidate) {
        ELECTION_STARTED
    } else if before.role == Some(Role::Leader) && after.role == Some(Role::Follower) {
        STEPPED_DOWN
    } else if before.commit.unwrap_or(0) < index {
        COMMITTED
    } else {
        OTHER
    };
    Event { kind, lane: Some(server), term: after.term, index, ..Event::default() }
}

/// The steps of an exchange at a record. A message that is lost ends at once, because the sender
/// learns of it only seconds later; one that left before `first` ends at its loss. The number of a message is the record of its sending, plus 1.
fn of_exchange(
    run: &TestRun,
    exchange: &Exchange,
    (first, at): (usize, usize),
    cuts: &BTreeSet<(NodeId, NodeId)>,
    mut push: impl FnMut(Event),
) {
    let (Some(from), Some(to), Some(request)) = (exchange.from, exchange.to, exchange.request(run))
    else {
        return;
    };
    let is_cut = cuts.contains(&(from, to));
    let is_lost = is_cut || exchange.lost.is_some();
    let mut step = |way: Event, sent: usize, arrived: Option<usize>| {
        let way = Event { message: sent + 1, ..way };
        if at == sent {
            let is_guess = arrived.is_some_and(|arrived| run.records[arrived].is_guess);
            push(Event { kind: SENT, more: way.more + GUESS * u16::from(is_guess), ..way });
            if arrived.is_none() && is_lost {
                push(Event { kind: DROPPED, more: is_cut.into(), ..way });
            }
        }
        if sent < first && arrived.is_none() && exchange.lost == Some(at) && !is_cut {
            push(Event { kind: DROPPED, more: 0, ..way });
        }
        if arrived == Some(at) {
            push(Event { kind: DELIVERED, lane: way.peer, peer: way.lane, more: 0, ..way });
        }
    };
    let there = Event {
        lane: Some(from),
        peer: Some(to),
        term: request.term,
        index: count(request).filter(|_| request.rpc == Some(Rpc::Append)).map_or(-1, i64::from),
        more: request_kind(request),
        ..Event::default()
    };
    step(there, exchange.sent, exchange.arrived());
    if let Some(handled) = exchange.handled() {
        let reply = exchange.reply(run);
        let back = Event {
            lane: Some(to),
            peer: Some(from),
            term: reply.and_then(|reply| reply.term),
            index: if there.index == 0 { -2 } else { -1 },
            more: reply_kind(request, reply),
            ..there
        };
        step(back, handled, exchange.returned);
    }
}

pub(super) fn phases(run: &TestRun, replay: &Replay, from: usize) -> Vec<f64> {
    let drawn = |phase| Phase { commit: None, ..phase };
    let later = &replay.changes()[replay.changes().partition_point(|one| one.record < from)..];
    let changes = later.iter().filter(|one| drawn(one.before) != drawn(one.after));
    let columns = changes.flat_map(|&PhaseChange { record, server, after, .. }| {
        let doing: u8 = match after.role {
            _ if after.is_down => 3,
            Some(Role::Follower) => 0,
            Some(Role::Candidate) => 1,
            Some(Role::Leader) => 2,
            None => 4,
        };
        [
            number(record as u64),
            lane(run, Some(server)),
            signed(after.term.unwrap_or(0)),
            doing.into(),
            after.is_isolated.into(),
            after.is_guess.into(),
        ]
    });
    columns.collect()
}
