//! A record in a few words, by the names of the program and of Figure 2.

use super::diagram::count;
use kvraft_debugger::evidence::picture::{Exchange, Picture, Replay};
use kvraft_debugger::evidence::{
    Content, Entries, Evidence, Names, Role, RoleMark, Rpc, TestRun, Variable, What,
};
use serde::Serialize;
use std::fmt::Display;
use tsify::Tsify;

/// The program's names of its variables, or else those of Figure 2.
#[derive(Debug, Serialize, Tsify)]
pub struct NamesView {
    term: String,
    vote: String,
    commit: String,
    applied: String,
    role: String,
    log: String,
    base: String,
    next: String,
    #[serde(rename = "match")]
    matched: String,
}

impl NamesView {
    pub(super) fn new(names: &Names) -> Self {
        let name = |variable: Variable| variable.name(names).to_owned();
        Self {
            term: name(Variable::Term),
            vote: name(Variable::Vote),
            commit: name(Variable::Commit),
            applied: name(Variable::Applied),
            role: name(Variable::Role),
            log: name(Variable::Log),
            base: name(Variable::Base),
            next: name(Variable::Next),
            matched: name(Variable::Match),
        }
    }
}

pub(super) fn role_name(role: Role) -> &'static str {
    match role {
        Role::Follower => "follower",
        Role::Candidate => "candidate",
        Role::Leader => "leader",
    }
}

/// A record with its line.
#[derive(Debug, Serialize, Tsify)]
pub struct LineView {
    /// The number of the line in the file, and its text.
    line: u32,
    text: String,
    /// The `e` of the trace format.
    kind: &'static str,
    /// The server at which it happens.
    server: Option<u32>,
    /// The other end of its message, link or vote.
    peer: Option<u32>,
    /// Its facts, such as `Term 2`.
    fields: Vec<String>,
    /// The place in the source that it names.
    at: Option<String>,
    /// The number of its message in `RecordedRun.events`.
    message: Option<usize>,
    is_guess: bool,
    is_after_death: bool,
}

impl LineView {
    pub(super) fn new(file: &Evidence, run: &TestRun, replay: &Replay, at: usize) -> Option<Self> {
        let record = run.records.get(at)?;
        let exchange = replay.exchanges().of(at);
        let mut view = Self {
            line: record.line,
            text: file.lines.get(record.line).to_owned(),
            kind: kind(&record.what),
            server: Picture::place_of(&record.what, exchange).map(|id| id.0),
            peer: None,
            fields: Vec::new(),
            at: file.place(run, at).map(str::to_owned),
            message: None,
            is_guess: record.is_guess,
            is_after_death: record.is_after_death,
        };
        match exchange {
            Some(exchange) => view.add_message(file, run, exchange),
            None => view.add_facts(&record.what, &NamesView::new(&run.names), &file.entries),
        }
        Some(view)
    }

    fn add(&mut self, name: &str, value: Option<impl Display>) {
        self.fields.extend(value.map(|value| format!("{name} {value}").trim().to_owned()));
    }

    fn add_others(&mut self, file: &Evidence, run: &TestRun, steps: &[Option<usize>]) {
        let mut others = steps.iter().flatten().map(|at| file.other_fields(run, *at));
        for (name, value) in others.find(|others| !others.is_empty()).unwrap_or_default() {
            self.add(&name, Some(value));
        }
    }

