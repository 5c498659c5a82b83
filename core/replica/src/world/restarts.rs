//! An operator who restarts a healthy cluster: with a longer list, with lost disks, or with a changed program.

use super::files::MemoryFolder;
use super::incidents::Incident;
use super::judges::Promises;
use super::{Workload, World, release};
use crate::failure::Cause;
use crate::inbox::Incoming;
use crate::status::Status;

pub fn restarts<W: Workload>() -> [Incident<W>; 3] {
    [World::lengthen_list, World::lose_most_disks, World::change_program]
}

impl<W: Workload> World<W> {
    fn require_no_founding(&mut self, blank: &[usize]) {
        self.require_problem(blank, "waits for");
        self.run(1_500);
        assert_eq!(self.leader(), None, "blank servers have founded a second cluster");
    }

    /// The new servers are a majority of the list, and start first.
    fn lengthen_list(&mut self, _: usize, _: usize) {
        let old = self.listed.clone();
        for &at in &old {
            self.keep_down(at);
        }
        (0..=old.len()).for_each(|_| _ = self.list_new_server());
        let new = self.listed[old.len()..].to_vec();
        self.require_no_founding(&new);
        for &at in &old {
            self.sites[at].down_until = 0;
        }
        self.require_writes(5);
        for at in new {
            self.keep_down(at);
        }
        self.listed = old;
    }

    /// A majority starts first, with empty folders.
    fn lose_most_disks(&mut self, _: usize, _: usize) {
        let (lost, survivors) = self.split(self.listed.len() / 2 + 1);
        (0..self.sites.len()).for_each(|at| self.keep_down(at));
        self.run(10);
        for &at in &lost {
            let site = &mut self.sites[at];
            (site.folder, site.down_until) = (MemoryFolder::new(self.rng.draw()), 0);
            (site.promises, site.needs_old_list) = (Promises::default(), false);
        }
        self.require_no_founding(&lost);
        self.restore_from(&survivors);
    }

    /// Either all servers stop at once while clients write, or one after the other stops or crashes.
    /// The workload checks that no command gets another effect.
    fn change_program(&mut self, _: usize, _: usize) {
        let all = self.listed.clone();
        (0..self.sites.len()).filter(|at| !all.contains(at)).for_each(|at| self.keep_down(at));
        if self.rng.chance(300) {
            self.change_program_at_once();
            return;
        }
        self.finish_calls();
        for at in all {
            if self.rng.chance(500) {
                self.sites[at].loses_power = self.rng.chance(500);
                self.keep_down(at);
            } else {
                self.stop_cleanly(&[at]);
            }
            if !self.starts_with_release(at, 1) {
                assert!(self.starts_with_release(at, 0), "the earlier program is refused");
                self.finish_calls();
                self.stop_cleanly(&[at]);
                assert!(self.starts_with_release(at, 1), "a clean stop has not helped");
            }
        }
        self.clients.are_paused = false;
    }

    /// A server is refused if it has stopped with a command that it did not know to be committed. The
    /// earlier program then runs once more, without clients.
    pub fn change_program_at_once(&mut self) {
        let all = self.listed.clone();
        self.stop_cleanly(&all);
        let is_accepted = all.iter().all(|&at| {
            let starts = self.starts_with_release(at, 1);
            self.keep_down(at);
            starts
        });
        if !is_accepted {
            self.use_release(0);
            for &at in &all {
                self.sites[at].down_until = 0;
            }
            self.finish_calls();
            self.stop_cleanly(&all);
            self.clients.are_paused = false;
        }
        self.use_release(1);
        for at in all {
            (self.sites[at].excuse, self.sites[at].down_until) = (None, 0);
        }
    }

    /// Pauses the clients, and waits until each server has applied all that any server has.
    fn finish_calls(&mut self) {
        self.clients.are_paused = true;
        self.run_until("all calls end, and are applied", |world| {
            let Some(leader) = world.leader().and_then(|at| world.status(at)) else { return false };
            let is_level = |it: Status| it.last == leader.last && it.applied == leader.last.index;
            world.clients.are_idle()
                && world.listed.iter().all(|&at| world.status(at).is_some_and(is_level))
        });
    }

    fn use_release(&mut self, number: u64) {
        self.workload.use_release(number);
        self.program = release::<W>(number);
    }

    fn stop_cleanly(&mut self, sites: &[usize]) {
        for &at in sites {
            self.sites[at].down_until = u64::MAX;
            self.send(at, Incoming::Stop);
        }
        self.run_until("they stop", |world| {
            sites.iter().all(|&at| world.sites[at].process.is_none())
        });
    }

    fn starts_with_release(&mut self, at: usize, release: u64) -> bool {
        self.use_release(release);
        let site = &mut self.sites[at];
        (site.excuse, site.has_refused, site.down_until) = (Some(Cause::OtherProgram), false, 0);
        self.run_until("it starts or refuses", |world| {
            world.sites[at].process.is_some() || world.sites[at].has_refused
        });
        !self.sites[at].has_refused
    }
}
