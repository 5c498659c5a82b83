//! `kvraft-lab test`.

use super::hunt_report::Saved;
use super::subject::{Opened, Refusal, Subject};
use super::testing::{self, Task};
use super::{schema, stage};
use crate::command::explore::seeds;
use crate::command::live::{self, Format, Wanted};
use crate::command::skip::Skip;
use crate::command::target::go::Tap;
use crate::command::target::{Played, Target};
use crate::command::{say, say_lines};
use kvraft_debugger::hunt::search::USUAL_TRIES;
use kvraft_debugger::node::stages::Check;
use serde_json::Value;
use std::fs;
use std::ops::Range;
use std::path::{Path, PathBuf};
use std::process::{ExitCode, Stdio};
use std::time::Instant;

/// Run the course's tests on your Raft in virtual time, and check every step.
///
/// A Go lab or a module has its own tests; a program gets ours. With several seeds, it stops at the
/// first run that fails or breaks a promise of Raft.
///
/// Exits with 0 if all runs are clean, 1 after a failure, 2 without a verdict, 64 for wrong arguments.
#[derive(clap::Args)]
#[command(after_help = "Examples:\n  \
    kvraft-lab test --test 3B --seeds 100\n  \
    kvraft-lab test --scenario figure-8\n  \
    kvraft-lab test --stage repair -- node raft.mjs\n  \
    kvraft-lab test --test Hello -- python3 raft.py")]
#[expect(clippy::struct_excessive_bools, reason = "they are flags")]
pub struct Arguments {
    /// Only the tests with this in their name, such as 3B; for a program also `raft`, `kv` or `all`.
    #[arg(long = "test", value_name = "NAME", value_delimiter = ',')]
    tests: Vec<String>,
    /// Instead, stage a scenario: split-vote, figure-7, figure-8, lost-reply, late-snapshot, or all.
    #[arg(long, value_name = "ID", value_parser = live::scenario, value_delimiter = ',')]
    #[arg(conflicts_with_all = ["tests", "judges", "shrink", "list", "among_ours", "jobs"])]
    scenario: Vec<String>,
    /// Instead, run a program through the checks of the stages up to this one: vote, lead, copy,
    /// commit, repair, safe, restart, store, once, snapshots or hunt. Or through one check of --list.
    #[arg(long, value_name = "ID", value_parser = stage::checks_up_to)]
    #[arg(conflicts_with_all = ["tests", "scenario", "judges", "shrink", "among_ours", "jobs", "real_time"])]
    stage: Option<&'static [Check]>,
    /// Play N seeds, or those from A to before B; by default one.
    #[arg(long, value_name = "N|A..B", value_parser = seeds)]
    seeds: Option<Range<u64>>,
    /// Switch off the faults that a failure does not need. A Go lab then runs as WebAssembly, where
    /// every seed repeats exactly.
    #[arg(long)]
    shrink: bool,
    /// The maximum number of runs for shrinking.
    #[arg(long, value_name = "N", default_value_t = USUAL_TRIES, requires = "shrink")]
    tries: u32,
    /// The number of runs at one time; by default one for each core.
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u16).range(1..=256))]
    jobs: Option<u16>,
    /// The file for the trace; by default raft.jsonl.
    #[arg(long, value_name = "FILE")]
    out: Option<PathBuf>,
    /// Print the names of the tests, and run none.
    #[arg(long, conflicts_with = "json")]
    list: bool,
    #[command(flatten)]
    skip: Skip,
    /// Print a line of JSON for each failure, and a summary.
    #[arg(long)]
    json: bool,
    /// Run in real time, as `go test` does.
    #[arg(long, conflicts_with_all = ["shrink", "scenario"], help_heading = "For a Go folder")]
    real_time: bool,
    #[command(flatten)]
    subject: Subject,
}

pub fn run(arguments: &Arguments) -> ExitCode {
    arguments.subject.exit(arguments.test(), arguments.json)
}

