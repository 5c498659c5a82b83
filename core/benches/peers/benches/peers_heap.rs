//! Measures the memory that a command allocates and that an entry keeps:
//! `cargo bench -p kvraft-peers --bench peers_heap`.
//!
//! It is separate from `peers`, because counting slows down the implementations that allocate most.
//! The commands are created before the count begins, so the payload is not counted.

#![expect(clippy::disallowed_types, reason = "numbers for people to read")]

mod others;

use kvraft_peers::cluster::Replica;
use kvraft_peers::floors::{MapFloor, MessageFloor};
use kvraft_peers::ours::Ours;
use kvraft_peers::workloads::{self, Prepared};
use others::omni::Omni;
use others::raft_rs::RaftRs;
use stats_alloc::{INSTRUMENTED_SYSTEM, Region, StatsAlloc};
use std::alloc::System;

#[global_allocator]
static HEAP: &StatsAlloc<System> = &INSTRUMENTED_SYSTEM;

fn main() {
    for servers in [3, 5, 9] {
        for workload in [workloads::SINGLE, workloads::PIPE, workloads::IDLE] {
            println!("{workload}, n = {servers}");
            measure::<RaftRs>(workload, servers);
            measure::<Omni>(workload, servers);
            measure::<Ours>(workload, servers);
            measure::<MessageFloor>(workload, servers);
            measure::<MapFloor>(workload, servers);
        }
    }
}

#[expect(clippy::cast_precision_loss, reason = "numbers for people to read")]
fn measure<R: Replica>(workload: &'static str, servers: usize) {
    const COUNT: u64 = 100_000;
    let mut prepared = Prepared::<R>::new(workload, servers, COUNT);
    let region = Region::new(HEAP);
    prepared.measured();
    let change = region.change();
    prepared.check();
    let each = |number: usize| number as f64 / COUNT as f64;
    let allocations = each(change.allocations + change.reallocations);
    let bytes = each(change.bytes_allocated);
    // `bytes_allocated` and `bytes_deallocated` both include the memory moved by reallocations.
    let kept = each(change.bytes_allocated) - each(change.bytes_deallocated);
    println!(
        "  {:16} {allocations:8.3} allocations   {bytes:9.1} bytes   {kept:8.1} kept",
        R::NAME
    );
}
