//! A client's connection to the port on which a server hears its peers.

use super::frames::{self, Frames};
use super::handshake::{connect, in_time};
use crate::service::Service;
use crate::wire::{Ask, Hello, Tell};
use kvraft_engine::types::NodeId;
use std::io;
use tokio::net::TcpStream;

/// A connection to one server. After an error, or if a call was not awaited to its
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

    /// After an error, the outcome is unknown.
    pub async fn ask<S: Service>(&mut self, ask: &Ask<S>) -> io::Result<Tell<S>> {
        frames::send(self.0.stream.get_mut(), ask).await?;
        self.0.next().await
    }
}
