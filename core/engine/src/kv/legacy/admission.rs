//! Whether a request is executed in its client's session, whichever release has written its entry.
//!
//! With `sessions_max`, a request needs a session, and names it in its number (`session_id.rs`).
//! Release 0.1.3 had sessions without ids, and any number was ordinary there. An entry does not say
//! which release wrote it, so a server decides by what the entry can mean:
//!
//! | the number of the request | verdict |
//! | --- | --- |
//! | names the client's session | executed |
//! | names an id that the log cannot have given yet | an ordinary number of 0.1.3 |
//! | names a later id than the client's session | executed, as by 0.1.3; no later release writes this |
//! | names an id, and the client has opened a session without one | ambiguous: the server stops |
//! | names another id, in a cluster that gives ids | refused |
//! | names another id, in a cluster that has given none | an ordinary number of 0.1.3 |
//! | names another id, and the cluster may have given ids | ambiguous: the server stops |
//!
//! That is how releases 0.1.5 to 0.1.7 read a log. If the option names 0.1.3 or 0.1.4, a server does
//! exactly what that release did. If it names no release, the second row is ambiguous too.

use super::doubts::{Doubts, Verdict};
use super::numbers::limit_in;
use super::old_log::{OldLog, OldWriter};
use crate::kv::command::Request;
use crate::kv::effects::{Op, requests_after};
use crate::kv::session_id::SessionId;
use crate::kv::sessions::Sessions;
use crate::raft::Log;
use crate::types::{LogIndex, RequestNumber};

/// Which `sessions_max` decides whether a request that names no session is executed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::kv) enum Decides {
    /// That of the leader, before it proposes the request.
    Leader,
    /// That of each server that applies the request.
    EachServer,
    /// That of the leader, which writes a refused request into the log with [`SessionId::NONE`].
    /// The simulator does so in revision 1, because stored runs count these entries. No earlier
    /// release writes its log, so no entry is ambiguous.
    LeaderInLog,
}

impl Decides {
    /// What has decided in the log of a program.
    pub(in crate::kv) fn of(old: OldLog, log: &Log<Op>) -> Self {
        match old.writer {
            OldWriter::UpTo013 | OldWriter::New014 | OldWriter::NewFrom015 => Self::EachServer,
            OldWriter::Unknown if opening_of_013(log).is_some() => Self::EachServer,
            OldWriter::Unknown | OldWriter::Start014 | OldWriter::StartFrom015 => Self::Leader,
        }
    }
}

/// An opening that a Clerk of 0.1.3 has sent after a refusal. It shows `KvServer::new` with a limit,
/// because `start` gives such an opening another number.
fn opening_of_013(log: &Log<Op>) -> Option<LogIndex> {
    let mut requests = requests_after(log, log.base().index)
        .take_while(|(_, request)| request.session_rule().is_none());
    requests.find(|(_, it)| it.is_opening() && it.number == RequestNumber(0)).map(|(at, _)| at)
}

/// Whether the cluster has given ids to sessions.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Ids {
    Given,
    NeverGiven,
    /// The snapshot has a number that may name a session, or may be an ordinary one of 0.1.3.
    Unknown,
}

#[derive(Clone, Debug)]
pub(in crate::kv) struct Admission {
    pub(super) writer: OldWriter,
    pub(in crate::kv) decides: Decides,
    pub(in crate::kv) sessions_max: Option<usize>,
    ids: Ids,
    doubts: Doubts,
    /// Whether a request with a plain number needs more than the lab's check. It does if there is a
    /// limit, or if any number in the table may name a session.
    checks_all: bool,
}

impl Admission {
    /// For a server that starts with this log, and with these sessions from its snapshot.
    pub(in crate::kv) fn new(
        OldLog { writer, sessions_max }: OldLog,
        decides: Decides,
        sessions: &Sessions,
        log: &Log<Op>,
    ) -> Self {
        let gives_id = |(at, request): (_, &Request)| {
            request.is_opening() && request.number.session_before(at).is_some()
        };
        let gives_ids = sessions_max.is_some()
            || decides == Decides::LeaderInLog
            || requests_after(log, log.base().index).any(gives_id);
        let ids = if gives_ids { Ids::Given } else { Ids::NeverGiven };
        let (doubts, checks_all) = (Doubts::default(), sessions_max.is_some());
        let mut admission = Self { writer, decides, sessions_max, ids, doubts, checks_all };
        admission.restore(sessions);
        admission
    }

