//! The operations on files that a server uses. The simulation has its own files behind them.

use std::io;
use std::path::Path;

/// A folder that no other server uses. A change of names is durable only after [`Folder::sync`].
pub trait Folder: Send + Sync {
    /// For messages.
    fn path(&self) -> &Path;

    fn names(&self) -> io::Result<Vec<String>>;

    fn open(&self, name: &str, access: Access) -> io::Result<Box<dyn File>>;

    fn rename(&self, from: &str, to: &str) -> io::Result<()>;

    fn remove(&self, name: &str) -> io::Result<()>;

    fn sync(&self) -> io::Result<()>;

    /// Whether a rename may replace a file that is open.
    fn replaces_open_files(&self) -> bool;
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Access {
    Read,
    Write,
    /// For writing a file that is new, or emptied.
    Create,
}

/// An open file. Its content and length are durable only after [`File::sync`].
pub trait File: Send {
    /// Returns the number of bytes read; 0 at the end.
    fn read_at(&self, at: u64, bytes: &mut [u8]) -> io::Result<usize>;

    fn write_at(&self, at: u64, bytes: &[u8]) -> io::Result<()>;

    fn length(&self) -> io::Result<u64>;

    fn set_len(&self, length: u64) -> io::Result<()>;

    fn sync(&self) -> io::Result<()>;
}
