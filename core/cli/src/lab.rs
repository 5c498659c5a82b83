//! The tests of MIT 6.824's key/value lab on this project's servers, as rows of the table that the
//! lab prints. The tests themselves are those of [`kvraft_sim::course`].

use kvraft_sim::check::linearizability::Verdict;
use kvraft_sim::course::{self, Cost, MAX_RAFT_STATE, Stress};
use std::fmt;
use std::hint::black_box;
use std::sync::{Once, OnceLock};
use std::time::{Duration, Instant};

/// Approximate memory of the longest history. Each Get in it has its own copy of a long value.
const HISTORY_BYTES: usize = 100 << 20;

/// A test of the lab.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Row {
    /// The name that the lab prints.
    pub name: &'static str,
    /// The number of servers.
    pub servers: u32,
    /// The size of applied entries, in bytes, at which a server takes a snapshot (`maxraftstate`).
    /// Only Lab 3B's rows have it.
    pub max_raft_state: Option<u64>,
    /// The kind of test.
    pub test: Test,
}

/// A kind of test.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Test {
    /// Clients send requests while faults happen.
    Generic(Generic),
    /// 1000 Appends, one after another.
    FastEnough,
    /// Five clients append to one key, on an unreliable network.
    ConcurrentAppend,
    /// The network is split once. The figures are those of one stage.
    OnePartition(Stage),
    /// A server that was isolated gets a snapshot, and is then needed for a majority.
    SnapshotRpc,
    /// A key is written 400 times: the snapshot must only contain its last value.
    SnapshotSize,
}

/// The faults during the generic test.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[expect(clippy::struct_excessive_bools, reason = "any of them may go wrong, independently")]
pub struct Generic {
    /// The number of clients.
    pub clients: u32,
    /// Whether messages are delayed and lost.
    pub unreliable: bool,
    /// Whether all servers crash at the end of each round.
    pub restarts: bool,
    /// Whether the servers are repeatedly split into two sides.
    pub partitions: bool,
    /// Whether each request is for a random key instead of the client's own.
    pub random_keys: bool,
}

/// The consequence of the partition that is checked.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Stage {
    /// The majority makes progress.
    MajorityProgress,
    /// The minority with the old leader makes none.
    MinorityStuck,
    /// The requests to the minority complete once the network is healed.
    CompletionAfterHeal,
}

/// Each row with its test in the course's table, which decides on servers, clients and faults.
pub(crate) const TABLE: [(course::Test, Row); 25] = [
    generic("Basic4B", "one client"),
    row("Speed4B", "ops complete fast enough", Test::FastEnough),
    generic("Concurrent4B", "many clients"),
    generic("Unreliable4B", "unreliable net, many clients"),
    row("UnreliableOneKey4B", "concurrent append to same key, unreliable", Test::ConcurrentAppend),
    row("OnePartition4B", "progress in majority", Test::OnePartition(Stage::MajorityProgress)),
    row("OnePartition4B", "no progress in minority", Test::OnePartition(Stage::MinorityStuck)),
    row("OnePartition4B", "completion after heal", Test::OnePartition(Stage::CompletionAfterHeal)),
    generic("ManyPartitionsOneClient4B", "partitions, one client"),
    generic("ManyPartitionsManyClients4B", "partitions, many clients"),
    generic("PersistOneClient4B", "restarts, one client"),
    generic("PersistConcurrent4B", "restarts, many clients"),
    generic("PersistConcurrentUnreliable4B", "unreliable net, restarts, many clients"),
    generic("PersistPartition4B", "restarts, partitions, many clients"),
    generic("PersistPartitionUnreliable4B", "unreliable net, restarts, partitions, many clients"),
    generic(
        "PersistPartitionUnreliableLinearizable4B",
        "unreliable net, restarts, partitions, random keys, many clients",
    ),
    row("SnapshotRPC4C", "InstallSnapshot RPC", Test::SnapshotRpc),
    row("SnapshotSize4C", "snapshot size is reasonable", Test::SnapshotSize),
    row("Speed4C", "ops complete fast enough, snapshots", Test::FastEnough),
    generic("SnapshotRecover4C", "restarts, snapshots, one client"),
    generic("SnapshotRecoverManyClients4C", "restarts, snapshots, many clients"),
    generic("SnapshotUnreliable4C", "unreliable net, snapshots, many clients"),
    generic("SnapshotUnreliableRecover4C", "unreliable net, restarts, snapshots, many clients"),
    generic(
        "SnapshotUnreliableRecoverConcurrentPartition4C",
        "unreliable net, restarts, partitions, snapshots, many clients",
    ),
    generic(
        "SnapshotUnreliableRecoverConcurrentPartitionLinearizable4C",
        "unreliable net, restarts, partitions, snapshots, random keys, many clients",
    ),
];

/// The rows of Lab 3A, in the lab's order.
pub const ROWS: [Row; 16] = rows_from(0);

/// The rows of Lab 3B: the same tests, with snapshots.
pub const ROWS_3B: [Row; 9] = rows_from(ROWS.len());