impl Arguments {
    fn test(&self) -> Result<u8, Refusal> {
        let Self { subject, skip, .. } = self;
        let out = self.out.as_deref().unwrap_or(Path::new("raft.jsonl"));
        let output = Output { subject, skip, out, is_json: self.json };
        let seeds = self.seeds.clone().unwrap_or(0..1);
        match self.stage {
            Some(checks) if self.list => {
                stage::list(checks);
                return Ok(0);
            }
            Some(_) if subject.is_folder() => return Err(subject.unfit("--stage")),
            Some(checks) => {
                return stage::run(&*subject.open_exact(skip)?, checks, &seeds, &output);
            }
            None => {}
        }
        let target = if self.shrink || !self.scenario.is_empty() {
            subject.open_exact(skip)?
        } else {
            match subject.open(skip)? {
                Opened::Go(mut tap) => return Ok(output.of_tap(self.flags_for(&mut tap))?),
                Opened::Other(_) if self.real_time => return Err(subject.unfit("--real-time")),
                Opened::Other(target) => target,
            }
        };
        if !self.scenario.is_empty() {
            let wanted = Wanted { live: None, scenario: self.scenario.clone() };
            return Ok(output.of_live(&*target, &wanted, seeds)?);
        }
        let tests = target.tests(&self.tests).map_err(Refusal::Usage)?;
        if self.list {
            say_lines(tests);
            return Ok(0);
        }
        let (jobs, tries) =
            (self.jobs.map_or(target.jobs(), usize::from), self.shrink.then_some(self.tries));
        let task = Task { tests, seeds, only: None, jobs, tries, skip, is_json: self.json };
        Ok(output.of_tests(&*target, &task)?)
    }

    fn flags_for<'a>(&self, tap: &'a mut Tap) -> &'a mut Tap {
        let pattern = Some(self.tests.join("|")).filter(|pattern| self.list || !pattern.is_empty());
        tap.flag(if self.list { "-list" } else { "-run" }, pattern)
            .switch("-virtual", !self.real_time);
        tap.flag("-seeds", self.seeds.as_ref().map(|seeds| format!("{seeds:?}")));
        tap.flag("-jobs", self.jobs.map(|jobs| jobs.to_string())).flag("-o", self.out.as_ref())
    }
}

/// Plays tests or live runs, prints their result, and returns the exit code.
pub struct Output<'a> {
    pub subject: &'a Subject,
    pub skip: &'a Skip,
    pub out: &'a Path,
    pub is_json: bool,
}

impl Output<'_> {
    pub fn saved(&self, trace: &Path) -> Saved {
        Saved { again: self.subject.replay(trace, self.skip), trace: Some(trace.into()) }
    }

    pub fn of_tests(&self, target: &dyn Target, task: &Task<'_>) -> Result<u8, String> {
        let (tested, saved) = (task.run(target, |_| {})?, self.saved(self.out));
        let (code, runs) = (tested.exit_code(), (tested.runs, tested.time));
        if self.is_json {
            schema::print_tests(&self.subject.name(), code, runs, &tested.last, &saved);
        } else {
            tested.print(&saved);
        }
        testing::write(self.out, tested.trace()).map(|()| code)
    }

    pub fn of_live(
        &self,
        target: &dyn Target,
        wanted: &Wanted,
        seeds: Range<u64>,
    ) -> Result<u8, String> {
        let (start, mut player) = (Instant::now(), target.player()?);
        let format = if self.is_json { Format::Nothing } else { Format::Words };
        let task = live::Task {
            module: target.hash(),
            seeds,
            skip: self.skip,
            out: Some(self.out),
            format,
        };
        let (code, runs, kept) = wanted.run(&task, &mut |live| player.live(live))?;
        if self.is_json {
            let saved =
                Saved { trace: Some(self.out.into()), ..self.saved(Path::new(&kept.link())) };
            let trial = Played { trace: kept.trace, ..Played::default() }.judge(self.skip)?;
            schema::print_tests(
                &self.subject.name(),
                code,
                (runs, start.elapsed()),
                &trial,
                &saved,
            );
        }
        Ok(code)
    }

    /// Of tests, the tap prints only summaries. The findings are read from their traces.
    pub fn of_tap(&self, tap: &mut Tap) -> Result<u8, String> {
        let output = if self.is_json { Stdio::piped() } else { Stdio::inherit() };
        let (code, printed) = tap.switch("-json", self.is_json).run(output)?;
        for object in serde_json::Deserializer::from_slice(&printed).into_iter::<Value>() {
            let mut object = object.map_err(|error| format!("The output of the tap: {error}"))?;
            if object["type"] == "summary" && object["findings"].is_null() {
                let failed = object["trace"].as_str().filter(|_| object["verdict"] == "failed");
                object["findings"] = failed.map_or(Ok(0), |it| self.print_failures(it))?.into();
            }
            say(&object.to_string());
        }
        Ok(code)
    }

    fn print_failures(&self, file: &str) -> Result<usize, String> {
        let bytes = fs::read(file).map_err(|error| format!("{file}: {error}"))?;
        let played = Played { trace: String::from_utf8_lossy(&bytes).into(), ..Played::default() };
        Ok(schema::print_failures(&played.judge(self.skip)?, &self.saved(Path::new(file))))
    }
}
