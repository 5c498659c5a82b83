//! The contract for calls and sessions.

use super::rule::{Breach, Rule};
use crate::nemesis::finding::Kind;
use crate::sim::{Node, Setup, World};
use kvraft_engine::kv::{Answer, Command, ReadMode};
use kvraft_engine::sentence::{Fact, listed};
use kvraft_engine::types::{ClientId, NodeId, Tick};

listed!(
    pub const RULES: &[Rule];

    const ANSWER: Rule = (
        Kind::WrongReply,
        "answer-of-wrong-kind",
        "{client} gets the answer {answer}, which its call cannot have.",
    );
    const SESSIONS: Rule = (
        Kind::TooManySessions,
        "too-many-sessions",
        "{server} has more sessions than `sessions_max`.",
    );
    const UNASKED: Rule = (
        Kind::NoAnswer,
        "server-never-asked",
        "{client} has retried a call {retries} times, and has never asked one of the servers.",
    );
);

/// The call that a client is making.
#[derive(Clone, Copy, Debug, Default)]
struct Call {
    wants_version: bool,
    requests: u32,
    /// The servers that it has asked, as bits, and when it will retry if no reply comes.
    asked: u32,
    retry_at: Tick,
    /// The number of requests that it has sent after its retry timeout.
    retries: u64,
}

#[derive(Clone, Debug)]
pub struct Calls {
    /// By the id of the client.
    calls: Vec<Call>,
    /// The highest `sessions_max` that a leader has had.
    sessions_max: usize,
}

impl Calls {
    pub fn new(setup: &Setup) -> Self {
        Self { calls: vec![Call::default(); setup.clients as usize + 1], sessions_max: 0 }
    }

    pub fn called(&mut self, client: ClientId, command: &Command) {
        let wants_version = command.read_mode() == ReadMode::Version;
        self.calls[client.0 as usize] = Call { wants_version, ..Call::default() };
    }

    /// A client has sent a request. Any server may be the leader, so a long call must ask them all.
    pub fn requested(&mut self, world: &World, client: ClientId, to: NodeId) -> Option<Breach> {
        let (call, servers) = (&mut self.calls[client.0 as usize], world.setup().servers);
        call.requests += 1;
        call.asked |= 1 << to.0;
        call.retries += u64::from(world.now() == call.retry_at);
        call.retry_at = world.now().plus(world.client(client)?.clerk().timer()?);
        // Each round begins at another server and has that many refusals. All other servers may be
        // silent before each refusal.
        let most = u64::from(servers).pow(3);
        let facts = || vec![("client", Fact::name(&client)), ("retries", Fact::Number(most))];
        (call.retries > most && call.asked.count_ones() < servers).then(|| (UNASKED, facts()))
    }

    /// The search has made a client ask a certain server, which interrupts the Clerk's own order.
    pub fn redirected(&mut self, client: ClientId) {
        self.calls[client.0 as usize].retries = 0;
    }

    /// A value has a version if the call asked for one, and only a retry can leave a doubt.
    pub fn answered(&self, client: ClientId, answer: &Answer) -> Option<Breach> {
        let Call { wants_version, requests, .. } = self.calls[client.0 as usize];
        let is_wrong = (matches!(answer, Answer::Value(_)) && wants_version)
            || (matches!(answer, Answer::Versioned { .. }) && !wants_version)
            || (*answer == Answer::Maybe && requests < 2);
        is_wrong.then(|| {
            (ANSWER, vec![("client", Fact::name(&client)), ("answer", Fact::name(answer))])
        })
    }

    pub fn elected(&mut self, leader: &Node) {
        self.sessions_max =
            self.sessions_max.max(leader.options().kv.sessions_max.unwrap_or(usize::MAX));
    }

    pub fn sessions_of(&self, node: &Node) -> Option<Breach> {
        let sessions = node.server().sessions();
        let is_over = match node.server().session_rule() {
            Some(rule) => rule.sessions_max().is_some_and(|most| {
                let opened = sessions.iter().filter(|(_, number, _)| number.call() != *number);
                (most as usize) < opened.count()
            }),
            None => {
                self.sessions_max < self.calls.len() - 1
                    && self.sessions_max < sessions.iter().count()
            }
        };
        is_over.then(|| (SESSIONS, vec![("server", Fact::name(&node.id()))]))
    }
}
