//! The files of snapshots, each named after its last entry. One counts only once the log names it.
//! Its data is never in memory as a whole: Raft has a snapshot without data.

use super::cursor::Cursor;
use super::files;
use super::folder::{Access, File, Folder};
use crate::codec::invalid;
use crate::machine::{Image, Machine};
use crate::reader::Reader;
use crate::service::{Extent, Purpose, Service};
use kvraft_engine::hash::{Fingerprint, fingerprint};
use kvraft_engine::raft::Membership;
use kvraft_engine::types::LogIndex;
use std::hash::Hasher;
use std::io::{self, Read};

const PREFIX: &str = "snapshot-";

/// The bytes of a file that one InstallSnapshot carries.
pub const fn chunk_bytes<S: Service>() -> u64 {
    if S::IS_SIMULATED { 1 << 10 } else { 256 << 10 }
}

/// It divides [`chunk_bytes`], so that the checksum of a file does not depend on that.
const BLOCK: usize = 1 << 10;

pub fn name(index: LogIndex) -> String {
    format!("{PREFIX}{}", index.0)
}

pub fn index_of(name: &str) -> Option<LogIndex> {
    name.strip_prefix(PREFIX)?.parse().ok().map(LogIndex)
}

/// What a snapshot's file contained when it was written or checked.
#[derive(Debug, Default)]
pub struct SnapshotFile {
    pub index: LogIndex,
    pub bytes: u64,
    pub chunk_bytes: u64,
    /// One for each chunk. They are no CRCs: a chunk that contains a whole section, with the
    /// section's own CRC, has the same CRC whatever the section's content is.
    checksums: Vec<u64>,
    /// Of the whole file, in blocks.
    whole: Fingerprint,
    /// The bytes after the last chunk that has a checksum.
    rest: Vec<u8>,
}

impl SnapshotFile {
    fn empty<S: Service>(index: LogIndex) -> Self {
        Self { index, chunk_bytes: chunk_bytes::<S>(), ..Self::default() }
    }

    /// Writes the state after entry `index`. The file gets its name only if it can be read back.
    pub fn write<S: Service>(
        folder: &dyn Folder,
        index: LogIndex,
        image: Image<S>,
    ) -> io::Result<Self> {
        let written = files::replace(folder, &name(index), |draft| {
            image.encode(Purpose::Snapshot)?.try_for_each(|part| draft.append(&part))?;
            Self::check::<S>(&*draft.file, index).map_err(|error| files::not_read_back(&error))
        });
        Ok(written?.1)
    }

    /// Checks and decodes a file.
    pub fn read<S: Service>(
        file: &dyn File,
        index: LogIndex,
        membership: &Membership,
    ) -> io::Result<(Self, Machine<S>)> {
        Self::read_with(file, index, membership, Extent::Whole)
    }

    /// Only checks a file.
    pub fn check<S: Service>(file: &dyn File, index: LogIndex) -> io::Result<Self> {
        Ok(Self::read_with::<S>(file, index, &Membership::default(), Extent::Nothing)?.0)
    }

    fn read_with<S: Service>(
        file: &dyn File,
        index: LogIndex,
        membership: &Membership,
        extent: Extent,
    ) -> io::Result<(Self, Machine<S>)> {
        let mut found = Self::empty::<S>(index);
        let mut reader = Reader::new(Noting(Cursor(file, 0), &mut found));
        let machine = Machine::decode(membership.members(), &mut reader, extent)?;
        drop(reader);
        found.end_chunk();
        Ok((Self { rest: Vec::new(), ..found }, machine))
    }

    /// The log has it, so that no other snapshot is accepted under this name.
    pub fn checksum(&self) -> u64 {
        self.whole.finish()
    }

    /// Notes the next bytes of the file.
    fn note(&mut self, mut bytes: &[u8]) {
        let most = usize::try_from(self.chunk_bytes).expect("a chunk is small");
        self.bytes += bytes.len() as u64;
        while !bytes.is_empty() {
            let (piece, later) = bytes.split_at((most - self.rest.len()).min(bytes.len()));
            self.rest.extend_from_slice(piece);
            if self.rest.len() == most {
                self.end_chunk();
            }
            bytes = later;
        }
    }

    fn end_chunk(&mut self) {
        self.checksums.push(fingerprint(&self.rest));
        self.rest.chunks(BLOCK).for_each(|block| self.whole.write(block));
        self.rest.clear();
    }

    /// Reads a chunk, and fails if it has changed.
    pub fn chunk(&self, folder: &dyn Folder, number: u64) -> io::Result<Vec<u8>> {
        self.chunk_of(&*self.open(folder)?, number)
    }

    /// The file can still be read after a later snapshot has replaced it.
    pub fn open(&self, folder: &dyn Folder) -> io::Result<Box<dyn File>> {
        folder.open(&name(self.index), Access::Read)
    }

    /// Reads a chunk of the open file, and fails if it has changed.
    pub fn chunk_of(&self, file: &dyn File, number: u64) -> io::Result<Vec<u8>> {
        let first = number * self.chunk_bytes;
        let chunk = Cursor(file, first).read_up_to(self.chunk_bytes)?;
        let expected = usize::try_from(number).ok().and_then(|at| self.checksums.get(at));
        if expected == Some(&fingerprint(&chunk)) {
            Ok(chunk)
        } else {
            Err(invalid(format!("the checksum of the bytes from {first} on is wrong")))
        }
    }
}

struct Noting<'a>(Cursor<'a>, &'a mut SnapshotFile);

impl Read for Noting<'_> {
    fn read(&mut self, bytes: &mut [u8]) -> io::Result<usize> {
        self.0.read(bytes).inspect(|count| self.1.note(&bytes[..*count]))
    }
}

pub fn exist(folder: &dyn Folder) -> bool {
    folder.names().unwrap_or_default().iter().any(|name| index_of(name).is_some())
}

pub fn remove(folder: &dyn Folder, is_needless: impl Fn(LogIndex) -> bool) {
    files::remove(folder, |name| index_of(name).is_some_and(&is_needless));
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::sections;

    #[test]
    fn two_whole_sections_of_one_length_have_different_checksums() {
        let checksums = |content: &[u8]| {
            let mut file = SnapshotFile { chunk_bytes: 1 << 10, ..SnapshotFile::default() };
            file.note(&sections::to_bytes(*b"12345678", content.into()));
            file.end_chunk();
            file.checksums
        };
        assert_ne!(checksums(b"old"), checksums(b"new"));
    }
}
