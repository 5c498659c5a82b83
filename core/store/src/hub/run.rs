//! The run of a cluster from now on. It reads from its servers only as fast as it is read.

use super::follow::follow;
use crate::client::remote::Remote;
use crate::config::Config;
use crate::watch::{self, ID_MAX, INTERVAL, Merger, PATIENCE, Record};
use kvraft_engine::types::NodeId;
use serde_json::json;
use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::mpsc::{self, Receiver};
use tokio::task::JoinSet;
use tokio::time::{self, Instant};

/// The time for which lines are collected, unless they are many.
const PIECE_TIME: Duration = Duration::from_millis(20);
const PIECE_BYTES: usize = 64 << 10;
/// The interval at which the configuration is read for new servers.
const LOOK_AGAIN: Duration = Duration::from_millis(500);

pub(super) struct Run {
    config: Arc<Config>,
    looked: Instant,
    origin: u64,
    merger: Merger,
    sources: BTreeMap<NodeId, Receiver<Vec<Record>>>,
    /// Dropping them closes the connections.
    followers: JoinSet<()>,
}

impl Run {
    /// The run of servers that should be running: one that is not is shown as down.
    pub(super) fn of_running(config: &Arc<Config>) -> Self {
        Self::new(config, true)
    }

    /// The run of servers that are about to start.
    pub(super) fn of_starting(config: &Arc<Config>) -> Self {
        Self::new(config, false)
    }

    fn new(config: &Arc<Config>, are_expected: bool) -> Self {
        let origin = watch::now();
        let mut run = Self {
            config: config.clone(),
            looked: Instant::now(),
            origin,
            merger: Merger::new(origin),
            sources: BTreeMap::new(),
            followers: JoinSet::new(),
        };
        run.look(are_expected);
        run
    }

    /// Follows the servers that are new in the configuration.
    fn look(&mut self, are_expected: bool) {
        self.looked = Instant::now();
        let latest = Config::read(&self.config.path);
        let config = latest.as_ref().unwrap_or(&self.config);
        for server in config.servers.iter().filter(|it| (1..=ID_MAX).contains(&it.id.0)) {
            self.sources.entry(server.id).or_insert_with(|| {
                let ((sender, receiver), remote) =
                    (mpsc::channel(1), Remote::new(config, &server.http));
                self.followers.spawn(follow(server.id, remote, are_expected, sender));
                if are_expected {
                    self.merger.push(server.id, Vec::new());
                }
                receiver
            });
        }
    }

    /// The next lines, which may be none.
    pub(super) async fn next(&mut self) -> String {
        if self.looked.elapsed() > LOOK_AGAIN {
            self.look(false);
        }
        let (begun, mut lines) = (Instant::now(), String::new());
        loop {
            for (id, source) in &mut self.sources {
                if !self.merger.has_records(*id)
                    && let Ok(records) = source.try_recv()
                {
                    self.merger.push(*id, records);
                }
            }
            let needed = self.merger.merge();
            lines += &self.merger.take();
            if lines.len() > PIECE_BYTES || begun.elapsed() > PIECE_TIME {
                return lines;
            }
            match needed.and_then(|id| Some((id, self.sources.get_mut(&id)?))) {
                Some((id, source)) => match receive(source).await {
                    Some(records) => self.merger.push(id, records),
                    None => self.merger.give_up(id),
                },
                None => time::sleep(INTERVAL).await,
            }
        }
    }

    /// The line that tells the page how far the run is known. It is no line of the trace.
    pub(super) fn progress(&self) -> String {
        let (now, silent, behind) = (self.merger.now(), self.merger.silent(), self.merger.behind());
        format!("{{\"now\":{now},\"silent\":{},\"behind\":{}}}\n", json!(silent), json!(behind))
    }

    /// Whether all that the servers will tell of the time before this has been taken.
    pub(super) fn has_passed(&self, time: u64) -> bool {
        self.merger.is_quiet() || self.origin + self.merger.now() > time
    }
}

/// None if the server is silent. It waits twice, because this process may itself have stood still.
async fn receive(source: &mut Receiver<Vec<Record>>) -> Option<Vec<Record>> {
    for _ in 0..2 {
        if let Ok(records) = time::timeout(PATIENCE / 2, source.recv()).await {
            return records;
        }
    }
    None
}
