//! Each feature does what the reference says, once the cluster is idle again. A cluster whose leases
//! never hold, or whose Clerks ignore hints, is safe and makes progress, so nothing else notices it.

use crate::nemesis::rest::has_uncommitted_membership;
use crate::nemesis::swarm::rule::{Rule, finding};
use crate::nemesis::{Fault, Finding, Kind, Nemesis};
use crate::sim::{Action, Address, MessageAction, Node, Status, Summary, World};
use kvraft_engine::kv::{Command, Op, ReadMode};
use kvraft_engine::raft::{Config, Membership, Payload, Role, Server};
use kvraft_engine::sentence::{Fact, listed};
use kvraft_engine::types::{ClientId, NodeId, Term};

listed!(
    pub const RULES: &[Rule];

    const BROKEN: Rule = (
        Kind::BrokenFeature,
        "feature-does-not-work",
        "In a cluster without faults, `{feature}` does not do what the reference says.",
    );
);

const CALLER: ClientId = ClientId(1);

/// More hops than any call takes, with a hint, a round to the followers, and waits for the disk.
const CALL_HOPS: u64 = 12;

/// A leader, its term, and one of its running followers.
#[derive(Clone, Copy)]
struct Pair {
    leader: NodeId,
    term: Term,
    follower: NodeId,
}

/// Tries a feature. Returns whether it works, or does not apply to this cluster.
type Trial = fn(&mut Nemesis, Pair) -> bool;

/// These leave the leader in office.
const QUIET: [(&str, Trial); 6] = [
    ("max_raft_state", Nemesis::logs_are_short),
    ("hint", Nemesis::clerk_follows_hint),
    ("commit_notice", Nemesis::commit_is_noticed),
    ("via index", Nemesis::follower_answers_read),
    ("lease_drift", Nemesis::lease_answers_at_once),
    ("coalesce", Nemesis::writes_share_messages),
];

/// A seed tries one of these, at its end.
const DISRUPTIVE: [(&str, Trial); 4] = [
    ("members", Nemesis::follower_leaves_and_returns),
    ("transfer", Nemesis::transfer_starts_election),
    ("check_quorum", Nemesis::isolated_leader_steps_down),
    ("pre_vote", Nemesis::isolated_follower_keeps_term),
];

impl Nemesis {
    pub(super) fn try_features(&mut self) -> Result<(), Finding> {
        self.must(&Action::Calm)?;
        self.must(&Action::Rest(None))?;
        self.must(&Action::Patience { client: None, ticks: None })?;
        let Some(pair) = self.settle() else { return Ok(()) };
        // A retry would hide a request that gets no reply.
        let ticks = CALL_HOPS * self.state().cluster.timeout;
        self.must(&Action::Retry { client: None, ticks })?;
        let last = self.rng.pick(&DISRUPTIVE).copied();
        for (feature, trial) in QUIET.into_iter().chain(last) {
            if self.settle().is_none_or(|now| now.term != pair.term) {
                break;
            }
            if !trial(self, pair) {
                let facts = vec![("feature", Fact::name(&feature))];
                return Err(finding(self.seed, self.session.world(), (BROKEN, facts)));
            }
        }
        Ok(())
    }

    /// Waits until the cluster is idle. None if that takes long, or if there is no follower.
    fn settle(&mut self) -> Option<Pair> {
        let (timeout, hop) = (self.state().cluster.timeout, self.state().cluster.hop);
        self.run_until(8 * timeout, |world| idle_followers(world).is_some()).then_some(())?;
        // Responses may still be on their way.
        self.pass(4 * hop);
        let world = self.session.world();
        let (leader, followers) = (world.leader()?, idle_followers(world)?);
        let follower = *self.rng.pick(&followers)?;
        Some(Pair { leader, term: self.raft(leader).current_term(), follower })
    }

    pub(super) fn raft(&self, server: NodeId) -> &Server<Op> {
        self.session.world().node(server).expect("the servers are the world's").raft()
    }

    /// Lets this many hops pass.
    fn pass_hops(&mut self, hops: u64) {
        self.pass(hops * self.state().cluster.hop);
    }

