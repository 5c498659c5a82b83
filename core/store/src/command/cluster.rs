//! `kvraft-lab cluster`: several servers as processes on this machine.

use super::children::{Children, Ended};
use super::exit::{Exit, Failed};
use super::output::{say, say_aside, say_lines};
use super::{folder, logging, process, serve};
use crate::client::remote::NOT_RUNNING;
use crate::client::survey::{self, Survey};
use crate::config::Config;
use crate::hub::Tracing;
use crate::hub::page::{self, Page};
use crate::watch::TraceFile;
use std::path::PathBuf;
use std::sync::Arc;
use std::time::Duration;
use tokio::net::TcpSocket;
use tokio::time::{self, Instant};

/// How long the addresses are held back for the first leader.
const START_TIMEOUT: Duration = Duration::from_mins(1);

/// The interval at which servers that others have started are asked whether they still run.
const LOOK_AGAIN: Duration = Duration::from_secs(1);

#[derive(clap::Args)]
#[command(after_help = "Examples:\n  kvraft-lab cluster\n  \
    kvraft-lab cluster --servers 5 --data five")]
pub struct Arguments {
    /// The number of servers of a new cluster [default: 3]
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u16).range(1..=15))]
    servers: Option<u16>,
    /// The folder for the configuration, the data and the logs. A cluster in it is started again.
    #[arg(long, value_name = "FOLDER", default_value = folder::USUAL)]
    data: PathBuf,
    /// A new cluster takes the first free ports from this one on for peers, and those 100 higher
    /// for clients. With 0, the system chooses [default: 7101]
    #[arg(long, value_name = "PORT")]
    port: Option<u16>,
    /// The page that may watch the servers and call their store, with the link that is printed.
    #[arg(long, value_name = "URL", default_value = page::USUAL)]
    page: Page,
    /// Writes what the servers do to this file, for `check` and the page.
    #[arg(long, value_name = "FILE")]
    trace: Option<PathBuf>,
}

pub async fn run(arguments: &Arguments) -> Result<Exit, Failed> {
    let interruption = process::interruption()?;
    let _lock = folder::lock(&arguments.data)?;
    let (config, reserved_ports) = configuration(arguments)?;
    let config = Arc::new(folder::with_secret(config)?);
    logging::begin();
    let trace = folder::trace(arguments.trace.as_deref(), &config, TraceFile::create)?;
    let tracing = trace.map(|file| Tracing::start(&config, file));
    let link = page::admit(&arguments.page, &config).await.map_err(|it| process::lacking(&it))?;
    // Only Linux lets a server listen on a reserved port. There, the ports stay ours to the end.
    if !cfg!(target_os = "linux") {
        drop(reserved_ports);
    }
    let mut children = Children::start(&config, &arguments.data)?;
    let outcome = tokio::select! {
        () = interruption => Ok(Exit::Done),
        failed = supervise(&config, &mut children, &link) => Err(failed),
    };
    children.stop().await;
    if let Some(tracing) = tracing {
        tracing.finish().await;
    }
    if outcome.is_ok() {
        say(&format!(
            "The servers have stopped. Their data stays in {}.",
            arguments.data.display()
        ));
    }
    outcome
}

/// The configuration in the folder, which is written first if there is none, and the reserved
/// ports of a new cluster.
fn configuration(
    Arguments { servers, data, port, .. }: &Arguments,
) -> Result<(Config, Vec<TcpSocket>), Failed> {
    let file = folder::file_in(data);
    let is_new = !file.exists();
    let reserved_ports = if is_new {
        folder::found(data, servers.unwrap_or(folder::SERVERS), port.unwrap_or(folder::PORT))?
    } else {
        Vec::new()
    };
    let config = folder::configuration(Some(&file))?;
    let (file, has) = (file.display(), config.servers.len());
    if servers.is_some_and(|wanted| usize::from(wanted) != has) {
        return Err(Exit::Usage.because(format!(
            "{file} has a cluster of {has}. Leave out --servers to start it again, or add --data \
             FOLDER for a new one. `kvraft-lab client members` changes its members."
        )));
    }
    if !is_new && port.is_some() {
        say_aside(&format!("--port is for a new cluster; this one has its ports in {file}."));
    }
    Ok((config, reserved_ports))
}