    /// A snapshot with these sessions has replaced the state.
    pub(in crate::kv) fn restore(&mut self, sessions: &Sessions) {
        self.doubts = Doubts::default();
        let may_have_id = |(client, number, _): (_, RequestNumber, _)| {
            number.session_before(sessions.last_used(client).next()).is_some()
        };
        if self.ids == Ids::NeverGiven && sessions.iter().any(may_have_id) {
            self.ids = Ids::Unknown;
        }
        self.checks_all =
            self.checks_all || sessions.iter().any(|(_, number, _)| number.session().is_some());
    }

    /// Whether a request needs this folder. All other requests mean the same with and without a rule.
    pub(in crate::kv) fn concerns(
        &self,
        request: &Request,
        at: LogIndex,
        sessions: &Sessions,
    ) -> bool {
        if !self.checks_all && request.number.session().is_none() {
            return false;
        }
        // Without this hint, the compiler evaluates the next condition for every request.
        std::hint::cold_path();
        sessions.rule().is_none()
            && (self.writer == OldWriter::UpTo013 || !self.is_in_session(request, at, sessions))
    }

    /// Whether the store is that of the leader. It is not while a refused call waits to be repeated.
    pub(in crate::kv) fn is_certain(&self) -> bool {
        !self.doubts.awaits_repeat
    }

    /// Whether this request is ambiguous only because a snapshot hides that the cluster gives ids.
    pub(super) fn lacks_session(
        &self,
        number: RequestNumber,
        last: Option<RequestNumber>,
        at: LogIndex,
    ) -> bool {
        self.ids == Ids::Unknown && self.of_request(number, last, at) == Verdict::Ambiguous
    }

    /// Whether this is the usual request with `sessions_max`: it names the session that the log has
    /// given to its client.
    fn is_in_session(&self, request: &Request, at: LogIndex, sessions: &Sessions) -> bool {
        let named = request.number.session_before(at);
        named.is_some()
            && !request.is_opening()
            && self.doubts.is_settled(request.client)
            && sessions.last_number(request.client).and_then(RequestNumber::session) == named
    }

    /// Whether this server treats sessions without ids as 0.1.3 does with `sessions_max`.
    pub(in crate::kv) fn limits_locally(&self) -> bool {
        self.decides == Decides::EachServer && self.sessions_max.is_some()
    }

    /// What a server does with the request in the committed entry `at`.
    pub(in crate::kv) fn verdict(
        &mut self,
        request: &Request,
        at: LogIndex,
        sessions: &Sessions,
    ) -> Verdict {
        let Request { client, number, ref command } = *request;
        self.checks_all |= number.session().is_some();
        match self.writer {
            OldWriter::UpTo013 => return self.verdict_of_013(request, sessions),
            OldWriter::New014 | OldWriter::Start014 => {
                return self.verdict_of_014(request, sessions);
            }
            OldWriter::Unknown if is_large(request, at) => return Verdict::Ambiguous,
            OldWriter::Unknown | OldWriter::NewFrom015 | OldWriter::StartFrom015 => {}
        }
        let mut verdict = if request.is_opening() {
            self.of_opening(number, at)
        } else if command.uses_session() {
            self.of_request(number, sessions.last_number(client), at)
        } else {
            Verdict::Execute
        };
        if self.decides != Decides::LeaderInLog && !self.limits_locally() {
            if is_large(request, at) {
                self.doubts.note_large_number(client, sessions);
            }
            if self.doubts.follows_large_number(request, sessions) {
                return Verdict::Ambiguous;
            }
            if self.sessions_max.is_some() {
                verdict = self.doubts.revise(verdict, request, sessions);
            }
        }
        if verdict == Verdict::Open && number.session_before(at).is_some() {
            self.ids = Ids::Given;
        }
        verdict
    }

