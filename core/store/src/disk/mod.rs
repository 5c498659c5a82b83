//! A folder as the disk of a server. It contains the state that Raft must not lose: term and vote,
//! the log, the latest snapshot.
//!
//! The file `raft.log` begins with the name of its format, the number of the server, and a salt.
//! Then come [`records`]. The first one names the snapshot that the log continues. A restart cuts
//! off a torn last record. Any other damage is an error, because votes and acknowledged entries may
//! be lost, and the server must not take part as if it had never given them.
//!
//! A snapshot has a file of its own. When that is durable, a new log with all remaining state
//! replaces the old one at once.

mod durable;

pub mod files;

mod format2;

mod records;

pub mod snapshots;

#[cfg(test)]
mod tests;

use crate::codec::from_bytes;
use crate::proposal::Proposal;
use crate::random;
use durable::apply;
use files::{cannot, damaged, wrong};
use kvraft_engine::raft::{Durable, Snapshot, Write};
use kvraft_engine::types::{LogIndex, NodeId};
use records::{Found, Records};
use snapshots::SnapshotFile;
use std::fs::{self, File, OpenOptions};
use std::io::{self, Seek, SeekFrom, Write as _};
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::thread;

/// The name of the log in its folder.
pub const LOG: &str = "raft.log";

const MAGIC: [u8; 8] = *b"KVRAFT-3";
/// The end of `MAGIC` and the number of the server, in every format.
const OWNER_END: usize = 12;
/// The end of the salt.
const HEADER: usize = 20;

/// The file grows by this many zeros at a time. A sync that only overwrites is faster, because the
/// file system need not record a new length.
const ROOM: usize = 256 << 10;

/// The content of the first record: the snapshot's stand-in, and the state after it.
type First = (Option<Arc<Snapshot>>, Vec<Write<Proposal>>);

/// The disk of one server.
#[derive(Debug)]
pub struct Disk {
    id: NodeId,
    folder: PathBuf,
    log: Log,
    /// The content of the files. It shares its entries with the server's log.
    durable: Durable<Proposal>,
    /// Locked as long as this server runs, because a second server with the same disk would vote
    /// twice.
    _lock: File,
}

/// The open log file.
#[derive(Debug)]
struct Log {
    /// Positioned at `end`.
    file: File,
    salt: u64,
    /// The position after the last record.
    end: u64,
    /// The length of the file. From `end` to here it has zeros.
    length: u64,
    /// The last record, kept for its memory.
    record: Vec<u8>,
}

impl Disk {
    /// The disk of server `id` in `folder`. The folder is created if it does not exist.
    ///
    /// `admit` sees the state while the folder is locked and before anything in it is changed. Its
    /// second argument says whether the log has today's format; none if there is no log.
    pub fn open<T>(
        folder: &Path,
        id: NodeId,
        admit: impl FnOnce(&Durable<Proposal>, Option<bool>) -> io::Result<T>,
    ) -> io::Result<(Self, T)> {
        let lock = lock(folder)?;
        let path = folder.join(LOG);
        let (mut durable, is_current, place) = match fs::read(&path) {
            Ok(bytes) => {
                let (durable, place) = read(folder, &bytes, id)?;
                (durable, Some(place.is_some()), place)
            }
            Err(error) if error.kind() == io::ErrorKind::NotFound => {
                if snapshots::exist(folder) {
                    return Err(damaged(&path, "is missing"));
                }
                (Durable::default(), None, None)
            }
            Err(error) => return Err(cannot("read", &path, &error)),
        };
        let admitted = admit(&durable, is_current)?;
        snapshots::remove(folder, |index| index.is_none() || index != base(&durable));
        let log = if let Some((salt, end)) = place {
            Log::reopen(&path, salt, end).map_err(|error| cannot("write", &path, &error))?
        } else {
            // In format 2, the log has the data of its snapshot.
            if let Some(snapshot) = durable.snapshot.as_mut().map(Arc::make_mut) {
                let data = [snapshot.data.to_vec()];
                snapshot.data = SnapshotFile::write(folder, snapshot.last.index, data)?.stand_in();
            }
            Log::create(folder, id, &durable)?
        };
        Ok((Self { id, folder: folder.into(), log, durable, _lock: lock }, admitted))
    }

    /// The state from which a server starts.
    pub fn durable(&self) -> &Durable<Proposal> {
        &self.durable
    }

    /// The bytes of the log.
    pub fn log_bytes(&self) -> u64 {
        self.log.end
    }

    /// Makes these writes durable, in this order. The file of a snapshot must be there. After an error, it is not known which of them are
    /// durable, and the server must stop.
    pub fn append(&mut self, writes: &[Write<Proposal>]) -> io::Result<()> {
        let has_snapshot = writes.iter().any(|write| matches!(write, Write::Snapshot(_)));
        let before = has_snapshot.then(|| self.durable.clone());
        for write in writes {
            apply(&mut self.durable, write).map_err(|why| wrong(&self.folder, why))?;
        }
        let Some(before) = before else {
            let outcome = self.log.append(writes);
            return outcome.map_err(|error| cannot("write", &self.folder.join(LOG), &error));
        };
        let log = Log::create(&self.folder, self.id, &self.durable)?;
        let old = (std::mem::replace(&mut self.log, log), before);
        let (folder, base) = (self.folder.clone(), base(&self.durable));
        // Freeing a long log and large files takes longer than the next write should wait. What is
        // left over is removed after the next snapshot or start.
        let _ = thread::Builder::new().spawn(move || {
            drop(old);
            snapshots::remove(&folder, |index| index.is_some() && index < base);
        });
        Ok(())
    }
}

