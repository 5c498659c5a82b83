//! Faults of stored data. A run has one: it strikes one file of one server, in any way.

use super::files::{MemoryFolder, small};
use super::{Workload, World};
use crate::disk::folder::Folder;
use crate::disk::load::load;
use crate::disk::mark::MARK;
use crate::disk::unreadable::SECTOR;
use crate::disk::{LOG, differs, header, snapshots};
use crate::identity;
use crate::members::Change;
use kvraft_engine::rng::Rng;

/// The file that was struck while its server was down, as it was before.
pub struct Original {
    name: String,
    bytes: Vec<u8>,
}

/// The content of the file that has the same purpose in another folder.
fn counterpart(folder: &MemoryFolder, name: &str) -> Vec<u8> {
    let is_snapshot = |name: &str| snapshots::index_of(name).is_some();
    let names = folder.names().expect("they can be read");
    let found = names.iter().find(|it| *it == name || (is_snapshot(it) && is_snapshot(name)));
    found.map_or_default(|it| folder.bytes(it))
}

/// Headers and the last records are struck most, because every sync writes them.
fn place_in(bytes: &[u8], name: &str, rng: &mut Rng) -> Option<usize> {
    let last = bytes.iter().rposition(|&byte| byte != 0)? as u64;
    let first = if name == LOG { header::RECORDS.min(last) } else { 0 };
    let place = match rng.below(8) {
        0..2 if name == LOG => rng.below(2) * header::LATEST + rng.below(32),
        0..5 => last.saturating_sub(rng.below(100)),
        _ => rng.between(first, last),
    };
    Some(small(place.min(last)))
}

impl<W: Workload> World<W> {
    /// None before there is anything to lose. A blank server with another identity is a new server.
    fn any_file(&mut self, at: usize) -> Option<String> {
        let has_entries = self.sites[at].promises.has_acknowledged
            || self.status(at).is_some_and(|it| it.commit.0 > 0);
        let mut names = self.sites[at].folder.names().expect("they can be read");
        let chance = |name: &str| match name {
            LOG => 1000,
            MARK | identity::FILE => 200,
            _ => snapshots::index_of(name).map_or(0, |_| 600),
        };
        names.retain(|name| self.rng.chance(chance(name)));
        self.rng.pick(&names).cloned().filter(|_| has_entries && self.clients.writes > 0)
    }

    /// Damages a file in up to three places. The server may be running.
    pub fn damage(&mut self, at: usize) {
        let Some(name) = self.any_file(at) else { return };
        for _ in 0..=self.rng.below(3) {
            self.damage_file(at, &name);
        }
    }

    pub fn damage_file(&mut self, at: usize, name: &str) {
        self.damaged = Some(at);
        let (folder, rng) = (&self.sites[at].folder, &mut self.rng);
        let before = folder.bytes(name);
        let Some(place) = place_in(&before, name, rng) else { return };
        let (kind, first) = (rng.below(6), place / SECTOR * SECTOR);
        let sector = first..before.len().min(first + SECTOR);
        log::debug!("damage of kind {kind} in {name} at {place} of {}", before.len());
        folder.edit(name, |bytes| match kind {
            0 => bytes[place] ^= 1 << rng.below(8),
            1 => bytes[sector].fill(0),
            2 => bytes[place..].fill(0),
            3 => bytes.truncate(place),
            // A write has gone to the wrong place.
            4 => bytes.copy_within(..sector.len(), first),
            _ => {}
        });
        if kind == 5 {
            folder.make_unreadable(name, place / SECTOR);
        }
    }

    /// A folder of another cluster with the same ids.
    fn stranger(&self, at: usize) -> MemoryFolder {
        let mut world = Self::new(0, 3, &self.workload);
        world.snapshot_bytes = 2_000;
        world.require_writes(40);
        world.sites[at % 3].folder.copy()
    }

