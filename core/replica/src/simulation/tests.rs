//! Unfit servers in simulated clusters.

use super::FailureKind;
use super::panics::caught;
use super::workload::Calls;
use crate::call::{Request, Trouble};
use crate::digest::{Digest, METHOD};
use crate::disk::folder::Folder;
use crate::disk::snapshots;
use crate::inbox::Incoming;
use crate::members::Change;
use crate::sample::Texts;
use crate::wire::{Ask, Frame, Origin, Tell};
use crate::world::{Workload, World};
use std::sync::mpsc;
use std::time::Duration;

pub type Cluster = World<Calls<'static, Texts>>;

/// Runs a test on some healthy clusters of this size.
pub fn for_clusters(servers: usize, test: impl Fn(&mut Cluster)) {
    (0..3).for_each(|seed| in_cluster(seed, servers, &test));
}

pub fn in_cluster(seed: u64, servers: usize, test: impl FnOnce(&mut Cluster)) {
    let calls = Calls::<Texts>::new(&|_, _| "text".into(), &|_, _| ());
    let mut world = World::new(seed, servers, &calls);
    world.snapshot_bytes = 2_000;
    let outcome = caught(FailureKind::Other, "the test has panicked", || {
        world.require_progress();
        test(&mut world);
        world.heal();
        world.require_progress();
        world.judge_history();
    });
    assert!(outcome.is_ok(), "seed {seed}: {outcome:?}");
}

pub fn has_problem(world: &Cluster, at: usize, words: &str) -> bool {
    world.status(at).and_then(|it| it.problem).is_some_and(|it| it.contains(words))
}

fn origin(world: &Cluster, at: usize) -> Origin {
    world.sites[at].process.as_ref().expect("it runs").origin
}

pub fn outvote(world: &mut Cluster, at: usize) {
    world.sites[at].representation = 1;
    world.run_until("it is outvoted", |world| has_problem(world, at, "It is unfit: it votes"));
}

/// Restarts these servers with a memory whose share for the log has about 70 entries.
fn shrink_memory(world: &mut Cluster, sites: &[usize]) {
    world.memory_bytes = 80_000;
    world.crash_all(sites);
    world.require_progress();
}

pub fn change(world: &mut Cluster, at: usize, change: Change) -> Result<(), Trouble> {
    world.ask_and_wait(at, Ask::Change(change.into())).map_or(Err(Trouble::Stopped), Tell::changed)
}

pub fn shows_state(world: &mut Cluster, at: usize) -> bool {
    let (sender, shown) = mpsc::channel();
    world.send(at, Incoming::Read(Box::new(move |state| _ = sender.send(state.is_ok()))));
    world.run(1_000);
    shown.try_recv().expect("the read has ended")
}

#[test]
fn an_outvoted_leader_transfers_leadership_and_keeps_its_vote() {
    for_clusters(3, |world| {
        let (outvoted, _) = world.roles();
        outvote(world, outvoted);
        world.run_until("another leads", |world| world.leader().is_some_and(|it| it != outvoted));
        assert!(!shows_state(world, outvoted));
        let (leader, _) = world.roles();
        let refusal = change(world, leader, Change::Transfer(world.sites[outvoted].id));
        assert!(matches!(&refusal, Err(Trouble::Invalid(why)) if why.contains("is unfit")));

        world.keep_down(leader);
        world.crash(outvoted);
        world.require_writes(200);
        let fit = 3 - leader - outvoted;
        assert_eq!(world.leader(), Some(fit));
        assert!(!has_problem(world, fit, "") && has_problem(world, outvoted, "another state"));
        world.sites[leader].down_until = 0;
    });
}

#[test]
fn an_outvoted_leader_gives_its_snapshot_to_no_follower() {
    for_clusters(3, |world| {
        let (leader, behind) = world.roles();
        let outvoted = 3 - leader - behind;
        let last = world.status(behind).expect("it runs").last.index;
        // With little memory, it cannot keep its log for long.
        world.memory_bytes = 100_000;
        world.crash(outvoted);
        outvote(world, outvoted);
        world.keep_down(behind);
        let last = last.plus(600);
        world.run_until("the log is cut", |it| {
            it.status(outvoted).is_some_and(|it| it.snapshot > last)
        });
        world.keep_down(leader);
        world.sites[behind].down_until = 0;
        world.run(5_000);
        assert_eq!(world.leader(), Some(outvoted));
        assert!(world.status(behind).is_some_and(|it| it.applied < last));
        assert!(has_problem(world, behind, "waits for a fit server"));
        world.sites[leader].down_until = 0;
    });
}

