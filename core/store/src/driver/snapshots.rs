//! Keeps the log short. Another thread encodes and writes a copy of the state, while the server
//! goes on. Raft hears of the snapshot when its file is durable.

use super::Driver;
use crate::disk::snapshots::save;
use crate::handle::Stop;
use crate::inbox::Incoming;
use crate::machine::Machine;
use crate::proposal::Proposal;
use kvraft_core::raft::{Input, Payload, Role, Snapshot};
use std::sync::Arc;
use std::thread::{self, JoinHandle};

/// The ticks for which a leader keeps its log after a snapshot, for followers that still need it.
const KEPT_FOR: u64 = 5_000;

#[derive(Default)]
pub struct Snapshots {
    /// The bytes of the entries that were applied since the last snapshot began.
    applied_bytes: u64,
    /// The thread that writes a snapshot, until Raft has heard of it.
    thread: Option<JoinHandle<()>>,
    /// That snapshot once it is durable, and since when.
    saved: Option<(Snapshot, u64)>,
}

impl Snapshots {
    pub fn count(&mut self, payload: &Payload<Proposal>) {
        if let Payload::Command(proposal) = payload {
            self.applied_bytes += proposal.size() as u64;
        }
    }

    pub fn saved(&mut self, snapshot: Snapshot, now: u64) {
        self.saved = Some((snapshot, now));
    }

    /// Waits until nothing is being written.
    pub fn finish(self) {
        let _ = self.thread.map(JoinHandle::join);
    }
}

impl Driver {
    pub(super) fn keep_log_short(&mut self) -> Result<(), Stop> {
        if let Some((snapshot, since)) = &self.snapshots.saved
            && (self.clock.now() > since + KEPT_FOR || !self.is_log_needed_before(snapshot))
        {
            let compact =
                Input::Compact { up_to: snapshot.last.index, data: snapshot.data.clone() };
            (self.snapshots.thread, self.snapshots.saved) = (None, None);
            self.step(compact)?;
        }
        // The log may grow as large as the snapshot, so that a large store is not written again
        // and again for a few entries.
        let most = self.options.snapshot_bytes.max(self.snapshot_bytes());
        if self.snapshots.applied_bytes > most && self.snapshots.thread.is_none() {
            self.begin_snapshot()?;
        }
        Ok(())
    }

    pub(super) fn snapshot_bytes(&self) -> u64 {
        self.raft.snapshot().map_or(0, |snapshot| snapshot.data.len() as u64)
    }

    /// Whether a follower would need the whole snapshot, although the log has what it lacks.
    fn is_log_needed_before(&self, snapshot: &Snapshot) -> bool {
        let Role::Leader(leader) = self.raft.role() else { return false };
        let mut behind = leader.progress.iter().filter(|one| one.match_index < snapshot.last.index);
        behind.any(|one| self.peers.is_connected(one.server))
    }

    fn begin_snapshot(&mut self) -> Result<(), Stop> {
        self.snapshots.applied_bytes = 0;
        let index = self.raft.last_applied();
        let Some(last) = self.raft.log().id_at(index) else { return Ok(()) };
        let membership = Arc::new(self.raft.membership_at(index).clone());
        let (machine, folder) = (self.machine.clone(), self.options.folder.clone());
        let inbox = self.peers.local.inbox.clone();
        let write = move || {
            let snapshot = Snapshot { last, membership, data: machine.encode() };
            inbox.send(Incoming::Saved(save(&folder, &snapshot).map(|()| snapshot)));
        };
        self.snapshots.thread = Some(thread::Builder::new().name("snapshot".into()).spawn(write)?);
        Ok(())
    }

    /// Replaces the state by the leader's snapshot.
    pub(super) fn restore(&mut self, snapshot: &Snapshot) -> Result<(), Stop> {
        self.machine = Machine::decode(snapshot)
            .ok_or_else(|| Stop::Failed("the leader's snapshot cannot be read".into()))?;
        self.snapshots.applied_bytes = 0;
        self.peers.added.extend(self.machine.addresses.clone());
        self.doubt_proposed(snapshot.last.index);
        Ok(())
    }
}
