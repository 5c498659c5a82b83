//! How actions on servers and calls change the world, and when they are impossible. `act_faults`
//! has those that concern links, disks, clocks and workloads, and `act_members` the members.

use super::action::{Action, Outcome};
use super::action_error::{ActionError, quantity};
use super::event::Event;
use super::network::{client_position, position};
use super::node::Status;
use super::world::{QUEUE_MAX, World};
use kvraft_engine::kv::{ClerkInput, Command, CommandError, KvInput};
use kvraft_engine::raft::Input;
use kvraft_engine::types::{ClientId, NodeId, RequestNumber};

impl World {
    /// Does something to the world at the current tick. After an error the world is as it was
    /// before.
    pub fn act(&mut self, action: &Action) -> Result<Outcome, ActionError> {
        let outcome = self.take_effect(action)?;
        // A refused action is not recorded. If it counted, the judges would see a different run
        // than when it is replayed.
        if action.disturbs() {
            self.disturbances.0 += 1;
            self.disturbances.1 = self.now;
        }
        Ok(outcome)
    }

    /// Tries an action of a script ahead of its moment. Fails only if the action can never be possible.
    pub(crate) fn rehearse(&mut self, action: &Action) -> Result<(), ActionError> {
        // Later actions may name the new server, although no leader can add it yet.
        if matches!(action, Action::Add(server) if self.is_next(*server)) {
            self.start_server(NodeId(1));
        }
        self.act(action).err().filter(ActionError::is_lasting).map_or(Ok(()), Err)
    }

    #[expect(clippy::too_many_lines, reason = "a line or two for each action")]
    fn take_effect(&mut self, action: &Action) -> Result<Outcome, ActionError> {
        match action {
            Action::Submit { client, command, first } => {
                return self.submit(*client, command, *first);
            }
            Action::Crash(server) => self.act_crash(*server)?,
            Action::CrashAfter { server, effects } => self.crash_after(*server, *effects)?,
            Action::Wipe(server) => self.wipe(*server)?,
            Action::Restart(server) => self.act_restart(*server)?,
            Action::Pause(server) => self.act_pause(*server)?,
            Action::Resume(server) => self.act_resume(*server)?,
            Action::Timeout(server) => self.fire_timer(*server)?,
            Action::Heartbeat(server) => self.fire_heartbeat(*server)?,
            Action::AskAgain { client, server } => self.ask_again(*client, *server)?,
            Action::Members { voters, learners } => self.change_members(voters, learners)?,
            Action::Add(server) => self.change_member(*server, true)?,
            Action::Remove(server) => self.change_member(*server, false)?,
            Action::Compact(server) => self.compact(*server)?,
            Action::Transfer(server) => self.transfer(*server)?,
            Action::Isolate(server) => self.isolate(*server)?,
            Action::Cut(from, to) => self.cut(*from, *to)?,
            Action::Mend(from, to) => self.mend(*from, *to)?,
            Action::Partition(sides) => self.split(sides)?,
            Action::Bridge(sides) => self.bridge(sides)?,
            Action::OneWay { from, to } => self.cut_one_way(from, to)?,
            Action::Heal => {
                self.network.heal();
                self.emit(Event::Healed);
            }
            Action::Calm => self.calm(),
            Action::Message { message, deed } => self.handle_message(*message, *deed)?,
            Action::Reach { client, server, reachable } => {
                self.set_reach(*client, *server, *reachable)?;
            }
            Action::Work { client, work } => self.work(*client, work)?,
            Action::Rest(client) => self.rest(*client)?,
            Action::Patience { client, ticks } => self.set_patience(*client, *ticks)?,
            Action::Retry { client, ticks } => self.set_retry(*client, *ticks)?,
            Action::Delay { link, min, max, shape } => {
                self.set_delay(*link, (*min, *max), *shape)?;
            }
            Action::Loss { link, permille } => {
                self.set_share(quantity::LOSS, *permille, *link, |link| &mut link.loss)?;
            }
            Action::Duplicate { link, permille } => {
                self.set_share(quantity::DUPLICATION, *permille, *link, |link| {
                    &mut link.duplicate
                })?;
            }
            Action::Late { link, permille } => {
                self.set_share(quantity::HELD_UP, *permille, *link, |link| &mut link.late)?;
            }
            Action::Reorder { link, permille } => {
                self.set_share(quantity::HELD_BACK, *permille, *link, |link| &mut link.reorder)?;
            }
            Action::Order { link, order } => self.tune(*link, &|link| link.order = *order)?,
            Action::Bandwidth { link, bytes } => self.set_bandwidth(*link, *bytes)?,
            Action::DiskLatency { server, min, max } => {
                self.set_disk_latency(*server, (*min, *max))?;
            }
            Action::Disk { server, fault, on } => self.set_disk_fault(*server, *fault, *on)?,
            Action::Clock { server, percent } => self.set_clock(*server, *percent)?,
            Action::CompactAuto => self.start_compacting(),
            Action::SetOption(change) => self.set_option(*change)?,
            Action::RawRequest(request) => self.deliver_raw_request(*request)?,
            Action::ProposeRule { server, limit } => self.propose_rule(*server, *limit)?,
            Action::Timers(least) => self.set_timers(*least)?,
            Action::Propose { server, command } => self.propose(*server, command)?,
        }
        if action.is_setting() {
            self.emit(Event::Tuned { by: Box::new(action.clone()) });
        }
        Ok(Outcome::Done)
    }

