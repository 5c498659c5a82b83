//! Keeps the log short, and the snapshot whole. A worker encodes and writes a copy of the state,
//! while the server goes on. Raft hears of the snapshot when its file is durable, and has been read
//! back. If that fails, the log stays.
//!
//! An outvoted server gives its snapshot to nobody, so a follower that is behind needs its log. It
//! *holds* each snapshot until more entries have followed, and only then removes the entries before it.

use super::{CHECK_TICKS, Driver};
use crate::disk::snapshots::{self, SnapshotFile};
use crate::host::Worker;
use crate::inbox::Incoming;
use crate::service::{Data, Service};
use crate::unfit::Unfit;
use kvraft_engine::raft::Input;
use kvraft_engine::types::LogIndex;
use std::io;
use std::sync::Arc;

/// A leader keeps this many bytes of compacted entries for followers that catch up, or more if the
/// snapshot is larger, as far as its memory allows.
const KEPT_BYTES: u64 = 64 << 20;

/// The chunks that one check reads.
const CHECKED_CHUNKS: u64 = 4;

/// A snapshot that has failed is tried again after this many times its duration, and a second. The pause
/// is no longer than the failures have lasted, because a hanging disk may have prolonged one attempt.
const PAUSE_FACTOR: u64 = 20;

/// A snapshot that could not be encoded or read back.
pub struct Failed {
    pub why: String,
    /// The ticks at which the first attempt began, and at which the next one begins.
    since: u64,
    retry_at: u64,
}

#[derive(Default)]
pub struct Snapshots {
    /// The file of Raft's snapshot.
    pub file: Option<Arc<SnapshotFile>>,
    pub is_damaged: bool,
    /// The size of the data when the last snapshot began, and of the entries applied since.
    pub data_bytes: u64,
    pub applied_bytes: u64,
    /// The size of the entries in the snapshot that was begun, until Raft hears of it.
    under_way: Option<u64>,
    /// Whether that snapshot replaces the damaged file under the same name.
    is_rewrite: bool,
    /// The damaged file was still open, so it is replaced after the next check.
    is_postponed: bool,
    /// The snapshot that was begun, once it is durable.
    pub saved: Option<SnapshotFile>,
    /// A durable snapshot that has not replaced its entries yet, and the size of those.
    held: Option<(SnapshotFile, u64)>,
    /// The tick at which the last snapshot began, and its last entry.
    began: u64,
    index: LogIndex,
    /// The first failure since this server's last own snapshot.
    pub failed: Option<Failed>,
    /// The number of chunks that were checked.
    checked: u64,
}

impl Snapshots {
    /// The size of the latest snapshot.
    pub fn bytes(&self) -> u64 {
        self.file.as_ref().map_or(0, |file| file.bytes)
    }

    pub fn is_under_way(&self) -> bool {
        self.under_way.is_some()
    }

    /// Whether the file with this index is being written.
    pub fn is_writing(&self, index: LogIndex) -> bool {
        self.is_under_way() && self.index == index
    }

    /// The size of the applied entries in the log.
    pub fn log_bytes(&self) -> u64 {
        self.under_way.unwrap_or(0) + self.held.as_ref().map_or(0, |it| it.1) + self.applied_bytes
    }

    pub fn replace(&mut self, file: SnapshotFile) {
        (self.file, self.is_damaged) = (Some(Arc::new(file)), false);
    }
}

impl<S: Service> Driver<S> {
    /// The log lacks the first state if that is large, or if release 0.1.4 began the log. A later
    /// program may have another, so a server takes its first snapshot at once. Entries wait for that.
    pub(super) fn lacks_first_snapshot(&self) -> bool {
        let Snapshots { file, failed, .. } = &self.snapshots;
        S::IS_OF_USER && file.is_none() && failed.is_none() && self.machine.data.is_settled()
    }

    /// The memory has room for only one worker's copy at a time.
    pub(super) fn has_copy_of_state(&self) -> bool {
        self.snapshots.under_way.is_some() || self.comparison.has_copy()
    }

    pub(super) fn keep_log_short(&mut self) {
        // The log may grow as large as the snapshot, so that a large store is not written again
        // and again for a few entries.
        let most = self.options.snapshot_bytes.max(self.snapshots.bytes());
        let budget = self.log_budget();
        let kept = most.max(KEPT_BYTES.min(self.service.bytes_max())).min(budget.kept());
        if let Some(file) = self.snapshots.saved.take() {
            self.snapshots.held = Some((file, self.snapshots.under_way.take().unwrap_or(0)));
        }
        if self.snapshots.held.as_ref().is_some_and(|(file, _)| self.holds(file, kept)) {
            self.snapshots.failed = None;
            return;
        } else if let Some((file, _)) = self.snapshots.held.take() {
            // With the first entry, a late server would begin from its own first state.
            let kept = if self.lacks_first_snapshot() { 0 } else { kept };
            self.raft.set_kept_bytes(usize::try_from(kept).unwrap_or(usize::MAX));
            self.snapshots.failed = None;
            // A later snapshot may have come from the leader meanwhile.
            if file.index >= self.raft.log().base().index {
                self.compact(file);
            }
        }
        let Snapshots { data_bytes, applied_bytes, .. } = self.snapshots;
        let needs_repair = self.snapshots.is_damaged && !self.snapshots.is_postponed;
        let needless = (data_bytes + applied_bytes).saturating_sub(2 * self.machine.bytes());
        let has_shrunk = self.machine.data.bytes().is_some_and(|bytes| bytes < data_bytes)
            && needless > self.options.snapshot_bytes;
        let waits = self.comparison.delays_snapshot();
        let is_long = applied_bytes > budget.compaction() || (applied_bytes > most && !waits);
        let is_due = match &self.snapshots.failed {
            Some(failed) => self.now >= failed.retry_at,
            None => is_long || has_shrunk || needs_repair || self.owes_snapshot(),
        };
        if !is_due && !self.lacks_first_snapshot() && !self.owes_last_snapshot() {
            return;
        }
        self.give_up_agreed_copy();
        // A borrowed snapshot with the same index would have the same name.
        if !self.has_copy_of_state() && !self.receives_loan(self.applying.last) {
            self.begin_snapshot();
        }
    }

