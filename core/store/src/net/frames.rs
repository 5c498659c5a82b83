//! Frames on a stream: four bytes with the length, four with a checksum, then the content.

use crate::codec::{self, from_bytes, invalid};
use serde::Serialize;
use serde::de::DeserializeOwned;
use std::io;
use tokio::io::{AsyncRead, AsyncReadExt, AsyncWrite, AsyncWriteExt, BufReader};

/// The maximum length of a frame. A connection that announces a longer one is closed. The longest
/// entry has a key and two values, a little over 2 MiB.
pub const FRAME_MAX: usize = 4 << 20;

const HEAD: usize = 8;

/// Appends a frame to `bytes`.
pub fn put(bytes: &mut Vec<u8>, value: &impl Serialize) {
    let start = bytes.len();
    bytes.extend_from_slice(&[0; HEAD]);
    codec::put(bytes, value);
    let (head, content) = bytes[start..].split_at_mut(HEAD);
    let words = [u32::try_from(content.len()).unwrap_or(u32::MAX), crc32fast::hash(content)];
    head.copy_from_slice(words.map(u32::to_le_bytes).as_flattened());
}

/// Sends a frame.
pub async fn send(
    stream: &mut (impl AsyncWrite + Unpin),
    value: &impl Serialize,
) -> io::Result<()> {
    let mut bytes = Vec::new();
    put(&mut bytes, value);
    stream.write_all(&bytes).await
}

/// The frames that arrive on a stream.
pub struct Frames<R> {
    pub stream: BufReader<R>,
    /// The last frame, kept for its memory.
    frame: Vec<u8>,
}

impl<R: AsyncRead + Unpin> Frames<R> {
    pub fn new(stream: R) -> Self {
        Self { stream: BufReader::with_capacity(64 << 10, stream), frame: Vec::new() }
    }

    /// Waits for the next frame.
    pub async fn next<T: DeserializeOwned>(&mut self) -> io::Result<T> {
        let length = self.stream.read_u32_le().await?;
        if length as usize > FRAME_MAX {
            return Err(invalid("a frame is too long"));
        }
        let expected = self.stream.read_u32_le().await?;
        // The announced length may be wrong, and memory is only needed for bytes that arrive.
        self.frame.clear();
        (&mut self.stream).take(length.into()).read_to_end(&mut self.frame).await?;
        if self.frame.len() < length as usize {
            return Err(io::ErrorKind::UnexpectedEof.into());
        }
        if crc32fast::hash(&self.frame) != expected {
            return Err(invalid("a frame is damaged"));
        }
        from_bytes(&self.frame)
    }
}
