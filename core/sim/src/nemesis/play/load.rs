//! Progress under load. The faults end, but the clients go on, and some servers stay away for good.
//! Every client must get an answer, and every running member must catch up with the leader.
//!
//! The demand is fair only if a cluster can meet it. So a majority stays, the clients leave room for
//! a follower to catch up, and they wait long enough for a reply.

use crate::nemesis::swarm::cue::Cue;
use crate::nemesis::swarm::rule::{Rule, finding};
use crate::nemesis::swarm::scale::Scale;
use crate::nemesis::{Finding, Kind, Nemesis, Objection, Version};
use crate::sim::{Action, DELAY_MAX, Node, Status, Work, World};
use kvraft_engine::kv::Command;
use kvraft_engine::raft::{Limits, Membership};
use kvraft_engine::rng::Rng;
use kvraft_engine::sentence::{Fact, listed};
use kvraft_engine::types::{ClientId, LogIndex, NodeId, Tick};

listed!(
    pub const RULES: &[Rule];

    const NO_REPLY: Rule = (
        Kind::NoAnswer,
        "no-reply-under-load",
        "A majority has worked for {patience} ms, and no call of {client} has been answered.",
    );
    const BEHIND: Rule = (
        Kind::Behind,
        "behind-under-load",
        "A majority has worked for {patience} ms, and {server} has not caught up with the leader.",
    );
);

/// The number of longest election timeouts in which a leader is elected, and a client finds it.
const ELECTION_TIMEOUTS: u64 = 60;
/// The number of them after which an operator looks for a server that disrupts the others.
const SLOW_ELECTION_TIMEOUTS: u64 = 10;
/// The most retries of a call while a Clerk looks for the leader.
const RETRIES: u64 = 80;
/// More bytes than any entry of a workload has in a message.
const ENTRY_BYTES: u64 = 80;
/// The bytes of a message without content.
const MESSAGE_BYTES: u64 = 40;

/// The key of a value that makes the snapshot large, and the most bytes of that value.
const BALLAST: &str = "ballast";
const BALLAST_MAX: u64 = 50_000;

impl Nemesis {
    /// Demands progress under load. Some seeds then try the features, and others demand that the
    /// cluster comes to rest.
    pub(in crate::nemesis) fn recover(&mut self) -> Result<(), Finding> {
        self.try_damaged_snapshot(&mut Rng::new(self.seed).fork(super::DAMAGE_STREAM))?;
        let swarm = self.state_mut();
        swarm.agenda.clear();
        swarm.watch.held.clear();
        swarm.watch.armed = [Tick(u64::MAX); Cue::COUNT];
        let away = self.choose_away();
        self.must(&Action::Heal)?;
        self.must(&Action::Calm)?;
        for server in self.servers() {
            match (self.status(server), away.contains(&server)) {
                (Status::Up | Status::Paused, true) => self.must(&Action::Crash(server))?,
                (Status::Crashed, false) => self.restart(server),
                (Status::Paused, false) => self.must(&Action::Resume(server))?,
                (Status::Crashed, true) | (Status::Up, false) => {}
            }
        }
        self.pace_clients(None)?;
        self.demand_progress(None)?;
        if self.version >= Version::V5 && self.servers().len() >= 3 && self.rng.chance(200) {
            return self.disturb_grown_cluster();
        }
        if self.rng.chance(300) {
            self.bring_back_late()?;
        }
        if self.rng.chance(300) {
            return self.try_features();
        }
        if self.rng.chance(300) {
            self.must(&Action::Patience { client: None, ticks: None })?;
            self.rest()?;
        }
        Ok(())
    }

    /// A follower misses a compaction, so it needs a snapshot of several chunks. In half of the seeds
    /// the links to it are narrow.
    fn bring_back_late(&mut self) -> Result<(), Finding> {
        let late = self.any_server();
        let world = self.session.world();
        let running = |server: &NodeId| *server != late && self.status(*server) == Status::Up;
        let others: Vec<NodeId> = self.servers().into_iter().filter(running).collect();
        let Some(leader) = world.leader().filter(|&leader| leader != late) else { return Ok(()) };
        if !self.memberships().iter().all(|membership| membership.is_majority(&others)) {
            return Ok(());
        }
        self.attempt(Action::Crash(late));
        let chunk = self.least(chunk_bytes);
        let bytes = self.rng.scale_size(chunk, (30 * chunk).min(BALLAST_MAX));
        let command = Command::Put { key: BALLAST.into(), value: "b".repeat(bytes).into() };
        self.must(&Action::Submit { client: ClientId(1), command, first: Some(leader) })?;
        let is_applied = |world: &World| {
            let has_it = |node: &Node| node.server().store().get(BALLAST).is_some();
            let members = world.node(leader).map(|leader| leader.raft().membership().members());
            let running = members.into_iter().flatten().filter(|it| others.contains(it));
            running.filter_map(|member| world.node(member)).all(has_it)
        };
        // Otherwise the large entry itself might have to cross a narrow link.
        let is_compacted = self.run_until(20 * self.state().cluster.timeout, is_applied);
        for &server in &others {
            self.attempt(Action::Compact(server));
        }
        self.restart(late);
        let is_kept = |node: &Node| node.raft().kept_log().is_some();
        let is_narrow = is_compacted
            && !self.session.world().nodes().iter().any(is_kept)
            && self.rng.chance(500);
        let bandwidth = is_narrow.then(|| self.narrow_links(&others, late));
        self.pace_clients(bandwidth)?;
        self.demand_progress(bandwidth)
    }

