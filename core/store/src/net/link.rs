//! The connection on which a server sends to one peer. While the peer is down, it dials again and
//! again, and frames are dropped.

use super::frames::{self, Frames};
use super::handshake::{connect, in_time};
use super::local::Local;
use crate::identity::Card;
use crate::inbox::Incoming;
use crate::proposal::Proposal;
use crate::wire::{Frame, Hello};
use kvraft_engine::raft::{Entry, Envelope, Message, Payload};
use kvraft_engine::types::{EntryId, NodeId};
use std::io;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::tcp::{OwnedReadHalf, OwnedWriteHalf};
use tokio::sync::Notify;
use tokio::task::AbortHandle;

/// The maximum number of bytes that wait for one peer. Further frames are dropped.
const QUEUE_MAX: usize = 32 << 20;

/// An AppendEntries is cut after this many bytes of entries, so that each part fits into a frame.
const PART_BYTES: usize = 1 << 20;

/// The pause between two attempts to connect.
const PAUSE: Duration = Duration::from_millis(100);

/// The same if the peer was there, but one side refused the other.
const LONG_PAUSE: Duration = Duration::from_secs(1);

/// The way to one peer. Dropping it closes the connection.
pub struct Link {
    pub address: String,
    shared: Arc<Shared>,
    task: AbortHandle,
}

#[derive(Default)]
struct Shared {
    /// The frames that wait; none while the peer is not connected.
    queue: Mutex<Option<Vec<u8>>>,
    has_frames: Notify,
    is_back: Notify,
}

impl Shared {
    fn queue(&self) -> MutexGuard<'_, Option<Vec<u8>>> {
        self.queue.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl Drop for Link {
    fn drop(&mut self) {
        self.task.abort();
    }
}

impl Link {
    pub fn open(local: Local, peer: NodeId, address: String) -> Self {
        let shared = Arc::<Shared>::default();
        let task = tokio::spawn(keep_up(local, peer, address.clone(), shared.clone()));
        Self { address, shared, task: task.abort_handle() }
    }

    pub fn is_connected(&self) -> bool {
        self.shared.queue().is_some()
    }

    /// Ends the pause before the next attempt, because the peer was heard.
    pub fn dial_now(&self) {
        self.shared.is_back.notify_waiters();
    }

    /// Queues a frame. Returns false if it was dropped, so that the peer will never see it.
    pub fn send(&self, frame: &Frame) -> bool {
        let mut queue = self.shared.queue();
        let Some(queue) = queue.as_mut().filter(|queue| queue.len() < QUEUE_MAX) else {
            return false;
        };
        frames::put(queue, frame);
        self.shared.has_frames.notify_one();
        true
    }

    /// Queues a message, in several parts if it is long. Returns whether all of it was queued.
    pub fn send_message(&self, envelope: Envelope<Proposal>) -> bool {
        parts(envelope).all(|part| self.send(&Frame::Message(part)))
    }
}

/// Messages that together say the same as `envelope`, and of which each fits into a frame.
pub fn parts(envelope: Envelope<Proposal>) -> impl Iterator<Item = Envelope<Proposal>> {
    let mut rest = Some(envelope);
    std::iter::from_fn(move || {
        let mut first = rest.take()?;
        let Envelope { from, to, term, ref mut message } = first;
        if let Message::AppendEntries { prev, entries, leader_commit, round } = message
            && let Some(count) = first_part(entries)
        {
            let message = Message::AppendEntries {
                prev: EntryId::new(prev.index.plus(count), entries[count - 1].term),
                entries: entries[count..].into(),
                leader_commit: *leader_commit,
                round: *round,
            };
            rest = Some(Envelope { from, to, term, message });
            *entries = entries[..count].into();
        }
        Some(first)
    })
}

/// The number of entries in the first part; none if they need only one.
fn first_part(entries: &[Entry<Proposal>]) -> Option<usize> {
    let mut bytes = 0;
    entries.iter().position(|entry| {
        let is_full = bytes >= PART_BYTES;
        if let Payload::Command(proposal) = &entry.payload {
            bytes += proposal.size();
        }
        is_full
    })
}

async fn keep_up(local: Local, peer: NodeId, address: String, shared: Arc<Shared>) {
    let mut complaint = String::new();
    loop {
        let began = Instant::now();
        let pause = match in_time(open(&local, peer, &address)).await {
            Ok(Some((signs, writer))) => {
                complaint.clear();
                *shared.queue() = Some(Vec::new());
                // The card may have changed since it was shown.
                if let (Ok(card), Some(queue)) = (local.inbox.card().await, &mut *shared.queue()) {
                    frames::put(queue, &Frame::Card(Box::new(card)));
                }
                let error = tokio::select! {
                    Err(error) = write(writer, &shared) => error,
                    Err(error) = hear_signs(signs) => error,
                };
                *shared.queue() = None;
                log::info!("the connection to {peer} has ended: {error}");
                local.inbox.send(Incoming::Lost(peer));
                PAUSE.saturating_sub(began.elapsed())
            }
            Ok(None) => LONG_PAUSE,
            Err(error) => {
                if error.kind() == io::ErrorKind::ConnectionRefused {
                    local.inbox.send(Incoming::Absent(peer));
                }
                if complaint != error.to_string() {
                    complaint = error.to_string();
                    log::warn!("cannot connect to {peer} at {address}: {complaint}");
                }
                if error.kind() == io::ErrorKind::InvalidData { LONG_PAUSE } else { PAUSE }
            }
        };
        let _ = tokio::time::timeout(pause, shared.is_back.notified()).await;
    }
}

/// Connects and exchanges cards. None if this server does not admit the peer.
async fn open(
    local: &Local,
    peer: NodeId,
    address: &str,
) -> io::Result<Option<(Frames<OwnedReadHalf>, OwnedWriteHalf)>> {
    let stream = connect(address, local.id, Some(peer), &local.secret).await?;
    let (reader, mut writer) = stream.into_split();
    let mut reader = Frames::new(reader);
    frames::send(&mut writer, &Hello::Peer(Box::new(local.inbox.card().await?))).await?;
    let card: Box<Card> = reader.next().await?;
    if !local.inbox.meet(card, None).await {
        return Ok(None);
    }
    // The first sign of life says that the peer has admitted this server, too.
    Ok(reader.stream.read_u8().await.is_ok().then_some((reader, writer)))
}

/// Writes all frames that wait at once.
async fn write(mut writer: OwnedWriteHalf, shared: &Shared) -> io::Result<()> {
    let mut bytes = Vec::new();
    loop {
        if let Some(queue) = &mut *shared.queue() {
            std::mem::swap(queue, &mut bytes);
        }
        writer.write_all(&bytes).await?;
        bytes.clear();
        bytes.shrink_to(PART_BYTES);
        shared.has_frames.notified().await;
    }
}

/// After a partition, TCP alone may take minutes to notice that the peer can be reached again. So
/// a connection on which the peer gives no sign of life is replaced.
async fn hear_signs(mut signs: Frames<OwnedReadHalf>) -> io::Result<()> {
    loop {
        in_time(signs.stream.read_u8()).await?;
    }
}
