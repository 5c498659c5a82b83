//! The session binding: a whole cluster, with actions and views.

pub mod argument;
pub mod challenge;
pub mod chronicle;
pub mod comparison;
pub mod console;
pub mod document;
pub mod event;
pub(crate) mod event_kind;
mod figures;
pub(crate) mod frame;
pub mod history;
pub mod life;
mod memory;
pub(crate) mod options;
pub mod planned;
mod reasons;
pub mod time;
pub mod trace;
mod typescript;
pub mod view;

use crate::convert::{list, number, to_js};
use crate::error::LabError;
use crate::session::argument::{Number, Text, limit_or_none, position_or_zero, saturated};
use crate::session::event::EventView;
use crate::session::view::{
    ActionView, ClientView, CommandView, JudgeView, LogsView, OperationView, Outcome, ServerView,
    SessionOptions, ViolationView,
};
use kvraft_engine::raft::Revision;
use kvraft_engine::types::{ClientId, LogIndex, NodeId, Term};
use kvraft_sim::check::Property;
use kvraft_sim::session::Session as Core;
use kvraft_sim::sim::{self, Node};
use tsify::Ts;
use wasm_bindgen::prelude::*;

/// A cluster in virtual time. One tick is one virtual millisecond.
///
/// A wrong argument throws a `LabError` that names it, and changes nothing. `Infinity` means no
/// limit. A negative position, such as `since` or `tick`, is the start.
#[wasm_bindgen]
#[derive(Debug)]
pub struct Session {
    pub(crate) core: Core,
}

#[wasm_bindgen]
impl Session {
    /// A session at tick 0. Throws a `LabError` for options that are out of range.
    #[wasm_bindgen(constructor)]
    pub fn new(options: &Ts<SessionOptions>) -> Result<Self, JsValue> {
        let options = options::read(&options.js_value())?;
        Ok(Self { core: Core::new(options::setup(&options)?) })
    }

    /// The current time, in ticks.
    pub fn now(&self) -> f64 {
        number(self.core.world().now().0)
    }

    /// Advances by at most `ticks` ticks and about `budget_events` events, whichever limit is
    /// reached first. Returns the number of ticks that have passed. Without `budget_events`, the
    /// events have no limit. Throws `memory-full` if the run stops early for lack of memory.
    pub fn advance(
        &mut self,
        ticks: &Number,
        budget_events: Option<Number>,
    ) -> Result<f64, JsValue> {
        let ticks = ticks.amount("ticks")?;
        let budget_events = limit_or_none(budget_events, "budget_events")?;
        let end = self.core.world().now().plus(ticks);
        let passed = self.core.advance(ticks, budget_events);
        self.ensure_reached(end)?;
        Ok(number(passed))
    }

    /// Advances by at most `ticks` ticks within `milliseconds` of real time, such as one frame's
    /// share. Returns the number of ticks that have passed.
    pub fn advance_within(
        &mut self,
        ticks: &Number,
        milliseconds: &Number,
    ) -> Result<f64, JsValue> {
        const SLICE: u64 = 200;
        let ticks = ticks.amount("ticks")?;
        let milliseconds = milliseconds.real("milliseconds")?;
        let Some(clock) = performance() else {
            return Ok(number(self.core.advance(ticks, 20 * SLICE)));
        };
        let end = clock.now() + milliseconds;
        let mut passed = 0;
        while passed < ticks && !self.core.has_stopped() && clock.now() < end {
            passed += self.core.advance(ticks - passed, SLICE);
        }
        Ok(number(passed))
    }

    /// Executes the next step in which an event happens. Returns false if none does within a minute of
    /// simulated time.
    pub fn step(&mut self) -> bool {
        self.core.step()
    }

    /// Does the action in a line of the action language. Throws a `LabError` that points into the
    /// line.
    pub fn run(&mut self, line: &Text) -> Result<Ts<Outcome>, JsValue> {
        let line = &line.read("line")?;
        let (action, outcome) = self.core.run_line(line).map_err(LabError::from)?;
        to_js(&match outcome {
            sim::Outcome::Done => Outcome::Done { line: action.to_string() },
            sim::Outcome::Submitted(client, number) => {
                Outcome::Submitted { client: client.0, number: number.0 }
            }
        })
    }

