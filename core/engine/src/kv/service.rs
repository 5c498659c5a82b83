//! The replicated state of the service, and the requests that wait for it.

use super::admission::{Admission, Decides};
use super::command::{Answer, Command, Reply, Request};
use super::doubts::Verdict;
use super::effects::{Execution, KvConfig, KvEffect, KvSink, Op, Waiting};
use super::error::KvError;
use super::kept::Kept;
use super::rules;
use super::session_id;
use super::sessions::{Seen, Sessions};
use super::snapshot;
use super::store::Store;
use crate::raft::{
    BugSet, Effect, NotLeader, Payload, ReadId, Server, Sink, Snapshot, Write, WriteId,
};
use crate::reason::Reason;
use crate::sorted::SortedMap;
use crate::table::Table;
use crate::types::{ClientId, EntryId, LogIndex, NodeId, RequestNumber, Term};
use std::collections::VecDeque;

/// The service that Raft replicates.
#[derive(Clone, Debug)]
pub(super) struct Service {
    pub(super) config: KvConfig,
    pub(super) admission: Admission,
    pub(super) bugs: BugSet,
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
    /// The state of the leader's snapshot, from its check until it is restored in the same step.
    decoded: Option<Box<(Store, Sessions)>>,
    /// Why the server has stopped; none while it works.
    pub(super) error: Option<KvError>,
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

    pub(super) fn remove(&mut self, client: ClientId, number: RequestNumber) {
        self.0.remove(name(client, number), |known| *known == (client, number));
    }
}

fn name(client: ClientId, number: RequestNumber) -> u64 {
    u64::from(client.0).rotate_left(32) ^ number.0
}

/// A read outside the log: a Get, or the check that the client of a request has no session.
#[derive(Clone, Debug)]
pub(super) struct Read {
    pub(super) request: Op,
    /// The entry that must be applied first; none until Raft has confirmed the read.
    pub(super) index: Option<LogIndex>,
    /// The uptime at which it is refused, if it still waits.
    pub(super) due: u64,
}

impl Service {
    /// The state that a snapshot holds; empty without one. If the snapshot cannot be decoded, the
    /// service has an `error`.
    pub(super) fn new(config: KvConfig, decides: Decides, raft: &Server<Op>) -> Self {
        let ((store, sessions), error) = match raft.snapshot().map(|it| decode(it)).transpose() {
            Ok(state) => (state.unwrap_or_default(), None),
            Err(error) => (Default::default(), Some(error)),
        };
        Self {
            admission: Admission::new(decides, config.sessions_max, &sessions, raft.log()),
            config,
            bugs: raft.bugs(),
            store,
            sessions,
            waiting: VecDeque::new(),
            under_way: UnderWay::default(),
            displaced: Vec::new(),
            reads: SortedMap::new(),
            applied_bytes: 0,
            decoded: None,
            error,
        }
    }