#[test]
fn the_operator_ends_a_false_alarm_at_the_server_with_the_last_copy() {
    in_cluster(0, 3, |world| {
        outvote(world, 0);
        world.change(Change::Remove(world.sites[2].id));
        world.run_until("it is removed", |it| it.request.is_none());
        world.require_writes(200);
        world.keep_down(1);
        let folder = &world.sites[1].folder;
        let names = folder.names().expect("they can be read");
        for name in names.iter().filter(|it| it.starts_with("snapshot")) {
            folder.edit(name, |bytes| bytes.truncate(100));
        }
        (world.damaged, world.sites[1].down_until) = (Some(1), 0);
        world.run_until("it waits", |it| has_problem(it, 1, "follow the advice of S1"));
        world.heal();
        world.repair();
    });
}

/// With this memory, an outvoted server holds a snapshot for about 100 entries.
fn outvote_small_server(world: &mut Cluster) -> [usize; 3] {
    world.memory_bytes = 500_000;
    world.crash_all(&[0, 1, 2]);
    world.require_progress();
    let (leader, follower) = world.roles();
    outvote(world, 3 - leader - follower);
    [leader, follower, 3 - leader - follower]
}

#[test]
fn a_follower_that_misses_the_moment_of_a_compaction_catches_up_from_an_outvoted_server() {
    for_clusters(3, |world| {
        let [leader, behind, outvoted] = outvote_small_server(world);
        let base = |world: &Cluster| world.status(outvoted).expect("it runs").snapshot;
        world.require_writes(300);
        // The follower misses a few entries in each round, until the log is cut during one.
        for round in 0.. {
            assert!(round < 200, "the log is never cut");
            let before = base(world);
            world.isolate(behind, u64::MAX);
            world.require_writes(10);
            if base(world) > before {
                break;
            }
            world.cuts.clear();
            let last = world.status(leader).expect("it runs").last.index;
            world.run_until("it catches up", |it| {
                it.status(behind).is_some_and(|it| it.applied >= last)
            });
        }
        world.keep_down(leader);
        world.cuts.clear();
        world.require_writes(20);
        assert_eq!(world.leader(), Some(behind));
        world.sites[leader].down_until = 0;
    });
}

#[test]
fn the_log_of_an_outvoted_server_has_a_limit_also_if_it_restarts_often() {
    for_clusters(3, |world| {
        let [.., outvoted] = outvote_small_server(world);
        for _ in 0..40 {
            world.require_writes(40);
            world.run_until("it runs", |world| world.status(outvoted).is_some());
            world.run(100);
            let status = world.status(outvoted).expect("it runs");
            // An entry has over 128 bytes, and the log may take an eighth of the memory.
            assert!(status.applied.0 - status.snapshot.0 < 600, "{status:?}");
            world.crash(outvoted);
        }
    });
}

#[test]
fn the_retry_of_a_write_needs_no_entry_and_no_disk() {
    for_clusters(3, |world| {
        let (leader, follower) = world.roles();
        world.clients.are_paused = true;
        world.run(3_000);
        let mut calls = std::iter::repeat_with(|| world.workload.next_call(&mut world.rng, 99));
        let write = Ask::Call(calls.find(|it| it.caller().is_some()).expect("there is one").into());
        let last = |world: &Cluster| world.status(leader).expect("it runs").last.index;
        let hang = |world: &mut Cluster, until| {
            world.sites.iter_mut().for_each(|site| site.hangs_until = until);
        };
        let before = last(world);
        hang(world, u64::MAX);
        let mut attempts = Vec::new();
        for at in [leader, leader, follower] {
            attempts.push(world.ask(at, write.clone()));
            world.run(10);
        }
        assert_eq!(last(world), before.next());
        hang(world, 0);
        world.run(300);
        hang(world, u64::MAX);
        attempts.extend([leader, follower].map(|at| world.ask(at, write.clone())));
        world.run(30);
        assert!(attempts.iter_mut().all(|told| matches!(told.try_recv(), Ok(Tell::Done(_)))));
        world.run_until("it advises", |it| has_problem(it, leader, "raise `election_timeout`"));
        world.clients.are_paused = false;
    });
}

