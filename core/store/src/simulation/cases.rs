//! Situations that random faults do not reach, or reach seldom.

use super::{World, for_seeds, world};
use crate::budget::Budget;
use crate::call::{Call, Caller, Trouble};
use crate::proposal::Proposal;
use crate::service::KeyValue;
use crate::watcher::{View, Watcher, adapted};
use kvraft_engine::kv::Command;
use kvraft_engine::raft::{Effect, Input};
use kvraft_replica::Change;
use kvraft_replica::disk::folder::{Access, Folder};
use kvraft_replica::disk::{LOG, header, snapshots};
use kvraft_replica::failure::Cause;
use kvraft_replica::inbox::{Connection, Incoming};
use kvraft_replica::wire::{Ask, Frame, Tell};
use kvraft_replica::world::files::{MemoryFolder, small};
use kvraft_replica::world::judges::Promises;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};

/// Nobody can notice an old folder after its leader is gone.
#[test]
fn a_server_stops_rather_than_remove_a_committed_entry() {
    for_seeds(0..4, |seed| {
        let mut world = world(seed, 3);
        // A snapshot does not show which entries it has replaced.
        world.snapshot_bytes = u64::MAX;
        world.require_progress();
        let (leader, follower) = world.roles();
        let old = world.sites[follower].folder.copy();
        world.keep_down(3 - leader - follower);
        world.require_writes(20);
        (0..3).for_each(|at| world.keep_down(at));
        world.run(10);
        (world.sites[follower].folder, world.sites[follower].promises) = (old, Promises::default());
        (0..3).filter(|&at| at != leader).for_each(|at| world.sites[at].down_until = 0);
        world.require_writes(1 + 20 * (seed % 4));
        (world.sites[leader].excuse, world.sites[leader].down_until) = (Some(Cause::CommitLost), 0);
        world.run_until("it stops", |world| world.sites[leader].has_refused);
    });
}

#[test]
fn a_founder_that_has_lost_its_log_does_not_take_itself_for_the_only_voter() {
    for_seeds(0..4, |seed| {
        let mut world = world(seed, 1);
        world.require_progress();
        let new = world.list_new_server();
        world.change(Change::Add(new));
        world.require_progress();
        (0..2).for_each(|at| world.keep_down(at));
        world.sites[0].folder.edit(LOG, |bytes| bytes.truncate(small(header::RECORDS)));
        (world.damaged, world.sites[0].down_until) = (Some(0), 0);
        world.sites[0].is_listed_alone = seed % 2 == 1;
        world.run(1_000);
        assert_eq!(world.leader(), None);
        world.sites[1].down_until = 0;
        world.require_progress();
        world.judge_history();
    });
}

#[test]
fn a_distant_follower_catches_up_while_snapshots_follow_each_other_quickly() {
    for_seeds(0..2, |seed| {
        let mut world = world(seed, 3);
        world.snapshot_bytes = 2_000;
        world.require_progress();
        let (leader, follower) = world.roles();
        world.crash(follower);
        (world.sites[follower].down_until, world.sites[follower].delay) = (world.now + 1_000, 80);
        // Forty chunks, one for each round trip, would take longer than this.
        for round in 0..100 {
            let (key, value) = (format!("large{}", round % 4).into(), "v".repeat(10_000).into());
            world.ask(leader, Ask::Call(Call::new(Command::Put { key, value }).into()));
            world.run(50);
        }
        let [own, goal] = [follower, leader].map(|at| world.status(at).expect("it runs").applied);
        assert!(own.plus(40) >= goal, "it is at {own} of {goal}");
    });
}

#[test]
fn an_idle_server_finds_damage_in_its_snapshot_and_writes_it_again() {
    for_seeds(0..4, |seed| {
        let mut world = world(seed, 1);
        world.snapshot_bytes = 2_000;
        world.require_writes(30);
        world.clients.are_paused = true;
        world.run(200);
        let name = snapshots::name(world.status(0).expect("it runs").snapshot);
        world.sites[0].folder.edit(&name, |bytes| bytes[small(seed) * 1_000] ^= 1);
        world.run(5_000);
        world.crash(0);
        world.run(500);
        world.judge_history();
    });
}

