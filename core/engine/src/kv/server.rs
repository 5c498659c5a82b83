//! The KV server: a Raft server together with the service it replicates.

use super::command::{ReadMode, Reply, Request};
use super::effects::{KvEffect, KvInput, KvSink, Op, Waiting};
use super::error::KvError;
use super::service::{Handling, Read, Relay, Service};
use super::session_rule::SessionRule;
use super::sessions::Sessions;
use super::snapshot;
use super::store::Store;
use crate::raft::{self, Input, Payload, ReadId, ReadKind};
use crate::reason::Reason;
use crate::types::{ClientId, LogIndex, RequestNumber, Term};

/// Maximum number of reads that may wait outside the log. The server refuses more, and their
/// clients retry.
const READS_MAX: usize = 10_000;

/// One server of the KV service. Start it with [`KvServer::open`].
#[derive(Clone, Debug)]
pub struct KvServer {
    pub(super) raft: raft::Server<Op>,
    pub(super) service: Service,
    /// The option `handler_timeout`.
    pub(super) handler_timeout: Option<u64>,
    /// The term this server led when it last released waiting requests; none if it was not leader.
    pub(super) led: Option<Term>,
    pub(super) last_read: ReadId,
    /// The option `session_rule`.
    pub(super) rule_option: Option<SessionRule>,
    /// While it leads: the rule by which its next entry will be applied.
    pub(super) last_rule_in_log: Option<SessionRule>,
    /// What a simulated server needs to lead without a rule. None for any other server.
    #[cfg(feature = "lab")]
    pub(super) without_rule: Option<super::simulated::Unapplied>,
    /// Whether it has compared its options with the state of its cluster, see `warning.rs`.
    pub(super) has_checked_options: bool,
}

impl KvServer {
    /// Why the server has stopped; none while it works. It stops at a snapshot that it cannot
    /// decode, its own or the leader's, and at an entry before the session rule whose meaning is not
    /// certain. From then on it refuses every request and ignores all other inputs, so it neither
    /// votes nor writes. Its store is not to be read.
    pub fn error(&self) -> Option<KvError> {
        self.service.error.clone()
    }

    /// [`KvServer::step`] that returns the error if the server has stopped, now or before. The
    /// effects until then are still to be carried out.
    pub fn try_step(&mut self, input: KvInput, effects: &mut impl KvSink) -> Result<(), KvError> {
        self.step(input, effects);
        self.error().map_or(Ok(()), Err)
    }

    /// The way to change the server. What follows from `input` is added to `effects`. A driver must
    /// also look at [`KvServer::error`], or call [`KvServer::try_step`] instead.
    #[inline(always)]
    pub fn step(&mut self, input: KvInput, effects: &mut impl KvSink) {
        match input {
            _ if self.service.error.is_some() => refuse(input, effects),
            KvInput::Raft(tick @ Input::Tick { elapsed }) => {
                // A tick owns nothing, and the call that drops an input is a tenth of an idle step.
                std::mem::forget(tick);
                if !self.pass_quietly(elapsed) {
                    self.tick(elapsed, effects);
                }
            }
            KvInput::Raft(input) => self.step_raft(input, effects),
            KvInput::Request(request) => self.handle_request(request, effects),
            KvInput::Compact => self.compact(effects),
        }
    }

    /// Before the first step: it knows of this commit, and perhaps leads its term.
    #[doc(hidden)]
    pub fn assume(&mut self, commit: LogIndex, is_leader: bool, effects: &mut impl KvSink) {
        let relay = &mut Relay { service: &mut self.service, proposed: None, now: 0, effects };
        self.raft.assume(commit, is_leader, relay);
        self.led = is_leader.then(|| self.raft.current_term());
    }

    /// Takes the election timeouts and the heartbeat interval of `config` without a restart.
    #[doc(hidden)]
    pub fn set_timers(&mut self, config: &raft::Config) {
        self.raft.set_timers(config);
    }

    /// Lets time pass if that has no effects. Otherwise does nothing and returns false.
    #[doc(hidden)]
    pub fn pass_quietly(&mut self, elapsed: u64) -> bool {
        let now = self.raft.uptime().saturating_add(elapsed);
        let oldest_read = self.service.reads.values().next();
        oldest_read.is_none_or(|read| now < read.due)
            && self.next_timeout().is_none_or(|due| now < due)
            && self.raft.pass_quietly(elapsed)
    }

