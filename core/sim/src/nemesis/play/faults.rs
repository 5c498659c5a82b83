//! The faults of a plan. Each begins with one action, and most end with another.

use crate::nemesis::swarm::Task;
use crate::nemesis::swarm::cluster::changes;
use crate::nemesis::swarm::plan::{READ_MODES, Source};
use crate::nemesis::swarm::scale::Scale;
use crate::nemesis::swarm::watch::has_run_away;
use crate::nemesis::{Fault, LinkFault, Nemesis, Version};
use crate::sim::{
    Action, Address, Client, Direction, DiskFault, KeyChoice, Order, Shape, Shares, Status, Work,
};
use kvraft_engine::kv::{Clerk, Command, ReadMode, Text};
use kvraft_engine::raft::Membership;
use kvraft_engine::types::{ClientId, NodeId};

impl Nemesis {
    /// Gives the servers their options and the clients their work, and starts the sources of faults.
    pub(super) fn begin(&mut self) {
        for server in self.servers() {
            if self.reconfigure(server) {
                self.attempt(Action::Crash(server));
                self.attempt(Action::Restart(server));
            }
        }
        self.give_workers_work();
        for at in 0..self.state().plan.sources.len() {
            self.recur_later(at);
        }
        self.begin_sessions();
    }

    pub(super) fn give_workers_work(&mut self) {
        for client in (1..=self.state().plan.workers).map(ClientId) {
            self.give_work(client);
        }
    }

    /// Lets time pass up to the next task or cue, and does what is to be done then.
    pub(in crate::nemesis) fn follow_plan(&mut self) {
        let Some(swarm) = &mut self.swarm else { return };
        let latest = self.session.world().now().plus(swarm.cluster.timeout);
        let end = swarm.agenda.last().map_or(latest, |(due, _)| latest.min(*due));
        let watch = &mut swarm.watch;
        if watch.cued.is_empty() {
            self.session.advance_observed(end, |world| {
                watch.observe(world, world.events());
                watch.cued.is_empty() && !has_run_away(world)
            });
        }
        watch.look(self.session.world());
        for cued in std::mem::take(&mut watch.cued) {
            self.follow(cued);
        }
        let now = self.session.world().now();
        while let Some((_, task)) = self.state_mut().agenda.pop_if(|(due, _)| *due <= now) {
            match task {
                Task::Recur(at) => {
                    let server = self.victim();
                    self.strike(self.state().plan.sources[at], server);
                    self.recur_later(at);
                }
                Task::Strike(source, server) => self.strike(source, server),
                Task::Act(action) => self.attempt(action),
                Task::Restart(server) => self.restart(server),
                Task::AwaitNext(held) => self.state_mut().watch.held.push(held),
                Task::RawRequests => {
                    let leader = self.session.world().leader();
                    let server = leader.unwrap_or_else(|| self.any_server());
                    self.send_raw_requests(server);
                    self.send_raw_requests_later();
                }
                Task::StopClients => self.stop_clients(),
                Task::ProposeRule => self.propose_rule(),
            }
        }
    }

    pub(super) fn schedule(&mut self, ticks: u64, task: Task) {
        let due = self.session.world().now().plus(ticks);
        let agenda = &mut self.state_mut().agenda;
        agenda.insert(agenda.partition_point(|(other, _)| due < *other), (due, task));
    }

    fn recur_later(&mut self, at: usize) {
        let interval = self.state().plan.sources[at].interval;
        let ticks = self.rng.between(1, 2 * interval);
        self.schedule(ticks, Task::Recur(at));
    }

    pub(super) fn any_server(&mut self) -> NodeId {
        let servers = self.servers();
        self.rng.one_of(&servers)
    }

    fn victim(&mut self) -> NodeId {
        let hits_leader = self.rng.chance(self.state().plan.at_leader);
        let leader = self.session.world().leader().filter(|_| hits_leader);
        leader.unwrap_or_else(|| self.any_server())
    }