impl Log {
    /// Writes a new log with this state, and replaces the old one by it.
    fn create(folder: &Path, id: NodeId, durable: &Durable<Proposal>) -> io::Result<Self> {
        let Durable { current_term, voted_for, snapshot, log } = durable;
        let first = base(durable).unwrap_or_default().next();
        let writes = vec![
            Write::HardState { current_term: *current_term, voted_for: *voted_for },
            Write::Log { first, entries: log.iter().cloned().collect() },
        ];
        let (salt, mut record, content): (_, _, First) =
            (random::number()?, Vec::new(), (snapshot.clone(), writes));
        records::encode(&mut record, salt, HEADER as u64, &content)?;
        let parts = [&MAGIC[..], &id.0.to_le_bytes(), &salt.to_le_bytes(), &record];
        let file = files::replace(&folder.join(LOG), parts)?;
        let end = (HEADER + record.len()) as u64;
        Ok(Self { file, salt, end, length: end, record: Vec::new() })
    }

    /// Opens a log, and cuts off what follows its last whole record.
    fn reopen(path: &Path, salt: u64, end: u64) -> io::Result<Self> {
        let mut file = OpenOptions::new().write(true).open(path)?;
        file.set_len(end)?;
        // The last process may have been killed between a write or a renaming and its sync.
        file.sync_all()?;
        files::sync_name(path)?;
        file.seek(SeekFrom::Start(end))?;
        Ok(Self { file, salt, end, length: end, record: Vec::new() })
    }

    fn append(&mut self, writes: &[Write<Proposal>]) -> io::Result<()> {
        records::encode(&mut self.record, self.salt, self.end, &writes)?;
        self.file.write_all(&self.record)?;
        self.end += self.record.len() as u64;
        if self.end > self.length {
            self.file.write_all(&vec![0; ROOM])?;
            self.file.seek(SeekFrom::Start(self.end))?;
            self.length = self.end + ROOM as u64;
            self.record = Vec::new();
        }
        self.file.sync_data()
    }
}

fn base(durable: &Durable<Proposal>) -> Option<LogIndex> {
    durable.snapshot.as_ref().map(|snapshot| snapshot.last.index)
}

fn lock(folder: &Path) -> io::Result<File> {
    let create = || {
        let missing: Vec<&Path> = folder.ancestors().take_while(|one| !one.exists()).collect();
        fs::create_dir_all(folder)?;
        let mut named = missing.into_iter().filter(|one| !one.as_os_str().is_empty());
        named.try_for_each(files::sync_name)?;
        File::create(folder.join("lock"))
    };
    let lock = create().map_err(|error| cannot("write", folder, &error))?;
    match lock.try_lock() {
        Ok(()) => Ok(lock),
        Err(fs::TryLockError::WouldBlock) => Err(wrong(folder, "is in use by another process")),
        Err(fs::TryLockError::Error(error)) => Err(cannot("lock", folder, &error)),
    }
}

/// The state in a log. If that has today's format, also its salt and the end of its records.
#[expect(clippy::type_complexity, reason = "it has one caller")]
fn read(
    folder: &Path,
    bytes: &[u8],
    id: NodeId,
) -> io::Result<(Durable<Proposal>, Option<(u64, u64)>)> {
    let path = folder.join(LOG);
    let damage = |at: usize| damaged(&path, format!("is damaged at byte {at}"));
    if check_header(bytes, id).map_err(|why| wrong(&path, why))? == format2::MAGIC {
        return Ok((format2::replay(bytes, OWNER_END).map_err(damage)?, None));
    }
    let salt = bytes[OWNER_END..].first_chunk().ok_or_else(|| damage(OWNER_END))?;
    let salt = u64::from_le_bytes(*salt);
    let (records, mut durable, mut at) = (Records::new(bytes, salt), Durable::default(), HEADER);
    loop {
        let (content, next) = match records.find(at) {
            Found::Record(content, next) => (content, next),
            // The first record was there before the file got its name, so no crash has torn it.
            Found::End if at > HEADER => break,
            Found::End | Found::Damage => return Err(damage(at)),
        };
        let writes = if at == HEADER {
            let (snapshot, writes): First = from_bytes(content).map_err(|_| damage(at))?;
            durable.snapshot = snapshot;
            writes
        } else {
            from_bytes(content).map_err(|_| damage(at))?
        };
        writes.iter().try_for_each(|write| apply(&mut durable, write)).map_err(|_| damage(at))?;
        at = next;
    }
    if records.has_more_after(at) {
        log::warn!(
            "{} ends with an unfinished write at byte {at}, which is cut off",
            path.display()
        );
    }
    Ok((durable, Some((salt, at as u64))))
}

/// Returns the name of the format.
fn check_header(bytes: &[u8], id: NodeId) -> Result<[u8; 8], String> {
    let header = bytes
        .split_first_chunk()
        .and_then(|(magic, rest)| Some((*magic, NodeId(u32::from_le_bytes(*rest.first_chunk()?)))));
    match header {
        Some((magic @ (MAGIC | format2::MAGIC), owner)) if owner == id => Ok(magic),
        Some((MAGIC | format2::MAGIC, owner)) => Err(format!("belongs to {owner}, not to {id}")),
        _ if bytes.starts_with(b"KVRAFT-1") => Err(
            "was written by an earlier version of this program, and only that one reads it: go on \
             with it, or start the whole cluster again with empty folders"
                .into(),
        ),
        _ if bytes.starts_with(b"KVRAFT-") => {
            Err("was written by a later version of this program: use that one".into())
        }
        _ => Err("is no log of this program".into()),
    }
}
