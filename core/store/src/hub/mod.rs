//! The part of `cluster` that watches its servers, for the page and for `--trace`. Each page, and
//! the file, has a run with connections of its own, so a slow one costs the others no line.

mod follow;

mod run;

pub mod page;

use crate::config::Config;
use crate::watch::{self, TraceFile};
use run::Run;
use std::sync::Arc;
use tokio::sync::oneshot;
use tokio::task::{self, JoinHandle};

/// A run that is written to a file.
pub struct Tracing {
    /// Takes the time up to which it is written.
    end: oneshot::Sender<u64>,
    task: JoinHandle<()>,
}

impl Tracing {
    /// Begins the run. Each server joins it when it has started.
    pub fn start(config: &Arc<Config>, mut file: TraceFile) -> Self {
        let (end, mut ended) = oneshot::channel();
        let mut run = Run::of_starting(config);
        let task = tokio::spawn(async move {
            let mut end = None;
            while !end.is_some_and(|end| run.has_passed(end)) {
                let lines = run.next().await;
                let write = move || file.write(&lines).then_some(file);
                let Ok(Some(written)) = task::spawn_blocking(write).await else { return };
                (file, end) = (written, end.or_else(|| ended.try_recv().ok()));
            }
        });
        Self { end, task }
    }

    /// Writes all that has happened so far.
    pub async fn finish(self) {
        let _ = self.end.send(watch::now());
        let _ = self.task.await;
    }
}