    /// The current state as a `Float64Array`: a header of 10 numbers, then 20 for each server, 6
    /// for each client, 12 for each message, 2 for each direction that is cut. Servers are positive
    /// numbers, clients negative ones.
    ///
    /// - header: now, servers, clients, messages, cuts, events so far, next tick at which something
    ///   is due (-1: never), a number that changes with the logs, one that changes with the
    ///   clients, violations;
    /// - server: id, role (0 follower, 1 candidate, 2 leader, 3 pre-candidate), status (0 up, 1
    ///   crashed, 2 paused), term, voted for (0 nobody), leader it knows (0 none), commit index,
    ///   last applied, last index, tick at which its timer started, tick at which it is due (-1
    ///   none), votes as bits (bit 0 is server 1), last durable index, writes not durable yet, keys
    ///   in the store, requests waiting, voters and learners in the latest membership of its log
    ///   (bits), its clock speed in percent of true time, faults of its disk (sum of 1 lies, 2
    ///   disorders, 4 full);
    /// - client: id, waiting (0, 1), server it asks, number of its last call, tick of that call,
    ///   tries;
    /// - message: id, kind, from, to, term, tick sent, tick due, whether it will be lost, a, b,
    ///   whether it is a copy made by the network, whether it is held (both ticks then advance with
    ///   the clock, so that it stays in place). Kinds: 0 RequestVote (a, b last index and term), 1
    ///   RequestVoteResponse (a granted), 2 AppendEntries (a entries, b prev index), 3
    ///   AppendEntriesResponse (a accepted, b match or conflict index), 4 request (a number), 5
    ///   reply (a number, b whether it is an answer), 6 TimeoutNow, 7 InstallSnapshot (a offset, b
    ///   last index), 8 its response (a next offset), 9 ReadIndex (a read), 10 its response (b
    ///   index), 11 RequestPreVote and 12 its response, as 0 and 1.
    /// - cut: from, to; links of clients included.
    pub fn frame(&self) -> Vec<f64> {
        frame::frame(&self.core)
    }

    /// The servers of which a majority is needed, by the newest membership that each server has: two numbers for
    /// each, as bits. The second is 0 unless the members change (joint consensus), which takes two majorities.
    pub fn majorities(&self) -> Vec<u32> {
        frame::majorities(self.core.world())
    }

    /// Whether there is a leader that would accept `add` or `remove` now.
    pub fn may_change_members(&self) -> bool {
        self.core.world().may_change_members()
    }

    /// Everything about one server.
    pub fn inspect(&self, server: &Number) -> Result<Ts<ServerView>, JsValue> {
        let server = server.whole("server")?;
        to_js(&view::server(self.node(server)?, self.core.world().now()))
    }

    /// One key of a server's store, also one that `inspect` does not list; none if it has no value.
    pub fn pair(&self, server: &Number, key: &Text) -> Result<Option<Ts<view::PairView>>, JsValue> {
        let (server, key) = (server.whole("server")?, key.read("key")?);
        let value = self.node(server)?.server().store().text(&key);
        value.map(|value| to_js(&value.with(|value| view::pair(&key, value)))).transpose()
    }

    /// The content of the snapshot on a server's disk; none if there is none. With `last`, that of
    /// the snapshot that it would take after applying the rest of its log up to this index.
    pub fn snapshot(
        &self,
        server: &Number,
        last: Option<Number>,
    ) -> Result<Option<Ts<view::SnapshotView>>, JsValue> {
        let server = server.whole("server")?;
        let last = last.map(|given| given.position("last")).transpose()?;
        self.core
            .world()
            .node(NodeId(server))
            .and_then(|node| view::snapshot(node, last.map(LogIndex)))
            .as_ref()
            .map(to_js)
            .transpose()
    }

    /// All logs from index `from` to `to`, limited to the entries that exist; with 0 and 0 the last
    /// 50.
    #[wasm_bindgen(unchecked_return_type = "ExactLogs")]
    pub fn logs(&self, from: Option<Number>, to: Option<Number>) -> Result<Ts<LogsView>, JsValue> {
        let from = position_or_zero(from, "from")?;
        let to = position_or_zero(to, "to")?;
        to_js(&view::logs(self.core.world(), from, to))
    }

    /// The term of the entry that was first committed at `index` in this run, even if every server
    /// that knew it has crashed since; none if there is no such entry.
    pub fn committed_term(&self, index: &Number) -> Result<Option<f64>, JsValue> {
        let index = index.position("index")?;
        Ok(self.core.committed_term(LogIndex(index)).map(|term| number(term.0)))
    }

    /// Whether an entry of a log that differs from `committed_term` was committed too. That takes a
    /// bug or a lost disk.
    pub fn is_committed_rival(&self, index: &Number, term: &Number) -> Result<bool, JsValue> {
        let index = index.position("index")?;
        let term = term.amount("term")?;
        Ok(self.core.is_committed_rival(LogIndex(index), Term(term)))
    }

