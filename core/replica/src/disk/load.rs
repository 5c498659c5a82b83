//! Reads a folder of any format, and changes nothing in it. Committed entries are applied while the
//! log is read, so the values that they replace are freed as early as in a running server.

use super::LOG;
use super::cursor::Cursor;
use super::durable::{apply, base, last, without_entries};
use super::files::{self, cannot, damaged, refused};
use super::folder::{File, Folder};
use super::header::{self, Header};
use super::log_file::Content;
use super::mark::{MARK, Mark};
use super::records::{self, Rest};
use super::snapshots::{self, SnapshotFile};
use crate::budget::Budget;
use crate::codec::from_bytes;
use crate::failure::Cause;
use crate::loss::Loss;
use crate::machine::Machine;
use crate::reader::Reader;
use crate::service::{Proposal, Service};
use kvraft_engine::raft::{Snapshot, Write};
use kvraft_engine::types::{LogIndex, NodeId};
use std::io;
use std::sync::Arc;

const FORMAT1: [u8; 8] = *b"KVRAFT-1";
const FORMAT2: [u8; 8] = *b"KVRAFT-2";
const FORMAT3: [u8; 8] = *b"KVRAFT-3";

/// In formats 1 to 3, the end of the format's name and of the server's id; in 3, that of the salt.
const OWNER_END: usize = 12;
const SALT_END: u64 = 20;

/// The commit index and the writes in a record.
type Record<S> = (LogIndex, Vec<Write<Proposal<S>>>);

#[derive(Default)]
pub struct Loaded<S: Service> {
    /// The format of the log, and its server; none if there is no log.
    pub format: Option<(u8, NodeId)>,
    /// Its commit index is the last entry that `machine` has applied. It has the entries even if
    /// their snapshot is lost.
    pub content: Content<S>,
    pub machine: Machine<S>,
    pub snapshot: Option<SnapshotFile>,
    /// The damaged file, and how. The content is what comes before the damage.
    pub damage: Option<(String, String)>,
    pub log: Log,
    /// The generation of the log, and the position up to which its header says that it was synced.
    pub synced: (u64, u64),
    budget: Budget,
}

/// The state in which a log was found.
#[derive(Debug, Default, PartialEq, Eq)]
pub enum Log {
    /// It can be continued at this place.
    Whole(Header),
    /// It must be written again: it is missing, torn or of an earlier format.
    #[default]
    Outdated,
    /// It lacks records that this header knows of.
    Damaged(Header),
    /// The damage also hides the term, the vote, or how much is lost.
    BeyondRepair,
    /// It is the log of another folder.
    Foreign,
}

/// `seal` is that of the folder's identity, if it has one.
pub fn load<S: Service>(
    folder: &dyn Folder,
    founders: Vec<NodeId>,
    seal: Option<u64>,
) -> io::Result<Loaded<S>> {
    load_within(folder, founders, seal, Budget::default())
}

/// The same for a server with this much memory.
pub fn load_within<S: Service>(
    folder: &dyn Folder,
    founders: Vec<NodeId>,
    seal: Option<u64>,
    budget: Budget,
) -> io::Result<Loaded<S>> {
    let path = folder.path().join(LOG);
    let mut loaded = Loaded { machine: Machine::new(founders), budget, ..Loaded::default() };
    let Some(file) = files::open(folder, LOG)? else {
        return if snapshots::exist(folder) {
            Err(damaged(&path, "is missing"))
        } else {
            Ok(loaded)
        };
    };
    let reached = loaded.read(folder, &*file).map_err(|error| match error.raw_os_error() {
        Some(_) => cannot("read", &path, &error),
        None => error,
    })?;
    let Content { durable, loss, ties, .. } = &mut loaded.content;
    *loss = loss.and_then(|loss| loss.beyond(last(durable)));
    ties.snapshot = loaded.snapshot.as_ref().map(SnapshotFile::checksum).or(ties.snapshot);
    if let Some(mark) = Mark::read(folder).filter(|it| Some(it.seal) == seal && it.reached > (0, 0))
    {
        if ties.generation > 0 && ties.seal != mark.seal {
            loaded.give_up("belongs to another folder".into());
            loaded.log = Log::Foreign;
        } else if reached < mark.reached && loaded.log != Log::BeyondRepair {
            loaded.give_up(format!("is an older copy: {MARK} knows of later writes"));
        }
    }
    Ok(loaded)
}

