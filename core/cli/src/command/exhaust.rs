//! `kvraft-lab exhaust`: every state that a small cluster can reach.

use super::explore::bug_id;
use super::run::{open, save};
use super::skip::{self, Skip};
use super::{FOUND, UNREADABLE, USAGE, complain, say, say_lines, unreadable};
use indicatif::{ProgressBar, ProgressStyle};
use kvraft_engine::raft::{BugId, Change, Revision};
use kvraft_sim::check::Property;
use kvraft_sim::console;
use kvraft_sim::model::{Batch, Call, Finding, Path, Reach, Scope, Search, reach_of};
use kvraft_sim::sim::Action;
use serde_json::{Value, json};
use std::ops::Range;
use std::path::PathBuf;
use std::process::ExitCode;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Mutex};
use std::thread;
use std::time::{Duration, Instant};

/// Visit every state that a small cluster can reach within bounds, and check whether a property
/// is violated.
///
/// The search has no clock: timers fire and messages arrive at any moment, in any order, or never;
/// servers crash and restart from their disks. A violation is found with the fewest steps possible,
/// and can be written as a scenario. Exits with 0 if every state was visited and no violation
/// reported; 1 if there is a violation, 2 if a limit was reached or the search was stopped, 64 for
/// wrong arguments, 65 for files that cannot be used.
#[derive(clap::Args)]
#[command(after_help = "Examples:\n  kvraft-lab exhaust --bug vote-twice\n  \
    kvraft-lab exhaust --term 2 --log 1 --seconds 5m")]
#[expect(clippy::struct_excessive_bools, reason = "switches of a command")]
pub struct Arguments {
    /// Start like this scenario: its servers, options, logs and bugs. Its actions are ignored.
    #[arg(long, value_name = "FILE")]
    setup: Option<String>,
    /// Switch on this bug. Without further bounds, search the scope in which it is known to show.
    #[arg(long, value_name = "NAME", value_parser = bug_id)]
    bug: Option<BugId>,
    /// Look for a violation of this property only, such as `election-safety`.
    #[arg(long = "checker", value_name = "PROPERTY")]
    #[arg(value_parser = skip::judge, conflicts_with = "judges")]
    judge: Option<Property>,
    #[command(flatten)]
    skip: Skip,
    /// The number of servers; 3 by default.
    #[arg(long, value_name = "COUNT", value_parser = clap::value_parser!(u32).range(1..=5))]
    servers: Option<u32>,
    /// How many of the servers, the first ones, are members at the start.
    #[arg(long, value_name = "COUNT", value_parser = clap::value_parser!(u32).range(1..=5))]
    members: Option<u32>,
    /// The highest term that a server may reach.
    #[arg(long, value_name = "TERM")]
    term: Option<u64>,
    /// The maximum length of a log, in entries.
    #[arg(long, value_name = "ENTRIES")]
    log: Option<u64>,
    /// The maximum number of election timeouts in a run, of all servers together; by default as many
    /// as `--term` allows.
    #[arg(long, value_name = "COUNT")]
    timeouts: Option<u8>,
    /// The maximum number of crashes in a run. A crashed server restarts from its disk.
    #[arg(long, value_name = "COUNT")]
    crashes: Option<u8>,
    /// The maximum number of messages in a run that arrive twice.
    #[arg(long, value_name = "COUNT")]
    copies: Option<u8>,
    /// The maximum number of times in a run that a leader sends heartbeats.
    #[arg(long, value_name = "COUNT")]
    heartbeats: Option<u8>,
    /// The maximum number of times in a run that a client retries a call.
    #[arg(long, value_name = "COUNT")]
    repeats: Option<u8>,
    /// The maximum number of times in a run that a disk stalls, so that a crash loses what is written later.
    #[arg(long, value_name = "COUNT")]
    stalls: Option<u8>,
    /// The maximum number of snapshots that the servers take in a run.
    #[arg(long, value_name = "COUNT")]
    snapshots: Option<u8>,
    /// The maximum number of transfers of leadership in a run.
    #[arg(long, value_name = "COUNT")]
    transfers: Option<u8>,
    /// The maximum number of messages in the network at one time; by default any number.
    #[arg(long, value_name = "COUNT")]
    messages: Option<usize>,
    /// A call of a client, such as "c2 append x 1". Calls are made in the order of the options.
    #[arg(long = "call", value_name = "LINE", value_parser = call)]
    calls: Vec<Call>,
    /// Clients get replies, wait for them, and may retry.
    #[arg(long = "replies")]
    answers: bool,
    /// A change that a leader is asked for, such as "members 1 2 4". Changes are made in the order
    /// of the options.
    #[arg(long = "change", value_name = "LINE", value_parser = change)]
    changes: Vec<Change>,
    /// Servers ask for pre-votes before they start an election (PreVote).
    #[arg(long)]
    pre_vote: bool,
    /// Change the membership one voter at a time, without joint consensus.
    #[arg(long)]
    single_changes: bool,
    /// The behaviour of the servers: 2 is today's, and 1 that of release 0.1.5. By default the latest,
    /// or that of `--setup`.
    #[arg(long, value_name = "NUMBER", value_parser = revision)]
    revision: Option<Revision>,
    /// Count states that differ only by the servers' names as different.
    #[arg(long)]
    no_symmetry: bool,
    /// Stop after this many states.
    #[arg(long, value_name = "COUNT", default_value_t = 100_000_000)]
    states: usize,
    /// Stop after this time, such as 5m. A plain number is in seconds.
    #[arg(long, value_name = "TIME", value_parser = kvraft_store::time::or_seconds)]
    seconds: Option<Duration>,
    /// Number of threads; by default the number of cores.
    #[arg(long, value_name = "COUNT", value_parser = clap::value_parser!(u16).range(1..=256))]
    jobs: Option<u16>,
    /// Write the violation to this file, as a scenario.
    #[arg(long, value_name = "FILE")]
    out: Option<PathBuf>,
    /// Print the results as JSON.
    #[arg(long)]
    json: bool,
}

