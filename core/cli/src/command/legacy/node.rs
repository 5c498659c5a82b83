//! The hidden flags of `kvraft-lab node`: the earlier spelling of `hunt`, `test` and `replay` for a program.

use super::node_json;
use crate::command::explore::seeds;
use crate::command::live::{self, Format, Wanted};
use crate::command::own::hunting::{self, faults};
use crate::command::own::testing::{self, write};
use crate::command::own::{Saved, print_hunt};
use crate::command::program::{NodeProgram, Target, Ticket, waiting_time};
use crate::command::skip::Skip;
use crate::command::{USAGE, complain, say};
use kvraft_debugger::hunt::Faults;
use kvraft_debugger::hunt::search::{Plan, USUAL_TRIES};
use kvraft_debugger::node::Test;
use std::ffi::OsString;
use std::ops::Range;
use std::path::PathBuf;
use std::time::Duration;

#[derive(clap::Args)]
#[command(mut_group("by-hand", |group| group.conflicts_with_all(["test", "hunt", "shrink", "only", "among_ours", "starter", "list", "serve"])))]
#[command(mut_args(|flag| flag.hide(true)))]
#[expect(clippy::struct_excessive_bools, reason = "they are flags")]
pub struct Flags {
    /// Your program with its arguments, or a `.wasm` build. Put `--` before it if it has options.
    #[arg(group = "task")]
    program: Vec<OsString>,
    /// The tests: `raft`, `kv`, `all`, a part such as `3A`, a name, or a part of one. May be repeated.
    #[arg(long, value_delimiter = ',')]
    test: Vec<String>,
    /// The seeds, without the last one. By default 0..1; in a hunt, as many as the time allows.
    #[arg(long, value_name = "A..B", value_parser = seeds)]
    seeds: Option<Range<u64>>,
    /// Instead of the tests, hunt: each seed has its own mix of faults.
    #[arg(long, conflicts_with_all = ["test", "starter", "list", "serve"])]
    hunt: bool,
    /// The time of the hunt's search, such as `90s` or `5m`. By default 30s, unless there are `--seeds`.
    #[arg(long = "for", value_name = "TIME", value_parser = kvraft_store::time::with_unit, requires = "hunt")]
    time: Option<Duration>,
    /// The hunt's faults: kinds, classes or `all`, such as `network,late` or `all,duplicate,-crash`.
    #[arg(long, value_name = "LIST", value_parser = faults, requires = "hunt", allow_hyphen_values = true)]
    faults: Option<Faults>,
    /// The number of the hunt's threads; by default the number of cores.
    #[arg(long, value_name = "N", requires = "hunt", value_parser = clap::value_parser!(u16).range(1..=256))]
    jobs: Option<u16>,
    /// Switch off the faults that a failed test does not need, and print the rest. A hunt always does.
    #[arg(long)]
    shrink: bool,
    /// The maximum number of runs for shrinking one.
    #[arg(long, value_name = "N", default_value_t = USUAL_TRIES)]
    tries: u32,
    /// Repeat a shrunk run: the numbers of the decisions that stay on, or `none`.
    #[arg(long, value_name = "LIST", value_parser = decisions, requires = "seeds")]
    only: Option<Box<[u64]>>,
    /// Run your program only as S0, and our Raft as all other servers.
    #[arg(long)]
    among_ours: bool,
    #[command(flatten)]
    by_hand: Wanted,
    #[command(flatten)]
    skip: Skip,
    /// The file for the trace of the run that failed, or else of one with a note, or else of the last.
    #[arg(long, value_name = "FILE", default_value = "raft.jsonl")]
    out: PathBuf,
    /// The time for one line. The first line of a process may take six times as long.
    #[arg(long, value_name = "TIME", value_parser = waiting_time)]
    wait: Option<Duration>,
    /// Print an object for each run instead of the table; in a hunt, for each finding and the summary.
    #[arg(long)]
    json: bool,
    /// Print the names of all tests.
    #[arg(long, group = "task")]
    list: bool,
}

fn decisions(list: &str) -> Result<Box<[u64]>, String> {
    let numbers = list.split(',').filter(|_| list != "none").map(str::parse);
    numbers.collect::<Result<_, _>>().map_err(|_| "expected numbers with commas, or `none`".into())
}

