//! The table that the lab prints. Most tests are one row, and `OnePartition4B` is three.

use super::outcome::{Complaint, Cost, Outcome};
use super::suite::Test;
use crate::check::Violation;
use crate::sim::Setup;
use kvraft_engine::raft::{BugSet, Revision};
use kvraft_engine::types::Tick;

/// A link to a table must repeat its runs, so the table keeps its revision.
const REVISION: Revision = Revision::R3;

/// A row of the table.
#[derive(Clone, Copy, Debug)]
pub struct Row {
    /// Its test.
    pub test: Test,
    /// The words that the lab prints for it.
    pub title: &'static str,
    /// Its position in [`Outcome::stages`].
    pub stage: usize,
}

/// The tests that the lab runs together.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Part {
    /// The key/value service without snapshots.
    Service,
    /// The key/value service with snapshots.
    Snapshots,
    /// Raft alone.
    Raft,
}

impl Part {
    /// All parts.
    pub const ALL: [Self; 3] = [Self::Service, Self::Snapshots, Self::Raft];

    /// Its name in URLs and commands.
    pub fn id(self) -> &'static str {
        match self {
            Self::Service => "kv",
            Self::Snapshots => "snapshots",
            Self::Raft => "raft",
        }
    }
}

/// The three results of a row.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Verdict {
    /// The test has passed, and no checker has seen a violation.
    Passed,
    /// The test has passed, although a property was violated.
    Violated,
    /// The test has failed, in this row or in an earlier one.
    Failed,
}

impl Verdict {
    /// Its name in JSON.
    pub fn id(self) -> &'static str {
        match self {
            Self::Passed => "passed",
            Self::Violated => "violated",
            Self::Failed => "failed",
        }
    }
}

/// The part of an [`Outcome`] that belongs to one row.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub struct RowResult<'a> {
    /// Why the test has failed, if it has by the end of this row.
    pub complaint: Option<&'a Complaint>,
    /// The first violation, if there was one by the end of this row.
    pub violation: Option<&'a Violation>,
    /// The cost of the row; none if the test has failed before it.
    pub cost: Option<Cost>,
    /// The tick at which the row begins.
    pub start: Tick,
}

impl RowResult<'_> {
    /// Its result.
    pub fn verdict(&self) -> Verdict {
        match (self.complaint, self.violation) {
            (Some(_), _) => Verdict::Failed,
            (None, Some(_)) => Verdict::Violated,
            (None, None) => Verdict::Passed,
        }
    }
}

/// An unknown name does not compile.
const fn row(name: &str, title: &'static str) -> Row {
    let mut at = 0;
    while !Test::ALL[at].name.eq_ignore_ascii_case(name) {
        at += 1;
    }
    Row { test: Test::ALL[at], title, stage: 0 }
}

