//! Makes the folders of a new cluster from a backup, or from the folders of another cluster.

pub mod survivors;

use crate::backup;
use crate::disk::files::{UNFINISHED, cannot};
use crate::disk::folder::{File, Folder};
use crate::disk::header::Ties;
use crate::disk::load::load;
use crate::disk::log_file::{Content, LogFile};
use crate::disk::mark::MARK;
use crate::disk::snapshots::{self, SnapshotFile};
use crate::disk::system::{LOCK, SystemFolder};
use crate::disk::{LOG, last_program, lost_folder};
use crate::failure::Cause;
use crate::identity::{self, Identity};
use crate::machine::Machine;
use crate::members::ids;
use crate::options::Options;
use crate::program::Program;
use crate::service::{Data, Extent, Service};
use kvraft_engine::hash::fingerprint;
use kvraft_engine::raft::{Durable, Membership, Snapshot};
use kvraft_engine::rng::Rng;
use kvraft_engine::types::{EntryId, LogIndex, Term};
use std::fs;
use std::io;
use std::path::Path;
use std::sync::Arc;

/// The new log begins this much later, so that clients see no index go back.
const SKIPPED_INDEXES: usize = 1_000_000_000;

/// Whether a file in a data folder is one that a server has written.
pub fn is_of_server(name: &str) -> bool {
    let name = name.trim_end_matches(UNFINISHED);
    name.starts_with(LOG)
        || name.starts_with(lost_folder::PREFIX)
        || [MARK, identity::FILE, last_program::FILE].contains(&name)
        || snapshots::index_of(name).is_some()
}

/// Whether a restore would overwrite nothing. A server that was started too early has files, but no data.
pub fn is_empty<S: Service>(folder: &dyn Folder, is_ignored: impl Fn(&str) -> bool) -> bool {
    let mut names = folder.names().unwrap_or_default();
    names.retain(|name| name != LOCK && name != "lost+found" && !is_ignored(name));
    names.retain(|name| !name.starts_with(lost_folder::PREFIX));
    let is_blank = || {
        let loaded = load::<S>(folder, Vec::new(), None);
        loaded.is_ok_and(|it| it.format.is_some() && it.damage.is_none() && it.content.is_blank())
    };
    let is_small = |name: &String| is_of_server(name) && !name.starts_with("snapshot");
    names.is_empty() || (names.iter().all(is_small) && is_blank())
}

/// The state after entry `index` of the old cluster, without what it knew about its members.
pub struct Source<S: Service> {
    pub machine: Machine<S>,
    pub index: LogIndex,
    /// Sentences on how it may differ from what clients were told.
    pub caveats: Vec<String>,
}

impl<S: Service> Source<S> {
    fn new(mut machine: Machine<S>, index: LogIndex, caveats: Vec<String>) -> Self {
        machine.leave_cluster();
        Self { machine, index, caveats }
    }

    pub fn of_backup(file: &dyn File) -> io::Result<Self> {
        let (summary, mut state) = backup::open::<S>(file)?;
        let caveat = "Writes that were made after the backup began are missing.".into();
        Ok(Self::new(
            Machine::decode(Vec::new(), &mut state, Extent::Whole)?,
            summary.index,
            vec![caveat],
        ))
    }

    /// Reads one backup, or data folders. Servers are kept out of the folders while they are read.
    /// With `program`, it refuses the commands that another program has left in a folder.
    pub fn of_paths(paths: &[impl AsRef<Path>], program: Option<&Program>) -> io::Result<Self> {
        let misuse = |why: &str| {
            let words = format!("{why} Name either one backup, or data folders.");
            Err(Cause::WrongSources.error(words))
        };
        if paths.is_empty() {
            return misuse("There is no source.");
        }
        for path in paths.iter().map(AsRef::as_ref) {
            let named = |error: io::Error| {
                io::Error::new(error.kind(), format!("{}: {error}", path.display()))
            };
            if fs::metadata(path).map_err(named)?.is_dir() {
                continue;
            }
            if paths.len() > 1 {
                return misuse(&format!("{} is no folder.", path.display()));
            }
            return fs::File::open(path).and_then(|file| Self::of_backup(&file)).map_err(named);
        }
        let folders = paths.iter().map(|path| SystemFolder::existing(path.as_ref()));
        let folders = folders.collect::<io::Result<Vec<_>>>()?;
        Self::of_folders(&folders.iter().map(|it| it as &dyn Folder).collect::<Vec<_>>(), program)
    }

    /// All entries of the newest folder count, because a follower learns late that one is committed.
    pub fn of_folders(folders: &[&dyn Folder], program: Option<&Program>) -> io::Result<Self> {
        let (folder, mut loaded, mut caveats) = survivors::newest::<S>(folders)?;
        let Content { durable, commit: known, .. } = &loaded.content;
        let advice = "Restore with the earlier program, and then start this one";
        program
            .iter()
            .try_for_each(|it| last_program::require_same(folder, durable, it, advice))?;
        let (known, last) = (*known, durable.last_index());
        let base = durable.snapshot.as_ref().map_or(LogIndex::ZERO, |it| it.last.index);
        if known < last {
            caveats.push(format!(
                "The entries from {} on are included, although they may not have been acknowledged.",
                known.next().0
            ));
        }
        loaded.commit(last)?;
        if S::IS_OF_USER || loaded.machine.data.is_settled() {
            return Ok(Self::new(loaded.machine, last, caveats));
        }
        // Its cluster has done nothing yet, so it is the source that it was restored from.
        let index = LogIndex(base.0.saturating_sub(SKIPPED_INDEXES as u64));
        let caveat = "The folder is as an earlier `restore` has made it.".into();
        Ok(Self::new(loaded.machine, index, vec![caveat]))
    }

    /// Replaces the files of one server. The log goes first and comes last: with an identity but no
    /// log, no server starts.
    pub fn write(&self, folder: &dyn Folder, options: &Options, seed: u64) -> io::Result<()> {
        let (mut rng, last) =
            (Rng::new(seed), EntryId::new(self.index.plus(SKIPPED_INDEXES), Term(1)));
        let data = &self.machine.data;
        let origin = fingerprint(&(self.index, data.fingerprint(), data.is_settled()));
        let identity = Identity::restored::<S>(options, origin, rng.draw());
        let remove = |is_due: &dyn Fn(&str) -> bool| {
            let names = folder.names()?;
            names.iter().filter(|name| is_due(name)).try_for_each(|name| folder.remove(name))?;
            folder.sync()
        };
        let failed = |error| cannot("write", folder.path(), &error);
        remove(&|name| name == LOG).map_err(failed)?;
        identity.save(folder)?;
        remove(&|name| is_of_server(name) && name != identity::FILE).map_err(failed)?;
        let file = SnapshotFile::write(folder, last.index, self.machine.image())?;
        let membership = Arc::new(Membership::new(ids(&options.members)));
        let snapshot = Some(Arc::new(Snapshot { last, membership, data: Arc::default() }));
        let durable = Durable { current_term: last.term, snapshot, ..Durable::default() };
        let ties = Ties { seal: identity.seal(), generation: 1, snapshot: Some(file.checksum()) };
        let content = Content::<S> { durable, commit: last.index, loss: None, ties };
        LogFile::create(folder, options.id, rng.draw(), &content).map(drop)
    }
}
