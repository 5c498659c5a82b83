//! A server without a session rule does not start if its log shows another `sessions_max` than the
//! option. It would read the log as another store. A snapshot does not show the option.

use super::admission::{Admission, Decides};
use super::numbers::limit_in;
use super::old_log::OldWriter;
use crate::kv::command::Request;
use crate::kv::effects::{Op, requests_after};
use crate::kv::error::KvError;
use crate::kv::session_id::FIELD;
use crate::kv::sessions::Sessions;
use crate::raft::Log;
use crate::sorted::SortedMap;
use crate::types::LogIndex;

impl Admission {
    /// `sessions` are those of the snapshot before `log`.
    pub(in crate::kv) fn check_options(
        &self,
        sessions: &Sessions,
        log: &Log<Op>,
    ) -> Result<(), KvError> {
        // The logs of `KvServer::new` and of the simulator have refused requests with plain numbers.
        if sessions.rule().is_some()
            || self.limits_locally()
            || self.decides == Decides::LeaderInLog
        {
            return Ok(());
        }
        let requests = requests_after(log, log.base().index)
            .take_while(|(_, request)| request.session_rule().is_none());
        let is_set = self.sessions_max.is_some();
        if self.writer == OldWriter::Unknown {
            let mut all = requests.clone();
            // Only `KvServer::new` writes a plain number under a limit, and a limit makes clients open sessions.
            if is_set && let Some((index, _)) = all.find(|(_, it)| had_limit(it) == Some(false)) {
                return Err(KvError::AmbiguousEntry { index });
            }
            let is_limited = |it: &Request| it.is_opening() && had_limit(it) != Some(false);
            if !is_set && let Some((index, _)) = all.find(|(_, it)| is_limited(it)) {
                return Err(KvError::SessionsMaxChanged { index, is_set });
            }
        }
        let proof = if is_set {
            entry_without_limit(requests)
        } else if matches!(
            self.writer,
            OldWriter::UpTo013 | OldWriter::New014 | OldWriter::Start014
        ) {
            entry_with_limit(requests)
        } else {
            entry_with_limit(requests.clone()).or_else(|| self.refused_entry(requests, sessions))
        };
        proof.map_or(Ok(()), |index| Err(KvError::SessionsMaxChanged { index, is_set }))
    }

    /// A request whose session was removed before the snapshot. Only a limit removes sessions.
    fn refused_entry<'a>(
        &self,
        requests: impl Iterator<Item = (LogIndex, &'a Request)>,
        sessions: &Sessions,
    ) -> Option<LogIndex> {
        // The highest number of each client so far. An opening changes it, so the search ends there.
        let mut highest = SortedMap::new();
        for (at, request) in requests.take_while(|(_, request)| !request.is_opening()) {
            let Request { client, number, ref command } = *request;
            if !command.uses_session() {
                continue;
            }
            let last = highest.get_or_insert(client, sessions.last_number(client));
            if self.lacks_session(number, *last, at) {
                return Some(at);
            }
            *last = Some(number).max(*last);
        }
        None
    }
}

/// Whether the leader of this entry had a limit; none if the entry does not show that.
fn had_limit(request: &Request) -> Option<bool> {
    match request.number.session() {
        Some(_) if request.is_opening() => limit_in(request.number).map(|it| (it as u64) < FIELD),
        None if request.command.uses_session() && !request.is_opening() => Some(false),
        Some(_) | None => None,
    }
}

/// The last entry that shows the leader's option, if that leader had a limit.
fn entry_with_limit<'a>(
    requests: impl Iterator<Item = (LogIndex, &'a Request)>,
) -> Option<LogIndex> {
    let shown = requests.filter_map(|(at, request)| Some((at, had_limit(request)?)));
    shown.last().and_then(|(at, had_limit)| had_limit.then_some(at))
}

/// The last entry that shows a leader without a limit, unless an opening shows that there is one. A
/// cluster with a limit can have plain numbers too, from `KvServer::new` or from `Input::Propose`.
fn entry_without_limit<'a>(
    requests: impl Iterator<Item = (LogIndex, &'a Request)>,
) -> Option<LogIndex> {
    let mut last = None;
    for (at, request) in requests {
        if had_limit(request) == Some(false) {
            last = Some(at);
        } else if request.is_opening() {
            return None;
        }
    }
    last
}
