//! What must hold of a run. Other servers can hide a server's loss, so each start is also checked
//! against what that server has sent.

use super::{Workload, World};
use crate::disk::folder::Folder;
use crate::service::Service;
use crate::status::Status;
use crate::wire::{Ask, Frame, Tell};
use kvraft_engine::raft::{Envelope, Message};
use kvraft_engine::types::{LogIndex, NodeId, Term};
use std::sync::Arc;

/// What a server has told others in the latest term in which it has sent anything.
#[derive(Clone, Debug, Default)]
pub struct Promises {
    term: Term,
    vote: Option<NodeId>,
    acknowledged: LogIndex,
    /// Whether it has ever acknowledged an entry.
    pub has_acknowledged: bool,
}

impl Promises {
    pub fn note<S: Service>(&mut self, frame: &Frame<S>) {
        let Some(Envelope { from, to, term, message, .. }) = frame.envelope() else { return };
        // The driver acknowledges a chunk without waiting for Raft's term to be durable.
        if *term < self.term || matches!(message, Message::InstallSnapshotResponse { .. }) {
            return;
        } else if *term > self.term {
            *self =
                Self { term: *term, has_acknowledged: self.has_acknowledged, ..Self::default() };
        }
        if let Message::AppendEntriesResponse { outcome: Ok(index), .. } = message {
            self.acknowledged = self.acknowledged.max(*index);
            self.has_acknowledged |= *index > LogIndex::ZERO;
        } else if let Message::RequestVoteResponse { granted: true } = message {
            assert_eq!(self.vote.get_or_insert(*to), to, "{from} votes twice in {term}");
        } else if let Message::RequestVote { .. } = message {
            assert_eq!(self.vote.get_or_insert(*from), from, "{from} votes twice in {term}");
        }
    }
}

impl<W: Workload> World<W> {
    pub fn judge_start(&self, at: usize, Status { id, term, last, problem, .. }: &Status) {
        let (site, is_damaged) =
            (&self.sites[at], self.are_all_damaged || self.damaged == Some(at));
        if !self.listed.contains(&at) {
            return;
        }
        let promised = &site.promises;
        assert!(*term >= promised.term, "{id} has forgotten {}", promised.term);
        let has_all = (*term, last.index) >= (promised.term, promised.acknowledged);
        assert!(has_all || (is_damaged && problem.is_some()), "{id} has {last} after {promised:?}");
        let names = site.folder.names().expect("they can be read");
        let sees_damage = names.iter().any(|name| name.contains("damaged"));
        assert!(is_damaged || !sees_damage, "{id} finds damage on a sound disk");
    }

    pub fn require_writes(&mut self, count: u64) {
        let goal = self.clients.writes + count;
        self.run_until("writes succeed", |world| world.clients.writes >= goal);
    }

    /// Requires that the operator's change ends, that writes succeed, and that all servers get them.
    pub fn require_progress(&mut self) {
        self.run_until("the change is done", |world| world.request.is_none());
        self.require_writes(5);
        let goal = self.listed.iter().filter_map(|&at| Some(self.status(at)?.commit)).max();
        self.run_until("all servers catch up", |world| {
            let Some(leader) = world.leader().and_then(|at| world.status(at)) else { return false };
            let follows = |it: Status| it.problem.is_none() && it.leader == Some(leader.id);
            leader.members.iter().all(|seat| seat.matched >= goal)
                && world.listed.iter().all(|&at| world.status(at).is_some_and(follows))
        });
    }

    /// Reads the whole state at every server, and checks the history.
    pub fn judge_history(&mut self) {
        self.clients.are_paused = true;
        self.run_until("all calls end", |world| world.clients.are_idle());
        let (sites, all) = (self.listed.clone(), self.workload.last_reads(&mut self.rng));
        // A small memory has no room for all reads at once.
        for (site, reads) in sites.into_iter().flat_map(|at| all.chunks(30).map(move |it| (at, it)))
        {
            self.run(1);
            let ask = |read| self.ask(site, Ask::Call(Arc::new(read)));
            let replies: Vec<_> = reads.iter().cloned().map(ask).collect();
            let began = self.now;
            self.run_until("all is read", |_| replies.iter().all(|reply| !reply.is_empty()));
            for (mut reply, read) in replies.into_iter().zip(reads) {
                let result = reply.try_recv().map(Tell::done).expect("it has a reply");
                let trouble = result.as_ref().err().cloned();
                self.workload.record(read, began..self.now, result);
                assert_eq!(trouble, None, "{read:?} has failed");
            }
        }
        self.workload.judge();
    }

    /// Before writes are lost by design: checks the history so far, and begins another.
    pub fn begin_history(&mut self) {
        self.listed.clone().into_iter().for_each(|at| self.keep_down(at));
        self.give_up_calls();
        self.workload.judge();
        self.workload.forget();
    }
}
