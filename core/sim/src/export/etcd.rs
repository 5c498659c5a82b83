//! A trace in the vocabulary of etcd-io/raft's trace validation (its `state_trace.go`): JSON Lines,
//! one event each, with the state of the server where it happens. It is made for a specification of
//! this Raft. Theirs, `tla/Traceetcdraft.tla`, does not accept it, for the reasons below.
//!
//! ```text
//! {"tag":"trace","ts":1000000000.164000003,"event":{"name":"BecomeCandidate","nid":"3","state":{"term":1,"vote":"3","commit":0},"role":"StateCandidate","log":0,"applied":0,"conf":[["1","2","3"],[]]}}
//! ```
//!
//! `ts` is in seconds, like theirs, starting at 1,000,000,000. Each line has a different one, and
//! all have the same length, because their tools sort lines by this text and must not change the
//! order. `nid`, `vote`, `from` and `to` are the number of a server as a text, `"0"` for none.
//! `log` is the index of the last entry. `conf` has the voters and, during a change, the old
//! voters. Lines about messages have a `msg`, and lines about membership changes a `prop.cc`, with
//! the same fields as theirs.
//!
//! # The names of our events
//!
//! | our event | theirs |
//! | --- | --- |
//! | the start, `Restarted` | `InitState`, with what the disk holds |
//! | `Sent`, `Delivered`: RequestVote | `SendRequestVoteRequest`, `ReceiveRequestVoteRequest`: `MsgVote`; `index` and `logTerm` are the candidate's last |
//! | … RequestVoteResponse | `SendRequestVoteResponse`, `ReceiveRequestVoteResponse`: `MsgVoteResp` |
//! | … AppendEntries | `SendAppendEntriesRequest`, `ReceiveAppendEntriesRequest`: `MsgApp`, a heartbeat as well, because it has `prev`; `index` and `logTerm` are `prev`, `entries` their number |
//! | … AppendEntriesResponse | `SendAppendEntriesResponse`, `ReceiveAppendEntriesResponse`: `MsgAppResp`; `index` is the match index, or for a refusal that of `prev`, with the conflict in `rejectHint` and `logTerm` |
//! | … the last chunk of an InstallSnapshot | `SendAppendEntriesRequest`, `ReceiveAppendEntriesRequest`: `MsgSnap`; `entries` is the last index it covers |
//! | … other chunks, InstallSnapshotResponse, RequestPreVote and RequestPreVoteResponse, TimeoutNow, ReadIndex and ReadIndexResponse, Request and Reply | none |
//! | `ElectionStarted` | `BecomeCandidate` |
//! | `BecameLeader` | `BecomeLeader` |
//! | `SteppedDown`, and a follower that enters a later term | `BecomeFollower` |
//! | `Appended` by a leader: a command or no-op | `Replicate`, with the state before the entry is added |
//! | `MembershipEntered` | `ApplyConfChange`, with `newconf`; before it, at the leader that started the change, `ChangeConf` with `changes` |
//! | `Truncated` | `ApplyConfChange`, if a membership was removed with the entries |
//! | `Committed` by a leader | `Commit` |
//! | `Appended` and `Committed` by others, `SnapshotInstalled`, `VoteGranted`, `Applied`, `Restored` | none: the state of the next line shows them |
//! | `VoteRefused`, `AppendRefused` | none: `reject` in the response shows it |
//! | `PreVoteStarted`, `PreVoteGranted`, `PreVoteRefused`, `TransferStarted`, `TransferAbandoned`, `ChangeAbandoned`, `FollowerLostEntries`, `QuorumLost`, `Compacted`, `Ignored` | none |
//! | `Persisted`, `Written`, `DiskFull`, `WritesLost`, `Crashed`, `Paused`, `Resumed` | none |
//! | `Duplicated`, `Dropped`, `Held`, `Released`, `Cut`, `Mended`, `Partitioned`, `Bridged`, `CutOneWay`, `Healed`, `Calmed`, `Tuned`, `Called`, `Returned` | none: the network, its faults and the clients are not part of the trace |
//!
//! # Differences that a specification must allow for
//!
//! - Their events `Ready`, `Advance`, `Bootstrap`, `ReduceNextIndex` and `ReceiveSnapshot` never
//!   occur; in their specification, messages are sent only with `Ready`. A server sends no messages
//!   to itself: it counts its own vote and its own log when they are durable. There is no entry for
//!   the first membership: a log begins empty, in term 0.
//! - The line of a message is written when it leaves, which is after the writes that it relies on
//!   are durable. The state may have changed in the meantime, such as `log` and `commit` at
//!   `SendAppendEntriesResponse`. The `term` of the message itself shows when it was created.
//! - A `Receive…` has the state before the message was handled. A paused server receives a message
//!   when it arrives, and responds after it is resumed.
//! - A membership takes effect when it enters the log, as in the paper (§6), not when it is
//!   applied, as in etcd: `ApplyConfChange` comes with the entry. A change of several voters goes
//!   through a joint configuration.

