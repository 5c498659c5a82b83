//! The files of snapshots, each named after its last entry. One counts only once the log names it.

use super::files::{self, UNFINISHED};
use crate::codec::{take, to_bytes};
use kvraft_core::raft::Snapshot;
use kvraft_core::types::LogIndex;
use std::fs;
use std::io;
use std::path::{Path, PathBuf};

const MAGIC: [u8; 8] = *b"KVSNAP-3";
const PREFIX: &str = "snapshot-";

fn path(folder: &Path, index: LogIndex) -> PathBuf {
    folder.join(format!("{PREFIX}{}", index.0))
}

/// Makes a snapshot durable, unless it already is.
pub fn save(folder: &Path, snapshot: &Snapshot) -> io::Result<()> {
    let path = path(folder, snapshot.last.index);
    if path.try_exists()? {
        return Ok(());
    }
    let head = to_bytes(&(snapshot.last, &snapshot.membership));
    files::write_checked(&path, MAGIC, &[&head, &snapshot.data])
}

pub fn read(folder: &Path, index: LogIndex) -> io::Result<Snapshot> {
    let path = path(folder, index);
    if !path.try_exists()? {
        return Err(files::damaged(&path, "is missing"));
    }
    files::read_checked(&path, MAGIC, |mut rest| {
        let (last, membership) = take(&mut rest)?;
        Ok(Snapshot { last, membership, data: rest.into() })
    })
}

/// Removes files of snapshots. `is_needless` gets the index, or none if the file is unfinished. What
/// cannot be removed only takes room.
pub fn remove(folder: &Path, is_needless: impl Fn(Option<LogIndex>) -> bool) {
    for file in fs::read_dir(folder).into_iter().flatten().flatten() {
        let name = file.file_name();
        let Some(rest) = name.to_str().and_then(|name| name.strip_prefix(PREFIX)) else { continue };
        let index = rest.parse().ok().map(LogIndex);
        if (index.is_some() || rest.ends_with(UNFINISHED)) && is_needless(index) {
            let _ = fs::remove_file(file.path());
        }
    }
}
