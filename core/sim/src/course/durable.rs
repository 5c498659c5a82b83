//! The course's tests of persistence (3C) and of snapshots (3D). No script checks that applied commands
//! survive: the cluster fails when a server applies another one at their index.

use super::cluster::Reliability;
use super::failure::{Failure, Result, ensure};
use super::raft::leader_and_followers;
use super::tester::{ELECTION, Tester};
use kvraft_engine::sentence::Word;

const FEW_COMMITS: &Word = &Word::new(
    "few-commits",
    "Only {count} commands were applied, although a majority was connected most of the time.",
);

pub fn persist_1(tester: &mut Tester<'_>) -> Result {
    tester.one(3)?;
    tester.restart_all(0)?;
    tester.one(3)?;
    let leader = tester.one_leader()?;
    tester.restart(leader)?;
    tester.one(3)?;
    // First the leader misses a command, then a follower.
    for place in 0..2 {
        let victim = leader_and_followers::<2>(tester)?[place];
        tester.disconnect(&[victim]);
        tester.one(2)?;
        tester.restart(victim)?;
        tester.one(3)?;
    }
    Ok(())
}

pub fn persist_2(tester: &mut Tester<'_>) -> Result {
    for _ in 0..5 {
        tester.one(5)?;
        let [leader, first, second, third, fourth] = leader_and_followers(tester)?;
        tester.disconnect(&[first, second]);
        tester.one(3)?;
        tester.disconnect(&[leader, third, fourth]);
        tester.restart(first)?;
        tester.restart(second)?;
        tester.sleep(ELECTION)?;
        tester.restart(third)?;
        tester.one(3)?;
        tester.connect(&[leader, fourth]);
    }
    tester.one(5)
}

pub fn persist_3(tester: &mut Tester<'_>) -> Result {
    tester.one(3)?;
    let [leader, follower, behind] = leader_and_followers(tester)?;
    tester.disconnect(&[behind]);
    tester.one(2)?;
    tester.crash(follower);
    tester.restart(leader)?;
    tester.connect(&[behind]);
    tester.one(2)?;
    tester.revive(follower)?;
    tester.one(3)
}

/// Offers each server a command. Returns the last connected one that accepts.
fn start_everywhere(tester: &mut Tester<'_>) -> Result<Option<u32>> {
    let mut leader = None;
    for server in tester.all() {
        if !tester.start(server, 1)?.is_empty() && tester.is_connected(server) {
            leader = Some(server);
        }
    }
    Ok(leader)
}

/// On a reliable network, leaders crash. On an unreliable one they are disconnected, and responses
/// come late from round 200 to the end.
pub fn figure_8(tester: &mut Tester<'_>) -> Result {
    let is_unreliable = tester.is_unreliable;
    tester.one(1)?;
    for round in 0..1000 {
        if is_unreliable && round == 200 {
            tester.cluster.set_network(Reliability::LateResponses);
        }
        let leader = start_everywhere(tester)?;
        let most = if tester.rng.chance(100) { ELECTION / 2 } else { 13 };
        let pause = tester.rng.below(most);
        tester.sleep(pause)?;
        match leader {
            Some(leader) if !is_unreliable => tester.crash(leader),
            Some(leader) if tester.rng.chance(500) => tester.disconnect(&[leader]),
            _ => {}
        }
        if tester.reachable().len() < 3 {
            let server = tester.any_server();
            tester.revive(server)?;
        }
    }
    tester.revive_all()?;
    tester.one(5)
}

pub fn unreliable_agree(tester: &mut Tester<'_>) -> Result {
    for _ in 0..50 {
        for _ in 0..4 {
            start_everywhere(tester)?;
        }
        tester.one(1)?;
    }
    tester.cluster.set_network(Reliability::Reliable);
    tester.one(5)
}

pub fn churn(tester: &mut Tester<'_>) -> Result {
    let mut rounds_with_majority = 0;
    for _ in 0..20 {
        let [cut, revived, crashed] = [(); 3].map(|()| tester.any_server());
        if tester.rng.chance(200) {
            tester.disconnect(&[cut]);
        }
        if tester.rng.chance(500) {
            tester.revive(revived)?;
        }
        if tester.rng.chance(200) {
            tester.crash(crashed);
        }
        rounds_with_majority += u32::from(tester.reachable().len() >= 3);
        let end = tester.cluster.now() + 7 * ELECTION / 10;
        while tester.cluster.now() < end {
            start_everywhere(tester)?;
            let pause = tester.rng.below(80);
            tester.sleep(pause)?;
        }
    }
    let last = tester.cluster.last_applied();
    let commands = last - tester.no_ops(1..last + 1);
    ensure(commands >= tester.limits.in_churn || rounds_with_majority <= 10, || {
        Failure::new(FEW_COMMITS).with("count", &commands)
    })?;
    tester.cluster.set_network(Reliability::Reliable);
    tester.revive_all()?;
    tester.sleep(ELECTION)?;
    tester.one(5)
}

/// Thirty rounds in which `harm` is done to one server while the others go on.
fn snapshots<'a>(tester: &mut Tester<'a>, harm: fn(&mut Tester<'a>, u32)) -> Result {
    tester.one(3)?;
    for round in 0..30 {
        let [leader, follower] = leader_and_followers(tester)?;
        harm(tester, if round % 3 == 1 { leader } else { follower });
        let count = tester.reachable().len();
        tester.one(count)?;
        if let Some(leader) = tester.leader()? {
            let commands = tester.rng.between(5, 14);
            tester.start(leader, commands)?;
        }
        tester.one(count)?;
        tester.check_log_sizes()?;
        tester.revive_all()?;
        tester.one(3)?;
    }
    Ok(())
}

pub fn snapshot_basic(tester: &mut Tester<'_>) -> Result {
    snapshots(tester, |_, _| {})
}

pub fn snapshot_install(tester: &mut Tester<'_>) -> Result {
    snapshots(tester, |tester, victim| tester.disconnect(&[victim]))
}

pub fn snapshot_crash(tester: &mut Tester<'_>) -> Result {
    snapshots(tester, Tester::crash)
}

pub fn snapshot_all_crash(tester: &mut Tester<'_>) -> Result {
    for _ in 0..5 {
        (0..tester.rng.between(6, 15)).try_for_each(|_| tester.one(3))?;
        tester.restart_all(0)?;
        tester.one(3)?;
    }
    tester.check_log_sizes()
}

pub fn snapshot_init(tester: &mut Tester<'_>) -> Result {
    (0..21).try_for_each(|_| tester.one(3))?;
    // The write after the first restart must not lose the snapshot.
    for _ in 0..2 {
        tester.restart_all(0)?;
        tester.one(3)?;
    }
    tester.check_log_sizes()
}
