//! Receives the leader's snapshot. A worker writes the chunks to a file, checks it and decodes it.
//! Until then Raft receives only empty chunks that are not the last, and so keeps following.
//!
//! A server whose memory has no room for two states frees the old one first. Then the driver decodes
//! the file itself, and pauses meanwhile.

use super::Driver;
use super::applying::Applying;
use super::uploads::{HEARTBEAT, with_chunk};
use crate::disk::files::{self, Draft, cannot};
use crate::disk::folder::Folder;
use crate::disk::snapshots::{self, SnapshotFile};
use crate::host::Worker;
use crate::inbox::{Incoming, Received, State};
use crate::locked;
use crate::machine::Machine;
use crate::service::Service;
use kvraft_engine::raft::{Envelope, Input, Membership, Message};
use kvraft_engine::types::{EntryId, LogIndex};
use std::io;
use std::sync::{Arc, Mutex};

const DRAFT: &str = "snapshot-of-leader";

pub struct Download<S: Service> {
    /// Tells its results from those of earlier downloads.
    number: u64,
    /// The message with which Raft installs it.
    request: Envelope<S::Proposal>,
    pub last: EntryId,
    /// Whether this server has asked for it, because its own snapshots fail.
    is_loan: bool,
    /// The next chunk for the worker; none after the last.
    expected: Option<u64>,
    written: u64,
    /// Only the worker uses it.
    draft: Arc<Mutex<Option<Draft>>>,
    /// The result, while Raft installs it.
    whole: Option<Box<(SnapshotFile, State<S>)>>,
}

impl<S: Service> Download<S> {
    pub fn written_of(&self, last: EntryId) -> u64 {
        if self.last == last { self.written } else { 0 }
    }
}

impl<S: Service> Driver<S> {
    /// Whether a snapshot up to this entry would be of use.
    fn needs_snapshot(&self, index: LogIndex) -> bool {
        let shortens_log = index > self.raft.log().base().index;
        index > self.raft.commit_index()
            || (self.is_borrowing() && shortens_log && !self.snapshots.is_writing(index))
    }

    pub(super) fn receives_loan(&self, index: LogIndex) -> bool {
        self.download.as_ref().is_some_and(|it| it.is_loan && it.last.index == index)
    }

    pub(super) fn receive_chunk(&mut self, request: Envelope<S::Proposal>) {
        if let Message::InstallSnapshot { last, membership, offset, chunk, done } =
            request.message.clone()
            && request.term >= self.raft.current_term()
            && self.needs_snapshot(last.index)
        {
            // A chunk of an earlier snapshot may have been read late.
            self.download.take_if(|it| (it.request.term, it.last) < (request.term, last));
            let has_room = self.machine.bytes() <= self.budget().old_state();
            let is_borrowing = self.is_borrowing();
            let download = self.download.get_or_insert_with(|| Download {
                number: self.rng.draw(),
                request: with_chunk(request.clone(), 0, &[], true),
                last,
                is_loan: false,
                expected: Some(0),
                written: 0,
                draft: Arc::default(),
                whole: None,
            });
            download.is_loan |= is_borrowing;
            let is_loan = download.is_loan;
            if (download.last, download.expected) == (last, Some(offset)) {
                download.expected = (!done).then_some(offset + 1);
                let (folder, draft, number) =
                    (self.folder.clone(), download.draft.clone(), download.number);
                let job = move || {
                    let end = done.then_some((last.index, has_room.then_some(&*membership)));
                    let outcome = match write(&*folder, &mut locked(&draft), &chunk, end) {
                        Err(error) if is_loan && error.kind() == io::ErrorKind::Other => {
                            Ok(Received::Declined(error))
                        }
                        outcome => outcome,
                    };
                    let named = |error| cannot("write", &folder.path().join(DRAFT), &error);
                    Some(Incoming::Received(number, outcome.map_err(named)))
                };
                self.host.spawn(Worker::Transfer, Box::new(job));
            } else if offset == HEARTBEAT && last.index <= self.raft.commit_index() {
                // Raft only responds that it has these entries.
                self.acknowledge_chunks();
            }
        }
        self.step(Input::Receive(with_chunk(request, 0, &[], false)));
    }

    fn acknowledge_chunks(&mut self) {
        let Some(Download { request, last, written, .. }) = &self.download else { return };
        let message = Message::InstallSnapshotResponse { last: *last, next_offset: *written };
        self.transmit(Envelope {
            cluster: None,
            from: request.to,
            to: request.from,
            term: request.term,
            message,
        });
    }

