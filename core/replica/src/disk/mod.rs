//! A folder as the disk of a server. It contains the state that Raft must not lose: term and vote,
//! the log, the latest snapshot.
//!
//! A start keeps what is whole. If entries may be lost, that is noted as a [`Loss`]; if not even the
//! term and the extent of the loss are known, the folder is refused. The damage may pass, or the
//! operator may put a file back, so a damaged log is replaced only when Raft writes, and entries
//! whose snapshot is lost stay until a leader sends others.
//!
//! A snapshot has a file of its own. When that is durable, a new log with all remaining state
//! replaces the old one at once. Logs of earlier formats and damaged ones are replaced in the same way.

pub mod folder;

pub mod system;

pub mod files;

pub mod new_file;

pub mod durable;

pub mod unreadable;

pub mod cursor;

mod records;

pub mod mark;

pub mod differs;

pub mod last_program;

pub mod lost_folder;

pub mod header;

pub mod snapshots;

pub mod log_file;

pub mod load;

#[cfg(test)]
mod tests;

use crate::loss::Loss;
use crate::service::Service;
use durable::{apply, base, without_entries};
pub use durable::{last, membership};
use files::{cannot, wrong};
use folder::Folder;
use kvraft_engine::raft::Write;
use kvraft_engine::rng::Rng;
use kvraft_engine::types::{EntryId, LogIndex, NodeId};
use load::{Loaded, Log};
use log_file::{Content, LogFile};
use mark::{MARK, Mark, MarkFile};
use snapshots::SnapshotFile;
use std::io;
use std::sync::Arc;

/// The name of the log in its folder.
pub const LOG: &str = "raft.log";

/// Frees memory and files, which takes longer than the next write should wait.
pub type Cleanup = Box<dyn FnOnce() + Send>;

/// What the header of the log says besides the state of Raft.
#[derive(Clone, Copy, Default)]
pub struct Facts {
    pub commit: LogIndex,
    pub loss: Option<Loss>,
    /// The checksum of the snapshot's file.
    pub snapshot: Option<u64>,
}

/// The disk of one server.
pub struct Disk<S: Service> {
    id: NodeId,
    pub folder: Arc<dyn Folder>,
    log: LogFile,
    mark: MarkFile,
    content: Content<S>,
    salts: Rng,
    /// Whether the log lacks records, so that no other can follow them.
    is_damaged: bool,
    /// Whether `content` has entries that Raft does not have, because their snapshot is lost.
    has_lost_snapshot: bool,
}

impl<S: Service> Disk<S> {
    /// Prepares a folder for writes that continue what is usable of it. `seal` is its identity's.
    pub fn open(
        folder: Arc<dyn Folder>,
        (id, seal): (NodeId, u64),
        loaded: &mut Loaded<S>,
        seed: u64,
    ) -> io::Result<Self> {
        let (mut content, mut salts) = (loaded.content.clone(), Rng::new(seed));
        let (base, has_lost_snapshot) = (base(&content.durable).index, loaded.has_lost_snapshot());
        files::remove(&*folder, |name| name.ends_with(files::UNFINISHED));
        // Format 2 has its snapshot in the log.
        if base > LogIndex::ZERO && loaded.snapshot.is_none() && !has_lost_snapshot {
            let file = SnapshotFile::write(&*folder, base, loaded.machine.image())?;
            content.ties.snapshot = Some(loaded.snapshot.insert(file).checksum());
        }
        content.ties.seal = seal;
        let named = |error| cannot("write", &folder.path().join(LOG), &error);
        let log = match &loaded.log {
            Log::Whole(place) => LogFile::reopen(&*folder, place, &content).map_err(named)?,
            Log::Damaged(header) => LogFile::hold(&*folder, header.clone()).map_err(named)?,
            Log::Outdated | Log::BeyondRepair | Log::Foreign => {
                if loaded.damage.as_ref().is_some_and(|(name, _)| name == LOG) {
                    keep_copy(&*folder)?;
                }
                content.ties.generation += 1;
                LogFile::create(&*folder, id, salts.draw(), &content)?
            }
        };
        // Until the next write, a copy of the log from before its loss may be put back.
        let may_return = content.loss.is_some() && !matches!(loaded.log, Log::Whole(_));
        let reached = if may_return { loaded.synced } else { log.mark().reached };
        // A blank log proves nothing, and its seal may still change.
        let reached = if content.is_blank() { (0, 0) } else { reached };
        let mark = MarkFile::create(&*folder, Mark { seal, reached })?;
        if content.loss.is_none() && !has_lost_snapshot {
            snapshots::remove(&*folder, |index| index != base);
        }
        let is_damaged = matches!(loaded.log, Log::Damaged(_));
        Ok(Self { id, folder, log, mark, content, salts, is_damaged, has_lost_snapshot })
    }

