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
///
/// A full server closes the connection that was idle for longest. The next call then opens it again.
pub struct Remote(Link);

/// A connection, and what it takes to open it again.
struct Link {
    connection: net::Remote,
    address: String,
    secret: Option<Vec<u8>>,
}

impl Link {
    async fn ask(&mut self, ask: &Ask<KeyValue>) -> io::Result<Tell<KeyValue>> {
        if let Err(closed) = self.connection.resume::<KeyValue>().await {
            let new =
                net::Remote::connect::<KeyValue>(&self.address, self.secret.as_deref()).await?;
            match (&self.connection.cluster, &new.cluster) {
                (Some(old), Some(now)) if old.identity.is_of_same_cluster(&now.identity) => {
                    self.connection = new;
                }
                _ => return Err(closed),
            }
        }
        self.connection.ask(ask).await
    }
}

impl Remote {
    /// Connects to a server's `raft` address. A server without a secret lets in the same user.
    pub async fn connect(address: &str, secret: Option<&[u8]>) -> io::Result<Self> {
        let connection = net::Remote::connect::<KeyValue>(address, secret).await?;
        Ok(Self(Link { connection, address: address.into(), secret: secret.map(Vec::from) }))
    }

    /// Like [`Handle::call`](crate::Handle::call). After an error of the connection, the outcome is
    /// unknown.
    pub async fn call(&mut self, call: Call) -> io::Result<Result<Done, Trouble>> {
        self.0.ask(&Ask::Call(Arc::new(call))).await.map(Tell::done)
    }

    /// Like [`Handle::status`](crate::Handle::status).
    pub async fn status(&mut self) -> io::Result<Status> {
        self.0.ask(&Ask::Status).await?.status().map_err(io::Error::other)
    }
}
