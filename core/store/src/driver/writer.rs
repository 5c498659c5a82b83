//! The thread of the disk. Writes that arrive during a sync are synced together.

use crate::disk::Disk;
use crate::inbox::{Inbox, Incoming, Synced};
use crate::proposal::Proposal;
use kvraft_engine::raft::{Write, WriteId};
use std::io;
use std::sync::mpsc::{Receiver, Sender, channel};
use std::thread::{self, JoinHandle};
use std::time::Instant;

/// Writes in order, and the number of the last one.
type Group = (Vec<Write<Proposal>>, WriteId);

pub struct Writer {
    /// The writes of this turn.
    group: Group,
    groups: Sender<Group>,
    thread: JoinHandle<()>,
}

impl Writer {
    pub fn start(disk: Disk, inbox: Inbox) -> io::Result<Self> {
        let (groups, to_write) = channel();
        let work = move || write_to_disk(disk, &to_write, &inbox);
        let thread = thread::Builder::new().name("disk".into()).spawn(work)?;
        Ok(Self { group: Group::default(), groups, thread })
    }

    pub fn push(&mut self, id: WriteId, write: Write<Proposal>) {
        self.group.0.push(write);
        self.group.1 = id;
    }

    /// Passes the writes of this turn to the thread.
    pub fn flush(&mut self) {
        if !self.group.0.is_empty() {
            // If the thread has ended, its error is in the inbox.
            let _ = self.groups.send(std::mem::take(&mut self.group));
        }
    }

    /// Waits until the folder is released.
    pub fn finish(self) {
        drop(self.groups);
        let _ = self.thread.join();
    }
}

fn write_to_disk(mut disk: Disk, to_write: &Receiver<Group>, inbox: &Inbox) {
    while let Ok((mut writes, mut last)) = to_write.recv() {
        for (more, id) in to_write.try_iter() {
            writes.extend(more);
            last = id;
        }
        let began = Instant::now();
        let outcome = disk.append(&writes);
        let has_failed = outcome.is_err();
        let synced = Synced { last, took: began.elapsed(), log_bytes: disk.log_bytes() };
        // After a failed sync, a later one may succeed although data is lost. So there is none.
        if !inbox.send(Incoming::Synced(outcome.map(|()| synced))) || has_failed {
            return;
        }
    }
}
