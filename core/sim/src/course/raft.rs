//! The course's tests of elections (3A) and of the log (3B). Indexes are only compared with each other,
//! so a leader may begin its term with a no-op.

use super::failure::{self, Failure, Result, at_most, ensure};
use super::tester::{Attempts, ELECTION, Tester, follows};

/// Not the course's: it demands only that the nodes speak the protocol, also after a restart.
pub fn hello(tester: &mut Tester<'_>) -> Result {
    for _ in 0..2 {
        let before = tester.cluster.traffic().responses;
        let is_heard =
            tester.wait(5 * ELECTION, |tester| tester.cluster.traffic().responses >= before + 2)?;
        ensure(is_heard, || Failure::new(failure::SILENT))?;
        tester.start(0, 1)?;
        tester.restart_all(100)?;
    }
    Ok(())
}

pub fn initial_election(tester: &mut Tester<'_>) -> Result {
    tester.one_leader()?;
    tester.sleep(50)?;
    let term = tester.cluster.term(0);
    let differs = tester.wait(2 * ELECTION, |tester| {
        tester.all().any(|server| tester.cluster.term(server) != term)
    })?;
    ensure(!differs, || Failure::new(failure::TERMS))?;
    ensure(term > 0, || tester.of_server(failure::TERM_ZERO, 0))?;
    tester.one_leader().map(drop)
}

pub fn re_election(tester: &mut Tester<'_>) -> Result {
    let first = tester.one_leader()?;
    tester.disconnect(&[first]);
    tester.one_leader()?;
    tester.connect(&[first]);
    let [second, other] = leader_and_followers(tester)?;
    tester.disconnect(&[second, other]);
    tester.sleep(2 * ELECTION)?;
    if let Some(leader) = tester.leader()? {
        return Err(tester.of_server(failure::MINORITY_LEADER, leader));
    }
    tester.connect(&[other]);
    tester.one_leader()?;
    tester.connect(&[second]);
    tester.one_leader().map(drop)
}

/// The leader, and the servers after it.
pub fn leader_and_followers<const N: usize>(tester: &mut Tester<'_>) -> Result<[u32; N]> {
    let leader = tester.one_leader()?;
    Ok(tester.ring_from(leader))
}

pub fn many_elections(tester: &mut Tester<'_>) -> Result {
    tester.one_leader()?;
    for _ in 0..9 {
        let cut = [(); 3].map(|()| tester.any_server());
        tester.disconnect(&cut);
        tester.one_leader()?;
        tester.connect(&cut);
    }
    tester.one_leader().map(drop)
}

pub fn basic_agree(tester: &mut Tester<'_>) -> Result {
    let first = tester.one_try(3)?;
    (0..2).try_for_each(|before| follows(tester.one_try(3)?, first + before))
}

pub fn rpc_bytes(tester: &mut Tester<'_>) -> Result {
    let first = tester.one_try(3)?;
    let bytes = tester.cluster.traffic().bytes;
    for before in 0..10 {
        let command = format!("{:x<5000}", tester.new_command());
        follows(tester.agree_on(&command, 3, Attempts::One)?, first + before)?;
    }
    at_most(tester.cluster.traffic().bytes - bytes, 3 * 10 * 5000 + 50_000, failure::MANY_BYTES)
}

/// Two of three servers agree, now and after an election timeout. Returns the last index.
fn two_agree(tester: &mut Tester<'_>) -> Result<u64> {
    tester.one_try(2)?;
    tester.sleep(ELECTION)?;
    tester.one_try(2)
}

pub fn follower_failure(tester: &mut Tester<'_>) -> Result {
    tester.one_try(3)?;
    let [_, follower] = leader_and_followers(tester)?;
    tester.disconnect(&[follower]);
    let last = two_agree(tester)?;
    let [leader, followers @ ..] = leader_and_followers::<3>(tester)?;
    tester.disconnect(&followers);
    follows(tester.no_commit(&[leader], leader)?, last)
}

