//! A seed draws options and faults, and upgrades servers and Clerks one at a time while clients call.
//! Half of the clusters have grown from fewer founders. Meanwhile the session rule changes.

use crate::cluster::{Cluster, Faults, STEP};
use crate::release::Release::{self, Last, Today};
use crate::release::{Input, Options};
use kvraft_engine::kv::{Answer, Command, ReadMode, SessionRule};
use kvraft_engine::rng::Rng;
use kvraft_engine::types::ClientId;

const KEYS: [&str; 4] = ["a", "b", "c", "d"];

/// The ticks for which faults and upgrades happen.
const DURATION: u64 = 7000;

struct Run {
    cluster: Cluster,
    rng: Rng,
    clients: Vec<ClientId>,
}

impl Run {
    fn new(seed: u64) -> Self {
        let mut rng = Rng::new(seed).fork(1);
        let servers = *rng.pick(&[1, 3, 3, 3, 5]).unwrap();
        let options = Options {
            servers,
            founders: if rng.chance(500) { servers } else { rng.between(1, servers.into()) as u32 },
            max_raft_state: rng.chance(600).then(|| rng.between(50, 2000)),
            sessions_max: *rng.pick(&[None, None, Some(2), Some(3), Some(100)]).unwrap(),
            is_production: rng.chance(500),
            coalesce: rng.chance(300),
            chunk_max: rng.chance(300).then(|| rng.between(200, 1000) as usize),
            has_start_ids: rng.chance(500),
        };
        let mut cluster = Cluster::new(Last, options, seed);
        cluster.faults = Faults {
            loss: *rng.pick(&[0, 20, 100]).unwrap(),
            late_copies: *rng.pick(&[0, 20, 200]).unwrap(),
            delay_max: rng.between(0, 25),
            snapshot_ticks: *rng.pick(&[0, 0, 30, 300]).unwrap(),
            isolated: None,
        };
        let mut run = Self { cluster, rng, clients: Vec::new() };
        run.clients = (0..run.rng.between(1, 4)).map(|_| run.client(Last)).collect();
        run
    }

    fn client(&mut self, release: Release) -> ClientId {
        self.cluster.add_client(|id, servers| release.clerk(id, servers))
    }

    fn command(&mut self) -> Command {
        let key = (*self.rng.pick(&KEYS).unwrap()).into();
        let padding = if self.rng.chance(100) { 300 } else { 0 };
        let value = format!("{:padding$},", self.cluster.history.len()).into();
        match self.rng.below(10) {
            0..3 => Command::get(key),
            3 => Command::Get { key, via: ReadMode::Index },
            4 => Command::Put { key, value },
            _ => Command::Append { key, value },
        }
    }

    fn step(&mut self, changes_rule: bool) {
        let id = *self.rng.pick(&self.cluster.ids()).unwrap();
        match self.rng.below(1000) {
            0..4 => self.cluster.restart(id, Today),
            4..6 => {
                let at = self.rng.below(self.clients.len() as u64) as usize;
                self.clients[at] = self.client(Today);
            }
            6..12 => self.cluster.restart(id, self.cluster.nodes[&id].release),
            12..16 => self.cluster.faults.isolated = Some(id),
            16..24 => self.cluster.faults.isolated = None,
            24..28 => self.cluster.give(id, Input::Timeout),
            28..30 => self.cluster.give(id, Input::Compact),
            30..50 if changes_rule => {
                let limit = *self.rng.pick(&[0, 0, 2, 3, 100]).unwrap();
                let rule = SessionRule::keep_at_most(limit).unwrap_or(SessionRule::KEEP_ALL);
                self.cluster.propose_rule(rule);
            }
            _ => {}
        }
        let client = *self.rng.pick(&self.clients).unwrap();
        if !self.cluster.is_busy(client) {
            let command = self.command();
            self.cluster.begin_call(client, command);
        }
        self.cluster.run(STEP);
    }

    /// Without faults and on today's servers, every client can write. Then all keys are read.
    fn finish(&mut self) -> Result<(), String> {
        self.cluster.faults = Faults::default();
        for id in self.cluster.ids() {
            self.cluster.restart(id, Today);
        }
        self.cluster.run(2000);
        for &client in &self.clients {
            // The first call may find that its session was removed.
            let put = || Command::Put { key: "last".into(), value: "".into() };
            if !(0..2).any(|_| self.cluster.call(client, put()) == Some(Answer::Ok)) {
                return Err(format!("{client} can no longer write"));
            }
        }
        let reader = self.client(Today);
        for key in KEYS {
            self.cluster.call(reader, Command::get(key)).ok_or("a read gets no reply")?;
        }
        let joined = self.cluster.nodes.values().filter(|node| node.disk.cluster.is_some()).count();
        if joined as u32 != self.cluster.options.servers - self.cluster.options.founders {
            return Err(format!("{joined} servers have stored their cluster"));
        }
        let has_rule = self.cluster.nodes.values().all(|node| node.server.has_rule());
        has_rule.then_some(()).ok_or_else(|| "a server has no session rule".to_owned())
    }
}

fn play(seed: u64) -> Result<(), String> {
    let mut run = Run::new(seed);
    let changes_rule = run.rng.chance(500);
    for step in 0..DURATION / STEP {
        run.step(changes_rule && step * STEP > DURATION / 2);
    }
    let progress = run.finish();
    let outcome =
        run.cluster.check_stores().and(progress).and_then(|()| run.cluster.check_history());
    outcome.map_err(|why| format!("seed {seed}: {why}; {:?}", run.cluster.options))
}

#[test]
fn rolling_upgrades_keep_stores_equal_and_histories_linearizable() {
    let failures: Vec<String> =
        crate::seeds::first(100).filter_map(|seed| play(seed).err()).collect();
    assert!(failures.is_empty(), "{} seeds fail:\n{}", failures.len(), failures.join("\n"));
}
