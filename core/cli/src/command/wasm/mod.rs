//! `kvraft-lab wasm`: somebody's own Go tests as WebAssembly, with seeds that repeat.

mod hunt;
mod live;
mod shrink;
mod suite;
mod ticket;

use super::explore::{duration, seeds};
use super::findings::{Findings, Reported, Setting};
use super::live::Wanted;
use super::notes::Notes;
use super::skip::Skip;
use super::wasi::{Limits, Stop};
use super::{FOUND, USAGE, complain, printable, review, say, say_lines, show, unreadable};
use clap::{ArgGroup, value_parser};
use indicatif::{ProgressBar, ProgressStyle};
use kvraft_debugger::hunt::{Faults, NAME as HUNT};
use serde_json::{Value, json};
use std::fs::{self, File};
use std::io::{BufRead, BufReader, Read};
use std::ops::Range;
use std::path::PathBuf;
use std::process::ExitCode;
use std::thread;
use std::time::{Duration, Instant};
use suite::{Suite, Trial};
pub use ticket::hash;
use ticket::{SEED_MAX, Ticket};

/// The exit code for a run without a result.
const STOPPED: u8 = 2;
const MEMORY_MAX: usize = 1 << 30;
const OUTPUT_MAX: usize = 128 << 20;

/// Run your own Go tests, built as WebAssembly, with seeds that repeat on every machine.
///
/// Stops at the first run that is not clean. Exits with 1 if a test fails or a promise is broken; 2
/// if a run reaches a limit; 64 for wrong arguments; 65 for a module that cannot be run.
///
/// With `--hunt`, a tester of our own drives your Raft instead of the tests. It prints a short run
/// for each kind of finding, and then exits with 1.
#[derive(clap::Args)]
#[command(group = ArgGroup::new("shrinking").args(["shrink", "hunt"]).multiple(true))]
#[command(mut_group("by-hand", |group| group.conflicts_with_all(["tests", "hunt", "faults", "replay", "shrink", "list"])))]
#[command(mut_arg("live", |live| live.conflicts_with("seed")))]
#[expect(clippy::struct_excessive_bools, reason = "each is a flag of the command")]
pub struct Arguments {
    /// The file that `go run kvraft-tap.go -wasm` has built; `kvraft-lab tap` prints that program.
    module: PathBuf,
    /// Run only this test, or those that have this in their name. May be given several times.
    #[arg(long = "test", value_name = "NAME")]
    tests: Vec<String>,
    /// Hunt for runs that break your Raft, with late messages, crashes and snapshots.
    #[arg(long, conflicts_with_all = ["tests", "seed", "replay", "list"])]
    hunt: bool,
    /// The time of the hunt, such as 90s or 10m; 30s unless `--seeds` is given.
    #[arg(long = "for", value_name = "TIME", value_parser = duration, requires = "hunt")]
    duration: Option<Duration>,
    /// The kinds or classes of faults in the hunt's runs, such as `network` or `all,-crash`.
    #[arg(long, value_name = "LIST", value_parser = faults, allow_hyphen_values = true)]
    faults: Option<Faults>,
    /// The seeds, without the last one; for tests, 0..1 unless given.
    #[arg(long, value_name = "A..B", value_parser = seeds)]
    seeds: Option<Range<u64>>,
    /// One seed.
    #[arg(long, conflicts_with = "seeds")]
    seed: Option<u64>,
    /// Repeat a run: its name as this command prints it, a link of the page, or the file of its
    /// trace.
    #[arg(long, value_name = "RUN", conflicts_with_all = ["tests", "seeds", "seed"])]
    replay: Option<String>,
    #[command(flatten)]
    by_hand: Wanted,
    #[command(flatten)]
    skip: Skip,
    /// Switch off the losses, delays, cuts and crashes that the failure does not need.
    #[arg(long)]
    shrink: bool,
    /// The maximum number of runs for shrinking.
    #[arg(long, value_name = "N", default_value_t = 100, requires = "shrinking")]
    tries: u32,
    /// Write the trace of the last run to this file; if all are clean, that of one with a note.
    /// A hunt writes the runs of all its findings.
    #[arg(long, value_name = "FILE")]
    out: Option<PathBuf>,
    /// Stop a run after about this many million instructions.
    #[arg(long, value_name = "MILLIONS", default_value_t = 200_000, value_parser = value_parser!(u32).range(1..))]
    fuel: u32,
    /// Print the names of the tests, and run none.
    #[arg(long)]
    list: bool,
    /// Print the last run as `check --json` does, with `tried`, `replay`, `stopped`, `skipped`, `story`,
    /// and the `notes` of all runs.
    #[arg(long, conflicts_with = "list")]
    json: bool,
}

/// The runs to make: each of the tests with one seed after the other.
struct Plan {
    tests: Vec<String>,
    seeds: Range<u64>,
    only: Option<Vec<String>>,
}

impl Plan {
    fn is_hunt(&self) -> bool {
        self.tests == [HUNT]
    }
}