    /// One client and its last `calls`; at most 50, which is also the default.
    #[wasm_bindgen(unchecked_return_type = "ExactClient")]
    pub fn client(&self, id: &Number, calls: Option<Number>) -> Result<Ts<ClientView>, JsValue> {
        let id = id.whole("id")?;
        let calls = saturated(limit_or_none(calls, "calls")?);
        let world = self.core.world();
        let client = world.client(ClientId(id)).ok_or_else(|| {
            let clients = world.setup().clients;
            LabError::from(sim::ActionError::NoSuchClient { client: id.into(), clients })
        })?;
        to_js(&view::client(world, client, calls))
    }

    /// The current request of a client; none if it has none or does not exist.
    pub fn request(&self, client: &Number) -> Result<Option<String>, JsValue> {
        let client = client.whole("client")?;
        let client = self.core.world().client(ClientId(client));
        let request = client.and_then(|client| client.clerk().request());
        Ok(request.map(|request| view::command(&request.command)))
    }

    /// The current request of a client, as typed data. `request` gives its text.
    #[wasm_bindgen(unchecked_return_type = "ExactCommand | undefined")]
    pub fn command(&self, client: &Number) -> Result<Option<Ts<CommandView>>, JsValue> {
        let client = client.whole("client")?;
        let client = self.core.world().client(ClientId(client));
        let request = client.and_then(|client| client.clerk().request());
        request.map(|request| to_js(&CommandView::from(&request.command))).transpose()
    }

    /// The `result` of a call as in `operations`, but never cut. It is empty while the call is under
    /// way. None if the call has not started, or if `compact auto` has removed it.
    pub fn result(&self, client: &Number, number: &Number) -> Result<Option<String>, JsValue> {
        let client = client.whole("client")?;
        let number = number.amount("number")?;
        Ok(self.find_call(client, number).map(|call| view::result(call, usize::MAX).0))
    }

    /// One call, as in `operations`. None if it has not started, or if `compact auto` has removed it.
    #[wasm_bindgen(unchecked_return_type = "ExactOperation | undefined")]
    pub fn operation(
        &self,
        client: &Number,
        number: &Number,
    ) -> Result<Option<Ts<OperationView>>, JsValue> {
        let client = client.whole("client")?;
        let number = number.amount("number")?;
        self.find_call(client, number).map(|call| to_js(&view::operation(call))).transpose()
    }

    /// How many requests a client has sent for a call of `run` that has returned; 0 if that is not known.
    pub fn attempts(&self, client: &Number, number: &Number) -> Result<u32, JsValue> {
        let client = self.core.world().client(ClientId(client.whole("client")?));
        let number = kvraft_engine::types::RequestNumber(number.amount("number")?);
        Ok(client.and_then(|client| client.attempts_of(number)).unwrap_or(0))
    }

    fn find_call(&self, client: u32, number: u64) -> Option<&sim::Operation> {
        let world = self.core.world();
        // A call that is still queued must not cost a search through the whole history.
        world.client(ClientId(client)).filter(|one| number <= one.clerk().last_number().0)?;
        let mut latest = world.history().iter().rev();
        latest.find(|call| call.client.0 == client && call.number.0 == number)
    }

    /// All calls of all clients from position `since` on, in the order in which they were made.
    /// `compact auto` removes old calls, which changes the positions.
    #[wasm_bindgen(unchecked_return_type = "ExactOperation[]")]
    pub fn operations(&self, since: Option<Number>) -> Result<Vec<Ts<OperationView>>, JsValue> {
        let since = saturated(position_or_zero(since, "since")?);
        list(self.core.world().history().range(since..usize::MAX).map(view::operation))
    }

    /// At most `limit` of the events that are kept, from position `since` on. By default all.
    #[wasm_bindgen(unchecked_return_type = "ExactEvent[]")]
    pub fn events(
        &self,
        since: Option<Number>,
        limit: Option<Number>,
    ) -> Result<Vec<Ts<EventView>>, JsValue> {
        let since = position_or_zero(since, "since")?;
        let limit = saturated(limit_or_none(limit, "limit")?);
        let events = self.core.events_since(since).take(limit);
        list(events.map(|(sequence, happened)| event::event(sequence, happened)))
    }