    fn add_message(&mut self, file: &Evidence, run: &TestRun, exchange: &Exchange) {
        let is_at_receiver = matches!(self.kind, "receive" | "answer");
        self.peer = if is_at_receiver { exchange.from } else { exchange.to }.map(|id| id.0);
        let is_reply = matches!(self.kind, "answer" | "back");
        let sent = if is_reply { exchange.handled() } else { Some(exchange.sent) };
        self.message = sent.map(|sent| sent + 1);
        let unknown = Content::default();
        let request = exchange.request(run).unwrap_or(&unknown);
        let (rpc, entry, result) = match request.rpc {
            Some(Rpc::Vote) => ("RequestVote", "LastLog", "VoteGranted"),
            Some(Rpc::PreVote) => ("PreVote", "LastLog", "VoteGranted"),
            Some(Rpc::Append) => ("AppendEntries", "PrevLog", "Success"),
            Some(Rpc::Snapshot) => ("InstallSnapshot", "LastIncluded", "Success"),
            Some(Rpc::Other) | None => ("RPC", "", "Success"),
        };
        if is_reply {
            let reply = exchange.reply(run).unwrap_or(&unknown);
            self.add("", reply.is_granted.is_none().then_some(rpc));
            self.add(result, reply.is_granted);
            self.add("Term", reply.term);
            self.add_others(file, run, &[exchange.answered, exchange.returned]);
            return;
        }
        self.add("", Some(rpc));
        self.add("Term", request.term);
        self.add(&format!("{entry}Index"), request.index);
        self.add(&format!("{entry}Term"), request.index_term);
        self.add("len(Entries)", count(request));
        self.add("LeaderCommit", request.commit);
        self.add_others(file, run, &[Some(exchange.sent)]);
    }

    #[expect(clippy::wildcard_enum_match_arm, reason = "the others have no facts but their kind")]
    fn add_facts(&mut self, what: &What, names: &NamesView, entries: &Entries) {
        match what {
            What::Shown { state, .. } => {
                self.add(&names.term, state.term);
                self.add(&names.vote, state.vote);
                if let Some(RoleMark::Named(role)) = state.role {
                    self.add("", Some(role_name(role)));
                }
                self.add(&names.commit, state.commit);
                self.add(&names.applied, state.applied);
                self.add(
                    "len(log)",
                    state.log.as_ref().map(|log| log.keep.saturating_add(log.entries.len())),
                );
                self.add("", state.at.as_ref());
            }
            What::Role { term, .. } => self.add(&names.term, *term),
            What::Voted { candidate, term, .. } => {
                self.peer = Some(candidate.0);
                self.add(&names.term, *term);
            }
            What::Committed { index, .. } | What::Compacted { index, .. } => {
                self.add("index", Some(index));
            }
            What::Restored { index, .. } => self.add("SnapshotIndex", Some(index)),
            What::Applied { index, entry, .. } => {
                self.add("index", Some(index));
                self.add("", entry.map(|entry| &entries.get(entry).text));
            }
            What::Proposed { index, entry, .. } => {
                self.add("index", *index);
                self.add("", Some(&entries.get(*entry).text));
            }
            What::Told { term, is_leader, .. } => {
                self.add("term", Some(term));
                self.add("isLeader", Some(is_leader));
            }
            What::Stalled(stall) => self.add(&stall.at, Some(&stall.text)),
            What::Linked { to, .. } => self.peer = Some(to.0),
            _ => {}
        }
    }
}

fn kind(what: &What) -> &'static str {
    match what {
        What::Shown { .. } => "state",
        What::Role { role, .. } => role_name(*role),
        What::Voted { .. } => "vote",
        What::Committed { .. } => "commit",
        What::Applied { .. } | What::Restored { .. } => "apply",
        What::Told { .. } => "told",
        What::Proposed { .. } => "propose",
        What::Stalled(_) => "stall",
        What::Compacted { .. } => "snapshot",
        What::Persisted { .. } => "persist",
        What::Sent { .. } => "send",
        What::Received { .. } => "receive",
        What::Answered { .. } => "answer",
        What::Returned { .. } => "back",
        What::Lost { .. } => "lost",
        What::Crashed { .. } => "crash",
        What::Started { .. } => "start",
        What::Linked { is_up: true, .. } => "mend",
        What::Linked { is_up: false, .. } => "cut",
        What::Said { .. } => "say",
    }
}