    /// Makes a call at a server. Returns the server that has answered it in time, if any.
    fn call_in_time(&mut self, command: Command, server: NodeId, hops: u64) -> Option<NodeId> {
        self.attempt(Action::Submit { client: CALLER, command, first: Some(server) });
        self.pass_hops(hops);
        let clerk = self.session.world().client(CALLER)?.clerk();
        clerk.request().is_none().then(|| clerk.target())
    }

    /// Makes a call whose request arrives in this tick.
    fn call_at_once(&mut self, client: ClientId, command: Command, server: NodeId) {
        let message = self.session.world().next_message();
        self.attempt(Action::Submit { client, command, first: Some(server) });
        self.attempt(Action::Message { message, deed: MessageAction::Deliver });
    }

    fn logs_are_short(&mut self, pair: Pair) -> bool {
        let Some(node) = self.session.world().node(pair.leader) else { return true };
        let (raft, log) = (node.raft(), node.raft().log());
        let size = |index| match &log.entry(index)?.payload {
            Payload::Command(request) => Some(request.size()),
            Payload::Noop | Payload::Membership(_) => None,
        };
        let bytes: u64 = log.base().index.up_to(raft.last_applied()).filter_map(size).sum();
        // A server that was added puts off its first snapshot.
        let is_founder = !raft.membership_at(log.base().index).voters().is_empty();
        !is_founder || node.options().kv.max_raft_state.is_none_or(|most| bytes <= most)
    }

    fn clerk_follows_hint(&mut self, pair: Pair) -> bool {
        // To open a session takes two more requests.
        let hops = if self.has_openings() { 3 * CALL_HOPS } else { CALL_HOPS };
        self.call_in_time(put(), pair.follower, hops) == Some(pair.leader)
    }

    fn commit_is_noticed(&mut self, pair: Pair) -> bool {
        if !self.raft(pair.leader).config().commit_notice || self.has_openings() {
            return true;
        }
        let before = self.raft(pair.leader).log().base();
        let heartbeat = self.session.world().node(pair.leader).and_then(Node::timer);
        self.call_at_once(CALLER, put(), pair.leader);
        self.pass_hops(8);
        let leader = self.raft(pair.leader);
        // After a compaction, the follower may need a snapshot. A heartbeat replaces the notice, and
        // may overtake the entry.
        before != leader.log().base()
            || heartbeat.is_some_and(|(_, due)| due <= self.session.world().now())
            || self.raft(pair.follower).last_applied() == leader.log().last_index()
    }

    fn follower_answers_read(&mut self, pair: Pair) -> bool {
        let before = self.raft(pair.leader).log().last();
        self.call_in_time(get(ReadMode::Index), pair.follower, CALL_HOPS) == Some(pair.follower)
            && self.raft(pair.leader).log().last() == before
    }

    fn lease_answers_at_once(&mut self, pair: Pair) -> bool {
        let Config { lease_drift, election_timeout_min, heartbeat_interval, .. } =
            *self.raft(pair.leader).config();
        let lease =
            lease_drift.map_or(0, |drift| election_timeout_min * u64::from(1000 - drift) / 1000);
        // A leader that has begun a transfer has no lease for the rest of its term.
        if lease <= heartbeat_interval + 2 * self.state().cluster.hop
            || self.faults.contains(&Fault::Transfer)
        {
            return true;
        }
        self.call_at_once(CALLER, get(ReadMode::Lease), pair.leader);
        let is_answer = |summary| matches!(summary, Summary::Reply { definite: true, .. });
        self.on_the_way(pair.leader, CALLER.into()).any(is_answer)
    }

    /// All clients write in one tick. Each entry has a message of its own, or with `coalesce` only the
    /// first and each full batch, until `in_flight_max` messages are unanswered.
    fn writes_share_messages(&mut self, pair: Pair) -> bool {
        let leader = self.raft(pair.leader);
        let Config { coalesce, batch_max, in_flight_max, .. } = *leader.config();
        let is_alone = leader.membership().is_majority(&[pair.leader]);
        if is_alone || leader.limits().message_bytes.is_some() {
            return true;
        }
        let before = leader.log().last_index();
        for client in self.clients() {
            self.call_at_once(client, put(), pair.leader);
        }
        let writes = self.clients().count();
        // A leader may refuse a request without a session, and write no entry for it.
        if self.has_openings() && self.raft(pair.leader).log().last_index() != before.plus(writes) {
            return true;
        }
        let expected = if coalesce { 1 + (writes - 1) / batch_max } else { writes };
        let has_entries =
            |summary: &Summary| matches!(summary, Summary::AppendEntries { count: 1.., .. });
        self.on_the_way(pair.leader, pair.follower.into()).filter(has_entries).count()
            == expected.min(in_flight_max)
    }

