//! A random cluster, and the options of its servers.
//!
//! Any option may differ between servers and between starts, within the rules that the reference
//! gives to users:
//!
//! - `Config::validate` accepts it, and its timeouts are well above a round trip (paper §5.6);
//! - with leases, all servers have leader stickiness, and no server has a shorter election timeout
//!   than one with leases;
//! - `sessions_max` is set on all servers or on none, until a server has a session rule;
//! - a server is given a start id at every start or at none.

use super::scale::Scale;
use crate::sim::options::{OFF, OPTIONS, OptionChange, Options};
use crate::sim::{Action, Link, Setup};
use kvraft_engine::kv::{ClerkConfig, KvConfig};
use kvraft_engine::raft::{BugSet, Config, Limits, Revision};
use kvraft_engine::rng::Rng;
use kvraft_engine::sorted::SortedMap;
use kvraft_engine::types::NodeId;

/// What all options of a seed are drawn from.
#[derive(Clone, Debug)]
pub struct Cluster {
    /// The ticks that a message and a sync take at most without faults. At least 1.
    pub hop: u64,
    /// The shortest election timeout of any server. The times of faults are multiples of it.
    pub timeout: u64,
    /// The least `lease_drift` of any server; none without leases.
    pub lease_drift: Option<u32>,
    /// The permille of servers and starts with options of their own.
    pub variety: u32,
    /// The options that most servers have.
    pub usual: Options,
    pub clients: u32,
}

impl Cluster {
    pub fn draw(seed: u64, bugs: BugSet, rng: &mut Rng) -> (Self, Setup) {
        // Large clusters are rare, because they cost more time than they reveal.
        let servers =
            rng.one_of(&[1, 2, 2, 3, 3, 3, 3, 3, 3, 3, 3, 3, 3, 4, 4, 4, 5, 5, 5, 5, 6, 7, 9]);
        let clients = rng.scale32(1, 8) + rng.scale32(0, 2);
        let (delay_max, disk_max) = (rng.scale(0, 20), rng.scale(0, 10));
        let hop = (delay_max + disk_max).max(1);
        let timeout = (hop * rng.scale(5, 20)).max(rng.scale(20, 300));
        let has_sessions_max = rng.chance(350);
        let kv = KvConfig { sessions_max: has_sessions_max.then_some(1), ..KvConfig::default() };
        let (raft, mut limits) = (Config::default(), Limits::default());
        limits.revision = Revision::R1;
        let mut cluster = Self {
            hop,
            timeout,
            lease_drift: rng.chance(350).then(|| rng.scale32(0, 500)),
            variety: rng.one_of(&[0, 0, 300, 1000]),
            usual: Options { raft, kv, limits, has_start_id: rng.chance(500), first_rule: None },
            clients,
        };
        cluster.usual = cluster.draw_options(rng);
        let setup = Setup {
            servers,
            members: rng.chance(300).then(|| rng.scale32(1, servers.into())),
            deviations: SortedMap::new(),
            clients,
            seed,
            raft: cluster.usual.raft.clone(),
            kv: cluster.usual.kv.clone(),
            clerk: ClerkConfig {
                retry_after: rng.scale(2 * hop + 2, 4 * timeout),
                pause: rng.scale(hop, timeout),
                give_up_after: rng.chance(400).then(|| rng.scale(4 * hop, 10 * timeout)),
            },
            link: Link { delay_min: rng.between(0, delay_max), delay_max, ..Link::default() },
            disk: (rng.between(0, disk_max), disk_max),
            disks: SortedMap::new(),
            memories: SortedMap::new(),
            revision_of_servers: Revision::R1,
            revision_of_clerks: Revision::R1,
            bugs,
        };
        (cluster, setup)
    }

    /// From version 5 on: the servers and Clerks of revision 4, without the options of earlier releases.
    pub fn start_as_programs(&mut self, setup: &mut Setup, rng: &mut Rng) {
        let Options { kv, limits, .. } = &mut self.usual;
        limits.revision = Revision::R4;
        kv.sessions_max = None;
        kv.handler_timeout = rng.chance(700).then(|| self.timeout * rng.scale(3, 30));
        *setup = Setup { kv: kv.clone(), ..setup.clone() }.with_revision(Revision::R4);
        if setup.servers >= 3 && rng.chance(150) {
            setup.members = Some(1);
        }
    }

