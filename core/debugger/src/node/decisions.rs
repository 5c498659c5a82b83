//! The numbers of a run's decisions, and those of them that stay on.

use crate::hunt::Fault;
use kvraft_engine::rng::Rng;
use std::collections::{BTreeMap, BTreeSet};

/// The length of a slot of time, in ms.
pub const SLOT: u64 = 100;

/// What a decision is about.
#[derive(Clone, Copy)]
pub enum Topic {
    Fault(Fault),
    /// A command, or the call of a client.
    Work,
    FiveServers,
    LongLog,
    LargeSnapshots,
    /// The `random` of a line. It is no decision, but has dice of its own.
    Random,
}

/// A number is made of a topic, a place, a slot of time, and the count of earlier such decisions. So
/// it keeps its meaning when other decisions are switched off.
pub struct Decisions {
    rng: Rng,
    /// Those that stay on; none for all.
    only: Option<BTreeSet<u64>>,
    /// For each topic, place and slot, the count of its decisions so far.
    counts: BTreeMap<u64, u64>,
}

impl Decisions {
    pub fn new(seed: u64, only: Option<&[u64]>) -> Self {
        let only = only.map(|only| only.iter().copied().collect());
        Self { rng: Rng::new(seed).fork(4), only, counts: BTreeMap::new() }
    }

    /// The next number. `place` is below 2,048.
    pub fn next(&mut self, topic: Topic, place: u32, now: u64) -> u64 {
        let topic = match topic {
            Topic::Fault(fault) => fault as u64,
            Topic::LongLog => 27,
            Topic::LargeSnapshots => 28,
            Topic::Work => 29,
            Topic::FiveServers => 30,
            Topic::Random => 31,
        };
        let first = (now / SLOT % 4096) << 16 | u64::from(place) << 5 | topic;
        let count = self.counts.entry(first).or_default();
        *count += 1;
        (*count - 1) << 28 | first
    }

    /// The next number for a message. That of each of its faults is higher by the fault's position in
    /// [`Fault::ALL`].
    pub fn next_message(&mut self, place: u32, now: u64) -> u64 {
        self.next(Topic::Fault(Fault::ALL[0]), place, now)
    }

    pub fn dice(&self, number: u64) -> Rng {
        self.rng.fork(number)
    }

    /// Whether the list of a shrunk run names a decision; none without a list.
    pub fn is_listed(&self, number: u64) -> Option<bool> {
        self.only.as_ref().map(|only| only.contains(&number))
    }

    /// The dice of a decision, if it is on and they fall for it with this chance in a thousand.
    pub fn roll(&self, number: u64, permille: u32) -> Option<Rng> {
        (permille > 0 && self.is_listed(number) != Some(false)).then_some(())?;
        let mut dice = self.dice(number);
        dice.chance(permille).then_some(dice)
    }
}
