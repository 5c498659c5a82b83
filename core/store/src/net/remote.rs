//! A client's connection to the port on which a server hears its peers.

use super::frames::{self, Frames};
use super::handshake::{connect, in_time};
use crate::call::{Call, Done, Trouble};
use crate::status::Status;
use crate::wire::{Ask, Hello, Tell};
use kvraft_engine::types::NodeId;
use std::io;
use std::sync::Arc;
use tokio::net::TcpStream;

/// A connection to one server, without HTTP. After an error, or if a call was not awaited to its
/// end, it must be dropped.
pub struct Remote(Frames<TcpStream>);

impl Remote {
    /// Connects to a server's `raft` address.
    pub async fn connect(address: &str, secret: Option<&[u8]>) -> io::Result<Self> {
        let mut stream =
            in_time(connect(address, NodeId(0), None, secret.unwrap_or_default())).await?;
        frames::send(&mut stream, &Hello::Client).await?;
        Ok(Self(Frames::new(stream)))
    }

    /// Like [`Handle::call`](crate::Handle::call). After an error of the connection, the outcome is
    /// unknown.
    pub async fn call(&mut self, call: Call) -> io::Result<Result<Done, Trouble>> {
        self.ask(&Ask::Call(Arc::new(call))).await.map(Tell::done)
    }

    /// Like [`Handle::status`](crate::Handle::status).
    pub async fn status(&mut self) -> io::Result<Status> {
        self.ask(&Ask::Status).await?.status().map_err(io::Error::other)
    }

    async fn ask(&mut self, ask: &Ask) -> io::Result<Tell> {
        frames::send(self.0.stream.get_mut(), ask).await?;
        self.0.next().await
    }
}
