//! The boundary between the tests and the cluster that they run on. It has two adapters:
//! `on_sim.rs` here, and `node/on_nodes.rs`.

use super::failure::Result;
use kvraft_engine::kv::{Command, Text};
use kvraft_engine::sentence::Word;

/// Servers and clients in virtual time. Both are numbered from 0, as in the course.
pub trait Cluster {
    /// The number that its first server and its first client show.
    fn first_id(&self) -> u32 {
        0
    }

    /// The time in ms.
    fn now(&self) -> u64;

    /// Handles the next event. Without one until `end`, goes there and returns false.
    fn step_until(&mut self, end: u64) -> Result<bool>;

    /// Sets how messages travel from now on.
    fn set_network(&mut self, network: Reliability);

    /// Gives each server its side. Those on the same side reach each other; one without a side is
    /// disconnected.
    fn arrange(&mut self, sides: &[Option<u32>]);

    fn traffic(&self) -> Traffic;

    /// Crashes a server that is up.
    fn crash(&mut self, server: u32);

    /// Starts a server that is down.
    fn boot(&mut self, server: u32) -> Result;

    fn is_up(&self, server: u32) -> bool;

    fn is_leader(&self, server: u32) -> bool;

    fn term(&self, server: u32) -> u64;

    /// The last index that a server has applied.
    fn applied(&self, server: u32) -> u64;

    fn storage(&self, server: u32) -> Storage;

    /// The course's `Start`. Returns the index of the command, if the server is up and accepts it.
    fn propose(&mut self, server: u32, command: &str) -> Result<Option<u64>>;

    /// The proposed command that was applied at an index; none also for a no-op. It never changes:
    /// a step fails if a server applies another one there.
    fn command(&self, index: u64) -> Option<&str>;

    /// The highest index that a server has ever applied.
    fn last_applied(&self) -> u64;

    /// Lets a client reach only the servers of one side; without a side, all servers.
    fn attach(&mut self, client: u32, side: Option<u32>);

    /// Begins a call of a client that has none under way.
    fn call(&mut self, client: u32, command: Command);

    fn is_calling(&self, client: u32) -> bool;

    /// Takes the value that a client's last call has read. A missing key reads as an empty value.
    fn take_read(&mut self, client: u32) -> Option<Text>;

    /// Notes that a part of the test begins for which the course prints a line of its own.
    fn begin_stage(&mut self) {}
}

/// The course's networks. The adapter chooses the delays of the reliable one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reliability {
    Reliable,
    /// Messages take up to 26 ms, and one in ten is lost.
    Unreliable,
    /// The same, and two responses in three are held for 200 to 2,200 ms.
    LateResponses,
}

/// The traffic since the run began. Only tests without clients look at it.
#[derive(Clone, Copy, Default)]
pub struct Traffic {
    pub requests: usize,
    pub responses: usize,
    pub bytes: usize,
}

/// What a server has saved.
#[derive(Clone, Copy)]
pub struct Storage {
    /// The size of its log, in the unit of [`Snapshots::log_max`].
    pub log: usize,
    /// The bytes of its snapshot, if it has one.
    pub snapshot: Option<usize>,
}

/// The values that the course leaves to the machine or to the solution. Each adapter has its own.
#[derive(Clone, Copy)]
pub struct Limits {
    /// None in a test without snapshots.
    pub snapshots: Option<Snapshots>,
    /// The time in which all servers apply several commands that a leader accepts at once, in ms.
    /// Without it, each command has the usual two seconds.
    pub burst: Option<u64>,
    /// The number of commands that are applied during the churn at least, if a majority is connected
    /// most of the time. The course demands none, and a Raft with long timeouts may commit none.
    pub in_churn: u64,
    /// The interval at which the idle clients of the generic test may begin a call, in ms.
    pub call_every: u64,
    /// The chance that one does so then, in permille.
    pub call_chance: u32,
}

/// The demands of a test with snapshots.
#[derive(Clone, Copy)]
pub struct Snapshots {
    /// A server that has applied this index has a snapshot.
    pub due: u64,
    /// The maximum size of a saved log, in entries or in bytes.
    pub log_max: usize,
    /// The text for a longer log, which names the unit.
    pub long_log: &'static Word,
}