const fn rows_from<const N: usize>(first: usize) -> [Row; N] {
    let (mut rows, mut at) = ([TABLE[first].1; N], 0);
    while at < N {
        rows[at] = TABLE[first + at].1;
        at += 1;
    }
    rows
}

/// The course's test of this name. An unknown name does not compile.
const fn named(name: &str) -> course::Test {
    let mut at = 0;
    while !course::Test::ALL[at].name.eq_ignore_ascii_case(name) {
        at += 1;
    }
    course::Test::ALL[at]
}

const fn row(name: &str, title: &'static str, kind: Test) -> (course::Test, Row) {
    let test = named(name);
    let max_raft_state = if test.has_snapshots() { Some(MAX_RAFT_STATE) } else { None };
    (test, Row { name: title, servers: test.servers, max_raft_state, test: kind })
}

const fn generic(name: &str, title: &'static str) -> (course::Test, Row) {
    let test = named(name);
    let Stress { partitions, restarts, shared_keys: random_keys } =
        test.stress().expect("it is generic");
    let (clients, unreliable) = (test.clients, test.is_unreliable());
    row(
        name,
        title,
        Test::Generic(Generic { clients, unreliable, restarts, partitions, random_keys }),
    )
}

/// The figures of a test that passed: a line of the table.
#[derive(Clone, Debug)]
pub struct Figures {
    /// The test.
    pub row: Row,
    /// Virtual time, in ms.
    pub virtual_ms: u64,
    /// Requests between servers and from clients, counted as in the lab.
    pub rpcs: u64,
    /// Calls that clients made.
    pub ops: u64,
    /// Elections started.
    pub elections: u64,
    /// Checks that the judges made.
    pub checks: u64,
    /// The verdict on the clients' history.
    pub verdict: Verdict,
    /// Real time. It is printed, but no test depends on it.
    pub wall: Duration,
}

impl Figures {
    /// The head of the table.
    pub const HEAD: &str = "test                                                              \
         virtual s  servers    RPCs    ops  RPCs/op  elections   checks  wall ms  verdict";
}

impl fmt::Display for Figures {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let tenths_per_op = (10 * self.rpcs).checked_div(self.ops).unwrap_or(0);
        write!(
            f,
            "{:<64} {:>6}.{:03} {:>8} {:>7} {:>6} {:>6}.{} {:>10} {:>8} {:>8}  {}",
            self.row.name,
            self.virtual_ms / 1000,
            self.virtual_ms % 1000,
            self.row.servers,
            self.rpcs,
            self.ops,
            tenths_per_op / 10,
            tenths_per_op % 10,
            self.elections,
            self.checks,
            self.wall.as_millis(),
            match self.verdict {
                Verdict::Linearizable => "linearizable",
                Verdict::Illegal { .. } => "ILLEGAL",
                Verdict::Unknown { .. } => "UNKNOWN",
            }
        )
    }
}

/// The real time since the first call of this function; zero where there is no clock.
fn wall_clock() -> Duration {
    static START: OnceLock<Instant> = OnceLock::new();
    if cfg!(target_family = "wasm") {
        Duration::ZERO
    } else {
        START.get_or_init(Instant::now).elapsed()
    }
}

/// Why a test failed.
pub type Failure = String;

impl Row {
    /// Runs the test. Its conditions are checked during the run, so figures mean that the test
    /// passed.
    pub fn run(&self, seed: u64) -> Result<Figures, Failure> {
        let start_of_wall = wall_clock();
        if cfg!(target_family = "wasm") && matches!(self.test, Test::Generic(_)) {
            // The allocator would grow the memory in steps of 64 kB, and each step makes the browser
            // work. This grows it once; the allocator keeps what is freed.
            static GROWN: Once = Once::new();
            GROWN.call_once(|| drop(black_box(Vec::<u8>::with_capacity(HISTORY_BYTES))));
        }
        let test = self.in_course();
        let mut setup = test.setup(seed);
        setup.kv.max_raft_state = self.max_raft_state;
        let passed = test.simulate(setup).map_err(|failure| failure.to_string())?;
        let stage = if let Test::OnePartition(stage) = self.test { 1 + stage as usize } else { 0 };
        let Cost { virtual_ms, rpcs, ops, .. } = passed.stages[stage];
        let (elections, checks, verdict) = (passed.elections, passed.checks, Verdict::Linearizable);
        let wall = wall_clock().saturating_sub(start_of_wall);
        Ok(Figures { row: *self, virtual_ms, rpcs, ops, elections, checks, verdict, wall })
    }

    /// The test for this row, which need not be one of the table.
    fn in_course(&self) -> course::Test {
        if let Test::Generic(Generic { clients, unreliable, restarts, partitions, random_keys }) =
            self.test
        {
            let stress = Stress { partitions, restarts, shared_keys: random_keys };
            let test = course::Test::generic(self.name, self.servers, clients, stress);
            return if unreliable { test.unreliable() } else { test };
        }
        let known = TABLE.iter().find(|(_, row)| row.test == self.test);
        let (mut test, _) = *known.expect("each other kind has a row");
        test.servers = self.servers;
        test
    }
}
