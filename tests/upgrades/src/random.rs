//! A seed draws options and faults, and upgrades servers and Clerks one at a time while clients call.
//! Then it gives the cluster a session rule, and changes that rule and the options.

use crate::cluster::{Cluster, Faults, STEP};
use crate::release::Release::{self, Today, V013, V014, V015, V016};
use crate::release::{Input, Options, OwnNumbers, opening_clerk};
use kvraft_engine::kv::{Answer, Command, KvConfig, ReadMode, SessionRule};
use kvraft_engine::rng::Rng;
use kvraft_engine::types::{ClientId, NodeId};
use std::collections::BTreeSet;

const KEYS: [&str; 4] = ["a", "b", "c", "d"];

/// The ticks for which faults and upgrades happen.
const DURATION: u64 = 5000;

/// The ticks for which faults go on after the last upgrade.
const SWITCH_DURATION: u64 = 2000;

struct Run {
    cluster: Cluster,
    rng: Rng,
    /// The releases that each server and each client goes through.
    path: &'static [Release],
    clients: Vec<(ClientId, Release)>,
    /// The clients that may have a session without an id.
    without_id: BTreeSet<ClientId>,
    /// Whether a server of an earlier release has had a session rule in its snapshot.
    had_rule_before_today: bool,
}

impl Run {
    fn new(seed: u64) -> Self {
        let mut rng = Rng::new(seed).fork(1);
        let paths: [&[Release]; 8] = [
            &[V013, Today],
            &[V014, Today],
            &[V015, Today],
            &[V016, Today],
            &[V013, V014, Today],
            &[V013, V015, Today],
            &[V013, V016, Today],
            &[V015, V016, Today],
        ];
        let path = *rng.pick(&paths).unwrap();
        let sessions_max = *rng.pick(&[None, None, Some(2), Some(3), Some(100)]).unwrap();
        let max_raft_state = rng.chance(600).then(|| rng.between(50, 2000));
        let options = Options {
            servers: *rng.pick(&[1, 3, 3, 3, 5]).unwrap(),
            kv: KvConfig { max_raft_state, sessions_max },
            is_production: rng.chance(500),
            coalesce: rng.chance(300),
            chunk_max: rng.chance(300).then(|| rng.between(200, 1000) as usize),
            // With `sessions_max`, a program of 0.1.3 keeps `KvServer::new` during the upgrade.
            uses_start: rng.chance(500) && (path[0] > V013 || sessions_max.is_none()),
            start_ids_from: *rng.pick(&[None, Some(V014), Some(Today)]).unwrap(),
        };
        let mut cluster = Cluster::new(path[0], options, seed);
        cluster.faults = Faults {
            loss: *rng.pick(&[0, 20, 100]).unwrap(),
            late_copies: *rng.pick(&[0, 20, 200]).unwrap(),
            delay_max: rng.between(0, 25),
            snapshot_ticks: *rng.pick(&[0, 0, 30, 300]).unwrap(),
            isolated: None,
        };
        let mut run = Self {
            cluster,
            rng,
            path,
            clients: Vec::new(),
            without_id: BTreeSet::new(),
            had_rule_before_today: false,
        };
        run.clients = (0..run.rng.between(1, 4)).map(|_| run.client(path[0])).collect();
        run
    }

    fn client(&mut self, release: Release) -> (ClientId, Release) {
        // Servers of 0.1.4 refuse such numbers.
        let has_own_numbers = release == V013 && !self.path.contains(&V014) && self.rng.chance(300);
        let (first, stride) = (self.rng.between(9 << 49, 15 << 49), 1 << self.rng.below(30));
        // `Clerk::open` requires that no server of 0.1.3 or 0.1.4 is left.
        let may_open = release == Today && !self.has_server(V013) && !self.has_server(V014);
        let id = self.cluster.add_client(|id, servers| {
            if may_open && id.0 % 2 == 0 {
                return opening_clerk(id, servers);
            }
            let clerk = release.clerk(id, servers);
            if has_own_numbers { Box::new(OwnNumbers { clerk, first, stride }) } else { clerk }
        });
        if release == V013 || self.has_server(V013) {
            self.without_id.insert(id);
        }
        (id, release)
    }

    fn has_server(&self, release: Release) -> bool {
        self.cluster.nodes.values().any(|node| node.release == release)
    }

    fn after(&self, release: Release) -> Release {
        self.path.iter().copied().find(|&later| later > release).unwrap_or(Today)
    }

    fn upgrade_client(&mut self) {
        // Servers of 0.1.4 lose the writes that a newer Clerk makes through a leader of 0.1.3.
        let has_sessions = self.cluster.options.kv.sessions_max.is_some();
        if !(has_sessions && self.path.contains(&V014) && self.has_server(V013)) {
            let at = self.rng.below(self.clients.len() as u64) as usize;
            self.clients[at] = self.client(self.after(self.clients[at].1));
        }
    }

    fn command(&mut self) -> Command {
        let key = (*self.rng.pick(&KEYS).unwrap()).into();
        let padding = if self.rng.chance(100) { 300 } else { 0 };
        let value = format!("{:padding$},", self.cluster.history.len()).into();
        match self.rng.below(10) {
            0..3 => Command::get(key),
            // After a restart, a follower of 0.1.3 can return a stale value.
            3 if self.path[0] > V013 => Command::Get { key, via: ReadMode::Index },
            3 | 4 => Command::Put { key, value },
            _ => Command::Append { key, value },
        }
    }

