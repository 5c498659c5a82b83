//! The Clerk: the client's side of the service, also a state machine. It remembers the leader and
//! follows hints. Without a hint it tries the next server, and also if the hint names a server that has
//! timed out in this call. It retries with the same request number until it has an answer or gives up.

use super::clerk_call::{Call, Mode, Session};
use super::command::{Answer, Command, ReadMode, Reply, Request};
use super::effects::Op;
use super::session_id::SessionId;
use crate::raft::Revision;
use crate::reason::{Count, Reason};
use crate::types::{ClientId, NodeId, RequestNumber};
use std::sync::Arc;

/// The timeouts of a Clerk, in ticks.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct ClerkConfig {
    /// How long the Clerk waits for a reply before it asks another server.
    pub retry_after: u64,
    /// How long the Clerk waits after all servers have said that they are not leader, before it
    /// asks them again.
    pub pause: u64,
    /// How long after the call the Clerk gives up with `ErrTimeout`. None: never.
    pub give_up_after: Option<u64>,
}

impl Default for ClerkConfig {
    fn default() -> Self {
        Self { retry_after: 150, pause: 50, give_up_after: None }
    }
}

/// An input of a Clerk.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum ClerkInput {
    /// A call by the application. Panics if another call is under way, because a Clerk makes one at
    /// a time.
    Call(Command),
    /// A reply from a server.
    Reply {
        /// The server.
        from: NodeId,
        /// The number of the request it replies to.
        number: RequestNumber,
        /// The reply.
        reply: Reply,
    },
    /// Makes the Clerk retry now. Ignored if no call is under way.
    AskAgain {
        /// The server to ask; if none, another one than before.
        server: Option<NodeId>,
    },
    /// The clock advanced.
    Tick {
        /// By how many ticks.
        elapsed: u64,
    },
}

/// What a Clerk's driver must do.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum ClerkEffect {
    /// Send a request to a server.
    Send {
        /// The server.
        to: NodeId,
        /// The request.
        request: Op,
    },
    /// Return from the call.
    Return {
        /// The number of the call.
        number: RequestNumber,
        /// The answer. None if the Clerk gave up (`ErrTimeout`), if the cluster has removed its
        /// session, or if another Clerk has its id. Then the command may or may not have been executed.
        answer: Option<Answer>,
    },
}

/// The client's side of the service. Start it with [`Clerk::open`].
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Clerk {
    id: ClientId,
    servers: Vec<NodeId>,
    config: ClerkConfig,
    /// Position in `servers` of the server to ask: the leader, as far as known.
    target: usize,
    /// Position in `servers` at which the next round begins if hints do not lead to a leader.
    round: usize,
    last_number: RequestNumber,
    pub(super) session: Session,
    pub(super) mode: Mode,
    /// Whether a reply has shown that another Clerk uses its id.
    pub(super) is_id_reused: bool,
    /// The positions of the servers that were asked since a call last got a definite reply.
    asked: Vec<usize>,
    /// The servers that have timed out in this call's current round, and have not replied since.
    silent: Vec<NodeId>,
    revision: Revision,
    pub(super) call: Option<Call>,
}

impl Clerk {
    /// A Clerk that knows these servers. There must be at least one. It learns of other servers from
    /// their hints.
    ///
    /// Its first call opens a new session, which costs two more round trips. So a program may use the
    /// same `id` each time that it runs. **Two Clerks must not use one id at the same time.**
    pub fn open(id: ClientId, servers: &[NodeId], config: ClerkConfig) -> Self {
        assert!(!servers.is_empty(), "a Clerk needs a server");
        Self {
            id,
            servers: servers.to_vec(),
            config,
            target: 0,
            round: 0,
            last_number: RequestNumber(0),
            session: Session::NEVER_OPENED,
            mode: Mode::OpensFirst,
            is_id_reused: false,
            asked: Vec::new(),
            silent: Vec::new(),
            revision: Revision::default(),
            call: None,
        }
    }

    /// The Clerk of a simulation, which gives it a new id and all servers. As in the lab, it opens a
    /// session only if the cluster demands one.
    #[cfg(feature = "lab")]
    #[doc(hidden)]
    #[must_use]
    pub fn simulated(self, revision: Revision) -> Self {
        Self { revision, mode: Mode::Simulated, ..self }
    }

