//! A client's connection to the port on which a server hears its peers.

use super::dialling::{connect, connect_as_user};
use super::frames::{self, Frames};
use super::handshake::in_time;
use super::key::Key;
use crate::secret::Secret;
use crate::service::Service;
use crate::wire::{Ask, Cluster, Hello, Tell, ToHandle};
use kvraft_engine::types::NodeId;
use socket2::SockRef;
use std::io;
use std::mem::MaybeUninit;
use std::net::SocketAddr;
use std::sync::Arc;
use tokio::net::TcpStream;
use tokio::runtime;

/// A connection to one server. After an error, or if a call was not awaited to its
/// end, it must be dropped.
pub struct Remote {
    frames: Frames<TcpStream>,
    /// Only this runtime sees what arrives.
    runtime: runtime::Id,
    /// What the server has told last about its cluster, until that is taken.
    pub cluster: Option<Arc<Cluster>>,
}

impl Remote {
    /// Connects to a server's `raft` address. Without `secret`, it shows that of the user, and then none.
    pub async fn connect<S: Service>(address: &str, secret: Option<&[u8]>) -> io::Result<Self> {
        let mut stream = in_time(open(address, secret)).await?;
        frames::send(&mut stream, &Hello::Handle).await?;
        let (frames, runtime) = (Frames::new(stream), runtime::Handle::current().id());
        let mut remote = Self { frames, runtime, cluster: None };
        if let Some(Tell::Trouble(why)) = in_time(remote.next::<S>()).await? {
            return Err(io::Error::other(why));
        }
        Ok(remote)
    }

    /// After an error, the outcome is unknown.
    pub async fn ask<S: Service>(&mut self, ask: &Ask<S>) -> io::Result<Tell<S>> {
        frames::send(self.frames.stream.get_mut(), ask).await?;
        loop {
            if let Some(tell) = self.next().await? {
                return Ok(tell);
            }
        }
    }

    /// Prepares an idle connection for a call on the current runtime, and reads what has arrived
    /// meanwhile. It fails if the server has closed the connection.
    pub async fn resume<S: Service>(&mut self) -> io::Result<()> {
        let current = runtime::Handle::current().id();
        if std::mem::replace(&mut self.runtime, current) != current {
            let stream = self.frames.stream.get_mut();
            let copy = SockRef::from(&*stream).try_clone()?;
            copy.set_nonblocking(true)?;
            *stream = TcpStream::from_std(copy.into())?;
        }
        while self.has_input() {
            self.next::<S>().await?;
        }
        Ok(())
    }

    /// Asks the system, because the runtime may not have run since the input arrived.
    fn has_input(&self) -> bool {
        let peeked = SockRef::from(self.frames.stream.get_ref()).peek(&mut [MaybeUninit::uninit()]);
        !self.frames.stream.buffer().is_empty()
            || !peeked.is_err_and(|error| error.kind() == io::ErrorKind::WouldBlock)
    }

    /// None for a frame about the cluster.
    async fn next<S: Service>(&mut self) -> io::Result<Option<Tell<S>>> {
        match self.frames.next().await? {
            ToHandle::Tell(tell) => return Ok(Some(tell)),
            ToHandle::Cluster(cluster) => self.cluster = Some(cluster),
        }
        Ok(None)
    }
}

async fn open(address: &str, given: Option<&[u8]>) -> io::Result<TcpStream> {
    if let Some(secret @ [_, ..]) = given {
        return connect(address, NodeId(0), None, &Key::Given(secret.into())).await;
    }
    // The file is read for each connection, because the first server may start later than its client.
    let key = Secret::of_user().ok().map(Key::OfUser);
    let may_be_of_anybody =
        |far: SocketAddr| given.is_some() || !far.ip().to_canonical().is_loopback();
    connect_as_user(address, NodeId(0), None, key.as_ref(), may_be_of_anybody).await
}
