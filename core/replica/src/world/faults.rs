//! Random faults that overlap. Stored data is damaged once in a run, on one disk.

use super::{Workload, World};
use crate::disk::LOG;
use crate::inbox::Incoming;
use crate::members::Change;
use crate::wire::Ask;

#[derive(Clone, Copy, Debug)]
enum Fault {
    /// With or without a power loss, at one of the next file operations.
    Crash,
    CrashAndAgainInStart,
    PowerLossOfAll,
    Stop,
    Freeze,
    HangingSyncs,
    FailingSync,
    FullDisk,
    Isolation,
    IsolationOfLeaders,
    CutLinks,
    SlowLinks,
    Members,
    /// A copy of a folder is started with the addresses of the other servers.
    Copy,
    /// More writes than a small memory has room for.
    Burst,
    Damage,
    /// A file is removed, or replaced by another whole one.
    Swap,
    /// Damage on the only follower with the latest writes, while the leader is down.
    DamageOfLastCopy,
}

const FAULTS: [Fault; 18] = [
    Fault::Crash,
    Fault::CrashAndAgainInStart,
    Fault::PowerLossOfAll,
    Fault::Stop,
    Fault::Freeze,
    Fault::HangingSyncs,
    Fault::FailingSync,
    Fault::FullDisk,
    Fault::Isolation,
    Fault::IsolationOfLeaders,
    Fault::CutLinks,
    Fault::SlowLinks,
    Fault::Members,
    Fault::Copy,
    Fault::Burst,
    Fault::Damage,
    Fault::Swap,
    Fault::DamageOfLastCopy,
];

impl<W: Workload> World<W> {
    /// Each run has its own choice of kinds, so that some runs have many faults of few kinds.
    pub fn strike_for(&mut self, time: u64, may_damage: bool) {
        let is_allowed = |it: &Fault| {
            may_damage || !matches!(it, Fault::Damage | Fault::Swap | Fault::DamageOfLastCopy)
        };
        let kinds: Vec<_> =
            FAULTS.into_iter().filter(is_allowed).filter(|_| self.rng.chance(500)).collect();
        let end = self.now + time;
        while self.now < end {
            let pause = if self.rng.chance(250) { 0 } else { self.rng.below(900) };
            self.run(pause);
            let any = self.any_server();
            let victim = self.leader().filter(|_| self.rng.chance(400)).unwrap_or(any);
            let fault = self.rng.pick(&kinds).copied().unwrap_or(Fault::Crash);
            log::debug!("{}: {fault:?} at {}", self.now, self.sites[victim].id);
            self.strike(fault, victim);
            self.raise_doubt();
            if kinds.iter().any(|it| matches!(it, Fault::Swap | Fault::DamageOfLastCopy)) {
                self.sites.iter_mut().for_each(|site| site.earlier.push(site.folder.copy()));
            }
        }
    }

    fn strike(&mut self, fault: Fault, victim: usize) {
        let until = self.now + self.rng.below(1_500);
        let may_damage =
            self.damaged.is_none() && self.listed.len() > 1 + usize::from(self.request.is_some());
        match fault {
            Fault::Crash => self.crash_within(victim, 60),
            Fault::CrashAndAgainInStart => {
                self.crash_within(victim, 12);
                self.run(60);
                self.crash(victim);
                self.crash_within(victim, 20);
            }
            Fault::PowerLossOfAll => self.cut_power(&self.listed.clone()),
            Fault::Stop => self.send(victim, Incoming::Stop),
            Fault::Freeze => self.sites[victim].frozen_until = until,
            Fault::HangingSyncs => self.sites[victim].hangs_until = until + 500,
            Fault::FailingSync => self.sites[victim].folder.state().fails_next_sync = true,
            Fault::FullDisk => self.sites[victim].folder.state().is_full = true,
            Fault::Isolation => self.isolate(victim, until),
            Fault::IsolationOfLeaders => self.isolate_leaders_in_turn(),
            Fault::CutLinks => {
                for _ in 0..self.listed.len() {
                    let link = (self.any_server(), self.any_server());
                    self.cuts.insert(link, until);
                }
            }
            Fault::SlowLinks => self.sites[victim].delay = self.rng.below(100),
            Fault::Members => self.change_members(victim),
            Fault::Copy if self.sites.len() < 8 && self.is_founded() && self.request.is_none() => {
                self.add_site(self.sites[victim].id, self.sites[victim].folder.copy());
            }
            Fault::Damage if may_damage => {
                self.damage(victim);
                self.crash_within(victim, 100);
            }
            Fault::Swap if may_damage => self.swap(victim),
            Fault::Burst => self.burst(victim, 1_500),
            Fault::DamageOfLastCopy if may_damage => self.damage_last_copy(),
            Fault::Copy | Fault::Damage | Fault::Swap | Fault::DamageOfLastCopy => {}
        }
    }

