//! The files of snapshots, each named after its last entry. One counts only once the log names it.
//!
//! Raft keeps the data of its snapshot in memory, which would double what the store needs. So it
//! gets a stand-in with one byte for each chunk of the file, and the driver exchanges the two in
//! every InstallSnapshot.

use super::files::{self, UNFINISHED, cannot};
use kvraft_engine::types::LogIndex;
use std::fs::{self, File};
use std::io::{self, Read, Seek, SeekFrom};
use std::path::{Path, PathBuf};
use std::sync::Arc;

const MAGIC: [u8; 8] = *b"KVSNAP-3";
const PREFIX: &str = "snapshot-";

/// The bytes of a file that one InstallSnapshot carries.
pub const CHUNK: u64 = 256 << 10;

fn path(folder: &Path, index: LogIndex) -> PathBuf {
    folder.join(format!("{PREFIX}{}", index.0))
}

/// A durable snapshot. It can be read even after its name is removed.
#[derive(Debug)]
pub struct SnapshotFile {
    file: File,
    pub bytes: u64,
}

impl SnapshotFile {
    fn new(file: File) -> io::Result<Self> {
        Ok(Self { bytes: file.metadata()?.len(), file })
    }

    /// Writes the state after entry `index`, part by part.
    pub fn write(
        folder: &Path,
        index: LogIndex,
        parts: impl IntoIterator<Item = Vec<u8>>,
    ) -> io::Result<Self> {
        Self::new(files::write_checked(&path(folder, index), MAGIC, parts)?)
    }

    /// Opens a snapshot, and decodes its state.
    pub fn open<T>(
        folder: &Path,
        index: LogIndex,
        decode: impl FnOnce(&[u8]) -> Option<T>,
    ) -> io::Result<(Self, T)> {
        let path = path(folder, index);
        let state = files::read_checked(&path, MAGIC, decode)?;
        let file = File::open(&path).map_err(|error| cannot("read", &path, &error))?;
        Ok((Self::new(file)?, state))
    }

    /// Decodes the chunks of another server's file, and keeps them.
    pub fn receive<T>(
        folder: &Path,
        index: LogIndex,
        chunks: &[u8],
        decode: impl FnOnce(&[u8]) -> Option<T>,
    ) -> io::Result<(Self, T)> {
        let state = files::checked(chunks, MAGIC).and_then(decode).ok_or_else(|| {
            io::Error::other(
                "the leader's snapshot is damaged: restart the leader, then this server",
            )
        })?;
        Ok((Self::new(files::replace(&path(folder, index), [chunks])?)?, state))
    }

    /// What Raft holds instead of the data.
    pub fn stand_in(&self) -> Arc<[u8]> {
        (0..self.bytes.div_ceil(CHUNK)).map(|_| 0).collect()
    }

    pub fn chunk(&mut self, number: u64) -> io::Result<Arc<[u8]>> {
        let mut chunk = Vec::new();
        self.file.seek(SeekFrom::Start(number * CHUNK))?;
        (&self.file).take(CHUNK).read_to_end(&mut chunk)?;
        Ok(chunk.into())
    }
}

/// The files of snapshots, each with its index, or with none if it is unfinished.
fn all(folder: &Path) -> impl Iterator<Item = (PathBuf, Option<LogIndex>)> {
    fs::read_dir(folder).into_iter().flatten().flatten().filter_map(|file| {
        let name = file.file_name();
        let rest = name.to_str()?.strip_prefix(PREFIX)?;
        let index = rest.parse().ok().map(LogIndex);
        (index.is_some() || rest.ends_with(UNFINISHED)).then(|| (file.path(), index))
    })
}

pub fn exist(folder: &Path) -> bool {
    all(folder).any(|(_, index)| index.is_some())
}

/// Removes files of snapshots. `is_needless` gets the index, or none if the file is unfinished. What
/// cannot be removed only takes room.
pub fn remove(folder: &Path, is_needless: impl Fn(Option<LogIndex>) -> bool) {
    for (path, _) in all(folder).filter(|(_, index)| is_needless(*index)) {
        let _ = fs::remove_file(path);
    }
}
