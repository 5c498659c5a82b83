//! The moves of checks that connect servers and decide elections.

use super::steering::{Exchange, PATIENCE, Steered, Steering, Treatment};
use super::words::sentence;
use crate::node::message::RpcKind::{Append, PreVote, Vote};
use kvraft_engine::types::NodeId;
use kvraft_sim::course::cluster::Cluster;
use std::collections::BTreeSet;

pub const S0: NodeId = NodeId(0);
pub const S1: NodeId = NodeId(1);
pub const S2: NodeId = NodeId(2);
pub const S3: NodeId = NodeId(3);
pub const S4: NodeId = NodeId(4);

/// The number of times that a candidate asks while the timers of its voters stand still.
const ROUNDS: usize = 3;

pub fn listed(servers: &[NodeId]) -> String {
    servers.iter().map(NodeId::to_string).collect::<Vec<_>>().join(", ")
}

impl Steering<'_, '_> {
    pub fn all(&self) -> Vec<NodeId> {
        self.world.all().map(NodeId).collect()
    }

    pub fn term(&self, server: NodeId) -> u64 {
        self.world.term(server.0)
    }

    pub fn leads(&self, server: NodeId) -> bool {
        self.world.is_leader(server.0)
    }

    pub fn is_candidate(&self, server: NodeId) -> bool {
        self.world.memory(server.0).state.as_ref().is_some_and(|shown| shown.role == "candidate")
    }

    /// The exchanges from this position on.
    pub fn since(&self, position: usize) -> impl DoubleEndedIterator<Item = &Exchange> + Clone {
        self.exchanges[position..].iter()
    }

    /// Lets only these servers reach each other.
    pub fn connect(&mut self, side: &[NodeId]) {
        self.link(|from, to| side.contains(&from) && side.contains(&to));
        let is_whole = side.len() == self.all().len();
        self.say_now(if is_whole {
            sentence!(HEALS)
        } else {
            sentence!(CONNECTS, servers = listed(side))
        });
    }

    /// Cuts all links on which no request may travel.
    pub fn link(&mut self, is_open: impl Fn(NodeId, NodeId) -> bool) {
        let all = self.all();
        let pairs = all.iter().flat_map(|from| all.iter().map(move |to| (*from, *to)));
        let cuts = pairs.filter(|(from, to)| from != to && !is_open(*from, *to));
        self.world.relink(|world| world.cuts = cuts.map(|(from, to)| (from.0, to.0)).collect());
    }

    /// The times at which a server has asked for votes or pre-votes, from a position on.
    pub fn rounds(&self, server: NodeId, position: usize) -> BTreeSet<u64> {
        let asks = |one: &&Exchange| one.from == server && matches!(one.kind, Some(Vote | PreVote));
        self.since(position).filter(asks).map(|one| one.sent.ms).collect()
    }

    /// Lets a server be the only candidate for a few rounds, or until a condition holds.
    pub fn try_alone(&mut self, server: NodeId, holds: impl Fn(&Self) -> bool) -> Steered<bool> {
        let position = self.exchanges.len();
        self.awake = vec![server];
        self.wait(PATIENCE, |it| holds(it) || it.rounds(server, position).len() > 2 * ROUNDS)?;
        self.awake.clear();
        Ok(holds(self))
    }

    /// The same, but then its voters' timers run, too: some Rafts vote only after their own timeout.
    pub fn pursue(&mut self, server: NodeId, holds: impl Fn(&Self) -> bool) -> Steered<bool> {
        if self.try_alone(server, &holds)? {
            return Ok(true);
        }
        let is_voter = |it: &NodeId| *it != server && self.world.are_linked(server.0, it.0);
        self.muted = self.all().into_iter().filter(is_voter).collect();
        self.awake = self.muted.iter().copied().chain([server]).collect();
        let is_reached = self.wait(PATIENCE, holds)?;
        (self.awake, self.muted) = (Vec::new(), Vec::new());
        Ok(is_reached)
    }

    /// Lets a server start an election, and returns its term.
    pub fn campaign(&mut self, server: NodeId) -> Steered<u64> {
        let (position, events, old) = (self.exchanges.len(), self.events.len(), self.term(server));
        let before = self.last_of(server);
        let request = |it: &Self, is_such: &dyn Fn(u64) -> bool| {
            let mut own = it.since(position).filter(|one| one.from == server);
            own.find(|one| one.kind == Some(Vote) && is_such(one.term)).cloned()
        };
        self.pursue(server, |it| request(it, &|term| term > old).is_some())?;
        if let Some(Exchange { sent, term, .. }) = request(self, &|term| term > old) {
            self.say(&sent, sentence!(ASKS, server = server, term = term));
            return Ok(term);
        }
        if let Some(Exchange { sent, term, .. }) = request(self, &|_| true) {
            return sent.fail(sentence!(SAME_TERM, server = server, term = term));
        }
        let mut timeouts = self.events[events..].iter().filter(|it| it.0 == server && !it.1);
        // The last timer of a former leader may be that of its heartbeats.
        let has_led =
            self.exchanges.iter().any(|one| one.from == server && one.kind == Some(Append));
        match timeouts.next().filter(|_| !has_led || timeouts.next().is_some()) {
            Some((.., timeout)) => timeout.fail(sentence!(NO_REQUEST, server = server)),
            None => before.fail(sentence!(NO_TIMER, server = server)),
        }
    }

