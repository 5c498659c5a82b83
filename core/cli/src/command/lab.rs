//! `kvraft-lab lab`: the tests of the 6.824 lab.

use super::explore::{bug_id, seeds};
use super::{FOUND, complain, say, say_aside};
use kvraft_engine::raft::{BugId, BugSet};
use kvraft_sim::course::{Cost, Gap, Outcome, Part, Row, Verdict};
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::ops::Range;
use std::process::ExitCode;
use std::sync::{Mutex, mpsc};
use std::thread;
use std::time::{Duration, Instant};

/// Run the tests of MIT 6.824's key/value lab on our Raft in virtual time, and print their table.
///
/// To test your own code, use `kvraft-lab test`.
///
/// Exits with 0 if all pass without a violation, else with 1; 64 for wrong arguments.
#[derive(clap::Args)]
#[command(
    after_help = "Example:\n  kvraft-lab lab TestBasic4B --seeds 0..10\n  kvraft-lab lab kv --bug forget-duplicates"
)]
pub struct Arguments {
    /// The seeds from A to before B. Each test runs once with each seed.
    #[arg(long, value_name = "A..B", value_parser = seeds, default_value = "1..2")]
    seeds: Range<u64>,
    /// Switch on this bug of the museum in all servers. Separate several with commas.
    #[arg(long, value_name = "NAME", value_parser = bug_id, value_delimiter = ',')]
    bug: Vec<BugId>,
    /// Run only these tests: their names in Go, such as `TestBasic4B`, or parts of their titles.
    /// `kv`, `snapshots` and `raft` are the three tables of the page.
    ///
    /// `3A` and `3B` are the two parts of the key/value lab, as they were called up to 2023. They
    /// were 4A and 4B in 2024, and are 4B and 4C since 2025. For today's Lab 3A, leader election,
    /// run `kvraft-lab test --test 3A` on your own Raft.
    #[arg(value_name = "TEST")]
    tests: Vec<String>,
    /// Number of tests that run at once; by default the number of cores, up to four.
    #[arg(long, value_name = "COUNT", value_parser = clap::value_parser!(u16).range(1..=1024))]
    jobs: Option<u16>,
    /// Print an object for each test and seed instead of the table.
    #[arg(long)]
    json: bool,
}

/// Four tests of a lab take most of its time, and each of them needs up to 120 MB.
const JOBS: usize = 4;

const YEARS: [&str; 2] = [
    "`lab` runs the tests of the key/value lab on our Raft: 3A and 3B up to 2023, 4A and 4B in \
     2024, 4B and 4C since 2025.",
    "Since 2024, Lab 3 is Raft itself. To run its tests on your own Raft, use \
     `kvraft-lab test --test 3A`.",
];

