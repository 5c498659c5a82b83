//! The course's tests of the key/value service, without snapshots (4B) and with them (4C). Where
//! clients share keys, the judge of linearizability checks their history in the trace.

use super::failure::{self, Failure, Result, at_most, ensure};
use super::raft_lab::leader_and_followers;
use super::world::{ELECTION, NodeWorld};
use crate::kv::Command;

/// The length of a round of the generic test, in ms.
const ROUND: u64 = 5000;
/// The time after which a call to a majority counts as stuck, in seconds.
const PATIENCE: u64 = 20;

/// The options of the generic test.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Stress {
    Partitions,
    Restarts,
    SharedKeys,
}

fn put(key: &str, value: &str) -> Command {
    Command::Put { key: key.into(), value: value.into() }
}

fn append(key: &str, value: &str) -> Command {
    Command::Append { key: key.into(), value: value.into() }
}

fn finish(world: &mut NodeWorld<'_>, client: u32) -> Result {
    ensure(world.wait(1000 * PATIENCE, |world| !world.is_calling(client))?, || {
        Failure::new(failure::NO_REPLY).with("client", &client).with("seconds", &PATIENCE)
    })?;
    // The history must show that the next call begins after this one has returned.
    world.sleep(1)
}

fn complete(world: &mut NodeWorld<'_>, client: u32, command: Command) -> Result {
    world.call(client, command);
    finish(world, client)
}

/// Compares two values. A failure shows them from shortly before their first difference.
fn compare(client: u32, found: &str, expected: &str) -> Result {
    ensure(found == expected, || {
        let same =
            found.chars().zip(expected.chars()).take_while(|(one, other)| one == other).count();
        let skipped = same.saturating_sub(20);
        let end = |value: &str| -> String {
            (skipped > 0).then_some('…').into_iter().chain(value.chars().skip(skipped)).collect()
        };
        let failure = Failure::new(failure::WRONG_VALUE).with("client", &client);
        failure.with("found", &end(found)).with("expected", &end(expected))
    })
}

fn get(world: &mut NodeWorld<'_>, client: u32, key: &str) -> Result<String> {
    complete(world, client, Command::get(key))?;
    Ok(world.callers[client as usize].read.take().unwrap_or_default())
}

fn expect(world: &mut NodeWorld<'_>, client: u32, key: &str, value: &str) -> Result {
    compare(client, &get(world, client, key)?, value)
}

/// A client of the generic test.
#[derive(Default)]
struct Worker {
    client: u32,
    has_own_key: bool,
    writes: u64,
    /// All that it has appended: the value of its own key.
    appended: String,
}

impl Worker {
    fn check_read(&self, world: &mut NodeWorld<'_>) -> Result {
        match world.callers[self.client as usize].read.take() {
            Some(found) if self.has_own_key => compare(self.client, &found, &self.appended),
            _ => Ok(()),
        }
    }

    fn next_value(&mut self) -> String {
        self.writes += 1;
        let value = format!("{}.{};", self.client, self.writes);
        self.appended.push_str(&value);
        value
    }

    fn call(&mut self, world: &mut NodeWorld<'_>) {
        let key = if self.has_own_key {
            self.client.into()
        } else {
            world.rng.below(world.callers.len() as u64)
        };
        let key = format!("k{key}");
        let command = if world.rng.chance(500) {
            append(&key, &self.next_value())
        } else if !self.has_own_key && world.rng.chance(100) {
            put(&key, &self.next_value())
        } else {
            Command::get(key)
        };
        world.call(self.client, command);
    }
}

fn workers(world: &NodeWorld<'_>, has_own_key: bool) -> Vec<Worker> {
    (0..)
        .take(world.callers.len())
        .map(|client| Worker { client, has_own_key, ..Worker::default() })
        .collect()
}

