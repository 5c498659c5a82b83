//! `kvraft-lab shrink`: reduces a failing run to its shortest form.

use super::explore::bug;
use super::run::{name_of_run, open, save};
use super::{FOUND, USAGE, complain, say_aside, say_lines, unreadable};
use indicatif::{ProgressBar, ProgressStyle};
use kvraft_engine::raft::BugSet;
use kvraft_sim::nemesis::{Kind, Nemesis};
use kvraft_sim::shrink::Shrinker;
use std::path::PathBuf;
use std::process::ExitCode;
use std::time::Duration;

/// Reduce a run that violates a property to its shortest form: fewer servers, actions,
/// requests and faults, with the same property violated. A seed keeps its finding, of any kind.
///
/// Writes a scenario with narration. Exits with 0; 1 if no property is violated, 64 for wrong
/// arguments, 65 for an input that is not a scenario.
#[derive(clap::Args)]
#[command(after_help = "Example:\n  kvraft-lab shrink bugs/vote-twice --out short.json")]
pub struct Arguments {
    /// A scenario file, a name from the gallery, a link, a seed of `explore`, or `-`.
    #[arg(value_parser = name_of_run)]
    what: String,
    /// Switch on this bug, as `explore --bug` did. Only for a seed.
    #[arg(long, value_name = "NAME", value_parser = bug)]
    bug: Option<BugSet>,
    /// Write the scenario to this file instead of printing it.
    #[arg(long, value_name = "FILE")]
    out: Option<PathBuf>,
    /// The maximum number of candidates to try.
    #[arg(long, value_name = "COUNT", default_value_t = 20_000)]
    trials: u64,
}

/// Shrinks the run.
pub fn run(arguments: &Arguments) -> ExitCode {
    let started = match (arguments.what.parse(), arguments.bug) {
        (Ok(seed), bugs) => Shrinker::of_seed(Nemesis::of(seed, bugs.unwrap_or(BugSet::NONE))),
        (Err(_), Some(_)) => {
            complain("--bug is only for a seed; a scenario names its own bugs.");
            return ExitCode::from(USAGE);
        }
        (Err(_), None) => match open(&arguments.what) {
            Ok(scenario) => Shrinker::new(&scenario),
            Err(error) => return unreadable(&error),
        },
    };
    let mut shrinker = match started {
        Ok(shrinker) => shrinker,
        Err(error) => {
            complain(&error.to_string());
            return ExitCode::from(FOUND);
        }
    };
    let bar = ProgressBar::new_spinner();
    let style = ProgressStyle::with_template("{spinner} {elapsed} {pos} tried, {msg}");
    bar.set_style(style.unwrap_or_else(|_| ProgressStyle::default_spinner()));
    bar.enable_steady_tick(Duration::from_millis(100));
    while shrinker.trials() < arguments.trials && shrinker.step() {
        bar.set_position(shrinker.trials());
        let best = shrinker.best();
        bar.set_message(format!("{} actions, {} servers", shrinker.actions(), best.setup.servers));
    }
    bar.finish_and_clear();
    let best = shrinker.best();
    let kind = shrinker.kind();
    let verb = if matches!(kind, Kind::Violation(_)) { "violated" } else { "caused" };
    say_aside(&format!(
        "{kind} is {verb} by {} actions on {} servers; {} candidates tried{}",
        shrinker.actions(),
        best.setup.servers,
        shrinker.trials(),
        if shrinker.is_done() { "" } else { ", not all" },
    ));
    let story = shrinker.story();
    match &arguments.out {
        None => say_lines(format!("{:#}", story.to_json()).lines()),
        Some(path) => {
            if let Err(error) = save(path, &story) {
                return unreadable(&error);
            }
        }
    }
    ExitCode::SUCCESS
}
