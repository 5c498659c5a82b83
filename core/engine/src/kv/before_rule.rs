//! Carries out the decisions of `legacy/`, in a cluster that has no session rule yet.
//!
//! A leader without a rule writes only entries whose meaning is certain. It decides by its table of
//! sessions, which is behind its log. So it makes a client wait whose unapplied entry may change the
//! session. And it confirms each refusal like a read.

use super::command::{Answer, Reply, Request};
use super::effects::{Execution, KvSink, Op, requests_after};
use super::error::KvError;
use super::legacy::{
    Decides, Named, Unapplied, Verdict, is_below_session, limit_in, opened_by_013,
};
use super::rules;
use super::server::{KvServer, reply_at_once};
use super::service::Service;
use super::sessions::Seen;
use crate::raft::Input;
use crate::types::LogIndex;

impl Service {
    /// [`Service::apply_request`] for a request that the guessing concerns.
    #[inline(never)]
    pub(super) fn apply_before_rule(
        &mut self,
        request: &Request,
        at: LogIndex,
        asked_here: bool,
        reply: &mut Option<Reply>,
    ) -> Execution {
        if self.error.is_some() {
            return Execution::Nothing;
        }
        let verdict = match request.session_rule() {
            Some(rule) if self.legacy.is_certain() => {
                let outcome = self.set_rule(rule);
                if request.removes_sessions() {
                    self.sessions.forget_all_but(0);
                }
                return outcome;
            }
            Some(_) => Verdict::Ambiguous,
            None => self.legacy.verdict(request, at, &self.sessions),
        };
        match verdict {
            Verdict::Execute => self.execute_unless_older(request, at, asked_here, reply),
            Verdict::Open => self.open_session(request, at, limit_in(request.number), reply),
            Verdict::Refuse => {
                *reply = Some(Reply::NoSession);
                Execution::Nothing
            }
            Verdict::Repeat(answer) => {
                self.sessions.remember(request.client, request.number, answer.clone(), at);
                *reply = Some(Reply::Executed(answer));
                Execution::Duplicate
            }
            Verdict::Ambiguous => {
                self.error = Some(KvError::AmbiguousEntry { index: at });
                Execution::Nothing
            }
        }
    }

    /// Compares the number with the client's last one, whichever sessions the two name.
    fn execute_unless_older(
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
        let is_duplicate = rules::answers_duplicates(self.bugs, asked_here)
            && Some(number) <= self.sessions.last_number(client);
        if !is_duplicate {
            let session = self.sessions.add(client, number, at);
            self.store.execute_into(command, asked_here, session.advance(number, at));
        }
        if asked_here {
            *reply = Some(self.remembered_reply(request));
        }
        if is_duplicate {
            return Execution::Duplicate;
        }
        if let Some(most) = self.legacy.limit_after(request, at) {
            self.sessions.forget_all_but(most);
        }
        Execution::Executed
    }
}

impl KvServer {
    /// Whether a leader gives this request to [`KvServer::propose_before_rule`].
    #[inline]
    pub(super) fn is_proposal_before_rule(&self, request: &Request) -> bool {
        let Service { legacy, sessions, .. } = &self.service;
        (!self.unapplied.is_empty() || legacy.concerns(request, self.raft.last_applied(), sessions))
            && self.last_rule_in_log.is_none()
    }

    /// A new leader notes the entries of earlier leaders that it has not applied yet.
    pub(super) fn begin_term_before_rule(&mut self) {
        let Service { legacy, sessions, .. } = &self.service;
        self.unapplied = Unapplied::default();
        for (at, request) in requests_after(self.raft.log(), self.raft.last_applied()) {
            if legacy.watches(request, at, sessions) {
                self.unapplied.add(request.client, at, Named::Other);
            }
        }
    }

    #[inline(never)]
    pub(super) fn propose_before_rule(&mut self, request: Op, effects: &mut impl KvSink) {
        let Request { client, number, .. } = *request;
        let (applied, at) = (self.raft.last_applied(), self.raft.log().last_index().next());
        let reply = self.reply_to_opening(&request).or_else(|| self.stored_refusal(&request));
        let must_wait =
            request.command.uses_session() && self.unapplied.holds_back(&request, applied);
        let Service { legacy, sessions, under_way, .. } = &mut self.service;
        if reply.is_none() && !must_wait && legacy.accepts(&request, at, sessions) {
            if legacy.watches(&request, at, sessions) {
                self.unapplied.add(client, at, Named::by(&request));
            }
            let entry = legacy.entry_for(request);
            return self.step_raft_for(Some((client, number)), Input::Propose(entry), effects);
        }
        under_way.remove(client, number);
        match reply {
            Some(reply) => reply_at_once(client, number, reply, effects),
            // A new leader may not have applied the opening yet, and a former leader may never hear
            // of it. So the missing session is confirmed like a read.
            None => self.handle_read(request, effects),
        }
    }

    /// The reply to an opening that a leader of 0.1.3 may have put into the log already.
    fn reply_to_opening(&self, request: &Request) -> Option<Reply> {
        let Request { client, number, .. } = *request;
        let Service { legacy, sessions, .. } = &self.service;
        if !(legacy.limits_locally() && request.is_opening() && number.session().is_some()) {
            return None;
        }
        if self.raft.log().term_at(self.raft.last_applied()) != Some(self.raft.current_term()) {
            return Some(Reply::WrongLeader { hint: self.raft.leader() });
        }
        let (last, used) = (sessions.last_number(client)?, sessions.last_used(client));
        opened_by_013(number, last, used).map(Reply::Executed)
    }

    /// In stored runs of the simulator, this refusal is not confirmed.
    fn stored_refusal(&self, request: &Request) -> Option<Reply> {
        let Service { legacy, sessions, config, bugs, .. } = &self.service;
        let is_refused = legacy.decides() == Decides::LeaderInLog
            && config.sessions_max.is_none()
            && request.command.uses_session()
            && rules::answers_duplicates(*bugs, true)
            && is_below_session(request.number, sessions.last_number(request.client));
        is_refused.then_some(Reply::NoSession)
    }
}

impl Service {
    /// The reply to a request that got no entry, once the read for it is confirmed. None if the client
    /// is to retry. `at` is the index after the end of the log.
    #[cold]
    pub(super) fn reply_without_entry(&mut self, request: &Request, at: LogIndex) -> Option<Reply> {
        match self.sessions.look_up(request.client, request.number) {
            // A snapshot has dropped the value of this Get.
            Seen::Answered(Answer::Maybe) => Some(self.remembered_reply(request)),
            Seen::Answered(_) => None,
            Seen::New | Seen::Outdated => {
                let is_refused = self.sessions.rule().is_none()
                    && !self.legacy.accepts(request, at, &self.sessions);
                is_refused.then_some(Reply::NoSession)
            }
        }
    }
}
