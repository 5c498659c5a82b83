//! The folder of `cluster`: its lock, and the configuration and the secret that are written at the first start.

use super::exit::{Exit, Failed};
use super::listen;
use super::output::say_aside;
use crate::config::{Config, SecretSource};
use crate::secret::{self, Secret};
use crate::watch::{ID_MAX, TraceFile};
use kvraft_engine::kv::Word;
use kvraft_replica::disk::files;
use kvraft_replica::disk::system::{SystemFolder, create_private};
use std::fmt::Write as _;
use std::fs::{File, TryLockError};
use std::io;
use std::net::Ipv4Addr;
use std::path::{Path, PathBuf};
use tokio::net::TcpSocket;

pub const USUAL: &str = "kvraft-data";
const FILE: &str = "cluster.toml";

/// The usual size of a new cluster, and its first port.
pub const SERVERS: u16 = 3;
pub const PORT: u16 = 7101;

/// The distance from a server's port for peers to its port for clients.
const TO_HTTP: u16 = 100;

pub fn file_in(folder: &Path) -> PathBuf {
    folder.join(FILE)
}

/// The configuration that the user has named, or else that of the cluster of the current folder.
pub fn configuration(named: Option<&Path>) -> Result<Config, Failed> {
    let usual = file_in(Path::new(USUAL));
    if named.is_none() && !usual.exists() {
        return Err(Exit::Usage.because(format!(
            "This folder has no {}. Start `kvraft-lab cluster` here, or add --config FILE.",
            usual.display()
        )));
    }
    Config::read(named.unwrap_or(&usual)).map_err(|why| Exit::Unreadable.because(why))
}

/// The same configuration with a secret. If it has none, one is made beside it.
pub fn with_secret(config: Config) -> Result<Config, Failed> {
    let (None, SecretSource::Usual(file)) = (&config.secret, &config.secret_source) else {
        return Ok(config);
    };
    let is_new = Secret::create(file).map_err(|error| {
        Exit::Unreadable.because(format!(
            "The secret cannot be written to {}: {error}. Give one with `secret_file`, or in {}.",
            file.display(),
            secret::VARIABLE
        ))
    })?;
    let machine = config.servers[0].raft.machine();
    if is_new && config.servers.iter().any(|it| it.raft.machine() != machine) {
        let file = file.display();
        say_aside(&format!("{file} is a new secret. Copy it to the machine of each other server."));
    }
    configuration(Some(&config.path))
}

/// The beginning of a `curl` command that sends the secret. No argument has it, because every user of
/// the machine can read those.
pub fn curl(config: &Config) -> String {
    let secret = match &config.secret_source {
        SecretSource::Usual(file) | SecretSource::Named(file) if secret::is_header(file) => {
            return format!("curl -H {}", as_typed(format!("@{}", file.display()).as_ref()));
        }
        SecretSource::Usual(file) | SecretSource::Named(file) => {
            format!("$(cat {})", as_typed(file))
        }
        SecretSource::Environment => format!("${}", secret::VARIABLE),
    };
    format!("echo \"{}{secret}\" | curl -H @-", secret::HEADER)
}

/// A command with this configuration, as the user would type it.
pub fn command_line(verb: &str, config: &Config) -> String {
    if config.path == file_in(Path::new(USUAL)) {
        return format!("kvraft-lab {verb}");
    }
    format!("kvraft-lab {verb} --config {}", as_typed(&config.path))
}

pub fn as_typed(path: &Path) -> String {
    Word(&path.to_string_lossy().replace(std::path::MAIN_SEPARATOR, "/")).to_string()
}

/// Creates the folder if necessary, and keeps other clusters out until the result is dropped.
pub fn lock(folder: &Path) -> Result<File, Failed> {
    let file = create_private(folder).and_then(|()| File::create(folder.join("cluster.lock")));
    let file = file.map_err(|error| unusable(folder, &error))?;
    match file.try_lock() {
        Ok(()) => Ok(file),
        Err(TryLockError::Error(error)) => Err(unusable(folder, &error)),
        Err(TryLockError::WouldBlock) => Err(Exit::Unavailable.because(format!(
            "The cluster of {} is already running. For a second one, add --data FOLDER.",
            folder.display()
        ))),
    }
}

/// Writes the configuration of a new cluster. Its ports are the first free ones from `port` on.
/// They stay reserved until the result is dropped.
pub fn found(folder: &Path, servers: u16, port: u16) -> Result<Vec<TcpSocket>, Failed> {
    // The name keeps the clients and servers of this folder from another that has the same ports.
    let name = Secret::random().map_err(|error| unusable(folder, &error))?;
    let mut text = format!(
        "# Written by `kvraft-lab cluster`, which starts every server of this file.\n\
         name = \"local-{}\"\n",
        &name.expose()[..8]
    );
    let ports = free_ports(servers, port).ok_or_else(|| {
        Exit::Unavailable.because(format!("Too few ports from {port} on are free; change --port."))
    })?;
    for (id, [(raft, _), (http, _)]) in (1..).zip(&ports) {
        let addresses = format!("raft = \"127.0.0.1:{raft}\"\nhttp = \"127.0.0.1:{http}\"");
        writeln!(text, "\n[[servers]]\nid = {id}\n{addresses}\ndata = \"{id}\"")
            .expect("a string grows");
    }
    files::replace(&SystemFolder::unlocked(folder), FILE, |draft| draft.append(text.as_bytes()))
        .map_err(|error| Exit::Unreadable.because(error.to_string()))?;
    Ok(ports.into_iter().flatten().map(|(_, socket)| socket).collect())
}

/// A port for peers and one for clients for each server. With 0, the system chooses them.
fn free_ports(servers: u16, first: u16) -> Option<Vec<[(u16, TcpSocket); 2]>> {
    let reserve = |port: u16| {
        let socket = listen::reserve((Ipv4Addr::LOCALHOST, port).into()).ok()?;
        Some((socket.local_addr().ok()?.port(), socket))
    };
    let pair = |step: u16| {
        let raft = first.checked_add(step)?;
        let (raft, http) = if first == 0 { (0, 0) } else { (raft, raft.checked_add(TO_HTTP)?) };
        Some([reserve(raft)?, reserve(http)?])
    };
    let ports: Vec<_> = (0..TO_HTTP).filter_map(pair).take(servers.into()).collect();
    (ports.len() == usize::from(servers)).then_some(ports)
}

pub fn unusable(path: &Path, error: &io::Error) -> Failed {
    Exit::Unreadable.because(format!("{}: {error}", path.display()))
}

/// Opens the file of `--trace`, if there is one.
pub fn trace(
    path: Option<&Path>,
    config: &Config,
    open: fn(&Path) -> io::Result<TraceFile>,
) -> Result<Option<TraceFile>, Failed> {
    let Some(path) = path else { return Ok(None) };
    if let Some(why) = unwatchable(config) {
        return Err(Exit::Usage.because(why));
    }
    open(path).map(Some).map_err(|error| unusable(path, &error))
}

/// Why the servers can be neither traced nor watched; none if they can.
pub fn unwatchable(config: &Config) -> Option<String> {
    let id = config.servers.iter().map(|it| it.id).find(|id| id.0 > ID_MAX)?;
    Some(format!("{id} cannot be traced or watched: a trace has the ids 1 to {ID_MAX}."))
}
