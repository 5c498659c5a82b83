//! Decodes a file piece by piece, so that it is never in memory as a whole.

use crate::codec::invalid;
use postcard::{DecodeError, DeserializerError};
use serde::de::DeserializeOwned;
use std::io::{self, Read};

/// The least number of bytes that are read at once.
const PIECE: usize = 64 << 10;

pub struct Reader<'a> {
    source: Box<dyn Read + 'a>,
    /// The bytes from `start` on were read, but not taken yet.
    buffer: Vec<u8>,
    start: usize,
    /// The number of bytes that were taken.
    pub position: u64,
    /// Of the bytes that were taken since it was reset.
    pub checksum: crc32fast::Hasher,
}

impl<'a> Reader<'a> {
    pub fn new(source: impl Read + 'a) -> Self {
        let (source, checksum) = (Box::new(source), crc32fast::Hasher::new());
        Self { source, buffer: Vec::new(), start: 0, position: 0, checksum }
    }

    /// The next `count` bytes, or fewer at the end. They are not taken.
    pub fn peek(&mut self, count: usize) -> io::Result<&[u8]> {
        if self.buffer.len() - self.start < count {
            self.buffer.drain(..std::mem::take(&mut self.start));
            // A damaged length needs no more memory than the file has bytes.
            let missing = count.max(PIECE) - self.buffer.len();
            (&mut self.source).take(missing as u64).read_to_end(&mut self.buffer)?;
        }
        let rest = &self.buffer[self.start..];
        Ok(&rest[..count.min(rest.len())])
    }

    pub fn take(&mut self, count: usize) -> io::Result<&[u8]> {
        if self.peek(count)?.len() < count {
            return Err(invalid("it ends too early"));
        }
        let bytes = &self.buffer[self.start..][..count];
        self.checksum.update(bytes);
        self.start += count;
        self.position += count as u64;
        Ok(bytes)
    }

    /// Takes many bytes, without a second copy of them in the buffer.
    pub fn take_owned(&mut self, count: usize) -> io::Result<Vec<u8>> {
        let mut bytes = Vec::new();
        while bytes.len() < count {
            bytes.extend_from_slice(self.take(PIECE.min(count - bytes.len()))?);
        }
        Ok(bytes)
    }

    /// Takes a value of any length.
    pub fn value<T: DeserializeOwned>(&mut self) -> io::Result<T> {
        let mut count = 16;
        loop {
            let bytes = self.peek(count)?;
            match postcard::take_from_bytes(bytes) {
                Ok((value, rest)) => {
                    let length = bytes.len() - rest.len();
                    return self.take(length).map(|_| value);
                }
                Err(DeserializerError::Decode(DecodeError::Pop(_))) if bytes.len() == count => {
                    count *= 2;
                }
                Err(error) => return Err(crate::codec::unreadable(&error)),
            }
        }
    }

    pub fn is_at_end(&mut self) -> io::Result<bool> {
        Ok(self.peek(1)?.is_empty())
    }
}
