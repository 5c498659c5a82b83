//! The store in the simulated clusters of `kvraft-replica`.
//!
//! `KVRAFT_SEEDS=500..600` chooses the seeds, and `KVRAFT_LOG=debug` prints what happens.

mod clients;

mod tracing;

mod order;

mod traces;

mod formats;

mod cases;

#[path = "../../../../tests/engine/src/seeds.rs"]
#[allow(dead_code, reason = "other packages use the rest")]
mod seeds;

use clients::Clients;
use kvraft_replica::world::run::{chosen_seeds, failing};
use std::ops::Range;
use std::panic;
use tracing::{Tracer, judged, sentences};

type World = kvraft_replica::world::World<Clients>;

fn world(seed: u64, servers: usize) -> World {
    World::new(seed, servers, &Clients::default())
}

/// Runs a test for each seed, on all cores, and names the first that fail.
fn for_seeds(usual: Range<u64>, test: impl Fn(u64) + Sync + panic::RefUnwindSafe) {
    let level = env_logger::Env::new().filter_or("KVRAFT_LOG", "off");
    let _ = env_logger::Builder::from_env(level).is_test(true).format_timestamp(None).try_init();
    let test =
        |seed| panic::catch_unwind(|| test(seed)).map_err(|_| eprintln!("That was seed {seed}."));
    let failed = failing(chosen_seeds(usual).expect("they are a range"), 10, test);
    let failed: Vec<u64> = failed.into_iter().map(|(seed, ())| seed).collect();
    assert!(failed.is_empty(), "these seeds fail: {failed:?}");
}

/// Faults, then progress, then one more incident. The judges of traces take longer than all the
/// rest, and rightly report entries that a disk has lost; they see every 16th run, without damage.
fn run(seed: u64) -> World {
    let mut world = World::of_seed(seed, &Clients::default());
    world.workload.tracer = seed.is_multiple_of(16).then(|| Tracer::new(0, None));
    world.play_faults(world.workload.tracer.is_none());
    if let Some(mut tracer) = world.workload.tracer.take() {
        assert_eq!(sentences(&judged(&tracer.merger.take()).violations), [""; 0]);
    }
    world.play_incident();
    world
}

#[test]
fn a_seed_repeats_its_run() {
    for_seeds(0..4, |seed| assert_eq!(run(seed).workload.history, run(seed).workload.history));
}

#[test]
fn no_fault_loses_a_write_or_stops_the_cluster() {
    for_seeds(0..seeds::scaled(40).into(), |seed| drop(run(seed)));
}

#[test]
fn a_server_whose_first_entries_are_not_written_yet_keeps_its_identity() {
    run(31_174);
}
