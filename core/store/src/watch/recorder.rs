//! Turns the steps of a server into records, for one watcher.

use super::commands;
use super::queue::{Queue, Waiting};
use super::record::{Fact, LogChange, Request, Response, Role, Told, Variables, Way};
use super::requests::{self, Head, Requests};
use crate::call::{Call, Done, Trouble};
use crate::proposal::Proposal;
use crate::watcher::{View, Watcher};
use kvraft_engine::kv::Command;
use kvraft_engine::raft::{self, Effect, Envelope, Event, Input, Membership, Server, WriteId};
use kvraft_engine::types::{LogIndex, NodeId};
use std::collections::VecDeque;

/// The highest id that a trace can name.
pub const ID_MAX: u32 = 64;
/// The number of entries at the end of a log that are told when a watcher begins.
const ENTRIES_MAX: u64 = 200;
/// A step with more effects is a gap, because telling it would hold up the server.
const EFFECTS_MAX: usize = 20_000;

/// A watcher that fills a queue, until the other end is dropped.
#[derive(Debug)]
pub struct Recorder {
    queue: Queue,
    has_calls: bool,
    /// None in a gap.
    shown: Option<Shown>,
    /// The record with which it ends.
    last: Told,
}

/// What the records since the last gap have told.
#[derive(Debug, Default)]
struct Shown {
    variables: Option<Variables>,
    /// The index of the first entry of the list that was shown.
    from: Option<LogIndex>,
    members: Option<Membership>,
    requests: Requests,
    /// The messages that wait for a write.
    held: VecDeque<(WriteId, Leaving)>,
}

#[derive(Debug)]
enum Leaving {
    Request(Head, Request),
    Response(u64, Response),
}

impl Recorder {
    /// A recorder of a server's Raft. `life` is another number for each start of the server.
    pub fn new(queue: Queue, life: u64) -> Self {
        queue.open().push(Told::Begin { life });
        Self { queue, has_calls: false, shown: None, last: Told::End }
    }

    /// The same, which also records the calls of clients.
    pub fn with_calls(mut self) -> Self {
        self.has_calls = true;
        self
    }

    /// Lets `tell` add records. After a gap, it is told that nothing was shown.
    fn record(&mut self, tell: impl FnOnce(&mut Waiting, &mut Option<Shown>)) {
        let mut waiting = self.queue.open();
        if !waiting.is_full() {
            tell(&mut waiting, &mut self.shown);
        }
        if waiting.is_full() {
            self.shown = None;
        }
    }
}

impl Watcher for Recorder {
    fn begin(&mut self, view: View<'_>) {
        self.record(|out, shown| *shown = Some(Shown::whole(view, out)));
    }

    fn step(&mut self, view: View<'_>, inputs: &[Input<Proposal>], effects: &[Effect<Proposal>]) {
        let has_calls = self.has_calls;
        self.record(|out, shown| match shown {
            None => *shown = Some(Shown::whole(view, out)),
            Some(_) if effects.len() > EFFECTS_MAX => out.give_up(),
            Some(shown) => {
                let handled =
                    inputs.first().and_then(|input| shown.input(view, input, effects, out));
                shown.state(view.raft, effects.iter().filter_map(changed_from).min(), out);
                applies(view, effects, has_calls, out);
                shown.messages(view.durable, handled, effects, out);
            }
        });
    }

    fn called(&mut self, ticket: u64, call: &Call) {
        if self.has_calls && self.shown.is_some() {
            self.record(|out, _| {
                out.push(Told::Called(ticket, commands::operation(&call.command)));
            });
        }
    }

    fn returned(&mut self, ticket: u64, result: &Result<Done, Trouble>) {
        if self.has_calls && self.shown.is_some() {
            let outcome = result.as_ref().ok().and_then(commands::outcome);
            self.record(|out, _| out.push(Told::Replied(ticket, outcome)));
        }
    }

