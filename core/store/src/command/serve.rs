//! `kvraft-lab serve`: one server.

use super::exit::{Exit, Failed};
use super::{folder, listen, logging, process};
use crate::config::SecretSource;
use crate::handle::start_within;
use crate::open_files::OpenFiles;
use crate::watch::{self, TraceFile};
use crate::watcher::Watcher;
use crate::{budget, http};
use kvraft_engine::types::NodeId;
use kvraft_replica::Stop;
use std::path::PathBuf;
use std::thread::JoinHandle;
use std::time::Duration;

/// The time in which the last responses are written, after the server has stopped.
const FAREWELL: Duration = Duration::from_millis(50);

/// The driver takes up to three seconds to stop. What the disk has not finished soon after that was
/// never acknowledged, so the process may end without it.
const STOP_TIMEOUT: Duration = Duration::from_millis(3_800);

/// The last words of a server that must not be started again.
pub const REMOVED: &str = "was removed from the cluster, and has stopped";

#[derive(clap::Args)]
#[command(after_help = "The smallest configuration:\n\n  [[servers]]\n  id = 1\n  \
    raft = \"127.0.0.1:7101\"\n  http = \"127.0.0.1:7201\"\n  data = \"data/1\"\n\n\
    Example:\n  kvraft-lab serve --config cluster.toml --id 1")]
pub struct Arguments {
    /// The configuration [default: that of `cluster`, kvraft-data/cluster.toml]
    #[arg(long, value_name = "FILE")]
    config: Option<PathBuf>,
    /// The id of this server in the configuration.
    #[arg(long, value_name = "N")]
    id: u32,
    /// With an empty folder, waits to be added to a cluster, and never founds one.
    #[arg(long)]
    join: bool,
    /// Makes and uses no secret of its own: everybody who reaches the server can read and write.
    #[arg(long)]
    insecure: bool,
    /// Adds what this server does to a trace. `check --join` checks the traces of all servers.
    #[arg(long, value_name = "FILE")]
    trace: Option<PathBuf>,
    /// Stops at the end of the standard input, which comes when `cluster` ends in any way.
    #[arg(long, hide = true)]
    supervised: bool,
}

pub async fn run(arguments: &Arguments) -> Result<Exit, Failed> {
    let interruption = process::interruption()?;
    let mut config = folder::configuration(arguments.config.as_deref())?;
    let server = config.server(NodeId(arguments.id)).map_err(|why| Exit::Usage.because(why))?;
    let server = &server.clone();
    if arguments.insecure && matches!(config.secret_source, SecretSource::Usual(_)) {
        config.secret = None;
    } else {
        config = folder::with_secret(config)?;
    }
    let for_peers = listen::bind(&server.raft_listen)?.into_std();
    let for_peers = for_peers.map_err(|error| process::lacking(&error))?;
    let for_clients = listen::bind(&server.http_listen)?;

    logging::begin();
    let trace = folder::trace(arguments.trace.as_deref(), &config, TraceFile::append)?;
    let (recorder, tracing) = trace.map(|file| watch::trace_server(server.id, file)).unzip();
    let watchers = recorder.into_iter().map(|it| Box::new(it) as Box<dyn Watcher>).collect();
    let mut options = config.options(server);
    options.only_joins = arguments.join;
    options.is_insecure = arguments.insecure;
    let wanted = budget::connections(config.budget());
    let OpenFiles { all, raft, http } = OpenFiles::for_connections(wanted);
    if (http as u64) < wanted {
        log::warn!("the system allows {all} open files, so only {http} connections of clients");
    }
    let handle = start_within(options, for_peers, raft, watchers)
        .map_err(|error| Exit::Unreadable.because(error.to_string()))?;
    let (id, data) = (server.id, server.data.display());
    log::info!(
        "{id} listens for peers on {} and for clients on http://{}, with its data in {data}",
        server.raft_listen,
        server.http_listen
    );
    if config.secret.is_none() {
        log::warn!("{id} has no secret: everybody who reaches it can read and write");
    }
    let asked = async {
        tokio::select! {
            () = interruption => {}
            () = async { process::end_of_input().await }, if arguments.supervised => {}
        }
        handle.stop();
        tokio::time::sleep(STOP_TIMEOUT).await;
        log::warn!("{id} does not wait any longer for its disk");
        Stop::Asked
    };
    let stop = tokio::select! {
        stop = handle.stopped() => stop,
        stop = asked => stop,
        never = http::serve(for_clients, handle.clone(), &config, http) => match never {},
    };
    tokio::time::sleep(FAREWELL).await;
    drop(tracing.map(JoinHandle::join));
    match stop {
        Stop::Removed => log::info!("{id} {REMOVED}"),
        Stop::Failed(why) => return Err(Exit::Unreadable.because(why)),
        Stop::Asked | _ => log::info!("{id} has stopped"),
    }
    Ok(Exit::Done)
}