    /// Stops a server, and removes a file or gives it the content of another time, server or cluster.
    pub fn swap(&mut self, at: usize) {
        let Some(name) = self.any_file(at).filter(|_| self.sites[at].process.is_some()) else {
            return;
        };
        self.sites[at].loses_power = false;
        self.crash(at);
        // Its first entries may not have reached the log yet, and then it is still blank.
        let loaded = || load::<W::Service>(&self.sites[at].folder, Vec::new(), None);
        if name == identity::FILE && loaded().is_ok_and(|it| it.content.is_blank()) {
            return;
        }
        let (other, folder) = (self.any_server(), self.sites[at].folder.clone());
        // The system has written the mark by the time an operator acts.
        folder.edit(MARK, |_| {});
        let (bytes, kind) = (folder.bytes(&name), self.rng.below(6));
        log::debug!("swap of kind {kind} for {name}");
        let earlier = self.rng.pick(&self.sites[at].earlier).map(|it| counterpart(it, &name));
        let new = match (kind, earlier) {
            (0 | 1, Some(earlier)) => Some(earlier),
            // The disk has lost the later writes to the second header and to the records.
            (2, Some(earlier)) if name == LOG => {
                let first = small(header::LATEST).min(earlier.len());
                Some([&bytes[..first], &earlier[first..]].concat())
            }
            (3, _) => Some(counterpart(&self.sites[other].folder, &name)),
            (4, _) => Some(counterpart(&self.stranger(at), &name)),
            _ => None,
        };
        match new {
            Some(new) => folder.edit(&name, |it| *it = new),
            None => folder.hide(&name),
        }
        (self.damaged, self.sites[at].original) = (Some(at), Some(Original { name, bytes }));
    }

    /// What the operator does if the damaged server refuses to start: put the right file back, replace
    /// the server, or restore the cluster from all its folders. None of these may lose a write.
    pub fn repair(&mut self) {
        let Some(at) = self.damaged.filter(|at| self.listed.contains(at)) else { return };
        self.crash(at);
        self.sites[at].has_refused = false;
        self.run_until("it starts or refuses", |world| {
            let site = &world.sites[at];
            site.process.is_some() || site.has_refused || site.down_until == u64::MAX
        });
        let site = &mut self.sites[at];
        if !site.has_refused || !self.listed.contains(&at) {
            return self.end_false_alarm_beside(at);
        }
        if let Some(Original { name, bytes }) =
            site.original.take().filter(|_| self.rng.chance(600))
        {
            site.folder.edit(&name, |it| *it = bytes);
            return;
        }
        if self.listed.len() > 2 && self.request.is_none() {
            self.replace(at);
            self.run(3_000);
            // The others may have torn writes, and then need the vote of this server.
            if self.leader().is_some() || self.request.is_none() {
                return;
            }
        }
        // A restore refuses a newest folder that is outvoted, so the operator first ends each false alarm.
        for at in self.listed.clone() {
            if differs::read(&self.sites[at].folder).is_ok_and(|it| it.is_some()) {
                self.keep_down(at);
                differs::write(&self.sites[at].folder, None).expect("the faults have ended");
            }
        }
        let source = self.stop_and_read(&self.listed.clone()).expect("a folder is whole");
        self.restore(&self.listed.clone(), &source);
    }

    /// An outvoted server gives its snapshot to nobody, also if it has the last copy. The operator, who
    /// knows that the states are equal, then ends the alarm, as a start without comparisons does.
    fn end_false_alarm_beside(&mut self, damaged: usize) {
        let [first, second] = self.listed[..] else { return };
        let other = if first == damaged { second } else { first };
        let is_outvoted = differs::read(&self.sites[other].folder).is_ok_and(|it| it.is_some());
        let waits = |world: &mut Self| {
            let process = world.sites[damaged].process.as_ref();
            process.is_some_and(|it| it.driver.has_unfit_leader())
        };
        if is_outvoted && self.reaches(waits) {
            self.crash(other);
            differs::write(&self.sites[other].folder, None).expect("the faults have ended");
        }
    }

    pub fn replace(&mut self, at: usize) {
        let change = Change::Replace { old: self.sites[at].id, new: self.list_new_server() };
        self.keep_down(at);
        self.change(change);
    }

    /// An incident: one kind of file is missing, short or unreadable on all servers, as after a failed
    /// move. They are started, and then the files are put back.
    pub fn hide_files_of_all(&mut self, _: usize, _: usize) {
        let (all, kind) = (self.listed.clone(), self.rng.below(3));
        let mut originals = Vec::new();
        self.crash_all(&all);
        for &at in &all {
            let folder = &self.sites[at].folder;
            let is_struck =
                |name: &String| if kind == 0 { name.starts_with("snapshot") } else { name == LOG };
            for name in folder.names().expect("they can be read").into_iter().filter(is_struck) {
                originals.push((at, folder.bytes(&name), name.clone()));
                match kind {
                    0 => folder.hide(&name),
                    1 => folder.edit(LOG, |bytes| bytes.truncate(small(header::RECORDS))),
                    _ => folder.make_unreadable(LOG, small(header::RECORDS) / SECTOR),
                }
            }
        }
        self.are_all_damaged = true;
        self.run(1_500);
        self.crash_all(&all);
        for (at, bytes, name) in originals {
            self.sites[at].folder.state().unreadable.clear();
            if kind < 2 {
                self.sites[at].folder.edit(&name, |it| *it = bytes);
            }
        }
    }
}
