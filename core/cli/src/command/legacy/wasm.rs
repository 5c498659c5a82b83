//! `kvraft-lab wasm`: the earlier spelling of `hunt`, `test` and `replay` for a module, with its JSON.

use crate::command::explore::seeds;
use crate::command::findings::Reported;
use crate::command::live::{self, Format, Wanted};
use crate::command::own::hunting::{self, faults};
use crate::command::own::replay::warn_of_other_build;
use crate::command::own::testing::{self, Task};
use crate::command::own::{Saved, print_hunt};
use crate::command::program::{FUEL, Module, SEED_MAX, Target, Ticket, Trial};
use crate::command::review::{self, UNTOLD};
use crate::command::skip::Skip;
use crate::command::{USAGE, complain, say, say_lines, unreadable};
use clap::{ArgGroup, value_parser};
use kvraft_debugger::hunt::search::Plan;
use kvraft_debugger::hunt::{Faults, NAME as HUNT};
use serde_json::json;
use std::fs::File;
use std::io::{BufRead, BufReader, Read};
use std::ops::Range;
use std::path::PathBuf;
use std::process::ExitCode;
use std::time::Duration;

/// The earlier spelling of `kvraft-lab hunt`, `test` and `replay` for a `.wasm` build.
///
/// Exits with 1 if a test fails or a property is violated; 2 if a run reaches a limit; 64 for wrong
/// arguments; 65 for a build that cannot be run.
#[derive(clap::Args)]
#[command(hide = true, group = ArgGroup::new("shrinking").args(["shrink", "hunt"]).multiple(true))]
#[command(mut_group("by-hand", |group| group.conflicts_with_all(["tests", "hunt", "faults", "replay", "shrink", "list"])))]
#[command(mut_arg("live", |live| live.conflicts_with("seed")))]
#[expect(clippy::struct_excessive_bools, reason = "each is a flag of the command")]
pub struct Arguments {
    /// The file that `go run kvraft-tap.go -wasm` has built; `kvraft-lab tap` prints that program.
    #[arg(value_name = "FILE")]
    module: PathBuf,
    /// Run only this test, or those that have this in their name. May be given several times.
    #[arg(long = "test", value_name = "NAME")]
    tests: Vec<String>,
    /// Hunt for runs that break your Raft, with late messages, crashes and snapshots.
    #[arg(long, conflicts_with_all = ["tests", "seed", "replay", "list"])]
    hunt: bool,
    /// The time of the hunt, such as 90s or 10m; 30s unless `--seeds` is given.
    #[arg(long = "for", value_name = "TIME", value_parser = kvraft_store::time::with_unit, requires = "hunt")]
    duration: Option<Duration>,
    /// The kinds or classes of faults in the hunt's runs, such as `network` or `all,-crash`.
    #[arg(long, value_name = "LIST", value_parser = faults, allow_hyphen_values = true)]
    faults: Option<Faults>,
    /// The seeds from A to before B; for tests, 0..1 unless given.
    #[arg(long, value_name = "A..B", value_parser = seeds)]
    seeds: Option<Range<u64>>,
    /// Run only with this seed.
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
    #[arg(long, value_name = "MILLIONS", default_value_t = FUEL, value_parser = value_parser!(u32).range(1..))]
    fuel: u32,
    /// Print the names of the tests, and run none.
    #[arg(long)]
    list: bool,
    /// Print the last run as `check --json` does, with `tried`, `replay`, `stopped`, `skipped`, `story`,
    /// and the `notes` of all runs.
    #[arg(long, conflicts_with = "list")]
    json: bool,
}

/// Runs the tests, or the hunt.
pub fn run(arguments: &Arguments) -> ExitCode {
    arguments.play().map_or_else(|why| unreadable(&why), ExitCode::from)
}

impl Arguments {
    fn play(&self) -> Result<u8, String> {
        let named = |why: String| format!("{}: {why}", self.module.display());
        let module = Module::open(&self.module, self.fuel).map_err(named)?;
        let mut module = module.ok_or_else(|| named(Module::UNKNOWN.to_owned()))?;
        module.faults = self.faults;
        if self.by_hand.is_given() {
            let (seeds, out, format) =
                (self.seeds(self.seed), self.out.as_deref(), Format::of(self.json));
            let task = live::Task { module: module.hash(), seeds, skip: &self.skip, out, format };
            return Ok(self
                .by_hand
                .run(&task, &mut |live| module.player()?.live(live).map_err(named))?
                .0);
        } else if self.list && module.tests.is_empty() {
            return Ok(0);
        }
        let Ok(task) = self.task(&module).inspect_err(|why| complain(why)) else {
            return Ok(USAGE);
        };
        if self.list {
            say_lines(&task.tests);
            return Ok(0);
        } else if task.tests == [HUNT] {
            module.require_hunt().map_err(named)?;
        }
        let (code, trace) =
            if self.hunt { self.hunt(&mut module) } else { self.test(&module, &task) }
                .map_err(named)?;
        match self.out.as_ref().filter(|_| !(self.hunt && trace.is_empty())) {
            Some(path) => testing::write(path, &trace).map(|()| code),
            None => Ok(code),
        }
    }

