//! Requests that this server has executed, although the leader that wrote them may have refused
//! them. Only a later entry of the same client shows that. The server then stops, unless its store
//! is the same either way. There are two kinds.
//!
//! - *A request without a session.* `KvServer::start` executes it, because the entry may be from
//!   before `sessions_max` was set. `KvServer::new` of an earlier release wrote such entries and
//!   refused them. Then the client opens a session, and repeats the request.
//! - *A large ordinary number.* 0.1.3 executed it, and 0.1.4 refused it. Then the client may go on
//!   with small numbers, which would look like duplicates here.

use super::numbers::is_below_session;
use crate::kv::command::{Answer, Request};
use crate::kv::session_id::SessionId;
use crate::kv::sessions::{Seen, Sessions};
use crate::sorted::SortedMap;
use crate::types::{ClientId, RequestNumber};

/// What a server does with the request in a committed entry.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(in crate::kv) enum Verdict {
    /// Executes it, unless it is a duplicate. An opening gives a session without an id.
    Execute,
    /// Opens a session with an id.
    Open,
    /// Nothing, because its session does not exist.
    Refuse,
    /// Only notes it in its session. The call was executed under another number, with this answer.
    Repeat(Answer),
    /// Stops, because the releases that may have written the entry disagree about it.
    Ambiguous,
}

/// What the log has shown of a client that has made no request in a session yet.
#[derive(Clone, Debug)]
enum Unopened {
    /// Its requests were executed without a session.
    Executed,
    /// Its last request was refused by an entry, as `KvServer::start` of 0.1.4 writes them.
    Refused,
    /// It has opened a session, after this call was executed with this answer.
    OpenedAfter(RequestNumber, Answer),
}

#[derive(Clone, Debug, Default)]
pub(super) struct Doubts {
    unopened: SortedMap<ClientId, Unopened>,
    /// The call that was executed without a session, if no other call has been in the log since.
    latest: Option<(ClientId, RequestNumber)>,
    /// Whether the leader has certainly refused that call, so that it must be repeated next.
    pub(super) awaits_repeat: bool,
    /// The clients with large ordinary numbers, each with its last number before those.
    large: SortedMap<ClientId, RequestNumber>,
}

impl Doubts {
    /// Whether a request in this client's session can show nothing about earlier ones.
    pub(super) fn is_settled(&self, client: ClientId) -> bool {
        self.latest.is_none() && (self.unopened.is_empty() || !self.unopened.contains_key(&client))
    }

    pub(super) fn note_large_number(&mut self, client: ClientId, sessions: &Sessions) {
        self.large.get_or_insert(client, sessions.last_number(client).unwrap_or_default());
    }

    /// Whether only an executed large number makes this request a duplicate.
    pub(super) fn follows_large_number(&self, request: &Request, sessions: &Sessions) -> bool {
        let Request { client, number, ref command } = *request;
        self.large.get(&client).is_some_and(|&before| before < number)
            && command.uses_session()
            && !request.is_opening()
            && is_below_session(number, sessions.last_number(client))
    }

    /// The final verdict on a request, for a server of `KvServer::start` with `sessions_max`.
    pub(super) fn revise(
        &mut self,
        verdict: Verdict,
        request: &Request,
        sessions: &Sessions,
    ) -> Verdict {
        if request.is_opening() {
            return self.revise_opening(verdict, request, sessions);
        }
        let (client, call, named) = (request.client, request.call(), request.number.session());
        self.latest.take_if(|latest| *latest != (client, call));
        if self.awaits_repeat && self.latest.is_none() {
            return Verdict::Ambiguous;
        }
        if !request.command.uses_session() {
            return verdict;
        }
        let session = sessions.last_number(client).map(RequestNumber::session);
        match (&verdict, self.unopened.get(&client).cloned()) {
            (Verdict::Execute, _) if session.is_none() && named.is_none() => {
                self.unopened.insert(client, Unopened::Executed);
                self.latest = Some((client, call));
            }
            (Verdict::Execute, Some(Unopened::OpenedAfter(earlier, answer)))
                if session == Some(named) =>
            {
                self.unopened.remove(&client);
                self.awaits_repeat = false;
                if earlier == call {
                    return self
                        .latest
                        .take()
                        .map_or(Verdict::Ambiguous, |_| Verdict::Repeat(answer));
                }
            }
            (Verdict::Refuse, _) if named == Some(SessionId::NONE) => {
                self.unopened.insert(client, Unopened::Refused);
            }
            _ => {}
        }
        verdict
    }

    fn revise_opening(
        &mut self,
        verdict: Verdict,
        request: &Request,
        sessions: &Sessions,
    ) -> Verdict {
        let Request { client, number, .. } = *request;
        let (last, has_no_id) = (sessions.last_number(client), verdict == Verdict::Execute);
        match self.unopened.remove(&client) {
            // 0.1.4 wrote no limit into the opening of a Clerk of 0.1.3, but gave an id.
            Some(Unopened::Refused) if number.session().is_some() => Verdict::Open,
            Some(Unopened::Executed) => {
                if has_no_id && self.latest != last.map(|last| (client, last)) {
                    return Verdict::Ambiguous;
                }
                if let Some(last) = last
                    && let Seen::Answered(answer) = sessions.look_up(client, last)
                {
                    self.unopened.insert(client, Unopened::OpenedAfter(last, answer));
                    self.awaits_repeat |= has_no_id;
                }
                verdict
            }
            Some(opened @ Unopened::OpenedAfter(..)) => {
                self.unopened.insert(client, opened);
                verdict
            }
            // The request before this opening is in the snapshot, so either release may have led.
            None if has_no_id && number.session().is_some() && last < Some(number) => {
                Verdict::Ambiguous
            }
            Some(Unopened::Refused) | None => verdict,
        }
    }
}
