//! Changes of `sessions_max` and of the session rule, and clients with arbitrary request numbers.

use crate::nemesis::Nemesis;
use crate::nemesis::swarm::Task;
use crate::nemesis::swarm::cluster::changes;
use crate::nemesis::swarm::scale::Scale;
use crate::nemesis::swarm::sessions::{SessionChange, draw_rule};
use crate::sim::{Action, FIRST_RAW_CLIENT, Node, Packet, RawRequest, Status, World};
use kvraft_engine::raft::Message;
use kvraft_engine::types::{ClientId, NodeId, RequestNumber};

/// The lowest number that names a session, and the step from one session to the next.
const NAMES_SESSION: u64 = 1 << 52;
const SESSION_STEP: u64 = 1 << 26;

impl Nemesis {
    pub(super) fn begin_sessions(&mut self) {
        self.send_raw_requests_later();
        match self.state().sessions.change {
            SessionChange::None => {}
            SessionChange::Option => self.schedule_in_run(Task::StopClients),
            SessionChange::FirstRule(_) | SessionChange::LaterRule => {
                self.schedule_in_run(Task::ProposeRule);
            }
        }
    }

    fn schedule_in_run(&mut self, task: Task) {
        let ticks = self.rng.scale(self.state().cluster.timeout, self.state().plan.length / 2);
        self.schedule(ticks, task);
    }

    /// The clients go on calling meanwhile.
    pub(super) fn propose_rule(&mut self) {
        let Some(swarm) = &self.swarm else { return };
        let limit = draw_rule(&swarm.cluster, &mut self.rng).number().into();
        if let Some(leader) = self.session.world().leader() {
            self.attempt(Action::ProposeRule { server: leader, limit });
        }
        self.schedule_in_run(Task::ProposeRule);
    }

    /// Whether a client may have to open a session at some time of this run.
    pub(super) fn has_openings(&self) -> bool {
        self.session.world().setup().kv.sessions_max.is_some()
            || self.state().sessions.change != SessionChange::None
    }

    pub(super) fn send_raw_requests_later(&mut self) {
        if let Some(interval) = self.state().sessions.raw_interval {
            let ticks = self.rng.between(1, 2 * interval);
            self.schedule(ticks, Task::RawRequests);
        }
    }

    /// A few requests in one tick, so that the leader has applied none when the next one comes.
    pub(super) fn send_raw_requests(&mut self, server: NodeId) {
        let client = ClientId(FIRST_RAW_CLIENT + self.rng.scale32(0, 7));
        for _ in 0..self.rng.scale(1, 4) {
            let (number, is_opening) = (self.raw_number(server, client), self.rng.chance(150));
            let request = RawRequest { server, client, number, is_opening };
            self.attempt(Action::RawRequest(request));
        }
    }

    fn raw_number(&mut self, server: NodeId, client: ClientId) -> RequestNumber {
        let node = self.session.world().node(server).expect("the servers are the world's");
        let mut sessions = node.server().sessions().iter();
        let last = sessions.find(|(known, ..)| *known == client).map_or(0, |(_, last, _)| last.0);
        let (index, small) = (node.raft().log().last_index().0, self.rng.below(4));
        RequestNumber(match self.rng.below(12) {
            0..3 => small,
            3..6 => last + small,
            // The id of a session that the log has given, or is about to give.
            6..9 => NAMES_SESSION + self.rng.scale(0, 2 * index + 2) * SESSION_STEP + small,
            // A time, such as `Date.now() * 4096`.
            9..11 => NAMES_SESSION + self.rng.below(NAMES_SESSION),
            _ => 2 * NAMES_SESSION + small,
        })
    }

    /// Waits until no call is under way, and then switches `sessions_max` on or off.
    pub(super) fn stop_clients(&mut self) {
        self.attempt(Action::Rest(None));
        if !has_no_call(self.session.world()) {
            return self.schedule(self.state().cluster.timeout / 4, Task::StopClients);
        }
        let nodes = self.session.world().nodes().iter();
        let running: Vec<NodeId> =
            nodes.filter(|node| node.status() != Status::Crashed).map(Node::id).collect();
        let takes_snapshots = self.rng.chance(300);
        for &server in &running {
            if takes_snapshots {
                self.attempt(Action::Compact(server));
            }
            self.attempt(Action::Crash(server));
        }
        let before = self.state().cluster.usual.kv.sessions_max;
        // A server that gets an entry from before the change afterwards may stop, or refuse a later
        // start. The engine's tests have those cases.
        if has_equal_logs(self.session.world()) && !has_entries_under_way(self.session.world()) {
            self.set_sessions_max(if before.is_some() { None } else { Some(1) });
        }
        // A server that refuses to start says to go back to the earlier option.
        if self.session.world().nodes().iter().any(|node| node.server().error().is_some()) {
            self.set_sessions_max(before);
        }
        for server in running {
            self.restart(server);
        }
        self.give_workers_work();
    }

    fn set_sessions_max(&mut self, sessions_max: Option<usize>) {
        self.state_mut().cluster.usual.kv.sessions_max = sessions_max;
        let change = |node: &Node| {
            let mut options = node.options().clone();
            options.kv.sessions_max = sessions_max;
            changes(node.id(), node.options(), &options)
        };
        let actions: Vec<Action> = self.session.world().nodes().iter().flat_map(change).collect();
        for action in actions {
            self.attempt(action);
        }
    }
}

fn has_equal_logs(world: &World) -> bool {
    let last = |node: &Node| node.raft().log().last();
    world.nodes().windows(2).all(|pair| last(&pair[0]) == last(&pair[1]))
}

fn has_entries_under_way(world: &World) -> bool {
    world.messages().any(|message| {
        let Packet::Raft(envelope) = &message.parcel else { return false };
        matches!(&envelope.message, Message::AppendEntries { entries, .. } if !entries.is_empty())
    })
}

fn has_no_call(world: &World) -> bool {
    world.clients().iter().all(|client| client.is_done(world.now()))
        && !world.messages().any(|message| matches!(message.parcel, Packet::Request(_)))
}
