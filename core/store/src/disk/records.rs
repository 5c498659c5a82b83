//! The records of a log file. Each holds all writes that were synced together:
//!
//! ```text
//! length (4 bytes) · checksum of the head (4) · checksum of the content (4) · content · END (1)
//! ```
//!
//! A record is only started when the one before it is durable. So a crash can only tear the last
//! record, and no other process was told yet that it is there. After the last record come zeros.

use crate::codec::put;
use serde::Serialize;
use std::io;

const HEAD: usize = 12;

/// The last byte of a record. It is not zero, so a record that was not written to its end shows it.
const END: u8 = 0xA5;

/// A disk writes this many bytes at once, or none of them.
const SECTOR: usize = 512;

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

/// What a position of a file holds.
#[derive(Debug, PartialEq, Eq)]
pub enum Found<'a> {
    /// A whole record with this content, and the position after it.
    Record(&'a [u8], usize),
    /// Nothing but zeros, or what a crash has left of the last record.
    End,
    /// Something that no crash explains.
    Damage,
}

/// The bytes of a log file.
pub struct Records<'a> {
    bytes: &'a [u8],
    salt: u64,
    /// The position after the last byte that is not zero.
    written: usize,
}

impl<'a> Records<'a> {
    pub fn new(bytes: &'a [u8], salt: u64) -> Self {
        let written = bytes.iter().rposition(|&byte| byte != 0).map_or(0, |last| last + 1);
        Self { bytes, salt, written }
    }

    /// Whether anything but zeros follows `at`.
    pub fn has_more_after(&self, at: usize) -> bool {
        self.written > at
    }

    pub fn find(&self, at: usize) -> Found<'a> {
        let is_torn = match self.end_of(at) {
            Some(end) if self.has_content(at, end) => {
                return Found::Record(&self.bytes[at + HEAD..end - 1], end);
            }
            Some(end) => self.written < end || (self.written == end && self.has_hole(at, end)),
            // The head is bad. That is damage if another record follows, or if the rest of this one
            // is whole and the head's sector was written.
            None => {
                (at + 1..self.written).all(|later| self.end_of(later).is_none())
                    && (!self.has_content(at, self.written) || self.has_hole(at, self.written))
            }
        };
        if is_torn { Found::End } else { Found::Damage }
    }

    fn word(&self, at: usize) -> Option<u32> {
        self.bytes.get(at..)?.first_chunk().copied().map(u32::from_le_bytes)
    }

    /// The position after the record at `at`, if its head is right.
    fn end_of(&self, at: usize) -> Option<usize> {
        let length = self.word(at).filter(|&length| length > 0)?;
        let is_right = self.word(at + 4)? == head_checksum(self.salt, at as u64, length);
        is_right.then(|| (at + HEAD).saturating_add(length as usize))
    }

    fn has_content(&self, at: usize, end: usize) -> bool {
        let content = self.bytes.get(at + HEAD..end).filter(|content| !content.is_empty());
        content.is_some_and(|content| self.word(at + 8) == Some(crc32fast::hash(content)))
    }

    /// Whether the bytes from `at` to `end` have only zeros in some sector.
    fn has_hole(&self, at: usize, end: usize) -> bool {
        let (first, rest) = self.bytes[at..end].split_at((SECTOR - at % SECTOR).min(end - at));
        let mut sectors = std::iter::once(first).chain(rest.chunks(SECTOR));
        sectors.any(|sector| sector.iter().all(|&byte| byte == 0))
    }
}
