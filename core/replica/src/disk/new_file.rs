//! A file outside a data folder that gets its name only when it is whole and durable, such as a backup.

use super::folder::File;
use super::system::{private, sync_name};
use crate::random;
use std::path::{Path, PathBuf};
use std::{fs, io};

/// It is removed if it is dropped unfinished.
pub struct NewFile {
    pub file: fs::File,
    path: PathBuf,
    unfinished: PathBuf,
}

impl NewFile {
    /// Fails if the name is taken.
    pub fn create(path: &Path) -> io::Result<Self> {
        if path.symlink_metadata().is_ok() {
            let why = "it exists, and is not overwritten; choose another name";
            return Err(io::Error::new(io::ErrorKind::AlreadyExists, why));
        }
        // In a container, a process that was killed had the same process id.
        let unfinished =
            path.with_added_extension(format!("{:016x}.unfinished", random::number()?));
        let file = private().read(true).create_new(true).open(&unfinished)?;
        Ok(Self { file, path: path.into(), unfinished })
    }

    pub fn finish(self) -> io::Result<()> {
        self.file.sync()?;
        fs::rename(&self.unfinished, &self.path)?;
        sync_name(&self.path)
    }

    /// Like [`Self::finish`], for a name that other processes may take at the same time.
    pub fn finish_if_first(self) -> io::Result<()> {
        self.file.sync()?;
        // Unlike a rename, a link replaces no file. Some file systems have no links.
        match fs::hard_link(&self.unfinished, &self.path) {
            Err(error) if error.kind() != io::ErrorKind::AlreadyExists => self.finish(),
            linked => linked.and_then(|()| sync_name(&self.path)),
        }
    }
}

impl Drop for NewFile {
    fn drop(&mut self) {
        let _ = fs::remove_file(&self.unfinished);
    }
}
