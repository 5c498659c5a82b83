//! The course's tests of the key/value service, without snapshots (4B) and with them (4C). Where
//! clients share keys, the judge of linearizability checks their history.

use super::cluster::Limits;
use super::failure::{self, Failure, Mismatch, Result, at_most, ensure};
use super::raft::leader_and_followers;
use super::tester::{ELECTION, Tester};
use crate::check::linearizability::prefix::is_same;
use kvraft_engine::kv::{Command, Text};

/// The length of a round of the generic test, in ms.
const ROUND: u64 = 5000;
/// The time after which a call to a majority counts as stuck, in ms.
pub const PATIENCE: u64 = 20_000;

/// The options of the generic test.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Stress {
    /// Whether the servers are repeatedly split into two sides.
    pub partitions: bool,
    /// Whether all servers crash at the end of each round.
    pub restarts: bool,
    /// Whether each call is for a random key instead of the client's own.
    pub shared_keys: bool,
}

fn put(key: &str, value: &str) -> Command {
    Command::Put { key: key.into(), value: value.into() }
}

fn append(key: &str, value: &str) -> Command {
    Command::Append { key: key.into(), value: value.into() }
}

fn finish(tester: &mut Tester<'_>, client: u32) -> Result {
    finish_by(tester, client, tester.cluster.now(), PATIENCE)
}

/// Demands that a client's call returns within `patience` ms after `since`.
fn finish_by(tester: &mut Tester<'_>, client: u32, since: u64, patience: u64) -> Result {
    let left = (since + patience).saturating_sub(tester.cluster.now());
    ensure(tester.wait(left, |tester| !tester.cluster.is_calling(client))?, || {
        tester.of_client(failure::NO_REPLY, client).with("seconds", &(patience / 1000))
    })?;
    // The history must show that the next call begins after this one has returned.
    tester.sleep(1)
}

fn complete(tester: &mut Tester<'_>, client: u32, command: Command) -> Result {
    tester.cluster.call(client, command);
    finish(tester, client)
}

/// Compares two values. A failure shows them from shortly before their first difference.
fn compare(tester: &Tester<'_>, client: u32, found: &str, expected: &str) -> Result {
    ensure(is_same(found, expected), || {
        let same =
            found.chars().zip(expected.chars()).take_while(|(one, other)| one == other).count();
        let skipped = same.saturating_sub(20);
        let end = |value: &str| -> String {
            (skipped > 0).then_some('…').into_iter().chain(value.chars().skip(skipped)).collect()
        };
        let mismatch = Some(Mismatch::of(found, expected));
        let failure = Failure::new(failure::WRONG_VALUE).of_call(tester.id(client), mismatch);
        failure.with("found", &end(found)).with("expected", &end(expected))
    })
}

fn get(tester: &mut Tester<'_>, client: u32, key: &str) -> Result<Text> {
    complete(tester, client, Command::get(key))?;
    Ok(tester.cluster.take_read(client).unwrap_or_default())
}

fn expect(tester: &mut Tester<'_>, client: u32, key: &str, value: &str) -> Result {
    let found = get(tester, client, key)?;
    compare(tester, client, &found, value)
}

/// A client of the generic test.
#[derive(Default)]
struct Worker {
    client: u32,
    /// The number that it shows, also in its key and its values.
    id: u32,
    has_own_key: bool,
    writes: u64,
    /// All that it has appended: the value of its own key.
    appended: String,
}

impl Worker {
    fn check_read(&self, tester: &mut Tester<'_>) -> Result {
        match tester.cluster.take_read(self.client) {
            Some(found) if self.has_own_key => compare(tester, self.client, &found, &self.appended),
            _ => Ok(()),
        }
    }

    fn next_value(&mut self) -> String {
        self.writes += 1;
        let value = format!("{}.{};", self.id, self.writes);
        self.appended.push_str(&value);
        value
    }

    fn call(&mut self, tester: &mut Tester<'_>) {
        let key = if self.has_own_key {
            self.id.into()
        } else {
            tester.rng.below(tester.clients.into()) + u64::from(tester.id(0))
        };
        let key = format!("k{key}");
        let command = if tester.rng.chance(500) {
            append(&key, &self.next_value())
        } else if !self.has_own_key && tester.rng.chance(100) {
            put(&key, &self.next_value())
        } else {
            Command::get(key)
        };
        tester.cluster.call(self.client, command);
    }
}

fn workers(tester: &Tester<'_>, has_own_key: bool) -> Vec<Worker> {
    let worker =
        |client| Worker { client, id: tester.id(client), has_own_key, ..Worker::default() };
    (0..tester.clients).map(worker).collect()
}

pub fn generic(tester: &mut Tester<'_>, stress: Stress) -> Result {
    let mut workers = workers(tester, !stress.shared_keys);
    let Limits { call_every, call_chance, .. } = tester.limits;
    for _ in 0..3 {
        // With partitions, a calm second comes before the round.
        let mut split = tester.cluster.now() + ELECTION;
        let end = ROUND + if stress.partitions { split } else { tester.cluster.now() };
        while tester.cluster.now() < end {
            if stress.partitions && tester.cluster.now() >= split {
                let side: Vec<u32> = tester.all().filter(|_| tester.rng.chance(500)).collect();
                tester.partition(&side);
                split += tester.rng.between(1000, 1200);
            }
            for worker in &mut workers {
                if !tester.cluster.is_calling(worker.client) && tester.rng.chance(call_chance) {
                    worker.check_read(tester)?;
                    worker.call(tester);
                }
            }
            tester.sleep(call_every)?;
        }
        if stress.partitions {
            tester.partition(&[]);
            tester.sleep(ELECTION)?;
        }
        if stress.restarts {
            tester.restart_all(ELECTION)?;
        }
        for worker in &workers {
            finish(tester, worker.client)?;
            worker.check_read(tester)?;
            complete(tester, worker.client, Command::get(format!("k{}", worker.id)))?;
            worker.check_read(tester)?;
        }
        tester.check_log_sizes()?;
    }
    Ok(())
}

