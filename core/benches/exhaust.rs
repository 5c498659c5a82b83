//! Measures the search through every state:
//! `cargo bench -p kvraft-core --bench exhaust [-- ROUNDS]`.
//!
//! One thread searches the scope of `kvraft-lab exhaust --term 2 --log 2`, in turn with and without
//! the reduction of equivalent orders. It reports the medians of the real time (three rounds by
//! default). For several threads, the command prints its own time.

#![expect(clippy::disallowed_types, reason = "a benchmark measures real time")]

use kvraft_core::model::{Bounds, Scope, Search};
use std::time::{Duration, Instant};

const STATES: usize = 145_234;
const TRANSITIONS: u32 = 861_790;

fn main() {
    // Cargo passes `--bench`; a number is that of the rounds.
    let rounds = std::env::args().find_map(|word| word.parse().ok()).unwrap_or(3usize).max(1);
    let bounds = Bounds { term: 2, log: 2, ..Bounds::default() };
    let search = || Search::new(Scope { bounds, ..Scope::new(3) }, None);
    let (reduced, unreduced): (Vec<_>, Vec<_>) =
        (0..rounds).map(|_| (timed(search()), timed(search().unreduced()))).unzip();
    println!("three servers, {STATES} states, {TRANSITIONS} transitions, {rounds} rounds");
    for (name, mut times) in [("reduced", reduced), ("unreduced", unreduced)] {
        times.sort_unstable();
        let median = times[rounds / 2];
        println!("{name:>10}: {median:.2?}, {:.1?} for a transition", median / TRANSITIONS);
    }
}

fn timed(mut search: Search) -> Duration {
    let start = Instant::now();
    search.run(|_| true);
    let elapsed = start.elapsed();
    assert!(search.is_exhausted());
    assert_eq!((search.states(), search.transitions()), (STATES, TRANSITIONS.into()));
    elapsed
}
