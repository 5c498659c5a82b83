//! `kvraft-lab explore`: random clusters with random faults, on all cores.

use super::results::Results;
use super::skip::Skip;
use super::{FOUND, USAGE, complain, say, say_aside, say_lines, unreadable};
use indicatif::{ProgressBar, ProgressStyle};
use kvraft_engine::raft::{BugId, BugSet};
use kvraft_engine::sentence::{Fact, Sentence};
use kvraft_engine::types::Tick;
use kvraft_sim::check::Property;
use kvraft_sim::nemesis::{Finding, Kind, Nemesis, Outcome, Seed, Situations, Version};
use serde_json::json;
use std::collections::BTreeMap;
use std::ops::Range;
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::sync::atomic::{AtomicBool, AtomicU64, AtomicUsize, Ordering};
use std::sync::{Arc, Mutex};
use std::time::{Duration, Instant};
use std::{fs, io, panic, process, thread};

/// Run random clusters with random faults: each must be safe while the faults last, and work again
/// afterwards.
///
/// Each seed is a run of its own. Ctrl-C stops and prints the results so far. Exits with 0 if no
/// problem was found and 1 if one was; 64 for wrong arguments, 65 for a file that cannot be
/// written.
#[derive(clap::Args)]
#[command(after_help = "Examples:\n  kvraft-lab explore --seeds 0..1000\n  \
    kvraft-lab explore --for 10m --out results.json")]
pub struct Arguments {
    /// The seeds from A to before B, such as 0..1000. For an earlier version of the search, write
    /// v1:0..1000.
    #[arg(long, value_name = "A..B", value_parser = versioned_seeds, required_unless_present = "duration")]
    seeds: Option<(Version, Range<u64>)>,
    /// How long to run: 90s, 10m, 8h. With --seeds: at most this long.
    #[arg(long = "for", value_name = "TIME", value_parser = kvraft_store::time::with_unit)]
    duration: Option<Duration>,
    /// Run the i-th of n equal parts of the seeds, counted from 1: one part for each job of an
    /// array.
    #[arg(long, value_name = "I/N", value_parser = shard, default_value = "1/1")]
    shard: (u64, u64),
    /// Switch on this bug in every cluster, to see how soon it is found.
    #[arg(long, value_name = "NAME", value_parser = bug)]
    bug: Option<BugSet>,
    #[command(flatten)]
    skip: Skip,
    /// Number of threads; by default the number of cores.
    #[arg(long, value_name = "COUNT", value_parser = clap::value_parser!(u16).range(1..=1024))]
    jobs: Option<u16>,
    /// Write the results to this file as JSON, every half minute and at the end.
    #[arg(long, value_name = "FILE")]
    out: Option<PathBuf>,
    /// Also print how many messages of each kind arrived after a restart, a new term, a new
    /// membership, the removal of a session, or a compaction.
    #[arg(long)]
    situations: bool,
    /// Print the results as JSON.
    #[arg(long)]
    json: bool,
}

/// The distance between the first seeds of two shards, if the seeds have no end.
const SHARD_SEEDS: u64 = 1_000_000_000_000;
const LOOK: Duration = Duration::from_millis(100);
const BETWEEN_WRITES: Duration = Duration::from_secs(30);

/// Parses seeds written as `A..B`.
pub fn seeds(text: &str) -> Result<Range<u64>, String> {
    let wrong = || format!("{text:?} is no range of seeds such as 0..1000, and no number of them");
    let (start, end) = text.split_once("..").unwrap_or(("0", text));
    let (start, end) = (start.trim().parse().ok(), end.trim().parse().ok());
    let (Some(start), Some(end)) = (start, end) else { return Err(wrong()) };
    if start < end { Ok(start..end) } else { Err(format!("there is no seed in {text}")) }
}

/// Parses seeds of the search, written as `v5:A..B`, or as `A..B` for the latest version.
pub fn versioned_seeds(text: &str) -> Result<(Version, Range<u64>), String> {
    let (version, range) = Version::split(text);
    let version = version.unwrap_or(Version::LATEST);
    Ok((version, seeds(&range.replace(&format!("..{}", version.prefix()), ".."))?))
}