impl<S: Service> Loaded<S> {
    /// The content that Raft can use. Entries are of no use without their snapshot.
    pub fn usable(&self) -> Content<S> {
        if !self.has_lost_snapshot() {
            return self.content.clone();
        }
        let Content { durable, loss, .. } = &self.content;
        let loss = Some(Loss { last: last(durable), is_certain: true }.and(*loss));
        Content { durable: without_entries(durable), loss, ..Content::default() }
    }

    fn give_up(&mut self, how: String) {
        (self.damage, self.log) = (Some((LOG.into(), how)), Log::BeyondRepair);
    }

    /// Returns how far the log has reached by its own header, as in a [`Mark`].
    fn read(&mut self, folder: &dyn Folder, file: &dyn File) -> io::Result<(u64, u64)> {
        let (path, head) = (folder.path().join(LOG), Cursor(file, 0).read_up_to(SALT_END)?);
        if let Some((magic, rest)) = head.split_first_chunk()
            && let Some((owner, rest)) = rest.split_first_chunk()
            && let Some(salt) = rest.first_chunk()
            && [FORMAT1, FORMAT2, FORMAT3].contains(magic)
        {
            let format = magic[7] - b'0';
            self.format = Some((format, NodeId(u32::from_le_bytes(*owner))));
            match *magic {
                FORMAT3 => self.read_format3(folder, file, u64::from_le_bytes(*salt))?,
                _ => self.read_format1_or_2(format, folder, file)?,
            }
            return Ok((0, 0));
        }
        let headers = [Header::read(file, header::FIRST)?, Header::read(file, header::LATEST)?];
        match &headers {
            [first, Some(latest)] if first.as_ref().is_none_or(|it| it.salt == latest.salt) => {
                self.read_records(folder, file, latest)?;
                if latest.format() < 5 || (first.is_none() && matches!(self.log, Log::Whole(_))) {
                    self.log = Log::Outdated;
                }
                Ok((latest.ties.generation, latest.end))
            }
            // Records that end cleanly may still have been followed by others.
            [Some(first), _] => {
                self.read_records(folder, file, first)?;
                self.give_up(format!("is damaged at byte {}, in its header", header::LATEST));
                Ok((0, 0))
            }
            // No checksum confirms the number of an unknown format: one wrong bit can change it.
            _ if head.starts_with(b"KVRAFT-") && head.get(7) > header::MAGIC.last() => {
                Err(refused(
                    Cause::OtherFormat,
                    &path,
                    "was written by a later version of this program: use that one. If no such \
                     version has run on this folder, the file is damaged",
                ))
            }
            _ => Err(damaged(&path, "is damaged at its beginning, or is no log of this program")),
        }
    }

    fn read_records(
        &mut self,
        folder: &dyn Folder,
        file: &dyn File,
        known: &Header,
    ) -> io::Result<()> {
        (self.format, self.content.ties) = (Some((known.format(), known.owner)), known.ties);
        let (end, rest) = self.replay(folder, file, known.salt, header::RECORDS, from_bytes)?;
        (self.content.loss, self.synced) = (known.loss, known.mark().reached);
        if end >= known.end {
            self.commit(known.commit)?;
            self.log = Log::Whole(Header { end, ..*known });
            return Ok(());
        }
        let is_certain = end < known.synced || rest == Rest::Damage;
        if is_certain {
            self.note_damage(end);
            self.log = Log::Damaged(known.clone());
        }
        let Content { durable, loss, .. } = &mut self.content;
        (durable.current_term, durable.voted_for) = (known.term, known.vote);
        *loss = Some(Loss { last: known.last, is_certain }.and(*loss));
        Ok(())
    }

    /// The first record also has the snapshot, and none has a commit index.
    fn read_format3(&mut self, folder: &dyn Folder, file: &dyn File, salt: u64) -> io::Result<()> {
        let mut is_first = true;
        let (end, rest) = self.replay(folder, file, salt, SALT_END, |bytes| {
            let (snapshot, writes): (Option<Snapshot>, Vec<Write<S::Proposal>>) =
                if is_first { from_bytes(bytes)? } else { (None, from_bytes(bytes)?) };
            is_first = false;
            let snapshot = snapshot.map(|it| Arc::new(Snapshot { data: Arc::default(), ..it }));
            Ok((LogIndex::ZERO, snapshot.map(Write::Snapshot).into_iter().chain(writes).collect()))
        })?;
        // The first record was there before the file got its name, so no crash has torn it.
        if end == SALT_END || rest == Rest::Damage {
            self.note_damage(end);
            self.log = Log::BeyondRepair;
        }
        Ok(())
    }

