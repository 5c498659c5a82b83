//! Writes `raft.log`: two [`header`]s, then [`records`], then zeros. A record has a commit index
//! and writes of Raft. The first one names the snapshot that the log continues.

use super::cursor::Cursor;
use super::durable::{base, last};
use super::files::{self, refused};
use super::folder::{Access, File, Folder};
use super::header::{self, Header, Ties};
use super::mark::Mark;
use super::{LOG, records};
use crate::failure::Cause;
use crate::loss::Loss;
use crate::proposal::{size_of_payload, size_of_write};
use crate::service::{Proposal, Service};
use kvraft_engine::raft::{Durable, Write};
use kvraft_engine::types::{LogIndex, NodeId};
use std::io;

/// The file grows by this many zeros at a time. A sync that only overwrites is faster, because the
/// file system need not record a new length.
const fn room<S: Service>() -> usize {
    if S::IS_SIMULATED { 1 << 10 } else { 256 << 10 }
}

/// A new log begins another record after this many bytes of entries.
const fn record_bytes<S: Service>() -> usize {
    if S::IS_SIMULATED { 1 << 10 } else { 1 << 20 }
}

/// What a log contains.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Content<S: Service> {
    /// It shares its entries with the server's log. Its snapshot has no data: that is in a file.
    pub durable: Durable<Proposal<S>>,
    /// The entries up to here are committed. It may lie beyond the last one.
    pub commit: LogIndex,
    pub loss: Option<Loss>,
    pub ties: Ties,
}

impl<S: Service> Content<S> {
    /// Whether its server has neither voted nor received an entry.
    pub fn is_blank(&self) -> bool {
        self.durable.voted_for.is_none() && self.durable.last_index().0 == 0 && self.loss.is_none()
    }

    /// The header for a log with this content, all of which is synced.
    fn header(&self, owner: NodeId, salt: u64, end: u64) -> Header {
        let Self { durable, commit, loss, ties } = self;
        let (term, vote, last) = (durable.current_term, durable.voted_for, last(durable));
        let loss = loss.and_then(|loss| loss.beyond(last));
        Header {
            owner,
            salt,
            synced: end,
            end,
            term,
            vote,
            last,
            commit: *commit,
            loss,
            ties: *ties,
        }
    }
}

pub struct LogFile {
    file: Box<dyn File>,
    /// The latest header in the file.
    header: Header,
    is_header_synced: bool,
    /// The length of the file. From `header.end` to here it has zeros.
    length: u64,
    /// The last record, kept for its memory.
    record: Vec<u8>,
}

impl LogFile {
    /// Writes a new log, and replaces the old one by it.
    pub fn create<S: Service>(
        folder: &dyn Folder,
        owner: NodeId,
        salt: u64,
        content: &Content<S>,
    ) -> io::Result<Self> {
        let (file, header) = files::replace(folder, LOG, |draft| {
            let mut record = Vec::new();
            draft.length = header::RECORDS;
            for writes in as_writes::<S>(&content.durable) {
                records::encode(&mut record, salt, draft.length, &(content.commit, writes))?;
                draft.append(&record)?;
            }
            let header = content.header(owner, salt, draft.length);
            header.write(&*draft.file, header::FIRST)?;
            header.write(&*draft.file, header::LATEST)?;
            Ok(header)
        })?;
        Ok(Self::synced(file, header))
    }

    /// Opens a log whose records end at `found.end`, and cuts off what follows.
    pub fn reopen<S: Service>(
        folder: &dyn Folder,
        found: &Header,
        content: &Content<S>,
    ) -> io::Result<Self> {
        let file = folder.open(LOG, Access::Write)?;
        // The last process may have ended before a sync, or its sync may have failed. After that,
        // Linux serves the data from memory, but never writes it.
        let unsure = Cursor(&*file, found.synced).read_up_to(found.end - found.synced)?;
        file.write_at(found.synced, &unsure)?;
        file.set_len(found.end)?;
        file.sync()?;
        folder.sync()?;
        let header = content.header(found.owner, found.salt, found.end);
        header.write(&*file, header::LATEST)?;
        file.sync()?;
        Ok(Self::synced(file, header))
    }