#[test]
fn an_outvoted_server_repeats_no_result_of_its_own() {
    for_clusters(3, |world| {
        let (leader, outvoted) = world.roles();
        outvote(world, outvoted);
        let mut calls = std::iter::repeat_with(|| world.workload.next_call(&mut world.rng, 99));
        let write = Ask::Call(calls.find(|it| it.caller().is_some()).expect("there is one").into());
        assert!(matches!(world.ask_and_wait(leader, write.clone()), Some(Tell::Done(_))));
        world.run(200);
        world.isolate(outvoted, u64::MAX);
        assert!(matches!(world.ask_and_wait(outvoted, write), Some(Tell::Trouble(_))));
    });
}

#[test]
fn digests_of_another_method_are_not_compared() {
    for_clusters(3, |world| {
        let (leader, outvoted) = world.roles();
        outvote(world, outvoted);
        world.clients.are_paused = true;
        // The last entry is then a comparison that no server has missed.
        world.run(10_000);
        let index = world.status(outvoted).expect("it runs").applied;
        let own = Digest::of(&world.sites[outvoted].representation, 0).expect("it is a number");
        for (method, stays_unfit) in [(METHOD + 1, true), (METHOD, false)] {
            let frame = Frame::DigestBy(method, index, own.clone());
            world.send(outvoted, Incoming::Frame(origin(world, leader), frame));
            world.run(10);
            assert_eq!(has_problem(world, outvoted, "another state"), stays_unfit);
        }
        world.clients.are_paused = false;
    });
}

#[test]
fn comparisons_are_spaced_by_their_cost_also_across_leaders() {
    for_clusters(3, |world| {
        world.sites.iter_mut().for_each(|site| site.digest_time = Duration::from_millis(200));
        // Two comparisons measure the cost. The next one is due 21 s after them.
        world.run(4_000);
        let (leader, next) = world.roles();
        let differing = 3 - leader - next;
        world.sites[differing].representation = 1;
        assert_eq!(change(world, leader, Change::Transfer(world.sites[next].id)), Ok(()));
        world.run(4_000);
        world.clients.are_paused = true;
        assert!(!has_problem(world, differing, ""));
        outvote(world, differing);
        world.clients.are_paused = false;
    });
}

#[test]
fn a_server_whose_snapshots_follow_each_other_without_a_pause_is_compared() {
    for is_leader in [false, true] {
        for_clusters(3, |world| {
            let (leader, follower) = world.roles();
            let slow = if is_leader { leader } else { follower };
            world.sites[slow].snapshot_period = 400;
            world.run(3_000);
            // Without the digest of the slow server, no state has a majority.
            outvote(world, 3 - leader - follower);
            let applied = world.status(slow).expect("it runs").applied;
            world.run_until("its snapshots go on", |world| {
                world.status(slow).is_some_and(|it| it.snapshot > applied)
            });
            world.sites[slow].snapshot_period = 1;
        });
    }
}

#[test]
fn if_all_servers_differ_the_leader_stays_and_answers() {
    for_clusters(3, |world| {
        let (leader, follower) = world.roles();
        let term = world.status(leader).map(|it| it.term);
        (0..).zip(&mut world.sites).for_each(|(number, site)| site.representation = number);
        let is_undecided = |world: &Cluster, at| has_problem(world, at, "no state has a majority");
        world.run_until("all say so", |world| (0..3).all(|at| is_undecided(world, at)));
        world.require_writes(20);
        assert_eq!((shows_state(world, leader), shows_state(world, follower)), (true, false));
        assert_eq!(world.status(leader).map(|it| it.term), term);
        world.keep_down(leader);
        world.require_writes(20);
        world.sites[leader].down_until = 0;
    });
}

#[test]
fn a_learner_that_differs_gets_no_vote() {
    for_clusters(1, |world| {
        let new = world.list_new_server();
        world.sites[1].representation = 1;
        let refusal = change(world, 0, Change::Add(new.clone()));
        assert!(matches!(&refusal, Err(Trouble::Invalid(why)) if why.contains("another state")));
        world.keep_down(1);
        world.require_writes(20);
        (world.sites[1].down_until, world.sites[1].representation) = (0, 0);
        assert_eq!(change(world, 0, Change::Add(new)), Ok(()));
    });
}

#[test]
fn a_server_without_snapshots_transfers_leadership_and_keeps_its_log_short() {
    for_clusters(3, |world| {
        let (failing, _) = world.roles();
        shrink_memory(world, &[failing]);
        let id = world.sites[failing].id;
        while change(world, failing, Change::Transfer(id)).is_err() {}
        world.sites[failing].folder.state().refuses_snapshots = true;
        world.run_until("another leads", |world| world.leader().is_some_and(|it| it != failing));
        assert!(has_problem(world, failing, "keeps its log"));
        for _ in 0..40 {
            world.require_writes(10);
            let status = world.status(failing).expect("it runs");
            // An entry has over 128 bytes, and the log may take 3/16 of the memory.
            assert!(status.applied.0 - status.snapshot.0 < 160, "{status:?}");
        }
    });
}

