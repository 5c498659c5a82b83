//! Writes a run of our own simulation as a trace, with the facts that the tap sees.

use kvraft_core::raft::{self, Role};
use kvraft_core::scenario::Scenario;
use kvraft_core::session::Session;
use kvraft_core::sim::{Address, Event, MessageId, Node, Status, Summary};
use kvraft_core::types::{EntryId, NodeId};
use kvraft_engine::hash::fingerprint;
use serde_json::{Value, json};
use std::collections::BTreeMap;

/// A run and its trace.
pub struct Traced {
    pub session: Session,
    pub lines: Vec<Value>,
    /// Whether the run has something that the labs do not: other members, or a disk that loses
    /// what it has confirmed.
    pub is_beyond_the_labs: bool,
    /// Each message between servers: its sender, the sender's life, its receiver and its content.
    messages: BTreeMap<MessageId, (NodeId, u32, NodeId, Summary)>,
    /// The requests that have arrived and have no response yet.
    open: Vec<MessageId>,
    /// The request of each response.
    requests: BTreeMap<MessageId, MessageId>,
    lives: BTreeMap<NodeId, u32>,
    /// For each server, a fingerprint of its last `state` line, and the log in it.
    shown: BTreeMap<NodeId, (u64, Vec<EntryId>)>,
}

/// Plays a scenario to its end, or until the trace has `most` lines.
pub fn trace(scenario: Scenario, most: usize) -> Traced {
    let (until, setup) = (scenario.until.expect("it ends"), &scenario.setup);
    let mut traced = Traced {
        lines: vec![json!({"e": "run", "servers": setup.servers, "first": 1, "messages": "all"})],
        is_beyond_the_labs: setup.members.is_some_and(|members| members < setup.servers),
        messages: BTreeMap::new(),
        open: Vec::new(),
        requests: BTreeMap::new(),
        lives: BTreeMap::new(),
        shown: BTreeMap::new(),
        session: Session::play(scenario.into()),
    };
    for server in 1..=traced.session.world().setup().servers {
        traced.before_states(&Event::Restarted { server: NodeId(server) });
    }
    let mut seen = 0;
    while !traced.is_beyond_the_labs {
        let events: Vec<_> =
            traced.session.events_since(seen).map(|(_, one)| one.event.clone()).collect();
        seen = traced.session.event_count();
        for event in &events {
            traced.before_states(event);
        }
        traced.states();
        for event in &events {
            traced.after_states(event);
        }
        if traced.session.world().now() >= until
            || traced.lines.len() >= most
            || !traced.session.step()
        {
            break;
        }
    }
    traced
}

impl Traced {
    fn is_down(&self, server: NodeId) -> bool {
        self.session.world().node(server).is_some_and(|node| node.status() == Status::Crashed)
    }

    fn write(&mut self, mut line: Value) {
        line["t"] = self.session.world().now().0.into();
        self.lines.push(line);
    }

    #[expect(clippy::wildcard_enum_match_arm, reason = "the tap sees no other events")]
    fn before_states(&mut self, event: &Event) {
        match *event {
            Event::Restarted { server } => {
                *self.lives.entry(server).or_default() += 1;
                self.shown.remove(&server);
                self.open.retain(|open| self.messages[open].2 != server);
                self.write(json!({"e": "start", "s": server.0}));
            }
            Event::Persisted { server, .. } => self.write(json!({"e": "persist", "s": server.0})),
            Event::Delivered { message, .. } => {
                if let Some(request) = self.requests.get(&message) {
                    self.write(json!({"e": "back", "m": request.0}));
                } else if self.messages.get(&message).is_some_and(|known| known.3.is_rpc()) {
                    self.open.push(message);
                    self.write(json!({"e": "receive", "m": message.0}));
                }
            }
            Event::WritesLost { .. }
            | Event::Raft { event: raft::Event::MembershipEntered { .. }, .. } => {
                self.is_beyond_the_labs = true;
            }
            _ => {}
        }
    }

    #[expect(clippy::wildcard_enum_match_arm, reason = "the tap sees no other events")]
    fn after_states(&mut self, event: &Event) {
        match *event {
            Event::Sent {
                message,
                from: Address::Server(from),
                to: Address::Server(to),
                summary,
            } => {
                self.messages.insert(message, (from, self.lives[&from], to, summary));
                if summary.is_rpc() { self.send(message) } else { self.answer(message) }
            }
            Event::Duplicated { message, copy } => {
                if let Some(&known) = self.messages.get(&message).filter(|known| known.3.is_rpc()) {
                    self.messages.insert(copy, known);
                    self.send(copy);
                }
            }
            Event::Applied { server, ref applied } => {
                let text = fingerprint(&applied.request);
                self.write(
                    json!({"e": "apply", "s": server.0, "index": applied.id.index.0, "text": text}),
                );
            }
            Event::Restored { server, last, .. } => {
                self.write(
                    json!({"e": "apply", "s": server.0, "index": last.index.0, "snapshot": true}),
                );
            }
            // After a crash and a restart in one step, the `start` alone has ended the life.
            Event::Crashed { server } if self.is_down(server) => {
                self.write(json!({"e": "crash", "s": server.0}));
            }
            _ => {}
        }
    }

