//! Makes room for a restored server in its data folder. The folder itself is never renamed, because
//! it may be a mount point or a link.

use super::exit::{Exit, Failed};
use super::folder::unusable;
use crate::service::KeyValue;
use kvraft_replica::disk::files::{self, UNFINISHED};
use kvraft_replica::disk::folder::Folder;
use kvraft_replica::disk::system::{SystemFolder, create_private, sync_name};
use kvraft_replica::restore::{is_empty, is_of_server};
use std::fs::{self, File};
use std::io;
use std::path::{Path, PathBuf};

const KEPT: &str = "before-restore";

/// Whether a data folder is one of the sources, or has one as a subfolder.
pub fn has_source(folder: &Path, sources: &[PathBuf]) -> bool {
    let Ok(folder) = fs::canonicalize(folder) else { return false };
    let mut sources = sources.iter().filter(|it| it.is_dir()).flat_map(fs::canonicalize);
    sources.any(|source| source == folder || source.parent() == Some(&folder))
}

/// Refuses a folder with any data. `advice` follows the advice to move it away.
pub fn require_empty(path: &Path, advice: &str) -> Result<(), Failed> {
    if is_empty::<KeyValue>(&SystemFolder::unlocked(path), |name| name.starts_with(KEPT)) {
        return Ok(());
    }
    Err(Exit::Unreadable.because(format!(
        "{} is not empty, and nothing was restored. Move it away, or choose other folders with \
         --data or --config.{advice}",
        path.display()
    )))
}

/// Gives the server's files a second name in a new subfolder, and returns that. The subfolder gets
/// its name when it has them all.
pub fn keep(folder: &SystemFolder) -> Result<PathBuf, Failed> {
    let failed = |error: io::Error| unusable(folder.path(), &error);
    let kept = folder.path().join(files::free_name(folder, KEPT).map_err(failed)?);
    let unfinished = folder.path().join(format!("{KEPT}{UNFINISHED}"));
    let fill = || {
        let _ = fs::remove_dir_all(&unfinished);
        create_private(&unfinished)?;
        for name in folder.names()?.iter().filter(|name| is_of_server(name)) {
            let (from, to) = (folder.path().join(name), unfinished.join(name));
            fs::hard_link(&from, &to).or_else(|_| {
                fs::copy(&from, &to)?;
                File::options().write(true).open(&to)?.sync_all()
            })?;
        }
        SystemFolder::unlocked(&unfinished).sync()?;
        fs::rename(&unfinished, &kept)?;
        sync_name(&kept)
    };
    fill().map_err(failed)?;
    Ok(kept)
}
