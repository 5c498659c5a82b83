//! The replicated state of the service, and the requests that wait for it.

use super::command::{Command, Reply, Request};
use super::effects::{Execution, KvConfig, KvEffect, KvSink, Op, Waiting};
use super::kept::Kept;
use super::rules;
use super::sessions::{Seen, Sessions};
use super::snapshot;
use super::store::Store;
use crate::raft::{BugSet, Effect, NotLeader, Payload, ReadId, Sink, Snapshot, Write, WriteId};
use crate::sorted::SortedMap;
use crate::table::Table;
use crate::types::{ClientId, EntryId, LogIndex, NodeId, RequestNumber, Term};
use std::collections::VecDeque;

/// The service that Raft replicates.
#[derive(Clone, Debug)]
pub(super) struct Service {
    pub(super) config: KvConfig,
    bugs: BugSet,
    pub(super) store: Store,
    pub(super) sessions: Sessions,
    /// The requests that wait, by the index of their entry, ascending. Nearly all are added at the
    /// end and removed at the front.
    pub(super) waiting: VecDeque<(LogIndex, Waiting)>,
    /// The same requests by client and number, so that a retry finds its request without a search.
    pub(super) under_way: UnderWay,
    /// Requests whose index was taken by another entry. Their clients are told at the end of the
    /// step; empty between steps.
    displaced: Vec<Waiting>,
    /// Reads outside the log. Each waits for Raft to confirm it, then for an entry to be applied.
    pub(super) reads: SortedMap<ReadId, Read>,
    /// Bytes of the entries applied since the last snapshot. Only counted if `max_raft_state` is
    /// set.
    pub(super) applied_bytes: u64,
}

/// The requests that wait for their entry to be applied, by client and number.
#[derive(Clone, Debug, Default)]
pub(super) struct UnderWay(Table<(ClientId, RequestNumber)>);

impl UnderWay {
    /// Adds a request. Returns false if it is already waiting.
    fn insert(&mut self, client: ClientId, number: RequestNumber) -> bool {
        let (name, request) = (name(client, number), (client, number));
        let is_new = self.0.get(name, |known| *known == request).is_none();
        if is_new {
            self.0.insert(name, request);
        }
        is_new
    }

    /// All requests, in order.
    #[cfg(feature = "lab")]
    pub(super) fn sorted(&self) -> Vec<&(ClientId, RequestNumber)> {
        self.0.sorted_by(Ord::cmp)
    }

    fn remove(&mut self, client: ClientId, number: RequestNumber) {
        self.0.remove(name(client, number), |known| *known == (client, number));
    }
}

fn name(client: ClientId, number: RequestNumber) -> u64 {
    u64::from(client.0).rotate_left(32) ^ number.0
}

/// A read outside the log.
#[derive(Clone, Debug)]
pub(super) struct Read {
    pub(super) request: Op,
    /// The entry that must be applied first; none until Raft has confirmed the read.
    pub(super) index: Option<LogIndex>,
}

impl Service {
    /// The state that a snapshot holds. Empty without a snapshot, or if its bytes are not a state
    /// of this service.
    pub(super) fn new(config: KvConfig, bugs: BugSet, snapshot: Option<&Snapshot>) -> Self {
        let state = snapshot.and_then(|snapshot| snapshot::decode(&snapshot.data));
        let (store, sessions) = state.unwrap_or_default();
        Self {
            config,
            bugs,
            store,
            sessions,
            waiting: VecDeque::new(),
            under_way: UnderWay::default(),
            displaced: Vec::new(),
            reads: SortedMap::new(),
            applied_bytes: 0,
        }
    }

    /// Tries to handle a request without a new entry in the log. Returns `Ok` if the request needs
    /// an entry, `Err` with a reply if one is possible now, and `Err(None)` if the reply will
    /// follow later.
    pub(super) fn answer_without_log(&mut self, request: &Request) -> Result<(), Option<Reply>> {
        let Request { client, number, .. } = *request;
        // Whether the client has a session is decided only when the entry is applied. A new leader
        // may not have applied everything its predecessors committed, and a former leader may never
        // hear of it.
        if request.command.uses_session() && rules::answers_duplicates(self.bugs, true) {
            // An executed request is committed, so even a former leader may repeat its answer.
            match self.sessions.look_up(client, number) {
                Seen::New => {}
                Seen::Answered(answer) => return Err(Some(Reply::Executed(answer))),
                Seen::Outdated => return Err(Some(Reply::Outdated)),
            }
            // A retry of a request that is already waiting needs no second entry. One reply will
            // follow.
            if !self.under_way.insert(client, number) {
                return Err(None);
            }
        }
        Ok(())
    }