    /// Makes these servers candidates of one term, and holds their requests. Returns the term.
    pub fn rivals<const N: usize>(&mut self, rivals: [NodeId; N]) -> Steered<u64> {
        self.rule(move |one| match one.kind {
            Some(Vote) if one.response.is_none() => Treatment::Hold,
            // The response would tell a later rival of the term before it has asked in it.
            Some(PreVote) if rivals.contains(&one.to) => Treatment::Lose,
            _ => Treatment::Pass,
        });
        let mut terms = BTreeSet::new();
        for server in rivals {
            terms.insert(self.campaign(server)?);
        }
        let term = terms.first().copied().unwrap_or_default();
        if terms.len() > 1 {
            let later = rivals.into_iter().find(|server| self.term(*server) > term);
            return self.unreached(later.unwrap_or(S0), sentence!(EXPECTED_TERM, term = term));
        }
        Ok(term)
    }

    /// The number of the last request for a vote from one server to another that is held.
    pub fn held_request(&mut self, from: NodeId, to: NodeId) -> Steered<u64> {
        let term = self.term(from);
        let held = |it: &Self| {
            let is_it = |one: &&Exchange| one.is(Vote, from, to) && one.term == term;
            it.exchanges.iter().filter(is_it).rfind(|one| it.is_held(one)).map(|one| one.id)
        };
        self.try_alone(from, |it| held(it).is_some())?;
        held(self).map_or_else(|| self.unreached(from, sentence!(EXPECTED_MESSAGE, peer = to)), Ok)
    }

    /// Delivers that request.
    pub fn ask(&mut self, from: NodeId, to: NodeId) -> Steered<Exchange> {
        let id = self.held_request(from, to)?;
        self.deliver(id)
    }

    /// The same where the check needs the vote.
    pub fn obtain(&mut self, from: NodeId, to: NodeId) -> Steered<Exchange> {
        let one = self.ask(from, to)?;
        if !one.is_granted() {
            return self.unreached(to, sentence!(EXPECTED_VOTE, candidate = from, term = one.term));
        }
        self.say(one.latest(), sentence!(VOTES, server = to, candidate = from, term = one.term));
        Ok(one)
    }

    /// Makes a server leader, unless it is. It must reach a majority that may vote for it.
    pub fn elect(&mut self, server: NodeId) -> Steered {
        let position = self.exchanges.len();
        if self.leads(server) {
            return Ok(());
        }
        let steps = self.steps.len();
        self.campaign(server)?;
        if self.pursue(server, |it| it.leads(server))? {
            let (at, term) = (self.last_of(server), self.term(server));
            self.steps.truncate(steps);
            self.say(&at, sentence!(WINS, server = server, term = term));
            return Ok(());
        }
        self.not_elected(server, position)
    }

    /// Demands that a candidate with the votes of a majority wins the election of a term.
    pub fn win(&mut self, server: NodeId, term: u64) -> Steered {
        if !self.try_alone(server, |it| it.leads(server) || it.term(server) != term)?
            || self.term(server) != term
        {
            return self.not_elected(server, 0);
        }
        self.say(&self.last_of(server), sentence!(WINS, server = server, term = term));
        Ok(())
    }

    /// Fails at the first election from a position on that had to be won.
    pub fn not_elected(&self, server: NodeId, position: usize) -> Steered {
        let asked = self.since(position).filter(|one| one.from == server && one.kind == Some(Vote));
        for one in asked.clone().filter(|one| one.is_granted() && one.returned.is_some()) {
            let is_earlier = |it: &&Exchange| {
                it.term == one.term
                    && it.returned.as_ref().is_some_and(|at| at.offset <= one.latest().offset)
            };
            let voters = asked.clone().filter(|it| it.is_granted()).filter(is_earlier);
            if 2 * (1 + voters.map(|it| it.to).collect::<BTreeSet<_>>().len()) > self.all().len() {
                return one.latest().fail(sentence!(NOT_ELECTED, server = server));
            }
        }
        let is_refused =
            |it: &Exchange| it.response.is_none_or(|r| !r.is_granted && r.term <= it.term);
        let mut refusals =
            asked.filter(|one| is_refused(one)).filter_map(|it| Some((it, it.handled.as_ref()?)));
        match refusals.next() {
            Some((one, at)) if one.response.is_none() => {
                at.fail(sentence!(NO_RESPONSE, server = one.to, peer = server))
            }
            Some((one, at)) => {
                at.fail(sentence!(NO_VOTES, server = one.to, candidate = server, term = one.term))
            }
            None => self.unreached(server, sentence!(EXPECTED_LEADER)),
        }
    }

    /// Waits until a follower has handled an AppendEntries of a leader's present term.
    pub fn heartbeat(&mut self, leader: NodeId, follower: NodeId) -> Steered<Exchange> {
        let (term, at) = (self.term(leader), self.last_of(leader));
        let first = |it: &Self| {
            let mut own = it.exchanges.iter().filter(|one| one.is(Append, leader, follower));
            own.find(|one| one.term == term && one.handled.is_some()).cloned()
        };
        self.wait(PATIENCE, |it| first(it).is_some() || it.term(leader) != term)?;
        first(self)
            .map_or_else(|| at.fail(sentence!(NO_HEARTBEAT, server = leader, peer = follower)), Ok)
    }

    /// Waits until followers have confirmed all that a leader has sent them, if they ever do.
    pub fn settle(&mut self, leader: NodeId, followers: &[NodeId]) -> Steered<bool> {
        let (term, last) = (self.term(leader), self.log(leader).last());
        let has_confirmed = |it: &Self, follower: NodeId| {
            let mut own = it.exchanges.iter().rev().filter(|one| one.is(Append, leader, follower));
            own.any(|one| one.term == term && one.is_granted() && one.end >= last)
        };
        let is_settled = |it: &Self| followers.iter().all(|follower| has_confirmed(it, *follower));
        self.wait(PATIENCE, |it| is_settled(it) || it.term(leader) != term)?;
        Ok(is_settled(self))
    }
}
