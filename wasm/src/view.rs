//! The views that are passed to JavaScript: plain data, read through getters. Their TypeScript
//! types are generated from this file (tsify), so that they are never written twice. Numbers are
//! ticks (virtual ms), log indexes, terms or ids; servers and clients count from 1.

#![expect(missing_docs, reason = "fields are named as in Figure 2; others have their line")]

use crate::command::{AnswerView, CommandView};
use crate::error::by_name;
use crate::frame::call_of;
use kvraft_engine::kv::{Answer, Op, Word};
use kvraft_engine::raft::{self, Entry, Pace, Payload, Role, without_count};
use kvraft_engine::sentence::Sentence;
use kvraft_engine::types::{LogIndex, NodeId, RequestNumber, Tick};
use kvraft_sim::check::{self, Property, Report};
use kvraft_sim::sim::{Client, Node, Operation, World};
use serde::Serialize;
use tsify::Tsify;

/// The options of a session. Missing fields have their defaults.
#[derive(Debug, Clone, Default, Serialize, Tsify)]
pub struct SessionOptions {
    /// Number of servers, 1 to 9; 5 by default.
    #[tsify(optional)]
    pub servers: Option<u32>,
    /// Number of clients, 0 to 50; 2 by default.
    #[tsify(optional)]
    pub clients: Option<u32>,
    /// Seed: a decimal unsigned 64-bit integer; 1 by default. It is a string because JavaScript
    /// numbers are exact only up to 2^53.
    #[tsify(optional)]
    pub seed: Option<String>,
    /// Ticks after which a call gives up with `ErrTimeout`; 8000 by default.
    #[tsify(optional)]
    pub request_timeout: Option<u32>,
    /// How many of the servers, the first ones, are members at the start; all by default.
    #[tsify(optional)]
    pub members: Option<u32>,
    /// PreVote, CheckQuorum, leader stickiness and leases; off by default, as in the paper's Figure 2.
    #[tsify(optional)]
    pub production: Option<bool>,
    /// Bytes of applied entries after which a server takes a snapshot; never by default.
    #[tsify(optional)]
    pub max_raft_state: Option<u32>,
}

/// The status of a server.
#[derive(Debug, Clone, Copy, Serialize, Tsify)]
#[serde(rename_all = "lowercase")]
pub enum Status {
    /// It runs.
    Up,
    /// It is down, and only its disk is left.
    Crashed,
    /// Its process is suspended.
    Paused,
}

/// A server's role (Figure 4). A crashed server is shown as `follower`, the role in which it
/// restarts.
#[derive(Debug, Clone, Copy, Serialize, Tsify)]
#[serde(rename_all = "lowercase")]
pub enum RoleName {
    Follower,
    Candidate,
    Leader,
}

/// Everything about one server (the inspector).
#[derive(Debug, Clone, Serialize, Tsify)]
pub struct ServerView {
    pub id: u32,
    pub status: Status,
    pub role: RoleName,
    /// The "persistent state" of Figure 2, as the server believes it.
    pub current_term: u64,
    pub voted_for: Option<u32>,
    pub first_index: u64,
    pub last_index: u64,
    pub last_term: u64,
    /// The "volatile state" of Figure 2.
    pub commit_index: u64,
    pub last_applied: u64,
    /// The server that it believes to be the leader of its term.
    pub leader: Option<u32>,
    /// Ticks until its timer fires (the election timeout, or the leader's next heartbeat); none if
    /// it is down.
    pub timer: Option<u64>,
    /// The votes that a candidate has received, its own included.
    pub votes: Vec<u32>,
    /// The leader's view of each follower.
    pub peers: Vec<PeerView>,
    pub disk: DiskView,
    /// The latest snapshot, if there is one: index and term of the last entry it covers, and its bytes.
    pub snapshot: Option<[u64; 3]>,
    /// The first 200 keys of the key/value store, in order. Values longer than 200 characters are
    /// cut, with an ellipsis.
    pub store: Vec<PairView>,
    /// The number of keys in the store.
    pub store_keys: u32,
    pub sessions: Vec<SessionView>,
    pub waiting: Vec<WaitingView>,
}

#[derive(Debug, Clone, Serialize, Tsify)]
pub struct PeerView {
    pub server: u32,
    pub next_index: u64,
    pub match_index: u64,
    /// `probe`, `replicate` or `snapshot`.
    pub state: String,
}