    /// Whether each server has taken part. Until then, another list would make them other founders.
    fn is_founded(&self) -> bool {
        self.listed.iter().all(|&at| self.status(at).is_some_and(|it| it.last.index.0 > 0))
    }

    fn crash_within(&mut self, at: usize, operations: u64) {
        self.sites[at].loses_power = self.rng.chance(600);
        self.sites[at].folder.state().operations_left = Some(self.rng.below(operations));
    }

    /// Often all sites are in the middle of the same write.
    fn cut_power(&mut self, sites: &[usize]) {
        let common = self.rng.chance(500).then_some(2);
        for &at in sites {
            self.sites[at].loses_power = true;
            self.sites[at].down_until = self.sites[at].down_until.max(self.now + 60);
            self.sites[at].folder.state().operations_left = common.or(Some(self.rng.below(10)));
        }
        self.run(50);
        self.crash_all(sites);
    }

    pub fn crash_all(&mut self, sites: &[usize]) {
        for &at in sites {
            self.crash(at);
        }
    }

    pub fn isolate(&mut self, at: usize, until: u64) {
        for other in 0..self.sites.len() {
            self.cuts.extend([((at, other), until), ((other, at), until)]);
        }
    }

    /// Each leader is left with entries of its own, and returns when the next one is cut off.
    pub fn isolate_leaders_in_turn(&mut self) {
        for _ in 0..4 {
            if let Some(leader) = self.leader() {
                self.isolate(leader, self.now + 450);
            }
            self.run(450);
        }
    }

    fn change_members(&mut self, victim: usize) {
        if self.request.is_some() || !self.is_founded() {
            return;
        }
        let (old, count) = (self.sites[victim].id, self.listed.len());
        let change = match self.rng.below(4) {
            0 if count > 2 => Change::Remove(old),
            1 if count < 5 => Change::Add(self.list_new_server()),
            2 => Change::Replace { old, new: self.list_new_server() },
            _ => Change::Transfer(old),
        };
        log::debug!("{change:?}");
        self.change(change);
    }

    fn damage_last_copy(&mut self) {
        let Some(leader) = self.leader() else { return };
        let mut majority = self.listed.clone();
        majority.sort_by_cached_key(|&at| (at != leader, self.rng.draw()));
        for lagging in majority.split_off(self.listed.len() / 2 + 1) {
            self.isolate(lagging, self.now + 300);
        }
        self.run(250);
        if self.rng.chance(300) {
            self.swap(majority.swap_remove(1));
            self.crash_all(&majority);
        } else if self.rng.chance(600) {
            self.cut_power(&majority);
            self.damage(majority.swap_remove(1));
        } else {
            for &at in &majority {
                self.sites[at].loses_power = true;
                self.crash(at);
            }
            // The last record was synced, and now looks torn.
            let victim = *self.damaged.insert(majority.swap_remove(1));
            if !self.sites[victim].folder.bytes(LOG).is_empty() {
                self.sites[victim].folder.edit(LOG, |bytes| while bytes.pop() == Some(0) {});
            }
        }
        for intact in majority {
            self.sites[intact].down_until = self.sites[intact].down_until.max(self.now + 1_500);
        }
    }

    /// Many writes at once, whose results do not matter.
    pub fn burst(&mut self, at: usize, bytes: usize) {
        for _ in 0..30 {
            let write = self.workload.filler(&mut self.rng, bytes);
            self.ask(at, Ask::Call(write.into()));
        }
    }

    /// Ends all faults. Copies keep running.
    pub fn heal(&mut self) {
        log::debug!("{}: the faults end", self.now);
        self.cuts.clear();
        for site in &mut self.sites {
            (site.frozen_until, site.hangs_until, site.delay) = (0, 0, 0);
            (site.representation, site.digests) = (0, None);
            let mut disk = site.folder.state();
            disk.refuses_snapshots = false;
            (disk.operations_left, disk.fails_next_sync, disk.is_full) = (None, false, false);
        }
    }
}