/// The exit code for a search that stopped before its end.
const RAN_OUT: u8 = 2;

fn action(line: &str) -> Result<Action, String> {
    console::parse(line, None).map_err(|error| error.to_string())
}

fn call(line: &str) -> Result<Call, String> {
    let Action::Submit { client, command, first: None } = action(line)? else {
        return Err(format!("{line:?} is no call such as \"c2 append x 1\""));
    };
    Ok(Call { client, command })
}

fn change(line: &str) -> Result<Change, String> {
    let Action::Members { voters, learners } = action(line)? else {
        return Err(format!("{line:?} is no change such as \"members 1 2 4\""));
    };
    Ok(Change { voters, learners })
}

fn revision(text: &str) -> Result<Revision, String> {
    let latest = Revision::LATEST.number();
    let known = text.parse().ok().and_then(Revision::from_number);
    known.ok_or_else(|| format!("expected a number from 1 to {latest}"))
}

/// The scope that the arguments describe.
fn scope(arguments: &Arguments) -> Result<Scope, (u8, String)> {
    let mut scope = match arguments.bug.map(|bug| (bug, reach_of(bug))) {
        Some((bug, Reach::Beyond(reason)))
            if arguments.setup.is_none() && arguments.term.is_none() =>
        {
            let way = format!("Try `kvraft-lab run bugs/{bug}`");
            return Err((USAGE, format!("That bug cannot show in such a search: {reason}. {way}")));
        }
        Some((_, Reach::Within(scope))) => *scope,
        Some((_, Reach::Beyond(_))) | None => Scope::new(3),
    };
    if let Some(file) = &arguments.setup {
        scope.setup = open(file).map_err(|error| (UNREADABLE, error))?.setup;
    }
    if let Some(revision) = arguments.revision {
        scope.setup = scope.setup.with_revision(revision);
    }
    let setup = &mut scope.setup;
    setup.servers = arguments.servers.unwrap_or(setup.servers);
    setup.members = arguments.members.or(setup.members);
    setup.raft.pre_vote |= arguments.pre_vote;
    setup.raft.joint_consensus &= !arguments.single_changes;
    if let Some(bug) = arguments.bug {
        setup.bugs = setup.bugs.plus(bug);
    }
    let bounds = &mut scope.bounds;
    let set = |place: &mut u8, value: Option<u8>| *place = value.unwrap_or(*place);
    bounds.term = arguments.term.unwrap_or(bounds.term);
    bounds.log = arguments.log.unwrap_or(bounds.log);
    bounds.timeouts = arguments.timeouts.or(bounds.timeouts);
    bounds.messages = arguments.messages.or(bounds.messages);
    set(&mut bounds.crashes, arguments.crashes);
    set(&mut bounds.copies, arguments.copies);
    set(&mut bounds.heartbeats, arguments.heartbeats);
    set(&mut bounds.repeats, arguments.repeats);
    set(&mut bounds.stalls, arguments.stalls);
    set(&mut bounds.snapshots, arguments.snapshots);
    set(&mut bounds.transfers, arguments.transfers);
    if !arguments.calls.is_empty() {
        scope.calls.clone_from(&arguments.calls);
    }
    if !arguments.changes.is_empty() {
        scope.changes.clone_from(&arguments.changes);
    }
    scope.answers |= arguments.answers;
    scope.symmetry &= !arguments.no_symmetry;
    scope.check().map_err(|error| (USAGE, error))?;
    Ok(scope)
}

