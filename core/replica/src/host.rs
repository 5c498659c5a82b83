//! What the driver needs from its process besides files: threads and connections. The simulation
//! has its own, and decides when each job runs and each frame arrives.

use crate::inbox::Incoming;
use crate::program::Program;
use crate::service::Service;
use crate::wire::Frame;
use kvraft_engine::raft::BugSet;
use kvraft_engine::types::NodeId;

/// A worker runs its jobs in order, and never waits for those of another.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Worker {
    Log,
    /// Writes snapshots, and frees what they replace.
    Snapshot,
    /// Reads and writes chunks of snapshots.
    Transfer,
}

impl Worker {
    pub const ALL: [Self; 3] = [Self::Log, Self::Snapshot, Self::Transfer];
}

/// Work that may block. Its result goes to the driver.
pub type Job<S> = Box<dyn FnOnce() -> Option<Incoming<S>> + Send>;

pub trait Host<S: Service>: Send {
    fn spawn(&self, worker: Worker, job: Job<S>);

    /// Keeps a connection to a peer, until the result is dropped.
    fn link(&self, peer: NodeId, address: String) -> Box<dyn Link<S>>;

    /// The time since 1970.
    fn microseconds(&self) -> u64;

    /// None if any program may apply the commands of another.
    fn program(&self) -> Option<Program>;

    /// The simulation plants bugs in Raft to test its judges.
    fn bugs(&self) -> BugSet {
        BugSet::NONE
    }
}

/// The way to one peer. Frames arrive in order, unless the connection ends.
pub trait Link<S: Service>: Send {
    fn is_connected(&self) -> bool;

    /// Ends the pause before the next attempt to connect, because the peer was heard.
    fn dial_now(&self);

    /// Queues a frame. Returns false if it was dropped, so that the peer will never see it.
    fn send(&self, frame: &Frame<S>) -> bool;
}
