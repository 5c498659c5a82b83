//! A running server, as the rest of its process sees it.

use crate::call::{Call, Done, Trouble};
use crate::members::Change;
use crate::options::Options;
use crate::status::Status;
use crate::watcher::Watcher;
use std::io;
use std::net::TcpListener;

/// Why a server has stopped.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Stop {
    /// It was asked to.
    Asked,
    /// It was removed from the cluster.
    Removed,
    /// It cannot go on, for this reason.
    Failed(String),
}

/// A running server. Clones are cheap, and stand for the same server.
#[derive(Clone, Debug)]
pub struct Handle {}

/// Opens the folder and starts a server on the current runtime. Its peers connect to `listener`.
pub fn start(_: Options, _: TcpListener, _: Vec<Box<dyn Watcher>>) -> io::Result<Handle> {
    Err(io::ErrorKind::Unsupported.into())
}

impl Handle {
    /// Executes a call.
    pub async fn call(&self, _: Call) -> Result<Done, Trouble> {
        Err(Trouble::Stopped)
    }

    /// Changes the members or the leader.
    pub async fn change(&self, _: Change) -> Result<(), Trouble> {
        Err(Trouble::Stopped)
    }

    /// The state of this server.
    pub async fn status(&self) -> Result<Status, Trouble> {
        Err(Trouble::Stopped)
    }

    /// Adds a watcher.
    pub fn watch(&self, _: Box<dyn Watcher>) {}

    /// Asks the server to stop.
    pub fn stop(&self) {}

    /// Waits until the server has stopped.
    pub async fn stopped(&self) -> Stop {
        Stop::Asked
    }
}