    fn read_format1_or_2(
        &mut self,
        format: u8,
        folder: &dyn Folder,
        file: &dyn File,
    ) -> io::Result<()> {
        let damage = |at| damaged(&folder.path().join(LOG), format!("is damaged at byte {at}"));
        let bytes = Cursor(file, 0).read_up_to(u64::MAX)?;
        self.content.durable = S::replay_old_log(format, &bytes, OWNER_END).map_err(damage)?;
        if let Some(snapshot) = self.content.durable.snapshot.as_mut().map(Arc::make_mut) {
            let (members, data) =
                (snapshot.membership.members(), std::mem::take(&mut snapshot.data));
            self.machine =
                Machine::decode_format2(members, &data).map_err(|_| damage(OWNER_END))?;
            self.content.commit = snapshot.last.index;
        }
        Ok(())
    }

    /// Repeats the whole records from `first` on. Returns their end, and what follows.
    fn replay(
        &mut self,
        folder: &dyn Folder,
        file: &dyn File,
        salt: u64,
        first: u64,
        mut decode: impl FnMut(&[u8]) -> io::Result<Record<S>>,
    ) -> io::Result<(u64, Rest)> {
        let mut reader = Reader::new(Cursor(file, first));
        reader.position = first;
        let mut end = first;
        while let Some(bytes) = records::take(&mut reader, salt)? {
            let Ok((commit, writes)) = decode(bytes) else { return Ok((end, Rest::Damage)) };
            for write in &writes {
                if apply(&mut self.content.durable, write).is_err() {
                    return Ok((end, Rest::Damage));
                } else if let Write::Snapshot(snapshot) = write {
                    self.open_snapshot(folder, snapshot)?;
                }
            }
            self.commit(commit)?;
            end = reader.position;
        }
        let rest = Rest::of(reader.peek(usize::MAX)?, salt, end);
        if rest == Rest::Torn {
            let path = folder.path().join(LOG);
            log::warn!("{} ends with an incomplete record at byte {end}", path.display());
        }
        Ok((end, rest))
    }

    fn open_snapshot(&mut self, folder: &dyn Folder, snapshot: &Snapshot) -> io::Result<()> {
        let (index, name) = (snapshot.last.index, snapshots::name(snapshot.last.index));
        let Some(file) = files::open(folder, &name)? else {
            self.damage = Some((name, "is missing".into()));
            return Ok(());
        };
        match SnapshotFile::read(&*file, index, &snapshot.membership) {
            Ok((file, _)) if self.content.ties.snapshot.is_some_and(|it| it != file.checksum()) => {
                self.damage = Some((name, format!("is not the snapshot that {LOG} names")));
            }
            Ok((file, machine)) => {
                (self.snapshot, self.machine, self.content.commit) = (Some(file), machine, index);
            }
            Err(error) if error.kind() == io::ErrorKind::InvalidData => {
                self.damage = Some((name, "is damaged".into()));
            }
            Err(error) => return Err(cannot("read", &folder.path().join(name), &error)),
        }
        Ok(())
    }

    fn note_damage(&mut self, at: u64) {
        self.damage.get_or_insert((LOG.into(), format!("is damaged at byte {at}")));
    }

    pub fn has_lost_snapshot(&self) -> bool {
        self.content.commit < base(&self.content.durable).index
    }

    /// Applies the entries up to `index`, as far as the log has them.
    pub fn commit(&mut self, index: LogIndex) -> io::Result<()> {
        let Content { durable, commit, .. } = &mut self.content;
        while *commit < index
            && let Some(at) = commit.0.checked_sub(base(durable).index.0)
            && let Some(entry) = usize::try_from(at).ok().and_then(|at| durable.log.get(at))
        {
            *commit = commit.next();
            self.machine.apply(*commit, &entry.payload)?;
            self.machine.sessions.trim(self.budget.results());
        }
        Ok(())
    }
}