    /// Whether a reply has shown that another Clerk uses its id at the same time.
    pub fn is_id_reused(&self) -> bool {
        self.is_id_reused
    }

    /// Whether it follows no hint to this server now.
    #[doc(hidden)]
    pub fn has_timed_out(&self, server: NodeId) -> bool {
        self.silent.contains(&server)
    }

    /// The only way to change the Clerk. What follows from `input` is added to `effects`.
    pub fn step(&mut self, input: ClerkInput, effects: &mut Vec<ClerkEffect>) {
        self.step_with_reason(input, effects);
    }

    /// [`Clerk::step`] that returns its reason; none if there was nothing to decide.
    #[doc(hidden)]
    pub fn step_with_reason(
        &mut self,
        input: ClerkInput,
        effects: &mut Vec<ClerkEffect>,
    ) -> Option<Reason> {
        match input {
            ClerkInput::Call(command) => {
                self.start_call(command, effects);
                Some(Reason::Called)
            }
            ClerkInput::Reply { from, number, reply } => {
                Some(self.handle_reply(from, number, reply, effects))
            }
            ClerkInput::AskAgain { server } => {
                self.ask_again(server, effects);
                self.call.is_some().then_some(Reason::Retries)
            }
            ClerkInput::Tick { elapsed } => self.tick(elapsed, effects),
        }
    }

    /// Makes `server` the next one to ask, if it belongs to the cluster.
    pub fn prefer(&mut self, server: NodeId) {
        if let Some(at) = self.servers.iter().position(|&known| known == server) {
            self.target = at;
        }
    }

    /// Adds a server to those that it asks, in case all that it knows are switched off after a change
    /// of members. Does nothing if it knows the server.
    pub fn add_server(&mut self, server: NodeId) {
        if !self.servers.contains(&server) {
            self.servers.push(server);
        }
    }

    /// The timeouts, to be changed. A new `retry_after` or `pause` takes effect with the next
    /// attempt, a new `give_up_after` immediately.
    pub fn config_mut(&mut self) -> &mut ClerkConfig {
        &mut self.config
    }

    /// Its configuration.
    #[doc(hidden)]
    pub fn config(&self) -> &ClerkConfig {
        &self.config
    }

    /// The client it belongs to.
    pub fn id(&self) -> ClientId {
        self.id
    }

    /// The server it asks next.
    pub fn target(&self) -> NodeId {
        self.servers[self.target]
    }

    /// The request under way.
    pub fn request(&self) -> Option<&Op> {
        self.call.as_ref().map(|call| &call.request)
    }

    /// The number of the last call.
    pub fn last_number(&self) -> RequestNumber {
        self.last_number
    }

    /// How often a server was asked for the request under way; 0 if there is none.
    pub fn attempts(&self) -> u32 {
        self.call.as_ref().map_or(0, |call| call.attempts)
    }

    /// Ticks until a [`ClerkInput::Tick`] has an effect; none if no call is under way.
    pub fn timer(&self) -> Option<u64> {
        let call = self.call.as_ref()?;
        let patience = self.config.give_up_after.map(|limit| limit.saturating_sub(call.age));
        Some(patience.map_or(call.retry_in, |left| left.min(call.retry_in)).max(1))
    }

    fn start_call(&mut self, command: Command, effects: &mut Vec<ClerkEffect>) {
        assert!(self.call.is_none(), "a Clerk makes one call at a time");
        self.silent.clear();
        self.last_number.0 += 1;
        if SessionId::is_used_up_at(self.last_number) {
            self.last_number.0 += 1;
            if let Session::Open(last) = self.session {
                self.session = Session::Closed { last };
            }
        }
        let request = Arc::new(Request { client: self.id, number: self.last_number, command });
        let call = self.call.insert(Call {
            request,
            instead: None,
            found: None,
            asked_before: self.asked.len(),
            age: 0,
            retry_in: 0,
            pausing: false,
            attempts: 0,
            attempts_before_request: 0,
            refusals: 0,
        });
        call.instead = call.first_instead(self.session, self.mode);
        self.ask(effects);
    }

    pub(super) fn ask(&mut self, effects: &mut Vec<ClerkEffect>) {
        let to = self.target();
        let Some(call) = &mut self.call else { return };
        call.attempts = call.attempts.saturating_add(1);
        call.retry_in = self.config.retry_after.max(1);
        call.pausing = false;
        if !self.asked.contains(&self.target) {
            self.asked.push(self.target);
        }
        effects.push(ClerkEffect::Send { to, request: call.sent().clone() });
    }