    /// The Raft server inside.
    pub fn raft(&self) -> &raft::Server<Op> {
        &self.raft
    }

    /// The store.
    pub fn store(&self) -> &Store {
        &self.service.store
    }

    /// The table of sessions, which detects duplicates.
    pub fn sessions(&self) -> &Sessions {
        &self.service.sessions
    }

    /// The requests that wait for their entries, by index.
    pub fn waiting(&self) -> impl ExactSizeIterator<Item = (LogIndex, &Waiting)> {
        self.service.waiting.iter().map(|(index, waiting)| (*index, waiting))
    }

    /// The reads that wait outside the log, each with the entry to be applied first, if that is known.
    #[doc(hidden)]
    pub fn reads(&self) -> impl Iterator<Item = (&Request, Option<LogIndex>)> {
        self.service.reads.values().map(|read| (&*read.request, read.index))
    }

    /// The store and the sessions as they will be after the entry at `last` of its log. One step
    /// applies many entries, and this shows the state between two of them.
    #[cfg(feature = "lab")]
    #[doc(hidden)]
    pub fn applied_up_to(&self, last: LogIndex) -> (Store, Sessions) {
        let mut service = self.service.clone();
        let unapplied = super::effects::requests_after(self.raft.log(), self.raft.last_applied());
        for (index, request) in unapplied.take_while(|(index, _)| *index <= last) {
            let asked_here = service.waiting.iter().any(|(at, _)| *at == index);
            service.apply_request(request, index, asked_here, &mut None);
        }
        (service.store, service.sessions)
    }

    /// Switches all teaching bugs off, to find out what a correct server does in this state.
    #[cfg(feature = "lab")]
    #[doc(hidden)]
    pub fn forget_bugs(&mut self) {
        self.raft.forget_bugs();
        self.service.bugs = raft::BugSet::NONE;
    }

    #[inline(never)]
    fn tick(&mut self, elapsed: u64, effects: &mut impl KvSink) {
        self.step_raft_for(None, Input::Tick { elapsed }, effects);
        if self.next_timeout().is_some_and(|due| due <= self.raft.uptime()) {
            self.time_out(effects);
        }
    }

    #[inline(never)]
    fn handle_request(&mut self, request: Op, effects: &mut impl KvSink) {
        let Request { client, number, .. } = *request;
        if request.command.bypasses_log() {
            return self.handle_read(request, effects);
        }
        let reply = if request.session_rule().is_some() {
            // No client may set the rule.
            Reply::NoSession
        } else if self.raft.is_leader() {
            match self.service.answer_without_log(&request) {
                Handling::Propose => return self.propose(request, effects),
                Handling::AlreadyWaiting => {
                    return effects.reason(Some((client, number)), || Reason::AlreadyWaiting);
                }
                Handling::Reply(Reply::Executed(_)) if self.reuses_number(&request) => {
                    Reply::Outdated
                }
                Handling::Reply(reply) => reply,
            }
        } else {
            Reply::WrongLeader { hint: self.raft.leader() }
        };
        reply_at_once(client, number, reply, effects);
    }

    /// Whether the client's last executed request has the number of this one, but another command.
    /// A session keeps no command, so this is known only while that request is in the log.
    fn reuses_number(&self, request: &Request) -> bool {
        let last = self.raft.log().entry(self.service.sessions.last_used(request.client));
        matches!(last.map(|entry| &entry.payload), Some(Payload::Command(last))
            if last.number == request.number && last.command != request.command)
    }

    fn propose(&mut self, request: Op, effects: &mut impl KvSink) {
        #[cfg(feature = "lab")]
        if self.is_proposal_before_rule(&request) {
            return self.propose_before_rule(request, effects);
        }
        let proposed = Some((request.client, request.number));
        self.step_raft_for(proposed, Input::Propose(request), effects);
    }

    /// Handles a read that leaves no entry in the log.
    pub(super) fn handle_read(&mut self, request: Op, effects: &mut impl KvSink) {
        let Request { client, number, ref command } = *request;
        let Service { store, reads, .. } = &mut self.service;
        if self.raft.bugs().reads_unconfirmed() && self.raft.is_leader() && command.bypasses_log() {
            effects.reason(Some((client, number)), || Reason::ReadAtOnce);
            let reply = Reply::Executed(store.execute(command));
            return effects.push(KvEffect::Reply { client, number, reply });
        }
        let kind = match command.read_mode() {
            ReadMode::Lease => ReadKind::Lease,
            ReadMode::Index | ReadMode::Log | ReadMode::Version => ReadKind::Index,
        };
        if reads.len() >= READS_MAX {
            effects.reason(Some((client, number)), || Reason::ReadRefused);
            let reply = Reply::WrongLeader { hint: self.raft.leader() };
            return effects.push(KvEffect::Reply { client, number, reply });
        }
        self.last_read.0 += 1;
        let id = self.last_read;
        reads.insert(id, Read { request, index: None, due: self.raft.read_deadline() });
        self.step_raft_for(Some((client, number)), Input::Read { id, kind }, effects);
    }