    fn wait(&mut self, index: LogIndex, waiting: Waiting) {
        if self.waiting.back().is_none_or(|(last, _)| *last < index) {
            return self.waiting.push_back((index, waiting));
        }
        match self.waiting.binary_search_by_key(&index, |(at, _)| *at) {
            Ok(at) => self.waiting[at].1 = waiting,
            Err(at) => self.waiting.insert(at, (index, waiting)),
        }
    }

    /// Removes and returns the request waiting at `index`.
    #[inline]
    fn take_waiting(&mut self, index: LogIndex) -> Option<Waiting> {
        let (_, waiting) = match self.waiting.front() {
            None => return None,
            Some((first, _)) if *first == index => self.waiting.pop_front()?,
            Some(_) => {
                let at = self.waiting.binary_search_by_key(&index, |(at, _)| *at).ok()?;
                self.waiting.remove(at)?
            }
        };
        self.under_way.remove(waiting.client, waiting.number);
        Some(waiting)
    }

    fn apply(&mut self, id: EntryId, payload: &Payload<Op>, effects: &mut impl KvSink) {
        let waiting = self.take_waiting(id.index);
        let mut reply = None;
        let (request, outcome) = match payload {
            Payload::Noop | Payload::Membership(_) => (None, Execution::Nothing),
            Payload::Command(request) => {
                if self.config.max_raft_state.is_some() {
                    self.applied_bytes += request.size();
                }
                (Some(request), self.execute(request, id.index, waiting.is_some(), &mut reply))
            }
        };
        effects.applied(id, request, outcome, self.store.digest());
        let Some(waiting) = waiting else { return };
        match reply {
            Some(reply) if rules::is_the_awaited(self.bugs, waiting.term, id) => {
                let Waiting { client, number, .. } = waiting;
                effects.push(KvEffect::Reply { client, number, reply });
            }
            _ => self.displaced.push(waiting),
        }
    }

    /// Whether the client should have opened a session but has none, or has none any longer.
    #[inline]
    fn lacks_session(&self, request: &Request) -> bool {
        self.config.sessions_max.is_some()
            && request.command.uses_session()
            && request.command != Command::OpenSession
            && !self.sessions.contains(request.client)
    }

    /// Executes a request, unless its session forbids that. `reply` is set at least if the client
    /// `asked_here`; the other servers need none.
    #[inline]
    fn execute(
        &mut self,
        request: &Request,
        at: LogIndex,
        asked_here: bool,
        reply: &mut Option<Reply>,
    ) -> Execution {
        let Request { client, number, ref command } = *request;
        if !command.uses_session() {
            *reply = Some(Reply::Executed(self.store.execute(command)));
            return Execution::Executed;
        }
        if self.lacks_session(request) {
            *reply = Some(Reply::NoSession);
            return Execution::Nothing;
        }
        let execute = |kept: &mut Kept| self.store.execute_into(command, asked_here, kept);
        let outcome = if !rules::answers_duplicates(self.bugs, asked_here) {
            self.sessions.remember(client, number, self.store.execute(command), at);
            Execution::Executed
        } else if self.sessions.execute_in_place(client, number, at, execute) {
            Execution::Executed
        } else {
            Execution::Duplicate
        };
        if asked_here {
            *reply = Some(match self.sessions.look_up(client, number) {
                Seen::Answered(answer) => Reply::Executed(answer),
                Seen::Outdated | Seen::New => Reply::Outdated,
            });
        }
        if let (Some(most), Execution::Executed) = (self.config.sessions_max, outcome) {
            self.sessions.forget_all_but(most);
        }
        outcome
    }

    fn restore(&mut self, snapshot: &Snapshot, effects: &mut impl KvSink) {
        (self.store, self.sessions) = snapshot::decode(&snapshot.data).unwrap_or_default();
        self.applied_bytes = 0;
        let (last, digest) = (snapshot.last, self.store.digest());
        effects.push(KvEffect::Restored { last, digest });
    }

