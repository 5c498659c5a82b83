//! `kvraft-lab replay` for a run of somebody's own Raft: it is played on today's code.

use super::kept::FOLDER;
use super::output::Output;
use super::subject::{Opened, Refusal, Subject, quoted};
use super::{hunting, schema, testing};
use crate::command::findings::{Findings, Reported, Setting};
use crate::command::live::Wanted;
use crate::command::program::{Target, Ticket};
use crate::command::skip::Skip;
use crate::command::source::write_trace;
use crate::command::{input, review, say, say_aside, say_lines, show};
use kvraft_debugger::evidence::{self, Evidence};
use kvraft_debugger::hunt::search::{Plan, Run};
use kvraft_debugger::hunt::{Faults, NAME};
use kvraft_debugger::live::Live;
use kvraft_debugger::node::stages::Check;
use serde_json::Value;
use std::fmt::Display;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::ExitCode;

const TRACE_MAX: usize = 1 << 30;

const NO_RUN: &str = "It names no run of your Raft. Expected a trace of `hunt` or `test` with its seed, \
    or the link or the saved actions of a run in the page.";

/// What has played a run.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Maker {
    Tap,
    Module,
    Node,
}

pub enum Recorded {
    /// The actions of a person in the page.
    Live,
    Seeded(Ticket, Faults, Maker),
}

impl Recorded {
    /// Reads a name, a link or a file, or says why it is no run of somebody's own Raft.
    pub fn find(given: &str) -> Result<Self, String> {
        let (path, wrong) = (Path::new(given), |why: &dyn Display| format!("{given}: {why}"));
        if !path.is_file() {
            let why = if path.extension().is_some() { "It does not exist." } else { NO_RUN };
            return Self::named(given).ok_or_else(|| wrong(&why));
        }
        let text = input::read_lossy(path, TRACE_MAX).map_err(|why| wrong(&why))?;
        let file = evidence::read(&text).map_err(|why| wrong(&why));
        let traced = file.and_then(|file| Self::in_trace(&file).ok_or_else(|| wrong(&NO_RUN)));
        traced.or_else(|why| Self::named(&text).ok_or(why))
    }

    fn named(text: &str) -> Option<Self> {
        let ticket = Ticket::find(text.lines().next()?);
        let named = ticket.map(|ticket| Self::Seeded(ticket, Faults::default(), Maker::Module));
        // A file of actions with a slip gets the error of its own reader.
        let has_actions = serde_json::from_str::<Value>(text).is_ok_and(|it| it["live"].is_u64());
        named.or_else(|| (has_actions || Live::open(text, 0).is_ok()).then_some(Self::Live))
    }

    /// The first run that has gone wrong, or else the first.
    fn in_trace(file: &Evidence) -> Option<Self> {
        let analyses = review::analyses(file);
        let wrong = Reported::all(file, &analyses).iter().position(Reported::has_gone_wrong);
        let run = file.runs.get(wrong.unwrap_or(0)).filter(|run| !file.is_live(run))?;
        // Only a Go test in real time has no seed.
        if run.seed.is_none() && (run.is_hunt() || file.is_of_nodes(run) || !run.has_all_messages) {
            return None;
        }
        let ticket = file.name_in_module(run).and_then(|name| Ticket::find(&name));
        let traced = Run::of(file, run);
        let of_hunt = Ticket::of_hunt(&traced, ticket.as_ref().map_or(0, |ticket| ticket.module));
        let maker = match ticket {
            Some(_) => Maker::Module,
            None if file.is_of_nodes(run) => Maker::Node,
            None => Maker::Tap,
        };
        // Only the trace of a shrunk test has decisions.
        let only = of_hunt.only.clone().filter(|only| !only.is_empty());
        let ticket = ticket.unwrap_or(Ticket { test: run.name.clone(), only, ..of_hunt });
        Some(Self::Seeded(if run.is_hunt() { of_hunt } else { ticket }, traced.faults, maker))
    }
}

/// A sentence with the command for each trace of the finding whose number begins `given`. A hunt of
/// several labs has a folder for each, which is named as the lab's.
pub fn commands_for(
    given: &str,
    folder: Option<&Path>,
    subject: &Subject,
    skip: &Skip,
) -> Vec<String> {
    let number = |path: &Path| path.file_stem()?.to_str()?.split('-').next()?.parse::<u64>().ok();
    let Some(wanted) = number(Path::new(given)) else { return Vec::new() };
    let mut traces = files_in(folder.unwrap_or(Path::new(FOLDER)), 3);
    traces.retain(|trace| number(trace) == Some(wanted));
    traces.sort();
    let command = |trace: &PathBuf| {
        let command = match Recorded::find(trace.to_str()?).ok()? {
            _ if subject.is_given() => subject.replay(trace, skip),
            Recorded::Seeded(.., Maker::Node) => {
                format!("kvraft-lab replay {} -- PROGRAM", quoted(trace))
            }
            Recorded::Seeded(..) | Recorded::Live => format!("kvraft-lab replay {}", quoted(trace)),
        };
        Some(format!("To play finding {wanted} on your Raft, run `{command}`."))
    };
    traces.iter().filter_map(command).collect()
}