fn faults(list: &str) -> Result<Faults, String> {
    list.parse::<Faults>().map_err(|error| error.sentence.to_string())
}

/// Runs the tests, or the hunt.
pub fn run(arguments: &Arguments) -> ExitCode {
    let failed = |error: String| unreadable(&format!("{}: {error}", arguments.module.display()));
    let suite = match Suite::open(&arguments.module, arguments.skip.clone(), arguments.faults) {
        Ok(suite) => suite,
        Err(error) => return failed(error),
    };
    let limits = Limits {
        fuel: u64::from(arguments.fuel) * 1_000_000,
        memory: MEMORY_MAX,
        output: OUTPUT_MAX,
    };
    if arguments.by_hand.is_given() {
        return live::run(arguments, &suite, limits).unwrap_or_else(|error| unreadable(&error));
    }
    match plan(arguments, &suite) {
        Ok(plan) if arguments.list => {
            say_lines(&plan.tests);
            ExitCode::SUCCESS
        }
        Ok(plan) if plan.is_hunt() && !suite.has_hunt => failed(
            "The module has no hunt. Get the tap again with `kvraft-lab tap > kvraft-tap.go`, \
             and build the module with `go run kvraft-tap.go -wasm`."
                .to_owned(),
        ),
        Ok(_) if arguments.hunt => hunt::run(arguments, &suite, limits).unwrap_or_else(failed),
        Ok(plan) => execute(arguments, &suite, &plan, limits).unwrap_or_else(failed),
        Err(error) => {
            complain(&error);
            ExitCode::from(USAGE)
        }
    }
}

fn plan(arguments: &Arguments, suite: &Suite) -> Result<Plan, String> {
    let replay = arguments.replay.as_deref().map(|given| replayed(given, suite)).transpose()?;
    let seed = replay.as_ref().map(|ticket| ticket.seed).or(arguments.seed);
    let seeds =
        seed.map(|seed| seed..seed.saturating_add(1)).or(arguments.seeds.clone()).unwrap_or(0..1);
    if seeds.end > SEED_MAX + 1 {
        return Err(format!("A seed is at most {SEED_MAX}."));
    }
    let wanted =
        replay.as_ref().map_or(arguments.tests.clone(), |ticket| vec![ticket.test.clone()]);
    let only = replay.and_then(|ticket| ticket.only);
    if arguments.hunt || wanted == [HUNT] {
        return Ok(Plan { tests: vec![HUNT.to_owned()], seeds, only });
    }
    if arguments.faults.is_some() {
        return Err("`--faults` is for `--hunt`, and for repeating one of its runs.".to_owned());
    }
    if suite.tests.is_empty() && !arguments.list {
        return Err("The module has no tests; run it with `--hunt`.".to_owned());
    }
    let fits = |name: &String, part: &String| {
        if suite.tests.contains(part) { name == part } else { name.contains(part) }
    };
    if let Some(part) = wanted.iter().find(|part| !suite.tests.iter().any(|name| fits(name, part)))
    {
        return Err(format!(
            "No test has {part:?} in its name; the module has {}.",
            suite.tests.join(", ")
        ));
    }
    let mut tests = suite.tests.clone();
    tests.retain(|name| wanted.is_empty() || wanted.iter().any(|part| fits(name, part)));
    Ok(Plan { tests, seeds, only })
}

fn replayed(given: &str, suite: &Suite) -> Result<Ticket, String> {
    let in_file = || {
        Ticket::find(&BufReader::new(File::open(given).ok()?.take(1 << 20)).lines().next()?.ok()?)
    };
    let ticket = Ticket::find(given).or_else(in_file).ok_or_else(|| {
        format!(
            "{given:?} names no run; expected TEST.SEED.MODULE, a link, or the trace of a module."
        )
    })?;
    if ticket.module != suite.hash {
        complain(&format!(
            "The run is for module {:08x}. This file is another build, so the same seed may \
             give another run.",
            ticket.module
        ));
    }
    Ok(ticket)
}

fn execute(
    arguments: &Arguments,
    suite: &Suite,
    plan: &Plan,
    limits: Limits,
) -> Result<ExitCode, String> {
    let start = Instant::now();
    let mut notes = Notes::default();
    let (mut trial, tried) = search(suite, plan, limits, &mut notes)?;
    let kept = notes.kept().filter(|_| trial.is_clean() && tried > 1);
    let clean = tried - u64::from(!trial.is_clean());
    if !arguments.json {
        arguments.skip.in_words().iter().for_each(|line| say(line));
        say(&format!("clean runs: {clean} of {tried}, in {:.1} s", start.elapsed().as_secs_f64()));
        if tried > 1 {
            show(notes.in_words());
        }
        if let Some(((name, _), out)) = kept.zip(arguments.out.as_ref()) {
            say(&format!("The trace of {name}, with its note, is in {}.", out.display()));
        }
    }
    let mut story = Vec::new();
    if arguments.shrink && trial.has_failed() {
        (trial, story) = shrink::shrink(suite, trial, limits, arguments.tries)?;
    }
    if arguments.json || tried == 1 || !trial.is_clean() {
        report(arguments, &trial, &story, [("tried", json!(tried)), ("notes", notes.in_json())]);
    }
    if let Some(path) = &arguments.out
        && let Err(error) = fs::write(path, kept.map_or(&*trial.trace, |(_, trace)| trace))
    {
        return Ok(unreadable(&format!("{}: {error}", path.display())));
    }
    Ok(ExitCode::from(if trial.has_failed() { FOUND } else { trial.stop.map_or(0, |_| STOPPED) }))
}

