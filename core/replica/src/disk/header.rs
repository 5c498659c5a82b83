//! The header of a log, which says what the records must contain. Without it, a log that has lost
//! its end would look like one that was never longer.
//!
//! The file begins with two, each in a block of its own. The first is written with the file. The
//! second is overwritten with every record, and shares its sync. Either suffices to read the log,
//! but only the second knows how far it reaches.

use super::cursor::Cursor;
use super::folder::File;
use super::mark::Mark;
use crate::codec::to_bytes;
use crate::loss::Loss;
use crate::reader::Reader;
use crate::sections;
use kvraft_engine::types::{EntryId, LogIndex, NodeId, Term};
use serde::{Deserialize, Serialize};
use std::io;

pub const MAGIC: [u8; 8] = *b"KVRAFT-5";
const FORMAT4: [u8; 8] = *b"KVRAFT-4";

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
    /// It follows the other fields. A header of format 4 has the default.
    #[serde(skip)]
    pub ties: Ties,
}

/// What ties a log to the other files of its folder.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Ties {
    /// The seal of the folder's identity.
    pub seal: u64,
    /// 1 for the folder's first log, and one more for each log that has replaced another.
    pub generation: u64,
    /// The checksum of the snapshot's file, if the log has a snapshot and has seen its file.
    pub snapshot: Option<u64>,
}

impl Header {
    /// None if it is damaged.
    pub fn read(file: &dyn File, at: u64) -> io::Result<Option<Self>> {
        let bytes = Cursor(file, at).read_up_to(LENGTH_MAX)?;
        let mut reader = Reader::new(&bytes[..]);
        if bytes.starts_with(&FORMAT4) {
            return Ok(sections::decode(&mut reader, FORMAT4, Reader::value).ok());
        }
        let found = sections::decode(&mut reader, MAGIC, Reader::value::<(Self, Ties, u64)>).ok();
        // A header names its position, so that a copy of the first cannot pass for the second.
        Ok(found
            .filter(|(.., position)| *position == at)
            .map(|(header, ties, _)| Self { ties, ..header }))
    }

    pub fn format(&self) -> u8 {
        if self.ties.generation == 0 { 4 } else { 5 }
    }

    /// The mark for the records that are known to be durable.
    pub fn mark(&self) -> Mark {
        Mark { seal: self.ties.seal, reached: (self.ties.generation, self.synced) }
    }

    pub fn write(&self, file: &dyn File, at: u64) -> io::Result<()> {
        file.write_at(at, &sections::to_bytes(MAGIC, to_bytes(&(self, self.ties, at))))
    }
}