    /// Opens a damaged log, only to check its name until it is replaced. The server relies on the
    /// vote in its latest header, which the last process may not have synced.
    pub fn hold(folder: &dyn Folder, header: Header) -> io::Result<Self> {
        let file = folder.open(LOG, Access::Write)?;
        header.write(&*file, header::LATEST)?;
        file.sync()?;
        folder.sync()?;
        Ok(Self::synced(file, header))
    }

    fn synced(file: Box<dyn File>, header: Header) -> Self {
        Self { file, length: header.end, header, is_header_synced: true, record: Vec::new() }
    }

    pub fn bytes(&self) -> u64 {
        self.header.end
    }

    pub fn mark(&self) -> Mark {
        self.header.mark()
    }

    /// Makes these writes durable. `content` already has them.
    pub fn append<S: Service>(
        &mut self,
        writes: &[Write<S::Proposal>],
        content: &Content<S>,
    ) -> io::Result<()> {
        let Header { owner, salt, end: at, last, loss, .. } = self.header;
        // A record that grows step by step would take twice its size.
        self.record.clear();
        self.record.reserve_exact(writes.iter().map(size_of_write).sum());
        records::encode(&mut self.record, salt, at, &(content.commit, writes))?;
        self.file.write_at(at, &self.record)?;
        let next = content.header(owner, salt, at + self.record.len() as u64);
        if next.end > self.length {
            self.file.write_at(next.end, &vec![0; room::<S>()])?;
            self.length = next.end + room::<S>() as u64;
            self.record = Vec::new();
        }
        // The header follows the record, so a process that is killed never leaves it ahead.
        let (last, loss) = (last.max(next.last), next.loss.or(loss));
        Header { synced: at, last, loss, ..next }.write(&*self.file, header::LATEST)?;
        self.file.sync()?;
        // Once this is on the disk, damage to the record no longer looks like a torn write.
        next.write(&*self.file, header::LATEST)?;
        (self.header, self.is_header_synced) = (next, false);
        Ok(())
    }

    /// Makes the header durable while there are no writes.
    pub fn settle<S: Service>(&mut self, content: &Content<S>) -> io::Result<()> {
        let next = content.header(self.header.owner, self.header.salt, self.header.end);
        if !self.is_header_synced || next != self.header {
            next.write(&*self.file, header::LATEST)?;
            self.file.sync()?;
            (self.header, self.is_header_synced) = (next, true);
        }
        Ok(())
    }

    /// Fails if the next start would not find this file: writes to a deleted one still succeed.
    pub fn check_name(&self, folder: &dyn Folder) -> io::Result<()> {
        let found =
            folder.open(LOG, Access::Read).and_then(|it| Header::read(&*it, header::LATEST));
        let how = match found {
            Err(error) if error.kind() == io::ErrorKind::NotFound => "deleted or moved",
            Ok(header) if header.as_ref() != Some(&self.header) => "replaced or damaged",
            // The process may only lack a file descriptor for now.
            Ok(_) | Err(_) => return Ok(()),
        };
        let why = format!("was {how} while the server ran");
        Err(refused(Cause::LogGone, &folder.path().join(LOG), why))
    }
}

/// The writes that lead to a state, in groups of limited size.
fn as_writes<S: Service>(
    durable: &Durable<S::Proposal>,
) -> impl Iterator<Item = Vec<Write<S::Proposal>>> {
    let Durable { current_term, voted_for, snapshot, log, .. } = durable;
    let mut head = vec![Write::HardState { current_term: *current_term, voted_for: *voted_for }];
    head.extend(snapshot.clone().map(Write::Snapshot));
    let (mut rest, mut next) = (log.iter(), base(durable).index.next());
    std::iter::once(head).chain(std::iter::from_fn(move || {
        let (first, mut entries, mut bytes) = (next, Vec::new(), 0);
        while bytes < record_bytes::<S>()
            && let Some(entry) = rest.next()
        {
            bytes += size_of_payload(&entry.payload);
            entries.push(entry.clone());
        }
        next = first.plus(entries.len());
        (next > first).then(|| vec![Write::Log { first, entries: entries.into() }])
    }))
}
