//! The calm after the faults. Only here does a node owe progress.

use crate::course::cluster::Cluster;
use crate::kv::Command;
use crate::node::failure::{self, Failure, Result, ensure};
use crate::node::world::NodeWorld;

/// The time for each demand, in ms: three times the course's. It is enough for a leader that backs
/// up by one entry with each heartbeat.
const PATIENCE: u64 = 30_000;
/// The time after which another command is offered, as in the course, in ms.
const RETRY: u64 = 2000;
/// The time after which a command is offered again if no server has accepted it, in ms.
const POLL: u64 = 50;

/// The keys that clients use.
pub const KEYS: [&str; 2] = ["x", "y"];

/// Demands a leader; with a log, also that all servers apply a new command, or that all clients are served.
pub fn demand_progress(world: &mut NodeWorld<'_>, has_log: bool) -> Result {
    if !has_log {
        let has_leader = wait(world, PATIENCE, |world| !world.leaders().is_empty())?;
        return ensure(has_leader, || Failure::new(failure::NO_LEADER));
    }
    let index = if world.callers.is_empty() { commit(world)? } else { serve(world)? };
    let lags = |world: &NodeWorld<'_>| world.all().find(|server| world.applied(*server) < index);
    wait(world, PATIENCE, |world| lags(world).is_none())?;
    lags(world).map_or(Ok(()), |server| {
        let failure = Failure::new(failure::LEFT_BEHIND).with("seconds", &(PATIENCE / 1000));
        Err(failure.with("index", &index).with("applied", &world.applied(server)).of(server))
    })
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

/// Offers commands until a server applies one. Returns its index.
fn commit(world: &mut NodeWorld<'_>) -> Result<u64> {
    let (end, mut accepted, mut refuser) = (world.now + PATIENCE, Vec::new(), None);
    while world.now < end {
        let mut pause = POLL;
        for leader in world.leaders() {
            let command = world.new_command();
            if let Some(index) = world.offer(leader, &command, None)? {
                accepted.push((index, command));
                pause = RETRY;
                break;
            }
            refuser = Some(leader);
        }
        let applied = |world: &NodeWorld<'_>| {
            let mut accepted = accepted.iter();
            accepted
                .find(|(index, command)| world.command(*index) == Some(command))
                .map(|one| one.0)
        };
        wait(world, pause, |world| applied(world).is_some())?;
        if let Some(index) = applied(world) {
            return Ok(index);
        }
    }
    Err(match refuser {
        _ if !accepted.is_empty() => {
            Failure::new(failure::NO_COMMIT).with("seconds", &(PATIENCE / 1000))
        }
        Some(leader) => Failure::new(failure::REFUSED).of(leader),
        None => Failure::new(failure::NO_LEADER),
    })
}

/// Lets the calls under way return, and then writes and reads, so that the history shows what is
/// lost or doubled. Returns the last index that a server has applied.
fn serve(world: &mut NodeWorld<'_>) -> Result<u64> {
    let finish = |world: &mut NodeWorld<'_>| {
        let clients = (0..).take(world.callers.len());
        let waits =
            |world: &NodeWorld<'_>| clients.clone().find(|client| world.is_calling(*client));
        wait(world, PATIENCE, |world| waits(world).is_none())?;
        if let Some(client) = waits(world) {
            let failure = Failure::new(failure::NO_REPLY).with("client", &client);
            return Err(failure.with("seconds", &(PATIENCE / 1000)));
        }
        // The history must show that the next call begins after these have returned.
        wait(world, 1, |_| false).map(drop)
    };
    finish(world)?;
    let write =
        Command::Append { key: KEYS[0].into(), value: format!("{};", world.new_command()).into() };
    for command in [write].into_iter().chain(KEYS.map(Command::get)) {
        world.call(0, command);
        finish(world)?;
    }
    Ok(world.last_applied())
}
