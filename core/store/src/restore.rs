//! Makes the folders of a new cluster from a backup, or from one folder of another cluster.

use crate::backup;
use crate::codec::invalid;
use crate::disk::LOG;
use crate::disk::files::wrong;
use crate::disk::folder::Folder;
use crate::disk::load::load;
use crate::disk::log_file::{Content, LogFile};
use crate::disk::snapshots::SnapshotFile;
use crate::identity::Identity;
use crate::machine::Machine;
use crate::members::ids;
use crate::options::Options;
use kvraft_engine::hash::fingerprint;
use kvraft_engine::raft::{Durable, Membership, Snapshot};
use kvraft_engine::rng::Rng;
use kvraft_engine::types::{EntryId, LogIndex, Term};
use std::fs::File;
use std::io;
use std::sync::Arc;

/// The new log begins this much later. Clients may hold versions of writes that are missing, and a
/// version must never repeat.
const SKIPPED_INDEXES: usize = 1_000_000_000;

/// The state after entry `index` of the old cluster, without what it knew about its members.
pub struct Source {
    pub machine: Machine,
    pub index: LogIndex,
    /// Sentences on how it may differ from what clients were told.
    pub caveats: Vec<String>,
}

impl Source {
    fn new(mut machine: Machine, index: LogIndex, caveats: Vec<String>) -> Self {
        machine.addresses.clear();
        machine.removed.clear();
        Self { machine, index, caveats }
    }

    pub fn of_backup(file: &File) -> io::Result<Self> {
        let (summary, mut state) = backup::open(file)?;
        let caveat = "Writes that were made after the backup began are missing.".into();
        Ok(Self::new(Machine::decode(Vec::new(), &mut state)?.0, summary.index, vec![caveat]))
    }

    /// All entries count, because a follower learns late that one is committed.
    pub fn of_folder(folder: &dyn Folder) -> io::Result<Self> {
        let mut loaded = load(folder, Vec::new())?;
        let Some((_, owner)) = loaded.format else {
            return Err(wrong(folder.path(), format!("is no data folder: it has no {LOG}")));
        };
        let (known, last) = (loaded.content.commit, loaded.content.durable.last_index());
        let damage = loaded.damage.take();
        let damage = damage.map(|(name, how)| wrong(&folder.path().join(name), how));
        if last == LogIndex::ZERO {
            let why = damage.unwrap_or_else(|| wrong(folder.path(), "has no entries"));
            return Err(invalid(format!("{why}. Use another server's folder, or a backup")));
        }
        let mut caveats = vec![format!(
            "Writes that had not reached {owner} are missing, even if they were acknowledged."
        )];
        caveats.extend(damage.map(|damage| format!("{damage}: what follows is missing.")));
        caveats.extend(loaded.content.loss.map(|loss| {
            format!(
                "{owner} has had entries up to {}, which may have been acknowledged.",
                loss.last.index.0
            )
        }));
        if known < last {
            caveats.push(format!(
                "The entries from {} on are included, although they may not have been acknowledged.",
                known.next().0
            ));
        }
        loaded.commit(last);
        Ok(Self::new(loaded.machine, last, caveats))
    }

    /// Fills the empty folder of one server. The log comes last: without it, no server starts.
    pub fn write(&self, folder: &dyn Folder, options: &Options, seed: u64) -> io::Result<()> {
        let (mut rng, last) =
            (Rng::new(seed), EntryId::new(self.index.plus(SKIPPED_INDEXES), Term(1)));
        let digest = self.machine.stores().iter().fold(0, |all, store| all ^ store.digest());
        Identity::restored(options, fingerprint(&(self.index, digest)), rng.draw()).save(folder)?;
        SnapshotFile::write(folder, last.index, self.machine.image())?;
        let membership = Arc::new(Membership::new(ids(&options.members)));
        let snapshot = Some(Arc::new(Snapshot { last, membership, data: Arc::default() }));
        let durable = Durable { current_term: last.term, snapshot, ..Durable::default() };
        let content = Content { durable, commit: last.index, loss: None };
        LogFile::create(folder, options.id, rng.draw(), &content).map(drop)
    }
}
