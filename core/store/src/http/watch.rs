//! `GET /watch/ID`: the records of this server, for as long as they are read.

use super::reply::{self, Refusal, Reply};
use crate::handle::Handle;
use crate::watch::{self, INTERVAL, Queue, Recorder};
use hyper::StatusCode;
use std::sync::Arc;
use tokio::sync::Semaphore;

pub const PREFIX: &str = "/watch/";

/// The maximum number of watchers of a server.
const WATCHERS_MAX: usize = 8;

pub struct Watchers {
    free: Arc<Semaphore>,
    /// Tells this start of the server from others.
    life: u64,
}

impl Watchers {
    pub fn new() -> Self {
        Self { free: Arc::new(Semaphore::new(WATCHERS_MAX)), life: watch::now() }
    }

    pub async fn answer(&self, handle: &Handle, path: &str) -> Result<Reply, Refusal> {
        let id = handle.status().await?.id;
        if path[PREFIX.len()..].parse() != Ok(id.0) {
            let message = format!("{id} has this address.");
            return Err(Refusal::new(StatusCode::NOT_FOUND, "other-server", message));
        }
        let permit = self.free.clone().try_acquire_owned().map_err(|_| {
            Refusal::later("busy", format!("A server has at most {WATCHERS_MAX} watchers."))
        })?;
        let (filled, emptied) = Queue::ends();
        handle.watch(Box::new(Recorder::new(filled, self.life).with_calls()));
        let (mut sender, reply) = reply::stream("application/octet-stream");
        tokio::spawn(async move {
            loop {
                let is_last = emptied.is_abandoned();
                if sender.send_data(emptied.take().into()).await.is_err() || is_last {
                    return drop(permit);
                }
                tokio::time::sleep(INTERVAL).await;
            }
        });
        Ok(reply)
    }
}
