//! The list of tests, by the course's names since 2025.

use super::failure::{Failure, Result};
use super::kv_lab::Stress::{Partitions, Restarts, SharedKeys};
use super::kv_lab::{self, generic};
use super::nodes::Nodes;
use super::world::NodeWorld;
use super::{durable_lab, raft_lab};
use serde_json::json;

type Script = fn(&mut NodeWorld<'_>) -> Result;

/// A test for nodes.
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

/// A test that was run with one seed.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Run {
    /// Why the test failed. A test may pass although the judges find a violation in its trace.
    pub failure: Option<Failure>,
    /// The content of a `raft.jsonl`.
    pub trace: String,
    /// The virtual time at its end, in ms.
    pub virtual_ms: u64,
    /// The number of lines that nodes were given.
    pub lines: u64,
    /// The number of requests between servers.
    pub rpcs: u64,
}

const fn raft(name: &'static str, servers: u32, script: Script) -> Test {
    kv(name, servers, 0, script)
}

const fn kv(name: &'static str, servers: u32, clients: u32, script: Script) -> Test {
    Test { name, servers, clients, is_unreliable: false, script }
}

const CALM: Script = |world| generic(world, &[]);
const PARTITIONS: Script = |world| generic(world, &[Partitions]);
const RESTARTS: Script = |world| generic(world, &[Restarts]);
const BOTH: Script = |world| generic(world, &[Partitions, Restarts]);
const SHARED: Script = |world| generic(world, &[Partitions, Restarts, SharedKeys]);

impl Test {
    /// All tests, in the course's order. The first demands only that the nodes speak the protocol.
    pub const ALL: &[Self] = &[
        raft("Hello", 3, raft_lab::hello),
        raft("InitialElection3A", 3, raft_lab::initial_election),
        raft("ReElection3A", 3, raft_lab::re_election),
        raft("ManyElections3A", 7, raft_lab::many_elections),
        raft("BasicAgree3B", 3, raft_lab::basic_agree),
        raft("RPCBytes3B", 3, raft_lab::rpc_bytes),
        raft("FollowerFailure3B", 3, raft_lab::follower_failure),
        raft("LeaderFailure3B", 3, raft_lab::leader_failure),
        raft("FailAgree3B", 3, raft_lab::fail_agree),
        raft("FailNoAgree3B", 5, raft_lab::fail_no_agree),
        raft("ConcurrentStarts3B", 3, raft_lab::concurrent_starts),
        raft("Rejoin3B", 3, raft_lab::rejoin),
        raft("Backup3B", 5, raft_lab::backup),
        raft("Count3B", 3, raft_lab::count),
        raft("Persist13C", 3, durable_lab::persist_1),
        raft("Persist23C", 5, durable_lab::persist_2),
        raft("Persist33C", 3, durable_lab::persist_3),
        raft("Figure83C", 5, durable_lab::figure_8),
        raft("UnreliableAgree3C", 5, durable_lab::unreliable_agree).unreliable(),
        raft("Figure8Unreliable3C", 5, durable_lab::figure_8).unreliable(),
        raft("ReliableChurn3C", 5, durable_lab::churn),
        raft("UnreliableChurn3C", 5, durable_lab::churn).unreliable(),
        raft("SnapshotBasic3D", 3, durable_lab::snapshot_basic),
        raft("SnapshotInstall3D", 3, durable_lab::snapshot_install),
        raft("SnapshotInstallUnreliable3D", 3, durable_lab::snapshot_install).unreliable(),
        raft("SnapshotInstallCrash3D", 3, durable_lab::snapshot_crash),
        raft("SnapshotInstallUnCrash3D", 3, durable_lab::snapshot_crash).unreliable(),
        raft("SnapshotAllCrash3D", 3, durable_lab::snapshot_all_crash),
        raft("SnapshotInit3D", 3, durable_lab::snapshot_init),
        kv("Basic4B", 5, 1, CALM),
        kv("Speed4B", 3, 1, kv_lab::speed),
        kv("Concurrent4B", 5, 5, CALM),
        kv("Unreliable4B", 5, 5, CALM).unreliable(),
        kv("UnreliableOneKey4B", 3, 5, kv_lab::one_key).unreliable(),
        kv("OnePartition4B", 5, 3, kv_lab::one_partition),
        kv("ManyPartitionsOneClient4B", 5, 1, PARTITIONS),
        kv("ManyPartitionsManyClients4B", 5, 5, PARTITIONS),
        kv("PersistOneClient4B", 5, 1, RESTARTS),
        kv("PersistConcurrent4B", 5, 5, RESTARTS),
        kv("PersistConcurrentUnreliable4B", 5, 5, RESTARTS).unreliable(),
        kv("PersistPartition4B", 5, 5, BOTH),
        kv("PersistPartitionUnreliable4B", 5, 5, BOTH).unreliable(),
        kv("PersistPartitionUnreliableLinearizable4B", 7, 15, SHARED).unreliable(),
        kv("SnapshotRPC4C", 3, 1, kv_lab::snapshot_rpc),
        kv("SnapshotSize4C", 3, 1, kv_lab::snapshot_size),
        kv("Speed4C", 3, 1, kv_lab::speed),
        kv("SnapshotRecover4C", 5, 1, RESTARTS),
        kv("SnapshotRecoverManyClients4C", 5, 20, RESTARTS),
        kv("SnapshotUnreliable4C", 5, 5, CALM).unreliable(),
        kv("SnapshotUnreliableRecover4C", 5, 5, RESTARTS).unreliable(),
        kv("SnapshotUnreliableRecoverConcurrentPartition4C", 5, 5, BOTH).unreliable(),
        kv("SnapshotUnreliableRecoverConcurrentPartitionLinearizable4C", 7, 15, SHARED)
            .unreliable(),
    ];

    /// The names that stand for several tests.
    pub const GROUPS: &[&str] = &["raft", "kv", "all", "3A", "3B", "3C", "3D", "4B", "4C"];

    const fn unreliable(self) -> Self {
        Self { is_unreliable: true, ..self }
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

    /// Runs the test. The same seed gives the same run, if each node's output follows from its input.
    pub fn run(&self, seed: u64, nodes: &mut dyn Nodes) -> Run {
        let mut world = NodeWorld::new(nodes, self.servers, seed);
        world.network.is_unreliable = self.is_unreliable;
        let mut intervals = [("3D", 10), ("4C", 25)].into_iter();
        world.snapshot_every =
            intervals.find_map(|(part, every)| self.name.ends_with(part).then_some(every));
        world.add_clients(self.clients);
        let failure = world.revive_all().and_then(|()| (self.script)(&mut world)).err();
        (0..self.clients).for_each(|client| world.end_call(client, None));
        // Persistence is a later part of the lab, also for a node among servers that have it.
        if world.nodes.are_mixed() && !world.machine(0).saved.is_written {
            world.trace.omit_writes();
        }

        let NodeWorld { mut trace, now, lines, traffic, .. } = world;
        let text = failure.as_ref().map(ToString::to_string).unwrap_or_default();
        trace.object(
            now,
            "test",
            &json!({ "name": self.name, "ok": failure.is_none(), "text": text }),
        );
        let mut head = json!({
            "e": "run", "version": 1, "test": self.name, "seed": seed,
            "servers": self.servers, "first": 0, "unit": "ms",
        });
        if !trace.has_own_kinds {
            head["messages"] = "all".into();
        }
        trace.text.insert_str(0, &format!("{head}\n"));
        Run { failure, trace: trace.text, virtual_ms: now, lines, rpcs: traffic.requests as u64 }
    }
}