    fn handle_reply(
        &mut self,
        from: NodeId,
        number: RequestNumber,
        reply: Reply,
        effects: &mut Vec<ClerkEffect>,
    ) -> Reason {
        if let Reply::WrongLeader { hint: Some(leader) } = reply
            && self.mode == Mode::OpensFirst
        {
            self.add_server(leader);
        }
        // Replies to earlier calls may still arrive, and so may replies from servers that this call
        // no longer waits for.
        let Some(call) = &mut self.call else { return Reason::LateReply };
        if call.sent().number != number {
            return Reason::LateReply;
        }
        if reply != Reply::Timeout {
            self.silent.retain(|&server| server != from);
        }
        match reply {
            Reply::Executed(answer) if call.is_opening() => {
                self.handle_opening_answer(from, &answer, effects)
            }
            Reply::Executed(answer) if call.sent().is_session_query() => {
                self.handle_query_answer(from, &answer, effects)
            }
            // A Get that reads again has the number of its first attempt, which this refuses.
            Reply::NoSession if call.sent().command.bypasses_log() => Reason::LateReply,
            Reply::NoSession => match self.session {
                // The request named no session, so no copy of it is ever executed.
                Session::Closed { last } => self.open_session(last, from, effects),
                // The session was removed, and with it the knowledge whether this request was
                // executed.
                Session::Open(last) => {
                    self.session = Session::Closed { last };
                    self.read_again_or_finish(None, effects)
                }
            },
            // A snapshot has dropped the value of this Get.
            Reply::Executed(Answer::Maybe) => {
                self.read_again_or_finish(Some(Answer::Maybe), effects)
            }
            Reply::Executed(Answer::WrongVersion { .. })
                if call.attempts - call.attempts_before_request > 1 =>
            {
                // An earlier attempt may have been executed and have made this version. (This
                // assumes that the network itself does not duplicate messages, as TCP does not.)
                self.prefer(from);
                self.finish(Some(Answer::Maybe), effects)
            }
            Reply::Executed(answer) => {
                self.prefer(from);
                self.finish(Some(answer), effects)
            }
            Reply::WrongLeader { hint } if from == self.servers[self.target] && !call.pausing => {
                call.refusals += 1;
                // All servers refused, or their hints lead in circles: there may be no leader at
                // the moment.
                call.pausing = call.refusals >= self.servers.len();
                if call.pausing {
                    call.refusals = 0;
                    self.silent.clear();
                    call.retry_in = self.config.pause.max(1);
                    // The followers of a leader that has lost its majority still name it, so each
                    // round begins with another server.
                    self.round = (self.round + 1) % self.servers.len();
                    self.target = self.round;
                    return Reason::Pauses { ticks: Count(call.retry_in) };
                }
                let reason = self.choose_next(from, hint);
                self.ask(effects);
                reason
            }
            Reply::Timeout if from == self.servers[self.target] && !call.pausing => {
                self.leave_target();
                self.ask(effects);
                Reason::LeavesTimedOut { silent: from }
            }
            Reply::Outdated if self.mode == Mode::OpensFirst => self.handle_outdated(effects),
            // The reply comes from a server asked earlier, or says that the answer was forgotten.
            // With a new id, only a former leader says that, to an opening.
            Reply::WrongLeader { .. } | Reply::Outdated | Reply::Timeout => Reason::LateReply,
        }
    }

    /// Chooses the server to ask after `from` has said that it is not leader.
    fn choose_next(&mut self, from: NodeId, hint: Option<NodeId>) -> Reason {
        match hint {
            // A leader in a minority is silent, and its followers still name it.
            Some(silent) if self.has_timed_out(silent) => {
                self.rotate();
                Reason::SkipsHint { silent }
            }
            Some(leader) if leader != from && self.servers.contains(&leader) => {
                self.prefer(leader);
                Reason::FollowsHint
            }
            _ => {
                self.rotate();
                Reason::TriesNext
            }
        }
    }

