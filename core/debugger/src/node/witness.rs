//! This crate's Raft as a node: the correct one in tests, a guilty one with its bugs, and the
//! company of a foreign node.

use super::disk::{Saved, SavedSnapshot};
use super::failure::{self, Result};
use super::json::{List, OrNull, Quoted};
use super::member::{self, Member};
use super::message::{LogEntry, RpcKind, RpcRequest, RpcResponse};
use super::nodes::Nodes;
use super::output::Shown;
use crate::evidence::SERVERS_MAX;
use kvraft_engine::kv::Text;
use kvraft_engine::raft::{
    BugSet, Campaign, Config, Conflict, Durable, Effect, Effects, Entry, Envelope, Input, Limits,
    Membership, Message, Mismatch, Payload, Progress, Revision, Role, Server, Snapshot, Write,
};
use kvraft_engine::rng::Rng;
use kvraft_engine::types::{EntryId, LogIndex, NodeId, Term};
use std::collections::VecDeque;
use std::fmt::{self, Write as _};
use std::sync::Arc;

/// A [`Server`] that speaks the protocol.
#[derive(Clone, Debug, Default)]
pub struct Witness {
    bugs: BugSet,
    life: Option<Life>,
}

impl Witness {
    /// A node with these bugs. It waits for its `init`.
    pub fn new(bugs: BugSet) -> Self {
        Self { bugs, life: None }
    }

    /// The output for a line of input. Fails if the line is none that the world writes.
    pub fn step(&mut self, line: &str) -> std::result::Result<String, failure::Failure> {
        let value = member::parse(line)?;
        let line = Member::line(&value);
        let now = line.get("now").number()?;
        if line.names("init") {
            self.life = Some(Life::new(line, now, self.bugs)?);
        }
        let running = self.life.as_mut().ok_or_else(|| line.get("init").wrong(failure::OBJECT))?;
        let mut output = Printed::new(line.get("line").number()?);
        running.step(line, now, &mut output)?;
        Ok(output.end())
    }
}

/// A whole cluster of [`Witness`]es.
#[derive(Clone, Debug, Default)]
pub struct Witnesses {
    bugs: BugSet,
    nodes: Vec<Witness>,
}

impl Witnesses {
    /// A cluster in which each server has these bugs.
    pub fn new(bugs: BugSet) -> Self {
        Self { bugs, nodes: Vec::new() }
    }
}

impl Nodes for Witnesses {
    fn exchange(&mut self, server: u32, line: &str) -> Result<String> {
        while self.nodes.len() <= server as usize {
            self.nodes.push(Witness::new(self.bugs));
        }
        self.nodes[server as usize].step(line)
    }
}

/// A cluster in which S0 is a foreign node, and all others are correct [`Witness`]es.
pub struct AmongOurs<'a> {
    foreign: &'a mut dyn Nodes,
    ours: Witnesses,
}

impl<'a> AmongOurs<'a> {
    /// A cluster around the first of these nodes.
    pub fn new(foreign: &'a mut dyn Nodes) -> Self {
        Self { foreign, ours: Witnesses::default() }
    }
}

impl Nodes for AmongOurs<'_> {
    fn exchange(&mut self, server: u32, line: &str) -> Result<String> {
        if server == 0 {
            self.foreign.exchange(server, line)
        } else {
            self.ours.exchange(server, line)
        }
    }

    fn are_mixed(&self) -> bool {
        true
    }
}

/// A server between an `init` and the next.
#[derive(Clone, Debug)]
struct Life {
    server: Server<Text>,
    members: Arc<Membership>,
    servers: u32,
    /// The time up to which the server's clock has advanced. Never after the last input's `now`.
    clock: u64,
}

