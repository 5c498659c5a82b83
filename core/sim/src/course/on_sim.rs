//! The course's tests on this crate's servers, in the simulation and under all judges.

use super::cluster::{Cluster, Limits, Reliability, Snapshots, Storage, Traffic};
use super::failure::{Failure, Result, ensure};
use super::kv::PATIENCE;
use super::suite::Test;
use crate::check::Checker;
use crate::check::linearizability::{self, Verdict};
use crate::sim::{Action, Event, Link, Node, Setup, Status, Summary, World};
use kvraft_engine::kv::{Answer, Command, KvConfig, Op, Text};
use kvraft_engine::raft::Config;
use kvraft_engine::sentence::{Fact, Word};
use kvraft_engine::types::{ClientId, NodeId, Tick};
use std::fmt;

/// The course's `maxraftstate`: the bytes of applied commands after which the service takes a snapshot.
pub const MAX_RAFT_STATE: u64 = 1000;
/// The same in a test of Raft alone, where the course takes a snapshot every ten entries.
const TEN_ENTRIES: u64 = 180;

/// The maximum number of configurations that the search for a linearization visits. The course's
/// histories need a few thousand. The verdict Unknown fails a test, so a limit that is too low is
/// noticed.
pub const LINEARIZABILITY_STEPS: u64 = crate::observed::LINEARIZABILITY_STEPS;

const VIOLATION: &Word = &Word::new("violation", "{text}");
const HISTORY: &Word = &Word::new("history", "The history of the calls is {text}.");
const REPLICAS: &Word = &Word::new("replicas", "The replicas did not come to agree.");
const LOST_KEY: &Word = &Word::new("lost-key", "The store lacks the applied command `{text}`.");
const LARGE_LOG: &Word = &Word::new(
    "large-log",
    "{server} has saved a log of {count} bytes; with snapshots, expected at most {most}.",
);

/// The figures of a test that has passed in the simulation.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Passed {
    /// The cost of each stage. `OnePartition4B` has a preparation and three stages; all others have one.
    pub stages: Vec<Cost>,
    /// The number of elections started.
    pub elections: u64,
    /// The number of checks that the judges made.
    pub checks: u64,
}

/// The cost of a stage of a test.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Cost {
    /// The virtual time in ms.
    pub virtual_ms: u64,
    /// The number of requests between servers and from clients, counted as in the course.
    pub rpcs: u64,
    /// The number of calls that clients made.
    pub ops: u64,
}

impl Test {
    /// The simulation for this test.
    pub fn setup(&self, seed: u64) -> Setup {
        let threshold = if self.clients == 0 { TEN_ENTRIES } else { MAX_RAFT_STATE };
        Setup {
            servers: self.servers,
            // The replies to proposed commands go to the first client.
            clients: self.clients.max(1),
            seed,
            raft: Config {
                election_timeout_min: 250,
                election_timeout_max: 400,
                heartbeat_interval: 100,
                ..Config::default()
            },
            kv: KvConfig {
                max_raft_state: self.has_snapshots().then_some(threshold),
                ..KvConfig::default()
            },
            link: link(self.network()),
            disk: (0, 1),
            ..Setup::default()
        }
    }

    /// Runs the script under all checkers, and then compares the replicas and checks the history.
    pub fn simulate(&self, setup: Setup) -> Result<Passed> {
        let (seed, limits) = (setup.seed, self.limits(&setup));
        let mut sim = OnSim::new(setup, self.clients == 0);
        self.play(&mut sim, limits, seed)?;
        sim.begin_stage();
        sim.settle()?;
        self.tester(&mut sim, limits, seed).check_log_sizes()?;
        let OnSim { world, checker, stages, .. } = sim;
        Ok(Passed {
            stages,
            elections: world.counts().elections,
            checks: checker.report().all_checks(),
        })
    }

    fn limits(&self, setup: &Setup) -> Limits {
        let snapshots = setup.kv.max_raft_state.map(|bytes| Snapshots {
            // A command counts as 17 bytes or more; the rest is room for no-ops.
            due: bytes / 10 + 2,
            log_max: size(bytes.saturating_mul(8)),
            long_log: LARGE_LOG,
        });
        // All clients call at once and without rest, up to two calls a millisecond together.
        let call_every = u64::from(self.clients / 2).max(1);
        Limits { snapshots, burst: Some(200), in_churn: 6, call_every, call_chance: 1000 }
    }
}