use super::on_the_way::OnTheWay;
use crate::sim::{Address, Event, Status, Summary, World};
use kvraft_engine::kv::Op;
use kvraft_engine::raft::{self, Membership, Role};
use kvraft_engine::types::{EntryId, LogIndex, NodeId, Term};
use std::collections::VecDeque;
use std::fmt::{self, Write};
use std::sync::Arc;

/// Writes the trace, one step of the world after another.
#[derive(Debug)]
pub(super) struct Etcd {
    /// The state of each server, S1 first.
    states: Vec<State>,
    messages: OnTheWay<Summary>,
    /// The tick of the latest line, and the number of lines with this tick.
    written: (u64, u64),
}

/// The state of a server, as shown in a trace.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct State {
    term: Term,
    voted_for: Option<NodeId>,
    commit: LogIndex,
    applied: LogIndex,
    last: LogIndex,
    role: &'static str,
    /// The memberships in its log with the indexes of their entries, oldest first.
    memberships: Vec<(LogIndex, Arc<Membership>)>,
}

/// The second at which runs begin. It is so large that all times have the same number of digits.
const EPOCH: u64 = 1_000_000_000;

const FOLLOWER: &str = "StateFollower";
const PRE_CANDIDATE: &str = "StatePreCandidate";
const CANDIDATE: &str = "StateCandidate";
const LEADER: &str = "StateLeader";

impl State {
    fn of(server: &raft::Server<Op>) -> Self {
        Self::with(server, vec![(LogIndex::ZERO, Arc::new(server.membership().clone()))])
    }

    fn with(server: &raft::Server<Op>, memberships: Vec<(LogIndex, Arc<Membership>)>) -> Self {
        Self {
            term: server.current_term(),
            voted_for: raft::without_count(server.voted_for()),
            commit: server.commit_index(),
            applied: server.last_applied(),
            last: server.log().last_index(),
            role: match server.role() {
                Role::Follower { .. } => FOLLOWER,
                Role::PreCandidate { .. } => PRE_CANDIDATE,
                Role::Candidate { .. } => CANDIDATE,
                Role::Leader(_) => LEADER,
            },
            memberships,
        }
    }

    fn membership(&self) -> Arc<Membership> {
        self.memberships.last().map_or_default(|(_, membership)| membership.clone())
    }

    /// Adopts the changes that no event reported.
    fn settle(&mut self, server: &raft::Server<Op>) {
        let is_known =
            self.memberships.last().is_some_and(|(_, one)| **one == *server.membership());
        *self = if is_known {
            Self::with(server, std::mem::take(&mut self.memberships))
        } else {
            Self::of(server)
        };
    }

    /// Updates the log after an event, and writes the lines for it.
    fn write_log(
        &mut self,
        (server, event): (NodeId, &raft::Event),
        next: Option<&Event>,
        mut push: impl FnMut(&Self, &str, &str),
    ) {
        if let raft::Event::Appended { last, .. } = event {
            let is_membership = matches!(next, Some(Event::Raft {
                server: at, event: raft::Event::MembershipEntered { index, .. },
            }) if (*at, *index) == (server, last.index));
            if self.role == LEADER && !is_membership {
                push(self, "Replicate", "");
            }
            self.last = last.index;
        } else if let raft::Event::Truncated { from, .. } = event {
            let before = self.clone();
            self.last = from.previous();
            let kept = self.memberships.iter().skip(1).take_while(|(at, _)| at < from).count();
            self.memberships.truncate(1 + kept);
            if self.memberships.len() < before.memberships.len() {
                let before = Self { last: self.last, ..before };
                push(&before, "ApplyConfChange", &new_conf(&self.membership()));
            }
        } else if let raft::Event::MembershipEntered { index, membership } = event {
            let changes = changes(&self.membership(), membership);
            if self.role == LEADER && !changes.is_empty() {
                push(self, "ChangeConf", &changes);
            }
            push(self, "ApplyConfChange", &new_conf(membership));
            self.memberships.push((*index, membership.clone()));
        } else if let raft::Event::Committed { to, .. } = event {
            self.commit = *to;
            if self.role == LEADER {
                push(self, "Commit", "");
            }
        }
    }

