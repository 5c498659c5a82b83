//! The groups of a run, and the configurations that give them their shards.

use super::milliseconds;
use kvraft_debugger::evidence::{Evidence, TestRun};
use serde::Serialize;
use tsify::Tsify;

/// Where a run stands among the runs of a service with groups.
#[derive(Debug, Serialize, Tsify)]
pub struct GroupsView {
    /// The id of its group, if it is the Raft of one.
    own: Option<u64>,
    /// If it is the run of the whole service: the id of each server's group, and the configurations.
    of_servers: Vec<u64>,
    configs: Vec<ConfigView>,
}

/// A configuration, from the moment at which a `Query` first returns it.
#[derive(Debug, Serialize, Tsify)]
pub struct ConfigView {
    time: f64,
    number: u64,
    /// The group of each shard.
    owners: Vec<u64>,
}

impl GroupsView {
    /// None for the run of one Raft that is the whole service.
    pub(super) fn of(file: &Evidence, run: &TestRun) -> Option<Self> {
        let (own, sharding) = (file.group_of(run), file.sharding(run));
        let configs = sharding.configs.iter().map(|(at, config)| ConfigView {
            time: milliseconds(run.records[*at].time),
            number: config.number,
            owners: config.owners.clone(),
        });
        let of_servers = run.ids().filter_map(|id| sharding.group_of(id)).collect();
        let configs = configs.collect();
        (own.is_some() || !sharding.groups.is_empty()).then_some(Self { own, of_servers, configs })
    }
}
