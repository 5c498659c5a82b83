//! The header of a log, which says what the records must contain. Without it, a log that has lost
//! its end would look like one that was never longer.
//!
//! The file begins with two, each in a block of its own. The first is written with the file. The
//! second is overwritten with every record, and shares its sync. Either suffices to read the log.

use super::folder::{Cursor, File};
use crate::codec::to_bytes;
use crate::loss::Loss;
use crate::reader::Reader;
use crate::sections;
use kvraft_engine::types::{EntryId, LogIndex, NodeId, Term};
use serde::{Deserialize, Serialize};
use std::io;

pub const MAGIC: [u8; 8] = *b"KVRAFT-4";

/// The positions of the headers, and of the first record.
pub const FIRST: u64 = 0;
pub const LATEST: u64 = 4096;
pub const RECORDS: u64 = 8192;

/// A header fits into one sector, so it is never torn.
const LENGTH_MAX: u64 = 512;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Header {
    pub owner: NodeId,
    /// Differs for each file. It is part of every record's checksum.
    pub salt: u64,
    /// The records up to this position were synced.
    pub synced: u64,
    /// Those up to here were written, and may have been synced. At least `synced`.
    pub end: u64,
    pub term: Term,
    pub vote: Option<NodeId>,
    /// The last entry at `synced` or at `end`, whichever is more up-to-date.
    pub last: EntryId,
    /// The entries up to this index are committed, as the log has them at `end`.
    pub commit: LogIndex,
    /// An earlier loss that the log has not made up for.
    pub loss: Option<Loss>,
}

impl Header {
    /// None if it is damaged.
    pub fn read(file: &dyn File, at: u64) -> io::Result<Option<Self>> {
        let bytes = Cursor(file, at).read_up_to(LENGTH_MAX)?;
        Ok(sections::decode(&mut Reader::new(&bytes[..]), MAGIC, Reader::value).ok())
    }

    pub fn write(&self, file: &dyn File, at: u64) -> io::Result<()> {
        file.write_at(at, &sections::to_bytes(MAGIC, to_bytes(self)))
    }
}