#[test]
fn a_needed_follower_without_snapshots_keeps_the_cluster_writing_and_its_log_short() {
    for_clusters(3, |world| {
        // The others have no reason of their own to take a snapshot.
        world.snapshot_bytes = u64::MAX;
        world.crash_all(&[0, 1, 2]);
        world.require_progress();
        let (_, failing) = world.roles();
        shrink_memory(world, &[failing]);
        let leader = world.roles().0;
        world.sites[failing].folder.state().refuses_snapshots = true;
        world.keep_down(3 - leader - failing);
        world.require_writes(10);
        world.clients.failures.clear();
        for _ in 0..40 {
            world.require_writes(10);
            let status = world.status(failing).expect("it runs");
            assert!(status.applied.0 - status.snapshot.0 < 160, "{status:?}");
        }
        assert!(world.clients.failures.iter().all(|&at| world.sites[at].process.is_none()));
        assert!(has_problem(world, failing, "keeps its log"));
        world.crash(failing);
        world.require_writes(100);
        world.sites[3 - leader - failing].down_until = 0;
    });
}

#[test]
fn a_follower_without_snapshots_catches_up_with_entries_that_the_leader_has_kept() {
    for_clusters(3, |world| {
        let (_, failing) = world.roles();
        shrink_memory(world, &[failing]);
        let leader = world.roles().0;
        world.sites[failing].folder.state().refuses_snapshots = true;
        world.run_until("it fails", |world| has_problem(world, failing, "keeps its log"));
        world.sites[failing].hangs_until = u64::MAX;
        world.require_writes(300);
        world.keep_down(3 - leader - failing);
        world.sites[failing].hangs_until = 0;
        world.require_writes(20);
        world.sites[3 - leader - failing].down_until = 0;
    });
}

#[test]
fn a_follower_that_can_borrow_no_snapshot_keeps_its_log_within_the_memory() {
    for_clusters(3, |world| {
        let (_, small) = world.roles();
        shrink_memory(world, &[small]);
        world.sites.iter().for_each(|site| site.folder.state().refuses_snapshots = true);
        world.require_writes(300);
        let status = world.status(small).expect("it runs");
        assert!(status.applied.0 - status.snapshot.0 < 160, "{status:?}");
        assert!(has_problem(world, small, "log is full"));
    });
}

#[test]
fn if_all_logs_are_full_a_new_leader_still_answers() {
    for_clusters(3, |world| {
        world.snapshot_bytes = u64::MAX;
        shrink_memory(world, &[0, 1, 2]);
        let (leader, early) = world.roles();
        world.sites[early].folder.state().refuses_snapshots = true;
        world.require_writes(100);
        // The clients pause, because a refusal would be a failure for them.
        world.clients.are_paused = true;
        world.run(1_000);
        // The repair gives the leader a later snapshot than the one that it has lent.
        let name = snapshots::name(world.status(leader).expect("it runs").snapshot);
        world.sites[leader].folder.edit(&name, |bytes| bytes[0] ^= 1);
        world.run(5_000);
        world.sites.iter().for_each(|site| site.folder.state().refuses_snapshots = true);
        for _ in 0..30 {
            world.burst(leader, 0);
            world.run(200);
        }
        assert!((0..3).any(|at| has_problem(world, at, "log is full")));
        // A server whose snapshot fails later may have taken over.
        let leader = world.roles().0;
        let [own, lent] = [early, leader].map(|at| world.status(at).expect("it runs").snapshot);
        assert!(own >= lent, "it has not borrowed the last snapshot of the leader");
        world.keep_down(leader);
        world.run(3_000);
        let new = world.roles().0;
        assert!(shows_state(world, new));
        world.sites[leader].down_until = 0;
        // Each server tries its snapshot again within this time.
        world.heal();
        world.run(3_000);
        world.clients.are_paused = false;
    });
}

#[test]
fn servers_that_stop_at_once_learn_the_last_commit_before_a_new_term() {
    for seed in 0..40 {
        in_cluster(seed, 4 + usize::from(seed % 2 == 0), |world| {
            world.run(200 + seed * 7);
            // No refusal may hide a command that a server applies again.
            world.is_apply_unchanged = true;
            world.change_program_at_once();
        });
        crate::simulation::recorded::RELEASE.set(0);
    }
}