    /// Every membership that is in force, or may come into force.
    fn memberships(&self) -> Vec<Membership> {
        let swarm = self.state();
        // A change that waits for new servers is in no log yet.
        swarm.watch.memberships().chain(&swarm.target).cloned().collect()
    }

    /// Random servers without which every membership has a majority.
    fn choose_away(&mut self) -> Vec<NodeId> {
        let memberships = self.memberships();
        let (mut present, mut away) = (self.servers(), Vec::new());
        for _ in 0..self.rng.scale(0, 2 * present.len() as u64) {
            let leader = self.session.world().leader().filter(|_| self.rng.chance(300));
            let server = leader.unwrap_or_else(|| self.any_server());
            let others: Vec<NodeId> = present.iter().copied().filter(|&it| it != server).collect();
            if memberships.iter().all(|membership| membership.is_majority(&others)) {
                present = others;
                away.push(server);
            }
        }
        away
    }

    /// Makes the links to a server so narrow that the largest message takes a third of an
    /// election timeout. Returns their bytes per tick.
    fn narrow_links(&mut self, senders: &[NodeId], to: NodeId) -> u64 {
        let entries = self.greatest(|config| config.batch_max as u64) * ENTRY_BYTES;
        let chunk = self.greatest(|config| config.chunk_max as u64).min(self.state_bytes());
        let heartbeat = self.least(|node| node.raft().config().heartbeat_interval);
        let largest = MESSAGE_BYTES + chunk.max(entries);
        let for_heartbeats = (8 * MESSAGE_BYTES).div_ceil(heartbeat);
        let bandwidth = (3 * largest).div_ceil(self.state().cluster.timeout).max(for_heartbeats);
        let bytes = u32::try_from(bandwidth).ok();
        for &sender in senders {
            self.attempt(Action::Bandwidth { link: Some((sender.into(), to.into())), bytes });
        }
        bandwidth
    }

    /// Lets the clients use at most a third of what the slowest leader can replicate.
    pub(super) fn pace_clients(&mut self, bandwidth: Option<u64>) -> Result<(), Finding> {
        let (setup, hop) = (self.session.world().setup(), self.state().cluster.hop);
        let (clients, usual) = (u64::from(setup.clients), setup.clerk.clone());
        // With `sessions_max`, a call takes up to three entries.
        let entries = if self.has_openings() { 3 } else { 1 };
        let least = 3 * clients * entries * self.ticks_per_entry(bandwidth);
        let think = self.rng.scale(least, 4 * least).min(DELAY_MAX / 2);
        let work = Work { think: (think / 2, think + think / 2), ..Work::default() };
        self.must(&Action::Work { client: None, work })?;
        let round = (4 + 2 * clients) * entries * (hop + self.ticks_per_entry(bandwidth));
        self.must(&Action::Retry { client: None, ticks: usual.retry_after.max(round) })?;
        let ticks = usual.give_up_after.map(|ticks| ticks.max(round));
        self.must(&Action::Patience { client: None, ticks })
    }

