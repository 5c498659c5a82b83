//! What earlier releases wrote into request numbers, besides the parts in `session_id.rs`.

use crate::kv::session_id::{FIELD, SessionId};
use crate::types::{LogIndex, RequestNumber};

impl SessionId {
    /// Whether a request with this id, in entry `at`, belongs to the session whose last number is
    /// `last`. A server of 0.1.3 stores the id that an opening replaces, so a later id counts, too.
    /// Ids have an order only until they come again.
    pub(in crate::kv) fn continues(self, last: Option<RequestNumber>, at: LogIndex) -> bool {
        let current = last.and_then(RequestNumber::session);
        current.is_some_and(|current| current == self || (current.0 < self.0 && at.0 < FIELD))
    }
}

impl RequestNumber {
    /// The session that this number names; none if no entry before `at` can have given that id.
    pub(in crate::kv) fn session_before(self, at: LogIndex) -> Option<SessionId> {
        self.session().filter(|id| id.0 <= at.0)
    }
}

/// The limit in the number of an opening in the log; none if its leader had none.
pub(in crate::kv) fn limit_in(opening: RequestNumber) -> Option<usize> {
    usize::try_from(opening.0 & FIELD).ok().filter(|&limit| limit > 0)
}

/// Whether the number is plain, and `last` is a higher one that names a session.
pub(in crate::kv) fn is_below_session(number: RequestNumber, last: Option<RequestNumber>) -> bool {
    number.session().is_none() && last.is_some_and(|last| last.session().is_some() && number < last)
}
