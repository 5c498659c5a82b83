//! Measures how long it takes to judge histories:
//! `cargo bench -p kvraft-peers --bench linearizability`.
//!
//! The best of several runs counts, without the time for reading. The same histories are given to
//! the checker of `todc-utils` (Wing and Gong's search with Lowe's memory), if it finishes in
//! reasonable time.

#![expect(clippy::disallowed_types, reason = "a benchmark measures real time")]

use kvraft_core::check::linearizability::{Call, Verdict, check_calls, judge_calls};
use kvraft_core::history;
use std::path::Path;
use std::sync::mpsc;
use std::thread;
use std::time::{Duration, Instant};
use synthetic::synthetic;

#[path = "../../../../../tests/engine/src/public_histories.rs"]
mod public_histories;

mod synthetic;

mod todc;

const STEPS: u64 = 100_000_000;

const PATIENCE: Duration = Duration::from_secs(10);

fn main() {
    let folder = public_histories::folder(&Path::new(env!("CARGO_MANIFEST_DIR")).join("../../.."));
    let all_in = |name: &str| -> Vec<Vec<Call>> {
        let texts = folder.iter().flat_map(|folder| public_histories::texts(&folder.join(name)));
        texts.map(|text| history::parse(&text).expect("they are well-formed").calls).collect()
    };
    let jepsen = all_in("jepsen");
    let made = |operations: usize, keys: u64| vec![synthetic(operations, 50, keys)];
    let sets = [
        ("52 Jepsen histories of a register", jepsen.clone()),
        ("4 Porcupine histories of a store", all_in("kv")),
        ("10,000 operations, 50 clients, 100 keys", made(10_000, 100)),
        ("10,000 operations, 50 clients, 10 keys", made(10_000, 10)),
        ("100,000 operations, 50 clients, 100 keys", made(100_000, 100)),
        ("100,000 operations, 50 clients, 10 keys", made(100_000, 10)),
    ];
    for (what, histories) in sets.iter().filter(|(_, histories)| !histories.is_empty()) {
        println!("{:>10}  {what}", ms(ours(histories)));
    }
    let reasons = |histories: &[Vec<Call>]| {
        best(5, || {
            for history in histories {
                judge_calls(history, STEPS);
            }
        })
    };
    if !jepsen.is_empty() {
        println!("{:>10}  the Jepsen histories, with all reasons", ms(reasons(&jepsen)));
    }
    println!("{:>10}  10,000 operations, 100 keys, with points", ms(reasons(&sets[2].1)));
    println!("\nthe same by todc-utils:");
    // The last run of the other checker may still be running in its thread, so nothing is measured
    // after it.
    for (what, histories) in sets[..4].iter().filter(|(_, histories)| !histories.is_empty()) {
        let time = theirs(histories).map_or("> 10 s".to_owned(), ms);
        println!("{time:>10}  {what}");
    }
}

/// One run of the other checker; none if it takes longer than [`PATIENCE`].
fn theirs(histories: &[Vec<Call>]) -> Option<Duration> {
    let histories = histories.to_vec();
    let (done, time) = mpsc::channel();
    // A thread that takes too long is left alone. It ends with the program.
    thread::spawn(move || {
        let time = best(1, || {
            for history in &histories {
                todc::check(history);
            }
        });
        done.send(time)
    });
    time.recv_timeout(PATIENCE).ok()
}

fn ours(histories: &[Vec<Call>]) -> Duration {
    best(20, || {
        for history in histories {
            let verdict = check_calls(history, STEPS);
            assert!(!matches!(verdict, Verdict::Unknown { .. }));
        }
    })
}

fn best(runs: u32, run: impl Fn()) -> Duration {
    let timed = || {
        let start = Instant::now();
        run();
        start.elapsed()
    };
    (0..runs).map(|_| timed()).min().expect("at least one run")
}

fn ms(time: Duration) -> String {
    format!("{:.2} ms", time.as_secs_f64() * 1000.0)
}
