//! Decides whether a cluster must make progress. It must if nothing has disturbed it for a while, a
//! majority of every membership in use is up, and the links, disks and clocks of all running
//! servers are good. A write or a message that began under a slower setting disturbs it until it
//! ends. The judges of liveness check from time to time, and report only then.

use crate::sim::{Address, Link, Node, Order, Status, World};
use kvraft_engine::raft::{Config, Server};
use kvraft_engine::types::{NodeId, Tick};

/// The number of heartbeats between two checks.
const LOOK_AFTER: u64 = 10;

/// History variables: when the next check is due, and what was found since the last disturbance.
#[derive(Clone, Debug, Default)]
pub(super) struct Calm {
    next_look: Tick,
    disturbances: Option<u64>,
    since: Tick,
    is_whole: bool,
    /// Whether there was a check since then.
    has_looked: bool,
}

/// What the judges of liveness need to know.
#[derive(Clone, Copy, Debug)]
pub(super) struct Look {
    /// When the cluster was last disturbed.
    pub since: Tick,
    /// Whether this is the first check since then.
    pub is_first: bool,
    /// The longest election timeout of any server.
    pub timeout: u64,
    /// How many times as many split votes as among five servers can be bad luck.
    pub split_factor: u32,
}

impl Calm {
    /// Whether the next check is due.
    #[inline]
    pub(super) fn is_due(&self, world: &World) -> bool {
        world.now() >= self.next_look
    }

    /// The conditions for a check now; none while the cluster need not make progress.
    pub(super) fn look(&mut self, world: &World) -> Option<Look> {
        let heartbeat = world.setup().raft.heartbeat_interval.max(1);
        self.next_look = world.now().plus(LOOK_AFTER * heartbeat);
        let (disturbances, when) = world.disturbances();
        if self.disturbances != Some(disturbances) {
            self.disturbances = Some(disturbances);
            self.is_whole = is_whole(world);
            self.since = self.is_whole.then(|| slow_until(world)).flatten().unwrap_or(when);
            self.has_looked = false;
        }
        // A change of members that was under way may have made a voter of a server that is down.
        self.is_whole = self.is_whole && has_majority(world);
        if world.now() < self.since {
            return None;
        }
        let is_first = !std::mem::replace(&mut self.has_looked, true);
        let timeouts = world.nodes().iter().map(|node| node.raft().config().election_timeout_max);
        let timeout = timeouts.max().unwrap_or_default();
        let split_factor = split_factor(world);
        self.is_whole.then_some(Look { since: self.since, is_first, timeout, split_factor })
    }
}

/// On the slowest link that counts as good, each further vote that a candidate needs halves its
/// chance: that voter's timer must not run out before the request arrives. So the factor is 1 up to
/// five voters, 2 for seven, and 4 for nine.
fn split_factor(world: &World) -> u32 {
    let servers = world.nodes().iter().map(Node::raft);
    let voters = servers.map(|raft| raft.membership().voters().len()).max().unwrap_or_default();
    let majority = voters / 2 + 1;
    1 << majority.saturating_sub(3).min(16)
}

/// The end of the last write or message under way that the present settings would not make so slow.
fn slow_until(world: &World) -> Option<Tick> {
    let (now, mut until) = (world.now(), None);
    for disk in world.nodes().iter().map(Node::disk) {
        let end = disk.queue().filter_map(|(_, end)| end).max();
        until = until.max(end.filter(|end| *end > now.plus(disk.mode().latency.1)));
    }
    for message in world.messages() {
        let link = world.network().link(message.from, message.to);
        if link.is_some_and(|link| message.due > now.plus(link.delay_max)) {
            until = until.max(Some(message.due));
        }
    }
    until
}

/// Whether nothing prevents progress.
fn is_whole(world: &World) -> bool {
    let up: Vec<&Node> = world.nodes().iter().filter(|node| is_good(node)).collect();
    let ids: Vec<NodeId> = up.iter().map(|node| node.id()).collect();
    let rest_is_down = world
        .nodes()
        .iter()
        .all(|node| ids.contains(&node.id()) || node.status() == Status::Crashed);
    let clients = world.clients().iter().map(|client| Address::Client(client.clerk().id()));
    let ends: Vec<Address> = ids.iter().map(|&id| Address::Server(id)).chain(clients).collect();
    rest_is_down
        && has_majority(world)
        && world.messages().all(|message| message.held.is_none())
        && up.iter().all(|node| has_time(world, node, &ends))
}

/// The running server with the most complete log can win an election if a majority of its members
/// are up, because all of them would vote for it.
fn has_majority(world: &World) -> bool {
    let up = world.nodes().iter().filter(|node| is_good(node)).map(Node::raft);
    let ids: Vec<NodeId> = up.clone().map(Server::id).collect();
    let best = up.filter(|raft| raft.may_lead()).max_by_key(|raft| raft.log().last());
    best.is_some_and(|raft| raft.membership().is_majority(&ids))
}

fn is_good(node: &Node) -> bool {
    let mode = node.disk().mode();
    node.status() == Status::Up
        && node.clock_percent() == 100
        && !node.is_doomed()
        && !mode.full
        && !mode.lies
}

/// Whether messages between `node` and the others are fast enough for its timeouts, in both
/// directions.
fn has_time(world: &World, node: &Node, ends: &[Address]) -> bool {
    let own = Address::Server(node.id());
    let Config {
        election_timeout_min: least, election_timeout_max: most, heartbeat_interval, ..
    } = *node.raft().config();
    let (_, sync) = node.disk().mode().latency;
    // A server without any link still waits for its disk.
    4 * sync <= least
        && ends.iter().filter(|&&other| other != own).all(|&other| {
            [(own, other), (other, own)].into_iter().all(|(from, to)| {
                let Some(link) = world.network().link(from, to) else { return false };
                let hop = link.delay_max + sync;
                let has_time = 4 * hop <= least && 2 * hop <= most - least;
                is_good_link(link)
                    && !world.network().is_cut(from, to)
                    && has_time
                    && heartbeat_interval + 2 * hop <= least
            })
        })
}

fn is_good_link(link: Link) -> bool {
    link.loss == 0
        && link.late == 0
        && link.reorder == 0
        && link.duplicate == 0
        && link.order == Order::Any
        && link.bandwidth.is_none()
}