pub fn leader_failure(tester: &mut Tester<'_>) -> Result {
    tester.one_try(3)?;
    let first = tester.one_leader()?;
    tester.disconnect(&[first]);
    two_agree(tester)?;
    let second = tester.one_leader()?;
    tester.disconnect(&[second]);
    tester.no_commit(&[0, 1, 2], second).map(drop)
}

pub fn fail_agree(tester: &mut Tester<'_>) -> Result {
    tester.one_try(3)?;
    let [_, follower] = leader_and_followers(tester)?;
    tester.disconnect(&[follower]);
    tester.one_try(2)?;
    two_agree(tester)?;
    tester.one_try(2)?;
    tester.connect(&[follower]);
    tester.one(3)?;
    tester.sleep(ELECTION)?;
    tester.one(3)
}

pub fn fail_no_agree(tester: &mut Tester<'_>) -> Result {
    let first = tester.one_try(5)?;
    let [leader, followers @ ..] = leader_and_followers::<4>(tester)?;
    tester.disconnect(&followers);
    follows(tester.no_commit(&[leader], leader)?, first)?;
    tester.connect(&followers);
    let second = tester.one_leader()?;
    let accepted = tester.start(second, 1)?.pop();
    let (index, _) = accepted.ok_or_else(|| tester.of_server(failure::REFUSED, second))?;
    tester.one(5)?;
    // Between the two are the no-ops of new leaders, and perhaps the command without a majority.
    let last = first + 2 + tester.no_ops(first + 1..index);
    ensure((first + 1..=last).contains(&index), || {
        let failure = Failure::new(failure::WRONG_INDEX).with("index", &index);
        failure.with("expected", &format_args!("{}–{last}", first + 1))
    })
}

pub fn concurrent_starts(tester: &mut Tester<'_>) -> Result {
    tester.one(3)?;
    let leader = tester.one_leader()?;
    tester.agree_at_once(leader, 5)
}

pub fn rejoin(tester: &mut Tester<'_>) -> Result {
    tester.one(3)?;
    let first = tester.one_leader()?;
    tester.disconnect(&[first]);
    tester.start(first, 3)?;
    tester.one(2)?;
    let second = tester.one_leader()?;
    tester.disconnect(&[second]);
    tester.connect(&[first]);
    tester.one(2)?;
    tester.connect(&[second]);
    tester.one(3)
}

pub fn backup(tester: &mut Tester<'_>) -> Result {
    tester.one(5)?;
    let [first, follower, others @ ..] = leader_and_followers::<5>(tester)?;
    tester.disconnect(&others);
    tester.start(first, 50)?;
    tester.sleep(ELECTION / 2)?;
    tester.disconnect(&[first, follower]);
    tester.connect(&others);
    (0..50).try_for_each(|_| tester.one(3))?;
    let second = tester.one_leader()?;
    let third = others[usize::from(others[0] == second)];
    tester.disconnect(&[third]);
    tester.start(second, 50)?;
    tester.sleep(ELECTION / 2)?;
    tester.disconnect(&others);
    tester.connect(&[first, follower, third]);
    (0..50).try_for_each(|_| tester.one(3))?;
    tester.revive_all()?;
    tester.one(5)
}

pub fn count(tester: &mut Tester<'_>) -> Result {
    tester.one_leader()?;
    let requests = tester.cluster.traffic().requests;
    ensure(requests > 0, || Failure::new(failure::SILENT))?;
    at_most(requests, 30, failure::MANY_RPCS)?;
    let leader = tester.one_leader()?;
    let before = tester.cluster.traffic().requests;
    tester.agree_at_once(leader, 12)?;
    at_most(tester.cluster.traffic().requests - before, (10 + 1 + 3) * 3, failure::MANY_RPCS)?;
    let before = tester.cluster.traffic().requests;
    tester.sleep(ELECTION)?;
    at_most(tester.cluster.traffic().requests - before, 60, failure::MANY_RPCS)
}
