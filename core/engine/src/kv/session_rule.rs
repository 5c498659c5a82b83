//! The session rule: which sessions a cluster keeps. It is an entry in the log.
//!
//! # Design
//!
//! **What an entry does depends only on that entry and on the replicated state.** A server's options
//! and its release have no part in it. So the limit on sessions is replicated state too: an entry sets
//! it, [`Sessions`](super::Sessions) holds it, and a snapshot keeps it. From that entry on, each request
//! has one of three verdicts (`rules::verdict`), and no request can stop a server:
//!
//! | the request | verdict |
//! | --- | --- |
//! | is in its client's session, and its number is not above the last one | duplicate |
//! | is in its client's session, and its number is above the last one | execute |
//! | names a session that its client does not have | refuse |
//!
//! A request names its session in its number (`session_id.rs`). A plain number names the session that
//! a client gets by its first request, as in the lab. With a limit, such a session takes no new request.
//!
//! A leader replies without an entry only to a duplicate. Its table may be behind its log, but a request
//! that was executed stays executed. A refusal always comes from a committed entry.
//!
//! # Why a change of the rule is safe at any time
//!
//! A Clerk whose plain request is refused opens a session, and sends the command again. So no copy of
//! that request may have been executed, and none may be executed later. Two things ensure that.
//!
//! - **The limit never removes a session with plain numbers.** Otherwise the retry of a request from
//!   before the limit would be refused, and executed again. Those sessions do not count for the limit.
//!   Their number cannot grow, and each ends when its client opens a session.
//! - **A limit can change, but cannot end.** Otherwise a late copy of a refused request would be
//!   executed, after the session that repeated it has been removed.
//!
//! # Entries before the rule
//!
//! Earlier releases wrote such entries, see `legacy/`. If a server has state when it applies the first
//! rule, it takes a snapshot. So it never reads the earlier entries again.
//!
//! The rule needs equal tables to begin with. A server of 0.1.3 stored an opening under another number
//! than later releases do. So after `KvServer::new` with a limit, the first rule also removes
//! all sessions with an id. The entry's number says so.
//!
//! # The entry
//!
//! Stored logs have the rule as a Get of a reserved key, by a reserved client. A leader refuses that
//! request from a client. As serde's data the Get has a mode of its own (`wire.rs`), and a snapshot with a
//! rule begins with `KV2`. So a release before 0.1.6 refuses both.

use super::command::{Command, ReadMode, Request};
use super::effects::Op;
use super::session_id::SessionId;
use crate::raft::{ConfigError, NotLeader};
use crate::types::{ClientId, RequestNumber};
use std::error::Error;
use std::fmt;
use std::num::NonZeroU32;

const CLIENT: ClientId = ClientId(u32::MAX);
/// The key is this, followed by the limit. 0 means that there is none.
const KEY_PREFIX: &str = "kvraft:session-rule:";
/// The numbers of the entry, in a session that the log gives to no client.
const KEEPS_SESSIONS: RequestNumber = RequestNumber(0);
const REMOVES_SESSIONS: RequestNumber = RequestNumber(1);

/// Which sessions a cluster keeps. All servers learn it from the log, so it can change while clients
/// call.
///
/// A cluster gets its first rule from [`KvOptions::session_rule`](super::KvOptions::session_rule), and
/// a later one from [`KvServer::propose_session_rule`](super::KvServer::propose_session_rule).
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct SessionRule {
    sessions_max: Option<NonZeroU32>,
}

impl SessionRule {
    /// A client's first request gives it a session, which is never removed. This is the lab's way,
    /// and suits a few long-lived clients.
    pub const KEEP_ALL: Self = Self { sessions_max: None };

    /// The rule of a new cluster, unless the options have another.
    #[doc(hidden)]
    pub const DEFAULT: Self = Self { sessions_max: NonZeroU32::new(10_000) };

    /// A client must open a session, as a [`Clerk`](super::Clerk) does. Beyond this many sessions, the
    /// one that is unused for longest is removed. Fails for 0.
    ///
    /// A session from the time without a limit is not counted, and stays until its client calls again.
    pub fn keep_at_most(sessions: u32) -> Result<Self, ConfigError> {
        let most = NonZeroU32::new(sessions).ok_or(ConfigError::Zero { field: "sessions_max" })?;
        Ok(Self { sessions_max: Some(most) })
    }

    /// The maximum number of sessions; none if all are kept.
    pub fn sessions_max(self) -> Option<u32> {
        self.sessions_max.map(NonZeroU32::get)
    }

    /// The rule as one number: the limit, or 0 if all sessions are kept.
    #[doc(hidden)]
    pub fn number(self) -> u32 {
        self.sessions_max().unwrap_or(0)
    }

    #[doc(hidden)]
    pub fn from_number(number: u32) -> Self {
        Self { sessions_max: NonZeroU32::new(number) }
    }

    /// Whether this rule may replace the rule `earlier`.
    pub(super) fn may_follow(self, earlier: Self) -> bool {
        self.sessions_max.is_some() || earlier.sessions_max.is_none()
    }

    /// The entry that sets this rule.
    #[doc(hidden)]
    pub fn entry(self) -> Op {
        self.entry_with(KEEPS_SESSIONS)
    }

    /// The entry that sets this rule, and removes all sessions with an id.
    pub(super) fn entry_that_removes_sessions(self) -> Op {
        self.entry_with(REMOVES_SESSIONS)
    }

    fn entry_with(self, call: RequestNumber) -> Op {
        let command = Command::get(format!("{KEY_PREFIX}{}", self.number()));
        Op::new(Request { client: CLIENT, number: SessionId::NONE.number_of(call), command })
    }
}

impl Request {
    /// The rule, if this is no client's request but the entry that sets a [`SessionRule`].
    pub fn session_rule(&self) -> Option<SessionRule> {
        if self.client == CLIENT { self.read_session_rule() } else { None }
    }

    fn read_session_rule(&self) -> Option<SessionRule> {
        let Command::Get { key, via: ReadMode::Log } = &self.command else { return None };
        let limit = key.strip_prefix(KEY_PREFIX)?.parse().ok()?;
        let is_rule =
            self.number.session() == Some(SessionId::NONE) && self.call() <= REMOVES_SESSIONS;
        is_rule.then_some(SessionRule::from_number(limit))
    }

    /// Whether this entry with a rule also removes all sessions with an id.
    pub(super) fn removes_sessions(&self) -> bool {
        self.call() == REMOVES_SESSIONS
    }
}

impl fmt::Display for SessionRule {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.sessions_max {
            Some(most) => write!(f, "session rule: keep at most {most}"),
            None => f.write_str("session rule: keep all"),
        }
    }
}

/// Why a server has not proposed a [`SessionRule`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
#[non_exhaustive]
pub enum SessionRuleRefused {
    /// The server is not leader, or is transferring its leadership.
    NotLeader(NotLeader),
    /// The cluster limits its sessions, and the rule has no limit.
    LimitCannotEnd,
}

impl fmt::Display for SessionRuleRefused {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::NotLeader(_) => "this server is not leader; give the session rule to the leader",
            Self::LimitCannotEnd => {
                "the cluster limits its sessions, and without a limit a late request could be \
                 executed twice; choose a higher limit instead"
            }
        })
    }
}

impl Error for SessionRuleRefused {}