    /// Answers the reads whose entry is applied.
    pub(super) fn answer_reads(&mut self, applied: LogIndex, effects: &mut impl KvSink) {
        let ready = |read: &Read| read.index.is_some_and(|index| index <= applied);
        let store = &mut self.store;
        self.reads.retain(|_, read| {
            let is_ready = ready(read);
            if is_ready {
                let Request { client, number, ref command } = *read.request;
                let reply = Reply::Executed(store.execute(command));
                effects.push(KvEffect::Reply { client, number, reply });
            }
            !is_ready
        });
    }

    pub(super) fn has_displaced(&self) -> bool {
        !self.displaced.is_empty()
    }

    /// Tells clients to retry elsewhere whose index was taken by another entry.
    pub(super) fn redirect_displaced(&mut self, hint: Option<NodeId>, effects: &mut impl KvSink) {
        for Waiting { client, number, .. } in self.displaced.drain(..) {
            let reply = Reply::WrongLeader { hint };
            effects.push(KvEffect::Reply { client, number, reply });
        }
    }

    /// Tells clients to retry whose entry may never be committed: this server no longer leads the
    /// term in which it was proposed.
    pub(super) fn release_waiting(
        &mut self,
        leading: Option<Term>,
        hint: Option<NodeId>,
        effects: &mut impl KvSink,
    ) {
        let (bugs, under_way) = (self.bugs, &mut self.under_way);
        self.waiting.retain(|&(_, Waiting { term, client, number })| {
            let keep = rules::keeps_waiting(bugs, term, leading);
            if !keep {
                under_way.remove(client, number);
                let reply = Reply::WrongLeader { hint };
                effects.push(KvEffect::Reply { client, number, reply });
            }
            keep
        });
    }
}

/// Receives Raft's effects during a step. It handles those that concern the service and passes the
/// others on.
pub(super) struct Relay<'a, S> {
    pub(super) service: &'a mut Service,
    /// The client and number of the request that is being proposed, if any.
    pub(super) proposed: Option<(ClientId, RequestNumber)>,
    pub(super) effects: &'a mut S,
}

impl<S: KvSink> Sink<Op> for Relay<'_, S> {
    #[expect(
        clippy::inline_always,
        reason = "each caller knows the effect: only its arm is left there"
    )]
    #[inline(always)]
    fn push(&mut self, effect: Effect<Op>) {
        let Self { service, proposed, effects } = self;
        match effect {
            Effect::Persist { id, write } => {
                effects.persist(id, write);
            }
            Effect::Send { after, envelope } => effects.push(KvEffect::Send { after, envelope }),
            Effect::Apply { id, payload } => service.apply(id, &payload, *effects),
            Effect::Restore(snapshot) => service.restore(&snapshot, *effects),
            Effect::ReadReady { id, index } => {
                if let Some(read) = service.reads.get_mut(&id) {
                    read.index = Some(index);
                }
            }
            Effect::ReadRefused { id, refusal: NotLeader { leader: hint } } => {
                if let Some(Read { request, .. }) = service.reads.remove(&id) {
                    let (client, number) = (request.client, request.number);
                    let reply = Reply::WrongLeader { hint };
                    effects.push(KvEffect::Reply { client, number, reply });
                }
            }
            Effect::ChangeAccepted(outcome) => effects.push(KvEffect::ChangeAccepted(outcome)),
            Effect::Proposed(outcome) => {
                let Some((client, number)) = *proposed else { return };
                match outcome {
                    Ok(id) => service.wait(id.index, Waiting { term: id.term, client, number }),
                    Err(NotLeader { leader: hint }) => {
                        service.under_way.remove(client, number);
                        let reply = Reply::WrongLeader { hint };
                        effects.push(KvEffect::Reply { client, number, reply });
                    }
                }
            }
            Effect::Event(event) => effects.push(KvEffect::RaftEvent(event)),
        }
    }

    #[inline]
    fn persist(&mut self, id: WriteId, write: Write<Op>) -> bool {
        self.effects.persist(id, write)
    }

    #[inline]
    fn apply(&mut self, id: EntryId, payload: &Payload<Op>) {
        self.service.apply(id, payload, self.effects);
    }
}
