//! How a simulated server leads a cluster without a session rule.
//!
//! It writes only entries whose meaning is certain. It decides by its table of sessions, which is behind
//! its log. So it makes a client wait whose unapplied entry may change the session. And it confirms each
//! refusal like a read.

use crate::kv::command::{Answer, Reply, Request};
use crate::kv::effects::{KvSink, Op, requests_after};
use crate::kv::legacy::{Admission, Decides, is_below_session};
use crate::kv::server::{KvServer, reply_at_once};
use crate::kv::service::Service;
use crate::kv::session_id::{FIELD, SessionId};
use crate::kv::sessions::{Seen, Sessions};
use crate::raft::Input;
use crate::sorted::SortedMap;
use crate::types::{ClientId, LogIndex, RequestNumber};

/// The entries in a leader's log that may change which session their client has.
#[derive(Clone, Debug, Default)]
pub(in crate::kv) struct Unapplied {
    /// The last one of each client, with the session that it names. Some may be applied by now.
    last: SortedMap<ClientId, (LogIndex, Named)>,
    /// The highest index among those.
    end: LogIndex,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Named {
    /// The session of a request; none for a plain number.
    Session(Option<SessionId>),
    /// An opening, or an entry of an earlier leader. Nothing may follow before it is applied.
    Other,
}

impl Named {
    fn by(request: &Request) -> Self {
        if request.is_opening() { Self::Other } else { Self::Session(request.number.session()) }
    }
}

impl Unapplied {
    fn is_empty(&self) -> bool {
        self.last.is_empty()
    }

    fn add(&mut self, client: ClientId, at: LogIndex, named: Named) {
        self.last.insert(client, (at, named));
        self.end = at;
    }

    /// Whether the request must wait for an entry of its client after `applied`.
    fn holds_back(&mut self, request: &Request, applied: LogIndex) -> bool {
        if self.end <= applied {
            self.last.clear();
        }
        let Some(&(at, earlier)) = self.last.get(&request.client) else { return false };
        applied < at && (earlier == Named::Other || earlier != Named::by(request))
    }
}

impl SessionId {
    /// The number of an opening in the log, with its leader's `sessions_max` in place of the call.
    fn opening_with_limit(self, sessions_max: usize) -> RequestNumber {
        self.number_of(RequestNumber((sessions_max as u64).clamp(1, FIELD)))
    }
}

impl Admission {
    /// Whether a leader must know what this entry has done, before it accepts another kind of request
    /// from its client. With a limit, every server refuses what finds no session.
    fn watches(&self, request: &Request, at: LogIndex, sessions: &Sessions) -> bool {
        let may_be_ambiguous = self.decides == Decides::Leader && self.sessions_max.is_none();
        may_be_ambiguous && request.command.uses_session() && self.concerns(request, at, sessions)
    }

    /// Whether a leader proposes this request as entry `at`. Otherwise its client has no session.
    fn accepts(&self, request: &Request, at: LogIndex, sessions: &Sessions) -> bool {
        let Request { client, number, ref command } = *request;
        if self.decides == Decides::LeaderInLog || !command.uses_session() || request.is_opening() {
            return true;
        }
        let last = sessions.last_number(client);
        match number.session_before(at) {
            Some(named) => named.continues(last, at),
            None if number.session().is_some() => self.sessions_max.is_none(),
            None => self.sessions_max.is_none() && !is_below_session(number, last),
        }
    }

    /// The entry for a request that the leader accepts. An opening gets the leader's limit, so that
    /// every server removes the same sessions, whatever its own options.
    fn entry_for(&self, request: Op) -> Op {
        let needs_id = self.sessions_max.is_some();
        let limit = self.sessions_max.unwrap_or(usize::MAX);
        let number = match request.number.session() {
            Some(id) if request.is_opening() => id.opening_with_limit(limit),
            None if needs_id && request.is_opening() => SessionId::NONE.opening_with_limit(limit),
            None if needs_id && request.command.uses_session() => {
                SessionId::NONE.number_of(request.number)
            }
            Some(_) | None => return request,
        };
        Op::new(Request { number, ..Request::clone(&request) })
    }
}

impl KvServer {
    /// Whether a leader gives this request to [`KvServer::propose_before_rule`].
    pub(in crate::kv) fn is_proposal_before_rule(&self, request: &Request) -> bool {
        let Service { legacy, sessions, .. } = &self.service;
        let (None, Some(unapplied)) = (self.last_rule_in_log, &self.without_rule) else {
            return false;
        };
        !unapplied.is_empty() || legacy.concerns(request, self.raft.last_applied(), sessions)
    }

    /// Whether this new leader writes no rule. If so, it notes the entries of earlier leaders that it
    /// has not applied yet.
    pub(in crate::kv) fn begins_term_without_rule(&mut self) -> bool {
        if self.without_rule.is_none() || (self.rule_option.is_some() && self.is_new_cluster()) {
            return false;
        }
        let Service { legacy, sessions, .. } = &self.service;
        let unapplied = self.without_rule.insert(Unapplied::default());
        for (at, request) in requests_after(self.raft.log(), self.raft.last_applied()) {
            if legacy.watches(request, at, sessions) {
                unapplied.add(request.client, at, Named::Other);
            }
        }
        true
    }

    pub(in crate::kv) fn propose_before_rule(&mut self, request: Op, effects: &mut impl KvSink) {
        let Request { client, number, .. } = *request;
        let (applied, at) = (self.raft.last_applied(), self.raft.log().last_index().next());
        let reply = self.stored_refusal(&request);
        let unapplied = self.without_rule.get_or_insert_default();
        let must_wait = request.command.uses_session() && unapplied.holds_back(&request, applied);
        let Service { legacy, sessions, under_way, .. } = &mut self.service;
        if reply.is_none() && !must_wait && legacy.accepts(&request, at, sessions) {
            if legacy.watches(&request, at, sessions) {
                unapplied.add(client, at, Named::by(&request));
            }
            let entry = legacy.entry_for(request);
            return self.step_raft_for(Some((client, number)), Input::Propose(entry), effects);
        }
        under_way.remove(client, number);
        match reply {
            Some(reply) => reply_at_once(client, number, reply, effects),
            // A new leader may not have applied the opening yet, and a former leader may never hear
            // of it. So the missing session is confirmed like a read.
            None => self.handle_read(request, effects),
        }
    }

    /// In revision 1, this refusal is not confirmed.
    fn stored_refusal(&self, request: &Request) -> Option<Reply> {
        let Service { legacy, sessions, bugs, .. } = &self.service;
        let is_refused = legacy.decides == Decides::LeaderInLog
            && legacy.sessions_max.is_none()
            && request.command.uses_session()
            && !bugs.forgets_duplicates()
            && is_below_session(request.number, sessions.last_number(request.client));
        is_refused.then_some(Reply::NoSession)
    }
}

impl Service {
    /// The reply to a request that got no entry, once the read for it is confirmed. None if the client
    /// is to retry. `at` is the index after the end of the log.
    pub(in crate::kv) fn reply_without_entry(
        &mut self,
        request: &Request,
        at: LogIndex,
    ) -> Option<Reply> {
        match self.sessions.look_up(request.client, request.number) {
            // A snapshot has dropped the value of this Get.
            Seen::Answered(Answer::Maybe) => Some(self.remembered_reply(request)),
            Seen::Answered(_) => None,
            Seen::New | Seen::Outdated => {
                let is_refused = self.sessions.rule().is_none()
                    && !self.legacy.accepts(request, at, &self.sessions);
                is_refused.then_some(Reply::NoSession)
            }
        }
    }
}