    /// The outcome of the call is lost. A Get reads again by ReadIndex, which needs no session.
    pub(super) fn read_again_or_finish(
        &mut self,
        answer: Option<Answer>,
        effects: &mut Vec<ClerkEffect>,
    ) -> Reason {
        let Some(call) = &mut self.call else { return Reason::LateReply };
        let Command::Get { key, .. } = &call.request.command else {
            return self.finish(answer, effects);
        };
        let command = Command::Get { key: key.clone(), via: ReadMode::Index };
        let named = if self.mode == Mode::OpensFirst { call.sent() } else { &call.request };
        call.instead = Some(Arc::new(Request { command, ..**named }));
        self.ask(effects);
        Reason::ReadsAgain
    }

    /// Returns from a call that a server has replied to.
    pub(super) fn finish(
        &mut self,
        answer: Option<Answer>,
        effects: &mut Vec<ClerkEffect>,
    ) -> Reason {
        self.call = None;
        self.asked.clear();
        let reason = if answer.is_some() { Reason::Returned } else { Reason::SessionLost };
        effects.push(ClerkEffect::Return { number: self.last_number, answer });
        reason
    }

    /// Returns from a call whose time is over.
    ///
    /// Every call may end before it gets to the leader. For example, S1 has lost its majority and is
    /// silent, so the Clerk asks S2, which still follows S1. So if this call has only asked servers
    /// that earlier calls have asked in vain, the next one begins with another server.
    fn give_up(&mut self, effects: &mut Vec<ClerkEffect>) {
        let Some(call) = self.call.take() else { return };
        match (0..self.servers.len()).find(|at| !self.asked.contains(at)) {
            None => self.asked.clear(),
            Some(unasked) if self.asked.len() == call.asked_before => self.target = unasked,
            Some(_) => {}
        }
        effects.push(ClerkEffect::Return { number: self.last_number, answer: None });
    }

    fn tick(&mut self, elapsed: u64, effects: &mut Vec<ClerkEffect>) -> Option<Reason> {
        let call = self.call.as_mut()?;
        call.age = call.age.saturating_add(elapsed);
        call.retry_in = call.retry_in.saturating_sub(elapsed);
        if self.config.give_up_after.is_some_and(|limit| call.age >= limit) {
            let ticks = Count(call.age);
            self.give_up(effects);
            Some(Reason::GaveUp { ticks })
        } else if call.retry_in == 0 {
            // A server that did not reply may be down. After a pause, the next server is already
            // chosen.
            let mut reason = Reason::Retries;
            if !call.pausing {
                let silent = self.target();
                reason = Reason::NoReply { silent, ticks: Count(self.config.retry_after) };
                self.leave_target();
            }
            self.ask(effects);
            Some(reason)
        } else {
            None
        }
    }

    fn ask_again(&mut self, server: Option<NodeId>, effects: &mut Vec<ClerkEffect>) {
        if self.call.is_some() {
            match server {
                Some(server) => self.prefer(server),
                None => self.rotate(),
            }
            self.ask(effects);
        }
    }

    /// The server that it has asked has timed out, so it chooses the next one.
    fn leave_target(&mut self) {
        let silent = self.target();
        if self.revision.skips_silent_servers() && !self.has_timed_out(silent) {
            self.silent.push(silent);
        }
        self.rotate();
    }

