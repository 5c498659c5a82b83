//! How a Clerk gets a session of its own, although an earlier Clerk may have had its id.
//!
//! An opening names the session that it replaces, so that a late copy of it replaces nothing. The
//! earlier Clerk has left a session that the new one does not know. So the new Clerk first reads which
//! session its client has, by ReadIndex. That needs no entry, and changes no replicated state.
//!
//! The earlier Clerk had stopped before that read. So it has never learnt the id of a session that a
//! later entry opens, and none of its requests names such a session. The new Clerk accepts only such an
//! id: a former leader may reply to the opening with an older one.
//!
//! The query is a Get of a reserved key with a reserved number.

use super::command::{Answer, Command, ReadMode, Request};
use super::session_id::{FIELD, SessionId};
use super::sessions::Sessions;
use crate::types::{ClientId, LogIndex, RequestNumber};

const KEY: &str = "kvraft:session";

fn query_number() -> RequestNumber {
    SessionId::NONE.number_of(RequestNumber(FIELD))
}

impl Request {
    pub(super) fn session_query(client: ClientId) -> Self {
        let command = Command::Get { key: KEY.into(), via: ReadMode::Index };
        Self { client, number: query_number(), command }
    }

    pub(super) fn is_session_query(&self) -> bool {
        self.number == query_number() && self.command.bypasses_log() && self.command.key() == KEY
    }
}

/// The result of a query.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) struct Found {
    /// The client's session; [`SessionId::NONE`] if it has none with an id.
    pub(super) session: SessionId,
    /// The id that the next entry would give to a session.
    next: SessionId,
}

impl Sessions {
    /// The result of a query, in the state after the entry `applied`.
    pub(super) fn found(&self, client: ClientId, applied: LogIndex) -> Found {
        let session = self.last_number(client).and_then(RequestNumber::session);
        Found { session: session.unwrap_or(SessionId::NONE), next: SessionId::at(applied.next()) }
    }
}

impl Found {
    /// Both ids as one version, which stays below 2^53.
    pub(super) fn answer(self) -> Answer {
        Answer::Versioned { value: "".into(), version: self.next.0 * (FIELD + 1) + self.session.0 }
    }

    /// None if this is no answer to a query.
    pub(super) fn in_answer(answer: &Answer) -> Option<Self> {
        let Answer::Versioned { version, .. } = *answer else { return None };
        let (session, next) = (version & FIELD, (version / (FIELD + 1)) & FIELD);
        Some(Self { session: SessionId(session), next: SessionId(next) })
    }

    /// Whether the session `id` was opened after the query. Ids come again, so the half of all ids
    /// from `next` on counts as later.
    pub(super) fn is_before(self, id: SessionId) -> bool {
        (id.0 + FIELD - self.next.0) % FIELD < FIELD / 2
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_later_entries_give_a_later_session_also_when_ids_come_again() {
        for applied in [5, FIELD - 2, FIELD - 1, FIELD, 3 * FIELD + 7] {
            let found = Sessions::default().found(ClientId(1), LogIndex(applied));
            assert_eq!(Found::in_answer(&found.answer()), Some(found));
            let is_later = |index| found.is_before(SessionId::at(LogIndex(index)));
            let indexes = [applied - 4, applied, applied + 1, applied + 1_000_000];
            assert_eq!(indexes.map(is_later), [false, false, true, true], "{applied}");
        }
    }
}