/// Prints a run, and how to repeat it. `--json` adds the members in `more`.
fn report(
    arguments: &Arguments,
    trial: &Trial,
    story: &[String],
    more: impl IntoIterator<Item = (&'static str, Value)>,
) {
    let (name, ticket) = (arguments.module.display().to_string(), trial.ticket.to_string());
    let stopped = trial.stop.as_ref().map(|stop| format!("{stop} {}", advice(stop)));
    let runs = Reported::all(&trial.evidence, &trial.reviews);
    if arguments.json {
        let mut value = review::in_json(&name, &trial.evidence, &runs);
        if stopped.is_some() && !trial.has_failed() {
            value["verdict"] = json!("unknown");
        }
        let members = [
            ("replay", json!(ticket)),
            ("stopped", json!(stopped)),
            ("skipped", json!(arguments.skip.ids())),
            ("story", json!(story)),
        ];
        for (key, member) in members.into_iter().chain(more) {
            value[key] = member;
        }
        return say(&value.to_string());
    }
    let out = arguments.out.as_ref().map(|out| out.display().to_string());
    let blocks = Findings::of(&runs).in_words(&Setting::of_own_run(), out.as_deref());
    if trial.story.is_some() {
        show(blocks);
    } else if !runs.is_empty() {
        say(&review::headline(&trial.evidence, &runs));
        show(review::in_words(&runs, blocks));
    }
    say_lines(stopped.iter().chain(story));
    let faults = arguments.faults.map_or(String::new(), |faults| format!(" --faults {faults}"));
    let skip = arguments.skip.flag();
    say(&format!("To repeat it: kvraft-lab wasm {name} --replay {ticket}{faults}{skip}"));
}

/// The number of runs at one time. Each may use all the memory that a module is allowed.
fn threads() -> usize {
    const THREADS_MAX: usize = 4;
    thread::available_parallelism().map_or(1, usize::from).min(THREADS_MAX)
}

/// The first run that is not clean, or else the last; and the number of runs up to it. Neither
/// depends on the number of processors.
fn search(
    suite: &Suite,
    plan: &Plan,
    limits: Limits,
    notes: &mut Notes,
) -> Result<(Trial, u64), String> {
    let threads = threads();
    let bar = bar((plan.seeds.end - plan.seeds.start).saturating_mul(plan.tests.len() as u64));
    let ticket = |test: &String, seed| Ticket {
        test: test.clone(),
        seed,
        module: suite.hash,
        only: plan.only.clone(),
    };
    let mut tickets =
        plan.seeds.clone().flat_map(|seed| plan.tests.iter().map(move |test| ticket(test, seed)));
    let (mut last, mut tried) = (None, 0);
    loop {
        let batch: Vec<_> = thread::scope(|scope| {
            let begin = |ticket| scope.spawn(move || suite.run(ticket, limits));
            let running: Vec<_> = tickets.by_ref().take(threads).map(begin).collect();
            running.into_iter().map(|thread| thread.join().expect("a run does not panic")).collect()
        });
        if batch.is_empty() {
            return Ok((last.expect("a plan has a test and a seed"), tried));
        }
        for trial in batch {
            let trial = trial?;
            tried += 1;
            let Trial { ticket, trace, evidence, reviews, .. } = &trial;
            notes.add((&ticket.test, ticket.seed), trace, (evidence, reviews));
            if !trial.is_clean() {
                return Ok((trial, tried));
            }
            bar.set_message(printable(&trial.ticket.test).into_owned());
            bar.inc(1);
            last = Some(trial);
        }
    }
}

fn bar(runs: u64) -> ProgressBar {
    let style = ProgressStyle::with_template("{wide_bar} {pos}/{len} {msg}, {eta} left");
    let bar = ProgressBar::new(runs).with_style(style.expect("the template is right"));
    bar.tick();
    bar
}

fn advice(stop: &Stop) -> &'static str {
    match stop {
        Stop::Fuel(_) => "If the test is only long, raise `--fuel`.",
        Stop::Memory(_) => "Look for a list or goroutines that grow without end.",
        Stop::Output(_) => "Switch your debug prints off.",
        Stop::Files => "Print to the standard output instead.",
        Stop::Invalid(_) | Stop::Exited(_) | Stop::Trapped(_) => "The test has no result.",
    }
}
