//! `kvraft-lab lab`: the tests of the 6.824 lab.

use super::explore::seeds;
use super::{FOUND, complain, say, say_aside};
use crate::lab::{Figures, Row, TABLE};
use kvraft_sim::check::linearizability::Verdict;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::ops::Range;
use std::process::ExitCode;
use std::sync::{Mutex, mpsc};
use std::thread;
use std::time::Instant;

/// Run the tests of MIT 6.824's key/value lab on our Raft in virtual time, and print their table.
///
/// To test your own code, use `kvraft-lab test`.
///
/// Exits with 0 if all pass, else with 1; 64 for wrong arguments.
#[derive(clap::Args)]
#[command(after_help = "Example:\n  kvraft-lab lab TestBasic4B --seeds 0..10")]
pub struct Arguments {
    /// The seeds from A to before B. Each test runs once with each seed.
    #[arg(long, value_name = "A..B", value_parser = seeds, default_value = "1..2")]
    seeds: Range<u64>,
    /// Run only these tests: their names in Go, such as `TestBasic4B`, or parts of their titles.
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
        say(Figures::HEAD);
    }
    let (mut failed, start) = (0_u64, Instant::now());
    let cores = thread::available_parallelism().map_or(1, usize::from);
    let jobs = arguments.jobs.map_or(cores.min(JOBS), usize::from);
    let tests = arguments.seeds.clone().flat_map(|seed| rows.iter().map(move |row| (seed, *row)));
    let run =
        |(seed, (lab, row)): (u64, (&'static str, &'static Row))| (seed, lab, row, row.run(seed));
    in_order(tests, jobs, run, |(seed, lab, row, result)| {
        failed += u64::from(result.is_err());
        if arguments.json {
            say(&object(lab, row, seed, &result).to_string());
        } else {
            match result {
                Ok(figures) => say(&figures.to_string()),
                Err(failure) => say(&format!("{}, seed {seed}: FAILED: {failure}", row.name)),
            }
        }
    });
    if !arguments.json {
        let runs = rows.len() as u64 * (arguments.seeds.end - arguments.seeds.start);
        let seconds = start.elapsed().as_secs_f64();
        say(&format!("{} passed, {failed} failed, {seconds:.2} s", runs - failed));
    }
    if failed == 0 { ExitCode::SUCCESS } else { ExitCode::from(FOUND) }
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

/// The rows that `tests` name, each with its lab's number up to 2023.
fn chosen(tests: &[String]) -> Vec<(&'static str, &'static Row)> {
    // 4B was the second lab in 2024, and is the first since 2025, so this name selects both.
    let numbers = |row: &Row| match row.max_raft_state {
        None => ["3A", "4A", "4B"],
        Some(_) => ["3B", "4B", "4C"],
    };
    let rows = TABLE.iter().filter(|(known, row)| {
        let (function, _part) = known.name.split_at(known.name.len() - 2);
        let is_number = |text: &str| numbers(row).iter().any(|one| one.eq_ignore_ascii_case(text));
        let is_meant = |test: &str| {
            let rest = test.strip_prefix("Test").unwrap_or(test).strip_prefix(function);
            is_number(test)
                || row.name.contains(test)
                || rest.is_some_and(|rest| rest.is_empty() || is_number(rest))
        };
        tests.is_empty() || tests.iter().any(|test| is_meant(test))
    });
    rows.map(|(_, row)| (numbers(row)[0], row)).collect()
}

fn object(lab: &str, row: &Row, seed: u64, result: &Result<Figures, String>) -> Value {
    match result {
        Ok(figures) => json!({
            "lab": lab,
            "test": row.name,
            "seed": seed,
            "passed": true,
            "servers": row.servers,
            "virtualMs": figures.virtual_ms,
            "rpcs": figures.rpcs,
            "ops": figures.ops,
            "elections": figures.elections,
            "checks": figures.checks,
            "wallMs": u64::try_from(figures.wall.as_millis()).unwrap_or(u64::MAX),
            "linearizable": figures.verdict == Verdict::Linearizable,
        }),
        Err(failure) => json!({
            "lab": lab, "test": row.name, "seed": seed, "passed": false, "failure": failure,
        }),
    }
}

#[cfg(test)]
mod tests {
    use super::chosen;

    fn titles(test: &str) -> Vec<&'static str> {
        chosen(&[test.to_owned()]).iter().map(|(_, row)| row.name).collect()
    }

    #[test]
    fn a_test_is_found_by_its_name_in_go_of_any_year() {
        for name in ["TestBasic3A", "TestBasic4A", "TestBasic4B", "TestBasic", "Basic4B"] {
            assert_eq!(titles(name), ["one client"], "{name}");
        }
        assert_eq!(titles("TestSpeed4C"), ["ops complete fast enough, snapshots"]);
        assert_eq!(titles("TestPersistPartition4B"), ["restarts, partitions, many clients"]);
        assert_eq!(titles("TestOnePartition4B").len(), 3);
        assert_eq!(titles("TestBasicAgree3B").len(), 0);
    }

    #[test]
    fn a_lab_is_found_by_its_number_of_any_year() {
        let counts = ["3A", "3b", "4A", "4B", "4C"].map(|lab| titles(lab).len());
        assert_eq!(counts, [16, 9, 16, 25, 9]);
    }
}