    fn removed(&mut self) {
        // Its last state stays in the picture, where a leader or a candidate would mislead.
        let variables = self.shown.as_ref().and_then(|shown| shown.variables.as_ref());
        if variables.is_some_and(|it| it.role == Role::Follower) {
            self.last = Told::Removed;
        }
    }

    fn is_over(&self) -> bool {
        self.queue.is_abandoned()
    }
}

impl Drop for Recorder {
    fn drop(&mut self) {
        if !std::thread::panicking() {
            self.queue.open().push(self.last.clone());
        }
    }
}

impl Shown {
    fn whole(view: View<'_>, out: &mut Waiting) -> Self {
        let mut shown = Self::default();
        shown.state(view.raft, None, out);
        out.push(Told::Fact(Fact::Store(commands::store(view))));
        shown
    }

    /// Tells an input. Returns it if it is a request that gets a response.
    fn input(
        &mut self,
        view: View<'_>,
        input: &Input<Proposal>,
        effects: &[Effect<Proposal>],
        out: &mut Waiting,
    ) -> Option<Head> {
        if let Input::Persisted(_) = input {
            out.push(Told::Fact(Fact::Persisted));
            while let Some((_, leaving)) =
                self.held.pop_front_if(|(after, _)| *after <= view.durable)
            {
                self.leave(leaving, out);
            }
        }
        let Input::Receive(envelope) = input else { return None };
        if let Some(head) = Head::of(envelope) {
            effects.iter().filter_map(sent).find_map(|(_, it)| head.response(it))?;
            out.push(Told::Message(head.number(), Way::Received));
            return Some(head);
        }
        match self.requests.close(envelope, |number| out.push(Told::Message(number, Way::Lost))) {
            Some((number, response)) => out.push(Told::Message(number, Way::Returned(response))),
            // The server may count a response that is not told, so the judges must begin to count
            // again.
            None if requests::is_granted(&envelope.message) == Some(true) => self.members = None,
            None => {}
        }
        None
    }

    /// Tells what has changed. The log is as before up to `changed`.
    fn state(&mut self, raft: &Server<Proposal>, changed: Option<LogIndex>, out: &mut Waiting) {
        let (variables, members) = (variables(raft), raft.membership());
        if variables.role != Role::Follower && self.members.as_ref() != Some(members) {
            self.members = Some(members.clone());
            let [voters, outgoing, learners] =
                [members.voters(), members.outgoing(), members.learners()].map(<[_]>::to_vec);
            out.push(Told::Fact(Fact::Members { voters, outgoing, learners }));
        }
        let log = raft.log();
        let stays =
            |from: &LogIndex| log.first_index() <= *from && changed.is_none_or(|it| *from <= it);
        let (from, changed) = if let Some(from) = self.from.filter(stays) {
            (from, changed)
        } else {
            let recent = LogIndex(log.last_index().0.saturating_sub(ENTRIES_MAX)).next();
            let from = recent.max(log.first_index());
            (from, Some(from))
        };
        self.from = Some(from);
        let change = changed.map(|changed| {
            let new = log.after(changed.previous(), usize::MAX);
            let entries = new.iter().map(|it| commands::entry(it.term, &it.payload)).collect();
            LogChange { from: from.0, keep: changed.0 - from.0, entries }
        });
        if change.is_some() || self.variables.as_ref() != Some(&variables) {
            self.variables = Some(variables.clone());
            out.push(Told::Fact(Fact::State(variables, change)));
        }
    }

    /// Tells the messages of a step, each when it leaves.
    fn messages(
        &mut self,
        durable: WriteId,
        handled: Option<Head>,
        effects: &[Effect<Proposal>],
        out: &mut Waiting,
    ) {
        for (after, envelope) in effects.iter().filter_map(sent) {
            let leaving = if let Some(head) = Head::of(envelope) {
                Leaving::Request(head, head.request(&envelope.message))
            } else if let Some(head) = handled
                && let Some(response) = head.response(envelope)
            {
                Leaving::Response(head.number(), response)
            } else {
                continue;
            };
            if after <= durable {
                self.leave(leaving, out);
            } else {
                // A leader's messages wait for an earlier write than its others.
                let at = self.held.partition_point(|(other, _)| *other <= after);
                self.held.insert(at, (after, leaving));
            }
        }
        self.requests.expire(out.time(), |number| out.push(Told::Message(number, Way::Lost)));
    }