/// Windows does not replace an open file, and an upload may still have it open.
#[test]
fn a_damaged_snapshot_that_is_still_open_is_replaced_later() {
    for_seeds(0..2, |seed| {
        let mut world = world(seed, 1);
        let folder = MemoryFolder::new(1);
        assert!(!folder.replaces_open_files());
        (world.sites[0].folder, world.snapshot_bytes) = (folder.clone(), 2_000);
        world.require_writes(30);
        world.clients.are_paused = true;
        world.run(200);
        let name = |world: &World| snapshots::name(world.status(0).expect("it runs").snapshot);
        // The first repair has all entries, so the second one has the same name.
        folder.edit(&name(&world), |bytes| bytes[0] ^= 1);
        world.run(5_000);
        let name = name(&world);
        let (whole, open) = (folder.bytes(&name), folder.open(&name, Access::Read));
        folder.edit(&name, |bytes| bytes[0] ^= 1);
        world.run(5_000);
        assert_ne!(folder.bytes(&name), whole);
        drop(open);
        world.run(2_000);
        assert_eq!(folder.bytes(&name), whole);
        world.crash(0);
        world.run(500);
        world.judge_history();
    });
}

#[test]
fn a_restore_from_a_leader_whose_write_was_not_durable_warns_of_missing_writes() {
    for_seeds(0..4, |seed| {
        let mut world = world(seed, 3);
        world.require_progress();
        let (leader, _) = world.roles();
        world.sites[leader].hangs_until = u64::MAX;
        world.require_writes(10);
        assert_eq!(world.leader(), Some(leader));
        world.restore_from(&[leader]);
        world.heal();
        world.require_progress();
        world.judge_history();
    });
}

#[test]
fn a_leader_that_stops_passes_over_a_follower_whose_disk_has_just_begun_to_hang() {
    for_seeds(0..16, |seed| {
        let mut world = world(seed, 5);
        world.require_progress();
        world.clients.are_paused = seed % 2 == 0;
        world.run(100);
        let (leader, _) = world.roles();
        let hanging = (0..5).rfind(|&at| at != leader).expect("there are five");
        (world.sites[hanging].hangs_until, world.sites[leader].down_until) = (u64::MAX, u64::MAX);
        world.send(leader, Incoming::Stop);
        world.run_until("the leader stops", |world| world.sites[leader].process.is_none());
        assert!(world.leader().is_some_and(|it| it != hanging), "it has left no successor");
        world.clients.are_paused = false;
        world.require_writes(10);
    });
}

#[test]
fn a_download_that_is_no_longer_needed_leaves_no_file() {
    for_seeds(0..4, |seed| {
        let mut world = world(seed, 3);
        world.snapshot_bytes = u64::MAX;
        world.require_progress();
        let (leader, follower) = world.roles();
        // Only the third server takes snapshots.
        let third = 3 - leader - follower;
        world.keep_down(follower);
        world.snapshot_bytes = 2_000;
        world.crash(third);
        world.require_writes(100);
        world.change(Change::Transfer(world.sites[third].id));
        world.run_until("it leads", |world| world.request.is_none());
        world.snapshot_bytes = u64::MAX;
        (world.sites[follower].down_until, world.sites[follower].delay) = (0, 40);
        let folder = world.sites[follower].folder.clone();
        let has_draft = || folder.names().expect("it works").iter().any(|it| it.contains("leader"));
        world.run_until("the download begins", |_| has_draft());
        world.keep_down(third);
        world.require_writes(10);
        world.run_until("the file is gone", |_| !has_draft());
        assert_eq!(world.status(follower).map(|it| it.snapshot.0), Some(0));
    });
}

/// A healthy cluster of three without clients, and a write with a caller.
fn idle(seed: u64, change: impl FnOnce(&mut World)) -> (World, Ask<KeyValue>) {
    let mut world = world(seed, 3);
    change(&mut world);
    world.clients.are_paused = true;
    world.run_until("it leads", |world| world.leader().is_some());
    world.run(200);
    let put = Command::Put { key: "x".into(), value: "v".repeat(6_000).into() };
    (world, Ask::Call(Call::new(put).by(Some(Caller { client: 7, number: 1 })).into()))
}

#[test]
fn a_retry_does_not_count_against_the_quota_beside_its_first_attempt() {
    for_seeds(0..4, |seed| {
        let (mut world, write) = idle(seed, |world| world.workload.quota_bytes = 10_000);
        let (leader, follower) = world.roles();
        world.sites[leader].delay = 30;
        drop(world.ask(leader, write.clone()));
        let told = world.ask_and_wait(if seed % 2 == 0 { leader } else { follower }, write);
        assert!(matches!(told, Some(Tell::Done(_))), "{told:?}");
    });
}

