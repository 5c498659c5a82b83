//! Faults of a cluster that has grown from its founders to all servers. Raft assumes that disks keep their
//! data, so a founder may lose its state only while the cluster is healthy and nothing else fails.

use crate::nemesis::rest::has_uncommitted_membership;
use crate::nemesis::swarm::scale::Scale;
use crate::nemesis::{Finding, Nemesis};
use crate::sim::{Action, MessageAction, Node, Status, World};
use kvraft_engine::types::{NodeId, Term};

/// The number of longest election timeouts for which a fault waits for its moment.
const ELECTION_TIMEOUTS: u64 = 10;

impl Nemesis {
    /// Makes all servers voters, and demands progress after one more fault.
    pub(super) fn disturb_grown_cluster(&mut self) -> Result<(), Finding> {
        self.must(&Action::Patience { client: None, ticks: None })?;
        self.rest()?;
        // A fault whose moment does not come stops halfway. The cluster must survive that too.
        _ = if self.rng.chance(600) { self.wipe_founder() } else { self.delay_removed_leader() };
        self.mend()?;
        self.pace_clients(None)?;
        self.demand_progress(None)
    }

    /// A founder restarts without its state. In some seeds, it is cut off soon after the refill has begun.
    fn wipe_founder(&mut self) -> Option<()> {
        let founder = *self.rng.pick(self.session.world().setup().founders().voters())?;
        let leader = self.session.world().leader()?;
        let term = self.raft(leader).current_term();
        self.attempt(Action::Crash(founder));
        // Only a later leader counts on nothing that the founder has acknowledged.
        if leader != founder {
            let successor = self.server_besides(&[leader, founder])?;
            self.attempt(Action::Transfer(successor));
        }
        self.wait_for(|world| has_settled_after(world, term))?;
        self.attempt(Action::Wipe(founder));
        self.restart(founder);
        if self.rng.chance(500) {
            self.wait_for(|world| {
                world.node(founder).is_some_and(|it| it.raft().leader().is_some())
            })?;
            let (timeout, hop) = (self.state().cluster.timeout, self.state().cluster.hop);
            let ticks = [self.rng.scale(0, 8 * hop), self.rng.scale(timeout, 8 * timeout)];
            self.pass(ticks[0]);
            self.attempt(Action::Isolate(founder));
            self.pass(ticks[1]);
        }
        Some(())
    }

    /// A heartbeat arrives after its sender was removed, and after the receiver has compacted that change.
    /// Then the sender is added and leads again, while the receiver is cut off.
    fn delay_removed_leader(&mut self) -> Option<()> {
        let leader = self.session.world().leader()?;
        let (term, follower) = (self.raft(leader).current_term(), self.server_besides(&[leader])?);
        self.attempt(Action::Heartbeat(leader));
        let link = (leader.into(), follower.into());
        let message = self.session.world().messages().find(|it| (it.from, it.to) == link)?.id;
        self.attempt(Action::Message { message, deed: MessageAction::Hold });

        let mut voters = self.servers();
        voters.retain(|&server| server != leader);
        self.attempt(Action::Members { voters, learners: Vec::new() });
        self.wait_for(|world| is_committed_member(world, follower, leader) == Some(false))?;
        self.attempt(Action::Compact(follower));
        self.wait_for(|world| has_settled_after(world, term))?;
        self.attempt(Action::Message { message, deed: MessageAction::Deliver });

        let successor = self.session.world().leader()?;
        // Without the follower, the others of three servers are no majority.
        if successor != follower && self.servers().len() > 3 {
            self.attempt(Action::Isolate(follower));
        }
        self.attempt(Action::Members { voters: self.servers(), learners: Vec::new() });
        self.wait_for(|world| is_committed_member(world, successor, leader) == Some(true))?;
        self.attempt(Action::Transfer(leader));
        self.wait_for(|world| world.leader() == Some(leader))
    }

    fn server_besides(&mut self, others: &[NodeId]) -> Option<NodeId> {
        let mut servers = self.servers();
        servers.retain(|server| !others.contains(server));
        self.rng.pick(&servers).copied()
    }

    /// Lets single ticks pass until `holds` returns true. None if that takes too long.
    fn wait_for(&mut self, holds: impl Fn(&World) -> bool) -> Option<()> {
        for _ in 0..ELECTION_TIMEOUTS * self.greatest(|config| config.election_timeout_max) {
            if holds(self.session.world()) {
                return Some(());
            }
            self.pass(1);
        }
        None
    }
}

/// Whether a leader of a later term has committed an entry, which all its running members have applied.
fn has_settled_after(world: &World, term: Term) -> bool {
    let Some(leader) = world.leader().and_then(|id| world.node(id)).map(Node::raft) else {
        return false;
    };
    let last = leader.log().last();
    let counts =
        |node: &&Node| node.status() == Status::Up && leader.membership().contains(node.id());
    let is_current = |node: &Node| {
        node.raft().current_term() == last.term && node.raft().last_applied() == last.index
    };
    term < last.term && world.nodes().iter().filter(counts).all(is_current)
}

/// Whether `server` is a member, as `witness` knows it. None while a change is under way there.
fn is_committed_member(world: &World, witness: NodeId, server: NodeId) -> Option<bool> {
    let raft = world.node(witness)?.raft();
    let is_settled = !has_uncommitted_membership(raft) && !raft.membership().is_joint();
    is_settled.then(|| raft.membership().is_voter(server))
}