    #[inline]
    fn step_raft(&mut self, input: Input<Op>, effects: &mut impl KvSink) {
        let proposed = match &input {
            Input::Propose(request) => Some((request.client, request.number)),
            Input::Tick { .. }
            | Input::Receive(_)
            | Input::ElectionTimeout
            | Input::Heartbeat
            | Input::TransferLeadership { .. }
            | Input::Compact { .. }
            | Input::ChangeMembership(_)
            | Input::Read { .. }
            | Input::Persisted(_) => None,
        };
        self.step_raft_for(proposed, input, effects);
    }

    /// Steps Raft, applies what it commits, and emits everything else. `proposed` is the request
    /// that the input proposes or reads for, if any.
    pub(super) fn step_raft_for(
        &mut self,
        proposed: Option<(ClientId, RequestNumber)>,
        input: Input<Op>,
        effects: &mut impl KvSink,
    ) {
        let (service, now) = (&mut self.service, self.raft.uptime());
        self.raft.step(input, &mut Relay { service, proposed, now, effects });
        if self.service.has_displaced() {
            self.service.redirect_displaced(self.raft.leader(), effects);
        }
        if !self.service.reads.is_empty() {
            self.service.answer_reads(&self.raft, effects);
        }
        if self.service.needs_snapshot {
            self.compact(effects);
        }
        let leading = self.raft.is_leader().then(|| self.raft.current_term());
        if self.led != leading {
            self.led = leading;
            self.service.release_waiting(leading, self.raft.leader(), effects);
            if leading.is_some() {
                self.begin_term(effects);
            }
        }
    }

    /// Takes a snapshot of the state after the last applied entry.
    fn compact(&mut self, effects: &mut impl KvSink) {
        self.service.applied_bytes = 0;
        self.service.needs_snapshot = false;
        let up_to = self.raft.last_applied();
        let is_certain = self.error().is_none() && self.service.legacy.is_certain();
        if is_certain && up_to >= self.raft.log().first_index() {
            let none = Sessions::default();
            let omits_sessions = self.raft.bugs().omits_sessions_from_snapshot();
            let sessions = if omits_sessions { &none } else { &self.service.sessions };
            let data = snapshot::encode(&self.service.store, sessions);
            let (keys, sessions) = (self.store().len().into(), sessions.len().into());
            self.service.note_snapshot(data.len());
            self.step_raft(Input::Compact { up_to, data }, effects);
            if self.raft.log().base().index == up_to {
                effects.reason(None, || Reason::SnapshotTaken { index: up_to, keys, sessions });
            }
        }
    }
}

/// Replies to a request that gets no entry.
pub(super) fn reply_at_once(
    client: ClientId,
    number: RequestNumber,
    reply: Reply,
    effects: &mut impl KvSink,
) {
    effects.reason(Some((client, number)), || why_at_once(&reply));
    effects.push(KvEffect::Reply { client, number, reply });
}

fn why_at_once(reply: &Reply) -> Reason {
    match *reply {
        Reply::Executed(_) => Reason::Remembered,
        Reply::WrongLeader { hint: Some(leader) } => Reason::NotLeader { leader },
        Reply::WrongLeader { hint: None } => Reason::NoLeader,
        Reply::Outdated => Reason::Outdated,
        Reply::NoSession => Reason::NoSession,
        Reply::Timeout => unreachable!("only a waiting request times out"),
    }
}

/// What a server that has stopped does with an input.
fn refuse(input: KvInput, effects: &mut impl KvSink) {
    if let KvInput::Request(request) = input {
        let (client, number) = (request.client, request.number);
        effects.reason(Some((client, number)), || Reason::Stopped);
        effects.push(KvEffect::Reply { client, number, reply: Reply::WrongLeader { hint: None } });
    } else {
        effects.reason(None, || Reason::Stopped);
    }
}
