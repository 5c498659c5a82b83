//! The connections that other processes open: peers, and clients that do not use HTTP.

use super::clients::{Clients, ClusterNews};
use super::frames::{self, Frames};
use super::handshake::{FIRST_SIGN, TOO_OLD, answer, in_time};
use super::key::Key;
use super::local::Local;
use super::owner::is_own_user;
use crate::codec::invalid;
use crate::inbox::{Connection, Inbox, Incoming};
use crate::service::Service;
use crate::wire::{Frame, Hello, LEVEL, Origin};
use std::io;
use std::sync::Arc;
use std::time::{Duration, Instant};
use tokio::io::AsyncWriteExt;
use tokio::net::tcp::{OwnedReadHalf, OwnedWriteHalf};
use tokio::net::{TcpListener, TcpStream};
use tokio::sync::oneshot;
use tokio::task::JoinSet;

/// The usual maximum number of connections. Further ones are closed at once.
pub const CONNECTIONS_MAX: usize = 256;

/// The interval between the signs of life that a peer receives.
const SIGN_INTERVAL: Duration = Duration::from_secs(1);

/// The least interval between two lines in the log about refused connections.
const COMPLAINT_INTERVAL: Duration = Duration::from_secs(30);

/// Accepts connections. An error of one ends only that one; dropping this ends all.
pub async fn listen<S: Service>(listener: TcpListener, local: Local<S>, cluster: ClusterNews) {
    let mut connections = JoinSet::new();
    let clients = Arc::new(Clients::new(cluster, local.connections_max));
    let mut complained: Option<Instant> = None;
    loop {
        tokio::select! {
            accepted = listener.accept() => match accepted {
                Ok((stream, from)) if connections.len() < local.connections_max => {
                    let hearing = hear(stream, local.clone(), clients.clone());
                    connections.spawn(async move { (from, hearing.await) });
                }
                Ok(_) => {}
                // The process may have no file descriptors left for now.
                Err(_) => tokio::time::sleep(Duration::from_millis(50)).await,
            },
            Some(ended) = connections.join_next() => {
                if let Ok((from, Err(error))) = ended
                    && error.kind() == io::ErrorKind::InvalidData
                    && complained.is_none_or(|at| at.elapsed() > COMPLAINT_INTERVAL)
                {
                    complained = Some(Instant::now());
                    log::warn!("a connection from {from} is refused: {error}");
                }
            }
        }
    }
}

async fn hear<S: Service>(
    mut stream: TcpStream,
    local: Local<S>,
    clients: Arc<Clients>,
) -> io::Result<()> {
    stream.set_nodelay(true)?;
    let (near, far) = (stream.local_addr()?, stream.peer_addr()?);
    let is_trusted = async { matches!(local.key, Key::OfUser(_)) && is_own_user(near, far).await };
    in_time(answer(&mut stream, local.id, &local.key.at(near), is_trusted)).await?;
    let (reader, mut writer) = stream.into_split();
    let (mut reader, inbox) = (Frames::new(reader), &local.inbox);
    let card = match in_time(reader.next()).await? {
        Hello::Peer(card) => card,
        Hello::Handle => return clients.serve(reader, writer, &local).await,
        Hello::Unused => return Err(invalid(TOO_OLD)),
    };
    let peer = card.identity.id;
    let is_admitted = inbox.admits(|reply| Connection::Accepted(card, reply)).await;
    // A refused peer sees the card, too: it may learn from it that it must stop.
    in_time(frames::send(&mut writer, &inbox.card().await?)).await?;
    if !is_admitted {
        return Ok(());
    }
    let sign =
        [&[FIRST_SIGN][..], &local.incarnation.to_le_bytes(), &S::COMMAND_VERSION.to_le_bytes()]
            .concat();
    in_time(writer.write_all(&sign)).await?;
    let (mut origin, (line, closed)) = (None, oneshot::channel());
    let hearing = async {
        let first = reader.next().await?;
        let Frame::Incarnation(incarnation) = first else { return Err(invalid(TOO_OLD)) };
        let origin = *origin.insert(Origin { id: peer, incarnation });
        inbox.report(Connection::Opened(origin, line));
        hear_peer(first, reader, origin, inbox).await
    };
    let outcome = tokio::select! {
        outcome = hearing => outcome,
        outcome = give_signs(writer) => outcome,
        _ = closed => Ok(()),
    };
    if let Some(origin) = origin {
        inbox.report(Connection::Lost(origin));
    }
    outcome
}

async fn hear_peer<S: Service>(
    mut frame: Frame<S>,
    mut reader: Frames<OwnedReadHalf>,
    origin: Origin,
    inbox: &Inbox<S>,
) -> io::Result<()> {
    loop {
        let of_card = if let Frame::Card(card) = &frame { Some(card.identity.id) } else { None };
        let sender = of_card.or(frame.envelope().map(|envelope| envelope.from));
        if let Some(sender) = sender.filter(|&sender| sender != origin.id) {
            return Err(invalid(format!("{} sends in the name of {sender}", origin.id)));
        }
        inbox.send(Incoming::Frame(origin, frame));
        frame = reader.next().await?;
    }
}

async fn give_signs(mut writer: OwnedWriteHalf) -> io::Result<()> {
    loop {
        in_time(writer.write_u8(LEVEL)).await?;
        tokio::time::sleep(SIGN_INTERVAL).await;
    }
}
