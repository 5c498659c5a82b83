//! Chooses among the surviving folders of a cluster as an election would: the log whose last entry
//! has the highest term, and among those the longest.

use crate::codec::invalid;
use crate::disk::files::wrong;
use crate::disk::folder::Folder;
use crate::disk::load::{Loaded, Log, load};
use crate::disk::{self, LOG, differs, lost_folder};
use crate::failure::{Cause, Failure};
use crate::identity::Identity;
use crate::loss::{self, Loss};
use crate::members::{ids, spell};
use crate::service::Service;
use kvraft_engine::raft::Membership;
use kvraft_engine::types::{EntryId, NodeId};
use std::cmp::Reverse;
use std::collections::BTreeMap;
use std::io;

/// What a folder has, without its data.
struct Survivor<'a> {
    folder: &'a dyn Folder,
    owner: NodeId,
    last: EntryId,
    /// None if the file is damaged, or does not belong to the log.
    identity: Option<Identity>,
    /// The seal in its log, by which the identity of a peer can tell its cluster.
    seal: u64,
    membership: Option<Membership>,
    loss: Option<Loss>,
    /// Whether `last` and `loss` tell all that its server has acknowledged.
    is_known: bool,
    damage: Option<String>,
    /// How its state has differed from those of other servers.
    difference: Option<String>,
}

pub const NONE_MISSING: &str = "No acknowledged write is missing, unless a folder is an old copy.";

/// The newest folder, its content, and sentences on the choice and on what may be missing.
pub fn newest<'a, S: Service>(
    folders: &[&'a dyn Folder],
) -> io::Result<(&'a dyn Folder, Loaded<S>, Vec<String>)> {
    let (mut survivors, mut problems) = (Vec::new(), Vec::new());
    for &folder in folders {
        match Survivor::of::<S>(folder) {
            Ok(survivor) => {
                problems.extend(survivor.damage.clone());
                survivors.push(survivor);
            }
            Err(error) if is_lost(&error) => problems.push(error.to_string()),
            Err(error) => {
                let why = format!(
                    "{} may have the newest data, but cannot be read: {error}. To restore without \
                     its data, do not name it",
                    folder.path().display()
                );
                return Err(io::Error::new(error.kind(), why));
            }
        }
    }
    require_one_cluster(&survivors)?;
    let usable = survivors.iter().rev().filter(|it| it.last > EntryId::ZERO);
    // Each server must choose the same one, in whatever order it is given the folders.
    let Some(best) = usable.max_by_key(|it| {
        let is_of_cluster = it.is_of_cluster(&survivors);
        (it.last, is_of_cluster, it.difference.is_none(), it.is_known, Reverse(it.owner))
    }) else {
        let why = problems.join("; ");
        return Err(invalid(format!("{why}. Use another server's folder, or a backup")));
    };
    if !best.is_of_cluster(&survivors) {
        let why = "is the newest, but may be of another cluster: it has no usable identity, and no \
                   other folder knows it. Name only the folders whose state you want";
        return Err(wrong(best.folder.path(), why));
    }
    let mut lines: Vec<String> = problems.iter().map(|line| format!("{line}.")).collect();
    if let Some(what) = &best.difference {
        if folders.len() > 1 {
            let why =
                format!("is the newest, but {what}. Name only the folder whose state you want");
            return Err(wrong(best.folder.path(), why));
        }
        lines.push(format!("{what}."));
    }
    if folders.len() > 1 {
        let (path, EntryId { index, term }) = (best.folder.path().display(), best.last);
        lines.push(format!(
            "{path} is the newest: it ends with entry {} of term {}.",
            index.0, term.0
        ));
    }
    lines.extend(missing(best, &survivors));
    Ok((best.folder, read(best.folder)?.1, lines))
}

/// Whether a folder with this error has no data that another program or user could read.
fn is_lost(error: &io::Error) -> bool {
    error.kind() == io::ErrorKind::InvalidData
        && Failure::of(error).is_none_or(|it| it.cause == Cause::Damage)
}