    /// Begins a fault that concerns `server`, and schedules its end.
    pub(super) fn strike(&mut self, source: Source, server: NodeId) {
        let ticks = self.rng.between(0, source.duration);
        let (begin, end) = match source.fault {
            Fault::Crash | Fault::CrashAmidStep => return self.crash(source.fault, server, ticks),
            Fault::Pause => (Some(Action::Pause(server)), Some(Action::Resume(server))),
            Fault::Timeout => (self.may_time_out(server).then_some(Action::Timeout(server)), None),
            Fault::Cut => {
                let (from, to) = self.link_of(server);
                (Some(Action::Cut(from, to)), Some(Action::Mend(from, to)))
            }
            Fault::Isolate => (Some(Action::Isolate(server)), Some(Action::Heal)),
            Fault::Partition => (self.random_partition(), Some(Action::Heal)),
            Fault::OneWay => (self.random_one_way(), Some(Action::Heal)),
            Fault::Bridge => (Some(self.random_bridge()), Some(Action::Heal)),
            Fault::Link(fault) => {
                let link = self.rng.chance(700).then(|| self.link_of(server));
                let (begin, end) = self.link_fault(fault, link);
                (Some(begin), Some(end))
            }
            Fault::SlowDisk => {
                let slow = self.rng.scale(1, 2 * self.state().cluster.timeout);
                let latency = |(min, max)| Action::DiskLatency { server: Some(server), min, max };
                (Some(latency((0, slow))), Some(latency(self.session.world().setup().disk)))
            }
            Fault::Disk(fault) => {
                if fault == DiskFault::Full {
                    self.schedule(ticks + 1, Task::Restart(server));
                }
                let switch = |on| Some(Action::Disk { server, fault, on });
                (switch(true), switch(false))
            }
            Fault::Clock => {
                let error = self.state().cluster.clock_error();
                let (min, max) = error.map_or((40, 250), |error| (100 - error, 100 + error));
                let clock = |percent| Some(Action::Clock { server, percent });
                (clock(self.rng.scale32(min, max)), clock(100))
            }
            Fault::Reach => {
                let client = Some(self.random_client());
                let reach = |reachable| Some(Action::Reach { client, server, reachable });
                (reach(false), reach(true))
            }
            Fault::Members => return self.change_members(server),
            Fault::Transfer if self.leads(server) => {
                (Some(Action::Transfer(self.any_server())), None)
            }
            Fault::Transfer => (Some(Action::Transfer(server)), None),
            Fault::Compact => (Some(Action::Compact(server)), None),
            Fault::Work => {
                let client = self.random_client();
                return self.give_work(client);
            }
            Fault::Call => (Some(self.call_at(server, self.state().plan.gets)), None),
            // A trigger with these has no fault but what it does to its message.
            Fault::Message | Fault::Patience | Fault::Straggler => (None, None),
        };
        if begin.is_some_and(|action| self.act(action).is_ok())
            && let Some(end) = end
        {
            self.schedule(ticks, Task::Act(end));
        }
    }

    fn crash(&mut self, fault: Fault, server: NodeId, ticks: u64) {
        let crash = if fault == Fault::CrashAmidStep {
            Action::CrashAfter { server, effects: self.rng.scale(0, 16) }
        } else {
            Action::Crash(server)
        };
        if self.act(crash).is_ok() {
            self.schedule(ticks, Task::Restart(server));
        }
    }

    pub(super) fn restart(&mut self, server: NodeId) {
        if self.session.world().node(server).is_some_and(crate::sim::Node::is_doomed) {
            self.schedule(self.state().cluster.hop, Task::Restart(server));
        } else if self.status(server) == Status::Crashed {
            if self.rng.chance(200) {
                self.reconfigure(server);
            }
            self.attempt(Action::Restart(server));
        }
    }

    /// Draws the options of a server's next start. Returns whether they have changed.
    fn reconfigure(&mut self, server: NodeId) -> bool {
        let (Some(swarm), Some(node)) = (&self.swarm, self.session.world().node(server)) else {
            return false;
        };
        let cluster = &swarm.cluster;
        let own = self.rng.chance(cluster.variety).then(|| cluster.draw_options(&mut self.rng));
        let mut options = own.unwrap_or_else(|| cluster.usual.clone());
        let has_rule = options.first_rule.is_some() || node.server().session_rule().is_some();
        if has_rule && self.version <= Version::V4 {
            let most = self.rng.scale_size(1, cluster.clients.into());
            options.kv.sessions_max = self.rng.chance(500).then_some(most);
        }
        let actions = changes(server, node.options(), &options);
        let has_changed = !actions.is_empty();
        for action in actions {
            self.attempt(action);
        }
        has_changed
    }

    /// While others have leases, only a server with `lease_drift` may have its timer fired by hand.
    fn may_time_out(&self, server: NodeId) -> bool {
        let drift = self.session.world().node(server).and_then(|it| it.raft().config().lease_drift);
        self.state().cluster.lease_drift.is_none() || drift.is_some()
    }