fn files_in(folder: &Path, depth: u8) -> Vec<PathBuf> {
    let paths = fs::read_dir(folder).into_iter().flatten().flatten().map(|entry| entry.path());
    paths
        .flat_map(|it| if depth > 0 && it.is_dir() { files_in(&it, depth - 1) } else { vec![it] })
        .collect()
}

/// Whether a name that does not exist looks like that of a trace, and not of a scenario.
pub fn is_missing_trace(given: &str) -> bool {
    let path = Path::new(given);
    let is_trace = path.extension().is_some_and(|it| it == "jsonl" || it == "log")
        || given.ends_with(".jsonl.gz")
        || given.contains(FOLDER)
        || given.split_once('-').is_some_and(|(number, _)| number.parse::<u64>().is_ok());
    is_trace && !path.is_file()
}

/// The new trace goes into `folder`, and never replaces the given one.
pub fn run(
    given: &str,
    recorded: Result<Recorded, String>,
    subject: &Subject,
    skip: &Skip,
    folder: Option<&Path>,
    is_json: bool,
) -> ExitCode {
    let folder = folder.unwrap_or(Path::new(FOLDER));
    let is_taken = input::is_same(Path::new(given), &folder.join("replay.jsonl"));
    let out = folder.join(if is_taken { "replay-2.jsonl" } else { "replay.jsonl" });
    subject.exit(
        replay(given, recorded, folder, &Output { subject, skip, out: &out, is_json }),
        is_json,
    )
}

fn replay(
    given: &str,
    recorded: Result<Recorded, String>,
    folder: &Path,
    output: &Output<'_>,
) -> Result<u8, Refusal> {
    let Output { subject, skip, is_json, .. } = *output;
    let recorded = recorded.map_err(Refusal::Usage)?;
    let target = match &recorded {
        Recorded::Seeded(.., Maker::Node) if subject.is_folder() => {
            let why =
                format!("{given} is the run of a program. Add that, as in `-- python3 raft.py`.");
            return Err(Refusal::Usage(why));
        }
        Recorded::Seeded(.., Maker::Tap) => {
            let Opened::Go(mut tap) = subject.open(skip)? else {
                return Err(Refusal::Usage(format!(
                    "{given} is the run of a Go lab. Name its folder."
                )));
            };
            return Ok(output.of_tap(tap.flag("-replay", Some(given)).flag("-o", Some(folder)))?);
        }
        Recorded::Live | Recorded::Seeded(..) => &mut *subject.open_exact(skip)?,
    };
    fs::create_dir_all(folder).map_err(|error| format!("{}: {error}", folder.display()))?;
    let Recorded::Seeded(ticket, faults, maker) = recorded else {
        let wanted = Wanted { live: Some(given.to_owned()), scenario: Vec::new() };
        return Ok(output.of_live(target, &wanted, 0..1)?);
    };
    if maker == Maker::Module {
        warn_of_other_build(&ticket, target);
    }
    let seeds =
        ticket.seed..ticket.seed.checked_add(1).ok_or("The seed is too large.".to_owned())?;
    if ticket.test == NAME {
        let plan = Plan {
            faults,
            seeds: Some(seeds),
            only: ticket.decisions(),
            tries: Some(0),
            ..Plan::default()
        };
        return Ok(of_hunt(target, plan, output)?);
    }
    if let Some(check) = Check::named(&ticket.test) {
        return super::stage::run(target, std::slice::from_ref(check), &seeds, output);
    }
    let tests = target.tests(&[ticket.test]).map_err(Refusal::Usage)?;
    let task =
        testing::Task { tests, seeds, only: ticket.only, jobs: 1, tries: None, skip, is_json };
    Ok(output.of_tests(target, &task)?)
}

pub fn warn_of_other_build(ticket: &Ticket, target: &dyn Target) {
    if ticket.module != target.hash() {
        say_aside(&format!(
            "The run is for the build {:08x}. This is another build, so the same seed may give another run.",
            ticket.module
        ));
    }
}

fn of_hunt(target: &mut dyn Target, plan: Plan, output: &Output<'_>) -> Result<u8, String> {
    let (skip, is_json) = (output.skip.clone(), output.is_json);
    let task = hunting::Task { plan, skip, is_json, jobs: Some(1), ..hunting::Task::default() };
    let hunted = hunting::run(target, task)?;
    let found = hunted.trials.first();
    write_trace(output.out, found.map_or(&hunted.sums.last, |trial| &trial.played.trace))?;
    if is_json {
        let saved = found.map(|_| output.saved(output.out));
        schema::print_hunt(&hunted, &output.subject.name(), saved.as_slice(), &[]);
        return Ok(hunted.exit_code());
    }
    match found {
        Some(trial) => {
            show(
                Findings::of(&trial.reported())
                    .in_words(&Setting::of_own_run(), output.out.to_str()),
            );
            say_lines(trial.played.details());
        }
        None if hunted.exit_code() == 0 => {
            say(
                "The run has no finding now. Any edit can change a run, so hunt again to see whether it is fixed.",
            );
        }
        None => {
            say_lines(
                hunted.search.tally().given_up.keys().map(|why| format!("No result: {why}.")),
            );
        }
    }
    say(&format!("The trace is in {}.", output.out.display()));
    Ok(hunted.exit_code())
}
