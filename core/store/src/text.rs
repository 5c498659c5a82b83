//! Turns the bytes of a file into text. A file is in UTF-8, unless a byte order mark says UTF-16, as
//! after `>` in Windows PowerShell.

use encoding_rs::{Decoder, UTF_8};
use std::borrow::Cow;
use std::fmt;

/// An error: some bytes are not valid.
#[derive(Clone, Copy, Debug)]
pub struct NotUtf8;

impl fmt::Display for NotUtf8 {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("The file is not UTF-8; save it as UTF-8.")
    }
}

impl std::error::Error for NotUtf8 {}

/// The text of a whole file.
pub fn decode(bytes: &[u8]) -> Result<Cow<'_, str>, NotUtf8> {
    let (text, _, is_lossy) = UTF_8.decode(bytes);
    if is_lossy { Err(NotUtf8) } else { Ok(text) }
}

/// The same for a log or a source file, in which invalid bytes become U+FFFD.
pub fn decode_lossy(bytes: &[u8]) -> Cow<'_, str> {
    UTF_8.decode(bytes).0
}

/// Decodes a file that arrives in pieces.
pub struct Pieces(Decoder);

impl Default for Pieces {
    fn default() -> Self {
        Self(UTF_8.new_decoder())
    }
}

impl Pieces {
    /// The text of the next piece, and whether invalid bytes have become U+FFFD. An empty piece ends the file.
    pub fn decode(&mut self, piece: &[u8]) -> (String, bool) {
        let room = self.0.max_utf8_buffer_length(piece.len()).expect("a piece is small");
        let mut text = String::with_capacity(room);
        let (_, _, is_lossy) = self.0.decode_to_string(piece, &mut text, piece.is_empty());
        (text, is_lossy)
    }
}