    fn step(&mut self) {
        let id = *self.rng.pick(&self.cluster.ids()).unwrap();
        let release = self.cluster.nodes[&id].release;
        match self.rng.below(1000) {
            0..6 => self.cluster.restart(id, self.after(release)),
            6..12 => self.upgrade_client(),
            12..18 => self.restart(id, release),
            18..22 => self.cluster.faults.isolated = Some(id),
            22..30 => self.cluster.faults.isolated = None,
            30..34 => self.cluster.give(id, Input::Timeout),
            34..36 => self.cluster.give(id, Input::Compact),
            _ => {}
        }
        let (client, _) = *self.rng.pick(&self.clients).unwrap();
        if !self.cluster.is_busy(client) {
            let command = self.command();
            self.cluster.begin_call(client, command);
        }
        self.cluster.run(STEP);
    }

    /// A server that has stored a session rule may have any `sessions_max`.
    fn restart(&mut self, id: NodeId, release: Release) {
        let usual = self.cluster.options.kv.sessions_max;
        if self.cluster.has_stored_rule(id) {
            self.cluster.options.kv.sessions_max =
                *self.rng.pick(&[None, Some(1), Some(9)]).unwrap();
        }
        self.cluster.restart(id, release);
        self.cluster.options.kv.sessions_max = usual;
    }

    /// Gives each server one of the path's releases that have session rules, and then proposes rules while
    /// the faults, the upgrades and the calls go on. Clerks from 0.1.4 on may stay.
    fn switch(&mut self) {
        let with_rules = &self.path[self.path.partition_point(|&release| release < V016)..];
        for id in self.cluster.ids() {
            let release = *self.rng.pick(with_rules).unwrap();
            self.restart(id, release);
            self.step();
        }
        for at in 0..self.clients.len() {
            if self.clients[at].1 == V013 {
                self.clients[at] = self.client(Today);
            }
        }
        for _ in 0..SWITCH_DURATION / STEP {
            if self.rng.chance(30) {
                let limit = *self.rng.pick(&[0, 0, 2, 3, 100]).unwrap();
                let rule = SessionRule::keep_at_most(limit).unwrap_or(SessionRule::KEEP_ALL);
                self.cluster.propose_rule(rule);
            }
            self.step();
            let mut nodes = self.cluster.nodes.iter();
            self.had_rule_before_today |=
                nodes.any(|(&id, node)| node.release < Today && self.cluster.has_stored_rule(id));
        }
    }

    /// Without faults and on today's servers, every client can write. Then all keys are read.
    fn finish(&mut self) -> Result<(), String> {
        self.cluster.faults = Faults::default();
        for id in self.cluster.ids() {
            self.restart(id, Today);
        }
        self.cluster.run(2000);
        for &(client, release) in &self.clients {
            // The first call may find that its session was removed.
            let put = || Command::Put { key: "last".into(), value: "".into() };
            if !(0..2).any(|_| self.cluster.call(client, put()) == Some(Answer::Ok)) {
                return Err(format!("{client} of {release:?} can no longer write"));
            }
        }
        let (reader, _) = self.client(Today);
        for key in KEYS {
            self.cluster.call(reader, Command::get(key)).ok_or("a read gets no reply")?;
        }
        Ok(())
    }

    /// Whether the known fault of 0.1.3 has occurred: a session without an id was removed and opened
    /// again, and has then accepted a copy of a write.
    fn has_repeated_write(&self) -> bool {
        let mut seen = BTreeSet::new();
        let mut requests = self.cluster.executed.values();
        self.cluster.options.kv.sessions_max.is_some_and(|most| most < 100)
            && requests.any(|request| {
                let value = request.command.values().next().filter(|value| !value.is_empty());
                self.without_id.contains(&request.client)
                    && value.is_some_and(|it| !seen.insert(it))
            })
    }
}

/// What has happened in a seed that passed.
#[derive(Clone, Copy)]
struct Passed {
    is_checkable: bool,
    has_rule: bool,
    had_rule_before_today: bool,
}

fn play(seed: u64) -> Result<Passed, String> {
    let mut run = Run::new(seed);
    for _ in 0..DURATION / STEP {
        run.step();
    }
    if run.rng.chance(800) {
        run.switch();
    }
    let (progress, is_checkable) = (run.finish(), !run.has_repeated_write());
    let history = || if is_checkable { run.cluster.check_history() } else { Ok(()) };
    let outcome = run.cluster.check_stores().and(progress).and_then(|()| history());
    let Options { kv, uses_start, .. } = &run.cluster.options;
    let describe = |why| format!("seed {seed}: {why}; {:?}, {kv:?}, start: {uses_start}", run.path);
    let has_rule = run.cluster.has_stored_rule(NodeId(1));
    let had_rule_before_today = run.had_rule_before_today;
    outcome.map(|()| Passed { is_checkable, has_rule, had_rule_before_today }).map_err(describe)
}

#[test]
fn rolling_upgrades_keep_stores_equal_and_histories_linearizable() {
    let seeds = crate::seeds::first(100);
    let outcomes: Vec<_> = seeds.clone().map(play).collect();
    let unchecked = outcomes.iter().flatten().filter(|passed| !passed.is_checkable).count();
    println!(
        "seeds {seeds:?}: in {unchecked}, a session of 0.1.3 repeated a write; only their stores are compared"
    );
    let (all, switched) =
        (outcomes.len(), outcomes.iter().flatten().filter(|it| it.has_rule).count());
    let early = outcomes.iter().flatten().filter(|it| it.had_rule_before_today).count();
    println!("{switched} of {all} clusters got a session rule, {early} before their last upgrade");
    let failures: Vec<String> = outcomes.into_iter().filter_map(Result::err).collect();
    assert!(failures.is_empty(), "{} seeds fail:\n{}", failures.len(), failures.join("\n"));
    assert!(all < 100 || (all / 2 < switched && all / 20 < early));
}