fn read<S: Service>(folder: &dyn Folder) -> io::Result<(Option<Identity>, Loaded<S>)> {
    let identity = Identity::read(folder).ok().flatten();
    identity.iter().try_for_each(|it| it.require_service::<S>(folder))?;
    let founders = identity.as_ref().map_or_default(|it| ids(&it.founders));
    let loaded = load(folder, founders, identity.as_ref().map(Identity::seal))?;
    Ok((identity.filter(|it| it.has_sealed(&loaded.content)), loaded))
}

impl<'a> Survivor<'a> {
    fn of<S: Service>(folder: &'a dyn Folder) -> io::Result<Self> {
        let path = folder.path();
        if !folder.names()?.iter().any(|name| name == LOG) {
            return Err(wrong(path, format!("is no data folder: it has no {LOG}")));
        }
        let (identity, loaded) = read::<S>(folder)?;
        let (content, owner) = (loaded.usable(), loaded.format.map_or(NodeId(0), |it| it.1));
        let damage = loaded.damage.as_ref().map(|(name, how)| wrong(&path.join(name), how));
        let last = disk::last(&content.durable);
        let damage = match damage {
            Some(damage) if loaded.log == Log::Foreign => return Err(damage),
            Some(damage) if last == EntryId::ZERO => Some(damage.to_string()),
            Some(damage) => Some(format!("{damage}: what follows is missing")),
            None if last == EntryId::ZERO => Some(format!("{} has no entries", path.display())),
            None => None,
        };
        Ok(Self {
            membership: disk::membership(&content.durable)
                .or_else(|| identity.as_ref().map(|it| Membership::new(ids(&it.founders)))),
            // A blank server may have lost its disk, and a peer has said so of one with the note.
            is_known: loaded.log != Log::BeyondRepair
                && !content.is_blank()
                && !lost_folder::is_noted(folder, owner)?,
            seal: loaded.content.ties.seal,
            loss: content.loss,
            difference: differs::read(folder)?.map(|note| note.sentence),
            identity: identity.filter(|_| !content.is_blank()),
            folder,
            owner,
            last,
            damage,
        })
    }

    /// Whether it is known to be of the one cluster whose entries these folders have.
    fn is_of_cluster(&self, all: &[Self]) -> bool {
        let mut identities = all.iter().filter_map(|it| it.identity.as_ref());
        self.identity.is_some()
            || identities.any(|it| it.seal_of(self.owner) == self.seal)
            || all.iter().all(|it| std::ptr::eq(it, self) || it.last == EntryId::ZERO)
    }
}

/// Terms and indexes of two clusters cannot be compared.
fn require_one_cluster(survivors: &[Survivor]) -> io::Result<()> {
    let known =
        || survivors.iter().filter_map(|it| Some((it.folder.path(), it.identity.as_ref()?)));
    for (at, (one, first)) in known().enumerate() {
        for (two, second) in known().skip(at + 1) {
            if let Some(why) = first.difference(second) {
                let (one, two) = (one.display(), two.display());
                return Err(invalid(format!(
                    "{two} is not of the same cluster as {one}: {why}. Name the folders of one cluster"
                )));
            }
        }
    }
    Ok(())
}

/// Every acknowledged write was on a majority. If the folders share a server with each majority, the
/// newest has them all.
fn missing(best: &Survivor, survivors: &[Survivor]) -> Vec<String> {
    let known = survivors.iter().filter(|it| it.is_known && it.is_of_cluster(survivors));
    let votes: BTreeMap<_, _> =
        known.map(|it| (it.owner, it.loss.and_then(|loss| loss.beyond(best.last)))).collect();
    if best.membership.as_ref().is_some_and(|it| loss::are_conclusive(&votes, it)) {
        return vec![NONE_MISSING.into()];
    }
    let owner = best.owner;
    let mut lines = vec![format!(
        "Writes that had not reached {owner} are missing, even if they were acknowledged."
    )];
    for (id, loss) in &votes {
        lines.extend(loss.map(|loss| {
            format!(
                "{id} has had entries up to {}, which may have been acknowledged.",
                loss.last.index.0
            )
        }));
    }
    let mut absent = best.membership.as_ref().map_or_default(Membership::members);
    absent.retain(|id| survivors.iter().all(|it| it.owner != *id));
    if !absent.is_empty() {
        lines.push(format!(
            "{} may have had such writes. Name every folder that is left.",
            spell(&absent)
        ));
    }
    lines
}