impl Life {
    fn new(line: Member<'_, '_>, now: u64, bugs: BugSet) -> Result<Self> {
        let init = line.get("init");
        let servers = init.get("servers").below(SERVERS_MAX + 1)?.max(1);
        let me = NodeId(init.get("me").below(servers)?);
        let members = Arc::new(Membership::new((0..servers).map(NodeId)));
        let mut saved = Saved::default();
        saved.write(init.get("saved"), servers)?;
        let durable = Durable {
            founders: None,
            cluster: None,
            current_term: Term(saved.term),
            voted_for: saved.vote.map(NodeId),
            log: saved.entries().iter().map(our_entry).collect(),
            snapshot: saved.snapshot.map(|snapshot| {
                let last = EntryId::new(LogIndex(snapshot.index), Term(snapshot.term));
                Arc::new(Snapshot {
                    last,
                    membership: members.clone(),
                    data: snapshot.data.as_bytes().into(),
                })
            }),
        };
        let config = Config {
            election_timeout_min: 300,
            election_timeout_max: 600,
            heartbeat_interval: 100,
            batch_max: 1000,
            chunk_max: usize::MAX,
            ..Config::default()
        };
        let rng = Rng::new(line.get("random").number()?);
        // As in the course's labs, a follower that needs a compacted entry gets the whole snapshot
        // with every heartbeat.
        let mut limits = Limits::default();
        (limits.kept_bytes, limits.small_chunk) = (0, usize::MAX);
        // People keep the names of runs with this node.
        limits.revision = Revision::R1;
        let server = Server::new(me, (*members).clone(), config, bugs, durable, rng)
            .with_limits(limits, Text::len);
        Ok(Self { server, members, servers, clock: now })
    }

