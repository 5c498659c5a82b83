//! Files that are written as a whole, and errors that name their file.

use crate::codec::invalid;
use std::cell::RefCell;
use std::fmt::Display;
use std::fs::{self, File};
use std::io::{self, BufWriter, ErrorKind, Write};
use std::iter::{once, once_with};
use std::path::Path;

/// The ending of a file that is still being written.
pub const UNFINISHED: &str = "unfinished";

/// A large file is synced after each piece of this size, so that a sync of the log never waits for
/// more than one piece.
const PIECE: usize = 2 << 20;

/// Writes a new file and replaces the one at `path` by it. A crash leaves one or the other.
pub fn replace(path: &Path, parts: impl IntoIterator<Item = impl AsRef<[u8]>>) -> io::Result<File> {
    let unfinished = path.with_added_extension(UNFINISHED);
    let write = || {
        let mut options = File::options();
        let file = options.read(true).write(true).create(true).truncate(true).open(&unfinished)?;
        let (mut buffer, mut unsynced) = (BufWriter::with_capacity(64 << 10, file), 0);
        for part in parts {
            for piece in part.as_ref().chunks(PIECE) {
                buffer.write_all(piece)?;
                unsynced += piece.len();
                if unsynced >= PIECE {
                    buffer.get_ref().sync_data()?;
                    unsynced = 0;
                }
            }
        }
        let file = buffer.into_inner()?;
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

/// Replaces a file by one with a name of its format, these parts, and a checksum.
pub fn write_checked(
    path: &Path,
    magic: [u8; 8],
    parts: impl IntoIterator<Item = Vec<u8>>,
) -> io::Result<File> {
    let checksum = RefCell::new(crc32fast::Hasher::new());
    let parts = parts.into_iter().inspect(|part| checksum.borrow_mut().update(part));
    let end = once_with(|| checksum.take().finalize().to_le_bytes().to_vec());
    replace(path, once(magic.to_vec()).chain(parts).chain(end))
}

/// The content in the bytes of such a file, if they are whole.
pub fn checked(bytes: &[u8], magic: [u8; 8]) -> Option<&[u8]> {
    let (content, checksum) = bytes.strip_prefix(&magic)?.split_last_chunk()?;
    (crc32fast::hash(content).to_le_bytes() == *checksum).then_some(content)
}

/// Reads such a file, and decodes its content.
pub fn read_checked<T>(
    path: &Path,
    magic: [u8; 8],
    decode: impl FnOnce(&[u8]) -> Option<T>,
) -> io::Result<T> {
    if !path.try_exists()? {
        return Err(damaged(path, "is missing"));
    }
    let bytes = fs::read(path).map_err(|error| cannot("read", path, &error))?;
    checked(&bytes, magic).and_then(decode).ok_or_else(|| damaged(path, "is damaged"))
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
