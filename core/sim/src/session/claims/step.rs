//! One decision, with the state around its step.

use crate::sim::{Address, Decision, InFlight, Node, Packet, World};
use kvraft_engine::kv::Op;
use kvraft_engine::raft::{Envelope, Message, Progress, Role, Server};
use kvraft_engine::reason::Reason;
use kvraft_engine::types::{LogIndex, NodeId, Term};

/// Whether the two sentences of a reason are true.
#[derive(Clone, Copy, Debug)]
pub(super) struct Claim {
    /// What was done. It must also be true with a bug.
    pub did: bool,
    /// Why. The page shows it only if a server without bugs decides the same.
    pub why: bool,
}

pub(super) fn claim(did: bool, why: bool) -> Claim {
    Claim { did, why }
}

pub(super) struct Step<'a> {
    pub decision: &'a Decision,
    /// The earlier and the later decisions of the same party in this step.
    pub earlier: Vec<Reason>,
    pub later: Vec<Reason>,
    pub before: &'a World,
    pub after: &'a World,
    /// The message that the decision is about. None if it has waited for a frozen server, or if a timer
    /// has changed the state first.
    pub packet: Option<&'a Packet>,
    /// The server whose message the party has handled in this step.
    pub sender: Option<NodeId>,
    /// The message from the peer to the party that was lost in this step.
    pub dropped: Option<&'a InFlight>,
}

impl Step<'_> {
    /// The sender of the message, if that is a server.
    pub fn peer(&self) -> Option<NodeId> {
        server(self.decision.peer?)
    }

    /// The server that decided, before and after the step.
    pub fn nodes(&self) -> Option<(&Node, &Node)> {
        let id = server(self.decision.party)?;
        Some((self.before.node(id)?, self.after.node(id)?))
    }

    /// The same, unless it has crashed in this step and lost its memory.
    pub fn living(&self) -> Option<(&Node, &Node)> {
        self.nodes().filter(|_| !self.later.contains(&Reason::Crashed))
    }

    pub fn rafts(&self) -> Option<(&Server<Op>, &Server<Op>)> {
        self.living().map(|(old, new)| (old.raft(), new.raft()))
    }

    pub fn envelope(&self) -> Option<&Envelope<Op>> {
        if let Packet::Raft(envelope) = self.packet? { Some(envelope) } else { None }
    }

    pub fn message(&self) -> Option<&Message<Op>> {
        self.envelope().map(|envelope| &envelope.message)
    }

    /// The value that the latest earlier decision has set.
    pub fn latest<T>(&self, value: impl Fn(Reason) -> Option<T>) -> Option<T> {
        self.earlier.iter().rev().copied().find_map(value)
    }

    /// The server's term at the decision.
    pub fn term(&self) -> Option<Term> {
        let entered = self.latest(|reason| match reason {
            Reason::NewerTerm { term, .. } | Reason::ElectionStarted { term } => Some(term),
            _ => None,
        });
        entered.or(Some(self.rafts()?.0.current_term()))
    }

    /// Whether the server is leader at the decision.
    pub fn leads(&self) -> Option<bool> {
        let changed = self.latest(|reason| match reason {
            Reason::BecameLeader { .. } => Some(true),
            Reason::SteppedDown { .. } => Some(false),
            _ => None,
        });
        changed.or(Some(self.rafts()?.0.is_leader()))
    }

    /// The server's commit index at the decision.
    pub fn commit(&self) -> Option<LogIndex> {
        let raised = self.latest(|reason| match reason {
            Reason::Committed { index, .. }
            | Reason::CommittedJointly { index, .. }
            | Reason::LearnsCommit { index, .. }
            | Reason::SnapshotInstalled { index } => Some(index),
            _ => None,
        });
        raised.or(Some(self.rafts()?.0.commit_index()))
    }
}

pub(super) fn server(address: Address) -> Option<NodeId> {
    if let Address::Server(id) = address { Some(id) } else { None }
}

/// What a leader knows about a follower.
pub(super) fn progress(raft: &Server<Op>, follower: NodeId) -> Option<&Progress> {
    let Role::Leader(leader) = raft.role() else { return None };
    leader.progress.iter().find(|one| one.server == follower)
}

/// How many of the voters count, and how many there are.
pub(super) fn tally(voters: &[NodeId], counts: impl Fn(NodeId) -> bool) -> (u64, u64) {
    (voters.iter().filter(|voter| counts(**voter)).count() as u64, voters.len() as u64)
}