/// Parses the name of a bug.
pub fn bug_id(name: &str) -> Result<BugId, String> {
    let unknown = || format!("unknown bug {name:?}; `kvraft-lab gallery` lists them as bugs/NAME");
    BugId::named(name).ok_or_else(unknown)
}

/// Parses the name of a bug, as the set that has only this bug.
pub fn bug(name: &str) -> Result<BugSet, String> {
    bug_id(name).map(|bug| BugSet::of([bug]))
}

fn shard(text: &str) -> Result<(u64, u64), String> {
    let parts = text.split_once('/').and_then(|(i, n)| Some((i.parse().ok()?, n.parse().ok()?)));
    let (i, n): (u64, u64) = parts.ok_or_else(|| format!("{text:?} is no shard such as 1/8"))?;
    let is_one = (1..=n).contains(&i) && n <= 1_000_000;
    is_one.then_some((i, n)).ok_or_else(|| format!("shards of {n} are 1/{n} to {n}/{n}"))
}

/// The seeds of one shard. The parts are nearly equal and leave no gaps.
fn part(seeds: &Range<u64>, (i, n): (u64, u64)) -> Range<u64> {
    let length = u128::from(seeds.end - seeds.start);
    let at = |i: u64| {
        let offset = length * u128::from(i) / u128::from(n);
        seeds.start + u64::try_from(offset).expect("no more than the length")
    };
    at(i - 1)..at(i)
}

/// Runs the exploration.
pub fn run(arguments: &Arguments) -> ExitCode {
    let (version, of) = arguments
        .seeds
        .clone()
        .map_or((Version::LATEST, None), |(version, seeds)| (version, Some(seeds)));
    if arguments.situations && version == Version::V1 {
        complain("--situations needs seeds of version 2 or later, such as --seeds v5:0..1000.");
        return ExitCode::from(USAGE);
    }
    let seeds = if let Some(seeds) = &of {
        part(seeds, arguments.shard)
    } else {
        let start = (arguments.shard.0 - 1) * SHARD_SEEDS;
        start..start + SHARD_SEEDS
    };
    let out = arguments.out.as_deref();
    // Checked at the start, so that an error does not show only after a whole night.
    if let Err(error) = out.map_or(Ok(()), can_be_written) {
        return unreadable(&error);
    }
    let stop = Arc::new(AtomicBool::new(false));
    let flag = stop.clone();
    // If the signal cannot be caught, it ends the program as usual.
    let _ = ctrlc::set_handler(move || flag.store(true, Ordering::Relaxed));
    let jobs = arguments.jobs.map(usize::from);
    let jobs = jobs.or(thread::available_parallelism().ok().map(usize::from)).unwrap_or(1);
    let results = Results { of, skip: arguments.skip.clone(), ..Results::new(version) };
    let exploration = Exploration {
        next: AtomicU64::new(seeds.start),
        working: AtomicUsize::new(jobs),
        done: Mutex::new(Done::new(seeds.start, results)),
        start: Instant::now(),
        bugs: arguments.bug.unwrap_or(BugSet::NONE),
        skipped: arguments.skip.judges(),
        version,
        seeds,
        stop,
    };
    // A panic is a finding like any other, and is printed with them.
    panic::set_hook(Box::new(|_| {}));
    let watcher = thread::current();
    thread::scope(|scope| {
        for _ in 0..jobs {
            scope.spawn(|| {
                exploration.work();
                watcher.unpark();
            });
        }
        exploration.watch(arguments.duration, out);
    });
    let _ = panic::take_hook();
    let results = exploration.results();
    let done = exploration.done.into_inner().expect("nobody panics with it");
    let situations = arguments.situations.then_some(&done.situations);
    if arguments.json {
        let mut value = results.to_json();
        if let Some(situations) = situations {
            let cell = |(message, outlived, count)| json!({ "message": message, "outlived": outlived, "count": count });
            value["situations"] = situations.cells().map(cell).collect();
        }
        say(&value.to_string());
    } else {
        situations.inspect(|situations| say_lines(situations.to_string().lines()));
        say_lines(results.in_words());
    }
    if let Err(error) = out.map_or(Ok(()), |path| write(path, &results)) {
        return unreadable(&error);
    }
    if results.findings.is_empty() { ExitCode::SUCCESS } else { ExitCode::from(FOUND) }
}

