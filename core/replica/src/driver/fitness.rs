//! Whether this server is [`Unfit`], and what its peers have said about themselves.
//!
//! A cluster of unfit servers must go on. So an unfit leader uses its state while it has no fitter
//! follower. An outvoted leader waits for one, unless most voters are outvoted as well.

use super::Driver;
use crate::service::Service;
use crate::unfit::Unfit;
use crate::wire::{Frame, Origin};
use kvraft_engine::types::NodeId;
use std::collections::BTreeMap;

const DIFFERENCE_ADVICE: &str = "Its release may apply a command differently or need a higher \
    `SNAPSHOT_VERSION`, or `apply` may not be deterministic. Correct the program, and replace the \
    server that is wrong. If the states are equal, turn off `COMPARES_SNAPSHOTS`";

#[derive(Default)]
pub struct Fitness {
    /// What the peers were told last. None while this process has always been fit.
    told: Option<Told>,
    /// The unfit peers, each with the process that has said so.
    peers: BTreeMap<NodeId, (Origin, Unfit)>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
struct Told(Option<Unfit>);

impl Fitness {
    /// A peer that has said nothing counts as fit. Servers before release 0.1.6 never do.
    pub fn of(&self, peer: NodeId) -> Option<Unfit> {
        self.peers.get(&peer).map(|(_, unfit)| *unfit)
    }

    /// Whether some peer has this cause.
    pub fn has(&self, unfit: Unfit) -> bool {
        self.peers.values().any(|(_, known)| *known == unfit)
    }

    pub fn note(&mut self, origin: Origin, unfit: Option<Unfit>) {
        self.peers.remove(&origin.id);
        self.peers.extend(unfit.map(|unfit| (origin.id, (origin, unfit))));
    }

    /// Forgets what an earlier process of this peer has said.
    pub fn reached(&mut self, origin: Origin) {
        self.peers.retain(|&peer, (known, _)| peer != origin.id || *known == origin);
    }
}

impl<S: Service> Driver<S> {
    pub(super) fn unfit(&self) -> Option<Unfit> {
        let of_state = self.difference.as_ref().map(|it| it.unfit);
        let of_disk = self.is_disk_overdue().then_some(Unfit::Disk);
        let of_log = if self.is_log_full() { Unfit::FullLog } else { Unfit::Snapshots };
        of_state.max(of_disk).max(self.snapshots.failed.as_ref().and(Some(of_log)))
    }

    /// The same for any server.
    pub(super) fn unfit_of(&self, server: NodeId) -> Option<Unfit> {
        if server == self.options.id { self.unfit() } else { self.fitness.of(server) }
    }

    /// Why this server is unfit and what to do, as the rest of a sentence that begins with its id.
    pub(super) fn why_unfit(&self) -> Option<String> {
        let difference = self.difference.as_ref().map_or("", |it| &it.words);
        let failure = self.snapshots.failed.as_ref().map_or("", |it| &it.why);
        let of_log = || {
            format!(
                "keeps its log, because it {failure}. It is unfit until a snapshot succeeds: \
                 correct the program, or change the state by a command"
            )
        };
        Some(match self.unfit()? {
            Unfit::Undecided => format!(
                "{difference}, and no state has a majority. It is unfit, and only the leader \
                 answers. {DIFFERENCE_ADVICE}"
            ),
            Unfit::Outvoted => format!(
                "{difference}. It is unfit: it votes, but answers nothing from its own state. \
                 {DIFFERENCE_ADVICE}"
            ),
            Unfit::Snapshots => of_log(),
            Unfit::FullLog => format!("{}. Its log is full: give it more `memory_bytes`", of_log()),
            Unfit::Disk => format!(
                "waits for its disk: a sync is overdue. It is unfit until the sync ends. If syncs \
                 are always this slow, raise `{}` on all servers. If the sync never ends, replace \
                 the disk or the server",
                S::ELECTION_TIMEOUT
            ),
        })
    }

    /// Whether this server may answer from its state, and give it to a follower or a backup.
    pub(super) fn may_use_state(&self) -> bool {
        let Some(unfit) = self.unfit() else { return true };
        let is_last_resort = self.raft.is_leader() && self.fitter_successor().is_none();
        is_last_resort && (unfit < Unfit::Outvoted || self.are_most_outvoted())
    }

    /// Whether the results of the writes that this server has applied may be wrong. With the other
    /// causes they are right, and withholding them would only make their outcome unknown.
    pub(super) fn doubts_results(&self) -> bool {
        self.difference.is_some() && !self.may_use_state()
    }

    pub(super) fn are_most_outvoted(&self) -> bool {
        let mut outvoted = self.raft.membership().members();
        outvoted.retain(|&id| self.unfit_of(id) == Some(Unfit::Outvoted));
        self.raft.membership().is_majority(&outvoted)
    }

    /// Why a server would give leadership back to this one.
    pub(super) fn why_not_leader(&self, server: NodeId) -> Option<String> {
        let is_worse = self.unfit_of(server) > self.unfit().max(Some(Unfit::Undecided));
        is_worse.then(|| format!("{server} is unfit; its status says why"))
    }

    /// Tells the peers of a change. A frame may be dropped, so `is_repetition` tells them again.
    pub(super) fn tell_fitness(&mut self, is_repetition: bool) {
        let (unfit, before) = (self.unfit(), self.fitness.told);
        let is_news = before.and_then(|Told(it)| it) != unfit;
        if is_news || (is_repetition && before.is_some()) {
            self.fitness.told = Some(Told(unfit));
            self.peers.send_to_all(&Frame::Fitness(unfit));
        }
    }
}
