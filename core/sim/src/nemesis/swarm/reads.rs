//! The contract for reads outside the log (diss. §6.4). A stale value needs a write at just the right
//! moment. These rules are broken by every read that could have been stale.

use super::rule::{Breach, Rule};
use super::situations::Kind as Message;
use crate::nemesis::finding::Kind;
use crate::sim::{MessageId, Node, Status, World};
use kvraft_engine::kv::ReadMode;
use kvraft_engine::sentence::{Fact, listed};
use kvraft_engine::sorted::SortedMap;
use kvraft_engine::types::{ClientId, NodeId, RequestNumber, Term, Tick};

listed!(
    pub const RULES: &[Rule];

    const LEFT_WAITING: Rule = (
        Kind::NoAnswer,
        "read-left-waiting",
        "{server} has neither answered nor refused a read of {client}.",
    );
    const UNCONFIRMED: Rule = (
        Kind::UnconfirmedRead,
        "read-not-confirmed",
        "{server} answers a read of {client} without proof that its leader still leads, so the value \
         can be stale.",
    );
);

/// A read is answered or refused within five election timeouts. The slowest clock needs 2.5 times
/// as long for them.
const TIMEOUTS: u64 = 15;

/// The call of a read.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Read {
    pub client: ClientId,
    pub number: RequestNumber,
    pub mode: ReadMode,
}

/// The moment at which a read first arrived at a server.
#[derive(Clone, Copy, Debug)]
struct Arrival {
    read: Read,
    last_message: MessageId,
    elected: Term,
}

#[derive(Clone, Debug, Default)]
pub struct Reads {
    /// The reads that have arrived at a running server and have no reply yet, oldest first. Each has
    /// the tick of its arrival, and whether the server was leader then.
    waiting: Vec<(NodeId, Read, Tick, bool)>,
    /// The latest read of each client at each server.
    arrivals: SortedMap<(NodeId, ClientId), Arrival>,
    /// For each server, the latest response that has arrived and can confirm a read.
    responses: SortedMap<NodeId, MessageId>,
    /// The highest term that has had a leader.
    elected: Term,
}

impl Reads {
    pub fn elected(&mut self, term: Term) {
        self.elected = self.elected.max(term);
    }

    /// A read has arrived at a server, after `last_message` was sent.
    pub fn arrived(&mut self, world: &World, node: &Node, read: Read, last_message: MessageId) {
        if node.status() == Status::Up {
            self.waiting.push((node.id(), read, world.now(), node.raft().is_leader()));
        }
        let arrival = Arrival { read, last_message, elected: self.elected };
        let known = self.arrivals.get_or_insert((node.id(), read.client), arrival);
        if known.read.number < read.number {
            *known = arrival;
        }
    }

    #[inline]
    pub fn delivered(&mut self, server: NodeId, kind: Message, id: MessageId) {
        if !self.arrivals.is_empty()
            && matches!(kind, Message::AppendEntriesResponse | Message::ReadIndexResponse)
        {
            let latest = self.responses.get_or_default(server);
            *latest = id.max(*latest);
        }
    }

    /// A server has replied to a call, with an answer or not.
    pub fn replied(&mut self, server: NodeId, client: ClientId, number: RequestNumber) {
        self.waiting
            .retain(|(at, read, ..)| (*at, read.client, read.number) != (server, client, number));
    }

    /// A server has answered a call. If that is a read, no later term may have had a leader when it
    /// arrived. And unless it relies on a lease, the server needs a response from after that.
    pub fn answered(&self, node: &Node, client: ClientId, number: RequestNumber) -> Option<Breach> {
        let (server, raft) = (node.id(), node.raft());
        let arrival = self.arrivals.get(&(server, client)).filter(|it| it.read.number == number)?;
        let is_confirmed = self.responses.get(&server).is_some_and(|it| arrival.last_message < *it)
            || (arrival.read.mode == ReadMode::Lease && raft.config().lease_drift.is_some())
            || raft.membership().is_majority(&[server]);
        let is_fine = is_confirmed && arrival.elected <= raft.current_term();
        (!is_fine).then(|| breach(UNCONFIRMED, server, client))
    }

    /// A server has crashed or is paused, so it owes no reply.
    pub fn stopped(&mut self, server: NodeId) {
        self.waiting.retain(|(at, ..)| *at != server);
    }

    /// The oldest read, if it has waited too long. A leader that steps down refuses its reads at once.
    pub fn overdue(&self, world: &World) -> Option<Breach> {
        let &(server, read, since, was_leader) = self.waiting.first()?;
        let raft = world.node(server)?.raft();
        let is_late = world.now().since(since) > TIMEOUTS * raft.config().election_timeout_max;
        (is_late || (was_leader && !raft.is_leader()))
            .then(|| breach(LEFT_WAITING, server, read.client))
    }
}

fn breach(rule: Rule, server: NodeId, client: ClientId) -> Breach {
    (rule, vec![("server", Fact::name(&server)), ("client", Fact::name(&client))])
}
