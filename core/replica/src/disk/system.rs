//! A folder of the operating system. What is created in it is private to the user.

use super::files::{cannot, wrong};
use super::folder::{Access, File, Folder};
use std::fs::{self, DirBuilder, OpenOptions};
use std::io::{self, ErrorKind, Read, Seek, SeekFrom};
#[cfg(unix)]
use std::os::unix::fs::{DirBuilderExt, FileExt, OpenOptionsExt};
use std::path::{Path, PathBuf};

pub const LOCK: &str = "lock";

pub struct SystemFolder {
    path: PathBuf,
    /// Locked as long as this exists, because two servers with one disk would vote twice.
    _lock: Option<fs::File>,
}

impl SystemFolder {
    /// Locks a folder, which is created if it does not exist.
    pub fn create(path: &Path) -> io::Result<Self> {
        let lock = create_private(path).and_then(|()| private().create(true).open(path.join(LOCK)));
        let lock = lock.map_err(|error| cannot("write", path, &error))?;
        Self::locked(path, Some(lock), fs::File::try_lock)
    }

    /// Keeps servers out of a folder, without changing it. The lock is shared, because NFS gives an
    /// exclusive lock only for a file that is open for writing.
    pub fn existing(path: &Path) -> io::Result<Self> {
        Self::locked(path, fs::File::open(path.join(LOCK)).ok(), fs::File::try_lock_shared)
    }

    /// A folder that belongs to no server.
    pub fn unlocked(path: &Path) -> Self {
        Self { path: path.into(), _lock: None }
    }

    fn locked(
        path: &Path,
        lock: Option<fs::File>,
        try_lock: fn(&fs::File) -> Result<(), fs::TryLockError>,
    ) -> io::Result<Self> {
        match lock.as_ref().map_or(Ok(()), try_lock) {
            Ok(()) => Ok(Self { path: path.into(), _lock: lock }),
            Err(fs::TryLockError::WouldBlock) => Err(wrong(path, "is in use by another process")),
            Err(fs::TryLockError::Error(error)) => {
                Err(wrong(path, format!("cannot be locked: {error}. Use a folder on a local disk")))
            }
        }
    }
}

/// Options for writing a file that, if it is new, only this user can read.
pub fn private() -> OpenOptions {
    let mut options = OpenOptions::new();
    #[cfg(unix)]
    options.mode(0o600);
    options.write(true);
    options
}

/// Creates a folder and those above it, durably and only for this user.
pub fn create_private(path: &Path) -> io::Result<()> {
    let missing: Vec<&Path> = path.ancestors().take_while(|one| !one.exists()).collect();
    let mut builder = DirBuilder::new();
    #[cfg(unix)]
    builder.mode(0o700);
    builder.recursive(true).create(path)?;
    missing.into_iter().filter(|one| !one.as_os_str().is_empty()).try_for_each(sync_name)
}

/// Some network file systems cannot sync, such as SMB on macOS. A weaker sync would lose
/// acknowledged writes, so there is no fallback.
fn explain_sync(error: io::Error) -> io::Error {
    // ENOTTY and ENOTSUP of macOS may have no kind.
    let is_unsupported = matches!(error.kind(), ErrorKind::Unsupported | ErrorKind::InvalidInput)
        || (cfg!(target_os = "macos") && matches!(error.raw_os_error(), Some(25 | 45)));
    if !is_unsupported {
        return error;
    }
    let why = format!("its file system cannot sync: {error}. Use a folder on a local disk");
    io::Error::new(ErrorKind::Unsupported, why)
}

/// Makes the name of a file or folder survive a crash. Only Unix syncs folders.
pub fn sync_name(path: &Path) -> io::Result<()> {
    match std::path::absolute(path)?.parent() {
        Some(folder) if cfg!(unix) => fs::File::open(folder)?.sync_all().map_err(explain_sync),
        _ => Ok(()),
    }
}

impl Folder for SystemFolder {
    fn path(&self) -> &Path {
        &self.path
    }

    fn names(&self) -> io::Result<Vec<String>> {
        fs::read_dir(&self.path)?.map(|it| Ok(it?.file_name().to_string_lossy().into())).collect()
    }

    fn open(&self, name: &str, access: Access) -> io::Result<Box<dyn File>> {
        let (is_new, mut options) = (access == Access::Create, private());
        options.read(true).write(access != Access::Read).create(is_new).truncate(is_new);
        Ok(Box::new(options.open(self.path.join(name))?))
    }

    fn rename(&self, from: &str, to: &str) -> io::Result<()> {
        let to = self.path.join(to);
        fs::rename(self.path.join(from), &to)?;
        // On Windows, a name is made durable by syncing its file.
        if cfg!(windows) { private().open(to)?.sync_all() } else { Ok(()) }
    }

    fn remove(&self, name: &str) -> io::Result<()> {
        fs::remove_file(self.path.join(name))
    }

    fn sync(&self) -> io::Result<()> {
        sync_name(&self.path.join(LOCK))
    }

    fn replaces_open_files(&self) -> bool {
        cfg!(unix)
    }
}

impl File for fs::File {
    fn read_at(&self, at: u64, bytes: &mut [u8]) -> io::Result<usize> {
        let mut file = self;
        file.seek(SeekFrom::Start(at))?;
        file.read(bytes)
    }

    #[cfg(unix)]
    fn write_at(&self, at: u64, bytes: &[u8]) -> io::Result<()> {
        self.write_all_at(bytes, at)
    }

    #[cfg(not(unix))]
    fn write_at(&self, at: u64, bytes: &[u8]) -> io::Result<()> {
        let mut file = self;
        file.seek(SeekFrom::Start(at))?;
        io::Write::write_all(&mut file, bytes)
    }

    fn length(&self) -> io::Result<u64> {
        Ok(self.metadata()?.len())
    }

    fn set_len(&self, length: u64) -> io::Result<()> {
        Self::set_len(self, length)
    }

    fn sync(&self) -> io::Result<()> {
        self.sync_data().map_err(explain_sync)
    }
}
