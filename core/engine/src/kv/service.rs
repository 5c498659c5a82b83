//! The replicated state of the service, and the requests that wait for it.

use super::command::{Answer, Reply, Request};
use super::effects::{Execution, KvEffect, KvSink, Op, Waiting};
use super::error::KvError;
use super::legacy::{Admission, Decides, OldLog};
use super::options::Compaction;
use super::rules;
use super::sessions::{Seen, Sessions};
use super::snapshot;
use super::store::Store;
use super::warning::KvWarning;
use crate::raft::{
    BugSet, Effect, NotLeader, Payload, ReadId, Server, Sink, Snapshot, Write, WriteId,
};
use crate::reason::Reason;
use crate::sorted::SortedMap;
use crate::table::Table;
use crate::types::{ClientId, EntryId, LogIndex, NodeId, RequestNumber, Term};
use std::collections::VecDeque;
use std::hint::cold_path;

/// The service that Raft replicates.
#[derive(Clone, Debug)]
pub(super) struct Service {
    /// What the entries before the session rule mean.
    pub(super) legacy: Admission,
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
    compaction: Compaction,
    /// Bytes of the entries applied since the last snapshot. Only counted if they have a limit.
    pub(super) applied_bytes: u64,
    /// That limit, which `compaction` gives for the last snapshot.
    applied_bytes_max: Option<u64>,
    /// Whether a snapshot is due at the end of this step.
    pub(super) needs_snapshot: bool,
    /// The state of the leader's snapshot, from its check until it is restored in the same step.
    decoded: Option<Box<(Store, Sessions)>>,
    /// Why the server has stopped; none while it works.
    pub(super) error: Option<KvError>,
    /// The warnings that the driver has not taken yet, each once.
    pub(super) warnings: Vec<KvWarning>,
    /// The warnings about ignored senders that it has given since its start.
    pub(super) warned: Vec<KvWarning>,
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

/// What a leader does with a request.
pub(super) enum Handling {
    /// It proposes the request for the log.
    Propose,
    /// It replies now, from the table of sessions.
    Reply(Reply),
    /// Nothing, because an earlier copy of the request waits for its entry. One reply will follow.
    AlreadyWaiting,
}

/// A read outside the log: a Get, or a request that gets no entry (`simulated/leading.rs`).
#[derive(Clone, Debug)]
pub(super) struct Read {
    pub(super) request: Op,
    /// The entry that must be applied first; none until Raft has confirmed the read.
    pub(super) index: Option<LogIndex>,
    /// The uptime at which it is refused, if it still waits.
    pub(super) due: u64,
}

impl Service {
    /// The state that a snapshot holds; empty without one. If the server cannot start from its
    /// disk, the service has an `error`.
    pub(super) fn new(
        compaction: Compaction,
        old_log: OldLog,
        decides: Decides,
        raft: &Server<Op>,
    ) -> Self {
        let ((store, sessions), error) = match raft.snapshot().map(|it| decode(it)).transpose() {
            Ok(state) => (state.unwrap_or_default(), None),
            Err(error) => (Default::default(), Some(error)),
        };
        let legacy = Admission::new(old_log, decides, &sessions, raft.log());
        let error = error.or_else(|| legacy.check_options(&sessions, raft.log()).err());
        Self {
            legacy,
            bugs: raft.bugs(),
            store,
            sessions,
            waiting: VecDeque::new(),
            under_way: UnderWay::default(),
            displaced: Vec::new(),
            reads: SortedMap::new(),
            compaction,
            applied_bytes: 0,
            applied_bytes_max: compaction
                .bytes_after(raft.snapshot().map_or(0, |it| it.data.len())),
            needs_snapshot: false,
            decoded: None,
            error,
            warnings: Vec::new(),
            warned: Vec::new(),
        }
    }

    /// Its latest snapshot has this many bytes.
    pub(super) fn note_snapshot(&mut self, bytes: usize) {
        self.applied_bytes_max = self.compaction.bytes_after(bytes);
    }

