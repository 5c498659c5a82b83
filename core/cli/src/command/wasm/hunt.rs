//! `kvraft-lab wasm --hunt`: plays the hunt of a module seed by seed, and shrinks one run for each
//! kind of finding.

use super::suite::{Suite, Trial};
use super::ticket::{SEED_MAX, Ticket};
use super::{Arguments, STOPPED, bar, shrink, threads};
use crate::command::wasi::Limits;
use crate::command::{FOUND, say, say_lines, unreadable};
use kvraft_debugger::evidence::TestRun;
use kvraft_debugger::hunt::{self, Finding};
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::ops::Range;
use std::process::ExitCode;
use std::sync::{Mutex, mpsc};
use std::time::{Duration, Instant};
use std::{fs, thread};

/// The length of a hunt for which neither a time nor seeds are given.
const USUAL_TIME: Duration = Duration::from_secs(30);

/// The seeds below this one have only the faults of the course's network.
const GENTLE_SEEDS: u64 = 200;

/// The runs whose worst findings have one kind and place.
struct Group {
    /// The plainest of them. It has a finding.
    trial: Trial,
    runs: u64,
}

impl Group {
    fn finding(&self) -> &Finding {
        self.trial.found().expect("a group has a finding")
    }
}

/// What the runs so far add up to.
#[derive(Default)]
struct Tally {
    /// The number of runs with a result or a finding.
    runs: u64,
    groups: Vec<Group>,
    /// Each situation, with the number of runs that have reached it.
    situations: BTreeMap<String, u64>,
    /// The number of runs that the module has given up, because it could tell nothing of them.
    given_up: u64,
    /// The number of the other runs without a result, and the first of them.
    unfinished: Option<(u64, Trial)>,
}

/// The line in which a module sums up its run.
fn summary_of(trace: &str) -> Value {
    let line = trace.lines().rfind(|line| line.contains("\"reached\":"));
    line.and_then(|line| serde_json::from_str(line).ok()).unwrap_or_default()
}

impl Tally {
    fn add(&mut self, trial: Trial) {
        if trial.found().is_none() && !trial.is_clean() {
            self.unfinished.get_or_insert((0, trial)).0 += 1;
            return;
        }
        if trial.found().is_none() && trial.run().is_none_or(TestRun::lacks_result) {
            self.given_up += 1;
            return;
        }
        self.runs += 1;
        let summary = summary_of(&trial.trace);
        for (member, count) in [("reached", 1), ("missed", 0)] {
            for name in summary[member].as_array().into_iter().flatten().filter_map(Value::as_str) {
                *self.situations.entry(name.to_owned()).or_default() += count;
            }
        }
        let Some(found) = trial.found() else { return };
        // Nobody can dispute a finding with milder faults, and fewer decisions are shrunk sooner.
        let rank = |found: &Finding, trial: &Trial| {
            (found.class, found.decisions.len(), trial.ticket.seed)
        };
        match self.groups.iter_mut().find(|group| group.finding().is_like(found)) {
            Some(group) => {
                group.runs += 1;
                if rank(found, &trial) < rank(group.finding(), &group.trial) {
                    group.trial = trial;
                }
            }
            None => self.groups.push(Group { trial, runs: 1 }),
        }
    }
}

/// Hunts, and prints the findings.
pub fn run(arguments: &Arguments, suite: &Suite, limits: Limits) -> Result<ExitCode, String> {
    let start = Instant::now();
    let time = arguments.duration.or(arguments.seeds.is_none().then_some(USUAL_TIME));
    let Tally { runs, mut groups, situations, given_up, unfinished } =
        search(suite, limits, arguments.seeds.as_ref(), time)?;
    let seconds = start.elapsed().as_secs_f64();
    groups.sort_by_key(|group| (!group.finding().is_damage, group.trial.ticket.seed));
    let (kinds, without_result) = (groups.len(), unfinished.as_ref().map_or(0, |(runs, _)| *runs));
    if !arguments.json {
        say_lines(arguments.skip.in_words());
        let more = if given_up > 0 { format!(", and gave up {given_up}") } else { String::new() };
        say(&format!("hunted {runs} runs in {seconds:.1} s{more}; kinds of findings: {kinds}"));
    }
    let mut traces = String::new();
    for (number, Group { trial, runs }) in (1..).zip(groups) {
        if !arguments.json {
            say_lines(["", &format!("Finding {number} of {kinds}; runs that have it: {runs}")]);
        }
        let (trial, story) = shrink::shrink(suite, trial, limits, arguments.tries)?;
        super::report(arguments, &trial, &story, [("found", json!(runs))]);
        traces += &trial.trace;
    }
    if arguments.json {
        let summary = json!({
            "runs": runs, "kinds": kinds, "reached": situations,
            "given_up": given_up, "unfinished": without_result,
        });
        say(&json!({ "summary": summary }).to_string());
    } else if let Some((_, first)) = &unfinished {
        say_lines(["", &format!("Runs without a result: {without_result}. The first:")]);
        super::report(arguments, first, &[], []);
    } else if kinds == 0 {
        say_lines((!situations.is_empty()).then_some("Runs in which this happened:"));
        say_lines(situations.iter().map(|(name, runs)| format!("{runs:>8}  {name}")));
        say("Nothing was found. That is no proof; `--for 10m` hunts longer.");
    }
    if let Some(path) = arguments.out.as_ref().filter(|_| kinds > 0)
        && let Err(error) = fs::write(path, traces)
    {
        return Ok(unreadable(&format!("{}: {error}", path.display())));
    }
    let is_untold = unfinished.is_some() || runs == 0;
    Ok(ExitCode::from(if kinds > 0 {
        FOUND
    } else if is_untold {
        STOPPED
    } else {
        0
    }))
}

/// Plays the given seeds, and begins no more of them after a time. Without given seeds, the second
/// half of the time goes to those that have all faults.
fn search(
    suite: &Suite,
    limits: Limits,
    given: Option<&Range<u64>>,
    time: Option<Duration>,
) -> Result<Tally, String> {
    let start = Instant::now();
    let is_past = |parts: u32| time.is_some_and(|time| start.elapsed() >= time / parts);
    let seeds = given.cloned().unwrap_or(0..SEED_MAX);
    let bar = bar(time.map_or(seeds.end - seeds.start, |time| time.as_secs()));
    let is_wanted = |seed: &u64| given.is_some() || *seed >= GENTLE_SEEDS || !is_past(2);
    let seeds = Mutex::new(seeds.take_while(|_| !is_past(1)).filter(is_wanted));
    let next = || {
        let seed = seeds.lock().expect("no thread panics").next()?;
        let ticket = Ticket { test: hunt::NAME.to_owned(), seed, module: suite.hash, only: None };
        Some(suite.run(ticket, limits))
    };
    thread::scope(|scope| {
        let (sender, trials) = mpsc::channel();
        for sender in vec![sender; threads()] {
            scope.spawn(move || std::iter::from_fn(next).try_for_each(|run| sender.send(run).ok()));
        }
        let mut tally = Tally::default();
        for trial in trials {
            tally.add(trial?);
            bar.set_message(format!("{} runs, {} kinds found", tally.runs, tally.groups.len()));
            bar.set_position(time.map_or(bar.position() + 1, |_| start.elapsed().as_secs()));
        }
        bar.finish_and_clear();
        Ok(tally)
    })
}
