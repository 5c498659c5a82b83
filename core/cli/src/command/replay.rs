//! `kvraft-lab replay`: repeats the run of a seed, to examine it.

use super::explore::bug;
use super::own::replay::{Recorded, commands_for, is_missing_trace};
use super::own::{self, Subject};
use super::run::{Shown, open, play, print_trace, save};
use super::skip::Skip;
use super::{FOUND, USAGE, complain, say, unreadable};
use kvraft_engine::raft::BugSet;
use kvraft_sim::nemesis::{Fault, Finding, Nemesis, Outcome, Seed, SeedError};
use kvraft_sim::session::Session;
use serde_json::json;
use std::path::PathBuf;
use std::process::ExitCode;

const SIMULATOR: &str = "For the simulator";

/// Play a run again: a finding or a failed test on your Raft as it is now, or a seed of `explore`.
///
/// Exits with 0 if no problem is found, 1 if one is, 2 without a verdict, 64 for wrong arguments, 65
/// for a scenario that cannot be read or written.
#[derive(clap::Args)]
#[command(after_help = "Examples:\n  \
    kvraft-lab replay kvraft-hunt/1-conflict.jsonl\n  \
    kvraft-lab replay raft.jsonl -- python3 raft.py\n  \
    kvraft-lab replay v5:2 --bug vote-twice")]
pub struct Arguments {
    /// Of your Raft: a trace, or the link or the saved actions of a run in the page. Of the
    /// simulator: a seed, a scenario file, a name from the gallery, a link or `-`.
    #[arg(value_name = "RUN")]
    what: String,
    /// The folder for the new trace of your Raft; by default kvraft-hunt.
    #[arg(long, value_name = "FOLDER")]
    out: Option<PathBuf>,
    /// Switch on this bug, as `explore --bug` did. Only for a seed.
    #[arg(long, value_name = "NAME", value_parser = bug, help_heading = SIMULATOR)]
    bug: Option<BugSet>,
    #[command(flatten)]
    skip: Skip,
    /// Write the run as a scenario. It begins with the same events, in the page as well.
    #[arg(long, value_name = "FILE", help_heading = SIMULATOR)]
    export: Option<PathBuf>,
    /// Print every event.
    #[arg(long, help_heading = SIMULATOR)]
    trace: bool,
    /// Print an object instead of text; with --trace also one for each event.
    #[arg(long)]
    json: bool,
    #[command(flatten)]
    subject: Subject,
}

/// Repeats the run.
pub fn run(arguments: &Arguments) -> ExitCode {
    let Arguments { what, subject, skip, json, .. } = arguments;
    let commands = || commands_for(what, arguments.out.as_deref(), subject, skip);
    let with_commands = |why| [vec![why], commands()].concat().join(" ");
    let recorded = Recorded::find(what);
    if recorded.is_ok() || subject.is_given() || arguments.out.is_some() {
        if arguments.bug.is_some() || arguments.export.is_some() || arguments.trace {
            complain("--bug, --export and --trace are only for runs of the simulator.");
            return ExitCode::from(USAGE);
        }
        let recorded = recorded.map_err(with_commands);
        return own::replay::run(what, recorded, subject, skip, arguments.out.as_deref(), *json);
    }
    let seed = arguments.what.parse::<Seed>();
    if let Err(question @ SeedError::NoVersion(_)) = seed {
        complain(&with_commands(question.to_string()));
        return ExitCode::from(USAGE);
    }
    let Ok(seed) = seed else {
        if arguments.bug.is_some() {
            complain("--bug is only for a seed; a scenario names its own bugs.");
            return ExitCode::from(USAGE);
        }
        if !arguments.skip.judges().is_empty() {
            complain("--skip-checker is only for a seed; a scenario says what it expects.");
            return ExitCode::from(USAGE);
        }
        return match open(&arguments.what) {
            Ok(scenario) => {
                let until = scenario.until.map_or(60_000, |until| until.0);
                let Arguments { trace, json, .. } = *arguments;
                play(scenario, until, Shown { trace, json, expectations: false })
            }
            Err(_) if is_missing_trace(what) => unreadable(&with_commands(format!(
                "{what}: There is no such trace. `kvraft-lab hunt` writes its traces into the folder \
                 kvraft-hunt, and `kvraft-lab test` writes raft.jsonl."
            ))),
            Err(error) => unreadable(&error),
        };
    };
    let mut nemesis =
        Nemesis::of(seed, arguments.bug.unwrap_or(BugSet::NONE)).skipping(&arguments.skip.judges());
    let outcome = nemesis.run();
    let scenario = nemesis.export();
    if arguments.trace {
        let mut session = Session::play(scenario.clone().into());
        print_trace(&mut session, outcome.ticks, arguments.json);
    }
    if let Some(path) = &arguments.export
        && let Err(error) = save(path, &scenario)
    {
        return unreadable(&error);
    }
    tell(&nemesis, &outcome, &scenario.to_link(), arguments);
    if outcome.finding.is_none() { ExitCode::SUCCESS } else { ExitCode::from(FOUND) }
}

/// Such as `link long tail` for `Link(LongTail)`.
fn in_words(fault: Fault) -> String {
    let mut words = String::new();
    for letter in format!("{fault:?}").chars().filter(char::is_ascii_alphabetic) {
        words.extend((letter.is_uppercase() && !words.is_empty()).then_some(' '));
        words.push(letter.to_ascii_lowercase());
    }
    words
}

fn tell(nemesis: &Nemesis, outcome: &Outcome, link: &str, arguments: &Arguments) {
    let Outcome { seed, hash, ticks, events, finding } = outcome;
    let hash = format!("{hash:016x}");
    if arguments.json {
        let finding = finding
            .as_ref()
            .map(|one| json!({ "kind": one.kind.id(), "at": one.at.0, "sentence": one.sentence.to_string() }));
        let value = json!({
            "search": nemesis.seed().version.number(), "seed": seed, "hash": hash, "ticks": ticks, "events": events, "finding": finding,
            "link": link, "skipped": arguments.skip.ids(),
        });
        say(&value.to_string());
        return;
    }
    let setup = nemesis.session().world().setup();
    say("This is a seed of `explore`: it plays the Raft of our simulator, not your code.");
    say(&format!(
        "servers: {}, clients: {}; `--export FILE` writes all settings",
        setup.servers, setup.clients
    ));
    let faults: Vec<_> = nemesis.faults().iter().copied().map(in_words).collect();
    say(&format!("faults: {}", if faults.is_empty() { "none".into() } else { faults.join(", ") }));
    let actions = nemesis.session().recording().len();
    say(&format!("{actions} actions, {ticks} ms, {events} events, trace hash {hash}"));
    arguments.skip.in_words().iter().for_each(|line| say(line));
    let seed = nemesis.seed();
    match finding {
        Some(Finding { kind, at, sentence, .. }) => {
            say(&format!("seed {seed}, {kind} at {at} ms: {sentence}"));
        }
        None => say(&format!("seed {seed}: no finding in our simulator; your code was not run")),
    }
    say(&format!("link: {link}"));
}
