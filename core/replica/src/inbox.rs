//! Everything that reaches the driver. All senders wait for a reply or for their socket before they
//! send much more, and the driver empties the inbox in each turn, so it needs no limit of its own.

use crate::call::Trouble;
use crate::digest::Digest;
use crate::disk::Cleanup;
use crate::disk::folder::File;
use crate::disk::snapshots::SnapshotFile;
use crate::identity::Card;
use crate::machine::Machine;
use crate::service::{Recheck, Service};
use crate::watcher::Watcher;
use crate::wire::{Ask, Frame, Origin, Tell};
use kvraft_engine::raft::{Envelope, WriteId};
use kvraft_engine::types::{LogIndex, NodeId};
use std::io;
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::{mpsc, oneshot};

/// An input for the driver.
pub enum Incoming<S: Service> {
    /// A client asks something.
    Asked(Ask<S>, oneshot::Sender<Tell<S>>),
    Read(Reader<S>),
    /// A frame from a peer.
    Frame(Origin, Frame<S>),
    Connection(Connection),
    /// The disk has synced a group of writes, or has failed.
    Synced(io::Result<Synced>),
    /// A snapshot is durable, or could not be written.
    Saved(io::Result<SnapshotFile>),
    /// The digest of this server's state after this entry, if it has one, and the worker's time.
    Digested(LogIndex, Option<(Digest, Recheck)>, Duration),
    /// The digest of a later snapshot of the same state.
    Rechecked(Option<Digest>),
    /// A snapshot no longer has what was written.
    Unreadable(Arc<SnapshotFile>, io::Error),
    /// An InstallSnapshot whose chunk was read.
    Chunk(Envelope<S::Proposal>),
    /// A chunk of the download with this number was written.
    Received(u64, io::Result<Received<S>>),
    Watch(Box<dyn Watcher<S>>),
    Stop,
}

/// A linearizable read of the whole state, which is that after the given entry. It must be quick,
/// and may change only how values are kept in memory.
pub type Reader<S> = Box<dyn FnOnce(Result<(&mut Machine<S>, LogIndex), Trouble>) + Send>;

/// What happens to a connection. A peer is admitted if the reply to its card is true.
pub enum Connection {
    /// It needs this server's card.
    Show(oneshot::Sender<Card>),
    /// A peer that this server has dialled shows its card.
    Dialled(Box<Card>, oneshot::Sender<bool>),
    /// That peer has admitted this server, too. It has this version of commands.
    Reached(Origin, u32),
    /// A peer has dialled this server, and shows its card.
    Accepted(Box<Card>, oneshot::Sender<bool>),
    /// That peer begins to send. Dropping the sender closes the connection.
    Opened(Origin, oneshot::Sender<()>),
    /// A connection to or from this process has ended.
    Lost(Origin),
    /// No process listens at this peer's address.
    Absent(NodeId),
}

pub enum Received<S: Service> {
    Chunk,
    /// It was the last one, and the file is durable.
    Whole(Box<(SnapshotFile, State<S>)>),
    /// It was the last one, and the file is no snapshot.
    Damaged,
    /// It was the last one of a borrowed snapshot, which this program cannot decode.
    Declined(io::Error),
}

/// The state in a snapshot that was received.
pub enum State<S: Service> {
    Decoded(Box<Machine<S>>),
    /// The memory has no room for it beside the old state.
    InFile(Box<dyn File>),
}

/// A group of writes that is durable.
pub struct Synced {
    pub number: u64,
    /// The last write in it.
    pub last: WriteId,
    /// The size of all entries that are durable now, since the start.
    pub entry_bytes: u64,
    pub took: Duration,
    /// The bytes of the log afterwards.
    pub log_bytes: u64,
    pub cleanup: Option<Cleanup>,
}

/// The sending side of the driver's queue.
#[derive(Clone, Debug)]
pub struct Inbox<S: Service>(pub mpsc::UnboundedSender<Incoming<S>>);

impl<S: Service> Inbox<S> {
    /// Returns false if the server has stopped.
    pub fn send(&self, incoming: Incoming<S>) -> bool {
        self.0.send(incoming).is_ok()
    }

    pub async fn ask(&self, ask: Ask<S>) -> Tell<S> {
        let lost = if ask.has_effect() { Trouble::Unknown } else { Trouble::Stopped };
        let (reply, told) = oneshot::channel();
        if !self.send(Incoming::Asked(ask, reply)) {
            return Tell::Trouble(Trouble::Stopped);
        }
        told.await.unwrap_or(Tell::Trouble(lost))
    }

    /// What `read` finds in the state, linearizably.
    pub async fn read<T: Send + 'static>(
        &self,
        read: impl FnOnce(&mut Machine<S>, LogIndex) -> T + Send + 'static,
    ) -> Result<T, Trouble> {
        let (reply, found) = oneshot::channel();
        self.send(Incoming::Read(Box::new(move |state| {
            let _ = reply.send(state.map(|(machine, index)| read(machine, index)));
        })));
        found.await.unwrap_or(Err(Trouble::Stopped))
    }

    pub fn report(&self, event: Connection) {
        self.send(Incoming::Connection(event));
    }

    pub async fn card(&self) -> io::Result<Card> {
        let (reply, card) = oneshot::channel();
        self.report(Connection::Show(reply));
        card.await.map_err(|_| io::ErrorKind::ConnectionAborted.into())
    }

    /// Whether the peer of this event is admitted.
    pub async fn admits(&self, event: impl FnOnce(oneshot::Sender<bool>) -> Connection) -> bool {
        let (reply, is_admitted) = oneshot::channel();
        self.report(event(reply));
        is_admitted.await.unwrap_or(false)
    }
}
