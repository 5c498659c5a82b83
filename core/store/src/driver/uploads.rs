//! Sends the snapshot's file to followers, with several chunks under way.
//!
//! For Raft the snapshot is one empty chunk, which it repeats with each heartbeat until the follower
//! has installed it. Between servers, an offset is the number of a chunk of the file.

use super::Driver;
use crate::disk::snapshots::CHUNK;
use crate::host::Worker;
use crate::inbox::Incoming;
use crate::proposal::Proposal;
use kvraft_engine::raft::{Envelope, Input, Message};
use kvraft_engine::types::{EntryId, NodeId};
use std::sync::Arc;

/// The maximum number of chunks under way to one follower.
const WINDOW_MAX: u64 = 32;

/// No chunk has this number, so the follower only responds with the one that it needs.
const HEARTBEAT: u64 = u64::MAX;

pub struct Upload {
    /// Raft's message.
    request: Envelope<Proposal>,
    last: EntryId,
    /// The numbers of chunks that the follower has written, and that were sent. Never fewer sent.
    written: u64,
    sent: u64,
    /// How many may be under way. It grows with each that is written.
    window: u64,
    /// The time at which `written` last changed, or chunks were sent again.
    moved: u64,
}

/// An InstallSnapshot with another chunk.
pub fn with_chunk(
    mut request: Envelope<Proposal>,
    number: u64,
    bytes: &[u8],
    is_last: bool,
) -> Envelope<Proposal> {
    if let Message::InstallSnapshot { offset, chunk, done, .. } = &mut request.message {
        (*offset, *chunk, *done) = (number, Arc::from(bytes), is_last);
    }
    request
}

impl Driver {
    pub(super) fn send_snapshot(&mut self, request: Envelope<Proposal>, last: EntryId) {
        let (to, now) = (request.to, self.now);
        self.transmit(with_chunk(request.clone(), HEARTBEAT, &[], false));
        let known = self.uploads.remove(&to).filter(|upload| upload.request == request);
        if self.peers.is_connected(to) {
            let mut upload = known.unwrap_or(Upload {
                request,
                last,
                written: 0,
                sent: 0,
                window: 4,
                moved: now,
            });
            // Chunks may have been dropped. If the link is only slow, one more does little harm.
            if now - upload.moved > self.raft.config().election_timeout_max {
                (upload.sent, upload.window, upload.moved) = (upload.written, 1, now);
            }
            self.uploads.insert(to, upload);
            self.fill_window(to);
        }
    }

    /// A follower says how many chunks it has written. After a restart or damage, those are fewer.
    pub(super) fn hear_receiver(&mut self, mut response: Envelope<Proposal>) {
        let Envelope { from, term, ref mut message, .. } = response;
        if let Message::InstallSnapshotResponse { last, next_offset } = message
            && let written = std::mem::take(next_offset)
            && let Some(upload) = self.uploads.get_mut(&from)
            && (upload.request.term, upload.last) == (term, *last)
        {
            // The last chunk takes as long as decoding the whole file.
            let is_at_last = written >= self.snapshots.bytes().saturating_sub(1) / CHUNK;
            if written > upload.written || is_at_last {
                self.activity.entry(from).or_default().advanced = self.now;
            }
            if written != upload.written {
                upload.sent =
                    if written < upload.written { written } else { upload.sent.max(written) };
                upload.window = WINDOW_MAX.min(upload.window + 1);
                (upload.written, upload.moved) = (written, self.now);
                self.fill_window(from);
            }
        }
        self.step(Input::Receive(response));
    }

    fn fill_window(&mut self, to: NodeId) {
        let Some((upload, file)) = self.uploads.get_mut(&to).zip(self.snapshots.file.as_ref())
        else {
            return;
        };
        if file.index != upload.last.index || self.snapshots.is_damaged {
            return;
        }
        let bytes = if self.peers.is_current(to) { file.bytes } else { file.format3_bytes };
        for number in
            upload.sent..bytes.div_ceil(CHUNK).min(upload.written.saturating_add(upload.window))
        {
            let (folder, file, request) =
                (self.folder.clone(), file.clone(), upload.request.clone());
            let left = bytes - number * CHUNK;
            let read = move || match file.chunk(&*folder, number) {
                Ok(mut chunk) => {
                    chunk.truncate(usize::try_from(left).unwrap_or(usize::MAX));
                    Some(Incoming::Chunk(with_chunk(request, number, &chunk, left <= CHUNK)))
                }
                Err(error) => Some(Incoming::Unreadable(file, error)),
            };
            self.host.spawn(Worker::Transfer, Box::new(read));
            upload.sent += 1;
        }
    }
}
