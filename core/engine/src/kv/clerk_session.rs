//! How a Clerk gets its session, and what it does when another Clerk has had its id.

use super::clerk::{Clerk, ClerkEffect};
use super::clerk_call::{Mode, Query, Session};
use super::command::{Answer, Command, Request};
use super::session_id::SessionId;
use super::session_query::Found;
use crate::reason::Reason;
use crate::types::NodeId;
use std::sync::Arc;

impl Clerk {
    /// Asks `server` for a session in place of `replaced`.
    pub(super) fn open_session(
        &mut self,
        replaced: SessionId,
        server: NodeId,
        effects: &mut Vec<ClerkEffect>,
    ) -> Reason {
        let (client, command) = (self.id(), Command::OpenSession);
        let Some(call) = &mut self.call else { return Reason::LateReply };
        call.instead = Some(Arc::new(Request { client, number: replaced.opening(), command }));
        self.prefer(server);
        self.ask(effects);
        Reason::OpensSession
    }

    #[cold]
    pub(super) fn handle_query_answer(
        &mut self,
        from: NodeId,
        answer: &Answer,
        effects: &mut Vec<ClerkEffect>,
    ) -> Reason {
        let Some(call) = &mut self.call else { return Reason::LateReply };
        let found = Found::in_answer(answer);
        (call.query, call.refusals) = (found.map_or(Query::NotUnderstood, Query::Found), 0);
        self.open_session(found.map_or(self.session.last(), |it| it.session), from, effects)
    }

    #[cold]
    pub(super) fn handle_opening_answer(
        &mut self,
        from: NodeId,
        answer: &Answer,
        effects: &mut Vec<ClerkEffect>,
    ) -> Reason {
        let Some(call) = &mut self.call else { return Reason::LateReply };
        let given = SessionId::in_answer(answer);
        if let (Query::Found(found), Some(id)) = (call.query, given)
            && !found.is_before(id)
        {
            return self.query_at_next_retry();
        }
        // A server of 0.1.3 gives no id. It executes the numbers after that of the opening. Later
        // releases agree with that only under a limit on sessions, which no refusal has shown here.
        if given.is_none() && self.mode == Mode::OpensFirst {
            return self.finish(None, effects);
        }
        let id = given.or(call.sent().number.session()).unwrap_or(SessionId::NONE);
        (self.session, call.instead) = (Session::Open(id), Some(call.in_session(id)));
        call.attempts_before_request = call.attempts;
        let is_done = call.request.is_opening();
        self.prefer(from);
        if is_done {
            return self.finish(Some(Answer::Ok), effects);
        }
        self.ask(effects);
        Reason::SessionOpened
    }

    /// A server has executed a later request of this client, or another one with the same number.
    #[cold]
    pub(super) fn handle_outdated(&mut self, effects: &mut Vec<ClerkEffect>) -> Reason {
        let Some(call) = &mut self.call else { return Reason::LateReply };
        let has_had_session = self.session != Session::NEVER_OPENED;
        if !call.is_opening() {
            // A server of 0.1.3 compares a plain number with those of the Clerk's last session.
            if has_had_session && matches!(self.session, Session::Closed { .. }) {
                return Reason::LateReply;
            }
            self.note_reused_id();
            return self.read_again_or_finish(None, effects);
        }
        if call.query == Query::NotUnderstood {
            self.is_id_reused |= !has_had_session;
            return self.finish(None, effects);
        }
        // A former leader may know only an earlier session.
        if has_had_session || self.mode == Mode::OpensFirst {
            return self.query_at_next_retry();
        }
        // The call's request was refused, so it can still be executed in a new session.
        call.instead = Some(call.session_query());
        self.note_reused_id();
        self.ask(effects);
        Reason::OpensSession
    }

    fn note_reused_id(&mut self) {
        (self.is_id_reused, self.mode) = (true, Mode::OpensFirst);
        self.session = Session::Closed { last: self.session.last() };
    }

    /// The opening has failed. The next retry goes to another server, and begins with a query.
    fn query_at_next_retry(&mut self) -> Reason {
        if let Some(call) = &mut self.call {
            call.instead = Some(call.session_query());
        }
        Reason::LateReply
    }
}
