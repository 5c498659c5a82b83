//! Sends the snapshot's file to followers, with several chunks under way.
//!
//! For Raft the snapshot is one empty chunk, which it repeats with heartbeats until the follower
//! has installed it. Between servers, an offset is the number of a chunk of the file.

use super::Driver;
use crate::disk::folder::{File, Folder};
use crate::disk::snapshots::{SnapshotFile, chunk_bytes};
use crate::host::Worker;
use crate::inbox::Incoming;
use crate::locked;
use crate::service::Service;
use kvraft_engine::raft::{Envelope, Input, Message, Pace, Progress};
use kvraft_engine::types::{EntryId, NodeId};
use std::io;
use std::sync::{Arc, Mutex};

/// No chunk has this number, so the follower only responds with the one that it needs.
pub const HEARTBEAT: u64 = u64::MAX;

pub struct Upload<S: Service> {
    /// Raft's message.
    pub request: Envelope<S::Proposal>,
    pub last: EntryId,
    pub file: Arc<SnapshotFile>,
    /// The file stays open, because a later snapshot removes its name. Only the worker uses it.
    open: Arc<Mutex<Option<Box<dyn File>>>>,
    /// The numbers of chunks that the follower has written, and that were sent. Never fewer sent.
    written: u64,
    sent: u64,
    /// How many may be under way. It grows with each that is written.
    window: u64,
    /// The time at which `written` last changed, or chunks were sent again.
    moved: u64,
}

impl<S: Service> Upload<S> {
    fn new(
        request: Envelope<S::Proposal>,
        last: EntryId,
        file: Arc<SnapshotFile>,
        now: u64,
    ) -> Self {
        let open = Arc::default();
        Self { request, last, file, open, written: 0, sent: 0, window: 4, moved: now }
    }
}

fn read_chunk(
    folder: &dyn Folder,
    file: &SnapshotFile,
    open: &mut Option<Box<dyn File>>,
    number: u64,
) -> io::Result<Vec<u8>> {
    let handle = open.take().map_or_else(|| file.open(folder), Ok)?;
    file.chunk_of(&**open.insert(handle), number)
}

/// An InstallSnapshot with another chunk.
pub fn with_chunk<P>(
    mut request: Envelope<P>,
    number: u64,
    bytes: &[u8],
    is_last: bool,
) -> Envelope<P> {
    if let Message::InstallSnapshot { offset, chunk, done, .. } = &mut request.message {
        (*offset, *chunk, *done) = (number, Arc::from(bytes), is_last);
    }
    request
}

impl<S: Service> Driver<S> {
    pub(super) fn send_snapshot(&mut self, request: Envelope<S::Proposal>, last: EntryId) {
        let (to, now) = (request.to, self.now);
        self.transmit(with_chunk(request.clone(), HEARTBEAT, &[], false));
        self.end_uploads(|follower, upload| follower == to && upload.request != request);
        if !self.uploads.contains_key(&to) {
            match self.snapshots.file.clone().filter(|file| file.index == last.index) {
                None => return self.raft.abandon_snapshot(to),
                Some(_) if self.snapshots.is_damaged || !self.peers.is_connected(to) => return,
                Some(_) if !self.may_use_state() => return,
                Some(file) => _ = self.uploads.insert(to, Upload::new(request, last, file, now)),
            }
        }
        // Chunks may have been dropped. If the link is only slow, one more does little harm.
        if let Some(upload) = self.uploads.get_mut(&to)
            && now - upload.moved > self.raft.config().election_timeout_max
        {
            (upload.sent, upload.window, upload.moved) = (upload.written, 1, now);
        }
        self.fill_window(to);
    }

    /// Ends the uploads that are complete or cannot go on, so that they hold no removed file.
    pub(super) fn end_needless_uploads(&mut self) {
        if self.uploads.is_empty() {
            return;
        }
        let is_receiving = |one: &&Progress| {
            (matches!(one.pace, Pace::Snapshot { .. }) || self.is_borrower(one.server))
                && self.peers.is_connected(one.server)
        };
        let receivers: Vec<NodeId> =
            self.followers().iter().filter(is_receiving).map(|one| one.server).collect();
        let may_use_state = self.may_use_state();
        self.end_uploads(|to, _| !may_use_state || !receivers.contains(&to));
    }

    /// A worker closes their files, because that may free much room.
    pub(super) fn end_uploads(&mut self, is_over: impl Fn(NodeId, &Upload<S>) -> bool) {
        let over: Vec<_> = self.uploads.extract_if(.., |to, upload| is_over(*to, upload)).collect();
        if !over.is_empty() {
            self.free(Box::new(move || drop(over)));
        }
    }

    /// A follower says how many chunks it has written. After a restart or damage, those are fewer.
    pub(super) fn hear_receiver(&mut self, mut response: Envelope<S::Proposal>) {
        let Envelope { from, term, ref mut message, .. } = response;
        let most = self.budget().window(chunk_bytes::<S>());
        if let Message::InstallSnapshotResponse { last, next_offset } = message
            && let written = std::mem::take(next_offset)
            && let Some(upload) = self.uploads.get_mut(&from)
            && (upload.request.term, upload.last) == (term, *last)
            && written != upload.written
        {
            upload.sent = if written < upload.written { written } else { upload.sent.max(written) };
            upload.window = most.min(upload.window + 1);
            (upload.written, upload.moved) = (written, self.now);
            self.fill_window(from);
        }
        self.step(Input::Receive(response));
    }

    fn fill_window(&mut self, to: NodeId) {
        let Some(upload) = self.uploads.get_mut(&to) else { return };
        let (file, most) = (&upload.file, chunk_bytes::<S>());
        let bytes = file.bytes;
        for number in
            upload.sent..bytes.div_ceil(most).min(upload.written.saturating_add(upload.window))
        {
            let (folder, file, request) =
                (self.folder.clone(), file.clone(), upload.request.clone());
            let (left, open) = (bytes - number * most, upload.open.clone());
            let read = move || match read_chunk(&*folder, &file, &mut locked(&open), number) {
                Ok(mut chunk) => {
                    chunk.truncate(usize::try_from(left).unwrap_or(usize::MAX));
                    Some(Incoming::Chunk(with_chunk(request, number, &chunk, left <= most)))
                }
                Err(error) => Some(Incoming::Unreadable(file, error)),
            };
            self.host.spawn(Worker::Transfer, Box::new(read));
            upload.sent += 1;
        }
    }
}