impl Flags {
    /// Does the task that the flags name, and returns the exit code.
    pub fn play(&self) -> Result<u8, String> {
        if self.list {
            Test::ALL.iter().map(|test| test.name).for_each(say);
            return Ok(0);
        }
        let mut program = NodeProgram::new(&self.program, self.wait, self.among_ours)?;
        let (seeds, skip) = (self.seeds.clone().unwrap_or(0..1), &self.skip);
        if self.hunt {
            return self.hunt(&mut program);
        } else if self.by_hand.is_given() {
            let (module, format, mut player) =
                (program.hash(), Format::of(self.json), program.player()?);
            let task = live::Task { module, seeds, skip, out: Some(&self.out), format };
            return Ok(self.by_hand.run(&task, &mut |live| player.live(live))?.0);
        }
        let Ok(tests) = program.tests(&self.test).inspect_err(|why| complain(why)) else {
            return Ok(USAGE);
        };
        let (only, tries) = (
            Ticket::default().with_only(self.only.as_deref()).only,
            self.shrink.then_some(self.tries),
        );
        let task = testing::Task { tests, seeds, only, jobs: 1, tries, skip, is_json: self.json };
        let tested = task.run(&program, |clean| {
            if self.json {
                node_json::print_test(clean, skip);
            }
        })?;
        if !self.json {
            let ticket = &tested.last.played.ticket;
            let again = format!("--test {} {}", ticket.test, self.flags(ticket));
            tested.print(&Saved { trace: Some(self.out.clone()), again });
        } else if !tested.last.is_clean() {
            node_json::print_test(&tested.last, skip);
        }
        write(&self.out, tested.trace()).map(|()| tested.exit_code())
    }

    fn hunt(&self, program: &mut NodeProgram) -> Result<u8, String> {
        let plan = Plan {
            faults: self.faults.unwrap_or_default(),
            seeds: self.seeds.clone(),
            time: self.time,
            tries: Some(if self.only.is_some() { 0 } else { self.tries }),
            only: self.only.as_deref().map(<[u64]>::to_vec),
            ..Plan::default()
        };
        let (skip, jobs, is_json) = (self.skip.clone(), self.jobs, self.json);
        let hunted = hunting::run(
            program,
            hunting::Task { plan, skip, jobs, is_json, ..hunting::Task::default() },
        )?;
        let faults = self.faults.map(|faults| format!(" --faults={faults}")).unwrap_or_default();
        let mut saved = Vec::<Saved>::new();
        for ((group, trial), (number, _)) in hunted.findings().zip(&hunted.summary.numbers) {
            // Findings of one kind differ by their source lines: raft.jsonl, raft.gap.jsonl, raft.gap-3.jsonl.
            let kind = &group.best.found.kind;
            let beside = self.out.with_extension(format!("{kind}.jsonl"));
            let file = if saved.is_empty() {
                self.out.clone()
            } else if saved.iter().any(|it| it.trace.as_ref() == Some(&beside)) {
                self.out.with_extension(format!("{kind}-{number}.jsonl"))
            } else {
                beside
            };
            write(&file, &trial.played.trace)?;
            let again = format!("--hunt{faults} {}", self.flags(&trial.played.ticket));
            saved.push(Saved { trace: Some(file), again });
        }
        let (notes, mut places) = (&hunted.sums.notes, None);
        if saved.is_empty() && !hunted.sums.last.is_empty() {
            write(&self.out, notes.kept().unwrap_or(&hunted.sums.last))?;
            places = Some(notes.say_where(&self.out));
        }
        if is_json {
            node_json::print_hunt(&hunted, program.hunt(), &saved, &self.skip);
        } else {
            print_hunt(&hunted, &saved, places.as_slice(), None);
        }
        Ok(hunted.exit_code())
    }

    /// The flags that repeat a run, besides its test or `--hunt`.
    fn flags(&self, Ticket { seed, only, .. }: &Ticket) -> String {
        let only = match only.as_deref() {
            None => String::new(),
            Some([]) => " --only none".to_owned(),
            Some(only) => format!(" --only {}", only.join(",")),
        };
        let company = if self.among_ours { " --among-ours" } else { "" };
        format!("--seeds {seed}..{}{only}{company}{}", seed + 1, self.skip.flag())
    }
}