    /// The number of sessions that remain after this request of a session without an id.
    pub(in crate::kv) fn limit_after(&self, request: &Request, at: LogIndex) -> Option<usize> {
        let is_ordinary = request.number.session_before(at).is_none();
        let applies = match self.writer {
            OldWriter::UpTo013 => true,
            OldWriter::New014 | OldWriter::Start014 => {
                self.limits_locally() && request.number.session().is_none()
            }
            _ if is_ordinary => self.limits_locally(),
            OldWriter::Unknown | OldWriter::NewFrom015 | OldWriter::StartFrom015 => {
                request.is_opening()
            }
        };
        self.sessions_max.filter(|_| applies)
    }

    /// Every number is ordinary. With a limit, a request needs any session of its client.
    fn verdict_of_013(&self, request: &Request, sessions: &Sessions) -> Verdict {
        let needs_session = request.command.uses_session() && !request.is_opening();
        let is_refused =
            needs_session && self.limits_locally() && !sessions.contains(request.client);
        if is_refused { Verdict::Refuse } else { Verdict::Execute }
    }

    /// Every number from 2^52 on names a session, whether the log can have given that id or not.
    fn verdict_of_014(&self, request: &Request, sessions: &Sessions) -> Verdict {
        let current = sessions.last_number(request.client).map(RequestNumber::session);
        match request.number.session() {
            _ if !request.command.uses_session() => Verdict::Execute,
            Some(_) if request.is_opening() => Verdict::Open,
            None if request.is_opening() || !self.limits_locally() => Verdict::Execute,
            named if current == Some(named) => Verdict::Execute,
            Some(_) | None => Verdict::Refuse,
        }
    }

    /// A leader of 0.1.3 writes no limit into an opening, and gives no id.
    fn of_opening(&self, number: RequestNumber, at: LogIndex) -> Verdict {
        let is_ordinary = self.limits_locally()
            && number.session_before(at).is_none()
            && limit_in(number) != self.sessions_max;
        let lacks_limit = self.sessions_max.is_some() && limit_in(number).is_none();
        let has_no_id = number.session().is_none() || is_ordinary || lacks_limit;
        if has_no_id { Verdict::Execute } else { Verdict::Open }
    }

    /// `last` is the last number in the client's session.
    fn of_request(
        &self,
        number: RequestNumber,
        last: Option<RequestNumber>,
        at: LogIndex,
    ) -> Verdict {
        let execute_if = |holds| if holds { Verdict::Execute } else { Verdict::Refuse };
        let has_plain_session = last.is_some_and(|last| last.session().is_none());
        let Some(named) = number.session() else {
            let follows = last.is_some_and(|last| last < number);
            return execute_if(!self.limits_locally() || has_plain_session || follows);
        };
        if self.decides == Decides::LeaderInLog {
            return execute_if(last.and_then(RequestNumber::session) == Some(named));
        }
        if number.session_before(at).is_none() {
            return execute_if(!self.limits_locally() || last.is_some());
        }
        let is_opened_without_id = last == Some(RequestNumber(0));
        if named.continues(last, at) || (self.limits_locally() && is_opened_without_id) {
            return Verdict::Execute;
        }
        // 0.1.3 has executed this in the client's session, and 0.1.4 has refused it.
        if is_opened_without_id || (self.limits_locally() && has_plain_session) {
            return Verdict::Ambiguous;
        }
        match self.ids {
            Ids::Given => Verdict::Refuse,
            // `NONE` marks a request that 0.1.4 has refused, also before it has given any id.
            Ids::NeverGiven if named != SessionId::NONE => Verdict::Execute,
            Ids::NeverGiven | Ids::Unknown => Verdict::Ambiguous,
        }
    }
}

/// Whether the request has a number that 0.1.4 refuses, and all other releases take as ordinary.
fn is_large(request: &Request, at: LogIndex) -> bool {
    let Request { number, ref command, .. } = *request;
    let is_too_large = number.session().is_some() && number.session_before(at).is_none();
    is_too_large && command.uses_session() && !request.is_opening()
}
