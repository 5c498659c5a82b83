//! The processes of `cluster`. Each stops when its standard input ends, so none outlives `cluster`,
//! even if that is killed.

use super::exit::Failed;
use super::{folder, process};
use crate::config::Config;
use kvraft_engine::types::NodeId;
use std::collections::BTreeMap;
use std::fs::{self, File};
use std::path::{Path, PathBuf};
use std::process::{ExitStatus, Stdio};
use std::time::Duration;
use tokio::process::{ChildStdin, Command};
use tokio::task::JoinSet;

/// How long the servers may take to stop, before they are killed.
const STOP_TIMEOUT: Duration = Duration::from_secs(5);

pub struct Children {
    /// The process and the standard input of each server that is running.
    running: BTreeMap<NodeId, (u32, Option<ChildStdin>)>,
    ends: JoinSet<Ended>,
}

/// A server whose process has ended.
pub struct Ended {
    pub id: NodeId,
    pub process: u32,
    /// None if the system cannot tell.
    status: Option<ExitStatus>,
    log: PathBuf,
}

impl Children {
    /// Starts every server of the configuration, with its log in `logs`.
    pub fn start(config: &Config, logs: &Path) -> Result<Self, Failed> {
        let program = std::env::current_exe().map_err(|error| process::lacking(&error))?;
        let mut children = Self { running: BTreeMap::new(), ends: JoinSet::new() };
        for id in config.servers.iter().map(|server| server.id) {
            let log = logs.join(format!("{}.log", id.0));
            let file = File::options().create(true).append(true).open(&log);
            let mut command = Command::new(&program);
            command.args(["serve", "--supervised", "--id", &id.0.to_string(), "--config"]);
            command.arg(&config.path).stdin(Stdio::piped()).stdout(Stdio::null());
            command.stderr(file.map_err(|error| folder::unusable(&log, &error))?);
            // Ctrl-C then reaches only `cluster`, which would otherwise report three deaths.
            #[cfg(unix)]
            command.process_group(0);
            let mut child =
                command.kill_on_drop(true).spawn().map_err(|it| process::lacking(&it))?;
            let process = child.id().unwrap_or_default();
            children.running.insert(id, (process, child.stdin.take()));
            let end = async move { Ended { id, process, status: child.wait().await.ok(), log } };
            children.ends.spawn(end);
        }
        Ok(children)
    }

    /// The servers that are running, with their processes.
    pub fn running(&self) -> impl ExactSizeIterator<Item = (NodeId, u32)> {
        self.running.iter().map(|(id, (process, _))| (*id, *process))
    }

    /// Waits for the next server that ends. None if none is left.
    pub async fn next_end(&mut self) -> Option<Ended> {
        let ended = self.ends.join_next().await?.ok()?;
        self.running.remove(&ended.id);
        Some(ended)
    }

    /// Stops all, and kills those that do not react, such as one that got SIGSTOP.
    pub async fn stop(mut self) {
        self.running.clear();
        let all = async { while self.ends.join_next().await.is_some() {} };
        let _ = tokio::time::timeout(STOP_TIMEOUT, all).await;
        self.ends.shutdown().await;
    }
}

impl Ended {
    /// Its exit code. None if it was killed.
    pub fn code(&self) -> Option<i32> {
        self.status?.code()
    }

    /// How it has ended, with its last words if it had time for any.
    pub fn sentence(&self) -> String {
        let Self { id, process, status, log } = self;
        let text = fs::read(log).unwrap_or_default();
        let text = String::from_utf8_lossy(&text);
        match (self.code(), status) {
            (Some(_), _) => {
                let last = text.lines().next_back().unwrap_or_default();
                format!("{id} (process {process}) has ended: {last}")
            }
            (None, Some(signal)) => format!("{id} (process {process}) was killed, {signal}."),
            (None, None) => format!("{id} (process {process}) has ended."),
        }
    }
}
