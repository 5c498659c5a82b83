//! The calls of the store's clients, and the history of what they see.

use super::tracing::Tracer;
use crate::call::{Call, Caller, Done, Trouble};
use crate::service::KeyValue;
use kvraft_engine::kv::{Answer, Command};
use kvraft_engine::rng::Rng;
use kvraft_replica::world::files::small;
use kvraft_replica::world::{Site, Workload};
use kvraft_sim::check::linearizability::{self as history, Outcome, Verdict, check_calls};
use std::collections::BTreeSet;
use std::ops::Range;

/// After this many calls the clients move on to a new key. A lost write then stays visible.
const CALLS_PER_KEY: u64 = 12;

#[derive(Default)]
pub struct Clients {
    /// Whether some values fill several sectors, also with zeros.
    has_long_values: bool,
    calls: u64,
    first_key: u64,
    /// The version of each write.
    versions: Vec<u64>,
    pub history: Vec<history::Call>,
    pub quota_bytes: u64,
    pub tracer: Option<Tracer>,
}

impl Workload for Clients {
    type Service = KeyValue;

    const IS_SMALL: bool = true;

    fn renew(&self, rng: &mut Rng) -> Self {
        Self { has_long_values: rng.chance(600), quota_bytes: 1 << 28, ..Self::default() }
    }

    fn service(&self) -> KeyValue {
        KeyValue { quota_bytes: self.quota_bytes }
    }

    fn next_call(&mut self, rng: &mut Rng, client: u64) -> Call {
        self.calls += 1;
        let number = self.calls;
        let key = format!("k{}", number / CALLS_PER_KEY + rng.below(2)).into();
        let length = if self.has_long_values && rng.chance(150) { rng.below(1_200) } else { 0 };
        let filling = if rng.chance(500) { "\0" } else { "v" }.repeat(small(length));
        let value = format!("{number}{filling},").into();
        let command = match rng.below(20) {
            0..7 => return Call::new(Command::get(key)),
            7..15 => Command::Append { key, value },
            15..19 => Command::Put { key, value },
            _ => Command::Delete { key },
        };
        Call::new(command).by(rng.chance(600).then_some(Caller { client, number }))
    }

    fn filler(&mut self, _: &mut Rng, bytes: usize) -> Call {
        Call::new(Command::Put { key: "burst".into(), value: "v".repeat(bytes).into() })
    }

    fn last_reads(&mut self, _: &mut Rng) -> Vec<Call> {
        let keys = self.first_key..self.calls / CALLS_PER_KEY + 2;
        keys.map(|key| Call::new(Command::get(format!("k{key}")))).collect()
    }

    /// The history leaves out a call that was refused, so the checker reports it if it has had an effect.
    fn record(&mut self, call: &Call, time: Range<u64>, result: Result<Done, Trouble>) {
        let (returned, outcome) = match result {
            Ok(done) => {
                if done.answer == Answer::Ok && done.version > 0 {
                    self.versions.push(done.version);
                }
                (Some(time.end), Outcome::Answered(done.answer))
            }
            Err(Trouble::Unknown) if !call.is_read() => (None, Outcome::Unknown),
            Err(_) => return,
        };
        let (process, command) = (self.history.len() as u64, call.command.clone());
        self.history.push(history::Call { process, command, call: time.start, returned, outcome });
    }

    fn judge(&mut self) {
        assert_eq!(check_calls(&self.history, 100_000_000), Verdict::Linearizable);
        let versions = &self.versions;
        assert_eq!(BTreeSet::from_iter(versions).len(), versions.len(), "a version repeats");
    }

    /// Moves on to keys that were never used.
    fn forget(&mut self) {
        self.history.clear();
        self.calls += 2 * CALLS_PER_KEY;
        self.first_key = self.calls / CALLS_PER_KEY;
    }

    fn before_step(&mut self, now: u64, sites: &mut [Site<KeyValue>]) {
        if let Some(tracer) = &mut self.tracer {
            tracer.trace(now, sites);
        }
    }
}
