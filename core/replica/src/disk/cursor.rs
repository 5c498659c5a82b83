//! Reads a file as a stream.

use super::folder::File;
use std::io::{self, Read};

/// Reads a file from a position on. A sector that cannot be read has wrong bytes.
pub struct Cursor<'a>(pub &'a dyn File, pub u64);

impl Cursor<'_> {
    /// The next `count` bytes, or fewer at the end.
    pub fn read_up_to(self, count: u64) -> io::Result<Vec<u8>> {
        let mut bytes = Vec::new();
        self.take(count).read_to_end(&mut bytes)?;
        Ok(bytes)
    }
}

impl Read for Cursor<'_> {
    fn read(&mut self, bytes: &mut [u8]) -> io::Result<usize> {
        super::unreadable::read_at(self.0, self.1, bytes).inspect(|count| self.1 += *count as u64)
    }
}
