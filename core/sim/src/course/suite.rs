//! The table of the tests, by the course's names since 2025.

use super::cluster::{Cluster, Limits, Reliability};
use super::failure::Result;
use super::kv::{self, Stress};
use super::tester::Tester;
use super::{durable, raft};
use kvraft_engine::rng::Rng;

#[derive(Clone, Copy, Debug)]
enum Script {
    Own(fn(&mut Tester<'_>) -> Result),
    Generic(Stress),
}

/// A test of the course.
#[derive(Clone, Copy, Debug)]
pub struct Test {
    /// Its name, which ends with its part of the lab: `ReElection3A`.
    pub name: &'static str,
    /// The number of servers.
    pub servers: u32,
    /// The number of clients; 0 in a test of Raft alone.
    pub clients: u32,
    is_unreliable: bool,
    script: Script,
}

const fn raft(name: &'static str, servers: u32, script: fn(&mut Tester<'_>) -> Result) -> Test {
    kv(name, servers, 0, script)
}

const fn kv(
    name: &'static str,
    servers: u32,
    clients: u32,
    script: fn(&mut Tester<'_>) -> Result,
) -> Test {
    Test { name, servers, clients, is_unreliable: false, script: Script::Own(script) }
}

const CALM: Stress = Stress { partitions: false, restarts: false, shared_keys: false };
const PARTITIONS: Stress = Stress { partitions: true, ..CALM };
const RESTARTS: Stress = Stress { restarts: true, ..CALM };
const BOTH: Stress = Stress { partitions: true, ..RESTARTS };
const SHARED: Stress = Stress { shared_keys: true, ..BOTH };

impl Test {
    /// All tests, in the course's order. The first demands only that the servers talk to each other.
    pub const ALL: &[Self] = &[
        raft("Hello", 3, raft::hello),
        raft("InitialElection3A", 3, raft::initial_election),
        raft("ReElection3A", 3, raft::re_election),
        raft("ManyElections3A", 7, raft::many_elections),
        raft("BasicAgree3B", 3, raft::basic_agree),
        raft("RPCBytes3B", 3, raft::rpc_bytes),
        raft("FollowerFailure3B", 3, raft::follower_failure),
        raft("LeaderFailure3B", 3, raft::leader_failure),
        raft("FailAgree3B", 3, raft::fail_agree),
        raft("FailNoAgree3B", 5, raft::fail_no_agree),
        raft("ConcurrentStarts3B", 3, raft::concurrent_starts),
        raft("Rejoin3B", 3, raft::rejoin),
        raft("Backup3B", 5, raft::backup),
        raft("Count3B", 3, raft::count),
        raft("Persist13C", 3, durable::persist_1),
        raft("Persist23C", 5, durable::persist_2),
        raft("Persist33C", 3, durable::persist_3),
        raft("Figure83C", 5, durable::figure_8),
        raft("UnreliableAgree3C", 5, durable::unreliable_agree).unreliable(),
        raft("Figure8Unreliable3C", 5, durable::figure_8).unreliable(),
        raft("ReliableChurn3C", 5, durable::churn),
        raft("UnreliableChurn3C", 5, durable::churn).unreliable(),
        raft("SnapshotBasic3D", 3, durable::snapshot_basic),
        raft("SnapshotInstall3D", 3, durable::snapshot_install),
        raft("SnapshotInstallUnreliable3D", 3, durable::snapshot_install).unreliable(),
        raft("SnapshotInstallCrash3D", 3, durable::snapshot_crash),
        raft("SnapshotInstallUnCrash3D", 3, durable::snapshot_crash).unreliable(),
        raft("SnapshotAllCrash3D", 3, durable::snapshot_all_crash).unreliable(),
        raft("SnapshotInit3D", 3, durable::snapshot_init).unreliable(),
        Self::generic("Basic4B", 5, 1, CALM),
        kv("Speed4B", 3, 1, kv::speed),
        Self::generic("Concurrent4B", 5, 5, CALM),
        Self::generic("Unreliable4B", 5, 5, CALM).unreliable(),
        kv("UnreliableOneKey4B", 3, 5, kv::one_key).unreliable(),
        kv("OnePartition4B", 5, 3, kv::one_partition),
        Self::generic("ManyPartitionsOneClient4B", 5, 1, PARTITIONS),
        Self::generic("ManyPartitionsManyClients4B", 5, 5, PARTITIONS),
        Self::generic("PersistOneClient4B", 5, 1, RESTARTS),
        Self::generic("PersistConcurrent4B", 5, 5, RESTARTS),
        Self::generic("PersistConcurrentUnreliable4B", 5, 5, RESTARTS).unreliable(),
        Self::generic("PersistPartition4B", 5, 5, BOTH),
        Self::generic("PersistPartitionUnreliable4B", 5, 5, BOTH).unreliable(),
        Self::generic("PersistPartitionUnreliableLinearizable4B", 7, 15, SHARED).unreliable(),
        kv("SnapshotRPC4C", 3, 1, kv::snapshot_rpc),
        kv("SnapshotSize4C", 3, 1, kv::snapshot_size),
        kv("Speed4C", 3, 1, kv::speed),
        Self::generic("SnapshotRecover4C", 5, 1, RESTARTS),
        Self::generic("SnapshotRecoverManyClients4C", 5, 20, RESTARTS),
        Self::generic("SnapshotUnreliable4C", 5, 5, CALM).unreliable(),
        Self::generic("SnapshotUnreliableRecover4C", 5, 5, RESTARTS).unreliable(),
        Self::generic("SnapshotUnreliableRecoverConcurrentPartition4C", 5, 5, BOTH).unreliable(),
        Self::generic("SnapshotUnreliableRecoverConcurrentPartitionLinearizable4C", 7, 15, SHARED)
            .unreliable(),
    ];

    /// The names that stand for several tests.
    pub const GROUPS: &[&str] = &["raft", "kv", "all", "3A", "3B", "3C", "3D", "4B", "4C"];

    /// The course's generic test of the service: three rounds in which clients append and read.
    pub const fn generic(name: &'static str, servers: u32, clients: u32, stress: Stress) -> Self {
        Self { name, servers, clients, is_unreliable: false, script: Script::Generic(stress) }
    }

    /// The same test on the unreliable network: messages take up to 26 ms, and one in ten is lost.
    pub const fn unreliable(self) -> Self {
        Self { is_unreliable: true, ..self }
    }

    /// Whether it begins on the unreliable network.
    pub const fn is_unreliable(&self) -> bool {
        self.is_unreliable
    }

    /// Whether the servers take snapshots, as they do in the parts 3D and 4C.
    pub const fn has_snapshots(&self) -> bool {
        matches!(self.name.as_bytes(), [.., b'3', b'D'] | [.., b'4', b'C'])
    }

    /// The options of a generic test; none for any other.
    pub const fn stress(&self) -> Option<Stress> {
        if let Script::Generic(stress) = self.script { Some(stress) } else { None }
    }

    /// The tests of a group, or the one with this name, or else those with it in their names. Case
    /// does not matter, and neither does a `Test` in front.
    pub fn named(name: &str) -> Vec<Self> {
        let name = name.to_ascii_lowercase();
        let name = name.strip_prefix("test").unwrap_or(&name);
        if let Some(test) = Self::ALL.iter().find(|test| test.name.eq_ignore_ascii_case(name)) {
            return vec![*test];
        }
        let is_meant = |test: &Self| match name {
            "all" => true,
            "raft" => test.clients == 0,
            "kv" => test.clients > 0,
            _ => !name.is_empty() && test.name.to_ascii_lowercase().contains(name),
        };
        Self::ALL.iter().copied().filter(is_meant).collect()
    }

    /// The network at the start.
    #[doc(hidden)]
    pub fn network(&self) -> Reliability {
        if self.is_unreliable { Reliability::Unreliable } else { Reliability::Reliable }
    }

    /// Runs the script on a new cluster, whose servers are connected by [`Self::network`].
    #[doc(hidden)]
    pub fn play(&self, cluster: &mut dyn Cluster, limits: Limits, seed: u64) -> Result {
        let mut tester = self.tester(cluster, limits, seed);
        tester.revive_all()?;
        match self.script {
            Script::Own(script) => script(&mut tester),
            Script::Generic(stress) => kv::generic(&mut tester, stress),
        }
    }

    pub(super) fn tester<'a>(
        &self,
        cluster: &'a mut dyn Cluster,
        limits: Limits,
        seed: u64,
    ) -> Tester<'a> {
        let Self { servers, clients, is_unreliable, .. } = *self;
        // The clusters take the streams 1 and 2.
        let (rng, sides) = (Rng::new(seed).fork(3), vec![Some(0); servers as usize]);
        Tester { cluster, limits, servers, clients, is_unreliable, rng, sides, commands: 0 }
    }
}
