//! A running server, as the rest of its process sees it.

use crate::inbox::{Inbox, Incoming};
use crate::service::Service;
use crate::transit::Transit;
use crate::watch::Watch;
use std::io;
use std::sync::Arc;
use tokio::sync::watch;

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

impl From<io::Error> for Stop {
    fn from(error: io::Error) -> Self {
        Self::Failed(error.to_string())
    }
}

/// A [`Stop`] whose error still has its kind and its [cause](crate::failure).
#[derive(Debug)]
pub enum Halt {
    Asked,
    Removed,
    Failed(io::Error),
}

impl From<io::Error> for Halt {
    fn from(error: io::Error) -> Self {
        Self::Failed(error)
    }
}

impl Halt {
    pub fn into_stop(self) -> Stop {
        match self {
            Self::Asked => Stop::Asked,
            Self::Removed => Stop::Removed,
            Self::Failed(error) => error.into(),
        }
    }
}

/// A running server. Clones are cheap, and stand for the same server.
#[derive(Clone, Debug)]
pub struct Running<S: Service> {
    pub inbox: Inbox<S>,
    pub transit: Arc<Transit>,
    pub(crate) watch: Watch,
    pub(crate) stop: watch::Receiver<Option<Stop>>,
}

impl<S: Service> Running<S> {
    /// Asks the server to stop. For up to three seconds, it first finishes its calls and transfers
    /// leadership.
    pub fn stop(&self) {
        self.inbox.send(Incoming::Stop);
    }

    /// Waits until the server has stopped and has released its folder.
    pub async fn stopped(&self) -> Stop {
        let stop = self.stop.clone().wait_for(Option::is_some).await.ok().and_then(|it| it.clone());
        stop.unwrap_or_else(|| Stop::Failed("the server has ended with an internal error".into()))
    }
}
