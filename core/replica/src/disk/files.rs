//! Files that are written as a whole, and errors that name their file.

use super::cursor::Cursor;
use super::folder::{Access, File, Folder};
use crate::codec::invalid;
use crate::failure::Cause;
use std::fmt::Display;
use std::io::{self, ErrorKind};
use std::path::Path;

/// The ending of a file that is still being written.
pub const UNFINISHED: &str = ".unfinished";

/// A large file is synced after each piece of this size, so that a sync of the log never waits for
/// more than one piece.
const PIECE: u64 = 2 << 20;

/// A file that gets its name when it is complete.
pub struct Draft {
    name: String,
    pub file: Box<dyn File>,
    pub length: u64,
}

impl Draft {
    pub fn new(folder: &dyn Folder, name: &str) -> io::Result<Self> {
        let name = format!("{name}{UNFINISHED}");
        Ok(Self { file: folder.open(&name, Access::Create)?, name, length: 0 })
    }

    pub fn append(&mut self, bytes: &[u8]) -> io::Result<()> {
        let pieces = self.length / PIECE;
        self.file.write_at(self.length, bytes)?;
        self.length += bytes.len() as u64;
        if self.length / PIECE > pieces { self.file.sync() } else { Ok(()) }
    }

    /// Replaces the file with this name. A crash leaves one or the other.
    pub fn finish(self, folder: &dyn Folder, name: &str) -> io::Result<Box<dyn File>> {
        self.file.sync()?;
        folder.rename(&self.name, name)?;
        folder.sync()?;
        Ok(self.file)
    }
}

/// Replaces a file by one that `write` fills.
pub fn replace<T>(
    folder: &dyn Folder,
    name: &str,
    write: impl FnOnce(&mut Draft) -> io::Result<T>,
) -> io::Result<(Box<dyn File>, T)> {
    let outcome = Draft::new(folder, name).and_then(|mut draft| {
        let written = write(&mut draft)?;
        Ok((draft.finish(folder, name)?, written))
    });
    outcome.map_err(|error| {
        // On a full disk, it would take the room that the next start needs.
        let _ = folder.remove(&format!("{name}{UNFINISHED}"));
        cannot("write", &folder.path().join(name), &error)
    })
}

pub fn copy(folder: &dyn Folder, from: &str, to: &str) -> io::Result<()> {
    let copied = replace(folder, to, |draft| {
        let source = folder.open(from, Access::Read)?;
        while let piece @ [_, ..] = &Cursor(&*source, draft.length).read_up_to(PIECE)?[..] {
            draft.append(piece)?;
        }
        Ok(())
    });
    copied.map(drop)
}

/// The first of `name`, `name-2`, `name-3` and so on that is not taken.
pub fn free_name(folder: &dyn Folder, name: &str) -> io::Result<String> {
    let taken = folder.names().map_err(|error| cannot("read", folder.path(), &error))?;
    let mut names =
        std::iter::once(name.to_owned()).chain((2..=u32::MAX).map(|it| format!("{name}-{it}")));
    Ok(names.find(|it| !taken.contains(it)).expect("there are more names than files"))
}

/// Opens a file for reading; none if it is missing.
pub fn open(folder: &dyn Folder, name: &str) -> io::Result<Option<Box<dyn File>>> {
    match folder.open(name, Access::Read) {
        Ok(file) => Ok(Some(file)),
        Err(error) if error.kind() == ErrorKind::NotFound => Ok(None),
        Err(error) => Err(cannot("read", &folder.path().join(name), &error)),
    }
}

/// Removes files by their names. What cannot be removed only takes room.
pub fn remove(folder: &dyn Folder, is_needless: impl Fn(&str) -> bool) {
    for name in folder.names().unwrap_or_default().iter().filter(|name| is_needless(name)) {
        let _ = folder.remove(name);
    }
}

/// An error of the system, with the file that it concerns.
pub fn cannot(verb: &str, path: &Path, error: &io::Error) -> io::Error {
    let full = [ErrorKind::StorageFull, ErrorKind::QuotaExceeded, ErrorKind::FileTooLarge];
    let why = if full.contains(&error.kind()) {
        format!("the disk is full: {error}. Make room, and start the server again")
    } else if error.kind() == ErrorKind::NotFound {
        format!("it or its folder was deleted or moved: {error}")
    } else {
        error.to_string()
    };
    io::Error::new(error.kind(), format!("cannot {verb} {}: {why}", path.display()))
}

/// The error for a file that this program has just written, and cannot decode.
pub fn not_read_back(error: &io::Error) -> io::Error {
    io::Error::new(error.kind(), format!("it cannot be read back: {error}"))
}

/// A file or folder that this server must not use.
pub fn wrong(path: &Path, why: impl Display) -> io::Error {
    invalid(format!("{} {why}", path.display()))
}

/// Like [`wrong`], with a cause that programs can ask for.
pub fn refused(cause: Cause, path: &Path, why: impl Display) -> io::Error {
    cause.error(format!("{} {why}", path.display()))
}

/// A file that may have lost votes or acknowledged entries.
pub fn damaged(path: &Path, how: impl Display) -> io::Error {
    refused(Cause::Damage, path, how)
}
