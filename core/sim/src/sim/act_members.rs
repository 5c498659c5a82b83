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
        self.members_to_change().is_ok()
    }

    /// Makes one server a voter, or removes it from the members.
    #[inline(never)]
    pub(super) fn change_member(&mut self, server: NodeId, joins: bool) -> Result<(), ActionError> {
        let is_new = joins && self.is_next(server);
        if !is_new {
            self.check_started(server)?;
        }
        let now = self.members_to_change()?;
        if joins && now.is_voter(server) {
            return Err(ActionError::AlreadyVoter(server));
        }
        if !joins && !now.contains(server) {
            return Err(ActionError::NotMember(server));
        }
        let mut change = Change {
            voters: without(now.voters(), server),
            learners: without(now.learners(), server),
        };
        if joins {
            change.voters.push(server);
        }
        self.ask_leader(change, is_new)
    }

    pub(super) fn change_members(
        &mut self,
        voters: &[NodeId],
        learners: &[NodeId],
    ) -> Result<(), ActionError> {
        for &server in voters.iter().chain(learners) {
            self.check_started(server)?;
        }
        self.ask_leader(Change { voters: voters.to_vec(), learners: learners.to_vec() }, false)
    }

    /// Gives a change to the leader, after starting one more server if the change `needs_server`.
    #[inline(never)]
    fn ask_leader(&mut self, change: Change, needs_server: bool) -> Result<(), ActionError> {
        let leader = self.leader().ok_or(ActionError::NoLeader)?;
        let node = &self.nodes[position(leader)];
        // The leader is told the time before it is asked, which may make it send heartbeats or step
        // down. If it refuses the change, nothing of this may remain, because a refused action is
        // not recorded.
        let before = if node.is_quiet_until(self.now) {
            let target = Membership::new(change.voters.clone());
            let target = target.with_learners(change.learners.clone());
            node.raft().check_change(&target).map_err(ActionError::ChangeRefused)?;
            None
        } else {
            Some(self.clone())
        };
        if needs_server {
            self.start_server(leader);
        }
        self.change_outcome = None;
        self.step_server(position(leader), KvInput::Raft(Input::ChangeMembership(change)));
        if let (Some(Err(refused)), Some(before)) = (self.change_outcome.take(), before) {
            *self = before;
            return Err(ActionError::ChangeRefused(refused));
        }
        Ok(())
    }

    /// The leader's members, if it would accept a change of them.
    #[inline(never)]
    fn members_to_change(&self) -> Result<&Membership, ActionError> {
        let leader = self.leader().ok_or(ActionError::NoLeader)?;
        let raft = self.nodes[position(leader)].raft();
        raft.check_change(raft.membership()).map_err(ActionError::ChangeRefused)?;
        Ok(raft.membership())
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

#[inline(never)]
fn without(servers: &[NodeId], server: NodeId) -> Vec<NodeId> {
    let mut others = servers.to_vec();
    others.retain(|&other| other != server);
    others
}