    fn seeds(&self, one: Option<u64>) -> Range<u64> {
        one.map(|seed| seed..seed.saturating_add(1)).or(self.seeds.clone()).unwrap_or(0..1)
    }

    fn task(&self, module: &Module) -> Result<Task<'_>, String> {
        let replay = self.replay.as_deref().map(ticket_in).transpose()?;
        let replay = replay.inspect(|ticket| warn_of_other_build(ticket, module));
        let seeds = self.seeds(replay.as_ref().map(|ticket| ticket.seed).or(self.seed));
        if seeds.end > SEED_MAX + 1 {
            return Err(format!("A seed is at most {SEED_MAX}."));
        }
        let (wanted, only) =
            replay.map_or((self.tests.clone(), None), |it| (vec![it.test], it.only));
        let tests = if self.hunt || wanted == [HUNT] {
            vec![HUNT.to_owned()]
        } else if self.faults.is_some() {
            return Err("`--faults` is for `--hunt`, and for repeating one of its runs.".to_owned());
        } else {
            module.tests(&wanted)?
        };
        let (jobs, tries) = (module.jobs(), self.shrink.then_some(self.tries));
        Ok(Task { tests, seeds, only, jobs, tries, skip: &self.skip, is_json: self.json })
    }

    /// Returns the exit code and the trace.
    fn test(&self, module: &Module, task: &Task<'_>) -> Result<(u8, String), String> {
        let mut tested = task.run(module, |_| {})?;
        if self.json {
            let Trial { played, evidence, analyses, .. } = &tested.last;
            if !tested.last.is_clean() {
                tested.notes.add(
                    (&played.ticket.test, played.ticket.seed),
                    &played.trace,
                    (evidence, analyses),
                );
            }
            let mut object = self.in_json(&tested.last);
            object["tried"] = tested.runs.into();
            object["notes"] = tested.notes.in_json();
            say(&object.to_string());
        } else {
            tested.print(&self.saved(&tested.last));
        }
        Ok((tested.exit_code(), tested.trace().to_owned()))
    }

    /// Returns the exit code and the traces of all findings.
    fn hunt(&self, module: &mut Module) -> Result<(u8, String), String> {
        let (faults, seeds) = (self.faults.unwrap_or_default(), self.seeds.clone());
        let plan =
            Plan { faults, seeds, time: self.duration, tries: Some(self.tries), ..Plan::default() };
        let task = hunting::Task {
            plan,
            skip: self.skip.clone(),
            is_json: self.json,
            ..hunting::Task::default()
        };
        let hunted = hunting::run(module, task)?;
        let (tally, stopped) = (hunted.search.tally(), hunted.sums.stopped);
        if self.json {
            for (group, trial) in hunted.findings() {
                let mut object = self.in_json(trial);
                object["found"] = group.runs().into();
                say(&object.to_string());
            }
            let summary = json!({
                "runs": tally.runs(), "kinds": hunted.trials.len(), "reached": tally.situations,
                "given_up": tally.runs_given_up().saturating_sub(stopped), "unfinished": stopped,
            });
            say(&json!({ "summary": summary }).to_string());
        } else {
            let saved: Vec<_> = hunted.trials.iter().map(|trial| self.saved(trial)).collect();
            print_hunt(&hunted, &saved, &[], None);
        }
        let code =
            if hunted.trials.is_empty() && stopped > 0 { UNTOLD } else { hunted.exit_code() };
        Ok((code, hunted.trials.iter().map(|trial| &*trial.played.trace).collect()))
    }

    fn saved(&self, trial: &Trial) -> Saved {
        let faults = self.faults.map_or(String::new(), |faults| format!(" --faults {faults}"));
        let (name, ticket, skip) = (self.module.display(), &trial.played.ticket, self.skip.flag());
        let again = format!("kvraft-lab wasm {name} --replay {ticket}{faults}{skip}");
        Saved { trace: self.out.clone(), again }
    }

    fn in_json(&self, trial: &Trial) -> serde_json::Value {
        let runs = Reported::all(&trial.evidence, &trial.analyses);
        let mut object = review::in_json(&self.module.to_string_lossy(), &trial.evidence, &runs);
        if trial.played.stopped.is_some() && !trial.has_failed() {
            object["verdict"] = "unknown".into();
        }
        let subject = match trial.found {
            Some(_) => "Faults and commands before the finding",
            None => "Faults before the failure",
        };
        object["replay"] = trial.played.ticket.to_string().into();
        object["stopped"] = json!(trial.played.stopped);
        object["skipped"] = json!(self.skip.ids());
        object["story"] = trial.shrunk.iter().flat_map(|shrunk| shrunk.in_words(subject)).collect();
        object
    }
}

fn ticket_in(given: &str) -> Result<Ticket, String> {
    let in_file = || {
        Ticket::find(&BufReader::new(File::open(given).ok()?.take(1 << 20)).lines().next()?.ok()?)
    };
    Ticket::find(given).or_else(in_file).ok_or_else(|| {
        format!(
            "{given:?} names no run; expected TEST.SEED.BUILD, a link, or the trace of a `.wasm` build."
        )
    })
}
