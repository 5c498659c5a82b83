//! Keeps the log short. Another thread encodes and writes a copy of the state, while the server
//! goes on. Raft hears of the snapshot when its file is durable.

use super::Driver;
use crate::disk::snapshots::{CHUNK, SnapshotFile};
use crate::handle::Stop;
use crate::inbox::Incoming;
use crate::machine::Machine;
use crate::proposal::Proposal;
use kvraft_engine::raft::{Envelope, Input, Message, Pace, Payload, Progress, Role, Snapshot};
use kvraft_engine::types::{EntryId, LogIndex, NodeId, Term};
use std::collections::BTreeMap;
use std::io;
use std::path::Path;
use std::sync::Arc;
use std::thread::{self, JoinHandle};

/// The ticks for which a leader keeps its log after a snapshot, for followers that still need it.
const KEPT_FOR: u64 = 5_000;

#[derive(Default)]
pub struct Snapshots {
    /// The files of Raft's snapshot, and of earlier ones that followers are still receiving.
    files: BTreeMap<LogIndex, SnapshotFile>,
    /// The bytes of the entries that were applied since the last snapshot began.
    applied_bytes: u64,
    /// The thread that writes a snapshot, until Raft has heard of it.
    thread: Option<JoinHandle<()>>,
    /// That snapshot once it is durable, and since when.
    saved: Option<(LogIndex, SnapshotFile, u64)>,
    /// The last chunk that was sent to each peer, and when.
    sent: BTreeMap<NodeId, ((EntryId, u64), u64)>,
    /// The snapshot that the leader of some term sends, and its chunks so far.
    incoming: ((Term, EntryId), Vec<u8>),
}

impl Snapshots {
    /// Opens the snapshot with which a server starts, and returns its state.
    pub fn open(&mut self, folder: &Path, snapshot: &Snapshot) -> io::Result<Machine> {
        let decode = |data: &[u8]| Machine::decode(&snapshot.membership, data);
        let (file, machine) = SnapshotFile::open(folder, snapshot.last.index, decode)?;
        self.files.insert(snapshot.last.index, file);
        Ok(machine)
    }

    /// The size of the latest snapshot.
    pub fn bytes(&self) -> u64 {
        self.files.last_key_value().map_or(0, |(_, file)| file.bytes)
    }

    pub fn count(&mut self, payload: &Payload<Proposal>) {
        if let Payload::Command(proposal) = payload {
            self.applied_bytes += proposal.size() as u64;
        }
    }

    pub fn saved(&mut self, index: LogIndex, file: SnapshotFile, now: u64) {
        self.saved = Some((index, file, now));
    }

    /// Waits until nothing is being written.
    pub fn finish(self) {
        let _ = self.thread.map(JoinHandle::join);
    }
}

impl Driver {
    pub(super) fn keep_log_short(&mut self) -> Result<(), Stop> {
        let followers: &[Progress] =
            if let Role::Leader(leader) = self.raft.role() { &leader.progress } else { &[] };
        let is_sent = |index: LogIndex| {
            followers.iter().any(|one| matches!(&one.pace, Pace::Snapshot { snapshot, .. } if snapshot.last.index == index))
        };
        let base = self.raft.log().base().index;
        for (_, file) in self.snapshots.files.extract_if(..base, |&index, _| !is_sent(index)) {
            // Closing frees the room of a large file, which takes a while.
            let _ = thread::Builder::new().spawn(move || drop(file));
        }
        // A follower that is a little behind would otherwise need the whole snapshot.
        let is_due = |&mut (index, _, since): &mut (LogIndex, SnapshotFile, u64)| {
            let mut behind = followers.iter().filter(|one| one.match_index < index);
            self.clock.now() > since + KEPT_FOR
                || !behind.any(|one| self.peers.is_connected(one.server))
        };
        if let Some((up_to, file, _)) = self.snapshots.saved.take_if(is_due) {
            let data = file.stand_in();
            self.snapshots.files.insert(up_to, file);
            self.snapshots.thread = None;
            self.step(Input::Compact { up_to, data })?;
        }
        // The log may grow as large as the snapshot, so that a large store is not written again
        // and again for a few entries.
        let most = self.options.snapshot_bytes.max(self.snapshots.bytes());
        if self.snapshots.applied_bytes > most && self.snapshots.thread.is_none() {
            self.begin_snapshot()?;
        }
        Ok(())
    }

    fn begin_snapshot(&mut self) -> Result<(), Stop> {
        self.snapshots.applied_bytes = 0;
        let (index, machine) = (self.raft.last_applied(), self.machine.clone());
        let (folder, inbox) = (self.options.folder.clone(), self.peers.local.inbox.clone());
        let write = move || {
            inbox.send(Incoming::Saved(
                index,
                SnapshotFile::write(&folder, index, machine.encode()),
            ));
        };
        self.snapshots.thread = Some(thread::Builder::new().name("snapshot".into()).spawn(write)?);
        Ok(())
    }

    /// Puts the real chunk into an InstallSnapshot. Returns false if the message is not to be sent.
    pub(super) fn load_chunk(&mut self, envelope: &mut Envelope<Proposal>) -> bool {
        let Message::InstallSnapshot { last, offset, ref mut chunk, .. } = envelope.message else {
            return true;
        };
        // Raft repeats an unanswered chunk in every round, and reads begin many rounds.
        let (now, pause) = (self.clock.now(), self.raft.config().heartbeat_interval / 2);
        let sent = self.snapshots.sent.get(&envelope.to);
        let is_repeated = sent.is_some_and(|&(one, at)| one == (last, offset) && now < at + pause);
        let file = self.snapshots.files.get_mut(&last.index);
        let Some(file) = file.filter(|_| !is_repeated && self.peers.is_connected(envelope.to))
        else {
            return false;
        };
        self.snapshots.sent.insert(envelope.to, ((last, offset), now));
        let loaded = file.chunk(offset).map(|bytes| *chunk = bytes);
        loaded.inspect_err(|error| log::error!("cannot read the snapshot: {error}")).is_ok()
    }

    /// Takes the real chunk out of an InstallSnapshot. It is kept whenever Raft may keep its
    /// stand-in: if it is the next one of the current leader.
    pub(super) fn unload_chunk(&mut self, envelope: &mut Envelope<Proposal>) {
        let Message::InstallSnapshot { last, offset, ref mut chunk, .. } = envelope.message else {
            return;
        };
        let (chunk, incoming) =
            (std::mem::replace(chunk, Arc::new([0])), &mut self.snapshots.incoming);
        if envelope.term < self.raft.current_term() {
            return;
        }
        if incoming.0 != (envelope.term, last) || last.index <= self.raft.commit_index() {
            *incoming = ((envelope.term, last), Vec::new());
        }
        if offset.checked_mul(CHUNK) == Some(incoming.1.len() as u64) {
            incoming.1.extend_from_slice(&chunk);
        }
    }

    /// Replaces the state by the leader's snapshot.
    pub(super) fn restore(&mut self, snapshot: &Snapshot) -> Result<(), Stop> {
        let (index, (_, chunks)) =
            (snapshot.last.index, std::mem::take(&mut self.snapshots.incoming));
        let decode = |data: &[u8]| Machine::decode(&snapshot.membership, data);
        let (file, machine) = SnapshotFile::receive(&self.options.folder, index, &chunks, decode)?;
        self.machine = machine;
        self.snapshots.files.insert(index, file);
        self.snapshots.applied_bytes = 0;
        self.peers.added.extend(self.machine.addresses.clone());
        self.doubt_proposed(index);
        Ok(())
    }
}