    pub(super) fn received(&mut self, number: u64, received: Received<S>) -> io::Result<()> {
        let Some(download) = self.download.as_mut().filter(|it| it.number == number) else {
            return Ok(());
        };
        let request = download.request.clone();
        match received {
            Received::Chunk => {
                download.written += 1;
                self.acknowledge_chunks();
            }
            Received::Damaged => {
                log::warn!("the snapshot from {} is damaged, and is fetched again", request.from);
                self.download = None;
            }
            Received::Declined(error) => {
                self.decline_loan(request.term, &error);
                self.drop_download();
            }
            Received::Whole(whole) => {
                download.whole = Some(whole);
                self.step(Input::Receive(request));
                self.check_state()?;
                // Raft does not install it if its leader or its log has moved on.
                if let Some(Download { whole: Some(whole), is_loan, .. }) =
                    self.download.take_if(|it| it.whole.is_some())
                {
                    let (file, unused) = *whole;
                    if is_loan && file.index <= self.raft.commit_index() {
                        self.loans.file = Some(file);
                    }
                    self.free(Box::new(move || drop(unused)));
                }
            }
        }
        Ok(())
    }

    /// Another leader may have sent the entries instead.
    pub(super) fn drop_needless_download(&mut self) {
        let is_needless = |it: &Download<S>| {
            // Only the leader that has begun a loan can end it.
            let is_abandoned = it.request.term < self.raft.current_term()
                && it.last.index <= self.raft.commit_index();
            it.expected.is_some() && (is_abandoned || !self.needs_snapshot(it.last.index))
        };
        if self.download.as_ref().is_some_and(is_needless) {
            self.drop_download();
        }
    }

    fn drop_download(&mut self) {
        let (download, folder) = (self.download.take(), self.folder.clone());
        let job = move || {
            drop(download);
            files::remove(&*folder, |name| name.starts_with(DRAFT));
            None
        };
        self.host.spawn(Worker::Transfer, Box::new(job));
    }

    /// Replaces the state by the leader's snapshot.
    pub(super) fn restore(&mut self, membership: &Membership) {
        let whole = self.download.as_mut().and_then(|it| it.whole.take());
        let (file, state) = *whole.expect("Raft receives the last chunk only of a whole file");
        let machine = match state {
            State::Decoded(machine) => *machine,
            State::InFile(open) => {
                self.machine.replace(Machine::default());
                match SnapshotFile::read(&*open, file.index, membership) {
                    Ok((_, machine)) => machine,
                    Err(error) => {
                        let path = self.options.folder.join(snapshots::name(file.index));
                        return self.failure = Some(cannot("read", &path, &error));
                    }
                }
            }
        };
        let old = self.machine.replace(machine);
        self.free(Box::new(move || drop(old)));
        self.applying = Applying::after(file.index);
        self.state_changes += 1;
        self.doubt_proposed(file.index);
        self.snapshots.replace(file);
        (self.snapshots.data_bytes, self.snapshots.applied_bytes) = (self.machine.bytes(), 0);
        self.peers.added.extend(self.machine.addresses.clone());
    }
}

/// Writes a chunk. With the last one, `end` has the snapshot's index, and its members if it is to be
/// decoded.
fn write<S: Service>(
    folder: &dyn Folder,
    begun: &mut Option<Draft>,
    chunk: &[u8],
    end: Option<(LogIndex, Option<&Membership>)>,
) -> io::Result<Received<S>> {
    let mut draft = begun.take().map_or_else(|| Draft::new(folder, DRAFT), Ok)?;
    draft.append(chunk)?;
    let Some((index, membership)) = end else {
        *begun = Some(draft);
        return Ok(Received::Chunk);
    };
    let found = match membership {
        Some(members) => {
            SnapshotFile::read(&*draft.file, index, members).map(|(file, it)| (file, Some(it)))
        }
        None => SnapshotFile::check::<S>(&*draft.file, index).map(|file| (file, None)),
    };
    match found {
        Ok((file, machine)) => {
            let open = draft.finish(folder, &snapshots::name(index))?;
            let state = machine.map_or(State::InFile(open), |it| State::Decoded(it.into()));
            Ok(Received::Whole((file, state).into()))
        }
        Err(error) if error.kind() == io::ErrorKind::InvalidData => Ok(Received::Damaged),
        Err(error) => Err(error),
    }
}
