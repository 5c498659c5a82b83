//! `kvraft-lab restore`: a new cluster with the data of a backup or of surviving folders.

use super::exit::{Exit, Failed, count_of_keys};
use super::folder::{self, as_typed};
use super::output::{say, say_lines};
use super::room;
use crate::config::{Config, Server};
use crate::service::KeyValue;
use kvraft_engine::types::NodeId;
use kvraft_replica::disk::folder::Folder;
use kvraft_replica::disk::system::SystemFolder;
use kvraft_replica::failure::{Cause, Failure};
use kvraft_replica::random;
use kvraft_replica::restore::Source;
use std::fs;
use std::io;
use std::path::PathBuf;

#[derive(clap::Args)]
#[command(after_help = "Examples:\n  kvraft-lab restore store.backup --data restored\n  \
    kvraft-lab restore data/1 data/3 --config cluster.toml")]
pub struct Arguments {
    /// A file of `client backup`, or all data folders that are left. The newest folder is used.
    #[arg(required = true, value_name = "SOURCE")]
    sources: Vec<PathBuf>,
    /// The configuration of the new cluster. Its data folders must be sources, or empty.
    #[arg(long, value_name = "FILE", conflicts_with = "data")]
    config: Option<PathBuf>,
    /// Instead, a folder for `cluster`. Without a cluster.toml, it gets one with three servers.
    #[arg(long, value_name = "FOLDER", default_value = folder::USUAL)]
    data: PathBuf,
    /// Makes only this server's folder. Give every server the same sources.
    #[arg(long, value_name = "N", requires = "config")]
    id: Option<u32>,
}

fn failed(error: impl Into<io::Error>) -> Failed {
    Exit::Unreadable.because(error.into().to_string())
}

pub fn run(arguments: &Arguments) -> Result<Exit, Failed> {
    let mut sources = arguments.sources.clone();
    let source = read(&sources)?;
    let file = arguments.config.clone().unwrap_or_else(|| folder::file_in(&arguments.data));
    if arguments.config.is_none() && !file.exists() {
        let _lock = folder::lock(&arguments.data)?;
        folder::found(&arguments.data, folder::SERVERS, folder::PORT)?;
    }
    let config = folder::configuration(Some(&file))?;
    let servers = chosen(&config, arguments.id)?;
    let folders = make_room(&servers, &mut sources)?;
    for (server, folder) in servers.iter().zip(&folders) {
        random::number()
            .and_then(|seed| source.write(folder, &config.options(server).into_replica(), seed))
            .map_err(failed)?;
    }
    let folders: Vec<String> = servers.iter().map(|it| it.data.display().to_string()).collect();
    let (keys, folders) = (count_of_keys(source.machine.data.len()), folders.join(", "));
    say(&format!("Restored {keys}, as after entry {}, to {folders}.", source.index.0));
    say_lines(&source.caveats);
    let others = config.servers.iter().filter(|it| arguments.id.is_some_and(|id| id != it.id.0));
    if others.clone().count() > 0 {
        say("The other servers need the same sources, unless they already have them:");
        let sources: Vec<String> = sources.iter().map(|it| as_typed(it)).collect();
        let line = format!("kvraft-lab restore {} --config {}", sources.join(" "), as_typed(&file));
        say_lines(others.map(|server| format!("  {line} --id {}", server.id.0)));
    }
    say("This is a new cluster, which admits no server of the old one. Start it:");
    if arguments.config.is_some() {
        let serve = folder::command_line("serve", &config);
        say_lines(servers.iter().map(|server| format!("  {serve} --id {}", server.id.0)));
    } else {
        say(&format!("  kvraft-lab cluster --data {}", as_typed(&arguments.data)));
    }
    Ok(Exit::Done)
}

fn read(paths: &[PathBuf]) -> Result<Source<KeyValue>, Failed> {
    Source::of_paths(paths, None).map_err(|error| {
        let is_misuse = Failure::of(&error).is_some_and(|it| it.cause == Cause::WrongSources);
        if is_misuse { Exit::Usage.because(error.to_string()) } else { failed(error) }
    })
}

fn chosen(config: &Config, id: Option<u32>) -> Result<Vec<&Server>, Failed> {
    let machine = config.servers[0].raft.machine();
    match id {
        Some(id) => Ok(vec![config.server(NodeId(id)).map_err(|why| Exit::Usage.because(why))?]),
        None if config.servers.iter().all(|it| it.raft.machine() == machine) => {
            Ok(config.servers.iter().collect())
        }
        None => Err(Exit::Usage.because(
            "The servers are on several machines. Run this on each, with the same source and --id N.",
        )),
    }
}

/// Locks the folders of the servers. Those with a source keep their files in a subfolder, which then
/// takes the folder's place in `sources`. All others must be empty.
fn make_room(servers: &[&Server], sources: &mut [PathBuf]) -> Result<Vec<SystemFolder>, Failed> {
    let are_folders = sources.iter().all(|it| it.is_dir());
    let advice =
        if are_folders { " If it is of the same cluster, name it as a source, too." } else { "" };
    for server in servers.iter().filter(|it| !room::has_source(&it.data, sources)) {
        room::require_empty(&server.data, advice)?;
    }
    let folders = servers.iter().map(|server| SystemFolder::create(&server.data));
    let folders = folders.collect::<io::Result<Vec<_>>>().map_err(failed)?;
    for folder in &folders {
        if room::has_source(folder.path(), sources) {
            let (kept, own) = (room::keep(folder)?, fs::canonicalize(folder.path()).ok());
            say(&format!(
                "The files of {} are kept in {}.",
                folder.path().display(),
                kept.display()
            ));
            for source in sources.iter_mut().filter(|it| fs::canonicalize(it).ok() == own) {
                source.clone_from(&kept);
            }
        }
    }
    Ok(folders)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_path_that_the_system_calls_invalid_is_unreadable_and_no_wrong_usage() {
        let Failed(exit, words) = read(&["a\0b".into()]).err().expect("no file has this name");
        assert_eq!(exit.code(), 65, "{words}");
    }
}