    fn leave(&mut self, leaving: Leaving, out: &mut Waiting) {
        match leaving {
            Leaving::Response(number, response) => {
                out.push(Told::Message(number, Way::Answered(response)));
            }
            Leaving::Request(head, request) => {
                if head.to().0 <= ID_MAX
                    && let Some(number) = self.requests.open(head, out.time())
                {
                    out.push(Told::Message(number, Way::Sent(head.to(), request)));
                }
            }
        }
    }
}

fn sent(effect: &Effect<Proposal>) -> Option<(WriteId, &Envelope<Proposal>)> {
    if let Effect::Send { after, envelope } = effect { Some((*after, envelope)) } else { None }
}

/// The first index at which an effect says that the log has changed.
fn changed_from(effect: &Effect<Proposal>) -> Option<LogIndex> {
    if let Effect::Event(Event::Appended { prev, .. }) = effect {
        Some(prev.index.next())
    } else if let Effect::Event(Event::Truncated { from, .. }) = effect {
        Some(*from)
    } else {
        matches!(effect, Effect::Restore(_)).then_some(LogIndex::ZERO)
    }
}

fn variables(raft: &Server<Proposal>) -> Variables {
    let last = raft.log().last_index().0;
    let (role, progress) = match raft.role() {
        raft::Role::Follower { .. } | raft::Role::PreCandidate { .. } => {
            (Role::Follower, Vec::new())
        }
        raft::Role::Candidate { .. } => (Role::Candidate, Vec::new()),
        raft::Role::Leader(leader) => {
            let of = |id| match leader.progress.iter().find(|one| one.server == id) {
                Some(one) => (one.next_index.0, one.match_index.0),
                None if id == raft.id() => (last + 1, last),
                None => (0, 0),
            };
            let highest =
                leader.progress.iter().map(|one| one.server.0).fold(raft.id().0, u32::max);
            (Role::Leader, (1..=highest.min(ID_MAX)).map(NodeId).map(of).collect())
        }
    };
    Variables {
        term: raft.current_term().0,
        vote: raft.voted_for(),
        role,
        commit: raft.commit_index().0,
        applied: raft.last_applied().0,
        base: raft.log().base().index.0,
        last,
        progress,
    }
}

/// Tells what passes between Raft and the store.
fn applies(view: View<'_>, effects: &[Effect<Proposal>], has_calls: bool, out: &mut Waiting) {
    let mut tell = |fact| out.push(Told::Fact(fact));
    let mut keys = Vec::new();
    for effect in effects {
        if let Effect::Apply { id, payload } = effect {
            let (entry, write) = (commands::entry(id.term, payload), commands::write_in(payload));
            keys.extend(write.filter(|_| !commands::is_plain(payload, &entry)).map(Command::key));
            let operation = write.filter(|_| has_calls).map(commands::operation);
            tell(Fact::Applied(id.index.0, entry, operation));
        } else if let Effect::Proposed(Ok(id)) = effect
            && let Some(entry) = view.raft.log().entry(id.index)
        {
            tell(Fact::Proposed(id.index.0, commands::entry(entry.term, &entry.payload)));
        } else if let Effect::Restore(snapshot) = effect {
            tell(Fact::Restored(snapshot.last.index.0));
            tell(Fact::Store(commands::store(view)));
        } else if let Effect::Event(Event::Compacted { last }) = effect {
            tell(Fact::Compacted(last.index.0));
        }
    }
    if !keys.is_empty() {
        tell(Fact::Store(commands::changed(view, &mut keys)));
    }
}
