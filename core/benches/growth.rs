//! Measures how time and memory grow with ten times the input:
//! `cargo bench -p kvraft-core --features json --bench growth [-- WORD]`, for the rows that contain the word.
//!
//! An exponent of 0 is constant, 1 is linear, 2 is quadratic. Time is the thread's time on the
//! processor, the median of five pairs. Memory is what the subject of a row holds afterwards, or,
//! for a check, all that it allocates.
//!
//! `-- day` prints the heap of a session over fifty virtual hours, as the page runs it.

#![expect(clippy::disallowed_types, reason = "figures for people to read")]
#![expect(clippy::cast_precision_loss, reason = "figures for people to read")]

use cpu_time::ThreadTime;
use kvraft_core::check::linearizability::{Ledger, Verdict, check};
use kvraft_core::scenario::Scenario;
use kvraft_core::session::Session;
use kvraft_core::sim::{Operation, Setup};
use kvraft_core::tape::Tape;
use kvraft_core::types::{NodeId, Tick};
use kvraft_debugger::evidence::{self, GrowingRun};
use stats_alloc::{INSTRUMENTED_SYSTEM, StatsAlloc};
use std::alloc::System;
use std::fmt::Write;
use std::hint::black_box;
use std::sync::Arc;

#[global_allocator]
static HEAP: &StatsAlloc<System> = &INSTRUMENTED_SYSTEM;

const MINUTE: u64 = 60_000;
const PAIRS: usize = 5;

/// Seconds and bytes.
type Cost = (f64, f64);

/// Prepares an input of a size, and returns the measurement that can be repeated on it.
type Job = fn(u64) -> Measurement;
type Measurement = Box<dyn FnMut() -> Cost>;

/// What grows, the job, the smaller size, and the exponent of time that the job needs.
const ROWS: [(&str, &str, u64, u8, Job); 15] = [
    ("servers", "a minute of calls", 3, 1, servers),
    ("recording, minutes", "run, keeping all entries", 3, 1, whole_run),
    ("recording, minutes", "run, as the page does", 15, 1, page_run),
    ("recording, minutes", "twenty steps back", 30, 0, steps_back),
    ("recording, actions", "write, open and play a link", 500, 1, link),
    ("history, calls", "check, five keys", 10_000, 1, |calls| checked(calls, 5)),
    ("history, calls", "check, one key", 10_000, 1, |calls| checked(calls, 1)),
    ("keys", "check 20,000 calls", 100, 0, |keys| checked(20_000, keys)),
    ("keys", "write each once, with all checkers", 5000, 1, written),
    ("keys", "check each for the history view", 5000, 1, viewed),
    ("trace, entries", "read and check one run", 1000, 1, |entries| trace(1, entries)),
    ("trace, runs", "read and check", 50, 1, |runs| trace(runs, 20)),
    ("growing run, lines", "5,000 more, with views and checkers", 15_000, 0, |lines| {
        more(lines, 1)
    }),
    ("growing run, lines", "the same as one piece", 15_000, 0, |lines| more(lines, 500)),
    ("endless run, lines", "all, within a limit of 30,000", 60_000, 1, endless),
];

fn main() {
    let word = std::env::args().skip(1).find(|one| !one.starts_with('-')).unwrap_or_default();
    if word == "day" {
        return day();
    }
    println!(
        "| ten times the | job | time, ms | exponent | the job needs | memory, MB | exponent |"
    );
    println!("| --- | --- | --- | --- | --- | --- | --- |");
    for (what, job, size, needed, prepare) in ROWS.into_iter().filter(|row| row.0.contains(&word)) {
        let (mut small, mut large) = (prepare(size), prepare(10 * size));
        let mut pairs: Vec<(Cost, Cost)> = (0..PAIRS).map(|_| (small(), large())).collect();
        pairs.sort_by(|a, b| (a.1.0 / a.0.0).total_cmp(&(b.1.0 / b.0.0)));
        let (small, large) = pairs[PAIRS / 2];
        let cells =
            |from: f64, to: f64| format!("{from:.1} → {to:.1} | {:.2}", (to / from).log10());
        let (time, memory) =
            (cells(small.0 * 1e3, large.0 * 1e3), cells(small.1 / 1e6, large.1 / 1e6));
        println!("| {what}: {size} → {} | {job} | {time} | {needed} | {memory} |", 10 * size);
    }
}

