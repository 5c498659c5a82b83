//! Injects the faults of a seed in random order.

use super::Nemesis;
use super::fault::{Fault, LinkFault};
use super::setup::{number, random_work};
use crate::sim::{
    Action, Address, Direction, DiskFault, MessageAction, MessageId, Order, Packet, Shape, Status,
};
use kvraft_engine::kv::{Command, ReadMode, Text};
use kvraft_engine::raft::Message;
use kvraft_engine::types::{ClientId, NodeId, Term};

/// An AppendEntries or its response that is on its way.
#[derive(Clone, Copy, Debug)]
struct Straggler {
    message: MessageId,
    from: NodeId,
    to: NodeId,
    term: Term,
    is_request: bool,
}

/// The number of faults in a thousand that are stragglers, if the seed has them. The number is high
/// because a straggler takes several steps, each at the right time.
const STRAGGLERS_SHARE: u32 = 300;

impl Nemesis {
    /// Injects faults for about `ticks`.
    pub fn trouble(&mut self, ticks: u64) {
        let end = self.session.world().now().plus(ticks);
        while self.session.world().now() < end {
            self.inject_next();
        }
    }

    /// Does one action, a fault or a repair, and lets some time pass.
    pub(super) fn inject_next(&mut self) {
        if self.swarm.is_some() {
            return self.follow_plan();
        }
        let action = if self.rng.chance(350) { self.remedy() } else { self.any_fault() };
        if let Some(action) = action {
            self.attempt(action);
        }
        let pause = self.rng.between(1, self.pause);
        self.session.advance(pause, u64::MAX);
    }

    /// A random action that repairs something.
    fn remedy(&mut self) -> Option<Action> {
        let servers = self.servers();
        let server = *self.rng.pick(&servers)?;
        let action = match (self.rng.below(20), self.status(server)) {
            (0, _) => Action::Calm,
            (1..=6, _) => Action::Heal,
            // The server can only start once its disk has room.
            (_, Status::Crashed) if self.is_full(server) => {
                Action::Disk { server, fault: DiskFault::Full, on: false }
            }
            (_, Status::Crashed) => Action::Restart(server),
            (_, Status::Paused) => Action::Resume(server),
            (_, Status::Up) => return None,
        };
        Some(action)
    }

    fn is_full(&self, server: NodeId) -> bool {
        self.session.world().node(server).is_some_and(|node| node.disk().mode().full)
    }

    fn any_fault(&mut self) -> Option<Action> {
        if self.faults.contains(&Fault::Straggler) && self.rng.chance(STRAGGLERS_SHARE) {
            return self.straggler();
        }
        let fault = *self.rng.pick(&self.faults)?;
        let servers = self.servers();
        let server = *self.rng.pick(&servers)?;
        let action = match fault {
            Fault::Crash => Action::Crash(server),
            Fault::CrashAmidStep => Action::CrashAfter { server, effects: self.rng.between(0, 30) },
            Fault::Pause => Action::Pause(server),
            Fault::Timeout if self.leads(server) => return None,
            Fault::Timeout => Action::Timeout(server),
            Fault::Cut => return self.random_cut(),
            Fault::Isolate => Action::Isolate(server),
            Fault::Partition => return self.random_partition(),
            Fault::OneWay => return self.random_one_way(),
            Fault::Bridge => self.random_bridge(),
            Fault::Link(fault) => self.bad_link(fault),
            Fault::SlowDisk => {
                let max = self.rng.between(0, 60);
                let server = self.rng.chance(600).then_some(server);
                Action::DiskLatency { server, min: self.rng.between(0, max), max }
            }
            Fault::Disk(fault) => {
                let permille = if fault == DiskFault::Full { 300 } else { 600 };
                Action::Disk { server, fault, on: self.rng.chance(permille) }
            }
            Fault::Clock => Action::Clock { server, percent: self.random_speed() },
            Fault::Reach => {
                let (client, reachable) = (Some(self.random_client()), self.rng.chance(600));
                Action::Reach { client, server, reachable }
            }
            Fault::Members => self.random_members(),
            Fault::Transfer => Action::Transfer(server),
            Fault::Compact => Action::Compact(server),
            Fault::Message => return self.random_deed(),
            Fault::Patience => self.random_patience(),
            Fault::Work => self.other_work(),
            Fault::Call => {
                let first = self.rng.chance(500).then_some(server);
                let client = self.random_client();
                Action::Submit { client, command: self.random_command(), first }
            }
            Fault::Straggler => return self.straggler(),
        };
        Some(action)
    }

