//! What a session counts as its memory, beside what it really holds. The tests take turns, because
//! they share the allocator.

#![cfg(feature = "lab")]

use kvraft_core::session::Session;
use kvraft_core::sim::Setup;
use kvraft_core::types::Tick;
use stats_alloc::{INSTRUMENTED_SYSTEM, StatsAlloc};
use std::alloc::System;
use std::sync::{Mutex, MutexGuard, PoisonError};

#[global_allocator]
static HEAP: &StatsAlloc<System> = &INSTRUMENTED_SYSTEM;

fn turn() -> MutexGuard<'static, ()> {
    static TURN: Mutex<()> = Mutex::new(());
    TURN.lock().unwrap_or_else(PoisonError::into_inner)
}

fn heap() -> u64 {
    let stats = HEAP.stats();
    (stats.bytes_allocated - stats.bytes_deallocated) as u64
}

/// A session after some lines, with 200 ticks before each.
fn after(mut session: Session, lines: &[String]) -> Session {
    for line in lines {
        session.advance(200, u64::MAX);
        session.run_line(line).expect("a possible action");
    }
    session
}

fn plain(servers: u32, clients: u32) -> Session {
    let mut session = Session::new(Setup { servers, clients, ..Setup::default() });
    session.advance(1000, u64::MAX);
    session
}

fn as_in_the_page(servers: u32, clients: u32) -> Session {
    let mut session = plain(servers, clients);
    session.stay_small();
    session
}

fn lines(text: &str) -> Vec<String> {
    text.split("; ").map(String::from).collect()
}

fn puts(count: usize, bytes: usize, more: &str) -> Vec<String> {
    let puts = (0..count).map(|key| format!("put key{key} {}", "v".repeat(bytes)));
    puts.chain(lines(more)).collect()
}

#[test]
fn the_count_is_within_a_factor_of_two_of_the_heap() {
    let _turn = turn();
    let appends = "all work 20 50 keys 1 gets 50 appends 50";
    let mut restarts = puts(1, 500_000, "all work 20 50 keys 1 gets 50 appends 50");
    restarts[0] = restarts[0].replace("key0", "k1");
    for server in [1, 2, 3].repeat(40) {
        restarts.extend(["compact", "crash", "restart"].map(|verb| format!("{verb} {server}")));
    }
    let workloads = [
        ("idle", 5, 2, lines("get x"), 600),
        ("busy", 5, 5, lines("all work 0 0"), 100),
        ("appends", 5, 50, lines(appends), 25),
        ("many keys", 9, 50, lines("all work 20 50 keys 1000"), 25),
        ("paused", 5, 5, lines("pause 1; all work 0 0"), 100),
        ("lying disk", 3, 5, lines("lie 1 on; all work 0 0"), 100),
        ("no majority", 3, 9, lines("partition 1 | 2 | 3; all patience 100; all work 0 0"), 300),
        ("long values", 5, 1, puts(60, 100_000, "compact auto; crash 1; restart 1"), 10),
        ("restored values", 3, 5, restarts, 1),
        ("many actions", 3, 1, puts(5000, 5, "get x"), 1),
    ];
    for (name, servers, clients, lines, seconds) in workloads {
        for start in [plain, as_in_the_page] {
            let before = heap();
            let mut session = after(start(servers, clients), &lines);
            session.advance(1000 * seconds, u64::MAX);
            let (counted, held) = (session.memory(), heap() - before);
            println!("{name}: {counted} bytes counted, {held} held");
            assert!(counted < 2 * held && held < 2 * counted, "{name}: {counted}, {held} held");
        }
    }
}

#[test]
fn answers_share_their_text_with_the_value() {
    let _turn = turn();
    let first = format!("put k1 {}", "v".repeat(500_000));
    let before = heap();
    let work = [first, "all work 20 50 keys 1 gets 50 appends 50".to_owned()];
    let mut session = after(plain(3, 10), &work);
    session.advance(20_000, u64::MAX);
    assert!(session.world().history().len() > 1500 && session.report().is_clean());
    assert!(heap() - before < 20 << 20, "{} bytes", heap() - before);
}

#[test]
fn a_full_session_stops_and_keeps_its_run() {
    let _turn = turn();
    let before = heap();
    let mut session = after(plain(5, 5), &lines("crash 1; all work 0 0"));
    session.limit_memory(12 << 20);
    assert!(session.advance(u64::MAX, u64::MAX) < 1_000_000 && session.is_full());
    assert!(heap() - before < 24 << 20, "{} bytes", heap() - before);
    let (end, hash) = (session.place(), session.world().trace_hash());
    assert!(session.advance(1000, u64::MAX) == 0 && !session.step());
    let error = session.run_line("put x 1").expect_err("it is full").to_string();
    assert!(error.contains("more than 12 MiB"), "{error}");

    assert!(session.step_back() && !session.is_full());
    session.seek(Tick(5000));
    session.seek_event(end.events);
    assert_eq!((session.world().trace_hash(), session.export().steps.len()), (hash, 2));
    session.seek(Tick(5000));
    session.run_line("put x 1").expect("an earlier moment has room");
    assert_eq!(session.advance(1000, u64::MAX), 1000);
}

#[test]
fn long_values_are_refused_before_their_snapshots_could_exceed_the_limit() {
    let _turn = turn();
    let before = heap();
    let mut session = plain(9, 1);
    session.limit_memory(64 << 20);
    for line in puts(100, 200_000, "get x") {
        session.advance(100, u64::MAX);
        if session.run_line(&line).is_err() {
            break;
        }
    }
    assert!(session.is_full());
    session.limit_memory(u64::MAX);
    session.run_line("compact auto").expect("it has room now");
    session.advance(1000, u64::MAX);
    assert!((10 << 20..64 << 20).contains(&(heap() - before)), "{} bytes", heap() - before);
}

#[test]
#[ignore = "long: it makes 300 branches of a run with 5,000 calls"]
fn branches_share_the_earlier_actions_and_count_against_the_limit() {
    let _turn = turn();
    let mut session = after(plain(3, 1), &puts(5000, 5, "get x"));
    session.keep_memory(4 << 20);
    session.limit_memory(48 << 20);
    let (before, mut branches) = (heap(), 0);
    while session.run_line("get x").is_ok() {
        session.advance(100, u64::MAX);
        session.seek(Tick(session.world().now().0 - 50));
        branches += 1;
        assert!(heap().saturating_sub(before) < 64 << 20, "after {branches} branches");
    }
    assert!(branches > 300, "{branches}");
}

#[cfg(feature = "json")]
#[test]
fn the_work_for_a_story_grows_like_its_lines() {
    use kvraft_core::scenario::Scenario;

    let _turn = turn();
    let allocated = |count: usize| {
        let step = |key| format!(r#"{{"settled": true, "do": "put k{key} v"}}"#);
        let steps: Vec<String> = (0..count).map(step).collect();
        let file = format!(r#"{{"format": 1, "servers": 3, "steps": [{}]}}"#, steps.join(","));
        let before = HEAP.stats().bytes_allocated;
        assert_eq!(Scenario::from_json(&file).expect("a scenario").steps.len(), count);
        HEAP.stats().bytes_allocated - before
    };
    let (short, long) = (allocated(100), allocated(1000));
    assert!(long < 15 * short, "{short} and {long} bytes");
}