/// The state that the threads share.
struct Exploration {
    version: Version,
    seeds: Range<u64>,
    bugs: BugSet,
    skipped: Vec<Property>,
    /// All seeds before this one are done or being run.
    next: AtomicU64,
    /// The number of threads that are still running.
    working: AtomicUsize,
    stop: Arc<AtomicBool>,
    done: Mutex<Done>,
    start: Instant,
}

/// The seeds that have been run. Threads finish them in any order, but results that are written
/// meanwhile must count exactly the seeds that they list, because the process may be killed.
struct Done {
    /// The seeds that `results` counts.
    seeds: Range<u64>,
    results: Results,
    situations: Situations,
    /// Outcomes that wait for an earlier seed.
    ahead: BTreeMap<u64, Outcome>,
}

impl Done {
    fn new(first: u64, results: Results) -> Self {
        Self {
            seeds: first..first,
            results,
            situations: Situations::default(),
            ahead: BTreeMap::new(),
        }
    }

    fn add(&mut self, outcome: Outcome, bugs: BugSet) {
        self.ahead.insert(outcome.seed, outcome);
        while let Some(next) = self.ahead.remove(&self.seeds.end) {
            self.results.add(&next, bugs);
            self.seeds.end += 1;
        }
    }

    fn results(&self) -> Results {
        let ranges = (!self.seeds.is_empty()).then(|| self.seeds.clone());
        Results { ranges: ranges.into_iter().collect(), ..self.results.clone() }
    }
}

impl Exploration {
    fn work(&self) {
        while !self.stop.load(Ordering::Relaxed) {
            let seed = self.next.fetch_add(1, Ordering::Relaxed);
            if seed >= self.seeds.end {
                break;
            }
            let (outcome, situations) =
                explore(Seed::new(self.version, seed), self.bugs, &self.skipped);
            let mut done = self.done.lock().expect("nobody panics with it");
            done.add(outcome, self.bugs);
            done.situations.add(&situations);
        }
        self.working.fetch_sub(1, Ordering::Relaxed);
    }

    /// Shows the progress until all threads have ended.
    fn watch(&self, limit: Option<Duration>, out: Option<&Path>) {
        let bar = bar(&self.seeds, limit);
        let (mut written, mut shown) = (Instant::now(), 0);
        while self.working.load(Ordering::Relaxed) > 0 {
            thread::park_timeout(LOOK);
            if limit.is_some_and(|limit| self.start.elapsed() >= limit) {
                self.stop.store(true, Ordering::Relaxed);
            }
            let results = self.results();
            for one in &results.findings[shown..] {
                bar.println(format!("seed {}: {} — {}", one.seed, one.kind, one.replay()));
            }
            shown = results.findings.len();
            let seeds = results.seeds();
            let rate = seeds * 1000 / results.real_ms.max(1);
            bar.set_message(format!("{seeds} seeds, {rate}/s, {shown} failed"));
            bar.set_position(if limit.is_some() { results.real_ms } else { seeds });
            if let Some(path) = out
                && written.elapsed() >= BETWEEN_WRITES
            {
                // The disk may have room again next time, so the run continues and keeps its
                // results.
                if let Err(error) = write(path, &results) {
                    bar.suspend(|| say_aside(&format!("{error}; the search goes on")));
                }
                written = Instant::now();
            }
        }
        bar.finish_and_clear();
    }

    /// The results so far.
    fn results(&self) -> Results {
        let mut results = self.done.lock().expect("nobody panics with it").results();
        results.real_ms = u64::try_from(self.start.elapsed().as_millis()).unwrap_or(u64::MAX);
        results
    }
}