/// Tells what the servers do, until they cannot go on.
async fn supervise(config: &Config, children: &mut Children, link: &str) -> Failed {
    match first_leader(config, children).await {
        Ok(survey) => welcome(config, &survey, link),
        Err(failed) => return failed,
    }
    while let Some(ended) = children.next_end().await {
        tell_end(config, &ended);
    }
    // Servers that were started again by hand may still be watched.
    let is_down =
        |(_, report): &(_, Result<_, String>)| report.as_ref().is_err_and(|it| it == NOT_RUNNING);
    while !Survey::of(config, LOOK_AGAIN).await.0.iter().all(is_down) {
        time::sleep(LOOK_AGAIN).await;
    }
    Exit::Unavailable.because("No server of this command is left.")
}

/// Waits until each server replies or has ended, and one is leader.
async fn first_leader(config: &Config, children: &mut Children) -> Result<Survey, Failed> {
    let deadline = Instant::now() + START_TIMEOUT;
    let mut exit = None;
    loop {
        let survey = Survey::of(config, Duration::from_secs(1)).await;
        let replies = |(id, process)| survey.report(id).is_some_and(|it| it.process == process);
        if children.running().all(replies) {
            if survey.leader().is_some() && children.running().len() > 0 {
                return Ok(survey);
            }
            let replying = survey.0.iter().filter(|(_, report)| report.is_ok()).count();
            let is_hopeless = 2 * replying <= config.servers.len()
                || children.running().len() == 0
                || survey.has_no_entries();
            if let (Some(exit), true) = (exit, is_hopeless) {
                return Err(Failed(exit, "Too few servers have started.".to_owned()));
            }
        }
        if Instant::now() > deadline {
            return Ok(survey);
        }
        tokio::select! {
            () = time::sleep(Duration::from_millis(50)) => {}
            Some(ended) = children.next_end() => {
                say_aside(&ended.sentence());
                let is_file = ended.code() == Some(Exit::Unreadable.code().into());
                // A server that was removed ends with 0, and the others do not need it.
                if ended.code() != Some(0) || children.running().len() == 0 {
                    exit = Some(if is_file { Exit::Unreadable } else { Exit::Unavailable });
                }
            }
        }
    }
}

fn welcome(config: &Config, survey: &Survey, link: &str) {
    let rows = survey.0.iter().filter_map(|(server, report)| {
        let report = report.as_ref().ok()?;
        let (id, http) = (server.id.to_string(), format!("http://{}", server.http));
        Some(vec![
            id,
            http,
            server.raft.to_string(),
            report.process.to_string(),
            report.role.clone(),
        ])
    });
    say_lines(survey::table(&["server", "http", "raft", "process", "role"], rows));
    say("");
    let client = folder::command_line("client", config);
    match survey.leader().and_then(|id| Some((config.server(id).ok()?, survey.report(id)?))) {
        Some((leader, report)) => {
            let kill = if cfg!(windows) { "taskkill /f /pid" } else { "kill -9" };
            say("In another terminal, in this folder:");
            say(&format!("  {client} put x 1"));
            say(&format!("  {} http://{}/kv/x", folder::curl(config), leader.http));
            say(&format!("  {kill} {}", report.process));
            say(&format!("  {client} status"));
        }
        None => say(&format!("There is no leader yet; `{client} status` shows the servers.")),
    }
    say("");
    if let Some(why) = folder::unwatchable(config) {
        say(&why);
    } else {
        let how = if link.starts_with(page::USUAL) { " (`npm --prefix www start`)" } else { "" };
        say(&format!("Watch them in the page{how}. With this link, it can read and write:"));
        say(&format!("  {link}"));
    }
    say("");
    let file = config.path.display();
    say(&format!(
        "The configuration is {file}, with the logs beside it. Ctrl-C stops the servers."
    ));
}

fn tell_end(config: &Config, ended: &Ended) {
    let sentence = ended.sentence();
    say(&sentence);
    if sentence.ends_with(serve::REMOVED) {
        say(&format!("  Take it out of {}.", config.path.display()));
    } else {
        let serve = folder::command_line("serve", config);
        say(&format!("  To start it again: {serve} --id {}", ended.id.0));
    }
}