fn day() {
    let mut session = as_in_the_page();
    for hours in [1, 2, 5, 10, 20, 50] {
        session.seek(Tick(hours * 60 * MINUTE));
        assert!(session.report().is_clean());
        let (events, keyframes) = (session.event_count(), session.keyframes());
        println!("{hours:2} h: {:.1} MB, {events} events, {keyframes} keyframes", heap() / 1e6);
    }
}

fn heap() -> f64 {
    let stats = HEAP.stats();
    stats.bytes_allocated as f64 - stats.bytes_deallocated as f64
}

/// The time of `make`, and the memory that its result holds.
fn cost<T>(make: impl FnOnce() -> T) -> Cost {
    let (before, start) = (heap(), ThreadTime::now());
    let _made = black_box(make());
    (start.elapsed().as_secs_f64(), heap() - before)
}

fn started(setup: Setup, line: &str) -> Session {
    let mut session = Session::new(setup);
    session.run_line(line).expect("a valid line");
    session
}

fn at_minute(mut session: Session, minute: u64) -> Session {
    session.seek(Tick(minute * MINUTE));
    session
}

fn as_in_the_page() -> Session {
    let mut session = started(Setup::default(), "all work 20 50");
    session.stay_small();
    session
}

fn servers(count: u64) -> Measurement {
    let setup = Setup { servers: count.try_into().expect("few"), ..Setup::default() };
    Box::new(move || cost(|| at_minute(started(setup.clone(), "all work 0 0"), 1)))
}

fn whole_run(minutes: u64) -> Measurement {
    Box::new(move || cost(|| at_minute(started(Setup::default(), "all work 20 50"), minutes)))
}

fn page_run(minutes: u64) -> Measurement {
    Box::new(move || cost(|| at_minute(as_in_the_page(), minutes)))
}

fn steps_back(minutes: u64) -> Measurement {
    let before = heap();
    let mut session = at_minute(as_in_the_page(), minutes);
    let bytes = heap() - before;
    Box::new(move || {
        let step = |part| {
            session.seek(Tick(minutes * MINUTE * part / 21));
            cost(|| assert!(session.step_back())).0
        };
        ((1..=20).map(step).sum(), bytes)
    })
}

/// A session in which each of `count` Puts has its own key.
fn with_puts(count: u64) -> Session {
    let mut session = Session::new(Setup { servers: 3, ..Setup::default() });
    for number in 0..count {
        let key = number.wrapping_mul(0x9E37_79B9_7F4A_7C15) >> 32;
        session.run_line(&format!("put k{key} 1")).expect("a valid line");
        session.advance(100, u64::MAX);
    }
    session
}

fn link(actions: u64) -> Measurement {
    let session = with_puts(actions);
    Box::new(move || {
        cost(|| {
            let scenario = Scenario::from_link(&session.export().to_link()).expect("its own link");
            let mut played = Session::play(Arc::new(scenario));
            played.seek(session.world().now());
            assert_eq!(played.world().trace_hash(), session.world().trace_hash());
            played
        })
    })
}

fn written(keys: u64) -> Measurement {
    Box::new(move || cost(|| with_puts(keys)))
}

fn viewed(keys: u64) -> Measurement {
    let history = with_puts(keys).world().history().clone();
    Box::new(move || {
        cost(|| {
            let mut ledger = Ledger::default();
            ledger.follow(&history);
            while ledger.judge_next(usize::MAX, u64::MAX).is_some() {}
            ledger
        })
    })
}

fn checked(calls: u64, keys: u64) -> Measurement {
    let setup = Setup { servers: 1, clients: 5, ..Setup::default() };
    let mut session = started(setup, &format!("all work 0 0 keys {keys}"));
    while (session.world().history().len() as u64) < calls {
        session.advance(100, u64::MAX);
    }
    let history: Tape<Operation> = session.world().history().clone();
    Box::new(move || {
        let before = HEAP.stats().bytes_allocated;
        let (time, _) = cost(|| assert_eq!(check(&history, u64::MAX), Verdict::Linearizable));
        (time, (HEAP.stats().bytes_allocated - before) as f64)
    })
}

