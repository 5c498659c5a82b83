//! A Clerk's call under way, and the requests that it sends in each state of the Clerk's session.

use super::command::Request;
use super::effects::Op;
use super::session_id::SessionId;
use super::session_query::Found;
use std::sync::Arc;

/// What a Clerk assumes about its id.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) enum Mode {
    /// An earlier Clerk may have had the id. So each request names a session that this Clerk has opened
    /// after a query (`session_query.rs`).
    OpensFirst,
    /// A simulation has given it a new id and all servers. It does not doubt either, because the
    /// replies of a server with a bug prove nothing.
    #[cfg_attr(not(any(test, feature = "lab")), expect(dead_code, reason = "only for `lab`"))]
    Simulated,
}

/// What a Clerk knows about its session.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) enum Session {
    /// It has none, and its requests name none. With a limit on sessions, those are refused.
    Closed {
        /// The session that it had last, which the next opening replaces.
        last: SessionId,
    },
    /// Its requests name this session.
    Open(SessionId),
}

impl Session {
    pub(super) const NEVER_OPENED: Self = Self::Closed { last: SessionId::NONE };

    pub(super) fn last(self) -> SessionId {
        let (Self::Closed { last } | Self::Open(last)) = self;
        last
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Call {
    pub(super) request: Op,
    /// What is sent instead of `request`: the query for a session, its opening, the request with the id
    /// of its session, or a Get by ReadIndex. A write that was sent in one session is never sent in another.
    pub(super) instead: Option<Op>,
    /// The result of its last query.
    pub(super) found: Option<Found>,
    /// The length of the Clerk's list `asked` when the call began.
    pub(super) asked_before: usize,
    /// Ticks since the call began.
    pub(super) age: u64,
    /// Ticks until the next retry.
    pub(super) retry_in: u64,
    /// Whether the Clerk waits before the next round. No server is being asked then.
    pub(super) pausing: bool,
    /// How often a server was asked.
    pub(super) attempts: u32,
    /// How many of those attempts were made before its session was open.
    pub(super) attempts_before_request: u32,
    /// How many servers in a row said that they are not leader. Below the number of servers.
    pub(super) refusals: usize,
}

impl Call {
    /// The request to send.
    pub(super) fn sent(&self) -> &Op {
        self.instead.as_ref().unwrap_or(&self.request)
    }

    /// Whether it sends an opening in place of its request.
    pub(super) fn is_opening(&self) -> bool {
        self.instead.as_ref().is_some_and(|it| it.is_opening())
    }

    /// The call's request in the session `id`.
    pub(super) fn in_session(&self, id: SessionId) -> Op {
        let number = id.number_of(self.request.number);
        Arc::new(Request { number, ..Request::clone(&self.request) })
    }

    /// What a new call sends in place of its request, if anything.
    pub(super) fn first_instead(&self, session: Session, mode: Mode) -> Option<Op> {
        let (needs_session, opens_first) =
            (self.request.command.uses_session(), mode == Mode::OpensFirst);
        match session {
            Session::Open(id) if needs_session || opens_first => Some(self.in_session(id)),
            Session::Open(_) | Session::Closed { .. } if !opens_first => None,
            // The id keeps the reply to an earlier Clerk's request from ending this call.
            _ if !needs_session && session != Session::NEVER_OPENED => {
                Some(self.in_session(session.last()))
            }
            Session::Open(_) | Session::Closed { .. } => Some(self.session_query()),
        }
    }

    pub(super) fn session_query(&self) -> Op {
        Arc::new(Request::session_query(self.request.client))
    }
}
