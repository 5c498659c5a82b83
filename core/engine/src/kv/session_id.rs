//! The id of a session, and how a request carries it (diss. §6.3).
//!
//! A session may be removed and opened again while a copy of a request is still on its way. The new
//! session must not accept that copy. So the id of a session comes from the index of the entry that
//! opened it, and a request is executed only in the session that it names.
//!
//! A [`Request`] has no field for the id, so the id is part of its number, which stays below 2^53:
//!
//! | bit 52 | bits 26 to 51 | bits 0 to 25 | in |
//! | --- | --- | --- | --- |
//! | 1 | the session | the number of the call | a request |
//! | 1 | the session to replace | 0 | an opening, as a Clerk sends it |
//! | 1 | the session to replace | the leader's `sessions_max` | an opening in the log |
//!
//! An id comes again after 2^26 - 1 entries. To be executed twice, a request would have to be on its
//! way for that long, and its client would have to open a session at exactly that index.

use super::command::{Answer, Command, Request};
use super::sessions::Seen;
use crate::types::{LogIndex, RequestNumber};

const BITS: u32 = 26;
const FIELD: u64 = (1 << BITS) - 1;
const NAMES_SESSION: u64 = 1 << (2 * BITS);

/// The id of a session. It has 26 bits.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) struct SessionId(u64);

impl SessionId {
    /// The log gives this id to no session. A Clerk names it if a server of 0.1.3 has given none.
    pub(super) const NONE: Self = Self(0);

    /// The id of a session that the entry at `index` opens.
    pub(super) fn at(index: LogIndex) -> Self {
        Self(index.0 % FIELD + 1)
    }

    /// The number of a call's request in this session.
    pub(super) fn number_of(self, call: RequestNumber) -> RequestNumber {
        RequestNumber(NAMES_SESSION | self.0 << BITS | call.0 & FIELD)
    }

    /// Whether the numbers within a session begin again at this call, so that it needs a new one.
    /// The call itself would have the number of an opening, so a Clerk leaves its number out.
    pub(super) fn is_used_up_at(call: RequestNumber) -> bool {
        call.0 & FIELD == 0
    }

    /// The number before this session's first request. An opening that replaces it has this number.
    pub(super) fn opening(self) -> RequestNumber {
        self.number_of(RequestNumber(0))
    }

    /// The same as the leader writes it into the log.
    pub(super) fn opening_with_limit(self, sessions_max: usize) -> RequestNumber {
        self.number_of(RequestNumber((sessions_max as u64).clamp(1, FIELD)))
    }

    /// The answer to the opening of this session.
    pub(super) fn answer(self) -> Answer {
        Answer::Versioned { value: "".into(), version: self.0 }
    }

    /// The id in the answer to an opening. A server of 0.1.3 gives none.
    pub(super) fn in_answer(answer: &Answer) -> Option<Self> {
        let Answer::Versioned { version, .. } = answer else { return None };
        Some(Self(version & FIELD))
    }

    /// Whether a request with this id, in entry `at`, belongs to the session whose last number is
    /// `last`. A server of 0.1.3 stores the id that an opening replaces, so a later id counts, too.
    /// Ids have an order only until they come again.
    pub(super) fn continues(self, last: Option<RequestNumber>, at: LogIndex) -> bool {
        let current = last.and_then(RequestNumber::session);
        current.is_some_and(|current| current == self || (current.0 < self.0 && at.0 < FIELD))
    }
}

/// The limit in the number of an opening in the log; none if its leader had none.
pub(super) fn limit_in(opening: RequestNumber) -> Option<usize> {
    usize::try_from(opening.0 & FIELD).ok().filter(|&limit| limit > 0)
}

/// What is known about an opening that replaces a session, if `last` is the last number in the
/// client's present session. Another session than the replaced one comes from a copy of the opening.
pub(super) fn opened_instead_of(replaced: SessionId, last: RequestNumber) -> Seen {
    match last.session() {
        Some(id) if id != replaced && last == id.opening() => Seen::Answered(id.answer()),
        Some(id) if id != replaced => Seen::Outdated,
        Some(_) | None => Seen::New,
    }
}

/// The answer to a copy of an opening that a server of 0.1.3 has applied as entry `used`, and has
/// stored as `last`. The Clerk may be using that session already, so the copy must not replace it.
pub(super) fn opened_by_013(
    opening: RequestNumber,
    last: RequestNumber,
    used: LogIndex,
) -> Option<Answer> {
    let (replaced, id) = (opening.session()?, SessionId::at(used));
    if last == opening {
        return (id != replaced).then_some(Answer::Ok);
    }
    (replaced == SessionId::NONE && last.session() == Some(replaced)).then(|| id.answer())
}

impl RequestNumber {
    /// The number of the call, without the id of a session. A [`Clerk`](super::Clerk) adds that id
    /// if the service has `sessions_max`. Then this has only the lowest 26 bits of the call's number.
    #[inline]
    pub fn call(self) -> Self {
        if self.session().is_some() { Self(self.0 & FIELD) } else { self }
    }

    /// The session that this number names, if any.
    #[inline]
    pub(super) fn session(self) -> Option<SessionId> {
        (self.0 >> (2 * BITS) == 1).then_some(SessionId(self.0 >> BITS & FIELD))
    }

    /// The same, but none if no entry before `at` can have given that id.
    pub(super) fn session_before(self, at: LogIndex) -> Option<SessionId> {
        self.session().filter(|id| id.0 <= at.0)
    }
}

impl Request {
    pub(super) fn is_opening(&self) -> bool {
        matches!(self.command, Command::OpenSession)
    }

    /// The number of its call, see [`RequestNumber::call`]; 0 for the opening of a session.
    #[inline]
    pub fn call(&self) -> RequestNumber {
        let is_opening = self.number.session().is_some() && self.is_opening();
        if is_opening { RequestNumber(0) } else { self.number.call() }
    }
}
