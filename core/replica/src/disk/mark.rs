//! The file `raft.mark`, which says how far the log has been written. An older copy of a log is
//! whole in itself, so only a second file can show that it lacks votes or acknowledged entries.
//!
//! The mark is written after each sync of the log, so it is never ahead. It is synced only once a
//! second. A mark that is missing or damaged proves nothing, and is replaced.

use super::cursor::Cursor;
use super::files;
use super::folder::{File, Folder};
use crate::codec::to_bytes;
use crate::reader::Reader;
use crate::sections;
use serde::{Deserialize, Serialize};
use std::io;

pub const MARK: &str = "raft.mark";
const MAGIC: [u8; 8] = *b"KVMARK-5";

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Mark {
    /// As in the header of the log.
    pub seal: u64,
    /// The generation of the log, and a position up to which its records are durable.
    pub reached: (u64, u64),
}

impl Mark {
    pub fn read(folder: &dyn Folder) -> Option<Self> {
        let file = files::open(folder, MARK).ok()??;
        sections::decode(&mut Reader::new(Cursor(&*file, 0)), MAGIC, Reader::value).ok()
    }

    fn encode(self) -> Vec<u8> {
        sections::to_bytes(MAGIC, to_bytes(&self))
    }
}

pub struct MarkFile {
    file: Box<dyn File>,
    is_synced: bool,
}

impl MarkFile {
    pub fn create(folder: &dyn Folder, mark: Mark) -> io::Result<Self> {
        let (file, ()) = files::replace(folder, MARK, |draft| draft.append(&mark.encode()))?;
        Ok(Self { file, is_synced: true })
    }

    /// A mark fits into one sector, so it is never torn.
    pub fn write(&mut self, mark: Mark) -> io::Result<()> {
        self.is_synced = false;
        self.file.write_at(0, &mark.encode())
    }

    pub fn sync(&mut self) -> io::Result<()> {
        if std::mem::replace(&mut self.is_synced, true) { Ok(()) } else { self.file.sync() }
    }
}