    /// Holds a message of a leader until that server is leader again, and perhaps also the
    /// response, until the leadership after that: numbers that start again with each leadership
    /// must not be confused. Links alone delay only responses, and hardly ever for as long as it
    /// takes one server to become leader twice.
    fn straggler(&mut self) -> Option<Action> {
        let world = self.session.world();
        let between_servers = world.messages().filter_map(|message| {
            let Packet::Raft(envelope) = &message.parcel else { return None };
            let is_request = matches!(envelope.message, Message::AppendEntries { .. });
            let is_answer = matches!(envelope.message, Message::AppendEntriesResponse { .. });
            let straggler = Straggler {
                message: message.id,
                from: envelope.from,
                to: envelope.to,
                term: envelope.term,
                is_request,
            };
            (is_request || is_answer).then_some((message.held.is_some(), straggler))
        });
        let (held, moving): (Vec<_>, Vec<_>) = between_servers.partition(|(is_held, _)| *is_held);
        let on = |straggler: Straggler, deed| Action::Message { message: straggler.message, deed };
        let Some(&(_, late)) = self.rng.pick(&held) else {
            let (_, next) = *self.rng.pick(&moving)?;
            return Some(on(next, MessageAction::Hold));
        };
        let has_returned = self.leads(late.from) && self.term(late.from) > late.term;
        if late.is_request && !has_returned && self.rng.chance(800) {
            return Some(Action::Transfer(late.from));
        }
        self.attempt(on(late, MessageAction::Deliver));
        let answers = self.session.world().messages().filter(|message| {
            (message.from, message.to) == (late.to.into(), late.from.into())
                && message.held.is_none()
        });
        let answer = answers.map(|message| message.id).max_by_key(|id| id.0)?;
        self.rng
            .chance(600)
            .then_some(Action::Message { message: answer, deed: MessageAction::Hold })
    }

    fn term(&self, server: NodeId) -> Term {
        let node = self.session.world().node(server).expect("the servers are the world's");
        node.raft().current_term()
    }

    /// Any clock speed; with leases, one within the range that they allow for.
    fn random_speed(&mut self) -> u32 {
        let has_leases = self.session.world().setup().raft.lease_drift.is_some();
        let (min, max) = if has_leases { (96, 104) } else { (40, 250) };
        if self.rng.chance(300) { 100 } else { number(&mut self.rng, min, max) }
    }

    /// Adds a fault to a link, or removes it.
    fn bad_link(&mut self, fault: LinkFault) -> Action {
        let link = self.random_link();
        let on = self.rng.chance(650);
        let mut some = |max| if on { number(&mut self.rng, 0, max) } else { 0 };
        match fault {
            LinkFault::Delay => {
                let (min, more) = (u64::from(some(50)), u64::from(some(200)));
                Action::Delay { link, min, max: min + more, shape: Shape::Even }
            }
            LinkFault::LongTail => {
                let max = 1 + u64::from(some(800));
                Action::Delay { link, min: 1, max, shape: Shape::Tail }
            }
            LinkFault::Loss => Action::Loss { link, permille: some(300) },
            LinkFault::Duplicate => Action::Duplicate { link, permille: some(300) },
            LinkFault::Late => Action::Late { link, permille: some(150) },
            LinkFault::Reorder => Action::Reorder { link, permille: some(300) },
            LinkFault::Fifo => {
                Action::Order { link, order: if on { Order::Fifo } else { Order::Any } }
            }
            LinkFault::Bandwidth => Action::Bandwidth { link, bytes: on.then(|| 20 + some(200)) },
        }
    }

    /// One direction between two servers or between a client and a server, or all links.
    fn random_link(&mut self) -> Direction {
        let servers = self.servers();
        let one: Address = (*self.rng.pick(&servers)?).into();
        let other: Address = if self.rng.chance(250) {
            self.random_client().into()
        } else {
            (*self.rng.pick(&servers)?).into()
        };
        (one != other).then(|| if self.rng.chance(500) { (one, other) } else { (other, one) })
    }

