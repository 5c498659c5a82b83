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
//! | 1 | the session to replace | 0 | an opening |
//!
//! An id comes again after 2^26 - 1 entries. To be executed twice, a request would have to be on its
//! way for that long, and its client would have to open a session at exactly that index.

use super::command::{Answer, Command, Request};
use crate::types::{LogIndex, RequestNumber};

const BITS: u32 = 26;
pub(super) const FIELD: u64 = (1 << BITS) - 1;
const NAMES_SESSION: u64 = 1 << (2 * BITS);

/// The id of a session. It has 26 bits.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) struct SessionId(pub(super) u64);

impl SessionId {
    /// The log gives this id to no session.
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

    /// The answer to the opening of this session.
    pub(super) fn answer(self) -> Answer {
        Answer::Versioned { value: "".into(), version: self.0 }
    }

    /// The id in the answer to an opening.
    pub(super) fn in_answer(answer: &Answer) -> Option<Self> {
        let Answer::Versioned { version, .. } = answer else { return None };
        Some(Self(version & FIELD))
    }
}

impl RequestNumber {
    /// The number of the call, without the id of a session. A [`Clerk`](super::Clerk) adds that id
    /// if the cluster limits its sessions. Then this has only the lowest 26 bits of the call's number.
    pub fn call(self) -> Self {
        if self.session().is_some() { Self(self.0 & FIELD) } else { self }
    }

    /// The session that this number names, if any.
    pub(super) fn session(self) -> Option<SessionId> {
        (self.0 >> (2 * BITS) == 1).then_some(SessionId(self.0 >> BITS & FIELD))
    }

    /// Whether both numbers name the same session, or both are plain.
    pub(super) fn shares_session(self, other: Self) -> bool {
        // Nearly always, the two differ only in the number of the call.
        (self.0 ^ other.0) <= FIELD || (self.session().is_none() && other.session().is_none())
    }
}

impl Request {
    pub(super) fn is_opening(&self) -> bool {
        matches!(self.command, Command::OpenSession)
    }

    /// The number of its call, see [`RequestNumber::call`]; 0 for the opening of a session.
    pub fn call(&self) -> RequestNumber {
        let is_opening = self.number.session().is_some() && self.is_opening();
        if is_opening { RequestNumber(0) } else { self.number.call() }
    }
}
