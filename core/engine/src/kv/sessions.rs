//! The table of sessions (paper §8, diss. §6.3): for each client its last request and the answer to
//! it. It is replicated state. Every server builds the same table from the same log, and removes
//! the same sessions when there are too many.

use super::command::{Answer, Request};
use super::session_rule::SessionRule;
use crate::table::Table;
use crate::types::{ClientId, LogIndex, RequestNumber};
use std::cmp::Reverse;
use std::collections::BinaryHeap;

/// The last answer to every client.
#[derive(Clone, Debug, Default)]
pub struct Sessions {
    last: Table<Session>,
    /// None until an entry sets it.
    rule: Option<SessionRule>,
    /// Whether that rule has a limit. Each entry asks this.
    has_limit: bool,
    /// Each removable session once, with the index of an entry that used it, which need not be the
    /// latest. The index is corrected only when the search for the longest unused session finds it
    /// outdated. So using a session costs nothing here.
    by_use: BinaryHeap<Reverse<(LogIndex, ClientId)>>,
}

/// The content of `by_use` depends on earlier searches and has no visible effect, so it is not
/// compared.
impl PartialEq for Sessions {
    fn eq(&self, other: &Self) -> bool {
        self.last == other.last && self.rule == other.rule
    }
}

impl Eq for Sessions {}

#[derive(Clone, Debug)]
pub(super) struct Session {
    client: ClientId,
    number: RequestNumber,
    answer: Answer,
    used: LogIndex,
}

impl PartialEq for Session {
    fn eq(&self, other: &Self) -> bool {
        (self.client, self.number, self.used) == (other.client, other.number, other.used)
            && replicated(&self.answer) == replicated(&other.answer)
    }
}

/// The maximum bytes of a value that a snapshot keeps as the answer to a Get.
const READ_VALUE_MAX: usize = 256;

/// An answer as a snapshot has it. Only this is the same on all servers.
pub(super) fn replicated(answer: &Answer) -> &Answer {
    let is_long = matches!(answer, Answer::Value(value) if value.len() > READ_VALUE_MAX);
    if is_long { &Answer::Maybe } else { answer }
}

impl Session {
    /// The number of its last request.
    pub(super) fn number(&self) -> RequestNumber {
        self.number
    }

    /// Notes that entry `used` executes request `number`. Returns the place for its answer.
    pub(super) fn advance(&mut self, number: RequestNumber, used: LogIndex) -> &mut Answer {
        (self.number, self.used) = (number, used);
        &mut self.answer
    }
}

/// What is known about a request.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Seen {
    /// It has not been executed yet.
    New,
    /// It is the client's last request, and this was the answer.
    Answered(Answer),
    /// The client has made a later request since, so the answer to this one is forgotten.
    Outdated,
}

impl Sessions {
    /// What is known about request `number` of `client`.
    #[inline(always)]
    pub fn look_up(&self, client: ClientId, number: RequestNumber) -> Seen {
        match self.session(client) {
            Some(last) if last.number == number => Seen::Answered(last.answer.clone()),
            Some(last) if last.number > number => Seen::Outdated,
            _ => Seen::New,
        }
    }

    /// What is known about an opening. If its client has another session than the one to replace, that
    /// session comes from a copy of the opening.
    pub(super) fn look_up_opening(&self, opening: &Request) -> Seen {
        let Some(last) = self.last_number(opening.client) else { return Seen::New };
        match last.session() {
            Some(id) if Some(id) == opening.number.session() => Seen::New,
            Some(id) if last == id.opening() => Seen::Answered(id.answer()),
            Some(_) => Seen::Outdated,
            None => Seen::New,
        }
    }

    /// Whether a client has a session.
    pub fn contains(&self, client: ClientId) -> bool {
        self.session(client).is_some()
    }

    /// The number of the last request in a client's session; none if it has no session.
    pub(super) fn last_number(&self, client: ClientId) -> Option<RequestNumber> {
        self.session(client).map(|session| session.number)
    }

    /// Stores the answer to a client's latest request, which was executed by entry `used`.
    pub fn remember(
        &mut self,
        client: ClientId,
        number: RequestNumber,
        answer: Answer,
        used: LogIndex,
    ) {
        let session = Session { client, number, answer, used };
        let earlier = if let Some(known) = self.session_mut(client) {
            Some(std::mem::replace(known, session).number)
        } else {
            self.last.insert(client.0.into(), session);
            None
        };
        if self.is_removable(number) && !earlier.is_some_and(|it| self.is_removable(it)) {
            self.by_use.push(Reverse((used, client)));
        }
    }

    /// The limit of a rule never removes a session with plain numbers, see `session_rule.rs`.
    fn is_removable(&self, last: RequestNumber) -> bool {
        !self.has_limit || last.session().is_some()
    }

    pub(super) fn rule(&self) -> Option<SessionRule> {
        self.rule
    }

    pub(super) fn has_limit(&self) -> bool {
        self.has_limit
    }

    /// The maximum number of removable sessions, if a rule limits them.
    pub(super) fn limit(&self) -> Option<usize> {
        self.rule?.sessions_max().map(|most| most as usize)
    }

