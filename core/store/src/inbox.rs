//! Everything that reaches the driver. All senders wait for a reply or for their socket before they
//! send much more, and the driver empties the inbox in each turn, so it needs no limit of its own.

use crate::call::Trouble;
use crate::disk::snapshots::SnapshotFile;
use crate::identity::Card;
use crate::watcher::Watcher;
use crate::wire::{Ask, Frame, Tell};
use kvraft_engine::raft::WriteId;
use kvraft_engine::types::{LogIndex, NodeId};
use std::io;
use std::time::Duration;
use tokio::sync::{mpsc, oneshot};

/// An input for the driver.
pub enum Incoming {
    /// A client asks something.
    Asked(Ask, oneshot::Sender<Tell>),
    /// A frame from a peer.
    Frame(NodeId, Frame),
    /// A connection needs this server's card.
    Show(oneshot::Sender<Card>),
    /// A peer has shown its card.
    Met {
        card: Box<Card>,
        /// If the peer has opened the connection: dropping this closes it.
        line: Option<oneshot::Sender<()>>,
        /// Takes whether the peer is admitted.
        reply: oneshot::Sender<bool>,
    },
    /// A connection to or from this peer has ended.
    Lost(NodeId),
    /// No process listens at this peer's address.
    Absent(NodeId),
    /// The disk has synced a group of writes, or has failed.
    Synced(io::Result<Synced>),
    /// The snapshot up to this entry is durable, or could not be written.
    Saved(LogIndex, io::Result<SnapshotFile>),
    Watch(Box<dyn Watcher>),
    Stop,
}

/// A group of writes that is durable.
pub struct Synced {
    /// The last write in it.
    pub last: WriteId,
    pub took: Duration,
    /// The bytes of the log afterwards.
    pub log_bytes: u64,
}

/// The sending side of the driver's queue.
#[derive(Clone, Debug)]
pub struct Inbox(pub mpsc::UnboundedSender<Incoming>);

impl Inbox {
    /// Returns false if the server has stopped.
    pub fn send(&self, incoming: Incoming) -> bool {
        self.0.send(incoming).is_ok()
    }

    pub async fn ask(&self, ask: Ask) -> Tell {
        let lost = if ask.has_effect() { Trouble::Unknown } else { Trouble::Stopped };
        let (reply, told) = oneshot::channel();
        if !self.send(Incoming::Asked(ask, reply)) {
            return Tell::Trouble(Trouble::Stopped);
        }
        told.await.unwrap_or(Tell::Trouble(lost))
    }

    pub async fn card(&self) -> io::Result<Card> {
        let (reply, card) = oneshot::channel();
        self.send(Incoming::Show(reply));
        card.await.map_err(|_| io::ErrorKind::ConnectionAborted.into())
    }

    /// Whether the peer with this card is admitted.
    pub async fn meet(&self, card: Box<Card>, line: Option<oneshot::Sender<()>>) -> bool {
        let (reply, is_admitted) = oneshot::channel();
        self.send(Incoming::Met { card, line, reply });
        is_admitted.await.unwrap_or(false)
    }
}