pub fn speed(tester: &mut Tester<'_>) -> Result {
    // The first call waits for an election.
    expect(tester, 0, "x", "")?;
    let (start, mut worker) =
        (tester.cluster.now(), Worker { id: tester.id(0), ..Worker::default() });
    (0..1000).try_for_each(|_| complete(tester, 0, append("x", &worker.next_value())))?;
    at_most(
        usize::try_from((tester.cluster.now() - start) / 1000).unwrap_or(usize::MAX),
        33,
        failure::SLOW,
    )?;
    expect(tester, 0, "x", &worker.appended)
}

pub fn one_key(tester: &mut Tester<'_>) -> Result {
    let mut workers = workers(tester, false);
    for _ in 0..10 {
        for worker in &mut workers {
            finish(tester, worker.client)?;
            tester.cluster.call(worker.client, append("x", &worker.next_value()));
        }
    }
    workers.iter().try_for_each(|worker| finish(tester, worker.client))?;
    let found = get(tester, 0, "x")?;
    workers.iter().try_for_each(|Worker { id, appended, .. }| {
        // The value as it would be if this client's Appends were right. The others may be in any place.
        let (prefix, mut own) = (format!("{id}."), appended.split_inclusive(';').peekable());
        let mut expected: String = found
            .split_inclusive(';')
            .filter(|value| !value.starts_with(&prefix) || own.next_if_eq(value).is_some())
            .collect();
        expected.extend(own);
        compare(tester, 0, &found, &expected)
    })?;
    // Nothing else is in it.
    let length = workers.iter().map(|worker| worker.appended.len()).sum();
    compare(tester, 0, &found, found.get(..length).unwrap_or_default())
}

pub fn one_partition(tester: &mut Tester<'_>) -> Result {
    let [in_majority, putting, getting] = [0, 1, 2];
    complete(tester, in_majority, put("x", "13"))?;
    let minority: [u32; 2] = leader_and_followers(tester)?;
    tester.partition(&minority);
    for (client, side) in [(in_majority, 0), (putting, 1), (getting, 1)] {
        tester.cluster.attach(client, Some(side));
    }

    tester.cluster.begin_stage();
    complete(tester, in_majority, put("x", "14"))?;
    expect(tester, in_majority, "x", "14")?;

    tester.cluster.begin_stage();
    tester.cluster.call(putting, put("x", "15"));
    tester.cluster.call(getting, Command::get("x"));
    // The time is enough for a Clerk to ask each server.
    tester.sleep(2 * ELECTION)?;
    for client in [putting, getting] {
        ensure(tester.cluster.is_calling(client), || {
            tester.of_client(failure::MINORITY_REPLY, client)
        })?;
    }
    expect(tester, in_majority, "x", "14")?;
    complete(tester, in_majority, put("x", "16"))?;
    expect(tester, in_majority, "x", "16")?;

    tester.cluster.begin_stage();
    tester.partition(&[]);
    (0..3).for_each(|client| tester.cluster.attach(client, None));
    let healed = tester.cluster.now();
    finish_by(tester, putting, healed, 4 * ELECTION)?;
    finish_by(tester, getting, healed, 4 * ELECTION)?;
    expect(tester, in_majority, "x", "15")
}

pub fn snapshot_rpc(tester: &mut Tester<'_>) -> Result {
    complete(tester, 0, put("a", "A"))?;
    expect(tester, 0, "a", "A")?;
    tester.cluster.attach(0, Some(0));
    tester.partition(&[2]);
    (0..50).map(|n| n.to_string()).try_for_each(|n| complete(tester, 0, put(&n, &n)))?;
    tester.sleep(ELECTION)?;
    complete(tester, 0, put("b", "B"))?;
    tester.check_log_sizes()?;
    // S2 lacks entries that are no longer in any log, and there is no majority without it.
    tester.partition(&[1]);
    complete(tester, 0, put("c", "C"))?;
    complete(tester, 0, put("d", "D"))?;
    for (key, value) in [("a", "A"), ("b", "B"), ("1", "1"), ("49", "49"), ("c", "C")] {
        expect(tester, 0, key, value)?;
    }
    let has_snapshot = tester.cluster.storage(2).snapshot.is_some();
    ensure(has_snapshot, || tester.of_server(failure::NO_SNAPSHOT, 2))?;
    tester.partition(&[]);
    complete(tester, 0, put("e", "E"))?;
    let values = [("c", "C"), ("e", "E"), ("1", "1")];
    values.into_iter().try_for_each(|(key, value)| expect(tester, 0, key, value))
}

pub fn snapshot_size(tester: &mut Tester<'_>) -> Result {
    for value in ["0", "1"].repeat(200) {
        complete(tester, 0, put("x", value))?;
        expect(tester, 0, "x", value)?;
    }
    tester.check_log_sizes()?;
    tester.all().try_for_each(|server| {
        let size = tester.cluster.storage(server).snapshot.unwrap_or_default();
        at_most(size, 500, failure::LARGE_SNAPSHOT).map_err(|failure| failure.of(tester.id(server)))
    })
}
