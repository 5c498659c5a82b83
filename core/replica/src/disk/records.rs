//! The records of a log file. Each holds all writes that were synced together:
//!
//! ```text
//! length (4 bytes) · checksum of the head (4) · checksum of the content (4) · content · END (1)
//! ```
//!
//! A record is only started when the one before it is durable. So a crash can only tear the last
//! record, and no other process was told yet that it is there. After the last record come zeros.

use super::unreadable::SECTOR;
use crate::codec::put;
use crate::reader::Reader;
use serde::Serialize;
use std::io;

const HEAD: usize = 12;

/// The last byte of a record. It is not zero, so a record that was not written to its end shows it.
const END: u8 = 0xA5;

/// Replaces `record` by one for position `at` of a file with this salt.
pub fn encode(record: &mut Vec<u8>, salt: u64, at: u64, value: &impl Serialize) -> io::Result<()> {
    record.clear();
    record.resize(HEAD, 0);
    put(record, value);
    record.push(END);
    let length = u32::try_from(record.len() - HEAD).map_err(io::Error::other)?;
    let head = [length, head_checksum(salt, at, length), crc32fast::hash(&record[HEAD..])];
    record[..HEAD].copy_from_slice(head.map(u32::to_le_bytes).as_flattened());
    Ok(())
}

/// The salt and the position count, so that no value of a client can look like a record.
fn head_checksum(salt: u64, at: u64, length: u32) -> u32 {
    crc32fast::hash([salt, at, length.into()].map(u64::to_le_bytes).as_flattened())
}

/// Takes the content of the next record, if that is whole.
pub fn take<'a>(reader: &'a mut Reader<'_>, salt: u64) -> io::Result<Option<&'a [u8]>> {
    let first = reader.position;
    let Some(end) = Records { bytes: reader.peek(HEAD)?, salt, first }.end_of(0) else {
        return Ok(None);
    };
    if !(Records { bytes: reader.peek(end)?, salt, first }).has_content(end) {
        return Ok(None);
    }
    Ok(Some(&reader.take(end)?[HEAD..end - 1]))
}

/// What follows the whole records of a file.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Rest {
    Zeros,
    /// What a crash may have left of one record.
    Torn,
    /// Something that no crash explains.
    Damage,
}

impl Rest {
    /// Judges the bytes from position `first` to the end of the file.
    pub fn of(bytes: &[u8], salt: u64, first: u64) -> Self {
        let Some(last) = bytes.iter().rposition(|&byte| byte != 0) else { return Self::Zeros };
        let (records, written) = (Records { bytes, salt, first }, last + 1);
        let is_torn = match records.end_of(0) {
            Some(end) => written < end || (written == end && records.has_hole(end)),
            // The head is bad. That is damage if another record follows, or if the rest of this one
            // is whole and the head's sector was written.
            None => {
                (1..written).all(|later| records.end_of(later).is_none())
                    && (!records.has_content(written) || records.has_hole(written))
            }
        };
        if is_torn { Self::Torn } else { Self::Damage }
    }
}

/// Bytes of a log file, from the record at position `first` on.
struct Records<'a> {
    bytes: &'a [u8],
    salt: u64,
    first: u64,
}

impl Records<'_> {
    fn word(&self, at: usize) -> Option<u32> {
        self.bytes.get(at..)?.first_chunk().copied().map(u32::from_le_bytes)
    }

    /// The position after the record at `at`, if its head is right.
    fn end_of(&self, at: usize) -> Option<usize> {
        let length = self.word(at).filter(|&length| length > 0)?;
        let is_right =
            self.word(at + 4)? == head_checksum(self.salt, self.first + at as u64, length);
        is_right.then(|| (at + HEAD).saturating_add(length as usize))
    }

    fn has_content(&self, end: usize) -> bool {
        let content = self.bytes.get(HEAD..end).filter(|content| !content.is_empty());
        content.is_some_and(|content| self.word(8) == Some(crc32fast::hash(content)))
    }

    /// Whether the bytes up to `end` have only zeros in some sector.
    fn has_hole(&self, end: usize) -> bool {
        let before = usize::try_from(self.first % SECTOR as u64).expect("a sector is small");
        let (first, rest) = self.bytes[..end].split_at((SECTOR - before).min(end));
        let mut sectors = std::iter::once(first).chain(rest.chunks(SECTOR));
        sectors.any(|sector| sector.iter().all(|&byte| byte == 0))
    }
}