pub fn generic(world: &mut NodeWorld<'_>, stress: &[Stress]) -> Result {
    let mut workers = workers(world, !stress.contains(&Stress::SharedKeys));
    // Clients rest between calls, so that a test has about as many operations as in the course.
    let eagerness = 1000 / (2 + u32::try_from(workers.len()).expect("they are few"));
    for _ in 0..3 {
        let (end, mut split) = (world.now + ROUND, world.now + ELECTION);
        while world.now < end {
            if stress.contains(&Stress::Partitions) && world.now >= split {
                let side: Vec<u32> = world.all().filter(|_| world.rng.chance(500)).collect();
                world.partition(&side);
                split += world.rng.between(1000, 1200);
            }
            for worker in &mut workers {
                if !world.is_calling(worker.client) && world.rng.chance(eagerness) {
                    worker.check_read(world)?;
                    worker.call(world);
                }
            }
            world.sleep(10)?;
        }
        if stress.contains(&Stress::Partitions) {
            world.partition(&[]);
            world.sleep(ELECTION)?;
        }
        if stress.contains(&Stress::Restarts) {
            world.restart_all(ELECTION)?;
        }
        for worker in &workers {
            finish(world, worker.client)?;
            worker.check_read(world)?;
            complete(world, worker.client, Command::get(format!("k{}", worker.client)))?;
            worker.check_read(world)?;
        }
        world.check_log_sizes()?;
    }
    Ok(())
}

pub fn speed(world: &mut NodeWorld<'_>) -> Result {
    // The first call waits for an election.
    expect(world, 0, "x", "")?;
    let (start, mut worker) = (world.now, Worker::default());
    (0..1000).try_for_each(|_| complete(world, 0, append("x", &worker.next_value())))?;
    at_most(usize::try_from((world.now - start) / 1000).unwrap_or(usize::MAX), 33, failure::SLOW)?;
    expect(world, 0, "x", &worker.appended)
}

pub fn one_key(world: &mut NodeWorld<'_>) -> Result {
    let mut workers = workers(world, false);
    for _ in 0..10 {
        for worker in &mut workers {
            finish(world, worker.client)?;
            world.call(worker.client, append("x", &worker.next_value()));
        }
    }
    workers.iter().try_for_each(|worker| finish(world, worker.client))?;
    let found = get(world, 0, "x")?;
    workers.iter().try_for_each(|Worker { client, appended, .. }| {
        let own =
            found.split_inclusive(';').filter(|value| value.starts_with(&format!("{client}.")));
        compare(0, &own.collect::<String>(), appended)
    })
}

pub fn one_partition(world: &mut NodeWorld<'_>) -> Result {
    let [in_majority, putting, getting] = [0, 1, 2];
    complete(world, in_majority, put("x", "13"))?;
    let minority: [u32; 2] = leader_and_followers(world)?;
    world.partition(&minority);
    for (caller, side) in world.callers.iter_mut().zip([0, 1, 1]) {
        caller.side = Some(side);
    }
    complete(world, in_majority, put("x", "14"))?;
    expect(world, in_majority, "x", "14")?;
    world.call(putting, put("x", "15"));
    world.call(getting, Command::get("x"));
    // The time is enough for a Clerk to ask each server.
    world.sleep(2 * ELECTION)?;
    for client in [putting, getting] {
        ensure(world.is_calling(client), || {
            Failure::new(failure::MINORITY_REPLY).with("client", &client)
        })?;
    }
    expect(world, in_majority, "x", "14")?;
    complete(world, in_majority, put("x", "16"))?;
    expect(world, in_majority, "x", "16")?;
    world.partition(&[]);
    for caller in &mut world.callers {
        caller.side = None;
    }
    finish(world, putting)?;
    finish(world, getting)?;
    expect(world, in_majority, "x", "15")
}

pub fn snapshot_rpc(world: &mut NodeWorld<'_>) -> Result {
    complete(world, 0, put("a", "A"))?;
    world.callers[0].side = Some(0);
    world.partition(&[2]);
    (0..50).map(|n| n.to_string()).try_for_each(|n| complete(world, 0, put(&n, &n)))?;
    world.sleep(ELECTION)?;
    complete(world, 0, put("b", "B"))?;
    world.check_log_sizes()?;
    // S2 lacks entries that are no longer in any log, and there is no majority without it.
    world.partition(&[1]);
    complete(world, 0, put("c", "C"))?;
    for (key, value) in [("a", "A"), ("b", "B"), ("1", "1"), ("49", "49")] {
        expect(world, 0, key, value)?;
    }
    world.partition(&[]);
    expect(world, 0, "c", "C")
}

pub fn snapshot_size(world: &mut NodeWorld<'_>) -> Result {
    for value in ["0", "1"].repeat(200) {
        complete(world, 0, put("x", value))?;
        expect(world, 0, "x", value)?;
    }
    world.check_log_sizes()?;
    world.all().try_for_each(|server| {
        let size =
            world.machine(server).saved.snapshot.as_ref().map_or(0, |snapshot| snapshot.data.len());
        at_most(size, 500, failure::LARGE_SNAPSHOT).map_err(|failure| failure.of(server))
    })
}