    /// The bytes of the log.
    pub fn log_bytes(&self) -> u64 {
        self.log.bytes()
    }

    /// For the following writes, after the identity has changed.
    pub fn set_seal(&mut self, seal: u64) {
        self.content.ties.seal = seal;
    }

    /// Fails if the log was deleted or replaced.
    pub fn check(&self) -> io::Result<()> {
        self.log.check_name(&*self.folder)
    }

    pub fn sync_mark(&mut self) -> io::Result<()> {
        self.mark.sync().map_err(|error| cannot("write", &self.folder.path().join(MARK), &error))
    }

    /// Makes these writes durable, in this order. The file of a snapshot must be there.
    ///
    /// An error consumes the disk: after a failed sync, another may succeed although data is lost.
    pub fn append(
        mut self,
        writes: &[Write<S::Proposal>],
        facts: Facts,
    ) -> io::Result<(Self, Option<Cleanup>)> {
        let is_refilled = self.has_lost_snapshot
            && writes.iter().any(|write| !matches!(write, Write::HardState { .. }));
        let known =
            last(&self.content.durable).max(self.content.loss.map_or(EntryId::ZERO, |it| it.last));
        let has_news = !writes.is_empty() || facts.loss.is_some_and(|loss| loss.last > known);
        let is_repair = is_refilled || (self.is_damaged && has_news);
        let is_new = is_repair || writes.iter().any(|write| matches!(write, Write::Snapshot(_)));
        let before = is_new.then(|| self.content.durable.clone());
        if is_refilled {
            self.content.durable = without_entries(&self.content.durable);
            self.has_lost_snapshot = false;
        }
        for write in writes {
            apply(&mut self.content.durable, write)
                .map_err(|why| wrong(self.folder.path(), why))?;
        }
        self.content.loss = facts.loss;
        if !self.has_lost_snapshot {
            (self.content.commit, self.content.ties.snapshot) = (facts.commit, facts.snapshot);
        }
        if is_repair {
            keep_copy(&*self.folder)?;
            self.is_damaged = false;
        }
        let mut cleanup: Option<Cleanup> = None;
        if is_new {
            // While the old log is open, the rename need not wait until its room is freed.
            let old = self.folder.replaces_open_files().then_some(self.log);
            self.content.ties.generation += 1;
            self.log = LogFile::create(&*self.folder, self.id, self.salts.draw(), &self.content)?;
            let (folder, base) = (self.folder.clone(), base(&self.content.durable).index);
            cleanup = Some(Box::new(move || {
                drop((old, before));
                snapshots::remove(&*folder, |index| index < base);
            }));
        } else if !self.is_damaged {
            let outcome = match writes {
                [] => self.log.settle(&self.content),
                _ => self.log.append(writes, &self.content),
            };
            outcome.map_err(|error| cannot("write", &self.folder.path().join(LOG), &error))?;
        }
        if has_news {
            let named = |error| cannot("write", &self.folder.path().join(MARK), &error);
            self.mark.write(self.log.mark()).map_err(named)?;
        }
        Ok((self, cleanup))
    }
}

/// What follows the damage may be the last copy of some entries, if other disks have failed too.
fn keep_copy(folder: &dyn Folder) -> io::Result<()> {
    let name = files::free_name(folder, &format!("{LOG}.damaged"))?;
    files::copy(folder, LOG, &name)?;
    log::warn!("the log as it was is kept as {}", folder.path().join(name).display());
    Ok(())
}