    fn enter_term(&mut self, term: Term) {
        self.term = term;
        self.voted_for = None;
    }
}

impl Etcd {
    /// Starts a trace with the initial state of each server.
    pub(super) fn new(world: &World, lines: &mut VecDeque<String>) -> Self {
        let mut new = Self { states: Vec::new(), messages: OnTheWay::new(), written: (0, 0) };
        new.write(world, &[], lines);
        new
    }

    /// Adds the time to the lines from position `from` on.
    fn date(&mut self, world: &World, lines: &mut VecDeque<String>, from: usize) {
        let now = world.now().0;
        if self.written.0 != now {
            self.written = (now, 0);
        }
        let (seconds, thousandths) = (EPOCH + now / 1000, now % 1000);
        for line in lines.range_mut(from..) {
            let count = self.written.1;
            *line = format!(r#"{{"tag":"trace","ts":{seconds}.{thousandths:03}{count:06},{line}"#);
            self.written.1 += 1;
        }
    }

    /// Writes the events of one step of the world.
    pub(super) fn write(&mut self, world: &World, events: &[&Event], lines: &mut VecDeque<String>) {
        let first = lines.len();
        for node in world.nodes().iter().skip(self.states.len()) {
            let state = State::of(node.raft());
            lines.push_back(line(node.id(), &state, "InitState", ""));
            self.states.push(state);
        }
        for (at, event) in events.iter().enumerate() {
            match *event {
                Event::Sent { message, from, summary, .. } => {
                    self.messages.insert(*message, *summary);
                    self.write_message((*from, event), *summary, lines);
                }
                Event::Duplicated { message, copy } => {
                    if let Some(&summary) = self.messages.get(*message) {
                        self.messages.insert(*copy, summary);
                    }
                }
                Event::Delivered { message, to, .. } => {
                    let Some(summary) = self.messages.remove(*message) else { continue };
                    self.write_message((*to, event), summary, lines);
                    if let (Address::Server(to), Some(term)) = (*to, summary.term()) {
                        self.hear_of(world, to, term, lines);
                    }
                }
                Event::Dropped { message, .. } => {
                    self.messages.remove(*message);
                }
                Event::Raft { server, event } => {
                    let next = events.get(at + 1).copied();
                    self.write_raft((*server, event), next, lines);
                }
                Event::Applied { server, applied } => {
                    self.change(*server, |state| state.applied = applied.id.index);
                }
                Event::Restored { server, last, .. } => {
                    self.change(*server, |state| state.applied = last.index);
                }
                Event::Restarted { server } => {
                    let Some(node) = world.node(*server) else { continue };
                    let state = State::of(node.raft());
                    lines.push_back(line(*server, &state, "InitState", ""));
                    self.change(*server, |before| *before = state);
                }
                Event::Persisted { .. }
                | Event::Written { .. }
                | Event::DiskFull { .. }
                | Event::WritesLost { .. }
                | Event::Crashed { .. }
                | Event::Paused { .. }
                | Event::Resumed { .. }
                | Event::Held { .. }
                | Event::Released { .. }
                | Event::Cut { .. }
                | Event::Mended { .. }
                | Event::Partitioned { .. }
                | Event::Bridged { .. }
                | Event::CutOneWay { .. }
                | Event::Healed
                | Event::Calmed
                | Event::Tuned { .. }
                | Event::Called { .. }
                | Event::Returned { .. } => {}
            }
        }
        self.settle(world, lines);
        self.date(world, lines, first);
    }

    /// Adopts the changes of a step that no event reported.
    fn settle(&mut self, world: &World, lines: &mut VecDeque<String>) {
        for node in world.nodes().iter().filter(|node| node.status() != Status::Crashed) {
            let Some(state) = self.state_mut(node.id()) else { continue };
            let term = state.term;
            state.settle(node.raft());
            if state.term > term {
                lines.push_back(line(node.id(), state, "BecomeFollower", ""));
            }
        }
    }

    fn state_mut(&mut self, server: NodeId) -> Option<&mut State> {
        self.states.get_mut(position(server))
    }

    fn change(&mut self, server: NodeId, change: impl FnOnce(&mut State)) {
        if let Some(state) = self.state_mut(server) {
            change(state);
        }
    }

    /// Handles the term of a message that has arrived. If it is a later term, the server's current
    /// term shows whether the server adopted it.
    fn hear_of(&mut self, world: &World, server: NodeId, term: Term, lines: &mut VecDeque<String>) {
        let Some(state) = self.state_mut(server) else { return };
        let real = world.node(server).map(|node| node.raft().current_term());
        if term > state.term && real.is_some_and(|real| real >= term) {
            state.enter_term(term);
            // A candidate or leader that steps down has an event of its own.
            if state.role == FOLLOWER {
                lines.push_back(line(server, state, "BecomeFollower", ""));
            }
        }
    }

    fn write_message(
        &self,
        (at, event): (Address, &Event),
        summary: Summary,
        lines: &mut VecDeque<String>,
    ) {
        let (Address::Server(server), Some(msg)) = (at, Msg::of(event, summary)) else { return };
        let Some(state) = self.states.get(position(server)) else { return };
        let deed = if matches!(event, Event::Sent { .. }) { "Send" } else { "Receive" };
        let name = format!("{deed}{}", msg.kind.1);
        lines.push_back(line(server, state, &name, &format!(",\"msg\":{msg}")));
    }

    fn write_raft(
        &mut self,
        (server, event): (NodeId, &raft::Event),
        next: Option<&Event>,
        lines: &mut VecDeque<String>,
    ) {
        let Some(state) = self.state_mut(server) else { return };
        let mut push = |state: &State, name: &str, more: &str| {
            lines.push_back(line(server, state, name, more));
        };
        match event {
            raft::Event::ElectionStarted { term } => {
                (state.term, state.voted_for, state.role) = (*term, Some(server), CANDIDATE);
                push(state, "BecomeCandidate", "");
            }
            raft::Event::BecameLeader { .. } => {
                state.role = LEADER;
                push(state, "BecomeLeader", "");
            }
            raft::Event::SteppedDown { term, .. } => {
                if *term > state.term {
                    state.enter_term(*term);
                }
                state.role = FOLLOWER;
                push(state, "BecomeFollower", "");
            }
            raft::Event::PreVoteStarted { .. } => state.role = PRE_CANDIDATE,
            raft::Event::VoteGranted { candidate, term } => {
                if *term > state.term {
                    state.enter_term(*term);
                    push(state, "BecomeFollower", "");
                }
                state.voted_for = Some(*candidate);
            }
            raft::Event::Appended { .. }
            | raft::Event::Truncated { .. }
            | raft::Event::MembershipEntered { .. }
            | raft::Event::Committed { .. } => state.write_log((server, event), next, push),
            raft::Event::SnapshotInstalled { last } => {
                (state.commit, state.applied) = (last.index, last.index);
                state.last = state.last.max(last.index);
            }
            raft::Event::VoteRefused { .. }
            | raft::Event::PreVoteGranted { .. }
            | raft::Event::PreVoteRefused { .. }
            | raft::Event::TransferStarted { .. }
            | raft::Event::TransferAbandoned { .. }
            | raft::Event::QuorumLost { .. }
            | raft::Event::ChangeAbandoned
            | raft::Event::FollowerLostEntries { .. }
            | raft::Event::Compacted { .. }
            | raft::Event::AppendRefused { .. }
            | raft::Event::Ignored { .. } => {}
        }
    }
}

/// The position of a server in the list.
fn position(server: NodeId) -> usize {
    server.0 as usize - 1
}

/// A line without its time: an event, and `more` members after the state.
fn line(server: NodeId, state: &State, name: &str, more: &str) -> String {
    let State { term, voted_for, commit, applied, last, role, .. } = state;
    let (nid, term, vote) = (server.0, term.0, voted_for.map_or(0, |server| server.0));
    let membership = state.membership();
    let (voters, outgoing) = (List(membership.voters()), List(membership.outgoing()));
    format!(
        r#""event":{{"name":"{name}","nid":"{nid}","state":{{"term":{term},"vote":"{vote}","commit":{commit}}},"role":"{role}","log":{last},"applied":{applied},"conf":[{voters},{outgoing}]{more}}}}}"#
    )
}

/// Prints servers as in the trace.
struct List<'a>(&'a [NodeId]);