/// Runs the tests.
pub fn run(arguments: &Arguments) -> ExitCode {
    let rows = chosen(&arguments.tests);
    if rows.is_empty() {
        let names = &arguments.tests;
        complain(&format!("No test has {names:?} in its name; without names, all are run."));
        YEARS.into_iter().for_each(say_aside);
        return ExitCode::from(super::USAGE);
    }
    let is_old_number = |test: &String| ["3A", "3B"].contains(&test.to_uppercase().as_str());
    if !arguments.json && arguments.tests.iter().any(is_old_number) {
        YEARS.into_iter().for_each(say_aside);
    }
    if !arguments.json {
        say(HEAD);
    }
    let (mut counts, start) = ([0_u64; 3], Instant::now());
    let cores = thread::available_parallelism().map_or(1, usize::from);
    let jobs = arguments.jobs.map_or(cores.min(JOBS), usize::from);
    let bugs = BugSet::of(arguments.bug.iter().copied());
    let tests = || rows.chunk_by(|one, other| one.test.name == other.test.name);
    let runs = arguments.seeds.clone().flat_map(|seed| tests().map(move |rows| (seed, rows)));
    let run = |(seed, rows): (u64, &[&'static Row])| {
        let start = Instant::now();
        let outcome = rows[0].run(seed, bugs);
        (rows.to_vec(), Run { seed, outcome, wall: start.elapsed() })
    };
    in_order(runs, jobs, run, |(rows, run)| {
        for row in rows {
            counts[row.result(&run.outcome).verdict() as usize] += 1;
            say(&if arguments.json { run.object(row).to_string() } else { run.line(row) });
        }
    });
    let [passed, violated, failed] = counts;
    if !arguments.json {
        let despite =
            if violated == 0 { String::new() } else { format!(" ({violated} with a violation)") };
        let (passed, seconds) = (passed + violated, start.elapsed().as_secs_f64());
        say(&format!("{passed} passed{despite}, {failed} failed, {seconds:.2} s"));
        if violated + failed == 0 {
            arguments.bug.iter().for_each(|&bug| say(&unseen(bug, &rows)));
        }
    }
    if violated + failed == 0 { ExitCode::SUCCESS } else { ExitCode::from(FOUND) }
}

/// Why no row shows a bug.
fn unseen(bug: BugId, rows: &[&Row]) -> String {
    let gaps: Option<Vec<Gap>> = rows.iter().map(|row| Gap::of(bug, row.part())).collect();
    let why = match gaps.as_deref() {
        Some([gap, ..]) => {
            format!("These tests cannot catch the bug: they have no {}.", gap.words().1)
        }
        _ => "The bug did not show; try other `--seeds`.".to_owned(),
    };
    format!("{why} `kvraft-lab run bugs/{bug}` shows it.")
}

const HEAD: &str = "test                                                              \
     virtual s  servers    RPCs    ops  RPCs/op  elections   checks  wall ms  verdict";

/// One run of a test.
struct Run {
    seed: u64,
    outcome: Outcome,
    /// Real time. It is printed, but no test depends on it.
    wall: Duration,
}

impl Run {
    fn line(&self, row: &Row) -> String {
        let Self { seed, outcome, wall } = self;
        let (title, result) = (row.title, row.result(outcome));
        if let Some(complaint) = result.complaint {
            return format!("{title}, seed {seed}: FAILED: {}", complaint.failure);
        }
        if let Some(violation) = result.violation {
            return format!("{title}, seed {seed}: passed, but VIOLATED {violation}");
        }
        let Cost { virtual_ms, rpcs, ops, .. } = result.cost.unwrap_or_default();
        let tenths_per_op = (10 * rpcs).checked_div(ops).unwrap_or(0);
        format!(
            "{title:<64} {:>6}.{:03} {:>8} {rpcs:>7} {ops:>6} {:>6}.{} {:>10} {:>8} {:>8}  {}",
            virtual_ms / 1000,
            virtual_ms % 1000,
            row.test.servers,
            tenths_per_op / 10,
            tenths_per_op % 10,
            outcome.elections,
            outcome.checks,
            wall.as_millis(),
            if outcome.is_linearizable { "linearizable" } else { "passed" },
        )
    }

    fn object(&self, row: &Row) -> Value {
        let Self { seed, outcome, wall } = self;
        let result = row.result(outcome);
        let mut object = json!({
            "lab": numbers(row)[0],
            "test": row.title,
            "id": row.id(),
            "seed": seed,
            "passed": result.verdict() != Verdict::Failed,
            "result": result.verdict().id(),
            "hash": format!("{:016x}", outcome.hash),
        });
        if let Some(violation) = result.violation {
            object["violation"] = violation.to_string().into();
        }
        if let Some(complaint) = result.complaint {
            object["failure"] = complaint.failure.to_string().into();
            return object;
        }
        let Cost { virtual_ms, rpcs, ops, .. } = result.cost.unwrap_or_default();
        let wall = u64::try_from(wall.as_millis()).unwrap_or(u64::MAX);
        for (name, value) in [
            ("servers", row.test.servers.into()),
            ("virtualMs", virtual_ms),
            ("rpcs", rpcs),
            ("ops", ops),
            ("elections", outcome.elections),
            ("checks", outcome.checks),
            ("wallMs", wall),
        ] {
            object[name] = value.into();
        }
        if outcome.is_linearizable {
            object["linearizable"] = true.into();
        }
        object
    }
}

/// Runs tasks on `jobs` threads, and reports their results in the order of the tasks.
fn in_order<T, R: Send>(
    tasks: impl Iterator<Item = T> + Send,
    jobs: usize,
    run: impl Fn(T) -> R + Sync,
    mut report: impl FnMut(R),
) {
    let tasks = Mutex::new((0_u64..).zip(tasks));
    let (next_task, run) = (|| tasks.lock().ok()?.next(), &run);
    thread::scope(|scope| {
        let (sender, results) = mpsc::sync_channel(jobs);
        for sender in vec![sender; jobs] {
            scope.spawn(move || {
                while let Some((number, task)) = next_task()
                    && sender.send((number, run(task))).is_ok()
                {}
            });
        }
        let (mut early, mut reported) = (BTreeMap::new(), 0);
        for (number, result) in results {
            early.insert(number, result);
            while let Some(result) = early.remove(&reported) {
                report(result);
                reported += 1;
            }
        }
    });
}

/// The numbers of a row's lab, from that up to 2023 to today's. 4B was the second key/value lab in 2024,
/// and is the first since 2025, so this name selects both.
fn numbers(row: &Row) -> Vec<String> {
    let number = &row.test.name[row.test.name.len() - 2..];
    match row.part() {
        Part::Service => ["3A", "4A", "4B"].map(String::from).into(),
        Part::Snapshots => ["3B", "4B", "4C"].map(String::from).into(),
        Part::Raft => vec![number.replace('3', "2"), number.to_owned()],
    }
}

/// The rows that `tests` name. A name means a test of Raft only if no key/value test has it.
fn chosen(tests: &[String]) -> Vec<&'static Row> {
    let is_named = |row: &Row, name: &str| {
        let function = &row.test.name[..row.test.name.len() - 2];
        let is_number = |text: &str| numbers(row).iter().any(|one| one.eq_ignore_ascii_case(text));
        let rest = name.strip_prefix("Test").unwrap_or(name).strip_prefix(function);
        is_number(name)
            || name == row.part().id()
            || row.title.contains(name)
            || rest.is_some_and(|rest| rest.is_empty() || is_number(rest))
    };
    let is_of_service = |row: &Row| row.part() != Part::Raft;
    let is_meant = |row: &Row, name: &str| {
        let is_taken = Row::ALL.iter().any(|other| is_of_service(other) && is_named(other, name));
        is_named(row, name) && (is_of_service(row) || !is_taken)
    };
    let is_chosen = |row: &&Row| match tests {
        [] => is_of_service(row),
        names => names.iter().any(|name| is_meant(row, name)),
    };
    Row::ALL.iter().filter(is_chosen).collect()
}

