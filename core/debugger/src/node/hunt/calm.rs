//! The calm after the faults. Only here does a node owe progress.

use crate::node::failure::{self, Failure, Result, ensure};
use crate::node::world::NodeWorld;
use kvraft_engine::kv::Command;
use kvraft_engine::sentence::Word;
use kvraft_sim::course::cluster::Cluster;

/// The time for each demand, in ms: three times the course's. It is enough for a leader that backs
/// up by one entry with each heartbeat.
const PATIENCE: u64 = 30_000;
/// The maximum number of commands or calls for which that holds. A long log gets more time.
pub const WORK_MAX: u64 = 80;
/// The time after which another command is offered, as in the course, in ms.
const RETRY: u64 = 2000;
/// The time after which a command is offered again if no server has accepted it, in ms.
const POLL: u64 = 50;

/// The keys that clients use.
pub const KEYS: [&str; 2] = ["x", "y"];
/// The key of a long value. Nothing overwrites it, so it stays in all snapshots.
pub const LONG_KEY: &str = "long";

/// Demands a leader; with a log, also that all servers apply a new command, or that all clients are served.
pub fn demand_progress(world: &mut NodeWorld<'_>, has_log: bool) -> Result {
    if !has_log {
        let has_leader = wait(world, PATIENCE, |world| !world.leaders().is_empty())?;
        return ensure(has_leader, || Failure::new(failure::NO_LEADER));
    }
    if world.callers.is_empty() { agree(world) } else { serve(world) }
}

/// Lets time pass until a condition holds, for `most` ms at most. Returns whether it holds.
fn wait(
    world: &mut NodeWorld<'_>,
    most: u64,
    holds: impl Fn(&NodeWorld<'_>) -> bool,
) -> Result<bool> {
    let end = world.now + most;
    while !holds(world) && world.handle_next(end)? {}
    Ok(holds(world))
}

/// Offers commands until all servers have applied one. The first that is applied somewhere is not
/// enough: a later leader without a no-op tells of its commit only with a command of its own.
fn agree(world: &mut NodeWorld<'_>) -> Result {
    let mut offers = Offers::default();
    if !offers.until(world, |world, offers| offers.applied(world).is_some())? {
        return Err(match offers.refuser {
            _ if !offers.accepted.is_empty() => in_time(failure::NO_COMMIT),
            Some(leader) => Failure::new(failure::REFUSED).of(leader),
            None => Failure::new(failure::NO_LEADER),
        });
    }
    let index = offers.applied(world).expect("one was applied");
    let lags = |world: &NodeWorld<'_>| world.all().find(|server| world.applied(*server) < index);
    offers.until(world, |world, _| lags(world).is_none())?;
    lags(world).map_or(Ok(()), |server| {
        let failure = in_time(failure::LEFT_BEHIND).with("index", &index);
        Err(failure.with("applied", &world.applied(server)).of(server))
    })
}

fn patience(world: &NodeWorld<'_>) -> u64 {
    PATIENCE * (WORK_MAX + world.burst) / WORK_MAX
}

fn in_time(text: &'static Word) -> Failure {
    Failure::new(text).with("seconds", &(PATIENCE / 1000))
}

/// The commands of the calm.
#[derive(Default)]
struct Offers {
    /// Those that a leader has accepted, with their indexes.
    accepted: Vec<(u64, String)>,
    /// The last leader that has refused one.
    refuser: Option<u32>,
    /// The time of the next.
    due: u64,
}

impl Offers {
    /// The index of one that a server has applied.
    fn applied(&self, world: &NodeWorld<'_>) -> Option<u64> {
        let is_applied = |(index, command): &&(u64, String)| world.command(*index) == Some(command);
        self.accepted.iter().find(is_applied).map(|(index, _)| *index)
    }

    /// Goes on until a condition holds, for [`PATIENCE`] at most. Returns whether it holds.
    fn until(
        &mut self,
        world: &mut NodeWorld<'_>,
        holds: impl Fn(&NodeWorld<'_>, &Self) -> bool,
    ) -> Result<bool> {
        let end = world.now + patience(world);
        while !wait(world, self.due.saturating_sub(world.now), |world| holds(world, self))? {
            if world.now >= end {
                return Ok(false);
            }
            self.due = world.now + POLL;
            for leader in world.leaders() {
                let command = world.new_command();
                if let Some(index) = world.offer(leader, &command, None)? {
                    self.accepted.push((index, command));
                    self.due = world.now + RETRY;
                    break;
                }
                self.refuser = Some(leader);
            }
        }
        Ok(true)
    }
}

/// Lets the calls under way return, and then writes and reads, so that the history shows what is
/// lost or doubled.
fn serve(world: &mut NodeWorld<'_>) -> Result {
    let finish = |world: &mut NodeWorld<'_>| {
        let clients = (0..).take(world.callers.len());
        let waits =
            |world: &NodeWorld<'_>| clients.clone().find(|client| world.is_calling(*client));
        wait(world, patience(world), |world| waits(world).is_none())?;
        if let Some(client) = waits(world) {
            return Err(in_time(failure::NO_REPLY).with("client", &client));
        }
        // The history must show that the next call begins after these have returned.
        wait(world, 1, |_| false).map(drop)
    };
    finish(world)?;
    let write =
        Command::Append { key: KEYS[0].into(), value: format!("{};", world.new_command()).into() };
    let long = (!world.ledger.padding.is_empty()).then(|| Command::get(LONG_KEY));
    for command in [write].into_iter().chain(KEYS.map(Command::get)).chain(long) {
        world.call(0, command);
        finish(world)?;
    }
    Ok(())
}