    pub(super) fn random_client(&mut self) -> ClientId {
        let clients: Vec<ClientId> = self.clients().collect();
        *self.rng.pick(&clients).expect("there is a client")
    }

    fn random_cut(&mut self) -> Option<Action> {
        let (from, to) = self.random_link()?;
        Some(if self.rng.chance(600) { Action::Cut(from, to) } else { Action::Mend(from, to) })
    }

    pub(super) fn random_partition(&mut self) -> Option<Action> {
        let sides = self.rng.between(2, 3);
        let mut split: Vec<Vec<NodeId>> = vec![Vec::new(), Vec::new(), Vec::new()];
        for server in self.servers() {
            let side = usize::try_from(self.rng.below(sides)).expect("few sides");
            split[side].push(server);
        }
        split.retain(|side| !side.is_empty());
        (split.len() > 1).then_some(Action::Partition(split))
    }

    pub(super) fn random_one_way(&mut self) -> Option<Action> {
        let servers = self.servers();
        let (from, to): (Vec<NodeId>, Vec<NodeId>) =
            servers.into_iter().partition(|_| self.rng.chance(400));
        (!from.is_empty() && !to.is_empty()).then_some(Action::OneWay { from, to })
    }

    pub(super) fn random_bridge(&mut self) -> Action {
        let mut servers = self.servers();
        let at = usize::try_from(self.rng.below(servers.len() as u64)).expect("few servers");
        let bridge = servers.remove(at);
        let right = servers.split_off(servers.len() / 2);
        let sides = [servers, right].map(|mut side| {
            side.push(bridge);
            side
        });
        Action::Bridge(sides.to_vec())
    }

    pub(super) fn random_members(&mut self) -> Action {
        let mut some = |permille| {
            let servers = self.servers();
            servers.into_iter().filter(|_| self.rng.chance(permille)).collect()
        };
        Action::Members { voters: some(600), learners: some(200) }
    }

    /// A random action on one message on its way.
    fn random_deed(&mut self) -> Option<Action> {
        let count = self.session.world().messages().count() as u64;
        let at = usize::try_from(self.rng.below(count.max(1))).expect("it was counted");
        let message = self.session.world().messages().nth(at)?.id;
        let deed = *self.rng.pick(&MessageAction::ALL)?;
        (deed != MessageAction::Copy || !self.versions).then_some(Action::Message { message, deed })
    }

    fn random_patience(&mut self) -> Action {
        let client = Some(self.random_client());
        if self.rng.chance(500) {
            return Action::Retry { client, ticks: self.rng.between(10, 600) };
        }
        let ticks = self.rng.chance(500).then(|| self.rng.between(100, 1500));
        Action::Patience { client, ticks }
    }

    fn other_work(&mut self) -> Action {
        let client = Some(self.random_client());
        if self.rng.chance(250) {
            return Action::Rest(client);
        }
        let keys = u64::from(self.session.world().setup().clients);
        Action::Work { client, work: random_work(keys, &mut self.rng) }
    }

    /// A random call of a kind that workloads do not generate.
    pub(super) fn random_command(&mut self) -> Command {
        let keys = u64::from(self.session.world().setup().clients);
        let key: Text = format!("k{}", self.rng.between(1, keys)).into();
        self.values += 1;
        let value: Text = format!("v{}", self.values).into();
        match self.rng.below(5) {
            0 => Command::Put { key, value },
            1 => {
                let guess = self.rng.between(1, self.values);
                Command::Cas { key, expected: format!("v{guess}").into(), new: value }
            }
            // The current version of the key, or an earlier one. A guess at a future version may be
            // refused at first, and then succeed with the second copy of the same request.
            _ if self.versions => {
                let leader = self.session.world().leader();
                let node = leader.and_then(|leader| self.session.world().node(leader));
                let versions = node.map(|node| node.server().store().versions());
                let found = versions.and_then(|mut all| all.find(|(name, ..)| **name == key));
                let version = found.map_or(0, |(_, _, version)| version);
                let version = version.saturating_sub(self.rng.below(2));
                Command::PutAt { key, value, version }
            }
            2 => Command::Get { key, via: ReadMode::Version },
            _ => Command::Delete { key },
        }
    }

    pub(super) fn leads(&self, server: NodeId) -> bool {
        let node = self.session.world().node(server).expect("the servers are the world's");
        node.raft().is_leader()
    }
}
