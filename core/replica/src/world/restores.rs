//! An operator who restores a healthy cluster: from survivors, twice, on some servers only, or wrongly.

use super::files::{MemoryFolder, small};
use super::incidents::Incident;
use super::judges::Promises;
use super::{Workload, World};
use crate::backup::Backup;
use crate::disk::folder::{Access, Folder};
use crate::inbox::Incoming;
use crate::restore::Source;
use crate::restore::survivors::NONE_MISSING;
use crate::status::Status;
use std::io;
use std::sync::mpsc;

pub fn restores<W: Workload>() -> [Incident<W>; 5] {
    [
        World::lose_majority,
        World::restore_backup_twice,
        World::restore_on_some,
        World::restore_wrongly,
        World::restore_one_again,
    ]
}

impl<W: Workload> World<W> {
    pub fn stop_and_read(&mut self, survivors: &[usize]) -> io::Result<Source<W::Service>> {
        (0..self.sites.len()).for_each(|at| self.keep_down(at));
        self.request = None;
        let folders = survivors.iter().map(|&at| &self.sites[at].folder as &dyn Folder);
        Source::of_folders(&folders.collect::<Vec<_>>(), self.program.as_ref())
    }

    /// Restores these servers in place, and starts them. The power may fail during a first attempt.
    pub fn restore(&mut self, sites: &[usize], source: &Source<W::Service>) {
        for &at in sites {
            self.keep_down(at);
            let site = &mut self.sites[at];
            (site.promises, site.down_until, site.needs_old_list) = (Promises::default(), 0, false);
            let (folder, options) = (site.folder.clone(), self.options(at));
            folder.state().operations_left = self.rng.chance(300).then(|| self.rng.below(40));
            while let Err(error) = source.write(&folder, &options, self.rng.draw()) {
                assert_ne!(error.kind(), io::ErrorKind::Other, "{error}");
                folder.lose_power();
            }
            folder.lose_power();
        }
    }

    fn back_up(&mut self, at: usize) -> Source<W::Service> {
        let (sender, saved) = mpsc::channel();
        let read = move |state: Result<(&mut _, _), _>| {
            let (machine, index) = state.expect("the cluster is healthy");
            let parts = Backup::of(machine, index).encode().expect("the state can be encoded");
            let _ = sender.send(parts.flatten().collect());
        };
        self.send(at, Incoming::Read(Box::new(read)));
        let folder = MemoryFolder::new(0);
        self.run_until("the backup is saved", |_| {
            saved.try_recv().map(|bytes| folder.edit("backup", |it| *it = bytes)).is_ok()
        });
        let file = folder.open("backup", Access::Read).expect("it is there");
        Source::of_backup(&*file).expect("it is whole")
    }

    /// The listed sites in a random order, split after `count`.
    pub fn split(&mut self, count: usize) -> (Vec<usize>, Vec<usize>) {
        let mut some = self.listed.clone();
        some.sort_by_cached_key(|_| self.rng.draw());
        let others = some.split_off(count);
        (some, others)
    }

    /// The first leader is left with a long log of an old term.
    fn lose_majority(&mut self, first: usize, _: usize) {
        self.isolate(first, u64::MAX);
        self.burst(first, 10);
        self.run_until("another leads", |world| world.leader().is_some_and(|it| it != first));
        self.require_writes(3);
        let count = 1 + small(self.rng.below(self.listed.len() as u64 - 1));
        let (mut survivors, _) = self.split(count);
        survivors.push(first);
        self.restore_from(&survivors);
    }

    /// No write may be missing if the leader survives with all committed entries on its disk, or if
    /// `restore` says so.
    pub fn restore_from(&mut self, survivors: &[usize]) {
        // Its followers can be a majority before its own write is durable.
        let has_all = |it: Status| {
            it.members.iter().any(|seat| seat.member.id == it.id && seat.matched >= Some(it.commit))
        };
        let leader = self.leader().filter(|&at| self.status(at).is_some_and(has_all));
        let source = self.stop_and_read(survivors).expect("they are whole");
        let is_whole = source.caveats.iter().any(|line| line == NONE_MISSING);
        if !is_whole && !leader.is_some_and(|it| survivors.contains(&it)) {
            self.begin_history();
        }
        self.restore(&self.listed.clone(), &source);
    }

    /// The store's workload checks that no version repeats.
    fn restore_backup_twice(&mut self, _: usize, follower: usize) {
        let source = self.back_up(follower);
        for _ in 0..2 {
            self.require_writes(10);
            self.begin_history();
            self.restore(&self.listed.clone(), &source);
        }
        self.require_writes(10);
    }

    /// The others start with empty folders. A cluster that they found would lack the data.
    fn restore_on_some(&mut self, _: usize, _: usize) {
        let source = self.stop_and_read(&self.listed.clone()).expect("they are whole");
        let count = 1 + small(self.rng.below(self.listed.len() as u64 - 1));
        let (restored, empty) = self.split(count);
        self.restore(&restored, &source);
        self.run(10);
        for &at in &empty {
            let site = &mut self.sites[at];
            (site.folder, site.down_until) = (MemoryFolder::new(self.rng.draw()), 0);
            (site.promises, site.needs_old_list) = (Promises::default(), false);
        }
        self.run(1_500);
        self.require_problem(&empty, "was restored");
        self.restore(&empty, &source);
    }

    /// A minority keeps its old folders, or gets an older source.
    fn restore_wrongly(&mut self, _: usize, follower: usize) {
        let older = self.back_up(follower);
        self.require_writes(5);
        let source = self.stop_and_read(&self.listed.clone()).expect("they are whole");
        let (right, wrong) = self.split(self.listed.len() / 2 + 1);
        self.restore(&right, &source);
        if self.rng.chance(500) {
            self.restore(&wrong, &older);
            self.require_problem(&wrong, "has no majority without");
        }
        for &at in &wrong {
            self.sites[at].down_until = 0;
        }
        self.require_writes(10);
        self.restore(&wrong, &source);
    }

    /// A server that has taken part is restored again, and so forgets what it has acknowledged.
    fn restore_one_again(&mut self, _: usize, follower: usize) {
        let source = self.stop_and_read(&self.listed.clone()).expect("they are whole");
        self.restore(&self.listed.clone(), &source);
        self.require_progress();
        self.restore(&[follower], &source);
        self.require_problem(&[follower], "has no majority without");
        self.replace(follower);
    }

    pub fn require_problem(&mut self, sites: &[usize], words: &str) {
        self.run_until(words, |world| {
            sites.iter().all(|&at| {
                world.status(at).and_then(|it| it.problem).is_some_and(|it| it.contains(words))
            })
        });
    }
}