    fn on_the_way(&self, from: NodeId, to: Address) -> impl Iterator<Item = Summary> {
        let messages = self.session.world().messages();
        messages
            .filter(move |it| (it.from, it.to) == (from.into(), to))
            .map(|it| it.parcel.summary())
    }

    fn follower_leaves_and_returns(&mut self, pair: Pair) -> bool {
        let all = self.raft(pair.leader).membership().clone();
        let mut others = all.voters().to_vec();
        others.retain(|&voter| voter != pair.follower);
        let running: Vec<NodeId> =
            others.iter().copied().filter(|&it| self.status(it) == Status::Up).collect();
        // A change that an earlier fault has asked for may still wait for its new servers.
        if !Membership::new(others.clone()).is_majority(&running)
            || self.faults.contains(&Fault::Members)
        {
            return true;
        }
        let (leader, patience) = (pair.leader, 8 * self.state().cluster.timeout);
        [others, all.voters().to_vec()].into_iter().all(|voters| {
            let target = Membership::new(voters.clone());
            let is_done = |world: &World| {
                let raft = world.node(leader).map(Node::raft);
                raft.is_some_and(|raft| {
                    *raft.membership() == target && !has_uncommitted_membership(raft)
                })
            };
            let works = self.act(Action::Members { voters, learners: Vec::new() }).is_ok()
                && self.run_until(patience, is_done);
            // The follower may have started an election before it heard of its removal.
            works || self.raft(leader).current_term() != pair.term
        })
    }

    fn transfer_starts_election(&mut self, pair: Pair) -> bool {
        let is_voter = self.raft(pair.leader).membership().is_voter(pair.follower);
        self.attempt(Action::Transfer(pair.follower));
        self.pass_hops(2);
        (pair.term < self.raft(pair.follower).current_term()) == is_voter
    }

    fn isolated_leader_steps_down(&mut self, pair: Pair) -> bool {
        let leader = self.raft(pair.leader);
        let Config { check_quorum, election_timeout_min, heartbeat_interval, .. } =
            *leader.config();
        let must = check_quorum && !leader.membership().is_majority(&[pair.leader]);
        self.attempt(Action::Isolate(pair.leader));
        self.pass(2 * (election_timeout_min + heartbeat_interval));
        self.raft(pair.leader).is_leader() != must
    }

    fn isolated_follower_keeps_term(&mut self, pair: Pair) -> bool {
        let follower = self.raft(pair.follower);
        let (config, members) = (follower.config(), follower.membership());
        let is_alone = members.is_majority(&[pair.follower]);
        let must = (config.pre_vote && !is_alone) || !members.is_voter(pair.follower);
        let ticks = config.election_timeout_max + 1;
        self.attempt(Action::Isolate(pair.follower));
        self.pass(ticks);
        (self.raft(pair.follower).current_term() == pair.term) == must
    }
}

fn put() -> Command {
    Command::Put { key: "probe".into(), value: "1".into() }
}

fn get(via: ReadMode) -> Command {
    Command::Get { key: "probe".into(), via }
}

/// The running followers, if there is a leader, no call is under way, and all entries are applied.
fn idle_followers(world: &World) -> Option<Vec<NodeId>> {
    let leader = world.node(world.leader()?)?.raft();
    let is_member =
        |node: &&Node| node.status() == Status::Up && leader.membership().contains(node.id());
    let is_current = |node: &Node| {
        let raft = node.raft();
        raft.last_applied() == leader.log().last_index() && raft.leader() == Some(leader.id())
    };
    let members = || world.nodes().iter().filter(is_member);
    let is_idle = members().all(is_current)
        && !has_uncommitted_membership(leader)
        && matches!(leader.role(), Role::Leader(state) if state.transfer_to().is_none())
        && world.clients().iter().all(|client| client.is_done(world.now()))
        && world
            .messages()
            .all(|message| message.due <= message.sent.plus(world.setup().link.delay_max));
    is_idle.then(|| members().map(Node::id).filter(|&id| id != leader.id()).collect())
}