impl fmt::Display for List<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_char('[')?;
        for (at, server) in self.0.iter().enumerate() {
            write!(f, "{}\"{}\"", if at > 0 { "," } else { "" }, server.0)?;
        }
        f.write_char(']')
    }
}

fn new_conf(membership: &Membership) -> String {
    format!(r#","prop":{{"cc":{{"newconf":{}}}}}"#, List(membership.voters()))
}

/// The members that are added, become learners, or are removed; empty if there are none.
fn changes(old: &Membership, new: &Membership) -> String {
    let is_new = |list: &[NodeId], server: &NodeId| !list.contains(server);
    let come = new.voters().iter().filter(|server| is_new(old.voters(), server));
    let learn = new.learners().iter().filter(|server| is_new(old.learners(), server));
    let had = old.voters().iter().chain(old.learners());
    let go =
        had.filter(|&&server| !new.voters().contains(&server) && !new.learners().contains(&server));
    let come = come.map(|server| (server, "AddNewServer"));
    let learn = learn.map(|server| (server, "AddLearner"));
    let go = go.map(|server| (server, "RemoveServer"));
    let mut list = String::new();
    for (server, action) in come.chain(learn).chain(go) {
        let comma = if list.is_empty() { "" } else { "," };
        // Writing to a text cannot fail.
        let _ = write!(list, r#"{comma}{{"nid":"{}","action":"{action}"}}"#, server.0);
    }
    if list.is_empty() {
        return list;
    }
    format!(r#","prop":{{"cc":{{"changes":[{list}]}}}}"#)
}

/// A message, as in the trace.
struct Msg {
    from: NodeId,
    to: NodeId,
    term: Term,
    /// Its type, and the ending of the names of its events.
    kind: (&'static str, &'static str),
    entries: u64,
    last: EntryId,
    commit: LogIndex,
    reject: bool,
    hint: LogIndex,
}

impl Msg {
    /// The message that is sent or delivered; none if their vocabulary has no equivalent.
    fn of(event: &Event, summary: Summary) -> Option<Self> {
        let (Event::Sent { from, to, .. } | Event::Delivered { from, to, .. }) = *event else {
            return None;
        };
        let (Address::Server(from), Address::Server(to)) = (from, to) else { return None };
        let of = |term, kind| Self {
            from,
            to,
            term,
            kind,
            entries: 0,
            last: EntryId::default(),
            commit: LogIndex::ZERO,
            reject: false,
            hint: LogIndex::ZERO,
        };
        match summary {
            Summary::RequestVote { term, last, .. } => {
                Some(Self { last, ..of(term, ("MsgVote", "RequestVoteRequest")) })
            }
            Summary::RequestVoteResponse { term, granted } => {
                Some(Self { reject: !granted, ..of(term, ("MsgVoteResp", "RequestVoteResponse")) })
            }
            Summary::AppendEntries { term, prev, count, leader_commit } => Some(Self {
                last: prev,
                entries: count,
                commit: leader_commit,
                ..of(term, ("MsgApp", "AppendEntriesRequest"))
            }),
            Summary::AppendEntriesResponse { term, outcome } => {
                let kind = ("MsgAppResp", "AppendEntriesResponse");
                let (index, hint, reject) = match outcome {
                    Ok(index) => (index, None, false),
                    Err(mismatch) => (mismatch.prev_index, Some(mismatch.conflict), true),
                };
                let last = EntryId::new(index, hint.and_then(|hint| hint.term).unwrap_or_default());
                let hint = hint.map_or(LogIndex::ZERO, |hint| hint.index);
                Some(Self { last, reject, hint, ..of(term, kind) })
            }
            Summary::InstallSnapshot { term, last, done: true, .. } => Some(Self {
                entries: last.index.0,
                ..of(term, ("MsgSnap", "AppendEntriesRequest"))
            }),
            Summary::InstallSnapshot { done: false, .. }
            | Summary::InstallSnapshotResponse { .. }
            | Summary::RequestPreVote { .. }
            | Summary::RequestPreVoteResponse { .. }
            | Summary::TimeoutNow { .. }
            | Summary::ReadIndex { .. }
            | Summary::ReadIndexResponse { .. }
            | Summary::Request { .. }
            | Summary::Reply { .. } => None,
        }
    }
}

impl fmt::Display for Msg {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { from, to, term, kind, entries, last, commit, reject, hint } = self;
        let (kind, term, from, to) = (kind.0, term.0, from.0, to.0);
        let (index, log_term) = (last.index, last.term.0);
        write!(f, r#"{{"type":"{kind}","term":{term},"from":"{from}","to":"{to}","#)?;
        write!(
            f,
            r#""entries":{entries},"logTerm":{log_term},"index":{index},"commit":{commit},"#
        )?;
        write!(f, r#""vote":"0","reject":{reject},"rejectHint":{hint}}}"#)
    }
}