    /// One direction between `server` and another server or a client.
    fn link_of(&mut self, server: NodeId) -> (Address, Address) {
        let other: Address = match self.any_server() {
            other if other != server && self.rng.chance(800) => other.into(),
            _ => self.random_client().into(),
        };
        if self.rng.chance(500) { (server.into(), other) } else { (other, server.into()) }
    }

    /// The actions that begin and end a fault of a link.
    fn link_fault(&mut self, fault: LinkFault, link: Direction) -> (Action, Action) {
        let usual = self.session.world().setup().link;
        let slow = self.rng.scale(1, 8 * self.state().cluster.timeout);
        let share = self.rng.scale32(10, 700);
        let delay = |min, max, shape| Action::Delay { link, min, max, shape };
        let fast = delay(usual.delay_min, usual.delay_max, Shape::Even);
        let with = |action: &dyn Fn(u32) -> Action| (action(share), action(0));
        match fault {
            LinkFault::Delay => (delay(self.rng.between(0, slow), slow, Shape::Even), fast),
            LinkFault::LongTail => (delay(0, 4 * slow, Shape::Tail), fast),
            LinkFault::Loss => with(&|permille| Action::Loss { link, permille }),
            LinkFault::Duplicate => with(&|permille| Action::Duplicate { link, permille }),
            LinkFault::Late => with(&|permille| Action::Late { link, permille }),
            LinkFault::Reorder => with(&|permille| Action::Reorder { link, permille }),
            LinkFault::Fifo => (
                Action::Order { link, order: Order::Fifo },
                Action::Order { link, order: Order::Any },
            ),
            LinkFault::Bandwidth => {
                let bytes = Some(self.rng.scale32(1, 200));
                (Action::Bandwidth { link, bytes }, Action::Bandwidth { link, bytes: None })
            }
        }
    }

    /// Asks for random members, or gives `server` another part: voter, learner or none.
    fn change_members(&mut self, server: NodeId) {
        let world = self.session.world();
        let Some(leader) = world.leader().and_then(|leader| world.node(leader)) else { return };
        let members = leader.raft().membership();
        let (mut voters, mut learners) = (members.voters().to_vec(), members.learners().to_vec());
        let was_voter = voters.contains(&server);
        voters.retain(|&other| other != server);
        learners.retain(|&other| other != server);
        if self.rng.chance(250) {
            learners.push(server);
        } else if !was_voter {
            voters.push(server);
        }
        let change = if leader.raft().config().joint_consensus && self.rng.chance(400) {
            self.random_members()
        } else {
            Action::Members { voters, learners }
        };
        if self.act(change.clone()).is_ok()
            && let Action::Members { voters, .. } = change
        {
            self.state_mut().target = Some(Membership::new(voters));
        }
    }

    fn read_mode(&mut self) -> ReadMode {
        self.state().plan.read_mode.unwrap_or_else(|| self.rng.one_of(&READ_MODES))
    }

    fn give_work(&mut self, client: ClientId) {
        let via = Some(self.read_mode());
        let Some(swarm) = &self.swarm else { return };
        let (plan, rng) = (&swarm.plan, &mut self.rng);
        let puts = (1000 - plan.gets) / rng.scale32(1, 4);
        let shares = Some(Shares { gets: plan.gets, puts, appends: 1000 - plan.gets - puts });
        let think = (0, rng.between(plan.think / 2, 2 * plan.think));
        let work = Work { think, keys: Some(KeyChoice::Count(plan.keys)), shares, via };
        self.attempt(Action::Work { client: Some(client), work });
    }

    /// Makes a free client call `server`, or one that waits for a reply retry there. `gets` is
    /// the permille of calls that are Gets.
    pub(super) fn call_at(&mut self, server: NodeId, gets: u32) -> Action {
        let clerks = self.session.world().clients().iter().map(Client::clerk);
        let idle: Vec<ClientId> =
            clerks.filter(|it| it.request().is_none()).map(Clerk::id).collect();
        let Some(&client) = self.rng.pick(&idle).filter(|_| self.rng.chance(900)) else {
            return Action::AskAgain { client: self.random_client(), server: Some(server) };
        };
        let command = if self.rng.chance(gets) {
            let key: Text =
                format!("k{}", self.rng.between(1, self.state().plan.keys.into())).into();
            let via = if self.rng.chance(100) { ReadMode::Version } else { self.read_mode() };
            Command::Get { key, via }
        } else {
            self.random_command()
        };
        Action::Submit { client, command, first: Some(server) }
    }
}