    fn submit(
        &mut self,
        client: ClientId,
        command: &Command,
        first: Option<NodeId>,
    ) -> Result<Outcome, ActionError> {
        check_command(command)?;
        let at = self.client_at(client)?;
        first.map_or(Ok(0), |server| self.server_at(server))?;
        let caller = &mut self.clients[at];
        if caller.queue.len() >= QUEUE_MAX {
            return Err(ActionError::QueueFull(client));
        }
        if let Some(server) = first {
            caller.clerk.prefer(server);
        }
        caller.queue.push_back(command.clone());
        let number = RequestNumber(caller.clerk.last_number().0 + caller.queue.len() as u64);
        self.call_next(at);
        self.set_client_alarm(at);
        Ok(Outcome::Submitted(client, number))
    }

    fn crash_after(&mut self, server: NodeId, effects: u64) -> Result<(), ActionError> {
        let at = self.server_at(server)?;
        if self.nodes[at].status == Status::Crashed {
            return Err(ActionError::AlreadyCrashed(server));
        }
        self.nodes[at].effects_until_crash = Some(effects);
        Ok(())
    }

    fn act_crash(&mut self, server: NodeId) -> Result<(), ActionError> {
        let at = self.server_at(server)?;
        match self.nodes[at].status {
            Status::Crashed => Err(ActionError::AlreadyCrashed(server)),
            Status::Up | Status::Paused => {
                self.crash(at);
                Ok(())
            }
        }
    }

    fn wipe(&mut self, server: NodeId) -> Result<(), ActionError> {
        let at = self.server_at(server)?;
        if self.nodes[at].status != Status::Crashed {
            self.crash(at);
        }
        self.replace_disk(at);
        Ok(())
    }

    fn act_restart(&mut self, server: NodeId) -> Result<(), ActionError> {
        let at = self.server_at(server)?;
        match self.nodes[at].status {
            Status::Up | Status::Paused => Err(ActionError::NotCrashed(server)),
            Status::Crashed if self.nodes[at].disk.mode().full => {
                Err(ActionError::DiskFull(server))
            }
            Status::Crashed => {
                self.restart(at);
                Ok(())
            }
        }
    }

    fn act_pause(&mut self, server: NodeId) -> Result<(), ActionError> {
        let at = self.server_at(server)?;
        match self.nodes[at].status {
            Status::Crashed => Err(ActionError::NotRunning(server)),
            Status::Paused => Err(ActionError::AlreadyPaused(server)),
            Status::Up => {
                self.nodes[at].status = Status::Paused;
                self.emit(Event::Paused { server });
                Ok(())
            }
        }
    }

    fn act_resume(&mut self, server: NodeId) -> Result<(), ActionError> {
        let at = self.server_at(server)?;
        match self.nodes[at].status {
            Status::Up | Status::Crashed => Err(ActionError::NotPaused(server)),
            Status::Paused => {
                self.resume(at);
                Ok(())
            }
        }
    }

    fn fire_timer(&mut self, server: NodeId) -> Result<(), ActionError> {
        let at = self.server_at(server)?;
        let node = &self.nodes[at];
        if node.status != Status::Up {
            return Err(ActionError::NotRunning(server));
        }
        if node.raft().is_leader() {
            return Err(ActionError::IsLeader(server));
        }
        self.step_server(at, KvInput::Raft(Input::ElectionTimeout));
        Ok(())
    }

    fn fire_heartbeat(&mut self, server: NodeId) -> Result<(), ActionError> {
        let at = self.server_at(server)?;
        let node = &self.nodes[at];
        if node.status != Status::Up {
            return Err(ActionError::NotRunning(server));
        }
        if !node.raft().is_leader() {
            return Err(ActionError::NotLeading(server));
        }
        self.step_server(at, KvInput::Raft(Input::Heartbeat));
        Ok(())
    }

    fn ask_again(&mut self, client: ClientId, server: Option<NodeId>) -> Result<(), ActionError> {
        let at = self.client_at(client)?;
        server.map_or(Ok(0), |server| self.server_at(server))?;
        if self.clients[at].clerk.request().is_none() {
            return Err(ActionError::NotCalling(client));
        }
        self.step_client(at, ClerkInput::AskAgain { server });
        Ok(())
    }

    fn compact(&mut self, server: NodeId) -> Result<(), ActionError> {
        let at = self.server_at(server)?;
        if self.nodes[at].status != Status::Up {
            return Err(ActionError::NotRunning(server));
        }
        self.step_server(at, KvInput::Compact);
        Ok(())
    }

    fn transfer(&mut self, to: NodeId) -> Result<(), ActionError> {
        self.server_at(to)?;
        match self.leader() {
            None => Err(ActionError::NoLeader),
            Some(leader) if leader == to => Err(ActionError::LeadsAlready(to)),
            Some(leader) => {
                let input = KvInput::Raft(Input::TransferLeadership { to });
                self.step_server(position(leader), input);
                Ok(())
            }
        }
    }

    pub(super) fn server_at(&self, server: NodeId) -> Result<usize, ActionError> {
        if self.servers.contains(&server) {
            Ok(position(server))
        } else {
            let servers = self.server_count();
            Err(ActionError::NoSuchServer { server: server.0.into(), servers })
        }
    }

    pub(super) fn client_at(&self, client: ClientId) -> Result<usize, ActionError> {
        let clients = self.setup.clients;
        if (1..=clients).contains(&client.0) {
            Ok(client_position(client))
        } else {
            Err(ActionError::NoSuchClient { client: client.0.into(), clients })
        }
    }
}

fn check_command(command: &Command) -> Result<(), ActionError> {
    if command.key().is_empty() {
        return Err(ActionError::KeyEmpty);
    }
    command.validate().map_err(|error| match error {
        CommandError::KeyTooLong { bytes } => ActionError::KeyTooLong { bytes },
        CommandError::ValueTooLong { bytes } => ActionError::ValueTooLong { bytes },
        // The version of the engine is exact, and clippy names a variant that this arm would take.
        _ => unreachable!("{error}"),
    })
}