    /// The options of one server for one start.
    pub fn draw_options(&self, rng: &mut Rng) -> Options {
        let lease_drift = self.lease_drift.filter(|_| rng.chance(900));
        let least = match lease_drift {
            Some(_) => self.timeout,
            None => self.timeout + rng.scale(0, 2 * self.timeout),
        };
        let leader_stickiness = self.lease_drift.is_some() || rng.chance(300);
        let raft = Config {
            election_timeout_min: least,
            election_timeout_max: least + rng.scale(self.timeout, 3 * self.timeout),
            heartbeat_interval: self.timeout / rng.scale(2, 8),
            batch_max: rng.scale_size(1, 64),
            coalesce: rng.chance(500),
            in_flight_max: rng.scale_size(1, 8),
            commit_notice: rng.chance(500),
            chunk_max: rng.scale_size(16, 16_000),
            pre_vote: rng.chance(500),
            check_quorum: leader_stickiness || rng.chance(400),
            leader_stickiness,
            lease_drift: lease_drift.map(|drift| drift + rng.scale32(0, 100)),
            joint_consensus: rng.chance(600),
        };
        let kv = KvConfig {
            max_raft_state: rng.chance(600).then(|| rng.scale(20, 3000)),
            sessions_max: self
                .usual
                .kv
                .sessions_max
                .map(|_| rng.scale_size(1, self.clients.into())),
            handler_timeout: self.usual.kv.handler_timeout,
        };
        let mut limits = Limits::default();
        limits.revision = self.usual.limits.revision;
        limits.message_bytes = rng.chance(250).then(|| rng.scale_size(32, 2000));
        limits.lag_entries = if rng.chance(250) { rng.scale_size(1, 100) } else { 0 };
        if rng.chance(100) {
            limits.kept_bytes = rng.scale_size(0, 5000);
        }
        Options { raft, kv, limits, ..self.usual }
    }

    /// By how many percent a clock may be wrong; none if there is no limit. Clocks show whole ticks,
    /// which uses up some of the drift that leases allow for.
    pub fn clock_error(&self) -> Option<u64> {
        self.lease_drift.map(|drift| u64::from(drift).saturating_sub(3000 / self.timeout) / 25)
    }
}

/// The actions that change the options of a server from `before` to `after`.
pub fn changes(server: NodeId, before: &Options, after: &Options) -> Vec<Action> {
    let pairs = values(before).into_iter().zip(values(after)).enumerate();
    let changed = pairs.filter(|(_, (before, after))| before != after);
    let new_values = changed.map(|(option, (_, value))| OptionChange { server, option, value });
    new_values.map(Action::SetOption).collect()
}

/// The value of each of `OPTIONS`.
fn values(
    Options { raft, kv, limits, has_start_id, first_rule }: &Options,
) -> [u64; OPTIONS.len()] {
    let switch = |is_on: bool| if is_on { 1 } else { OFF };
    let size = |size: Option<usize>| size.map_or(OFF, |size| size as u64);
    [
        raft.election_timeout_min,
        raft.election_timeout_max,
        raft.heartbeat_interval,
        raft.batch_max as u64,
        raft.in_flight_max as u64,
        raft.chunk_max as u64,
        switch(raft.coalesce),
        switch(raft.commit_notice),
        switch(raft.pre_vote),
        switch(raft.check_quorum),
        switch(raft.leader_stickiness),
        raft.lease_drift.map_or(OFF, u64::from),
        switch(raft.joint_consensus),
        kv.max_raft_state.unwrap_or(OFF),
        size(kv.sessions_max),
        size(limits.message_bytes),
        limits.lag_entries as u64,
        limits.kept_bytes as u64,
        switch(*has_start_id),
        limits.revision.number().into(),
        first_rule.map_or(OFF, |rule| rule.number().into()),
        kv.handler_timeout.unwrap_or(OFF),
    ]
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::sim::World;

    #[test]
    fn a_server_restarts_with_the_options_that_were_drawn() {
        for seed in 0..200 {
            let rng = &mut Rng::new(seed);
            let (cluster, setup) = Cluster::draw(seed, BugSet::NONE, rng);
            let (mut world, wanted) = (World::new(setup), cluster.draw_options(rng));
            assert_eq!(wanted.raft.validate(), Ok(()));
            let mut actions = changes(NodeId(1), world.nodes()[0].options(), &wanted);
            actions.push(Action::Crash(NodeId(1)));
            for action in actions {
                assert_eq!(crate::console::parse(&action.to_string(), None).as_ref(), Ok(&action));
                world.act(&action).expect("it is possible");
            }
            let node = &world.nodes()[0];
            assert_eq!((node.raft().config(), node.raft().limits()), (&wanted.raft, wanted.limits));
            assert_eq!(node.options().kv, wanted.kv);
            assert_eq!(node.options().has_start_id, wanted.has_start_id);
        }
    }
}