    /// The latest events from position `since` on, oldest first: at most `limit`, and none of
    /// `kinds`, which is a list of words with spaces between them. None if some events since then
    /// are no longer kept.
    #[wasm_bindgen(unchecked_return_type = "ExactEvent[] | undefined")]
    pub fn latest_except(
        &self,
        kinds: &Text,
        since: &Number,
        limit: &Number,
    ) -> Result<Option<Vec<Ts<EventView>>>, JsValue> {
        let kinds = &kinds.read("kinds")?;
        let since = since.position("since")?;
        let limit = limit.count("limit")?;
        if self.core.events_since(since).next().is_none_or(|(first, _)| first != since) {
            return Ok(None);
        }
        let kinds: Vec<_> = kinds.split(' ').collect();
        let mut latest = Vec::new();
        for (at, happened) in self.core.events_since(since).rev() {
            if latest.len() >= limit {
                break;
            }
            if !kinds.contains(&event::kind(happened)) {
                latest.push(to_js(&event::event(at, happened))?);
            }
        }
        latest.reverse();
        Ok(Some(latest))
    }

    /// The number of events so far.
    pub fn event_count(&self) -> f64 {
        number(self.core.event_count())
    }

    /// The judges, with the number of their checks.
    pub fn judges(&self) -> Result<Vec<Ts<JudgeView>>, JsValue> {
        let report = self.core.report();
        list(Property::ALL.iter().map(|&property| view::judge(report, property)))
    }

    /// The first hundred violations found, oldest first.
    pub fn violations(&self) -> Result<Vec<Ts<ViolationView>>, JsValue> {
        list(self.core.report().violations().iter().map(view::violation))
    }

    /// The hash of the run so far: 16 hexadecimal digits, the same for equal runs on every
    /// platform.
    pub fn hash(&self) -> String {
        format!("{:016x}", self.core.world().trace_hash())
    }

    /// The actions so far, with a line for each: `TICK ACTION`.
    pub fn recording(&self) -> String {
        let lines = self.core.recording();
        let lines: Vec<String> =
            lines.map(|recorded| format!("{} {}\n", recorded.tick, recorded.action)).collect();
        lines.concat()
    }

    /// The actions so far from position `since` on, as typed data. `recording` gives their text.
    #[wasm_bindgen(unchecked_return_type = "ExactAction[]")]
    pub fn actions(&self, since: Option<Number>) -> Result<Vec<Ts<ActionView>>, JsValue> {
        let since = saturated(position_or_zero(since, "since")?);
        let done = self.core.recording().skip(since);
        list(done.map(|done| view::action(done.tick, &done.action)))
    }

    /// The number of actions so far.
    pub fn action_count(&self) -> usize {
        self.core.recording().len()
    }

    /// The percentage of messages that are lost now, as it was last set for all links: at the start,
    /// by `loss` or by `calm`. The loss of a single link does not count.
    pub fn loss(&self) -> f64 {
        view::percent(self.core.world().network().common_link().loss)
    }

    /// Whether `calm` would repair a link, a disk, a clock or a held message.
    pub fn needs_calming(&self) -> bool {
        self.core.world().needs_calming()
    }

    /// Whether there are clients, and all of them send requests by themselves now.
    pub fn working(&self) -> bool {
        let (clients, now) = (self.core.world().clients(), self.core.world().now());
        !clients.is_empty() && clients.iter().all(|client| client.is_working(now))
    }

    /// The number of servers at the start. A frame also has those that `add` has started.
    pub fn servers(&self) -> u32 {
        self.core.world().setup().servers
    }

    /// The number of clients.
    pub fn clients(&self) -> u32 {
        self.core.world().setup().clients
    }

    /// The seed, in decimal.
    pub fn seed(&self) -> String {
        self.core.world().setup().seed.to_string()
    }

    /// The revision of its servers and Clerks. Give it to `new Session` with the seed, to repeat the run.
    /// It is `undefined` for a seed that plays as in release 0.1.6.
    pub fn revision(&self) -> Option<u32> {
        self.core.world().setup().revision().map(Revision::number)
    }

    /// The words that can be inserted at the cursor, for completion.
    pub fn complete(&self, line: &Text, cursor: &Number) -> Result<Vec<String>, JsValue> {
        let line = &line.read("line")?;
        let cursor = cursor.count("cursor")?;
        let before: String = line.chars().take(cursor).collect();
        Ok(kvraft_sim::console::complete(&before, self.core.world().server_count(), self.clients()))
    }
}

impl Session {
    fn node(&self, server: u32) -> Result<&Node, LabError> {
        let world = self.core.world();
        world.node(NodeId(server)).ok_or_else(|| {
            let servers = world.server_count();
            sim::ActionError::NoSuchServer { server: server.into(), servers }.into()
        })
    }
}

/// The clock of the page or worker, if it has one.
pub(crate) fn performance() -> Option<web_sys::Performance> {
    let clock = js_sys::Reflect::get(&js_sys::global(), &"performance".into()).ok()?;
    clock.dyn_into().ok()
}
