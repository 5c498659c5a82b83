//! Runs a test on this crate's servers.

use super::cluster::{Cluster, Limits, Snapshots};
use super::failure::{self, Failure, Result, ensure};
use super::kv::PATIENCE;
use super::on_sim::{OnSim, link, size};
use super::outcome::{Complaint, Outcome, Passed};
use super::suite::Test;
use crate::check::linearizability::{self, Judgement, Verdict};
use crate::sim::{Action, Operation, Setup};
use kvraft_engine::kv::KvConfig;
use kvraft_engine::raft::Config;
use kvraft_engine::sentence::{Fact, Word};
use std::fmt;

/// The course's `maxraftstate`: the bytes of applied commands after which the service takes a snapshot.
pub const MAX_RAFT_STATE: u64 = 1000;
/// The same in a test of Raft alone, where the course takes a snapshot every ten entries.
const TEN_ENTRIES: u64 = 180;
/// The handler's timeout in ms, as in many solutions of the lab.
const HANDLER_TIMEOUT: u64 = 500;

/// The maximum number of configurations that the search for a linearization visits. The course's
/// histories need a few thousand.
pub const LINEARIZABILITY_STEPS: u64 = crate::observed::LINEARIZABILITY_STEPS;

const VIOLATION: &Word = &Word::new("violation", "{text}");
const HISTORY: &Word = &Word::new("history", "The history of the calls is {text}.");
const REPLICAS: &Word = &Word::new("replicas", "The replicas did not come to agree.");
const LOST_WRITE: &Word = &Word::new("lost-write", "The store lacks the applied command `{text}`.");
const NO_LEADER: &Word =
    &Word::new("leaderless", "Expected one leader, but no connected server leads.");
const NOT_LINEARIZABLE: &Word = &Word::new(
    "not-linearizable",
    "The history is not linearizable: no order of the calls on `{key}` explains the reply to C{client}.",
);
const LARGE_LOG: &Word = &Word::new(
    "large-log",
    "{server} has saved a log of {count} bytes; with snapshots, expected at most {most}.",
);

impl Test {
    /// The simulation for this test.
    pub fn setup(&self, seed: u64) -> Setup {
        let threshold = if self.clients == 0 { TEN_ENTRIES } else { MAX_RAFT_STATE };
        Setup {
            servers: self.servers,
            clients: self.clients,
            seed,
            raft: Config {
                election_timeout_min: 250,
                election_timeout_max: 400,
                heartbeat_interval: 100,
                ..Config::default()
            },
            kv: KvConfig {
                max_raft_state: self.has_snapshots().then_some(threshold),
                handler_timeout: (self.clients > 0).then_some(HANDLER_TIMEOUT),
                ..KvConfig::default()
            },
            link: link(self.network()),
            disk: (0, 1),
            ..Setup::default()
        }
    }

    /// Runs the test as the course does: its script, and then the check of the history.
    pub fn outcome(&self, setup: Setup) -> Outcome {
        let (mut sim, played) = self.play_on_sim(setup.clone());
        sim.end_tick();
        let history = sim.world.history();
        let mut is_linearizable = false;
        let complaint = match played {
            // The verdict alone is much faster than its reasons.
            Ok(()) => match linearizability::check(history, LINEARIZABILITY_STEPS) {
                Verdict::Illegal { key } => illegal_call(&sim, &key),
                verdict @ (Verdict::Linearizable | Verdict::Unknown { .. }) => {
                    is_linearizable = verdict == Verdict::Linearizable && self.clients > 0;
                    None
                }
            },
            Err(failure) => {
                let client = failure.call.as_ref().map(|call| call.client);
                let last = history.iter().rev().find(|call| Some(call.client.0) == client);
                Some(match last {
                    Some(call) => complaint(failure, call),
                    None => Complaint { failure, call: None, tick: sim.world.now() },
                })
            }
        };
        let OnSim { world, checker, stages, actions, .. } = sim;
        Outcome {
            complaint,
            violation: checker.report().violations().first().cloned(),
            is_linearizable,
            stages,
            elections: world.counts().elections,
            checks: checker.report().all_checks(),
            end: world.now(),
            events: world.counts().events,
            hash: world.trace_hash(),
            setup,
            actions,
        }
    }

