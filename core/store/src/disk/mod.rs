//! A folder as the disk of a server. It contains the state that Raft must not lose: term and vote,
//! the log, the latest snapshot.
//!
//! A start keeps what is whole. If entries may be lost, that is noted as a [`Loss`]; if not even the
//! term and the extent of the loss are known, the folder is refused.
//!
//! A snapshot has a file of its own. When that is durable, a new log with all remaining state
//! replaces the old one at once. Logs of earlier formats and damaged ones are replaced in the same way.

pub mod folder;

pub mod system;

pub mod files;

mod durable;

mod format2;

mod records;

pub mod header;

pub mod snapshots;

pub mod log_file;

pub mod load;

#[cfg(test)]
mod tests;

use crate::loss::Loss;
use crate::proposal::Proposal;
use durable::{apply, base};
use files::{cannot, wrong};
use folder::Folder;
use kvraft_engine::raft::Write;
use kvraft_engine::rng::Rng;
use kvraft_engine::types::{LogIndex, NodeId};
use load::Loaded;
use log_file::{Content, LogFile};
use snapshots::SnapshotFile;
use std::io;
use std::sync::Arc;

/// The name of the log in its folder.
pub const LOG: &str = "raft.log";

/// Frees memory and files, which takes longer than the next write should wait.
pub type Cleanup = Box<dyn FnOnce() + Send>;

/// The disk of one server.
pub struct Disk {
    id: NodeId,
    pub folder: Arc<dyn Folder>,
    log: LogFile,
    content: Content,
    salts: Rng,
}

impl Disk {
    /// Prepares a folder for writes that continue what was loaded from it.
    pub fn open(
        folder: Arc<dyn Folder>,
        id: NodeId,
        loaded: &mut Loaded,
        seed: u64,
    ) -> io::Result<Self> {
        let (content, mut salts) = (loaded.content.clone(), Rng::new(seed));
        let base = base(&content.durable).index;
        files::remove(&*folder, |name| name.ends_with(files::UNFINISHED));
        if loaded.damage.is_some() {
            // What follows the damage may be the last copy, if other disks have failed too.
            files::copy(&*folder, LOG, &format!("{LOG}.damaged"))?;
        }
        if base > LogIndex::ZERO && loaded.snapshot.is_none() {
            loaded.snapshot = Some(SnapshotFile::write(&*folder, base, loaded.machine.image())?);
        }
        let log = match &loaded.place {
            Some(place) => LogFile::reopen(&*folder, place, &content)
                .map_err(|error| cannot("write", &folder.path().join(LOG), &error))?,
            None => LogFile::create(&*folder, id, salts.draw(), &content)?,
        };
        if content.loss.is_none() {
            snapshots::remove(&*folder, |index| index != base);
        }
        Ok(Self { id, folder, log, content, salts })
    }

    /// The bytes of the log.
    pub fn log_bytes(&self) -> u64 {
        self.log.bytes()
    }

    /// Fails if the log was deleted or replaced.
    pub fn check(&self) -> io::Result<()> {
        self.log.check_name(&*self.folder)
    }

    /// Makes these writes durable, in this order. The file of a snapshot must be there.
    ///
    /// An error consumes the disk: after a failed sync, another may succeed although data is lost.
    pub fn append(
        mut self,
        writes: &[Write<Proposal>],
        commit: LogIndex,
        loss: Option<Loss>,
    ) -> io::Result<(Self, Option<Cleanup>)> {
        let has_snapshot = writes.iter().any(|write| matches!(write, Write::Snapshot(_)));
        let before = has_snapshot.then(|| self.content.durable.clone());
        for write in writes {
            apply(&mut self.content.durable, write)
                .map_err(|why| wrong(self.folder.path(), why))?;
        }
        (self.content.commit, self.content.loss) = (commit, loss);
        if !has_snapshot {
            let outcome = match writes {
                [] => self.log.settle(&self.content),
                _ => self.log.append(writes, &self.content),
            };
            outcome.map_err(|error| cannot("write", &self.folder.path().join(LOG), &error))?;
            return Ok((self, None));
        }
        // While the old log is open, the rename need not wait until its room is freed.
        let old = self.folder.replaces_open_files().then_some(self.log);
        self.log = LogFile::create(&*self.folder, self.id, self.salts.draw(), &self.content)?;
        let (folder, base) = (self.folder.clone(), base(&self.content.durable).index);
        let cleanup = move || {
            drop((old, before));
            snapshots::remove(&*folder, |index| index < base);
        };
        Ok((self, Some(Box::new(cleanup))))
    }
}
