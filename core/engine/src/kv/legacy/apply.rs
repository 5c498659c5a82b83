//! Applies an entry from before the session rule.

use super::doubts::Verdict;
use super::numbers::limit_in;
use crate::kv::command::{Reply, Request};
use crate::kv::effects::Execution;
use crate::kv::error::KvError;
use crate::kv::service::Service;
use crate::types::LogIndex;

impl Service {
    /// [`Service::apply_request`] for a request that `Admission::concerns`.
    #[inline(never)]
    pub(in crate::kv) fn apply_before_rule(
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
        let is_duplicate = !self.bugs.executes_duplicate(asked_here)
            && Some(number) <= self.sessions.last_number(client);
        if !is_duplicate {
            let session = self.sessions.add(client, number, at);
            self.store.execute_into(command, session.advance(number, at));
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