    /// Whether it has no key and no session.
    pub(super) fn is_empty(&self) -> bool {
        self.store.is_empty() && self.sessions.len() == 0
    }

    /// Tries to handle a request without a new entry in the log.
    pub(super) fn answer_without_log(&mut self, request: &Request) -> Handling {
        if !request.command.uses_session() || self.bugs.forgets_duplicates() {
            return Handling::Propose;
        }
        // An executed request is committed, so even a former leader may repeat its answer.
        match self.look_up(request) {
            // A snapshot has dropped the value of this Get, so it goes through the log again.
            Seen::New | Seen::Answered(Answer::Maybe) => {}
            Seen::Answered(_) if self.bugs.omits_reply_to_duplicate() => {}
            Seen::Answered(answer) => return Handling::Reply(Reply::Executed(answer)),
            Seen::Outdated if self.bugs.executes_earlier_numbers() => {}
            Seen::Outdated => return Handling::Reply(Reply::Outdated),
        }
        let is_new = self.under_way.insert(request.client, request.number);
        if is_new { Handling::Propose } else { Handling::AlreadyWaiting }
    }

    /// What is known about a request in the session that it names.
    fn look_up(&self, request: &Request) -> Seen {
        let Request { client, number, .. } = *request;
        if number.session().is_some() && request.is_opening() {
            return self.sessions.look_up_opening(request);
        }
        let session = || self.sessions.last_number(client).and_then(RequestNumber::session);
        match self.sessions.look_up(client, number) {
            Seen::Outdated if session() != number.session() => Seen::New,
            seen @ (Seen::New | Seen::Answered(_) | Seen::Outdated) => seen,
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
    #[cfg_attr(not(target_family = "wasm"), inline(always))]
    fn take_waiting(&mut self, index: LogIndex) -> Option<Waiting> {
        let (_, waiting) = match self.waiting.front() {
            None => return None,
            Some((first, _)) if *first == index => self.waiting.pop_front()?,
            Some(_) => {
                cold_path();
                let at = self.waiting.binary_search_by_key(&index, |(at, _)| *at).ok()?;
                self.waiting.remove(at)?
            }
        };
        self.under_way.remove(waiting.client, waiting.number);
        Some(waiting)
    }

    #[cfg_attr(not(target_family = "wasm"), inline(always))]
    fn apply(&mut self, id: EntryId, payload: &Payload<Op>, effects: &mut impl KvSink) {
        let EntryId { index, term } = id;
        effects.reason(None, || Reason::Applied { index, term });
        let waiting = self.take_waiting(id.index);
        let mut reply = None;
        let (request, outcome) = match payload {
            Payload::Noop | Payload::Membership(_) => (None, Execution::Nothing),
            Payload::Command(request) => {
                if let Some(most) = self.applied_bytes_max {
                    self.applied_bytes += request.size();
                    self.needs_snapshot |= self.applied_bytes > most;
                }
                let outcome = self.apply_request(request, index, waiting.is_some(), &mut reply);
                if outcome != Execution::Nothing || request.session_rule().is_none() {
                    let call = Some((request.client, request.call()));
                    effects.reason(call, || self.why(outcome, request, index, waiting.is_some()));
                }
                (Some(request), outcome)
            }
        };
        if self.error.is_some() {
            cold_path();
            return self.displaced.extend(waiting);
        }
        effects.applied(id, request, outcome, self.store.digest());
        let Some(waiting @ Waiting { client, number, term: own, .. }) = waiting else { return };
        match reply {
            _ if self.bugs.omits_reply_to_duplicate() && outcome == Execution::Duplicate => {
                self.under_way.insert(client, number);
                self.wait(index, waiting);
            }
            Some(reply) if rules::is_the_awaited(self.bugs, waiting.term, id) => {
                effects.reason(Some((client, number)), || Reason::Woken { index });
                effects.push(KvEffect::Reply { client, number, reply });
            }
            _ => {
                cold_path();
                effects.reason(Some((client, number)), || Reason::Displaced { index, term, own });
                self.displaced.push(waiting);
            }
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
            request.command.uses_session() && !self.bugs.executes_duplicate(asked_here);
        match outcome {
            Execution::Executed if is_checked => Reason::Executed { index },
            Execution::Executed => Reason::ExecutedUnchecked { index },
            Execution::Duplicate => Reason::Duplicate { index },
            Execution::Nothing if self.error.is_some() => Reason::Stopped,
            Execution::Nothing => Reason::NoSession,
        }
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
        self.needs_snapshot = false;
        self.note_snapshot(snapshot.data.len());
        self.legacy.restore(&self.sessions);
        let (last, digest) = (snapshot.last, self.store.digest());
        effects.push(KvEffect::Restored { last, digest });
    }

    /// Answers the reads whose entry is applied. Refuses those that have waited too long: a follower
    /// that is cut off after the leader's response never gets that entry.
    pub(super) fn answer_reads(&mut self, raft: &Server<Op>, effects: &mut impl KvSink) {
        let mut reads = std::mem::take(&mut self.reads);
        reads.retain(|_, read| {
            let Request { client, number, ref command } = *read.request;
            let has_stopped = self.error.is_some();
            let is_ready =
                !has_stopped && read.index.is_some_and(|index| index <= raft.last_applied());
            let retry = Reply::WrongLeader { hint: raft.leader() };
            let reply = if is_ready && read.request.is_session_query() {
                Reply::Executed(self.sessions.found(client, raft.last_applied()).answer())
            } else if is_ready && command.bypasses_log() {
                Reply::Executed(self.store.execute(command))
            } else if is_ready {
                cfg_select! {
                    feature = "lab" => {
                        let at = raft.log().last_index().next();
                        self.reply_without_entry(&read.request, at).unwrap_or(retry)
                    }
                    _ => { retry }
                }
            } else if has_stopped || read.due <= raft.uptime() {
                retry
            } else {
                return true;
            };
            effects.reason(Some((client, number)), || why_read_ends(&reply, raft.last_applied()));
            effects.push(KvEffect::Reply { client, number, reply });
            false
        });
        self.reads = reads;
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
        self.waiting.retain(|&(index, Waiting { term, client, number, .. })| {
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

/// The reason for this reply to a read, after the entry at `index` was applied.
fn why_read_ends(reply: &Reply, index: LogIndex) -> Reason {
    match reply {
        Reply::Executed(_) => Reason::ReadAnswered { index },
        Reply::NoSession => Reason::NoSession,
        Reply::WrongLeader { .. } | Reply::Outdated | Reply::Timeout => Reason::ReadRefused,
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
    /// The server's uptime when the step began.
    pub(super) now: u64,
    pub(super) effects: &'a mut S,
}

impl<S: KvSink> Sink<Op> for Relay<'_, S> {
    #[inline(always)]
    fn push(&mut self, effect: Effect<Op>) {
        let Self { service, proposed, now, effects } = self;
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
                        service.wait(index, Waiting { term, client, number, since: *now });
                    }
                    Err(NotLeader { leader: hint }) => {
                        effects.reason(*proposed, || Reason::Transferring);
                        service.under_way.remove(client, number);
                        let reply = Reply::WrongLeader { hint };
                        effects.push(KvEffect::Reply { client, number, reply });
                    }
                }
            }
            Effect::Event(event) => {
                service.note_warning(&event);
                effects.push(KvEffect::RaftEvent(event));
            }
        }
    }

    fn persist(&mut self, id: WriteId, write: Write<Op>) -> bool {
        self.effects.persist(id, write)
    }

    fn apply(&mut self, id: EntryId, payload: &Payload<Op>) {
        self.service.apply(id, payload, self.effects);
    }

    fn reason(&mut self, reason: impl FnOnce() -> Reason) {
        self.effects.reason(self.proposed, reason);
    }

    fn can_restore(&mut self, snapshot: &Snapshot) -> bool {
        self.service.prepare_restore(snapshot)
    }
}
