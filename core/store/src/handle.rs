//! A running server, as the rest of its process sees it.

use crate::call::{Call, Done, Trouble};
use crate::options::Options;
use crate::service::KeyValue;
use crate::status::Status;
use crate::watcher::{Watcher, adapted};
use kvraft_replica::inbox::Incoming;
use kvraft_replica::net::CONNECTIONS_MAX;
use kvraft_replica::running::Running;
use kvraft_replica::wire::Ask;
use kvraft_replica::{Change, Stop};
use std::io;
use std::sync::Arc;

/// Opens the folder and starts a server on the current runtime. Its peers connect to `listener`,
/// and the watchers see it from its first step on. One thread is the fastest runtime for it.
pub fn start(
    options: Options,
    listener: std::net::TcpListener,
    watchers: Vec<Box<dyn Watcher>>,
) -> io::Result<Handle> {
    start_within(options, listener, CONNECTIONS_MAX, watchers)
}

/// The same, with a limit for the connections of `listener`.
pub(crate) fn start_within(
    options: Options,
    listener: std::net::TcpListener,
    connections_max: usize,
    watchers: Vec<Box<dyn Watcher>>,
) -> io::Result<Handle> {
    let (quota_bytes, memory_bytes) = (options.quota_bytes, options.memory_bytes);
    if quota_bytes > memory_bytes / 4 {
        log::warn!(
            "the quota is more than a quarter of the memory, {memory_bytes} bytes, which may run out"
        );
    }
    let (service, watchers) =
        (KeyValue { quota_bytes }, watchers.into_iter().map(adapted).collect());
    let server = kvraft_replica::start::start(
        service,
        options.into_replica(),
        listener,
        connections_max,
        watchers,
    )?;
    Ok(Handle { server })
}

/// A running server. Clones are cheap, and stand for the same server.
#[derive(Clone, Debug)]
pub struct Handle {
    pub(crate) server: Running<KeyValue>,
}

impl Handle {
    /// Executes a call. This server passes a write to the leader, and waits for one if there is none.
    pub async fn call(&self, call: Call) -> Result<Done, Trouble> {
        self.server.inbox.ask(Ask::Call(Arc::new(call))).await.done()
    }

    /// Changes the members or the leader, and returns when that is committed: within a minute.
    pub async fn change(&self, change: Change) -> Result<(), Trouble> {
        self.server.inbox.ask(Ask::Change(Box::new(change))).await.changed()
    }

    /// The state of this server. It asks no other server.
    pub async fn status(&self) -> Result<Status, Trouble> {
        self.server.inbox.ask(Ask::Status).await.status()
    }

    /// Adds a watcher.
    pub fn watch(&self, watcher: Box<dyn Watcher>) {
        self.server.inbox.send(Incoming::Watch(adapted(watcher)));
    }

    /// Asks the server to stop. For up to three seconds, it first finishes its calls and transfers
    /// leadership.
    pub fn stop(&self) {
        self.server.stop();
    }

    /// Waits until the server has stopped and has released its folder.
    pub async fn stopped(&self) -> Stop {
        self.server.stopped().await
    }
}