/// Runs a seed. A panic becomes a finding, too.
fn explore(seed: Seed, bugs: BugSet, skipped: &[Property]) -> (Outcome, Situations) {
    let run = || {
        let mut nemesis = Nemesis::of(seed, bugs).skipping(skipped);
        (nemesis.run(), nemesis.situations().cloned().unwrap_or_default())
    };
    panic::catch_unwind(run).unwrap_or_else(|payload| {
        let words = payload.downcast_ref::<String>().cloned();
        let words = words.or_else(|| payload.downcast_ref::<&str>().map(ToString::to_string));
        let words = words.unwrap_or_else(|| "It did not say why.".to_owned());
        let (seed, sentence) =
            (seed.number, Sentence::new("{words}", vec![("words", Fact::Said(words))]));
        let finding = Finding { seed, kind: Kind::Panic, at: Tick(0), code: "panic", sentence };
        (
            Outcome { seed, hash: 0, ticks: 0, events: 0, finding: Some(finding) },
            Situations::default(),
        )
    })
}

fn bar(seeds: &Range<u64>, limit: Option<Duration>) -> ProgressBar {
    let length = match limit {
        Some(limit) => u64::try_from(limit.as_millis()).unwrap_or(u64::MAX),
        None => seeds.end - seeds.start,
    };
    let style = ProgressStyle::with_template("{wide_bar} {percent}% {msg}, {eta} left");
    ProgressBar::new(length).with_style(style.expect("the template is right"))
}

fn write(path: &Path, results: &Results) -> Result<(), String> {
    let text = format!("{:#}\n", results.to_json());
    if is_device(path) {
        return fs::write(path, text).map_err(|error| format!("{}: {error}", path.display()));
    }
    // The file is replaced as a whole, so that a reader finds either the old or the new results.
    let beside = beside(path);
    let written = fs::write(&beside, text).and_then(|()| fs::rename(&beside, path));
    written.map_err(|error| {
        let _ = fs::remove_file(&beside);
        format!("{}: {error}", path.display())
    })
}

/// Whether the path is not a regular file, such as `/dev/null`. Then it must not be replaced.
fn is_device(path: &Path) -> bool {
    path.metadata().is_ok_and(|found| !found.is_file() && !found.is_dir())
}

/// A temporary file name that only this process uses for this path, because the jobs of an array
/// write `r.1`, `r.2`, … in one folder.
fn beside(path: &Path) -> PathBuf {
    let mut name = path.file_name().unwrap_or_default().to_owned();
    name.push(format!(".{}.part", process::id()));
    path.with_file_name(name)
}

/// Checks whether results can be written to a path, without changing what is there.
fn can_be_written(path: &Path) -> Result<(), String> {
    let tried = if path.is_dir() {
        Err(io::ErrorKind::IsADirectory.into())
    } else if is_device(path) {
        Ok(())
    } else {
        let beside = beside(path);
        fs::write(&beside, "").and_then(|()| fs::remove_file(&beside))
    };
    tried.map_err(|error| format!("{}: {error}", path.display()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn results_in_between_count_exactly_the_seeds_that_they_list() {
        let mut done = Done::new(10, Results::new(Version::V2));
        let mut finish = |seed| {
            done.add(Outcome { seed, hash: 0, ticks: 0, events: 1, finding: None }, BugSet::NONE);
            let results = done.results();
            (results.ranges.first().cloned(), results.events)
        };
        assert_eq!(finish(11), (None, 0));
        assert_eq!(finish(13), (None, 0));
        assert_eq!(finish(10), (Some(10..12), 2));
        assert_eq!(finish(12), (Some(10..14), 4));
    }

    #[test]
    fn the_shards_are_the_whole() {
        for (seeds, count) in [(0..10, 3), (7..8, 4), (5..1005, 7), (0..u64::MAX, 1000)] {
            let parts: Vec<Range<u64>> = (1..=count).map(|i| part(&seeds, (i, count))).collect();
            assert_eq!(parts.first().map(|part| part.start), Some(seeds.start));
            assert_eq!(parts.last().map(|part| part.end), Some(seeds.end));
            assert!(parts.windows(2).all(|two| two[0].end == two[1].start));
        }
    }
}