    fn rotate(&mut self) {
        self.target = (self.target + 1) % self.servers.len();
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// A Clerk whose first request needs no session.
    fn clerk(give_up_after: Option<u64>) -> Clerk {
        let config = ClerkConfig { retry_after: 100, pause: 30, give_up_after };
        Clerk { mode: Mode::Simulated, ..Clerk::open(ClientId(1), &[1, 2, 3].map(NodeId), config) }
    }

    fn step(clerk: &mut Clerk, input: ClerkInput) -> Vec<String> {
        let mut effects = Vec::new();
        clerk.step(input, &mut effects);
        let print = |effect: &ClerkEffect| match effect {
            ClerkEffect::Send { to, request } => format!("{request} to {to}"),
            ClerkEffect::Return { answer: Some(answer), .. } => format!("returns {answer}"),
            ClerkEffect::Return { answer: None, .. } => "gives up".to_owned(),
        };
        effects.iter().map(print).collect()
    }

    fn call(clerk: &mut Clerk) -> Vec<String> {
        step(clerk, ClerkInput::Call(Command::get("x")))
    }

    fn wrong_leader(clerk: &mut Clerk, from: u32, hint: Option<u32>) -> Vec<String> {
        let reply = Reply::WrongLeader { hint: hint.map(NodeId) };
        step(clerk, ClerkInput::Reply { from: NodeId(from), number: RequestNumber(1), reply })
    }

    fn answered(clerk: &mut Clerk, from: u32, number: u64) -> Vec<String> {
        let reply = Reply::Executed(Answer::NoKey);
        step(clerk, ClerkInput::Reply { from: NodeId(from), number: RequestNumber(number), reply })
    }

    #[test]
    fn follows_the_hint_and_remembers_the_leader() {
        let mut clerk = clerk(None);
        assert_eq!(call(&mut clerk), ["C1#1 get x to S1"]);
        assert_eq!(wrong_leader(&mut clerk, 1, Some(3)), ["C1#1 get x to S3"]);
        assert_eq!(answered(&mut clerk, 3, 1), ["returns ErrNoKey"]);
        assert_eq!(call(&mut clerk), ["C1#2 get x to S3"]);
    }

    #[test]
    fn asks_the_others_before_a_server_that_has_timed_out() {
        let mut clerk = clerk(None);
        call(&mut clerk);
        assert_eq!(step(&mut clerk, ClerkInput::Tick { elapsed: 100 }), ["C1#1 get x to S2"]);
        assert_eq!(wrong_leader(&mut clerk, 2, Some(1)), ["C1#1 get x to S3"]);
        assert_eq!(wrong_leader(&mut clerk, 3, Some(1)), ["C1#1 get x to S1"]);
    }

    #[test]
    fn follows_a_hint_to_a_server_that_has_replied_since_its_timeout() {
        let mut clerk = clerk(None);
        call(&mut clerk);
        step(&mut clerk, ClerkInput::Tick { elapsed: 100 });
        assert!(wrong_leader(&mut clerk, 1, None).is_empty());
        assert_eq!(wrong_leader(&mut clerk, 2, Some(1)), ["C1#1 get x to S1"]);
    }

    #[test]
    fn follows_a_hint_to_a_server_that_was_added() {
        let mut clerk = Clerk { mode: Mode::OpensFirst, ..clerk(None) };
        call(&mut clerk);
        reply(&mut clerk, Reply::WrongLeader { hint: Some(NodeId(4)) });
        assert_eq!(clerk.target(), NodeId(4));
        let mut clerk = self::clerk(None);
        call(&mut clerk);
        assert_eq!(wrong_leader(&mut clerk, 1, Some(4)), ["C1#1 get x to S2"]);
        clerk.add_server(NodeId(4));
        assert_eq!(wrong_leader(&mut clerk, 2, Some(4)), ["C1#1 get x to S4"]);
    }

    #[test]
    fn rests_when_everybody_refuses() {
        let mut clerk = clerk(None);
        call(&mut clerk);
        assert_eq!(wrong_leader(&mut clerk, 1, None), ["C1#1 get x to S2"]);
        assert_eq!(wrong_leader(&mut clerk, 2, None), ["C1#1 get x to S3"]);
        assert!(wrong_leader(&mut clerk, 3, None).is_empty());
        assert_eq!(clerk.timer(), Some(30));
        assert!(step(&mut clerk, ClerkInput::Tick { elapsed: 29 }).is_empty());
        assert_eq!(step(&mut clerk, ClerkInput::Tick { elapsed: 1 }), ["C1#1 get x to S2"]);
    }

    #[test]
    fn silence_makes_it_ask_another_with_the_same_number() {
        let mut clerk = clerk(None);
        call(&mut clerk);
        assert_eq!(step(&mut clerk, ClerkInput::Tick { elapsed: 100 }), ["C1#1 get x to S2"]);
        // The reply of the first server arrives after all. It is as good as any.
        assert_eq!(answered(&mut clerk, 1, 1), ["returns ErrNoKey"]);
        assert_eq!(clerk.target(), NodeId(1));
        assert!(answered(&mut clerk, 2, 1).is_empty());
    }

    #[test]
    fn asks_again_when_it_is_told_to() {
        let mut clerk = clerk(None);
        let again = |clerk: &mut Clerk, server: Option<u32>| {
            step(clerk, ClerkInput::AskAgain { server: server.map(NodeId) })
        };
        assert!(again(&mut clerk, None).is_empty(), "there is nothing to ask");
        call(&mut clerk);
        assert_eq!(again(&mut clerk, None), ["C1#1 get x to S2"]);
        assert_eq!(again(&mut clerk, Some(2)), ["C1#1 get x to S2"]);
        assert_eq!(again(&mut clerk, Some(1)), ["C1#1 get x to S1"]);
        assert_eq!(clerk.attempts(), 4);
    }

    /// Replies to the request that the Clerk has sent last.
    fn reply(clerk: &mut Clerk, reply: Reply) -> Vec<String> {
        let number = clerk.call.as_ref().expect("a call is under way").sent().number;
        step(clerk, ClerkInput::Reply { from: NodeId(1), number, reply })
    }

    fn opened(index: u64) -> Reply {
        Reply::Executed(SessionId::at(crate::types::LogIndex(index)).answer())
    }

    #[test]
    fn opens_a_session_when_it_is_told_that_it_has_none() {
        let mut clerk = clerk(None);
        call(&mut clerk);
        assert_eq!(reply(&mut clerk, Reply::NoSession), ["C1#0 open-session to S1"]);
        assert_eq!(reply(&mut clerk, opened(5)), ["C1#1 get x to S1"]);
        // A late reply to the request without a session says nothing about this one.
        let (from, number) = (NodeId(2), RequestNumber(1));
        assert!(
            step(&mut clerk, ClerkInput::Reply { from, number, reply: Reply::NoSession })
                .is_empty()
        );
        assert_eq!(reply(&mut clerk, Reply::Executed(Answer::NoKey)), ["returns ErrNoKey"]);
        // A session that was removed later may have been used for this very request.
        step(&mut clerk, ClerkInput::Call(Command::Delete { key: "x".into() }));
        assert_eq!(reply(&mut clerk, Reply::NoSession), ["gives up"]);
        call(&mut clerk);
        assert_eq!(reply(&mut clerk, Reply::NoSession), ["C1#0 open-session to S1"]);
    }

    #[test]
    fn a_get_that_reads_again_ignores_a_late_refusal() {
        let mut clerk = clerk(None);
        call(&mut clerk);
        reply(&mut clerk, Reply::NoSession);
        reply(&mut clerk, opened(5));
        assert_eq!(reply(&mut clerk, Reply::NoSession), ["C1#1 get x via index to S1"]);
        assert!(reply(&mut clerk, Reply::NoSession).is_empty());
    }

    #[test]
    fn replaces_its_session_when_the_numbers_in_it_are_used_up() {
        let mut clerk = clerk(None);
        let id = SessionId::at(crate::types::LogIndex(5));
        (clerk.session, clerk.last_number) = (Session::Open(id), RequestNumber((1 << 26) - 1));
        call(&mut clerk);
        reply(&mut clerk, Reply::NoSession);
        assert_eq!(clerk.call.as_ref().map(|call| call.sent().number), Some(id.opening()));
        assert_eq!(reply(&mut clerk, opened(9)), ["C1#1 get x to S1"]);
    }

    #[test]
    fn a_retried_versioned_put_may_have_happened() {
        let mut clerk = clerk(None);
        let put = Command::PutAt { key: "x".into(), value: "1".into(), version: 0 };
        let wrong_version = |clerk: &mut Clerk, number| {
            let reply = Reply::Executed(Answer::WrongVersion { actual: 1 });
            let (from, number) = (NodeId(2), RequestNumber(number));
            step(clerk, ClerkInput::Reply { from, number, reply })
        };
        step(&mut clerk, ClerkInput::Call(put.clone()));
        step(&mut clerk, ClerkInput::Tick { elapsed: 100 });
        assert_eq!(wrong_version(&mut clerk, 1), ["returns ErrMaybe"]);
        step(&mut clerk, ClerkInput::Call(put));
        assert_eq!(wrong_version(&mut clerk, 2), ["returns ErrVersion(1)"]);
    }

    #[test]
    fn gives_up_in_time_and_then_takes_the_next_call() {
        let mut clerk = clerk(Some(250));
        call(&mut clerk);
        step(&mut clerk, ClerkInput::Tick { elapsed: 100 });
        step(&mut clerk, ClerkInput::Tick { elapsed: 100 });
        assert_eq!(clerk.timer(), Some(50));
        assert_eq!(step(&mut clerk, ClerkInput::Tick { elapsed: 50 }), ["gives up"]);
        assert_eq!(clerk.timer(), None);
        call(&mut clerk);
        assert!(answered(&mut clerk, 2, 1).is_empty(), "an answer to the abandoned call");
    }
}
