//! What several judges must remember about each server, from its own events and in their order. The
//! world only shows the state at the end of a step.

use crate::sim::{self, World};
use kvraft_engine::canon::{Canonical, Writer};
use kvraft_engine::raft::{Event, Membership};
use kvraft_engine::types::{LogIndex, NodeId, Term};

/// History variables: which term each server leads, and up to which index it knows entries to be
/// committed.
#[derive(Clone, Debug, Default)]
pub(super) struct Facts {
    servers: PerServer<(Option<Term>, LogIndex)>,
}

/// A value for each server, in a vector indexed by its id, because nearly every event needs it.
#[derive(Clone, Debug, Default)]
pub(super) struct PerServer<T> {
    list: Vec<T>,
}

impl<T: Default> PerServer<T> {
    #[inline]
    pub(super) fn get(&self, server: NodeId) -> Option<&T> {
        self.list.get(server.0 as usize)
    }

    #[inline]
    pub(super) fn of(&mut self, server: NodeId) -> &mut T {
        let at = server.0 as usize;
        if self.list.len() <= at {
            return self.grow_to(at);
        }
        &mut self.list[at]
    }

    #[cold]
    #[inline(never)]
    fn grow_to(&mut self, at: usize) -> &mut T {
        self.list.resize_with(at + 1, T::default);
        &mut self.list[at]
    }
}

impl Facts {
    /// The term that `server` leads; none if it is not leader.
    #[inline]
    pub(super) fn leads(&self, server: NodeId) -> Option<Term> {
        self.servers.get(server).and_then(|facts| facts.0)
    }

    /// The highest index that `server` knows to be committed.
    #[inline]
    pub(super) fn committed(&self, server: NodeId) -> LogIndex {
        self.servers.get(server).map_or(LogIndex::ZERO, |facts| facts.1)
    }

    /// Records an event after it was judged.
    #[inline]
    pub(super) fn note(&mut self, server: NodeId, event: &Event) {
        match *event {
            Event::BecameLeader { term } => self.servers.of(server).0 = Some(term),
            Event::SteppedDown { .. } | Event::ElectionStarted { .. } => {
                self.servers.of(server).0 = None;
            }
            Event::Committed { to: index, .. } => self.servers.of(server).1 = index,
            Event::SnapshotInstalled { last } => self.servers.of(server).1 = last.index,
            Event::PreVoteStarted { .. }
            | Event::PreVoteGranted { .. }
            | Event::PreVoteRefused { .. }
            | Event::VoteGranted { .. }
            | Event::VoteRefused { .. }
            | Event::TransferStarted { .. }
            | Event::TransferAbandoned { .. }
            | Event::QuorumLost { .. }
            | Event::Appended { .. }
            | Event::Truncated { .. }
            | Event::MembershipEntered { .. }
            | Event::ChangeAbandoned
            | Event::FollowerLostEntries { .. }
            | Event::Compacted { .. }
            | Event::AppendRefused { .. }
            | Event::Ignored { .. } => {}
        }
    }

    /// The server will restart from its disk.
    pub(super) fn crashed(&mut self, world: &World, server: NodeId) {
        let base = world.node(server).map(|node| node.raft().commit_index());
        *self.servers.of(server) = (None, base.unwrap_or_default());
    }
}

/// The membership in force on `server` before the events `later`, which are the rest of a step.
pub(super) fn membership_before<'a>(
    world: &'a World,
    server: NodeId,
    later: &[sim::Event],
) -> Option<&'a Membership> {
    let entered = later.iter().find_map(|event| {
        let sim::Event::Raft { server: other, event: Event::MembershipEntered { index, .. } } =
            event
        else {
            return None;
        };
        (*other == server).then_some(*index)
    });
    let raft = world.node(server)?.raft();
    Some(entered.map_or(raft.membership(), |index| raft.membership_at(index.previous())))
}

impl Canonical for Facts {
    fn write(&self, out: &mut Writer<'_>) {
        for &server in out.servers() {
            self.leads(server).write(out);
            self.committed(server).write(out);
        }
    }
}
