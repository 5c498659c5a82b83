//! The course's tests of elections (3A) and of the log (3B). None expects a certain index, so a
//! leader may append a no-op.

use super::failure::{self, Failure, Result, at_most, ensure};
use super::world::{ELECTION, NodeWorld};

/// Not the course's: it demands only that the nodes speak the protocol, also after a restart.
pub fn hello(world: &mut NodeWorld<'_>) -> Result {
    for _ in 0..2 {
        let before = world.traffic.responses;
        let is_heard = world.wait(5 * ELECTION, |world| world.traffic.responses >= before + 2)?;
        ensure(is_heard, || Failure::new(failure::SILENT))?;
        world.start(0, 1)?;
        world.restart_all(100)?;
    }
    Ok(())
}

pub fn initial_election(world: &mut NodeWorld<'_>) -> Result {
    world.one_leader()?;
    world.sleep(50)?;
    let term = world.memory(0).term();
    let differs = world.wait(2 * ELECTION, |world| {
        world.all().any(|server| world.memory(server).term() != term)
    })?;
    ensure(!differs, || Failure::new(failure::TERMS))?;
    world.one_leader().map(drop)
}

pub fn re_election(world: &mut NodeWorld<'_>) -> Result {
    let first = world.one_leader()?;
    world.disconnect(&[first]);
    world.one_leader()?;
    world.connect(&[first]);
    let [second, other] = leader_and_followers(world)?;
    world.disconnect(&[second, other]);
    world.sleep(2 * ELECTION)?;
    if let Some(leader) = world.leader()? {
        return Err(Failure::new(failure::MINORITY_LEADER).of(leader));
    }
    world.connect(&[other]);
    world.one_leader()?;
    world.connect(&[second]);
    world.one_leader().map(drop)
}

/// The leader, and the servers after it.
pub fn leader_and_followers<const N: usize>(world: &mut NodeWorld<'_>) -> Result<[u32; N]> {
    let leader = world.one_leader()?;
    Ok(world.ring_from(leader))
}

pub fn many_elections(world: &mut NodeWorld<'_>) -> Result {
    world.one_leader()?;
    for _ in 0..9 {
        let cut = [(); 3].map(|()| world.any_server());
        world.disconnect(&cut);
        world.one_leader()?;
        world.connect(&cut);
    }
    world.one_leader().map(drop)
}

pub fn basic_agree(world: &mut NodeWorld<'_>) -> Result {
    (0..3).try_for_each(|_| world.one(3))
}

pub fn rpc_bytes(world: &mut NodeWorld<'_>) -> Result {
    world.one(3)?;
    let before = world.traffic.bytes;
    for _ in 0..10 {
        let command = format!("{:x<5000}", world.new_command());
        world.agree_on(&command, 3)?;
    }
    at_most(world.traffic.bytes - before, 3 * 10 * 5000 + 50_000, failure::MANY_BYTES)
}

/// Two of three servers agree, now and after an election timeout.
fn two_agree(world: &mut NodeWorld<'_>) -> Result {
    world.one(2)?;
    world.sleep(ELECTION)?;
    world.one(2)
}

pub fn follower_failure(world: &mut NodeWorld<'_>) -> Result {
    world.one(3)?;
    let [_, follower] = leader_and_followers(world)?;
    world.disconnect(&[follower]);
    two_agree(world)?;
    let [leader, followers @ ..] = leader_and_followers::<3>(world)?;
    world.disconnect(&followers);
    world.no_commit(&[leader])
}

pub fn leader_failure(world: &mut NodeWorld<'_>) -> Result {
    world.one(3)?;
    let first = world.one_leader()?;
    world.disconnect(&[first]);
    two_agree(world)?;
    let second = world.one_leader()?;
    world.disconnect(&[second]);
    world.no_commit(&[0, 1, 2])
}

pub fn fail_agree(world: &mut NodeWorld<'_>) -> Result {
    world.one(3)?;
    let [_, follower] = leader_and_followers(world)?;
    world.disconnect(&[follower]);
    world.one(2)?;
    two_agree(world)?;
    world.one(2)?;
    world.connect(&[follower]);
    world.one(3)?;
    world.sleep(ELECTION)?;
    world.one(3)
}

pub fn fail_no_agree(world: &mut NodeWorld<'_>) -> Result {
    world.one(5)?;
    let [leader, followers @ ..] = leader_and_followers::<4>(world)?;
    world.disconnect(&followers);
    world.no_commit(&[leader])?;
    world.connect(&followers);
    let second = world.one_leader()?;
    ensure(!world.start(second, 1)?.is_empty(), || Failure::new(failure::REFUSED).of(second))?;
    world.one(5)
}

pub fn concurrent_starts(world: &mut NodeWorld<'_>) -> Result {
    world.one(3)?;
    let leader = world.one_leader()?;
    world.agree_at_once(leader, 5)
}

pub fn rejoin(world: &mut NodeWorld<'_>) -> Result {
    world.one(3)?;
    let first = world.one_leader()?;
    world.disconnect(&[first]);
    world.start(first, 3)?;
    world.one(2)?;
    let second = world.one_leader()?;
    world.disconnect(&[second]);
    world.connect(&[first]);
    world.one(2)?;
    world.connect(&[second]);
    world.one(3)
}

pub fn backup(world: &mut NodeWorld<'_>) -> Result {
    world.one(5)?;
    let [first, follower, others @ ..] = leader_and_followers::<5>(world)?;
    world.disconnect(&others);
    world.start(first, 50)?;
    world.sleep(ELECTION / 2)?;
    world.disconnect(&[first, follower]);
    world.connect(&others);
    (0..50).try_for_each(|_| world.one(3))?;
    let second = world.one_leader()?;
    let third = others[usize::from(others[0] == second)];
    world.disconnect(&[third]);
    world.start(second, 50)?;
    world.sleep(ELECTION / 2)?;
    world.disconnect(&others);
    world.connect(&[first, follower, third]);
    (0..50).try_for_each(|_| world.one(3))?;
    world.revive_all()?;
    world.one(5)
}

pub fn count(world: &mut NodeWorld<'_>) -> Result {
    world.one_leader()?;
    at_most(world.traffic.requests, 30, failure::MANY_RPCS)?;
    let leader = world.one_leader()?;
    let before = world.traffic.requests;
    world.agree_at_once(leader, 11)?;
    at_most(world.traffic.requests - before, (10 + 1 + 3) * 3, failure::MANY_RPCS)?;
    let before = world.traffic.requests;
    world.sleep(ELECTION)?;
    at_most(world.traffic.requests - before, 60, failure::MANY_RPCS)
}
