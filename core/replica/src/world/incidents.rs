//! Single faults in a healthy cluster of at least three. Each requires more than safety.

use super::judges::Promises;
use super::{Workload, World};
use crate::call::Trouble;
use crate::disk::folder::Folder;
use crate::disk::{LOG, header, snapshots};
use crate::failure::Cause;
use crate::inbox::Incoming;
use crate::members::Change;
use crate::wire::{Ask, Tell};

/// Takes the leader and a follower.
pub type Incident<W> = fn(&mut World<W>, usize, usize);

pub fn incidents<W: Workload>() -> [Incident<W>; 8] {
    [
        World::hang_leader,
        World::stop_leader,
        World::remove_beside_hanging_voter,
        World::put_old_folder_back,
        World::damage_snapshot_of_leader,
        World::destroy_folder,
        World::start_copies,
        World::hide_files_of_all,
    ]
}

impl<W: Workload> World<W> {
    pub fn roles(&self) -> (usize, usize) {
        let leader = self.leader().expect("the cluster is healthy");
        (leader, *self.listed.iter().find(|&&at| at != leader).expect("there are several"))
    }

    pub fn keep_down(&mut self, at: usize) {
        self.crash(at);
        self.sites[at].down_until = u64::MAX;
    }

    fn hang_leader(&mut self, leader: usize, _: usize) {
        self.sites[leader].hangs_until = u64::MAX;
        self.run_until("another leads", |world| world.leader().is_some_and(|it| it != leader));
        assert!(self.status(leader).is_some_and(|it| it.problem.is_some()));
        self.require_writes(10);
    }

    fn stop_leader(&mut self, leader: usize, _: usize) {
        self.clients.failures.clear();
        self.sites[leader].down_until = u64::MAX;
        self.send(leader, Incoming::Stop);
        self.run_until("the leader stops", |world| world.sites[leader].process.is_none());
        assert!(self.leader().is_some(), "it has left no successor");
        self.require_writes(10);
        assert!(
            self.clients.failures.iter().all(|&at| at == leader),
            "calls elsewhere have failed"
        );
        self.sites[leader].down_until = 0;
    }

    fn remove_beside_hanging_voter(&mut self, leader: usize, follower: usize) {
        if self.listed.len().is_multiple_of(2) {
            return;
        }
        let others = self.listed.iter().filter(|at| ![leader, follower].contains(at));
        for &at in others.take(self.listed.len() / 2) {
            self.sites[at].hangs_until = u64::MAX;
        }
        self.run(20);
        let removal = Ask::Change(Box::new(Change::Remove(self.sites[follower].id)));
        let told = self.ask_and_wait(leader, removal);
        assert!(matches!(told, Some(Tell::Trouble(Trouble::Invalid(_)))), "{told:?}");
        self.require_writes(10);
    }

    /// Only the leader that has seen the later state can notice.
    fn put_old_folder_back(&mut self, _: usize, follower: usize) {
        let old = self.sites[follower].folder.copy();
        self.require_progress();
        self.keep_down(follower);
        self.run(10);
        let site = &mut self.sites[follower];
        (site.folder, site.promises, site.down_until) = (old, Promises::default(), 0);
    }

    /// Leaves a follower behind the leader's snapshot, if the run has snapshots.
    fn leave_behind(&mut self, leader: usize, follower: usize) -> Option<String> {
        let last = self.status(follower).filter(|_| self.snapshot_bytes < 10_000)?.last.index;
        self.keep_down(follower);
        // The log first grows as large as the last snapshot, which takes too long for a large state.
        let is_behind = self.reaches(|it| it.status(leader).is_some_and(|it| it.snapshot > last));
        assert!(is_behind || !W::IS_SMALL, "the leader has taken no snapshot");
        self.sites[follower].down_until = 0;
        Some(snapshots::name(self.status(leader).filter(|_| is_behind)?.snapshot))
    }

    fn damage_snapshot_of_leader(&mut self, leader: usize, follower: usize) {
        let Some(name) = self.leave_behind(leader, follower) else { return };
        // Without writes, no later snapshot helps.
        self.clients.are_paused = true;
        self.sites[leader].folder.edit(&name, |bytes| {
            let at = 2_000 % bytes.len();
            bytes[at] ^= 1;
        });
        let goal = self.status(leader).map(|it| it.applied);
        self.run_until("it arrives", |world| world.status(follower).map(|it| it.applied) >= goal);
        self.clients.are_paused = false;
    }

    /// After each of these, a server must stay out, and can be replaced.
    fn destroy_folder(&mut self, _: usize, follower: usize) {
        let (kind, folder) = (self.rng.below(3), self.sites[follower].folder.clone());
        self.keep_down(follower);
        match kind {
            0 => folder.remove(LOG).expect("it is there"),
            1 => folder
                .edit(LOG, |it| it.truncate(super::files::small(self.rng.below(header::LATEST)))),
            _ => folder.edit("identity", |bytes| bytes[9] ^= 1),
        }
        let site = &mut self.sites[follower];
        (site.excuse, site.has_refused, site.down_until) = (Some(Cause::Damage), false, 0);
        self.run(10);
        assert!(self.sites[follower].has_refused, "it has started");
        self.replace(follower);
    }

    /// The copies elect a leader of their own, which dials the one original that has no copy.
    fn start_copies(&mut self, leader: usize, follower: usize) {
        self.clients.failures.clear();
        let (term, first) = (self.status(leader).map(|it| it.term), self.sites.len());
        for at in self.listed.clone().into_iter().filter(|&at| at != follower) {
            self.add_site(self.sites[at].id, self.sites[at].folder.copy());
        }
        self.run(800);
        (first..self.sites.len()).for_each(|copy| self.keep_down(copy));
        self.run(50);
        assert_eq!((self.status(leader).map(|it| it.term), self.clients.failures.len()), (term, 0));
    }
}
