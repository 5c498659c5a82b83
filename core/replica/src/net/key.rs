//! What both sides of a connection prove that they know.

use crate::secret::Secret;
use std::net::SocketAddr;
use std::sync::Arc;

#[derive(Clone)]
pub enum Key {
    /// The secret of the options. It is empty if the cluster has none.
    Given(Arc<[u8]>),
    /// The secret of the user. With it, a process of the same user needs none, where the system
    /// says whose process it is.
    OfUser(Secret),
}

impl Key {
    /// The key for a connection to the server at this address.
    ///
    /// Another user can listen at the port of a stopped server, and pass a proof on to one that
    /// runs. So the secret of the user gives another key for each address.
    pub fn at(&self, server: SocketAddr) -> Vec<u8> {
        match self {
            Self::Given(secret) => secret.to_vec(),
            Self::OfUser(secret) => {
                let (ip, port) = (server.ip().to_canonical(), server.port());
                format!("{} {ip} {port}", secret.expose()).into_bytes()
            }
        }
    }
}
