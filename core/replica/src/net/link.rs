//! The connection on which a server sends to one peer. While the peer is down, it dials again and
//! again, and frames are dropped.

use super::dialling::{connect, connect_as_user};
use super::frames::{self, Frames};
use super::handshake::{FIRST_SIGN, TOO_OLD, in_time};
use super::key::Key;
use super::local::Local;
use crate::codec::invalid;
use crate::host::Link;
use crate::identity::Card;
use crate::inbox::Connection;
use crate::service::Service;
use crate::wire::{Frame, Hello, LEVEL, Origin};
use kvraft_engine::types::NodeId;
use std::collections::VecDeque;
use std::io;
use std::sync::{Arc, Mutex, MutexGuard};
use std::time::{Duration, Instant};
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::tcp::{OwnedReadHalf, OwnedWriteHalf};
use tokio::sync::Notify;
use tokio::task::AbortHandle;

/// Frames are encoded and written together up to this many bytes.
const BATCH: usize = 256 << 10;

/// The pause between two attempts to connect.
const PAUSE: Duration = Duration::from_millis(100);

/// The same if the peer was there, but one side refused the other.
const LONG_PAUSE: Duration = Duration::from_secs(1);

/// The way to one peer. Dropping it closes the connection.
pub struct TcpLink<S: Service> {
    shared: Arc<Shared<S>>,
    task: AbortHandle,
    /// The maximum number of bytes that wait. Further frames are dropped.
    queue_max: usize,
}

/// Frames that wait, and the sum of their sizes. They are encoded only when they are written, so
/// all peers share one copy of each value.
#[derive(Default)]
struct Queue<S: Service> {
    frames: VecDeque<(Frame<S>, usize)>,
    bytes: usize,
}

impl<S: Service> Queue<S> {
    fn push(&mut self, frame: Frame<S>) {
        let size = frame.size();
        self.bytes += size;
        self.frames.push_back((frame, size));
    }

    fn fill(&mut self, batch: &mut Vec<u8>) {
        while batch.len() < BATCH
            && let Some((frame, size)) = self.frames.pop_front()
        {
            self.bytes -= size;
            batch.reserve(size);
            frames::put(batch, &frame);
        }
    }
}

#[derive(Default)]
struct Shared<S: Service> {
    /// The frames that wait; none while the peer is not connected.
    queue: Mutex<Option<Queue<S>>>,
    has_frames: Notify,
    is_back: Notify,
}

impl<S: Service> Shared<S> {
    fn queue(&self) -> MutexGuard<'_, Option<Queue<S>>> {
        crate::locked(&self.queue)
    }
}

impl<S: Service> Drop for TcpLink<S> {
    fn drop(&mut self) {
        self.task.abort();
    }
}

impl<S: Service> TcpLink<S> {
    pub fn open(local: Local<S>, peer: NodeId, address: String) -> Self {
        let (shared, queue_max) = (Arc::<Shared<S>>::default(), local.budget.queue());
        let task = tokio::spawn(keep_up(local, peer, address, shared.clone()));
        Self { shared, task: task.abort_handle(), queue_max }
    }
}

impl<S: Service> Link<S> for TcpLink<S> {
    fn is_connected(&self) -> bool {
        self.shared.queue().is_some()
    }

    fn dial_now(&self) {
        self.shared.is_back.notify_waiters();
    }

    fn send(&self, frame: &Frame<S>) -> bool {
        let mut queue = self.shared.queue();
        let Some(queue) = queue.as_mut().filter(|queue| queue.bytes < self.queue_max) else {
            return false;
        };
        queue.push(frame.clone());
        self.shared.has_frames.notify_one();
        true
    }
}

async fn keep_up<S: Service>(
    local: Local<S>,
    peer: NodeId,
    address: String,
    shared: Arc<Shared<S>>,
) {
    let mut complaint = String::new();
    loop {
        let began = Instant::now();
        let pause = match in_time(open(&local, peer, &address)).await {
            Ok(Some((origin, signs, writer))) => {
                complaint.clear();
                *shared.queue() = Some(Queue::default());
                // The card may have changed since it was shown.
                if let (Ok(card), Some(queue)) = (local.inbox.card().await, &mut *shared.queue()) {
                    queue.push(Frame::Card(Box::new(card)));
                }
                let error = tokio::select! {
                    Err(error) = write(writer, &shared) => error,
                    Err(error) = hear_signs(signs) => error,
                };
                *shared.queue() = None;
                log::info!("the connection to {peer} has ended: {error}");
                local.inbox.report(Connection::Lost(origin));
                PAUSE.saturating_sub(began.elapsed())
            }
            Ok(None) => LONG_PAUSE,
            Err(error) => {
                if error.kind() == io::ErrorKind::ConnectionRefused {
                    local.inbox.report(Connection::Absent(peer));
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
async fn open<S: Service>(
    local: &Local<S>,
    peer: NodeId,
    address: &str,
) -> io::Result<Option<(Origin, Frames<OwnedReadHalf>, OwnedWriteHalf)>> {
    let stream = match &local.key {
        key @ Key::Given(_) => connect(address, local.id, Some(peer), key).await?,
        key @ Key::OfUser(_) => {
            connect_as_user(address, local.id, Some(peer), Some(key), |_| false).await?
        }
    };
    let (reader, mut writer) = stream.into_split();
    let mut reader = Frames::new(reader);
    frames::send(&mut writer, &Hello::Peer(Box::new(local.inbox.card().await?))).await?;
    let card: Box<Card> = reader.next().await?;
    if !local.inbox.admits(|reply| Connection::Dialled(card, reply)).await {
        return Ok(None);
    }
    // The first sign of life says that the peer has admitted this server, too.
    let Ok(FIRST_SIGN) = reader.stream.read_u8().await else { return Ok(None) };
    let origin = Origin { id: peer, incarnation: reader.stream.read_u64_le().await? };
    let command_version = reader.stream.read_u32_le().await?;
    if reader.stream.read_u8().await? < LEVEL {
        return Err(invalid(TOO_OLD));
    }
    frames::send(&mut writer, &Frame::<S>::Incarnation(local.incarnation)).await?;
    local.inbox.report(Connection::Reached(origin, command_version));
    Ok(Some((origin, reader, writer)))
}

async fn write<S: Service>(mut writer: OwnedWriteHalf, shared: &Shared<S>) -> io::Result<()> {
    let mut bytes = Vec::new();
    loop {
        if let Some(queue) = &mut *shared.queue() {
            queue.fill(&mut bytes);
        }
        if bytes.is_empty() {
            shared.has_frames.notified().await;
        } else {
            writer.write_all(&bytes).await?;
            bytes.clear();
        }
    }
}

/// After a partition, TCP alone may take minutes to notice that the peer can be reached again. So
/// a connection on which the peer gives no sign of life is replaced.
async fn hear_signs(mut signs: Frames<OwnedReadHalf>) -> io::Result<()> {
    loop {
        in_time(signs.stream.read_u8()).await?;
    }
}
