//! Files that are written as a whole, and errors that name their file.

use crate::codec::invalid;
use std::fmt::Display;
use std::fs::{self, File};
use std::io::{self, ErrorKind, Write};
use std::path::Path;

/// The ending of a file that is still being written.
pub const UNFINISHED: &str = "unfinished";

/// A large file is synced after each piece of this size, so that a sync of the log never waits for
/// more than one piece.
const PIECE: usize = 2 << 20;

/// Writes a new file and replaces the one at `path` by it. A crash leaves one or the other.
pub fn replace(path: &Path, parts: &[&[u8]]) -> io::Result<File> {
    let unfinished = path.with_added_extension(UNFINISHED);
    let write = || {
        let mut file = File::create(&unfinished)?;
        for piece in parts.iter().flat_map(|part| part.chunks(PIECE)) {
            file.write_all(piece)?;
            if piece.len() == PIECE {
                file.sync_data()?;
            }
        }
        file.sync_all()?;
        fs::rename(&unfinished, path)?;
        sync_name(path)?;
        Ok(file)
    };
    write().map_err(|error| {
        // On a full disk, it would take the room that the next start needs.
        let _ = fs::remove_file(&unfinished);
        cannot("write", path, &error)
    })
}

/// Makes the name of a file or folder survive a crash. (Other systems do not sync folders.)
pub fn sync_name(path: &Path) -> io::Result<()> {
    match std::path::absolute(path)?.parent() {
        Some(folder) if cfg!(unix) => File::open(folder)?.sync_all(),
        _ => Ok(()),
    }
}

/// Replaces a file by one with a name of its format, a checksum, and these parts.
pub fn write_checked(path: &Path, magic: [u8; 8], parts: &[&[u8]]) -> io::Result<()> {
    let mut checksum = crc32fast::Hasher::new();
    for part in parts {
        checksum.update(part);
    }
    replace(path, &[&[&magic[..], &checksum.finalize().to_le_bytes()], parts].concat()).map(drop)
}

/// Reads a file of [`write_checked`], and decodes its content.
pub fn read_checked<T>(
    path: &Path,
    magic: [u8; 8],
    decode: impl FnOnce(&[u8]) -> io::Result<T>,
) -> io::Result<T> {
    let bytes = fs::read(path).map_err(|error| cannot("read", path, &error))?;
    let content = bytes.strip_prefix(&magic).and_then(<[u8]>::split_first_chunk);
    let content = content.filter(|(sum, rest)| crc32fast::hash(rest).to_le_bytes() == **sum);
    content.and_then(|(_, rest)| decode(rest).ok()).ok_or_else(|| damaged(path, "is damaged"))
}

/// An error of the system, with the file that it concerns.
pub fn cannot(verb: &str, path: &Path, error: &io::Error) -> io::Error {
    let full = [ErrorKind::StorageFull, ErrorKind::QuotaExceeded, ErrorKind::FileTooLarge];
    let why = if full.contains(&error.kind()) {
        format!("the disk is full: {error}. Make room, and start the server again")
    } else {
        error.to_string()
    };
    io::Error::new(error.kind(), format!("cannot {verb} {}: {why}", path.display()))
}

/// A file or folder that this server must not use.
pub fn wrong(path: &Path, why: impl Display) -> io::Error {
    invalid(format!("{} {why}", path.display()))
}

/// A file that may have lost votes or acknowledged entries.
pub fn damaged(path: &Path, how: impl Display) -> io::Error {
    wrong(path, format!("{how}. Replace this server by one with a new id and an empty folder"))
}