impl Row {
    /// All rows: those of each [`Part`] in turn, in the lab's order.
    pub const ALL: &[Self] = &[
        row("Basic4B", "one client"),
        row("Speed4B", "ops complete fast enough"),
        row("Concurrent4B", "many clients"),
        row("Unreliable4B", "unreliable net, many clients"),
        row("UnreliableOneKey4B", "concurrent append to same key, unreliable"),
        Self { stage: 1, ..row("OnePartition4B", "progress in majority") },
        Self { stage: 2, ..row("OnePartition4B", "no progress in minority") },
        Self { stage: 3, ..row("OnePartition4B", "completion after heal") },
        row("ManyPartitionsOneClient4B", "partitions, one client"),
        row("ManyPartitionsManyClients4B", "partitions, many clients"),
        row("PersistOneClient4B", "restarts, one client"),
        row("PersistConcurrent4B", "restarts, many clients"),
        row("PersistConcurrentUnreliable4B", "unreliable net, restarts, many clients"),
        row("PersistPartition4B", "restarts, partitions, many clients"),
        row("PersistPartitionUnreliable4B", "unreliable net, restarts, partitions, many clients"),
        row(
            "PersistPartitionUnreliableLinearizable4B",
            "unreliable net, restarts, partitions, random keys, many clients",
        ),
        row("SnapshotRPC4C", "InstallSnapshot RPC"),
        row("SnapshotSize4C", "snapshot size is reasonable"),
        row("Speed4C", "ops complete fast enough, snapshots"),
        row("SnapshotRecover4C", "restarts, snapshots, one client"),
        row("SnapshotRecoverManyClients4C", "restarts, snapshots, many clients"),
        row("SnapshotUnreliable4C", "unreliable net, snapshots, many clients"),
        row("SnapshotUnreliableRecover4C", "unreliable net, restarts, snapshots, many clients"),
        row(
            "SnapshotUnreliableRecoverConcurrentPartition4C",
            "unreliable net, restarts, partitions, snapshots, many clients",
        ),
        row(
            "SnapshotUnreliableRecoverConcurrentPartitionLinearizable4C",
            "unreliable net, restarts, partitions, snapshots, random keys, many clients",
        ),
        row("InitialElection3A", "initial election"),
        row("ReElection3A", "election after network failure"),
        row("ManyElections3A", "multiple elections"),
        row("BasicAgree3B", "basic agreement"),
        row("RPCBytes3B", "RPC byte count"),
        row("FollowerFailure3B", "test progressive failure of followers"),
        row("LeaderFailure3B", "test failure of leaders"),
        row("FailAgree3B", "agreement after follower reconnects"),
        row("FailNoAgree3B", "no agreement if too many followers disconnect"),
        row("ConcurrentStarts3B", "concurrent Start()s"),
        row("Rejoin3B", "rejoin of partitioned leader"),
        row("Backup3B", "leader backs up quickly over incorrect follower logs"),
        row("Count3B", "RPC counts aren't too high"),
        row("Persist13C", "basic persistence"),
        row("Persist23C", "more persistence"),
        row("Persist33C", "partitioned leader and one follower crash, leader restarts"),
        row("Figure83C", "Figure 8"),
        row("UnreliableAgree3C", "unreliable agreement"),
        row("Figure8Unreliable3C", "Figure 8 (unreliable)"),
        row("ReliableChurn3C", "churn"),
        row("UnreliableChurn3C", "unreliable churn"),
        row("SnapshotBasic3D", "snapshots basic"),
        row("SnapshotInstall3D", "install snapshots (disconnect)"),
        row("SnapshotInstallUnreliable3D", "install snapshots (disconnect+unreliable)"),
        row("SnapshotInstallCrash3D", "install snapshots (crash)"),
        row("SnapshotInstallUnCrash3D", "install snapshots (unreliable+crash)"),
        row("SnapshotAllCrash3D", "crash and restart all servers"),
        row("SnapshotInit3D", "snapshot initialization after crash"),
    ];

    /// The name of its test. The second and third row of a test add `.2` and `.3`.
    pub fn id(&self) -> String {
        let Self { test: Test { name, .. }, stage, .. } = self;
        if *stage < 2 { (*name).to_owned() } else { format!("{name}.{stage}") }
    }

    /// Its part of the lab.
    pub fn part(&self) -> Part {
        match (self.test.clients, self.test.has_snapshots()) {
            (0, _) => Part::Raft,
            (_, true) => Part::Snapshots,
            (_, false) => Part::Service,
        }
    }

    /// Runs its test on servers with these bugs.
    pub fn run(&self, seed: u64, bugs: BugSet) -> Outcome {
        self.test.outcome(Setup { bugs, ..self.test.setup(seed).with_revision(REVISION) })
    }

    /// Its result in a run of its test.
    pub fn result<'a>(&self, outcome: &'a Outcome) -> RowResult<'a> {
        let Outcome { stages, complaint, violation, .. } = outcome;
        let end_of = |count: usize| Tick(stages.iter().take(count).map(|it| it.virtual_ms).sum());
        let is_last = self.stage + 1 >= stages.len();
        RowResult {
            complaint: complaint.as_ref().filter(|_| is_last),
            violation: violation.as_ref().filter(|it| is_last || it.tick <= end_of(self.stage + 1)),
            cost: stages.get(self.stage).copied(),
            start: end_of(self.stage),
        }
    }
}
