//! How actions change the members, and how a new server starts during a run.

use super::action::Action;
use super::action_error::ActionError;
use super::event::Event;
use super::network::position;
use super::setup::SERVERS_MAX;
use super::world::World;
use kvraft_engine::kv::KvInput;
use kvraft_engine::raft::{Change, Input, Membership};
use kvraft_engine::types::NodeId;

impl World {
    /// Whether there is a leader that would accept a change of one member now.
    pub fn may_change_members(&self) -> bool {
        self.leader_for_change().is_ok()
    }

    pub(super) fn add_member(&mut self, server: NodeId) -> Result<(), ActionError> {
        let is_new = self.is_next(server);
        if !is_new {
            self.check_started(server)?;
        }
        let (leader, now) = self.leader_for_change()?;
        if now.is_voter(server) {
            return Err(ActionError::AlreadyVoter(server));
        }
        let (mut voters, learners) = (now.voters().to_vec(), without(now.learners(), server));
        voters.push(server);
        // A refused change must not leave a new server behind.
        let before = self.clone();
        if is_new {
            self.start_server(leader);
        }
        self.change_members(&voters, &learners).inspect_err(|_| *self = before)
    }

    pub(super) fn remove_member(&mut self, server: NodeId) -> Result<(), ActionError> {
        self.server_at(server)?;
        let (_, now) = self.leader_for_change()?;
        if !now.contains(server) {
            return Err(ActionError::NotMember(server));
        }
        self.change_members(&without(now.voters(), server), &without(now.learners(), server))
    }

    pub(super) fn change_members(
        &mut self,
        voters: &[NodeId],
        learners: &[NodeId],
    ) -> Result<(), ActionError> {
        for &server in voters.iter().chain(learners) {
            self.check_started(server)?;
        }
        let leader = self.leader().ok_or(ActionError::NoLeader)?;
        let change = Change { voters: voters.to_vec(), learners: learners.to_vec() };
        let input = KvInput::Raft(Input::ChangeMembership(change));
        let node = &self.nodes[position(leader)];
        if node.is_quiet_until(self.now) {
            let target = Membership::new(voters.to_vec()).with_learners(learners.to_vec());
            node.raft().check_change(&target).map_err(ActionError::ChangeRefused)?;
            self.step_server(position(leader), input);
            return Ok(());
        }
        self.change_outcome = None;
        // The leader is told the time before it is asked, which may make it send heartbeats or step
        // down. If it refuses the change, nothing of this may remain, because a refused action is
        // not recorded.
        let before = self.clone();
        self.step_server(position(leader), input);
        match self.change_outcome.take() {
            Some(Err(refused)) => {
                *self = before;
                Err(ActionError::ChangeRefused(refused))
            }
            Some(Ok(())) | None => Ok(()),
        }
    }

    /// The leader and its members, if it would accept a change of them.
    fn leader_for_change(&self) -> Result<(NodeId, &Membership), ActionError> {
        let leader = self.leader().ok_or(ActionError::NoLeader)?;
        let raft = self.nodes[position(leader)].raft();
        raft.check_change(raft.membership()).map_err(ActionError::ChangeRefused)?;
        Ok((leader, raft.membership()))
    }

    /// Like `server_at`, but the error says how to get another server.
    fn check_started(&self, server: NodeId) -> Result<usize, ActionError> {
        let servers = self.server_count();
        if servers < server.0 && servers < SERVERS_MAX {
            return Err(ActionError::NotStarted { server: server.0.into(), servers });
        }
        self.server_at(server)
    }

    /// Whether `server` is the one that [`World::start_server`] would start.
    pub(super) fn is_next(&self, server: NodeId) -> bool {
        server.0 == self.server_count() + 1 && server.0 <= SERVERS_MAX
    }

    /// Starts one more server, with the options of `beside` and on its side of each cut. All Clerks
    /// know it from now on.
    pub(super) fn start_server(&mut self, beside: NodeId) {
        let server = NodeId(self.server_count() + 1);
        self.servers.push(server);
        self.network.add_server(beside);
        for client in &mut self.clients {
            client.clerk.add_server(server);
        }
        self.add_node(server, self.nodes[position(beside)].options.clone());
        self.emit(Event::Tuned { by: Box::new(Action::Add(server)) });
    }
}

fn without(servers: &[NodeId], server: NodeId) -> Vec<NodeId> {
    servers.iter().copied().filter(|&other| other != server).collect()
}