/// The state that would survive a crash now.
#[derive(Debug, Clone, Serialize, Tsify)]
pub struct DiskView {
    pub current_term: u64,
    pub voted_for: Option<u32>,
    pub last_index: u64,
    /// Writes that were given to the disk but are not durable yet.
    pub pending_writes: u32,
    /// The first twenty of these writes, four numbers for each: the kind (0 term and vote, 1
    /// entries, 2 a snapshot); the term, the first index, or the last index of the snapshot; the
    /// server voted for, the last index, or the size of the snapshot in bytes; the tick at which
    /// its sync ends. 0 means none.
    pub queue: Vec<[u64; 4]>,
    /// Writes that the disk has reported as durable, but that a crash would lose.
    pub claimed: u32,
}

#[derive(Debug, Clone, Serialize, Tsify)]
pub struct PairView {
    pub key: String,
    pub value: String,
    /// The whole key, only if `key` is cut.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub whole_key: Option<String>,
}

/// One row of the duplicate table: a client's last applied request and its cached result.
#[derive(Debug, Clone, Serialize, Tsify)]
pub struct SessionView {
    pub client: u32,
    pub number: u64,
    pub result: String,
}

/// A request waiting at (index, term).
#[derive(Debug, Clone, Serialize, Tsify)]
pub struct WaitingView {
    pub index: u64,
    pub term: u64,
    pub client: u32,
    pub number: u64,
}

/// A window of all servers' logs, aligned by index.
#[derive(Debug, Clone, Serialize, Tsify)]
pub struct LogsView {
    /// The first index of the window, which includes both ends; for empty logs, `from` is 1 and
    /// `to` is 0.
    pub from: u64,
    pub to: u64,
    pub servers: Vec<LogView>,
}

#[derive(Debug, Clone, Serialize, Tsify)]
pub struct LogView {
    pub server: u32,
    pub first_index: u64,
    pub last_index: u64,
    pub commit_index: u64,
    pub last_applied: u64,
    /// The entries up to this index would survive a crash.
    pub durable_index: u64,
    /// The server's entries in the window. The first has index `max(from, first_index)`.
    pub entries: Vec<EntryView>,
}

#[derive(Debug, Clone, Default, Serialize, Tsify)]
pub struct EntryView {
    pub term: u64,
    /// The command as typed (`put x 1`), `no-op` for a leader's first entry. Cut at 60 characters.
    pub text: String,
    /// The client's id and the number of its request; 0 for a no-op, and for entries that were in
    /// the log at the start.
    pub client: u32,
    pub number: u64,
    /// The command, if the entry has one. An entry without `command` and `members` is a no-op.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub command: Option<CommandView>,
    /// The new members, if the entry changes them.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub members: Option<MembersView>,
}

/// The members of the cluster.
#[derive(Debug, Clone, Serialize, Tsify)]
pub struct MembersView {
    pub voters: Vec<u32>,
    /// The voters before the change; empty except in joint consensus.
    pub outgoing: Vec<u32>,
    pub learners: Vec<u32>,
}

/// A client and its requests.
#[derive(Debug, Clone, Serialize, Tsify)]
pub struct ClientView {
    pub id: u32,
    /// The server that its Clerk asks next: the leader, as far as it knows.
    pub target: u32,
    /// The current request, if any, with its number, its start and the number of attempts so far.
    pub request: Option<String>,
    pub number: u64,
    pub since: u64,
    pub attempts: u32,
    /// Commands that wait for the current one to finish.
    pub queued: u32,
    /// The client's last 50 operations, oldest first, as far as they are among the last 4096 of all
    /// clients.
    pub history: Vec<OperationView>,
    /// Ticks after which it gives up a call; none if it never does.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub patience: Option<u64>,
}

#[derive(Debug, Clone, Serialize, Tsify)]
pub struct OperationView {
    pub client: u32,
    pub number: u64,
    pub command: String,
    /// Tick of the call, and of the return; there is none while the call is under way.
    pub call: u64,
    pub returned: Option<u64>,
    /// `OK`, a value, `ErrNoKey`, `ErrTimeout`, …; empty while under way.
    pub result: String,
    pub outcome: OutcomeName,
    /// `command` as typed data. Every operation has it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub request: Option<CommandView>,
    /// `result` as typed data; none if the client has no answer.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub answer: Option<AnswerView>,
}

#[derive(Debug, Clone, Copy, Serialize, Tsify)]
#[serde(rename_all = "lowercase")]
pub enum OutcomeName {
    /// The call is under way.
    Pending,
    /// The store executed it (this includes ErrNoKey: a definite answer).
    Done,
    /// The Clerk gave up: the command may or may not have been executed.
    Unknown,
}