struct OnSim {
    world: World,
    checker: Checker,
    sides: Vec<Option<u32>>,
    callers: Vec<Caller>,
    /// Whether the test has no clients. Only then are `applied` and `sent` kept.
    is_raft_alone: bool,
    /// The applied requests from index 1 on; none for a no-op.
    applied: Vec<Option<Op>>,
    /// The number of all messages, and an estimate of their bytes.
    sent: (usize, usize),
    /// The length of the longest proposed command.
    longest: usize,
    /// The stages that have ended, and their cost together.
    stages: Vec<Cost>,
    before_stage: Cost,
}

#[derive(Clone, Copy, Default)]
struct Caller {
    side: Option<u32>,
    /// The place of its last call in the history, until that call's value is taken.
    call: Option<usize>,
}

impl OnSim {
    fn new(setup: Setup, is_raft_alone: bool) -> Self {
        Self {
            sides: vec![Some(0); setup.servers as usize],
            callers: vec![Caller::default(); setup.clients as usize],
            world: World::new(setup),
            checker: Checker::new(),
            is_raft_alone,
            applied: Vec::new(),
            sent: (0, 0),
            longest: 0,
            stages: Vec::new(),
            before_stage: Cost::default(),
        }
    }

    fn node(&self, server: u32) -> &Node {
        &self.world.nodes()[server as usize]
    }

    fn act(&mut self, action: &Action) {
        self.world.act(action).expect("a script does only what is possible");
        self.observe();
    }

    fn observe(&mut self) {
        self.checker.observe(&self.world, self.world.events());
        for event in if self.is_raft_alone { self.world.events() } else { &[] } {
            if let Event::Sent { summary, .. } = event {
                let count =
                    if let Summary::AppendEntries { count, .. } = summary { *count } else { 0 };
                self.sent = (self.sent.0 + 1, self.sent.1 + 100 + size(count) * self.longest);
            } else if let Event::Applied { applied, .. } = event
                && size(applied.id.index.0) > self.applied.len()
            {
                self.applied.push(applied.request.clone());
            }
        }
        self.world.clear_events();
    }

    fn check_judges(&self) -> Result {
        let first = self.checker.report().violations().first();
        first.map_or(Ok(()), |violation| Err(failure(VIOLATION, violation)))
    }

    fn link_client(&mut self, client: u32) {
        let side = self.callers[client as usize].side;
        for (server, its_side) in (1..).map(NodeId).zip(self.sides.clone()) {
            let (client, reachable) =
                (Some(ClientId(client + 1)), side.is_none() || side == its_side);
            self.act(&Action::Reach { client, server, reachable });
        }
    }

    /// The end of a test. Each script leaves all servers up, and no call under way.
    fn settle(&mut self) -> Result {
        self.act(&Action::Heal);
        self.act(&Action::Late { link: None, permille: 0 });
        let end = self.now() + PATIENCE;
        while !(self.world.leader().is_some() && self.world.replicas_agree()) {
            ensure(self.step_until(end)?, || Failure::new(REPLICAS))?;
        }
        self.check_judges()?;
        let store = self.node(0).server().store();
        for key in self.applied.iter().flatten().map(|request| request.command.key()) {
            ensure(store.get(key).is_some(), || failure(LOST_KEY, &key))?;
        }
        let history = self.world.history();
        ensure(history.iter().all(|call| call.answer.is_some()), || {
            failure(HISTORY, &"incomplete")
        })?;
        let verdict = linearizability::check(history, LINEARIZABILITY_STEPS);
        ensure(verdict == Verdict::Linearizable, || failure(HISTORY, &format_args!("{verdict:?}")))
    }
}

impl Cluster for OnSim {
    fn now(&self) -> u64 {
        self.world.now().0
    }

    fn step_until(&mut self, end: u64) -> Result<bool> {
        let is_due = self.world.next_due().is_some_and(|due| due <= Tick(end));
        if is_due {
            self.world.step();
            self.observe();
        } else {
            self.world.pass_time_until(Tick(end));
        }
        self.check_judges().map(|()| is_due)
    }

    fn set_network(&mut self, network: Reliability) {
        let Link { delay_min: min, delay_max: max, shape, loss, late, .. } = link(network);
        self.act(&Action::Delay { link: None, min, max, shape });
        self.act(&Action::Loss { link: None, permille: loss });
        self.act(&Action::Late { link: None, permille: late });
    }

