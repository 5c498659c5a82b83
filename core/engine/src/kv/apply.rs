//! What a server does with the request in a committed entry: it executes the request, unless the
//! table of sessions has it (paper §8).

use super::command::{Answer, Command, Reply, Request};
use super::effects::Execution;
use super::rules::{self, Verdict};
use super::service::Service;
use super::session_rule::SessionRule;
use super::sessions::Seen;
use crate::types::LogIndex;

impl Service {
    /// Applies the request in entry `at`. `reply` is set at least if the client `asked_here`; the
    /// other servers need none.
    #[cfg_attr(not(target_family = "wasm"), inline(always))]
    pub(super) fn apply_request(
        &mut self,
        request: &Request,
        at: LogIndex,
        asked_here: bool,
        reply: &mut Option<Reply>,
    ) -> Execution {
        let Request { client, number, ref command } = *request;
        if self.legacy.concerns(request, at, &self.sessions) {
            return self.apply_before_rule(request, at, asked_here, reply);
        }
        if !command.uses_session() {
            *reply = Some(Reply::Executed(self.store.execute(command)));
            return Execution::Executed;
        }
        if number.session().is_some() {
            if let Some(rule) = request.session_rule() {
                return self.set_rule(rule);
            }
            if request.is_opening() {
                return self.open_session(request, at, self.sessions.limit(), reply);
            }
        }
        let has_limit = self.sessions.has_limit();
        let session = self.sessions.session_mut(client);
        let last = session.as_ref().map(|session| session.number());
        let outcome = match rules::verdict(self.bugs, number, last, has_limit) {
            Verdict::Refuse => {
                *reply = Some(Reply::NoSession);
                return Execution::Nothing;
            }
            Verdict::Duplicate if !self.bugs.executes_duplicate(asked_here) => Execution::Duplicate,
            Verdict::Execute | Verdict::Duplicate => {
                let session = match session {
                    Some(session) => session,
                    None => self.sessions.add(client, number, at),
                };
                self.store.execute_into(command, session.advance(number, at));
                Execution::Executed
            }
        };
        if asked_here {
            *reply = Some(self.remembered_reply(request));
        }
        outcome
    }

    /// The reply to a request that was executed, now or before.
    #[inline(always)]
    pub(super) fn remembered_reply(&mut self, request: &Request) -> Reply {
        match self.sessions.look_up(request.client, request.number) {
            Seen::Answered(Answer::Maybe) => self.read_again(&request.command),
            Seen::Answered(answer) => Reply::Executed(answer),
            Seen::Outdated | Seen::New => Reply::Outdated,
        }
    }

    /// The reply to a retry of a Get whose value a snapshot has dropped.
    fn read_again(&mut self, command: &Command) -> Reply {
        let is_get = matches!(command, Command::Get { .. });
        if is_get { Reply::Executed(self.store.execute(command)) } else { Reply::Outdated }
    }

    /// Gives the client a session with a new id, unless a copy of this opening has done that. Then
    /// at most `limit` sessions remain.
    #[cold]
    pub(super) fn open_session(
        &mut self,
        opening: &Request,
        at: LogIndex,
        limit: Option<usize>,
        reply: &mut Option<Reply>,
    ) -> Execution {
        let (outcome, answer) = match self.sessions.look_up_opening(opening) {
            Seen::Answered(answer) => (Execution::Duplicate, Reply::Executed(answer)),
            Seen::Outdated => (Execution::Duplicate, Reply::Outdated),
            Seen::New => {
                let id = rules::session_id(self.bugs, at);
                self.sessions.remember(opening.client, id.opening(), Answer::Ok, at);
                if let Some(most) = limit {
                    self.sessions.forget_all_but(most);
                }
                (Execution::Executed, Reply::Executed(id.answer()))
            }
        };
        *reply = Some(answer);
        outcome
    }

    /// Applies the entry with a session rule.
    pub(super) fn set_rule(&mut self, rule: SessionRule) -> Execution {
        match self.sessions.rule() {
            Some(earlier) if !rule.may_follow(earlier) => return Execution::Nothing,
            Some(_) => {}
            None => self.needs_snapshot |= !self.is_empty(),
        }
        self.sessions.set_rule(rule);
        Execution::Nothing
    }
}