/// A judge: it checks one property all the time.
#[derive(Debug, Clone, Serialize, Tsify)]
pub struct JudgeView {
    /// Stable id, one of `Property::ALL`: `election-safety`, `leader-append-only`, ..., `requests-finish`.
    pub id: String,
    /// The number of checks so far.
    pub checks: u64,
    pub violations: u32,
}

/// A violation that a judge has found, with the facts that are needed to translate it.
#[derive(Debug, Clone, Serialize, Tsify)]
pub struct ViolationView {
    pub judge: &'static str,
    pub tick: u64,
    /// One sentence with all facts (English).
    pub text: String,
    /// The stable code of the sentence: `two-leaders`, `voted-twice`, …
    pub code: &'static str,
    /// The facts in the sentence, by name, as in an error. Servers and clients are `server`,
    /// `leader`, `first`, `second`, `candidate`, `client`, and, with commas between them, `voters`
    /// and `holders`.
    #[serde(serialize_with = "by_name")]
    #[tsify(type = "Record<string, string | string[]>")]
    pub facts: Sentence,
    /// The servers and the clients in the sentence, each once, in its order.
    #[tsify(optional)]
    pub servers: Vec<u32>,
    #[tsify(optional)]
    pub clients: Vec<u32>,
    /// The index of the entry that it is about, or of the first of several entries.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub index: Option<u64>,
    /// The term of that entry, if the sentence has it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub term: Option<u64>,
}

/// The result of a line at the console.
#[derive(Debug, Clone, Serialize, Tsify)]
#[serde(tag = "kind", rename_all = "kebab-case")]
pub enum Outcome {
    /// A request was given to a client. Its reply arrives as an event with these numbers.
    Submitted { client: u32, number: u64 },
    /// A fault or setting took effect. `line` is the action as recorded (`crash leader` → `crash 3`).
    Done { line: String },
}

pub(crate) const VALUE_SHOWN: usize = 200;
const COMMAND_SHOWN: usize = 60;
const OPERATIONS_SHOWN: usize = 50;
/// The number of latest operations among which a client's calls are searched. A client that has
/// been silent for longer shows none.
const OPERATIONS_SEARCHED: usize = 4096;
const KEYS_SHOWN: usize = 200;
const WRITES_SHOWN: usize = 20;
const ENTRIES_SHOWN: u64 = 50;
/// The maximum number of rows, more than any table shows at once.
const ENTRIES_MOST: u64 = 1000;

/// Everything about one server.
pub fn server(node: &Node, now: Tick) -> ServerView {
    let server = node.server();
    let raft = server.raft();
    let durable = node.disk().durable();
    let last = raft.log().last();
    let (role, votes, peers) = match raft.role() {
        Role::Follower { .. } => (RoleName::Follower, Vec::new(), Vec::new()),
        Role::PreCandidate { votes, .. } | Role::Candidate { votes } => {
            (RoleName::Candidate, ids(votes), Vec::new())
        }
        Role::Leader(leader) => {
            (RoleName::Leader, Vec::new(), leader.progress.iter().map(peer).collect())
        }
    };
    ServerView {
        id: node.id().0,
        status: status(node.status()),
        role,
        current_term: raft.current_term().0,
        voted_for: id(without_count(raft.voted_for())),
        first_index: raft.log().first_index().0,
        last_index: last.index.0,
        last_term: last.term.0,
        commit_index: raft.commit_index().0,
        last_applied: raft.last_applied().0,
        leader: id(raft.leader()),
        timer: node.timer().map(|(_, due)| due.since(now)),
        votes,
        peers,
        disk: DiskView {
            current_term: durable.current_term.0,
            voted_for: id(without_count(durable.voted_for)),
            last_index: node.disk().last_index().0,
            pending_writes: small(node.disk().pending()),
            queue: node.disk().queue().take(WRITES_SHOWN).map(write).collect(),
            claimed: small(node.disk().claimed()),
        },
        snapshot: raft.snapshot().map(|snapshot| {
            [snapshot.last.index.0, snapshot.last.term.0, snapshot.data.len() as u64]
        }),
        store_keys: small(server.store().len()),
        store: server
            .store()
            .iter()
            .take(KEYS_SHOWN)
            .map(|(key, value)| PairView {
                key: cut(key, VALUE_SHOWN),
                value: cut(value, VALUE_SHOWN),
                whole_key: key.char_indices().nth(VALUE_SHOWN).map(|_| String::from(&**key)),
            })
            .collect(),
        sessions: server
            .sessions()
            .iter()
            .map(|(client, number, result)| SessionView {
                client: client.0,
                number: asked(number).unwrap_or(0),
                result: answer(result),
            })
            .collect(),
        waiting: server
            .waiting()
            .map(|(index, waiting)| WaitingView {
                index: index.0,
                term: waiting.term.0,
                client: waiting.client.0,
                number: asked(waiting.number).unwrap_or(0),
            })
            .collect(),
    }
}

