//! `kvraft-lab restore`: a new cluster with the data of a backup or of a surviving folder.

use super::exit::{Exit, Failed, count_of_keys, say, say_lines};
use super::folder::{self, unusable};
use crate::config::{Config, Server};
use crate::disk::system::{LOCK, SystemFolder};
use crate::random;
use crate::restore::Source;
use kvraft_engine::types::NodeId;
use std::fs::{self, File};
use std::io;
use std::path::{Path, PathBuf};

#[derive(clap::Args)]
#[command(after_help = "Examples:\n  kvraft-lab restore store.backup --data restored\n  \
    kvraft-lab restore data/1 --config cluster.toml --id 1")]
pub struct Arguments {
    /// A file of `client backup`, or the data folder of a stopped server.
    source: PathBuf,
    /// The configuration of the new cluster. Its data folders must be empty or missing.
    #[arg(long, value_name = "FILE", conflicts_with = "data")]
    config: Option<PathBuf>,
    /// Instead, a folder for `cluster`. Without a cluster.toml, it gets one with three servers.
    #[arg(long, value_name = "FOLDER", default_value = folder::USUAL)]
    data: PathBuf,
    /// Makes only this server's folder. Give every server the same source.
    #[arg(long, value_name = "N", requires = "config")]
    id: Option<u32>,
}

pub fn run(arguments: &Arguments) -> Result<Exit, Failed> {
    let (path, failed) =
        (&arguments.source, |it: io::Error| Exit::Unreadable.because(it.to_string()));
    let source = if path.is_dir() {
        SystemFolder::existing(path).and_then(|it| Source::of_folder(&it)).map_err(failed)?
    } else {
        File::open(path).and_then(|it| Source::of_backup(&it)).map_err(|it| unusable(path, &it))?
    };
    let file = arguments.config.clone().unwrap_or_else(|| folder::file_in(&arguments.data));
    if arguments.config.is_none() && !file.exists() {
        let _lock = folder::lock(&arguments.data)?;
        folder::found(&arguments.data, folder::SERVERS, folder::PORT)?;
    }
    let config = folder::configuration(Some(&file))?;
    let servers = chosen(&config, arguments.id)?;
    make_room(&servers, path)?;
    for server in &servers {
        let folder = SystemFolder::create(&server.data).map_err(failed)?;
        random::number()
            .and_then(|seed| source.write(&folder, &config.options(server), seed))
            .map_err(failed)?;
    }
    let folders: Vec<String> = servers.iter().map(|it| it.data.display().to_string()).collect();
    let (keys, folders) = (count_of_keys(source.machine.key_count()), folders.join(", "));
    say(&format!("Restored {keys}, as after entry {}, to {folders}.", source.index.0));
    say_lines(&source.caveats);
    say("This is a new cluster, which admits no server of the old one. Start it:");
    if arguments.config.is_some() {
        let serve = folder::command_line("serve", &config);
        say_lines(servers.iter().map(|server| format!("  {serve} --id {}", server.id.0)));
    } else {
        say(&format!("  kvraft-lab cluster --data {}", folder::as_typed(&arguments.data)));
    }
    Ok(Exit::Done)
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

/// Requires empty folders, except for the source itself, which is kept under another name.
fn make_room(servers: &[&Server], source: &Path) -> Result<(), Failed> {
    let source = fs::canonicalize(source).map_err(|error| unusable(source, &error))?;
    let folders = servers.iter().map(|server| &server.data);
    let (own, others): (Vec<_>, Vec<_>) =
        folders.partition(|it| it.is_dir() && fs::canonicalize(it).is_ok_and(|it| it == source));
    let has_files = |folder: &&PathBuf| {
        let mut names = fs::read_dir(folder).into_iter().flatten().flatten();
        names.any(|it| it.file_name() != LOCK && it.file_name() != "lost+found")
    };
    if let Some(used) = others.into_iter().find(has_files) {
        return Err(Exit::Unreadable.because(format!(
            "{} is not empty, and nothing was restored. Move it away, or choose other folders with \
             --data or --config.",
            used.display()
        )));
    }
    for folder in own {
        let kept = folder.with_added_extension("before-restore");
        // Only an empty folder would be replaced.
        fs::rename(folder, &kept).map_err(|error| unusable(&kept, &error))?;
        say(&format!("The source is kept as {}.", kept.display()));
    }
    Ok(())
}