    /// Whether this snapshot waits until half of `kept` bytes have followed it. A restart loses such a
    /// snapshot, so the whole log has a limit too.
    fn holds(&self, file: &SnapshotFile, kept: u64) -> bool {
        let snapshots = &self.snapshots;
        let has_whole_file = snapshots.file.is_some() && !snapshots.is_damaged;
        self.unfit() == Some(Unfit::Outvoted)
            && has_whole_file
            && file.index > self.raft.log().base().index
            && !self.owes_snapshot()
            && snapshots.applied_bytes < kept / 2
            && snapshots.log_bytes() < 2 * kept
    }

    /// Lets a durable snapshot replace its entries, which are applied.
    pub(super) fn compact(&mut self, file: SnapshotFile) {
        let up_to = file.index;
        self.snapshots.replace(file);
        // If it only replaces a damaged file, Raft writes nothing, but the checksum may differ.
        self.writer.group.is_check |= up_to == self.raft.log().base().index;
        self.step(Input::Compact { up_to, data: Arc::default() });
    }

    fn begin_snapshot(&mut self) {
        self.comparison.snapshot_began();
        let snapshots = &mut self.snapshots;
        (snapshots.data_bytes, snapshots.began) = (self.machine.bytes(), self.now);
        snapshots.under_way = Some(std::mem::take(&mut snapshots.applied_bytes));
        let (folder, index, image) =
            (self.folder.clone(), self.applying.last, self.machine.image());
        snapshots.index = index;
        snapshots.is_rewrite = snapshots.file.as_ref().is_some_and(|file| file.index == index);
        let write = move || Some(Incoming::Saved(SnapshotFile::write(&*folder, index, image)));
        self.host.spawn(Worker::Snapshot, Box::new(write));
    }

    pub(super) fn note_saved(&mut self, outcome: io::Result<SnapshotFile>) -> io::Result<()> {
        let snapshots = &mut self.snapshots;
        match outcome {
            Ok(file) => snapshots.saved = Some(file),
            // On Windows, an upload that has not closed the damaged file yet prevents its replacement.
            Err(error)
                if snapshots.is_rewrite
                    && error.kind() == io::ErrorKind::PermissionDenied
                    && !self.folder.replaces_open_files() =>
            {
                log::warn!("{error}. It is tried again");
                snapshots.applied_bytes += snapshots.under_way.take().unwrap_or(0);
                snapshots.is_postponed = true;
            }
            // The system's own errors have other kinds.
            Err(error)
                if [io::ErrorKind::Other, io::ErrorKind::InvalidData].contains(&error.kind()) =>
            {
                snapshots.applied_bytes += snapshots.under_way.take().unwrap_or(0);
                let first =
                    || Failed { why: error.to_string(), since: snapshots.began, retry_at: 0 };
                let failed = snapshots.failed.get_or_insert_with(first);
                let pause = PAUSE_FACTOR * (self.now - snapshots.began);
                failed.retry_at = self.now + CHECK_TICKS + pause.min(self.now - failed.since);
            }
            Err(error) => return Err(error),
        }
        Ok(())
    }

    /// Reads the next chunks of the snapshot, to find damage while the state is still in memory.
    pub(super) fn check_snapshot(&mut self) {
        self.snapshots.is_postponed = false;
        // A check of a damaged file would keep it open while it is replaced.
        let file = self.snapshots.file.clone().filter(|_| !self.snapshots.is_damaged);
        let Some(file) = file else { return };
        let (folder, first) = (self.folder.clone(), self.snapshots.checked);
        let count = file.bytes.div_ceil(file.chunk_bytes);
        self.snapshots.checked += CHECKED_CHUNKS;
        let check = move || {
            let mut numbers = first..first + CHECKED_CHUNKS.min(count);
            let error = numbers.find_map(|number| file.chunk(&*folder, number % count).err())?;
            Some(Incoming::Unreadable(file, error))
        };
        self.host.spawn(Worker::Transfer, Box::new(check));
    }

    pub(super) fn note_unreadable(&mut self, file: &Arc<SnapshotFile>, error: &io::Error) {
        self.end_uploads(|_, upload| Arc::ptr_eq(&upload.file, file));
        let is_current = self.snapshots.file.as_ref().is_some_and(|it| Arc::ptr_eq(it, file));
        if is_current && !std::mem::replace(&mut self.snapshots.is_damaged, true) {
            let path = self.options.folder.join(snapshots::name(file.index));
            log::error!("{} is damaged: {error}. It is written again from memory", path.display());
        }
    }
}