fn write((write, due): (&raft::Write<Op>, Option<Tick>)) -> [u64; 4] {
    let due = due.map_or(0, |tick| tick.0);
    match write {
        raft::Write::HardState { current_term, voted_for } => {
            [0, current_term.0, without_count(*voted_for).map_or(0, |NodeId(id)| id.into()), due]
        }
        raft::Write::Log { first, entries } => {
            [1, first.0, (first.0 + entries.len() as u64).saturating_sub(1), due]
        }
        raft::Write::Snapshot(snapshot) => {
            [2, snapshot.last.index.0, snapshot.data.len() as u64, due]
        }
    }
}

fn status(status: kvraft_sim::sim::Status) -> Status {
    match status {
        kvraft_sim::sim::Status::Up => Status::Up,
        kvraft_sim::sim::Status::Crashed => Status::Crashed,
        kvraft_sim::sim::Status::Paused => Status::Paused,
    }
}

fn peer(progress: &raft::Progress) -> PeerView {
    let state = match &progress.pace {
        Pace::Probe { .. } => "probe",
        Pace::Replicate => "replicate",
        Pace::Snapshot { .. } => "snapshot",
    };
    PeerView {
        server: progress.server.0,
        next_index: progress.next_index.0,
        match_index: progress.match_index.0,
        state: state.to_owned(),
    }
}

/// The logs from index `from` to `to`, limited to the entries that exist; with 0 and 0 the last 50.
pub fn logs(world: &World, from: u64, to: u64) -> LogsView {
    let longest = world.nodes().iter().map(|node| node.raft().log().last_index().0).max();
    let longest = longest.unwrap_or(0);
    let to = if to == 0 { longest } else { to.min(longest) };
    let from = if from == 0 { (to + 1).saturating_sub(ENTRIES_SHOWN) } else { from };
    let from = from.max(to.saturating_sub(ENTRIES_MOST)).max(1);
    let servers = world.nodes().iter().map(|node| log(node, from, to)).collect();
    LogsView { from, to, servers }
}

fn log(node: &Node, from: u64, to: u64) -> LogView {
    let raft = node.raft();
    let count = usize::try_from((to + 1).saturating_sub(from)).unwrap_or(0);
    let first = raft.log().first_index();
    let gone = usize::try_from(first.0.saturating_sub(from)).unwrap_or(usize::MAX);
    let start = LogIndex(from).max(first).previous();
    let entries = raft.log().after(start, count.saturating_sub(gone));
    LogView {
        server: node.id().0,
        first_index: first.0,
        last_index: raft.log().last_index().0,
        commit_index: raft.commit_index().0,
        last_applied: raft.last_applied().0,
        durable_index: node.disk().last_index().0.min(raft.log().last_index().0),
        entries: entries.iter().map(entry).collect(),
    }
}

fn entry(entry: &Entry<Op>) -> EntryView {
    let mut view = EntryView { term: entry.term.0, ..EntryView::default() };
    view.text = match &entry.payload {
        Payload::Noop => "no-op".to_owned(),
        Payload::Membership(members) => {
            view.members = Some(MembersView {
                voters: ids(members.voters()),
                outgoing: ids(members.outgoing()),
                learners: ids(members.learners()),
            });
            cut(&format!("members {members}"), COMMAND_SHOWN)
        }
        Payload::Command(request) => {
            view.client = asked(request.number).map_or(0, |_| request.client.0);
            view.number = asked(request.call()).unwrap_or(0);
            view.command = Some((&request.command).into());
            command(&request.command)
        }
    };
    view
}

