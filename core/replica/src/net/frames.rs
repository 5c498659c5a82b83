//! Frames on a stream: four bytes with the length, four with a checksum, then the content.

use crate::codec::{self, from_bytes, invalid};
use crate::transit::{Room, Transit};
use serde::Serialize;
use serde::de::DeserializeOwned;
use std::io;
use tokio::io::{AsyncRead, AsyncReadExt, AsyncWrite, AsyncWriteExt, BufReader};

/// The maximum length of a frame. A connection that announces a longer one is closed. The longest
/// entry of the store has a little over 2 MiB.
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
        let head = self.head().await?;
        self.content(head).await
    }

    /// The same, with the room for its content. None if there is no room, and it was skipped.
    pub async fn next_within<T: DeserializeOwned>(
        &mut self,
        transit: &Transit,
    ) -> io::Result<Option<(T, Room)>> {
        let head @ (length, _) = self.head().await?;
        let Some(room) = transit.wait_for(length as usize).await else {
            let mut content = (&mut self.stream).take(length.into());
            return tokio::io::copy_buf(&mut content, &mut tokio::io::sink()).await.map(|_| None);
        };
        self.frame.reserve_exact(length as usize);
        let value = self.content(head).await?;
        self.frame = Vec::new();
        Ok(Some((value, room)))
    }

    /// The length and the checksum.
    async fn head(&mut self) -> io::Result<(u32, u32)> {
        let length = self.stream.read_u32_le().await?;
        if length as usize > FRAME_MAX {
            return Err(invalid("a frame is too long"));
        }
        Ok((length, self.stream.read_u32_le().await?))
    }

    async fn content<T: DeserializeOwned>(
        &mut self,
        (length, expected): (u32, u32),
    ) -> io::Result<T> {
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
