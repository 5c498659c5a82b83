//! Starts a server: its folder, its driver, and the listener for its peers.

use crate::disk::Disk;
use crate::driver::Driver;
use crate::handle::Handle;
use crate::identity::Identity;
use crate::inbox::Inbox;
use crate::members::ids;
use crate::net;
use crate::options::Options;
use crate::watcher::Watcher;
use std::io;
use tokio::net::TcpListener;
use tokio::sync::{mpsc, watch};

/// Opens the folder and starts a server on the current runtime. Its peers connect to `listener`,
/// and the watchers see it from its first step on. One thread is the fastest runtime for it.
pub fn start(
    options: Options,
    listener: std::net::TcpListener,
    watchers: Vec<Box<dyn Watcher>>,
) -> io::Result<Handle> {
    let (id, listed) = (options.id, ids(&options.members));
    if !listed.contains(&id) || !listed.is_sorted_by(|one, next| one < next) {
        let why = format!("the list of servers must have {id}, and no id twice");
        return Err(io::Error::new(io::ErrorKind::InvalidInput, why));
    }
    listener.set_nonblocking(true)?;
    let listener = TcpListener::from_std(listener)?;
    let (disk, identity) = Disk::open(&options.folder, id, |durable, is_current| {
        Identity::of(&options, durable, is_current)
    })?;
    identity.save(&options.folder)?;
    let (sender, incoming) = mpsc::unbounded_channel();
    let secret = options.secret.as_deref().unwrap_or_default().into();
    let local = net::Local { id, secret, inbox: Inbox(sender) };
    let driver = Driver::new(options, identity, disk, local.clone(), watchers)?;
    let (stopped, stop) = watch::channel(None);
    let handle = Handle { inbox: local.inbox.clone(), stop };
    tokio::spawn(async move {
        let listening = tokio::spawn(net::listen(listener, local));
        let stop = driver.run(incoming).await;
        listening.abort();
        let _ = listening.await;
        stopped.send_replace(Some(stop));
    });
    Ok(handle)
}
