//! How a Clerk gets its session, and what it does when another Clerk uses its id.

use super::clerk::{Clerk, ClerkEffect};
use super::clerk_call::Session;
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

    pub(super) fn handle_query_answer(
        &mut self,
        from: NodeId,
        answer: &Answer,
        effects: &mut Vec<ClerkEffect>,
    ) -> Reason {
        let Some(call) = &mut self.call else { return Reason::LateReply };
        let Some(found) = Found::in_answer(answer) else { return self.finish(None, effects) };
        (call.found, call.refusals) = (Some(found), 0);
        self.open_session(found.session, from, effects)
    }

    pub(super) fn handle_opening_answer(
        &mut self,
        from: NodeId,
        answer: &Answer,
        effects: &mut Vec<ClerkEffect>,
    ) -> Reason {
        let Some(call) = &mut self.call else { return Reason::LateReply };
        let given = SessionId::in_answer(answer);
        if call.found.is_some_and(|found| !given.is_some_and(|id| found.is_before(id))) {
            return self.query_at_next_retry();
        }
        // A simulated server with a bug may give the answer to another request.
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
    pub(super) fn handle_outdated(&mut self, effects: &mut Vec<ClerkEffect>) -> Reason {
        let Some(call) = &mut self.call else { return Reason::LateReply };
        if call.is_opening() {
            // A former leader may know only an earlier session.
            return self.query_at_next_retry();
        }
        self.is_id_reused = true;
        self.session = Session::Closed { last: self.session.last() };
        self.read_again_or_finish(None, effects)
    }

    /// The opening has failed. The next retry goes to another server, and begins with a query.
    fn query_at_next_retry(&mut self) -> Reason {
        if let Some(call) = &mut self.call {
            call.instead = Some(call.session_query());
        }
        Reason::LateReply
    }
}