    /// Tries to handle a request without a new entry in the log. Returns `Ok` if the request needs
    /// an entry, `Err` with a reply if one is possible now, and `Err(None)` if the reply will
    /// follow later.
    pub(super) fn answer_without_log(&mut self, request: &Request) -> Result<(), Option<Reply>> {
        let Request { client, number, .. } = *request;
        if request.command.uses_session() && rules::answers_duplicates(self.bugs, true) {
            // An executed request is committed, so even a former leader may repeat its answer.
            let is_plain = self.config.sessions_max.is_none() && number.session().is_none();
            let seen = if is_plain {
                self.sessions.look_up(client, number)
            } else {
                self.look_up(request)
            };
            match seen {
                // A snapshot has dropped the value of this Get, so it goes through the log again.
                Seen::New | Seen::Answered(Answer::Maybe) => {}
                Seen::Answered(answer) => return Err(Some(Reply::Executed(answer))),
                // `sessions_max` was switched off, and the client does not know of its session.
                Seen::Outdated if is_plain && self.has_session_id(client) => {
                    return Err(Some(Reply::NoSession));
                }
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

    fn has_session_id(&self, client: ClientId) -> bool {
        self.sessions.last_number(client).and_then(RequestNumber::session).is_some()
    }

    /// What is known about a request in the session that it names.
    #[inline(never)]
    fn look_up(&self, request: &Request) -> Seen {
        let Request { client, number, .. } = *request;
        let Some(last) = self.sessions.last_number(client) else { return Seen::New };
        match number.session() {
            Some(replaced) if request.is_opening() => session_id::opened_instead_of(replaced, last),
            named if named == last.session() => self.sessions.look_up(client, number),
            _ => Seen::New,
        }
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
        let EntryId { index, term } = id;
        effects.reason(None, || Reason::Applied { index, term });
        let waiting = self.take_waiting(id.index);
        let mut reply = None;
        let (request, outcome) = match payload {
            Payload::Noop | Payload::Membership(_) => (None, Execution::Nothing),
            Payload::Command(request) => {
                if self.config.max_raft_state.is_some() {
                    self.applied_bytes += request.size();
                }
                let outcome = self.apply_request(request, index, waiting.is_some(), &mut reply);
                effects.reason(Some((request.client, request.call())), || {
                    self.why(outcome, request, index, waiting.is_some())
                });
                (Some(request), outcome)
            }
        };
        if self.error.is_some() {
            return self.displaced.extend(waiting);
        }
        effects.applied(id, request, outcome, self.store.digest());
        let Some(waiting @ Waiting { client, number, term: own }) = waiting else { return };
        match reply {
            Some(reply) if rules::is_the_awaited(self.bugs, waiting.term, id) => {
                effects.reason(Some((client, number)), || Reason::Woken { index });
                effects.push(KvEffect::Reply { client, number, reply });
            }
            _ => {
                effects.reason(Some((client, number)), || Reason::Displaced { index, term, own });
                self.displaced.push(waiting);
            }
        }
    }

    #[expect(clippy::inline_always, reason = "it only chooses a function, for every entry")]
    #[inline(always)]
    pub(super) fn apply_request(
        &mut self,
        request: &Request,
        at: LogIndex,
        asked_here: bool,
        reply: &mut Option<Reply>,
    ) -> Execution {
        if self.admission.concerns(request, at, &self.sessions) {
            self.admit(request, at, asked_here, reply)
        } else {
            self.execute(request, at, asked_here, reply)
        }
    }

    fn why(
        &self,
        outcome: Execution,
        request: &Request,
        index: LogIndex,
        asked_here: bool,
    ) -> Reason {
        let is_checked =
            request.command.uses_session() && rules::answers_duplicates(self.bugs, asked_here);
        match outcome {
            Execution::Executed if is_checked => Reason::Executed { index },
            Execution::Executed => Reason::ExecutedUnchecked { index },
            Execution::Duplicate => Reason::Duplicate { index },
            Execution::Nothing if self.error.is_some() => Reason::Stopped,
            Execution::Nothing => Reason::NoSession,
        }
    }

    /// Like [`Service::execute`], for a request that may have no session, or may open one.
    #[inline(never)]
    fn admit(
        &mut self,
        request: &Request,
        at: LogIndex,
        asked_here: bool,
        reply: &mut Option<Reply>,
    ) -> Execution {
        if self.error.is_some() {
            return Execution::Nothing;
        }
        let (outcome, answer) = match self.admission.verdict(request, at, &self.sessions) {
            Verdict::Execute => {
                let outcome = self.execute(request, at, asked_here, reply);
                if outcome == Execution::Executed
                    && request.command.uses_session()
                    && let Some(most) = self.admission.limit_after(request, at)
                {
                    self.sessions.forget_all_but(most);
                }
                return outcome;
            }
            Verdict::Open => self.open_session(request, at),
            Verdict::Refuse => (Execution::Nothing, Reply::NoSession),
            Verdict::Repeat(answer) => {
                self.sessions.remember(request.client, request.number, answer.clone(), at);
                (Execution::Duplicate, Reply::Executed(answer))
            }
            Verdict::Ambiguous => {
                self.error = Some(KvError::AmbiguousEntry { index: at });
                return Execution::Nothing;
            }
        };
        *reply = Some(answer);
        outcome
    }

    fn open_session(&mut self, request: &Request, at: LogIndex) -> (Execution, Reply) {
        match self.look_up(request) {
            Seen::Answered(answer) => (Execution::Duplicate, Reply::Executed(answer)),
            Seen::Outdated => (Execution::Duplicate, Reply::Outdated),
            Seen::New => {
                let id = rules::session_id(self.bugs, at);
                self.sessions.remember(request.client, id.opening(), Answer::Ok, at);
                if let Some(most) = session_id::limit_in(request.number) {
                    self.sessions.forget_all_but(most);
                }
                (Execution::Executed, Reply::Executed(id.answer()))
            }
        }
    }

    /// Executes a request, unless it is a duplicate. `reply` is set at least if the client
    /// `asked_here`; the other servers need none.
    // In WebAssembly, a second copy costs too many bytes.
    #[cfg_attr(
        not(target_family = "wasm"),
        inline(always),
        expect(clippy::inline_always, reason = "it runs for each entry on each server")
    )]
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
                Seen::Answered(Answer::Maybe) => self.read_again(command),
                Seen::Answered(answer) => Reply::Executed(answer),
                Seen::Outdated | Seen::New => Reply::Outdated,
            });
        }
        outcome
    }

    /// The reply to a retry of a Get whose value a snapshot has dropped.
    #[cold]
    fn read_again(&mut self, command: &Command) -> Reply {
        let is_get = matches!(command, Command::Get { .. });
        if is_get { Reply::Executed(self.store.execute(command)) } else { Reply::Outdated }
    }

    /// Decodes the leader's snapshot, before Raft installs it. If that fails, the server stops.
    fn prepare_restore(&mut self, snapshot: &Snapshot) -> bool {
        match decode(snapshot) {
            Ok(state) => self.decoded = Some(Box::new(state)),
            Err(error) => self.error = Some(error),
        }
        self.error.is_none()
    }

    fn restore(&mut self, snapshot: &Snapshot, effects: &mut impl KvSink) {
        (self.store, self.sessions) = *self.decoded.take().expect("Raft asks `can_restore` first");
        self.applied_bytes = 0;
        self.admission.restore(&self.sessions);
        let (last, digest) = (snapshot.last, self.store.digest());
        effects.push(KvEffect::Restored { last, digest });
    }

    /// Answers the reads whose entry is applied. Refuses those that have waited too long: a follower
    /// that is cut off after the leader's response never gets that entry.
    pub(super) fn answer_reads(&mut self, raft: &Server<Op>, effects: &mut impl KvSink) {
        let Self { store, sessions, admission, reads, error, .. } = self;
        reads.retain(|_, read| {
            let Request { client, number, ref command } = *read.request;
            let is_ready =
                error.is_none() && read.index.is_some_and(|index| index <= raft.last_applied());
            let reply = if is_ready && command.bypasses_log() {
                Reply::Executed(store.execute(command))
            } else if is_ready
                && sessions.last_number(client) != Some(number)
                && !admission.accepts(&read.request, raft.log().last_index().next(), sessions)
            {
                Reply::NoSession
            } else if is_ready || error.is_some() || read.due <= raft.uptime() {
                Reply::WrongLeader { hint: raft.leader() }
            } else {
                return true;
            };
            effects.reason(Some((client, number)), || match reply {
                Reply::Executed(_) => Reason::ReadAnswered { index: raft.last_applied() },
                Reply::NoSession => Reason::NoSession,
                Reply::WrongLeader { .. } | Reply::Outdated => Reason::ReadRefused,
            });
            effects.push(KvEffect::Reply { client, number, reply });
            false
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
        self.waiting.retain(|&(index, Waiting { term, client, number })| {
            let keep = rules::keeps_waiting(bugs, term, leading);
            if !keep {
                effects.reason(Some((client, number)), || Reason::Released { index, term });
                under_way.remove(client, number);
                let reply = Reply::WrongLeader { hint };
                effects.push(KvEffect::Reply { client, number, reply });
            }
            keep
        });
    }
}

fn decode(snapshot: &Snapshot) -> Result<(Store, Sessions), KvError> {
    let (last, bytes) = (snapshot.last, snapshot.data.len());
    snapshot::decode(&snapshot.data).ok_or(KvError::BadSnapshot { last, bytes })
}

/// Receives Raft's effects during a step. It handles those that concern the service and passes the
/// others on.
pub(super) struct Relay<'a, S> {
    pub(super) service: &'a mut Service,
    /// The client and number of the request that is being proposed or read for, if any.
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
                    let Request { client, number, .. } = *read.request;
                    effects.reason(Some((client, number)), || Reason::ReadConfirmed { index });
                }
            }
            Effect::ReadRefused { id, refusal: NotLeader { leader: hint } } => {
                if let Some(Read { request, .. }) = service.reads.remove(&id) {
                    let (client, number) = (request.client, request.number);
                    effects.reason(Some((client, number)), || Reason::ReadRefused);
                    let reply = Reply::WrongLeader { hint };
                    effects.push(KvEffect::Reply { client, number, reply });
                }
            }
            Effect::ChangeAccepted(outcome) => effects.push(KvEffect::ChangeAccepted(outcome)),
            Effect::Proposed(outcome) => {
                let Some((client, number)) = *proposed else { return };
                match outcome {
                    Ok(EntryId { index, term }) => {
                        effects.reason(*proposed, || Reason::Started { index, term });
                        service.wait(index, Waiting { term, client, number });
                    }
                    Err(NotLeader { leader: hint }) => {
                        effects.reason(*proposed, || Reason::Transferring);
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

    #[inline]
    fn reason(&mut self, reason: impl FnOnce() -> Reason) {
        self.effects.reason(self.proposed, reason);
    }

    fn can_restore(&mut self, snapshot: &Snapshot) -> bool {
        self.service.prepare_restore(snapshot)
    }
}
