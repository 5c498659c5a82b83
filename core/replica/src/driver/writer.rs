//! Passes writes to the worker of the log. Those that arrive during a sync are synced together.

use super::Driver;
use crate::disk::{Disk, Facts};
use crate::host::Worker;
use crate::identity::Identity;
use crate::inbox::{Incoming, Synced};
use crate::locked;
use crate::proposal::size_of_write;
use crate::service::{Proposal, Service};
use kvraft_engine::raft::{Write, WriteId};
use std::io;
use std::sync::{Arc, Mutex};
use std::time::Instant;

/// What one or several turns have asked of the disk.
#[derive(Default)]
pub struct Group<S: Service> {
    /// It is saved before the writes.
    pub identity: Option<Identity>,
    pub writes: Vec<Write<Proposal<S>>>,
    /// Whether to check the log's name, and to sync its header and its mark even without writes.
    pub is_check: bool,
    /// These are as at the end of the last turn.
    number: u64,
    last: WriteId,
    entry_bytes: u64,
    facts: Facts,
}

struct Shared<S: Service> {
    waiting: Mutex<Option<Group<S>>>,
    /// None after an error.
    disk: Mutex<Option<Disk<S>>>,
}

pub struct Writer<S: Service> {
    /// The group of this turn.
    pub group: Group<S>,
    shared: Arc<Shared<S>>,
    last: WriteId,
    /// The numbers of the last groups that were passed on, and that are durable.
    passed: u64,
    synced: u64,
    /// The number of the last group with an identity.
    with_identity: u64,
    /// The time at which the disk began its current work.
    busy_since: u64,
    /// The sizes of all entries that were pushed, and of those that are durable.
    entry_bytes: u64,
    synced_bytes: u64,
}

impl<S: Service> Writer<S> {
    pub fn new(disk: Disk<S>) -> Self {
        let shared = Arc::new(Shared { waiting: Mutex::default(), disk: Mutex::new(Some(disk)) });
        let (group, last) = (Group::default(), WriteId::default());
        Self {
            group,
            shared,
            last,
            passed: 0,
            synced: 0,
            with_identity: 0,
            busy_since: 0,
            entry_bytes: 0,
            synced_bytes: 0,
        }
    }

    pub fn push(&mut self, id: WriteId, write: Write<S::Proposal>) {
        self.entry_bytes += size_of_write(&write) as u64;
        self.group.writes.push(write);
        self.last = id;
    }

    pub fn save(&mut self, identity: Identity) {
        (self.group.identity, self.with_identity) = (Some(identity), self.passed + 1);
    }

    pub fn has_saved_identity(&self) -> bool {
        self.with_identity <= self.synced
    }

    pub fn note_synced(&mut self, synced: &Synced, now: u64) {
        (self.synced, self.synced_bytes, self.busy_since) =
            (synced.number, synced.entry_bytes, now);
    }

    /// The driver has not looked at the disk for these ticks.
    pub fn excuse(&mut self, ticks: u64) {
        self.busy_since += ticks;
    }

    pub fn unsynced_bytes(&self) -> u64 {
        self.entry_bytes - self.synced_bytes
    }

    /// The ticks for which the disk has worked without a result.
    pub fn busy_for(&self, now: u64) -> u64 {
        if self.synced < self.passed { now - self.busy_since } else { 0 }
    }
}

impl<S: Service> Driver<S> {
    /// Passes the group of this turn to the worker.
    pub(super) fn flush(&mut self) {
        let writer = &mut self.writer;
        let Group { identity, writes, is_check, .. } = std::mem::take(&mut writer.group);
        if identity.is_none() && writes.is_empty() && !is_check {
            return;
        }
        if writer.synced == writer.passed {
            writer.busy_since = self.now;
        }
        writer.passed += 1;
        let mut waiting = locked(&writer.shared.waiting);
        let (has_job, group) = (waiting.is_some(), waiting.get_or_insert_default());
        group.identity = identity.or(group.identity.take());
        group.writes.extend(writes);
        group.is_check |= is_check;
        (group.number, group.last, group.entry_bytes) =
            (writer.passed, writer.last, writer.entry_bytes);
        let snapshot = self.snapshots.file.as_ref().map(|file| file.checksum());
        group.facts = Facts { commit: self.raft.commit_index(), loss: self.votes.loss, snapshot };
        drop(waiting);
        if !has_job {
            let shared = writer.shared.clone();
            self.host.spawn(Worker::Log, Box::new(move || shared.work().map(Incoming::Synced)));
        }
    }
}

impl<S: Service> Shared<S> {
    fn work(&self) -> Option<io::Result<Synced>> {
        let (group, disk) = (locked(&self.waiting).take()?, locked(&self.disk).take()?);
        Some(self.write(disk, &group))
    }

    fn write(&self, mut disk: Disk<S>, group: &Group<S>) -> io::Result<Synced> {
        if group.is_check {
            disk.check()?;
        }
        if let Some(identity) = &group.identity {
            identity.save(&*disk.folder)?;
            disk.set_seal(identity.seal());
        }
        let began = Instant::now();
        let (mut disk, cleanup) = disk.append(&group.writes, group.facts)?;
        let (took, log_bytes) = (began.elapsed(), disk.log_bytes());
        if group.is_check {
            disk.sync_mark()?;
        }
        *locked(&self.disk) = Some(disk);
        let Group { number, last, entry_bytes, .. } = *group;
        Ok(Synced { number, last, entry_bytes, took, log_bytes, cleanup })
    }
}