    fn step(&mut self, line: Member<'_, '_>, now: u64, output: &mut Printed) -> Result {
        // One line has one cause: a timer that is due expires with its own line, not with a message.
        let most =
            if line.names("timer") { u64::MAX } else { self.server.timer().saturating_sub(1) };
        let elapsed = now.saturating_sub(self.clock).min(most);
        self.clock += elapsed;
        let mut inputs = VecDeque::from([Input::Tick { elapsed }]);
        inputs.extend(self.input(line)?);
        let (mut effects, mut changed_from) = (Effects::new(), None);
        while let Some(input) = inputs.pop_front() {
            self.server.step(input, &mut effects);
            for effect in effects.drain() {
                if let Effect::Persist { id, write } = effect {
                    inputs.push_back(Input::Persisted(id));
                    changed_from = changed_from.into_iter().chain(output.save(&write)).min();
                } else {
                    output.print(effect);
                }
            }
        }
        if let Some(from) = changed_from {
            let log = self.server.log();
            let from = from.clamp(log.first_index(), log.last_index().next());
            let entries = log.after(from.previous(), usize::MAX);
            let entries = List(entries.iter().map(their_entry));
            add(&mut output.save, format_args!(r#""from":{},"log":{entries}"#, from.0));
        }
        let due = self.clock + self.server.timer();
        // A timer that is due now is still set.
        if due > now {
            add(&mut output.line, format_args!(r#""timer":{}"#, due - now));
        }
        add(&mut output.line, format_args!(r#""state":{{{}}}"#, self.state()));
        Ok(())
    }

    fn input(&self, line: Member<'_, '_>) -> Result<Option<Input<Text>>> {
        if line.names("start") {
            return Ok(Some(Input::Propose((*line.get("start").text()?).into())));
        }
        if line.names("snapshot") {
            let snapshot = line.get("snapshot");
            let up_to = LogIndex(snapshot.get("index").number()?);
            return Ok(Some(Input::Compact {
                up_to,
                data: snapshot.get("data").text()?.as_bytes().into(),
            }));
        }
        let Some(from) = line.get("from").server_or_nobody(self.servers)? else { return Ok(None) };
        let is_response = line.names("response");
        let message = line.get(if is_response { "sent" } else { "message" });
        let Some(kind) = RpcKind::read(message, true)? else { return Ok(None) };
        let (term, message) = if is_response {
            let count = message.get("entries").value.filter(|_| kind == RpcKind::Append);
            let count = count.and_then(|entries| entries.as_array()).map_or(0, <[_]>::len);
            let request = RpcRequest::read_head(kind, message)?;
            our_response(&request, count, RpcResponse::read(kind, line.get("response"))?)
        } else {
            self.our_request(RpcRequest::read(kind, message)?)
        };
        let (from, to) = (NodeId(from), self.server.id());
        Ok(Some(Input::Receive(Envelope { cluster: None, from, to, term: Term(term), message })))
    }

    fn our_request(&self, request: RpcRequest<'_>) -> (u64, Message<Text>) {
        let RpcRequest { kind, term, entry: last, entries, commit, data } = request;
        let message = match kind {
            RpcKind::Vote => Message::RequestVote { last, campaign: Campaign::Timeout },
            // The protocol names the term of the election to come; the server expects the sender's own.
            RpcKind::PreVote => {
                return (term.saturating_sub(1), Message::RequestPreVote { last, round: 0 });
            }
            RpcKind::Append => {
                let entries = entries.iter().map(our_entry).collect();
                Message::AppendEntries {
                    prev: last,
                    entries,
                    leader_commit: LogIndex(commit),
                    round: 0,
                }
            }
            RpcKind::Snapshot => {
                let (membership, chunk) = (self.members.clone(), data.as_bytes().into());
                Message::InstallSnapshot { last, membership, offset: 0, chunk, done: true }
            }
        };
        (term, message)
    }

    fn state(&self) -> Shown {
        let server = &self.server;
        let mut state = Shown {
            role: "follower",
            term: server.current_term().0,
            vote: Some(OrNull(server.voted_for().map(|vote| vote.0))),
            commit: Some(server.commit_index().0),
            next: Vec::new(),
            matched: Vec::new(),
        };
        match server.role() {
            Role::Follower { .. } | Role::PreCandidate { .. } => {}
            Role::Candidate { .. } => state.role = "candidate",
            Role::Leader(leader) => {
                let indexes = |own: LogIndex, of: fn(&Progress) -> LogIndex| {
                    let find = |id| leader.progress.iter().find(|one| one.server == NodeId(id));
                    (0..self.servers).map(|id| find(id).map_or(own, of).0).collect()
                };
                let last = server.log().last_index();
                state.role = "leader";
                state.next = indexes(last.next(), |one| one.next_index);
                state.matched = indexes(last, |one| one.match_index);
            }
        }
        state
    }
}

fn our_entry(entry: &LogEntry<'_>) -> Entry<Text> {
    let payload =
        entry.command.as_deref().map_or(Payload::Noop, |text| Payload::Command(text.into()));
    Entry { term: Term(entry.term), payload }
}

fn their_entry(entry: &Entry<Text>) -> LogEntry<'_> {
    LogEntry { term: entry.term.0, command: command_of(&entry.payload).map(Into::into) }
}

fn command_of(payload: &Payload<Text>) -> Option<&str> {
    match payload {
        Payload::Command(command) => Some(command),
        Payload::Noop | Payload::Membership(_) => None,
    }
}

/// The server's responses name their indexes; the paper's leave them to the request, which had
/// `count` entries.
fn our_response(
    request: &RpcRequest<'_>,
    count: usize,
    response: RpcResponse,
) -> (u64, Message<Text>) {
    // Many programs fill in their term before they adopt the request's.
    let term = response.term.max(request.term);
    let index = request.entry.index;
    let message = match request.kind {
        // Only the term matters here, even if the server has come to lead that term since.
        _ if term > request.term => Message::RequestVoteResponse { granted: false },
        RpcKind::Vote | RpcKind::PreVote => {
            Message::RequestVoteResponse { granted: response.is_granted }
        }
        RpcKind::Append | RpcKind::Snapshot => {
            let hint = response.conflict_index.map_or(index, LogIndex).min(index);
            let conflict = Conflict { term: response.conflict_term.map(Term), index: hint };
            let outcome = if response.is_granted {
                Ok(index.plus(count))
            } else {
                Err(Mismatch { prev_index: index, conflict })
            };
            Message::AppendEntriesResponse { outcome, round: 0 }
        }
    };
    (term, message)
}

/// The output while it is made. The texts are JSON without its brackets or braces.
#[derive(Default)]
struct Printed {
    line: String,
    save: String,
    send: String,
    apply: String,
    /// The last term and vote that were written.
    hard_state: Option<(u64, Option<u32>)>,
}

/// Adds an item to a list, or a member to an object.
fn add(text: &mut String, item: impl fmt::Display) {
    text.extend((!text.is_empty()).then_some(','));
    let _ = write!(text, "{item}");
}

impl Printed {
    fn new(number: u64) -> Self {
        let mut line = String::with_capacity(400);
        let _ = write!(line, r#"{{"line":{number}"#);
        Self { line, ..Self::default() }
    }

    fn end(self) -> String {
        let Self { mut line, mut save, send, apply, hard_state } = self;
        if let Some((term, vote)) = hard_state {
            add(&mut save, format_args!(r#""term":{term},"vote":{}"#, OrNull(vote)));
        }
        let members = [
            (r#","save":{"#, save, "}"),
            (r#","send":["#, send, "]"),
            (r#","apply":["#, apply, "]"),
        ];
        for (start, text, end) in members.iter().filter(|(_, text, _)| !text.is_empty()) {
            line.extend([*start, text, end]);
        }
        line + "}"
    }

    /// Adds a write to `save`, except for entries. Returns the index from which on those must be saved.
    fn save(&mut self, write: &Write<Text>) -> Option<LogIndex> {
        match write {
            Write::HardState { current_term, voted_for } => {
                self.hard_state = Some((current_term.0, voted_for.map(|vote| vote.0)));
                None
            }
            Write::Snapshot(snapshot) => {
                let (last, data) = (snapshot.last, String::from_utf8_lossy(&snapshot.data).into());
                let saved = SavedSnapshot { index: last.index.0, term: last.term.0, data };
                self.save = format!(r#""snapshot":{}"#, saved.to_json());
                Some(LogIndex::ZERO)
            }
            Write::Log { first, .. } => Some(*first),
            Write::Founders(_) | Write::Cluster(_) => None,
        }
    }

    fn print(&mut self, effect: Effect<Text>) {
        match effect {
            Effect::Send { envelope, .. } => self.print_message(envelope),
            Effect::Apply { id, payload } => {
                let (index, command) = (id.index.0, OrNull(command_of(&payload).map(Quoted)));
                add(&mut self.apply, format_args!(r#"{{"index":{index},"command":{command}}}"#));
            }
            Effect::Restore(snapshot) => {
                let text = String::from_utf8_lossy(&snapshot.data);
                let (index, data) = (snapshot.last.index.0, Quoted(&text));
                add(&mut self.apply, format_args!(r#"{{"index":{index},"snapshot":{data}}}"#));
            }
            Effect::Proposed(Ok(id)) => {
                add(&mut self.line, format_args!(r#""index":{}"#, id.index.0));
            }
            Effect::Proposed(Err(_))
            | Effect::Persist { .. }
            | Effect::ReadReady { .. }
            | Effect::ReadRefused { .. }
            | Effect::ChangeAccepted(_)
            | Effect::Event(_) => {}
        }
    }

    fn print_message(&mut self, envelope: Envelope<Text>) {
        let Envelope { to, term: Term(term), message, .. } = envelope;
        let mut send = |request: RpcRequest<'_>| add(&mut self.send, request.to_json(to.0));
        let mut respond = |response: RpcResponse, kind| {
            add(&mut self.line, format_args!(r#""response":{}"#, response.to_json(kind)));
        };
        match message {
            Message::RequestVote { last, .. } => send(RpcRequest::new(RpcKind::Vote, term, last)),
            Message::AppendEntries { prev, entries, leader_commit, .. } => send(RpcRequest {
                entries: entries.iter().map(their_entry).collect(),
                commit: leader_commit.0,
                ..RpcRequest::new(RpcKind::Append, term, prev)
            }),
            Message::InstallSnapshot { last, chunk, .. } => send(RpcRequest {
                data: String::from_utf8_lossy(&chunk),
                ..RpcRequest::new(RpcKind::Snapshot, term, last)
            }),
            Message::RequestVoteResponse { granted }
            | Message::RequestPreVoteResponse { granted, .. } => {
                respond(RpcResponse::new(term, granted), RpcKind::Vote);
            }
            Message::AppendEntriesResponse { outcome, .. } => {
                let mut response = RpcResponse::new(term, outcome.is_ok());
                if let Err(Mismatch { conflict, .. }) = outcome {
                    response.conflict_index = Some(conflict.index.0);
                    response.conflict_term = conflict.term.map(|term| term.0);
                }
                respond(response, RpcKind::Append);
            }
            Message::InstallSnapshotResponse { .. } => {
                respond(RpcResponse::new(term, true), RpcKind::Snapshot);
            }
            // The configuration and the inputs lead to none of these.
            Message::RequestPreVote { .. }
            | Message::TimeoutNow
            | Message::ReadIndex { .. }
            | Message::ReadIndexResponse { .. } => {}
        }
    }
}
