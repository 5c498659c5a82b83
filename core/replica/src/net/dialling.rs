//! Opens a connection to a server, up to the end of the handshake.

use super::handshake::dial;
use super::key::Key;
use super::owner::is_own_user;
use crate::codec::invalid;
use kvraft_engine::types::NodeId;
use std::io;
use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;
use tokio::net::{TcpStream, lookup_host};
use tokio::task::JoinSet;

/// A further attempt begins if the earlier ones have had no answer for this long. TCP would wait for
/// seconds, and a sole founder that has lost its folder listens for its members only for one.
const REDIAL_INTERVAL: Duration = Duration::from_millis(250);

/// Connects to the server `peer` at an address, or to any that is there.
pub async fn connect(
    address: &str,
    id: NodeId,
    peer: Option<NodeId>,
    key: &Key,
) -> io::Result<TcpStream> {
    let addresses: Arc<[SocketAddr]> = lookup_host(address).await?.collect();
    let attempt = || {
        let addresses = addresses.clone();
        async move { TcpStream::connect(&*addresses).await }
    };
    let mut stream = first_to_end(attempt).await?;
    let server = stream.peer_addr()?;
    // If no process listens at the port, the system may choose the same port for this side, and
    // connect it to itself.
    if stream.local_addr()? == server {
        return Err(io::ErrorKind::ConnectionRefused.into());
    }
    // Each frame is written as a whole, so waiting for more data would only cost time.
    stream.set_nodelay(true)?;
    dial(&mut stream, id, peer, &key.at(server)).await?;
    Ok(stream)
}

/// Shows the user's key, and then none. Any user can listen at a free port, and a server without a
/// secret proves nothing. So it must be the user's own, unless `may_be_of_anybody` holds for its address.
pub async fn connect_as_user(
    address: &str,
    id: NodeId,
    peer: Option<NodeId>,
    key: Option<&Key>,
    may_be_of_anybody: impl Fn(SocketAddr) -> bool,
) -> io::Result<TcpStream> {
    if let Some(key) = key {
        match connect(address, id, peer, key).await {
            Err(refusal) if refusal.kind() == io::ErrorKind::InvalidData => {}
            connected => return connected,
        }
    }
    let stream = connect(address, id, peer, &Key::Given(Arc::default())).await?;
    let (near, far) = (stream.local_addr()?, stream.peer_addr()?);
    if may_be_of_anybody(far) || is_own_user(near, far).await {
        return Ok(stream);
    }
    Err(invalid(
        "it has no secret, and may belong to another user. Give both sides one secret, or give a \
         client an empty one",
    ))
}

/// Begins attempts side by side, until one has ended. The others are dropped.
async fn first_to_end<T, A>(mut attempt: impl FnMut() -> A) -> io::Result<T>
where
    T: Send + 'static,
    A: Future<Output = io::Result<T>> + Send + 'static,
{
    let mut attempts = JoinSet::new();
    loop {
        attempts.spawn(attempt());
        if let Ok(Some(ended)) = tokio::time::timeout(REDIAL_INTERVAL, attempts.join_next()).await {
            return ended?;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::net::handshake::{answer, in_time};
    use crate::secret::Secret;
    use std::future::{pending, ready};
    use tokio::io::copy_bidirectional;
    use tokio::net::TcpListener;

    async fn listener() -> (TcpListener, SocketAddr) {
        let listener = TcpListener::bind("127.0.0.1:0").await.expect("a port is free");
        let address = listener.local_addr().expect("it is bound");
        (listener, address)
    }

    #[tokio::test]
    async fn an_attempt_that_hangs_does_not_delay_the_next() {
        let mut count = 0;
        let attempt = || {
            count += 1;
            async move { if count < 3 { pending().await } else { Ok(count) } }
        };
        assert_eq!(in_time(first_to_end(attempt)).await.expect("the third one ends"), 3);
    }

    #[tokio::test]
    async fn a_proof_of_the_user_is_of_no_use_at_another_address() {
        let key = Key::OfUser(Secret::random().expect("the system has randomness"));
        let ((server, direct), (stranger, passed_on)) = (listener().await, listener().await);
        tokio::spawn(async move {
            let mut near = stranger.accept().await?.0;
            copy_bidirectional(&mut near, &mut TcpStream::connect(direct).await?).await
        });
        for address in [direct, passed_on] {
            let text = address.to_string();
            let (dialled, answered) = tokio::join!(connect(&text, NodeId(0), None, &key), async {
                let mut stream = server.accept().await?.0;
                answer(&mut stream, NodeId(2), &key.at(direct), ready(false)).await
            });
            assert_eq!([dialled.is_ok(), answered.is_ok()], [address == direct; 2]);
        }
    }
}
