//! What a leader must know of its unapplied entries, to write no entry whose meaning is uncertain.

use crate::kv::command::Request;
use crate::kv::session_id::SessionId;
use crate::sorted::SortedMap;
use crate::types::{ClientId, LogIndex};

/// The entries in a leader's log that may change which session their client has.
#[derive(Clone, Debug, Default)]
pub(in crate::kv) struct Unapplied {
    /// The last one of each client, with the session that it names. Some may be applied by now.
    last: SortedMap<ClientId, (LogIndex, Named)>,
    /// The highest index among those.
    end: LogIndex,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::kv) enum Named {
    /// The session of a request; none for a plain number.
    Session(Option<SessionId>),
    /// An opening, or an entry of an earlier leader. Nothing may follow before it is applied.
    Other,
}

impl Named {
    pub(in crate::kv) fn by(request: &Request) -> Self {
        if request.is_opening() { Self::Other } else { Self::Session(request.number.session()) }
    }
}

impl Unapplied {
    #[inline]
    pub(in crate::kv) fn is_empty(&self) -> bool {
        self.last.is_empty()
    }

    pub(in crate::kv) fn add(&mut self, client: ClientId, at: LogIndex, named: Named) {
        self.last.insert(client, (at, named));
        self.end = at;
    }

    /// Whether the request must wait for an entry of its client after `applied`.
    pub(in crate::kv) fn holds_back(&mut self, request: &Request, applied: LogIndex) -> bool {
        if self.end <= applied {
            self.last.clear();
        }
        let Some(&(at, earlier)) = self.last.get(&request.client) else { return false };
        applied < at && (earlier == Named::Other || earlier != Named::by(request))
    }
}