    #[expect(clippy::wildcard_enum_match_arm, reason = "the labs have no other requests")]
    fn send(&mut self, message: MessageId) {
        let (from, life, to, summary) = self.messages[&message];
        let (rpc, count, args) = match summary {
            Summary::RequestVote { term, last, .. } => (
                "vote",
                0,
                json!({"Term": term.0, "LastLogIndex": last.index.0, "LastLogTerm": last.term.0}),
            ),
            Summary::AppendEntries { term, prev, count, .. } => (
                "append",
                count,
                json!({"Term": term.0, "PrevLogIndex": prev.index.0, "PrevLogTerm": prev.term.0}),
            ),
            Summary::InstallSnapshot { term, last, .. } => {
                ("snapshot", 0, json!({"Term": term.0, "LastIncludedIndex": last.index.0}))
            }
            _ => ("request", 0, json!({})),
        };
        self.write(json!({
            "e": "send", "m": message.0, "s": from.0, "life": life, "to": to.0,
            "rpc": rpc, "count": count, "args": args,
        }));
    }

    /// Our responses do not name their request; it is the latest one that they fit.
    fn answer(&mut self, message: MessageId) {
        let (from, _, to, response) = self.messages[&message];
        let fits = |open: &MessageId| {
            let (sender, _, receiver, request) = self.messages[open];
            let outcome = match (request, response) {
                (Summary::RequestVote { .. }, Summary::RequestVoteResponse { granted, .. }) => {
                    Some(granted)
                }
                (
                    Summary::AppendEntries { prev, count, .. },
                    Summary::AppendEntriesResponse { outcome: Ok(end), .. },
                ) => (end.0 == prev.index.0 + count).then_some(true),
                _ => None,
            };
            outcome.filter(|_| (sender, receiver, request.term()) == (to, from, response.term()))
        };
        let found =
            self.open.iter().enumerate().rev().find_map(|(at, open)| Some((at, fits(open)?)));
        if let Some((at, is_granted)) = found {
            let request = self.open.remove(at);
            self.requests.insert(message, request);
            self.write(json!({"e": "answer", "m": request.0, "ok": is_granted}));
        }
    }

    fn states(&mut self) {
        let nodes =
            self.session.world().nodes().iter().filter(|node| node.status() != Status::Crashed);
        let lines: Vec<_> = nodes
            .filter_map(|node| state(node, self.shown.entry(node.id()).or_default()))
            .collect();
        for line in lines {
            self.write(line);
        }
    }
}

/// A server's `state` line, if it has changed.
fn state(node: &Node, (print, shown): &mut (u64, Vec<EntryId>)) -> Option<Value> {
    let (raft, log) = (node.raft(), node.raft().log());
    let mut matched = [0; 9];
    let role = match raft.role() {
        Role::Follower { .. } | Role::PreCandidate { .. } => "follower",
        Role::Candidate { .. } => "candidate",
        Role::Leader(leader) => {
            for (slot, server) in matched.iter_mut().zip(1..) {
                let progress = leader.progress.iter().find(|one| one.server == NodeId(server));
                *slot = progress.map_or(0, |progress| progress.match_index.0);
            }
            "leader"
        }
    };
    let (term, vote, commit) = (raft.current_term().0, raft.voted_for(), raft.commit_index().0);
    let now = fingerprint(&(term, vote, commit, role, matched, log.base(), log.last()));
    if std::mem::replace(print, now) == now {
        return None;
    }
    let ids: Vec<_> =
        log.base().index.up_to(log.last_index()).filter_map(|at| log.id_at(at)).collect();
    let keep = shown.iter().zip(&ids).take_while(|(old, new)| old == new).count();
    let entry = |id: &EntryId| format!("{}:{}", id.term.0, fingerprint(&log.entry(id.index)));
    let new: Vec<_> = ids[keep..].iter().map(entry).collect();
    *shown = ids;
    Some(json!({
        "e": "state", "s": node.id().0, "term": term, "vote": vote.map(|vote| vote.0), "role": role,
        "commit": commit, "match": matched, "base": log.base().index.0,
        "from": log.first_index().0, "keep": keep, "log": new,
    }))
}
