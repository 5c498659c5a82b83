//! The beginning of a connection. Each side sends the version of the protocol, its id, and a random
//! challenge. Then the side that dialled proves that it knows the secret, and the other side does
//! the same. The secret itself is never sent, but nothing afterwards is encrypted or signed.
//!
//! A proof covers both ids and both challenges, so only the server for which it was made takes it.

use crate::codec::invalid;
use crate::random;
use hmac::{Hmac, KeyInit, Mac};
use kvraft_engine::types::NodeId;
use sha2::Sha256;
use std::io;
use std::time::Duration;
use tokio::io::{AsyncRead, AsyncReadExt, AsyncWrite, AsyncWriteExt};

/// It changes when earlier servers can no longer take part.
const VERSION: [u8; 4] = *b"KVT3";

/// A challenge ends with these bytes, from release 0.1.5 on.
const MARK: [u8; 4] = *b"KV15";

/// The first sign of life to an admitted peer. The sender's incarnation and its version of commands
/// follow. Any further byte is one more sign.
pub const FIRST_SIGN: u8 = 4;

/// Why a process of an old release is refused.
pub const TOO_OLD: &str =
    "it has a release before 0.1.6. Stop all servers, and then start them with this release";

/// A connection is closed if its beginning takes this long, or if it is silent for this long.
pub const PATIENCE: Duration = Duration::from_secs(5);

/// The version, an id and a challenge.
type Opening = [u8; 24];

type Proof = [u8; 32];

/// Fails if `work` takes longer than [`PATIENCE`].
pub async fn in_time<T>(work: impl Future<Output = io::Result<T>>) -> io::Result<T> {
    tokio::time::timeout(PATIENCE, work).await?
}

/// The side that has opened the connection. Another server than `peer` gets no proof: a process at
/// the address of a stopped server could pass it on.
pub async fn dial(
    stream: &mut (impl AsyncRead + AsyncWrite + Unpin),
    id: NodeId,
    peer: Option<NodeId>,
    secret: &[u8],
) -> io::Result<()> {
    let own = opening(id)?;
    stream.write_all(&own).await?;
    let theirs = read_opening(stream).await?;
    let found = NodeId(u32::from_le_bytes([theirs[4], theirs[5], theirs[6], theirs[7]]));
    if peer.is_some_and(|peer| peer != found) {
        return Err(invalid(format!("{found} is there instead")));
    }
    stream.write_all(&proof(secret, b"dial", &own, &theirs).finalize().into_bytes()).await?;
    check(&read_proof(stream).await?, proof(secret, b"answer", &own, &theirs))
}

/// The side that has accepted the connection. `is_trusted` is awaited if the other side has no secret, and
/// says whether it is admitted all the same.
pub async fn answer(
    stream: &mut (impl AsyncRead + AsyncWrite + Unpin),
    id: NodeId,
    mut secret: &[u8],
    is_trusted: impl Future<Output = bool>,
) -> io::Result<()> {
    let (theirs, own) = (read_opening(stream).await?, opening(id)?);
    stream.write_all(&own).await?;
    let shown = read_proof(stream).await?;
    if check(&shown, proof(&[], b"dial", &theirs, &own)).is_ok() && is_trusted.await {
        secret = &[];
    }
    let outcome = check(&shown, proof(secret, b"dial", &theirs, &own));
    // A stranger gets a false proof: it learns why it is refused, and nothing about the secret.
    let proof: Proof = match outcome {
        Ok(()) => proof(secret, b"answer", &theirs, &own).finalize().into_bytes().into(),
        Err(_) => Proof::default(),
    };
    stream.write_all(&proof).await?;
    outcome
}

fn opening(id: NodeId) -> io::Result<Opening> {
    let mut opening = Opening::default();
    opening[..4].copy_from_slice(&VERSION);
    opening[4..8].copy_from_slice(&id.0.to_le_bytes());
    let challenge = [random::number()?, random::number()?].map(u64::to_le_bytes);
    opening[8..].copy_from_slice(challenge.as_flattened());
    opening[20..].copy_from_slice(&MARK);
    Ok(opening)
}

async fn read_opening(stream: &mut (impl AsyncRead + Unpin)) -> io::Result<Opening> {
    let mut opening = Opening::default();
    stream.read_exact(&mut opening[..4]).await?;
    if opening[..4] != VERSION {
        return Err(invalid("it speaks another protocol, or another version of this one"));
    }
    stream.read_exact(&mut opening[4..]).await?;
    if opening.ends_with(&MARK) { Ok(opening) } else { Err(invalid(TOO_OLD)) }
}

fn proof(secret: &[u8], side: &[u8], first: &Opening, second: &Opening) -> Hmac<Sha256> {
    let mac = Hmac::<Sha256>::new_from_slice(secret).expect("HMAC takes a key of any length");
    mac.chain_update(side).chain_update(first).chain_update(second)
}

async fn read_proof(stream: &mut (impl AsyncRead + Unpin)) -> io::Result<Proof> {
    let mut proof = Proof::default();
    stream.read_exact(&mut proof).await?;
    Ok(proof)
}

fn check(proof: &Proof, expected: Hmac<Sha256>) -> io::Result<()> {
    expected.verify_slice(proof).map_err(|_| invalid("it does not have the same secret"))
}
