//! A client's connection to the port on which a server hears its peers.

use crate::call::{Call, Done, Trouble};
use crate::service::KeyValue;
use crate::status::Status;
use kvraft_replica::net;
use kvraft_replica::wire::{Ask, Tell};
use std::io;
use std::sync::Arc;

/// A connection to one server, without HTTP. After an error, or if a call was not awaited to its
/// end, it must be dropped.
pub struct Remote(net::Remote);

impl Remote {
    /// Connects to a server's `raft` address.
    pub async fn connect(address: &str, secret: Option<&[u8]>) -> io::Result<Self> {
        net::Remote::connect(address, secret).await.map(Self)
    }

    /// Like [`Handle::call`](crate::Handle::call). After an error of the connection, the outcome is
    /// unknown.
    pub async fn call(&mut self, call: Call) -> io::Result<Result<Done, Trouble>> {
        self.0.ask::<KeyValue>(&Ask::Call(Arc::new(call))).await.map(Tell::done)
    }

    /// Like [`Handle::status`](crate::Handle::status).
    pub async fn status(&mut self) -> io::Result<Status> {
        self.0.ask::<KeyValue>(&Ask::Status).await?.status().map_err(io::Error::other)
    }
}