/// The number of states that a thread takes at a time.
const CHUNK: usize = 128;
/// The number of chunks for each thread after which the threads meet and their results are taken.
const CHUNKS_PER_JOB: usize = 32;
/// Why a search stops at the limit of the process's memory.
const MEMORY: &str = "memory";
const LOOK: Duration = Duration::from_millis(100);

/// Runs the search.
pub fn run(arguments: &Arguments) -> ExitCode {
    let scope = match scope(arguments) {
        Ok(scope) => scope,
        Err((code, error)) => {
            complain(&error);
            return ExitCode::from(code);
        }
    };
    let stop = Arc::new(AtomicBool::new(false));
    let flag = stop.clone();
    // If the signal cannot be caught, it ends the program as usual.
    let _ = ctrlc::set_handler(move || flag.store(true, Ordering::Relaxed));
    let jobs = arguments.jobs.map(usize::from);
    let jobs = jobs.or(thread::available_parallelism().ok().map(usize::from)).unwrap_or(1);
    let start = Instant::now();
    let mut search = Search::new(scope, arguments.judge);
    search.skip(&arguments.skip.judges());
    let bytes = kvraft_store::memory_limit().unwrap_or(u64::MAX);
    let limits =
        Limits { states: arguments.states, seconds: arguments.seconds, bytes, start, stop };
    let why = go(&mut search, jobs, &limits);
    let elapsed = start.elapsed();
    if arguments.json {
        let mut value = to_json(&search, why, elapsed);
        value["skipped"] = arguments.skip.ids().into();
        say(&value.to_string());
    } else {
        say_lines(arguments.skip.in_words());
        say_lines(in_words(&search, why, elapsed));
    }
    if let (Some(finding), Some(path)) = (search.finding(), &arguments.out)
        && let Err(error) = save(path, &finding.scenario(search.scope()))
    {
        return unreadable(&error);
    }
    match why {
        None if search.finding().is_some() => ExitCode::from(FOUND),
        None => ExitCode::SUCCESS,
        Some(_) => ExitCode::from(RAN_OUT),
    }
}

/// The limits at which the search stops.
struct Limits {
    states: usize,
    seconds: Option<Duration>,
    bytes: u64,
    start: Instant,
    stop: Arc<AtomicBool>,
}

impl Limits {
    /// The limit that has been reached, if any.
    fn reached(&self, search: &Search) -> Option<&'static str> {
        if self.stop.load(Ordering::Relaxed) {
            Some("stopped")
        } else if search.states() >= self.states {
            Some("states")
        } else if self.seconds.is_some_and(|most| self.start.elapsed() >= most) {
            Some("time")
        } else {
            None
        }
    }
}

/// Searches on several threads. Returns the limit that stopped the search, if any.
fn go(search: &mut Search, jobs: usize, limits: &Limits) -> Option<&'static str> {
    let bar = ProgressBar::new_spinner();
    let style = ProgressStyle::with_template("{spinner} {elapsed} {msg}");
    bar.set_style(style.unwrap_or_else(|_| ProgressStyle::default_spinner()));
    let mut paths: Vec<Path> = (0..jobs).map(|_| Path::default()).collect();
    let mut shown = Instant::now();
    let given_up = 'search: loop {
        let ranges: Vec<Range<usize>> =
            (0..jobs * CHUNKS_PER_JOB).map_while(|_| search.hand_out(CHUNK)).collect();
        if ranges.is_empty() {
            if !search.begin_level() {
                break None;
            }
            continue;
        }
        // The limits are checked after each chunk, so that the search ends at the same state with
        // any number of threads.
        for batch in expand(search, &ranges, &mut paths) {
            if !search.make_room(&batch, limits.bytes) {
                break 'search Some(MEMORY);
            }
            search.take(batch);
            if search.finding().is_some() {
                break 'search None;
            }
            if let Some(why) = limits.reached(search) {
                break 'search Some(why);
            }
        }
        if !has_working_memory() {
            break Some(MEMORY);
        }
        if shown.elapsed() >= LOOK {
            shown = Instant::now();
            let rate = rate(search, limits.start.elapsed());
            let (states, depth) = (search.states(), search.depth());
            bar.set_message(format!("{states} states, {depth} steps deep, {rate} states/s"));
            bar.tick();
        }
    };
    bar.finish_and_clear();
    given_up
}