    /// Demands more than the course: no violation, equal replicas at the end, and a history that is
    /// known to be linearizable.
    pub fn simulate(&self, setup: Setup) -> Result<Passed> {
        let (seed, limits) = (setup.seed, self.limits(&setup));
        let (mut sim, played) = self.play_on_sim(setup);
        let settled = played.and_then(|()| settle(&mut sim));
        if let Some(violation) = sim.checker.report().violations().first() {
            return Err(failure(VIOLATION, violation));
        }
        settled?;
        self.tester(&mut sim, limits, seed).check_log_sizes()?;
        let OnSim { world, checker, stages, .. } = sim;
        let (elections, checks) = (world.counts().elections, checker.report().all_checks());
        Ok(Passed { stages, elections, checks })
    }

    fn play_on_sim(&self, setup: Setup) -> (OnSim, Result) {
        let (seed, limits) = (setup.seed, self.limits(&setup));
        let mut sim = OnSim::new(setup, self.clients == 0);
        // The usual sentence speaks of the output of a node.
        let played = self.play(&mut sim, limits, seed).map_err(|failure| {
            if failure.code == failure::NO_LEADER.code { Failure::new(NO_LEADER) } else { failure }
        });
        sim.begin_stage();
        (sim, played)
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

fn complaint(failure: Failure, call: &Operation) -> Complaint {
    let tick = call.returned.unwrap_or(call.call);
    Complaint { failure, call: Some((call.client, call.number)), tick }
}

/// Names the call at whose return the history of a key stops being linearizable.
fn illegal_call(sim: &OnSim, key: &str) -> Option<Complaint> {
    let history = sim.world.history();
    let of_key: Vec<&Operation> = history.iter().filter(|it| it.command.key() == key).collect();
    let stuck = match linearizability::judge(of_key.iter().copied(), LINEARIZABILITY_STEPS) {
        Judgement::Illegal(example) => of_key[example.stuck],
        Judgement::Linearizable(_) | Judgement::Unknown { .. } => *of_key.last()?,
    };
    let failure = Failure::new(NOT_LINEARIZABLE).with("key", &key).of_call(stuck.client.0, None);
    Some(complaint(failure, stuck))
}

/// Each script leaves all servers up, and no call under way.
fn settle(sim: &mut OnSim) -> Result {
    sim.act(Action::Heal);
    sim.act(Action::Late { link: None, permille: 0 });
    let end = sim.now() + PATIENCE;
    while !(sim.world.leader().is_some() && sim.world.replicas_agree()) {
        ensure(sim.step_until(end)?, || Failure::new(REPLICAS))?;
    }
    // Each proposed command is a Put of the empty key.
    if let Some(last) = (1..=sim.last_applied()).rev().find_map(|index| sim.command(index)) {
        let stored = sim.world.nodes()[0].server().store().get("");
        ensure(stored == Some(last), || failure(LOST_WRITE, &last))?;
    }
    let history = sim.world.history();
    ensure(history.iter().all(|call| call.answer.is_some()), || failure(HISTORY, &"incomplete"))?;
    let verdict = linearizability::check(history, LINEARIZABILITY_STEPS);
    ensure(verdict == Verdict::Linearizable, || failure(HISTORY, &format_args!("{verdict:?}")))
}

/// A failure with a fact that is not cut.
fn failure(word: &'static Word, text: &dyn fmt::Display) -> Failure {
    let mut failure = Failure::new(word);
    failure.sentence.facts.push(("text", Fact::name(text)));
    failure
}
