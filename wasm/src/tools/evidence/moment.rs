//! What is known at a moment of a recorded run. A fact is a pair: its value, and its record.

use super::diagram::{count, reply_kind, request_kind};
use super::line::{NamesView, role_name};
use super::signed;
use kvraft_debugger::evidence::picture::{Exchange, Known, Replay, ServerPicture};
use kvraft_debugger::evidence::{Entries, Log, TestRun};
use serde::Serialize;
use std::ops::Range;
use tsify::Tsify;

/// The number of latest requests among which messages in flight are looked for.
const LOOK_BACK: usize = 1000;

/// The cluster at a moment.
#[derive(Debug, Serialize, Tsify)]
pub struct MomentView {
    names: NamesView,
    servers: Vec<KnownServerView>,
    cuts: Vec<(u32, u32)>,
    messages: Vec<FlightView>,
}

/// The last known facts of a server.
#[derive(Debug, Serialize, Tsify)]
pub struct KnownServerView {
    server: u32,
    is_down: bool,
    is_isolated: bool,
    /// Whether its role is a guess.
    is_guess: bool,
    #[tsify(type = "['follower' | 'candidate' | 'leader', number] | undefined")]
    role: Option<(&'static str, usize)>,
    term: Option<(f64, usize)>,
    vote: Option<(f64, usize)>,
    /// The candidates that got its vote in this term.
    granted: Vec<(u32, usize)>,
    commit: Option<(f64, usize)>,
    applied: Option<(f64, usize)>,
    last: Option<(f64, usize)>,
    base: Option<(f64, usize)>,
    next: Option<(Vec<f64>, usize)>,
    matched: Option<(Vec<f64>, usize)>,
    /// The record of its latest write to disk.
    persisted: Option<usize>,
    /// The highest index at which it is known to have an entry.
    reach: Option<f64>,
}

/// A message that has left and will arrive.
#[derive(Debug, Serialize, Tsify)]
pub struct FlightView {
    /// As in `Session.frame`, plus 100 for a response that grants.
    kind: u16,
    from: u32,
    to: u32,
    term: Option<f64>,
    /// The number of entries in the request.
    count: Option<u32>,
    /// The index before those entries.
    #[tsify(optional)]
    prev: Option<f64>,
    /// The records of its sending and its arrival.
    sent: usize,
    due: usize,
}

impl MomentView {
    pub(super) fn new(run: &TestRun, replay: &Replay) -> Self {
        let picture = replay.picture();
        let one = |fact: Option<Known<i64>>| fact.map(|fact| (signed(fact.value), fact.record));
        let many = |fact: &Known<Box<[i64]>>| {
            (fact.value.iter().copied().map(signed).collect(), fact.record)
        };
        let servers = run.ids().zip(&picture.servers).map(|(id, server)| {
            let phase = picture.phase(run, id);
            KnownServerView {
                server: id.0,
                is_down: phase.is_down,
                is_isolated: phase.is_isolated,
                is_guess: phase.is_guess,
                role: server.role.map(|role| (role_name(role.value), role.record)),
                term: one(server.term),
                vote: one(server.vote),
                granted: server.granted.iter().map(|vote| (vote.value.0, vote.record)).collect(),
                commit: one(server.commit),
                applied: one(server.applied),
                last: one(server.last),
                base: one(server.base),
                next: server.next.as_ref().map(many),
                matched: server.matched.as_ref().map(many),
                persisted: server.persisted,
                reach: server.reach().map(signed),
            }
        });
        let now = picture.records.saturating_sub(1);
        let latest = replay.exchanges().until(now).iter().rev().take(LOOK_BACK);
        Self {
            names: NamesView::new(&run.names),
            servers: servers.collect(),
            cuts: picture.cuts.iter().map(|(from, to)| (from.0, to.0)).collect(),
            messages: latest.filter_map(|exchange| flight(run, exchange, now)).collect(),
        }
    }
}

fn flight(run: &TestRun, exchange: &Exchange, now: usize) -> Option<FlightView> {
    let request = exchange.request(run)?;
    let there = FlightView {
        kind: request_kind(request),
        from: exchange.from?.0,
        to: exchange.to?.0,
        term: request.term.map(signed),
        count: count(request),
        prev: request.index.map(signed),
        sent: exchange.sent,
        due: exchange.arrived()?,
    };
    if now <= there.due {
        return Some(there);
    }
    let (sent, due, reply) = (exchange.handled()?, exchange.returned?, exchange.reply(run));
    (sent..=due).contains(&now).then(|| FlightView {
        kind: reply_kind(request, reply),
        from: there.to,
        to: there.from,
        term: reply.and_then(|reply| reply.term).map(signed),
        sent,
        due,
        ..there
    })
}

/// A part of a server's log.
#[derive(Debug, Serialize, Tsify)]
pub struct SeenLogView {
    /// The first index of the log that the server shows; undefined if only messages tell of it.
    first: Option<f64>,
    /// The term and the command at each index; undefined where no entry is known.
    entries: Vec<Option<(f64, String)>>,
}

impl SeenLogView {
    pub(super) fn new(server: &ServerPicture, entries: &Entries, indexes: Range<i64>) -> Self {
        let entry = |index| {
            let entry = server.entry(index, entries)?;
            let text = entry.number.map(|number| entries.get(number).text.to_string());
            Some((signed(entry.term), text.unwrap_or_default()))
        };
        Self {
            first: server.shown_log().and_then(Log::first).map(signed),
            entries: indexes.map(entry).collect(),
        }
    }
}