#[cfg(test)]
mod tests {
    use super::chosen;

    fn titles(test: &str) -> Vec<&'static str> {
        chosen(&[test.to_owned()]).iter().map(|row| row.title).collect()
    }

    #[test]
    fn a_test_is_found_by_its_name_in_go_of_any_year() {
        for name in ["TestBasic3A", "TestBasic4A", "TestBasic4B", "TestBasic", "Basic4B"] {
            assert_eq!(titles(name), ["one client"], "{name}");
        }
        assert_eq!(titles("TestSpeed4C"), ["ops complete fast enough, snapshots"]);
        assert_eq!(titles("TestPersistPartition4B"), ["restarts, partitions, many clients"]);
        assert_eq!(titles("TestOnePartition4B").len(), 3);
        for name in ["TestBasicAgree2B", "TestBasicAgree3B"] {
            assert_eq!(titles(name), ["basic agreement"], "{name}");
        }
    }

    #[test]
    fn a_lab_is_found_by_its_number_of_any_year() {
        let counts = ["3A", "3b", "4A", "4B", "4C"].map(|lab| titles(lab).len());
        assert_eq!(counts, [16, 9, 16, 25, 9]);
        let counts = ["kv", "snapshots", "raft", "2A"].map(|part| titles(part).len());
        assert_eq!(counts, [16, 9, 28, 3]);
    }
}
