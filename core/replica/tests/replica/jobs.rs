//! The simulation reaches the mistakes of a job queue with leases, and passes a correct one.

use kvraft_replica::{FailureKind, Rng, Simulation, StateMachine};
use serde::{Deserialize, Serialize};
use std::collections::{BTreeMap, HashSet};

#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
enum Mistake {
    AckPanics,
    LeasesTwice,
    IdsWrap,
    CommandChanges,
    OutputChanges,
}

#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
struct Jobs {
    last_id: u64,
    /// Each with the token of its lease.
    open: BTreeMap<u64, Option<u64>>,
    /// It is NaN while there are no jobs.
    leased_share: f32,
    tags: HashSet<u64>,
}

#[derive(Debug, PartialEq, Serialize, Deserialize)]
#[serde(untagged)]
enum Id {
    Job(u64),
    /// It is decoded as a job.
    Queue(u64),
}

#[derive(Debug, Serialize, Deserialize)]
enum Op {
    Push { tags: HashSet<u64> },
    Lease { token: u64 },
    Ack { id: Id, token: u64 },
}

impl StateMachine for Jobs {
    const NAME: &'static str = "jobs";
    type Command = (Option<Mistake>, Op);
    type Output = Option<Id>;
    type Query = ();
    type Answer = f32;
    type Snapshot = Self;

    fn apply(&mut self, (mistake, op): Self::Command) -> Option<Id> {
        let id = match op {
            Op::Push { tags } => {
                self.last_id += 1;
                self.last_id %= if mistake == Some(Mistake::IdsWrap) { 256 } else { u64::MAX };
                self.tags.extend(tags);
                self.open.insert(self.last_id, None);
                self.last_id
            }
            Op::Lease { token } => {
                let is_careless = mistake == Some(Mistake::LeasesTwice);
                let (id, lease) =
                    self.open.iter_mut().find(|(_, it)| it.is_none() || is_careless)?;
                *lease = Some(token);
                *id
            }
            Op::Ack { id: Id::Job(id) | Id::Queue(id), token } => {
                self.open.get(&id).filter(|lease| **lease == Some(token))?;
                assert_ne!(mistake, Some(Mistake::AckPanics), "a valid Ack");
                self.open.remove(&id);
                id
            }
        };
        let leased: f32 = self.open.values().flatten().map(|_| 1.0).sum();
        self.leased_share = leased / self.open.values().map(|_| 1.0).sum::<f32>();
        Some(if mistake == Some(Mistake::OutputChanges) { Id::Queue(id) } else { Id::Job(id) })
    }

    fn query(&self, (): ()) -> f32 {
        self.leased_share
    }

    fn snapshot(&self) -> Self {
        self.clone()
    }

    fn restore(snapshot: Self) -> Self {
        snapshot
    }
}

fn simulation(mistake: Option<Mistake>) -> Simulation<'static, Jobs> {
    let op = move |rng: &mut Rng, state: &Jobs| match state.open.first_key_value() {
        _ if rng.chance(250) => Op::Push { tags: (0..rng.below(6)).collect() },
        Some((&id, &Some(token))) if rng.chance(800) => {
            let kind = if mistake == Some(Mistake::CommandChanges) { Id::Queue } else { Id::Job };
            Op::Ack { id: kind(id), token }
        }
        _ => Op::Lease { token: rng.draw() },
    };
    Simulation::<Jobs>::with_state(move |rng, state| (mistake, op(rng, state)), |_, _| ())
        .command_invariant("only a free job is leased", |before, (_, op), output, _| {
            match (op, output) {
                (Op::Lease { .. }, Some(Id::Job(id))) => before.open[id].is_none(),
                _ => true,
            }
        })
        .command_invariant("ids only grow", |before, _, _, after| before.last_id <= after.last_id)
        .seeds(0..9)
}

#[test]
fn a_correct_queue_with_a_nan_and_hash_sets_passes_long_runs() {
    let seeds = 0..crate::seeds::scaled(1).into();
    let summary = simulation(None).seeds(seeds).commands(1_000).run().expect("it is correct");
    assert!(summary.calls > 1_000 * (summary.seeds.end - summary.seeds.start), "{summary}");
}

#[test]
fn each_mistake_is_found_and_named() {
    for (mistake, kind, words) in [
        (Mistake::AckPanics, FailureKind::Panic, "a valid Ack"),
        (Mistake::LeasesTwice, FailureKind::InvariantBroken, "only a free job"),
        (Mistake::CommandChanges, FailureKind::EncodingChangesValue, "a command changes"),
        (Mistake::OutputChanges, FailureKind::EncodingChangesValue, "an output changes"),
    ] {
        let failure = simulation(Some(mistake)).run().expect_err("it has one");
        assert!(failure.kind == kind && failure.message.contains(words), "{mistake:?}: {failure}");
    }
}

#[test]
#[ignore = "long: it shrinks a run of 1,200 commands"]
fn a_mistake_after_a_thousand_commands_is_found_and_named() {
    let failure = simulation(Some(Mistake::IdsWrap)).commands(1_200).run().expect_err("it has one");
    assert_eq!(failure.kind, FailureKind::InvariantBroken, "{failure}");
    assert!(failure.message.contains("ids only grow"), "{failure}");
}