    /// Sets the rule, and removes the sessions beyond its limit.
    pub(super) fn set_rule(&mut self, rule: SessionRule) {
        self.rule = Some(rule);
        self.has_limit = rule.sessions_max().is_some();
        for Reverse((used, client)) in std::mem::take(&mut self.by_use) {
            if self.last_number(client).is_some_and(|last| self.is_removable(last)) {
                self.by_use.push(Reverse((used, client)));
            }
        }
        if let Some(most) = self.limit() {
            self.forget_all_but(most);
        }
    }

    /// Executes request `number` of `client`, by entry `used`, unless it was executed before.
    /// Returns the new answer, or what was known about the request.
    pub fn execute_once(
        &mut self,
        client: ClientId,
        number: RequestNumber,
        used: LogIndex,
        execute: impl FnOnce() -> Answer,
    ) -> Result<Answer, Seen> {
        match self.look_up(client, number) {
            Seen::New => {
                let answer = execute();
                self.remember(client, number, answer.clone(), used);
                Ok(answer)
            }
            seen @ (Seen::Answered(_) | Seen::Outdated) => Err(seen),
        }
    }

    /// A client's session, to be changed.
    #[inline]
    pub(super) fn session_mut(&mut self, client: ClientId) -> Option<&mut Session> {
        self.last.get_mut(client.0.into(), of(client))
    }

    /// Gives a client a session for its request in entry `used`, whose answer is not known yet.
    pub(super) fn add(
        &mut self,
        client: ClientId,
        number: RequestNumber,
        used: LogIndex,
    ) -> &mut Session {
        self.remember(client, number, Answer::Ok, used);
        self.session_mut(client).expect("it was just added")
    }

    /// The number of sessions.
    pub fn len(&self) -> usize {
        self.last.len()
    }

    /// Whether there is no session.
    pub fn is_empty(&self) -> bool {
        self.last.is_empty()
    }

    /// Removes the sessions that have been unused for longest, until at most `most` are left. Those
    /// that [`SessionRule::keep_at_most`] never removes are not counted.
    pub fn forget_all_but(&mut self, most: usize) {
        while self.by_use.len() > most
            && let Some(Reverse((used, client))) = self.by_use.pop()
        {
            let since = self.last_used(client);
            if since > used {
                self.by_use.push(Reverse((since, client)));
            } else {
                self.last.remove(client.0.into(), of(client));
            }
        }
    }

    /// The last entry that used a client's session; 0 if the client has none.
    pub fn last_used(&self, client: ClientId) -> LogIndex {
        self.session(client).map_or(LogIndex::ZERO, |session| session.used)
    }

    /// All sessions, by client. A number may name its session, see [`RequestNumber::call`].
    pub fn iter(&self) -> impl Iterator<Item = (ClientId, RequestNumber, &Answer)> {
        let sessions = self.last.sorted_by(|a, b| a.client.cmp(&b.client));
        sessions
            .into_iter()
            .map(|Session { client, number, answer, .. }| (*client, *number, answer))
    }

    fn session(&self, client: ClientId) -> Option<&Session> {
        self.last.get(client.0.into(), of(client))
    }
}

/// Whether a session belongs to `client`.
fn of(client: ClientId) -> impl Fn(&Session) -> bool {
    move |session| session.client == client
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_last_answer_is_kept() {
        let mut sessions = Sessions::default();
        let (client, number) = (ClientId(1), RequestNumber(4));
        assert_eq!(sessions.look_up(client, number), Seen::New);
        sessions.remember(client, number, Answer::NoKey, LogIndex(8));
        assert_eq!(sessions.look_up(client, number), Seen::Answered(Answer::NoKey));
        assert_eq!(sessions.look_up(client, RequestNumber(3)), Seen::Outdated);
        assert_eq!(sessions.look_up(client, RequestNumber(5)), Seen::New);
        assert_eq!(sessions.look_up(ClientId(2), number), Seen::New);
    }

    #[test]
    fn a_request_is_executed_once() {
        let mut sessions = Sessions::default();
        let mut execute = |number, answer| {
            sessions.execute_once(ClientId(1), RequestNumber(number), LogIndex(1), || answer)
        };
        assert_eq!(execute(4, Answer::NoKey), Ok(Answer::NoKey));
        assert_eq!(execute(4, Answer::Ok), Err(Seen::Answered(Answer::NoKey)));
        assert_eq!(execute(3, Answer::Ok), Err(Seen::Outdated));
        assert_eq!(execute(5, Answer::Ok), Ok(Answer::Ok));
    }

    #[test]
    fn the_session_unused_for_longest_is_forgotten_first() {
        let mut sessions = Sessions::default();
        for (client, used) in [(1, 1), (2, 2), (3, 3), (1, 4)] {
            sessions.remember(ClientId(client), RequestNumber(used), Answer::Ok, LogIndex(used));
        }
        sessions.forget_all_but(2);
        let left: Vec<u32> = sessions.iter().map(|(client, ..)| client.0).collect();
        assert_eq!(left, [1, 3]);
        assert!(!sessions.contains(ClientId(2)));
        sessions.forget_all_but(0);
        assert_eq!(sessions, Sessions::default());
    }
}