/// Whether there is enough memory for the threads to expand their next ranges.
fn has_working_memory() -> bool {
    const BYTES: usize = 48 << 20;
    std::hint::black_box(&mut Vec::<u8>::new()).try_reserve_exact(BYTES).is_ok()
}

/// Expands the ranges, with a thread for each path. A thread that is free takes the next range.
fn expand(search: &Search, ranges: &[Range<usize>], paths: &mut [Path]) -> Vec<Batch> {
    let mut batches = vec![Batch::default(); ranges.len()];
    let queue = Mutex::new(ranges.iter().zip(&mut batches));
    let next = || queue.lock().expect("no thread panics").next();
    thread::scope(|scope| {
        for path in paths.iter_mut().take(ranges.len()) {
            scope.spawn(move || {
                while let Some((range, batch)) = next() {
                    *batch = search.expand(range.clone(), path);
                }
            });
        }
    });
    batches
}

fn rate(search: &Search, elapsed: Duration) -> u128 {
    search.states() as u128 * 1000 / elapsed.as_millis().max(1)
}

fn verdict(search: &Search, why: Option<&str>) -> &'static str {
    match (search.finding(), why) {
        (Some(_), _) => "violated",
        (None, None) => "exhausted",
        (None, Some(_)) => "ran-out",
    }
}

fn to_json(search: &Search, why: Option<&str>, elapsed: Duration) -> Value {
    let cuts = search.cuts();
    let finding = search.finding().map(|Finding { property, sentence, steps }| {
        let told = steps.iter().map(|step| step.tell(search.scope())["en"].clone());
        json!({
            "property": property.id(),
            "sentence": sentence,
            "steps": told.collect::<Vec<String>>(),
        })
    });
    json!({
        "verdict": verdict(search, why),
        "why": why,
        "states": search.states(),
        "transitions": search.transitions(),
        "depth": search.depth(),
        "namings": search.namings(),
        "realMs": u64::try_from(elapsed.as_millis()).unwrap_or(u64::MAX),
        "bytes": search.bytes(),
        "cuts": {
            "term": cuts.term,
            "log": cuts.log,
            "messages": cuts.messages,
            "steps": cuts.steps,
        },
        "finding": finding,
    })
}

fn in_words(search: &Search, why: Option<&str>, elapsed: Duration) -> Vec<String> {
    let mut lines = Vec::new();
    if let Some(Finding { property, sentence, steps }) = search.finding() {
        let told = (1..).zip(steps);
        lines.extend(
            told.map(|(number, step)| format!("{number:>3} {}", step.tell(search.scope())["en"])),
        );
        lines.push(format!("{property}: {sentence}"));
    }
    let (ran_out, why) = (why, why.map_or(String::new(), |why| format!(" ({why})")));
    let cuts = search.cuts();
    lines.push(format!(
        "{}{why}: {} states, {} transitions, {} steps deep, in {}.{:01} s; {} states/s, {} MB; \
         beyond bounds: {} by term, {} by log, {} by messages",
        verdict(search, ran_out),
        search.states(),
        search.transitions(),
        search.depth(),
        elapsed.as_secs(),
        elapsed.subsec_millis() / 100,
        rate(search, elapsed),
        search.bytes() / 1_000_000,
        cuts.term,
        cuts.log,
        cuts.messages,
    ));
    lines.extend((ran_out == Some(MEMORY)).then(|| {
        let limit = kvraft_store::memory_limit();
        let limit = limit.map_or("the memory".to_owned(), |bytes| format!("the {} MiB", bytes >> 20));
        format!("The search needs more than {limit} that this process may use. Lower a bound, or allow more memory.")
    }));
    lines
}
