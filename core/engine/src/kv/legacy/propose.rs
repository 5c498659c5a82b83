//! A leader without a session rule writes only entries whose meaning is certain.
//!
//! It decides by its table of sessions, which is behind its log. So it makes a client wait whose
//! unapplied entry may change the session. And it confirms each refusal like a read.

use super::admission::Decides;
use super::numbers;
use crate::kv::command::{Answer, Reply, Request};
use crate::kv::effects::{KvSink, Op, requests_after};
use crate::kv::rules;
use crate::kv::server::{KvServer, reply_at_once};
use crate::kv::service::Service;
use crate::kv::session_id::SessionId;
use crate::kv::sessions::Seen;
use crate::raft::Input;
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

impl KvServer {
    /// Whether a leader gives this request to [`KvServer::propose_before_rule`].
    #[inline]
    pub(in crate::kv) fn is_proposal_before_rule(&self, request: &Request) -> bool {
        let Service { legacy, sessions, .. } = &self.service;
        (!self.unapplied.last.is_empty()
            || legacy.concerns(request, self.raft.last_applied(), sessions))
            && self.last_rule_in_log.is_none()
    }

    /// A new leader notes the entries of earlier leaders that it has not applied yet.
    pub(in crate::kv) fn begin_term_before_rule(&mut self) {
        let Service { legacy, sessions, .. } = &self.service;
        self.unapplied = Unapplied::default();
        for (at, request) in requests_after(self.raft.log(), self.raft.last_applied()) {
            if legacy.watches(request, at, sessions) {
                self.unapplied.add(request.client, at, Named::Other);
            }
        }
    }

    #[inline(never)]
    pub(in crate::kv) fn propose_before_rule(&mut self, request: Op, effects: &mut impl KvSink) {
        let Request { client, number, .. } = *request;
        let (applied, at) = (self.raft.last_applied(), self.raft.log().last_index().next());
        let reply = self.reply_to_opening(&request).or_else(|| self.stored_refusal(&request));
        let must_wait =
            request.command.uses_session() && self.unapplied.holds_back(&request, applied);
        let Service { legacy, sessions, under_way, .. } = &mut self.service;
        if reply.is_none() && !must_wait && legacy.accepts(&request, at, sessions) {
            if legacy.watches(&request, at, sessions) {
                self.unapplied.add(client, at, Named::by(&request));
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

    /// The reply to an opening that a leader of 0.1.3 may have put into the log already.
    fn reply_to_opening(&self, request: &Request) -> Option<Reply> {
        let Request { client, number, .. } = *request;
        let Service { legacy, sessions, .. } = &self.service;
        if !(legacy.limits_locally() && request.is_opening() && number.session().is_some()) {
            return None;
        }
        if self.raft.log().term_at(self.raft.last_applied()) != Some(self.raft.current_term()) {
            return Some(Reply::WrongLeader { hint: self.raft.leader() });
        }
        let (last, used) = (sessions.last_number(client)?, sessions.last_used(client));
        numbers::opened_by_013(number, last, used).map(Reply::Executed)
    }

    /// In stored runs of the simulator, this refusal is not confirmed.
    fn stored_refusal(&self, request: &Request) -> Option<Reply> {
        let Service { legacy, sessions, config, bugs, .. } = &self.service;
        let is_refused = legacy.decides() == Decides::LeaderInLog
            && config.sessions_max.is_none()
            && request.command.uses_session()
            && rules::answers_duplicates(*bugs, true)
            && numbers::is_below_session(request.number, sessions.last_number(request.client));
        is_refused.then_some(Reply::NoSession)
    }
}

impl Service {
    /// The reply to a request that got no entry, once the read for it is confirmed. None if the client
    /// is to retry. `at` is the index after the end of the log.
    #[cold]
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