    pub(super) fn demand_progress(&mut self, bandwidth: Option<u64>) -> Result<(), Finding> {
        let (start, timeout) = (self.session.world().now(), self.state().cluster.timeout);
        let arrivals = self.session.world().messages().map(|message| message.due);
        let syncs = self.session.world().nodes().iter().filter_map(|node| node.disk().sync_ends());
        let old = arrivals.chain(syncs).max().unwrap_or(start).since(start);
        let calls = self.state().entries_per_client * self.clients().count() as u64;
        let longest = self.greatest(|config| config.election_timeout_max);
        let slow = SLOW_ELECTION_TIMEOUTS * longest;
        let patience = old
            + ELECTION_TIMEOUTS * longest
            + RETRIES * self.session.world().setup().clerk.retry_after
            + calls * self.ticks_per_entry(bandwidth)
            + self.ticks_to_catch_up(bandwidth);
        let mut behind = self.servers();
        let mut committed = None;
        loop {
            self.pass(timeout);
            self.stop_removed_servers();
            if self.session.world().now().since(start) > slow {
                self.turn_on_pre_vote();
                self.start_servers_if_a_learner_is_ahead();
            }
            let world = self.session.world();
            let leader = world.leader().and_then(|leader| world.node(leader));
            if let (Some(leader), Some(committed)) = (leader, committed) {
                behind.retain(|&server| is_behind(world, leader, server, committed));
            }
            // With little room for kept entries, a follower may need one snapshot after the other.
            let is_roomy = leader
                .is_none_or(|it| it.raft().limits().kept_bytes >= Limits::default().kept_bytes);
            if is_roomy || committed.is_none() {
                committed = leader.map(|leader| leader.raft().commit_index());
            }
            let answered = &self.state().watch.served;
            let unserved = self.clients().find(|client| answered[client.0 as usize] <= start);
            let (rule, subject) = match (unserved, behind.first()) {
                _ if self.has_objection() => return self.judge(),
                (None, None) => return Ok(()),
                _ if world.now().since(start) <= patience => continue,
                _ if leader.is_none() => return self.object(&Objection::NoLeader { patience }),
                (Some(client), _) => (NO_REPLY, ("client", Fact::name(&client))),
                (None, Some(server)) => (BEHIND, ("server", Fact::name(server))),
            };
            let facts = vec![("patience", Fact::Number(patience)), subject];
            return Err(finding(self.seed, world, (rule, facts)));
        }
    }

    /// The ticks that a follower without any entry needs at most to catch up, while the links are
    /// good. Version 1 has no such allowance.
    pub(in crate::nemesis) fn catch_up_ticks(&self) -> u64 {
        if self.swarm.is_some() { self.ticks_to_catch_up(None) } else { 0 }
    }

    /// The time for two snapshots and twice the longest log.
    fn ticks_to_catch_up(&self, bandwidth: Option<u64>) -> u64 {
        let chunk = self.least(chunk_bytes);
        let transmission = bandwidth.map_or(0, |bytes| (chunk + 2 * MESSAGE_BYTES).div_ceil(bytes));
        let per_chunk = 2 * self.state().cluster.hop + transmission;
        let logs = self.session.world().nodes().iter().map(|node| node.raft().log().last_index().0);
        let entries = logs.max().unwrap_or(0);
        3 * (self.state_bytes().div_ceil(chunk) * per_chunk
            + entries * self.ticks_per_entry(bandwidth))
    }

    /// The ticks in which the slowest leader replicates one entry.
    fn ticks_per_entry(&self, bandwidth: Option<u64>) -> u64 {
        let window = self.least(|node| {
            let (config, limits) = (node.raft().config(), node.raft().limits());
            let fit = limits.message_bytes.map_or(u64::MAX, |bytes| bytes as u64 / ENTRY_BYTES);
            // Messages that overtake each other are refused, so count on one at a time.
            fit.clamp(1, config.batch_max as u64)
        });
        let transmission =
            bandwidth.map_or(0, |bytes| (ENTRY_BYTES + 3 * MESSAGE_BYTES).div_ceil(bytes));
        (4 * self.state().cluster.hop).div_ceil(window) + transmission
    }

    /// At least the size of a snapshot of any server's state, in which each session may hold a value.
    fn state_bytes(&self) -> u64 {
        let size = |node: &Node| {
            let (store, sessions) = (node.server().store(), node.server().sessions());
            let held = node.raft().snapshot().map_or(0, |snapshot| snapshot.data.len());
            held.max(kvraft_engine::kv::snapshot::encode(store, sessions).len()) as u64
        };
        self.session.world().nodes().iter().map(size).max().unwrap_or(0)
    }

    fn least(&self, value: impl Fn(&Node) -> u64) -> u64 {
        self.session.world().nodes().iter().map(value).min().unwrap_or(1)
    }
}

fn chunk_bytes(node: &Node) -> u64 {
    let limit = node.raft().limits().message_bytes.unwrap_or(usize::MAX);
    node.raft().config().chunk_max.min(limit) as u64
}

/// Whether a running member has not applied what the leader had `committed` a moment ago.
fn is_behind(world: &World, leader: &Node, server: NodeId, committed: LogIndex) -> bool {
    world.node(server).is_some_and(|node| {
        node.status() == Status::Up
            && leader.raft().membership().contains(server)
            && node.raft().last_applied() < committed
    })
}