/// One client and its last calls.
pub fn client(world: &World, client: &Client) -> ClientView {
    let clerk = client.clerk();
    // Searches backwards and stops after a limit, because this is called many times a second.
    let latest = world.history().iter().rev().take(OPERATIONS_SEARCHED);
    let own = latest.filter(|operation| operation.client == clerk.id());
    let mut latest: Vec<&Operation> = own.take(OPERATIONS_SHOWN).collect();
    latest.reverse();
    ClientView {
        id: clerk.id().0,
        target: clerk.target().0,
        request: clerk.request().map(|request| command(&request.command)),
        number: clerk.last_number().0,
        since: call_of(world, client).map_or(0, |tick| tick.0),
        attempts: clerk.attempts(),
        queued: small(client.queue().len()),
        history: latest.into_iter().map(operation).collect(),
        patience: clerk.config().give_up_after,
    }
}

/// One call.
pub fn operation(operation: &Operation) -> OperationView {
    let (result, outcome) = result(operation, VALUE_SHOWN);
    OperationView {
        client: operation.client.0,
        number: operation.number.0,
        command: command(&operation.command),
        call: operation.call.0,
        returned: operation.returned.map(|tick| tick.0),
        result,
        outcome,
        request: Some((&operation.command).into()),
        answer: operation.answer.as_ref().map(AnswerView::from),
    }
}

/// How a call has ended. A value in the text is cut at `most` characters.
pub(crate) fn result(operation: &Operation, most: usize) -> (String, OutcomeName) {
    match (&operation.answer, operation.returned) {
        (Some(found), _) => (answer_within(found, most), OutcomeName::Done),
        (None, Some(_)) => ("ErrTimeout".to_owned(), OutcomeName::Unknown),
        (None, None) => (String::new(), OutcomeName::Pending),
    }
}

/// One judge.
pub fn judge(report: &Report, property: Property) -> JudgeView {
    JudgeView {
        id: property.id().to_owned(),
        checks: report.checks(property),
        violations: u32::try_from(report.breaches(property)).unwrap_or(u32::MAX),
    }
}

/// One violation.
pub fn violation(violation: &check::Violation) -> ViolationView {
    let check::Violation { tick, breach } = violation;
    let facts = breach.sentence();
    let (judge, text) = (breach.property().id(), facts.to_string());
    let subjects = breach.subjects();
    ViolationView {
        judge,
        tick: tick.0,
        text,
        code: breach.code(),
        facts,
        servers: ids(&subjects.servers),
        clients: subjects.client.map_or(Vec::new(), |client| vec![client.0]),
        index: subjects.index.map(|index| index.0),
        term: subjects.term.map(|term| term.0),
    }
}

fn ids(servers: &[NodeId]) -> Vec<u32> {
    servers.iter().map(|server| server.0).collect()
}

pub(crate) fn id(server: Option<NodeId>) -> Option<u32> {
    server.map(|server| server.0)
}

/// An answer as it is displayed: values are shown without quotes or escapes.
pub fn answer(answer: &Answer) -> String {
    answer_within(answer, VALUE_SHOWN)
}

fn answer_within(answer: &Answer, most: usize) -> String {
    match answer {
        Answer::Value(value) => cut(value, most),
        Answer::Versioned { value, version } => {
            format!("{} (version {version})", cut(value, most))
        }
        Answer::Ok
        | Answer::NoKey
        | Answer::CasFailed { .. }
        | Answer::WrongVersion { .. }
        | Answer::Maybe
        | Answer::ValueTooLong => cut(&answer.to_string(), most),
    }
}

/// A command as typed. It is shortened before it is printed, because its value may be a megabyte
/// long.
pub(crate) fn command(command: &kvraft_engine::kv::Command) -> String {
    if command.values().all(|value| value.len() <= COMMAND_SHOWN) {
        return cut(&command.to_string(), COMMAND_SHOWN);
    }
    let mut text = format!("{} {}", command.verb(), Word(&cut(command.key(), COMMAND_SHOWN)));
    for value in command.values() {
        text.push(' ');
        text.push_str(&Word(&cut(value, COMMAND_SHOWN)).to_string());
    }
    cut(&text, COMMAND_SHOWN)
}

/// At most `most` characters, with an ellipsis if some were cut.
pub(crate) fn cut(text: &str, most: usize) -> String {
    match text.char_indices().nth(most) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None => text.to_owned(),
    }
}

/// The number of a request; none for an entry that was in the log at the start, because it has no
/// client.
fn asked(number: RequestNumber) -> Option<u64> {
    Some(number.call().0).filter(|&number| number != u64::MAX)
}

fn small(count: usize) -> u32 {
    u32::try_from(count).unwrap_or(u32::MAX)
}
