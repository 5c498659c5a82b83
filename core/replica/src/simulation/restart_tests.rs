//! Which program may start on a folder, in simulated clusters.

use super::tests::{Cluster, for_clusters};
use crate::digest::Places;
use crate::disk::differs::{self, Note};
use crate::disk::folder::Folder;
use crate::disk::last_program;
use crate::failure::Cause;
use crate::inbox::Incoming;
use crate::program::Program;

/// Whether a server that is down starts with this program. It is down afterwards.
fn starts(world: &mut Cluster, at: usize, program: Program) -> bool {
    let usual = world.program.replace(program);
    let site = &mut world.sites[at];
    (site.excuse, site.has_refused, site.down_until) = (Some(Cause::OtherProgram), false, 0);
    world.run(1);
    world.keep_down(at);
    world.program = usual;
    !std::mem::take(&mut world.sites[at].has_refused)
}

fn other() -> Program {
    Program::Known("another".into())
}

/// Writes, and crashes the server while its log has commands.
fn crash_with_commands(world: &mut Cluster, at: usize) {
    world.snapshot_bytes = u64::MAX;
    world.crash(at);
    world.require_progress();
    world.keep_down(at);
}

#[test]
fn a_clean_stop_without_a_majority_leaves_acknowledged_commands_to_the_same_program() {
    for_clusters(3, |world| {
        let (leader, follower) = world.roles();
        world.keep_down(3 - leader - follower);
        world.run_until("the follower has not heard of a commit", |world| {
            let [leader, follower] =
                [leader, follower].map(|at| world.status(at).expect("it runs"));
            follower.commit.plus(1) < leader.commit
        });
        world.keep_down(leader);
        world.crash(follower);
        world.run_until("it runs alone", |world| world.sites[follower].process.is_some());
        world.sites[follower].down_until = u64::MAX;
        world.send(follower, Incoming::Stop);
        world.run_until("it stops", |world| world.sites[follower].process.is_none());
        assert!(!starts(world, follower, other()));
        world.sites.iter_mut().for_each(|site| site.down_until = 0);
    });
}

#[test]
fn a_leader_that_stops_leaves_the_commands_that_it_has_not_committed_to_the_same_program() {
    for_clusters(3, |world| {
        let (leader, _) = world.roles();
        // The followers store its commands, and their acknowledgements are lost.
        for follower in (0..3).filter(|&at| at != leader) {
            world.cuts.insert((follower, leader), u64::MAX);
        }
        world.burst(leader, 10);
        world.run(20);
        world.sites[leader].down_until = u64::MAX;
        world.send(leader, Incoming::Stop);
        world.run_until("it stops", |world| world.sites[leader].process.is_none());
        assert!(!starts(world, leader, other()));
        world.sites[leader].down_until = 0;
    });
}

#[test]
fn an_unknown_program_is_not_the_same_as_any() {
    for_clusters(1, |world| {
        let (usual, unknown) = (world.program.clone(), Program::Unknown("no right".into()));
        crash_with_commands(world, 0);
        assert!(!starts(world, 0, unknown.clone()));
        let folder = world.sites[0].folder.clone();
        last_program::write(&folder, &unknown).expect("there is room");
        assert!(!starts(world, 0, unknown));
        folder.edit(last_program::FILE, Vec::clear);
        assert!(!starts(world, 0, usual.expect("it is a user's")), "the file is damaged");
        folder.remove(last_program::FILE).expect("it is there");
        world.sites[0].down_until = 0;
    });
}

#[test]
fn a_power_loss_during_a_start_does_not_open_the_folder_to_another_program() {
    for_clusters(1, |world| {
        crash_with_commands(world, 0);
        for operations in 0..30 {
            world.sites[0].folder.state().operations_left = Some(operations);
            (world.sites[0].loses_power, world.sites[0].down_until) = (true, 0);
            world.run(1);
            world.keep_down(0);
            assert!(!starts(world, 0, other()), "after {operations} operations");
        }
        world.sites[0].down_until = 0;
    });
}

/// An outvoted server may start with another program, so its note must not return.
#[test]
fn a_power_loss_after_an_ended_difference_does_not_open_the_folder_to_another_program() {
    for_clusters(1, |world| {
        crash_with_commands(world, 0);
        let folder = world.sites[0].folder.clone();
        let note = Note { sentence: "S1 has another state".into(), places: Places::new() };
        for _ in 0..10 {
            differs::write(&folder, Some(&note)).expect("there is room");
            differs::write(&folder, None).expect("it is there");
            folder.lose_power();
            assert!(!starts(world, 0, other()));
        }
        world.sites[0].down_until = 0;
    });
}
