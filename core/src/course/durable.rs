//! The course's tests of persistence (3C) and of snapshots (3D). The ledger sees to it that no applied
//! command is lost.

use super::failure::Result;
use super::raft_lab::leader_and_followers;
use super::world::{ELECTION, NodeWorld};

pub fn persist_1(world: &mut NodeWorld<'_>) -> Result {
    world.one(3)?;
    world.restart_all(0)?;
    world.one(3)?;
    let leader = world.one_leader()?;
    world.restart(leader)?;
    world.one(3)?;
    // First the leader misses a command, then a follower.
    for place in 0..2 {
        let victim = leader_and_followers::<2>(world)?[place];
        world.disconnect(&[victim]);
        world.one(2)?;
        world.restart(victim)?;
        world.one(3)?;
    }
    Ok(())
}

pub fn persist_2(world: &mut NodeWorld<'_>) -> Result {
    for _ in 0..5 {
        world.one(5)?;
        let [leader, first, second, third, fourth] = leader_and_followers(world)?;
        world.disconnect(&[first, second]);
        world.one(3)?;
        world.disconnect(&[leader, third, fourth]);
        world.restart(first)?;
        world.restart(second)?;
        world.sleep(ELECTION)?;
        world.restart(third)?;
        world.one(3)?;
        world.connect(&[leader, fourth]);
    }
    world.one(5)
}

pub fn persist_3(world: &mut NodeWorld<'_>) -> Result {
    world.one(3)?;
    let [leader, follower, behind] = leader_and_followers(world)?;
    world.disconnect(&[behind]);
    world.one(2)?;
    world.crash(follower);
    world.restart(leader)?;
    world.connect(&[behind]);
    world.one(2)?;
    world.revive(follower)?;
    world.one(3)
}

/// Offers each server a command. Returns the last connected one that accepts.
fn start_everywhere(world: &mut NodeWorld<'_>) -> Result<Option<u32>> {
    let mut leader = None;
    for server in world.all() {
        if !world.start(server, 1)?.is_empty() && world.machine(server).side.is_some() {
            leader = Some(server);
        }
    }
    Ok(leader)
}

/// On a reliable network, leaders crash. On an unreliable one they are disconnected, and responses come late.
pub fn figure_8(world: &mut NodeWorld<'_>) -> Result {
    let is_unreliable = world.network.is_unreliable;
    world.one(1)?;
    for round in 0..1000 {
        world.network.reorders = is_unreliable && round >= 200;
        let leader = start_everywhere(world)?;
        let most = if world.rng.chance(100) { ELECTION / 2 } else { 13 };
        let pause = world.rng.below(most);
        world.sleep(pause)?;
        match leader {
            Some(leader) if !is_unreliable => world.crash(leader),
            Some(leader) if world.rng.chance(500) => world.disconnect(&[leader]),
            _ => {}
        }
        if world.reachable().len() < 3 {
            let server = world.any_server();
            world.revive(server)?;
        }
    }
    // The course goes on holding responses back. Then a correct Raft misses the deadline with some seeds.
    world.network.reorders = false;
    world.revive_all()?;
    world.one(5)
}

pub fn unreliable_agree(world: &mut NodeWorld<'_>) -> Result {
    for _ in 0..50 {
        for _ in 0..4 {
            start_everywhere(world)?;
        }
        world.one(1)?;
    }
    world.network.is_unreliable = false;
    world.one(5)
}

pub fn churn(world: &mut NodeWorld<'_>) -> Result {
    for _ in 0..20 {
        let [cut, revived, crashed] = [(); 3].map(|()| world.any_server());
        if world.rng.chance(200) {
            world.disconnect(&[cut]);
        }
        if world.rng.chance(500) {
            world.revive(revived)?;
        }
        if world.rng.chance(200) {
            world.crash(crashed);
        }
        let end = world.now + 7 * ELECTION / 10;
        while world.now < end {
            start_everywhere(world)?;
            let pause = world.rng.below(80);
            world.sleep(pause)?;
        }
    }
    world.network.is_unreliable = false;
    world.revive_all()?;
    world.sleep(ELECTION)?;
    world.one(5)
}

/// Thirty rounds in which `harm` is done to one server while the others go on.
fn snapshots<'a>(world: &mut NodeWorld<'a>, harm: fn(&mut NodeWorld<'a>, u32)) -> Result {
    world.one(3)?;
    for round in 0..30 {
        let [leader, follower] = leader_and_followers(world)?;
        harm(world, if round % 3 == 1 { leader } else { follower });
        let count = world.reachable().len();
        world.one(count)?;
        if let Some(leader) = world.leader()? {
            let commands = world.rng.between(5, 14);
            world.start(leader, commands)?;
        }
        world.one(count)?;
        world.check_log_sizes()?;
        world.revive_all()?;
        world.one(3)?;
    }
    Ok(())
}

pub fn snapshot_basic(world: &mut NodeWorld<'_>) -> Result {
    snapshots(world, |_, _| {})
}

pub fn snapshot_install(world: &mut NodeWorld<'_>) -> Result {
    snapshots(world, |world, victim| world.disconnect(&[victim]))
}

pub fn snapshot_crash(world: &mut NodeWorld<'_>) -> Result {
    snapshots(world, NodeWorld::crash)
}

pub fn snapshot_all_crash(world: &mut NodeWorld<'_>) -> Result {
    for _ in 0..5 {
        (0..world.rng.between(6, 15)).try_for_each(|_| world.one(3))?;
        world.restart_all(0)?;
        world.one(3)?;
    }
    world.check_log_sizes()
}

pub fn snapshot_init(world: &mut NodeWorld<'_>) -> Result {
    (0..21).try_for_each(|_| world.one(3))?;
    // The write after the first restart must not lose the snapshot.
    for _ in 0..2 {
        world.restart_all(0)?;
        world.one(3)?;
    }
    world.check_log_sizes()
}