/// In each run, S0 replicates one entry after the other to two followers.
fn trace(runs: u64, entries: u64) -> Measurement {
    let mut text = String::new();
    for _ in 0..runs {
        text += "{\"e\":\"run\",\"version\":1,\"test\":\"TestLong\",\"servers\":3,\"first\":0}\n";
        (1..=entries).for_each(|index| replicate(&mut text, index, 0));
    }
    Box::new(move || {
        cost(|| {
            let file = evidence::read(&text).expect("a valid trace");
            let reviews: Vec<_> =
                file.runs.iter().map(|run| evidence::review(run, &file.entries)).collect();
            (file, reviews)
        })
    })
}

const LIVE: &str = r#"{"e":"run","live":true,"servers":3,"first":0,"messages":"all"}"#;

/// The lines of one entry of a growing run.
const ROUND: u64 = 12;

/// The lines in which S0 replicates an entry, and applies the one before. Snapshots keep logs short.
fn round(index: u64) -> String {
    let mut text = if index == 1 { format!("{LIVE}\n") } else { String::new() };
    replicate(&mut text, index, (index - 1) / 100 * 100);
    let (applied, key) = (index - 1, index % 10);
    text + &format!(r#"{{"e":"apply","s":0,"index":{applied},"text":"put k{key}={index}"}}"#) + "\n"
}

/// Adds a piece, and asks what a frame of the live screen asks.
fn frame(run: &mut GrowingRun, piece: &str) {
    let known = run.run().records.len();
    run.push(piece).expect("a valid trace");
    assert!(run.review().violations.is_empty());
    let shown = run.run().records.len().saturating_sub(20);
    black_box(run.seek(shown).1.flights().count());
    black_box((run.store(NodeId(0)), run.happenings(known).count(), run.changes(shown).len()));
}

/// 5,000 lines after some others, in pieces of a number of entries.
fn more(lines: u64, entries: usize) -> Measurement {
    let before: String = (1..=lines / ROUND).map(round).collect();
    let rounds: Vec<_> = (1..=5000 / ROUND).map(|index| round(lines / ROUND + index)).collect();
    let pieces: Vec<_> = rounds.chunks(entries).map(<[_]>::concat).collect();
    Box::new(move || {
        let (start, mut run) = (heap(), GrowingRun::new());
        frame(&mut run, &before);
        let (time, _) = cost(|| pieces.iter().for_each(|piece| frame(&mut run, piece)));
        (time, heap() - start)
    })
}

fn endless(lines: u64) -> Measurement {
    let pieces: Vec<_> = (1..=lines / ROUND).map(round).collect();
    Box::new(move || {
        cost(|| {
            let mut run = GrowingRun::with_limit(30_000);
            for piece in &pieces {
                frame(&mut run, piece);
            }
            run
        })
    })
}

/// The log begins after `base`.
fn replicate(text: &mut String, index: u64, base: u64) {
    let mut add = |event: &str, server: u64, rest: String| {
        writeln!(text, r#"{{"t":{index},"e":"{event}","s":{server},{rest}}}"#).expect("a string");
    };
    let (prev, term, log) = (index - 1, u64::from(index > 1), format!(r#"["1:{index}"]"#));
    let list = format!(r#""from":{},"keep":{},"log":{log}"#, base + 1, prev - base);
    let state = format!(r#""term":1,"vote":0,"commit":{prev},{list}"#);
    let args = format!(r#""Term":1,"PrevLogIndex":{prev},"PrevLogTerm":{term},"Entries":{log}"#);
    add("state", 0, format!(r#"{state},"role":"leader""#));
    for to in [1, 2] {
        let id = format!(r#""m":{}"#, 2 * prev + to);
        add("send", 0, format!(r#"{id},"to":{to},"rpc":"Raft.AppendEntries","args":{{{args}}}"#));
        add("receive", to, id.clone());
        add("state", to, format!(r#"{state},"role":"follower""#));
        add("answer", to, format!(r#"{id},"reply":{{"Term":1,"Success":true}}"#));
        add("back", 0, id);
    }
}