    fn arrange(&mut self, sides: &[Option<u32>]) {
        let mut groups: Vec<(Option<u32>, Vec<NodeId>)> = Vec::new();
        for (server, &side) in (1..).map(NodeId).zip(sides) {
            match groups.iter_mut().find(|(known, _)| side.is_some() && *known == side) {
                Some((_, group)) => group.push(server),
                None => groups.push((side, vec![server])),
            }
        }
        self.act(&Action::Partition(groups.into_iter().map(|(_, group)| group).collect()));
        self.sides = sides.to_vec();
        for client in 0..self.world.setup().clients {
            if self.callers[client as usize].side.is_some() {
                self.link_client(client);
            }
        }
    }

    fn traffic(&self) -> Traffic {
        let (requests, (messages, bytes)) = (size(self.world.counts().rpcs), self.sent);
        Traffic { requests, responses: messages.saturating_sub(requests), bytes }
    }

    fn crash(&mut self, server: u32) {
        self.act(&Action::Crash(NodeId(server + 1)));
    }

    fn boot(&mut self, server: u32) -> Result {
        self.act(&Action::Restart(NodeId(server + 1)));
        Ok(())
    }

    fn is_up(&self, server: u32) -> bool {
        self.node(server).status() == Status::Up
    }

    fn is_leader(&self, server: u32) -> bool {
        self.node(server).raft().is_leader()
    }

    fn term(&self, server: u32) -> u64 {
        self.node(server).raft().current_term().0
    }

    fn applied(&self, server: u32) -> u64 {
        if self.is_up(server) { self.node(server).raft().last_applied().0 } else { 0 }
    }

    fn storage(&self, server: u32) -> Storage {
        let node = self.node(server);
        let snapshot = node.raft().snapshot().map(|snapshot| snapshot.data.len());
        Storage { log: size(node.disk().log_size()), snapshot: snapshot.filter(|&bytes| bytes > 0) }
    }

    fn propose(&mut self, server: u32, command: &str) -> Result<Option<u64>> {
        self.longest = self.longest.max(command.len());
        // This kind of write needs no session. Each command is a key of its own.
        let write = Command::PutAt { key: command.into(), value: Text::default(), version: 0 };
        let entry = self.world.start(NodeId(server + 1), write);
        self.observe();
        Ok(entry.map(|entry| entry.index.0))
    }

    fn command(&self, index: u64) -> Option<&str> {
        Some(self.applied.get(size(index.checked_sub(1)?))?.as_ref()?.command.key())
    }

    fn last_applied(&self) -> u64 {
        self.applied.len() as u64
    }

    fn attach(&mut self, client: u32, side: Option<u32>) {
        self.callers[client as usize].side = side;
        self.link_client(client);
    }

    fn call(&mut self, client: u32, command: Command) {
        self.callers[client as usize].call = Some(self.world.history().len());
        self.act(&Action::Submit { client: ClientId(client + 1), command, first: None });
    }

    fn is_calling(&self, client: u32) -> bool {
        self.world.clients()[client as usize].operation().is_some()
    }

    fn take_read(&mut self, client: u32) -> Option<Text> {
        let call = self.world.history().get(self.callers[client as usize].call.take()?)?;
        let value =
            if let Some(Answer::Value(value)) = &call.answer { Some(value.clone()) } else { None };
        matches!(call.command, Command::Get { .. }).then(|| value.unwrap_or_default())
    }

    fn begin_stage(&mut self) {
        let (rpcs, ops) = (self.world.counts().rpcs, self.world.history().len() as u64);
        let now = Cost { virtual_ms: self.now(), rpcs, ops };
        let before = std::mem::replace(&mut self.before_stage, now);
        self.stages.push(Cost {
            virtual_ms: now.virtual_ms - before.virtual_ms,
            rpcs: rpcs - before.rpcs,
            ops: ops - before.ops,
        });
    }
}

fn link(network: Reliability) -> Link {
    let (delay_max, loss, late) = match network {
        Reliability::Reliable => (1, 0, 0),
        Reliability::Unreliable => (26, 100, 0),
        Reliability::LateResponses => (26, 100, 667),
    };
    Link { delay_min: 0, delay_max, loss, late, ..Link::default() }
}

fn size(count: u64) -> usize {
    usize::try_from(count).unwrap_or(usize::MAX)
}

/// A failure with a fact that is not cut.
fn failure(word: &'static Word, text: &dyn fmt::Display) -> Failure {
    let mut failure = Failure::new(word);
    failure.sentence.facts.push(("text", Fact::name(text)));
    failure
}
