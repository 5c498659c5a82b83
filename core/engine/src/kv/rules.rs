//! The rules of the service that decide correctness. Each also shows the teaching bugs that get it
//! wrong. The other bugs of the service are in `raft/switches.rs`.

use super::session_id::SessionId;
use crate::raft::{BugId, BugSet};
use crate::types::{EntryId, LogIndex, RequestNumber, Term};

/// What a server does with the request in a committed entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Verdict {
    /// Executes it, and keeps the answer in the client's session.
    Execute,
    /// Nothing, because the session has this request or a later one.
    Duplicate,
    /// Nothing, because the client does not have the session that the request names.
    Refuse,
}

/// The verdict on a request (paper §8, diss. §6.3). `last` is the last number in its client's session;
/// none if the client has none. With a limit on sessions, a client must open a session first.
pub(super) fn verdict(
    bugs: BugSet,
    number: RequestNumber,
    last: Option<RequestNumber>,
    has_limit: bool,
) -> Verdict {
    match last {
        Some(last) if !number.shares_session(last) => Verdict::Refuse,
        Some(last) if number == last => Verdict::Duplicate,
        Some(last) if number < last && !bugs.executes_earlier_numbers() => Verdict::Duplicate,
        _ if has_limit && number.session().is_none() => Verdict::Refuse,
        None if number.session().is_some() => Verdict::Refuse,
        Some(_) | None => Verdict::Execute,
    }
}

/// A client that waits for an entry of term `waiting` receives the answer of `applied` only if that
/// is the same entry. After a change of leader, the index may hold another command (diss. §6.3).
pub fn is_the_awaited(bugs: BugSet, waiting: Term, applied: EntryId) -> bool {
    bugs.contains(BugId::AnswerByIndex) || waiting == applied.term
}

/// A waiting client is told to retry as soon as this server no longer leads the term in which the
/// request was proposed.
pub fn keeps_waiting(bugs: BugSet, waiting: Term, leading: Option<Term>) -> bool {
    bugs.contains(BugId::AnswerByIndex) || leading == Some(waiting)
}

/// Each session has an id of its own, which its requests carry. Otherwise a session that is opened
/// again would accept a late copy of a request that a removed session has executed (diss. §6.3).
pub(super) fn session_id(bugs: BugSet, opened_at: LogIndex) -> SessionId {
    SessionId::at(if bugs.contains(BugId::ReopenSession) { LogIndex::ZERO } else { opened_at })
}