#[test]
fn a_server_that_knows_of_another_attempt_never_says_that_nothing_was_done() {
    for_seeds(0..4, |seed| {
        let (mut world, write) = idle(seed, |world| world.memory_bytes = 32 * 6_000);
        let (leader, follower) = world.roles();
        drop(world.ask(leader, write.clone()));
        let refused = world.ask_and_wait(leader, write.clone());
        assert_eq!(refused, Some(Tell::Trouble(Trouble::Unknown)));
        world.run(200);
        world.isolate(follower, u64::MAX);
        assert!(matches!(world.ask_and_wait(follower, write), Some(Tell::Done(_))));
    });
}

/// Notes the ticket of the last call.
struct Tickets(Arc<AtomicU64>);

impl Watcher for Tickets {
    fn step(&mut self, _: View<'_>, _: &[Input<Proposal>], _: &[Effect<Proposal>]) {}

    fn called(&mut self, ticket: u64, _: &Call) {
        self.0.store(ticket, Ordering::Relaxed);
    }
}

#[test]
fn the_refusal_of_a_retry_says_nothing_about_its_first_attempt() {
    for trouble in [Trouble::Invalid("it is of a later release".into()), Trouble::Forgotten] {
        let ((mut world, write), ticket) = (idle(0, |_| {}), Arc::<AtomicU64>::default());
        let (leader, follower) = world.roles();
        let origin = world.sites[leader].process.as_ref().expect("it runs").origin;
        world.sites[leader].frozen_until = u64::MAX;
        world.send(follower, Incoming::Watch(adapted(Box::new(Tickets(ticket.clone())))));
        let mut told = world.ask(follower, write);
        world.run(10);
        world.send(follower, Incoming::Connection(Connection::Lost(origin)));
        world.run(40);
        let refusal = Frame::Tell(ticket.load(Ordering::Relaxed), Some(Tell::Trouble(trouble)));
        world.send(follower, Incoming::Frame(origin, refusal));
        world.run(10);
        assert_eq!(told.try_recv(), Ok(Tell::Trouble(Trouble::Unknown)));
    }
}

#[test]
fn a_log_stays_within_its_share_while_a_disk_hangs() {
    for_seeds(0..8, |seed| {
        let (mut world, _) = idle(seed, |world| world.memory_bytes = 400_000);
        let (leader, follower) = world.roles();
        let slow = if seed % 2 == 0 { leader } else { follower };
        world.sites[slow].hangs_until = world.now + 900;
        for _ in 0..60 {
            world.burst(leader, 2_000);
            world.run(20);
            let status = world.status(slow).expect("it runs");
            let (bytes, budget) =
                ((status.last.index.0 - status.snapshot.0) * 2_000, Budget(400_000));
            assert!(bytes <= budget.log() + 2 * budget.waiting() as u64, "{bytes}");
        }
        world.clients.are_paused = false;
        world.require_progress();
    });
}

#[test]
fn a_follower_without_room_for_two_states_installs_a_snapshot() {
    for_seeds(0..4, |seed| {
        let (mut world, write) =
            idle(seed, |world| (world.memory_bytes, world.snapshot_bytes) = (40_000, 2_000));
        let (leader, follower) = world.roles();
        world.ask_and_wait(leader, write);
        world.run(100);
        world.keep_down(follower);
        world.clients.are_paused = false;
        world.require_writes(60);
        world.sites[follower].down_until = 0;
        world.require_progress();
        world.clients.are_paused = true;
        world.run(500);
        let bytes =
            |at: usize| world.sites[at].process.as_ref().map(|it| it.driver.machine().bytes());
        assert_eq!(bytes(follower), bytes(leader));
    });
}

#[test]
fn a_plain_write_behind_a_frozen_leader_ends_soon_after_the_next_commit() {
    for_seeds(0..5, |seed| {
        let (mut world, _) = idle(seed, |_| {});
        let (leader, follower) = world.roles();
        let commit = world.status(follower).map(|it| it.commit);
        world.sites[leader].frozen_until = u64::MAX;
        let write = Call::new(Command::Put { key: "burst".into(), value: "v".into() });
        let (began, mut told) = (world.now, world.ask(follower, Ask::Call(write.into())));
        world.run_until("it commits", |world| world.status(follower).map(|it| it.commit) > commit);
        world.run(140);
        assert!(world.now < began + 800, "after that time, the call ends in any case");
        assert_eq!(told.try_recv(), Ok(Tell::Trouble(Trouble::Unknown)));
    });
}
