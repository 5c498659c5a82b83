//! `kvraft-lab node`: the course's tests and the hunt, for a Raft in any language.

mod bag;
mod cluster;
mod hunt;
mod live;
mod module;
mod process;
mod report;
mod search;
mod shrink;

use super::explore::{bug_id, duration, seeds};
use super::live::Wanted;
use super::skip::Skip;
use super::{printable, say, say_verbatim, unreadable};
use cluster::Launcher;
use kvraft_debugger::hunt::Faults;
use kvraft_debugger::node::{Test, Witness};
use kvraft_engine::raft::{BugId, BugSet};
use module::ModuleNode;
use process::ProcessNode;
use std::ffi::OsString;
use std::io::{BufRead, Read, Write};
use std::ops::Range;
use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::time::Duration;

/// Test your own Raft, in any language, in virtual time.
///
/// Your program reads a line of JSON and prints a line of JSON; `--starter` shows how. The command
/// stops at the first run that fails its test or in which a judge reports a violation. With
/// `--hunt` it searches harsher runs than the tests have, and tells each finding step by step.
///
/// Exits with 0 if all runs are clean, else with 1; 64 for wrong arguments; 65 if the program cannot
/// be started or the trace cannot be written.
#[derive(clap::Args)]
#[command(group = clap::ArgGroup::new("task").required(true))]
#[command(mut_group("by-hand", |group| group.conflicts_with_all(["test", "hunt", "shrink", "only", "among_ours", "starter", "list", "serve"])))]
#[expect(clippy::struct_excessive_bools, reason = "they are flags")]
pub struct Arguments {
    /// Your program with its arguments, or a `.wasm` module. Put `--` before it if it has options.
    #[arg(group = "task")]
    program: Vec<OsString>,
    /// The tests: `raft`, `kv`, `all`, a part such as `3A`, a name, or a part of one. May be repeated.
    #[arg(long, value_parser = known_tests, default_value = "raft", value_delimiter = ',')]
    test: Vec<String>,
    /// The seeds, without the last one. By default 0..1; in a hunt, as many as the time allows.
    #[arg(long, value_name = "A..B", value_parser = seeds)]
    seeds: Option<Range<u64>>,
    /// Instead of the tests, hunt: each seed has its own mix of faults.
    #[arg(long, conflicts_with_all = ["test", "starter", "list", "serve"])]
    hunt: bool,
    /// The time of the hunt's search, such as `90s` or `5m`. By default 30s, unless there are `--seeds`.
    #[arg(long = "for", value_name = "TIME", value_parser = duration, requires = "hunt")]
    time: Option<Duration>,
    /// The hunt's faults: kinds, classes or `all`, such as `network,late` or `all,duplicate,-crash`.
    #[arg(long, value_name = "LIST", value_parser = faults, requires = "hunt", allow_hyphen_values = true)]
    faults: Option<Faults>,
    /// The number of the hunt's threads; by default the number of cores.
    #[arg(long, value_name = "N", requires = "hunt", value_parser = clap::value_parser!(u16).range(1..=256))]
    jobs: Option<u16>,
    /// Switch off the faults that a failed test does not need, and tell the rest. A hunt always does.
    #[arg(long)]
    shrink: bool,
    /// The maximum number of runs for shrinking one.
    #[arg(long, value_name = "N", default_value = "500")]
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
    #[arg(long, value_name = "SECONDS", default_value = "5", value_parser = clap::value_parser!(u64).range(1..=86_400))]
    wait: u64,
    /// Print an object for each run instead of the table; in a hunt, for each finding and the summary.
    #[arg(long)]
    json: bool,
    /// Print a program to start from.
    #[arg(long, value_name = "LANGUAGE", group = "task")]
    starter: Option<Language>,
    /// Print the names of all tests.
    #[arg(long, group = "task")]
    list: bool,
    /// Be a node: run our Raft on stdin and stdout.
    #[arg(long, group = "task")]
    serve: bool,
    /// Switch on a bug of the catalogue in the node of `--serve`. May be repeated.
    #[arg(long, value_name = "ID", value_parser = bug_id, conflicts_with_all = ["program", "starter", "list"])]
    bug: Vec<BugId>,
}

impl Arguments {
    fn only(&self) -> Option<&[u64]> {
        self.only.as_deref()
    }
}

#[derive(Clone, Copy, clap::ValueEnum)]
enum Language {
    Python,
    #[value(alias = "js")]
    Javascript,
    Rust,
    #[value(alias = "c++")]
    Cpp,
    Java,
    Go,
}

impl Language {
    fn starter(self) -> &'static str {
        match self {
            Self::Python => include_str!("../../../starters/raft.py"),
            Self::Javascript => include_str!("../../../starters/raft.mjs"),
            Self::Rust => include_str!("../../../starters/raft.rs"),
            Self::Cpp => include_str!("../../../starters/raft.cpp"),
            Self::Java => include_str!("../../../starters/Raft.java"),
            Self::Go => include_str!("../../../starters/raft.go"),
        }
    }
}

fn known_tests(name: &str) -> Result<String, String> {
    if Test::named(name).is_empty() {
        Err(format!(
            "no test has this name; expected {}, or a name from --list",
            Test::GROUPS.join(", ")
        ))
    } else {
        Ok(name.to_owned())
    }
}

fn faults(list: &str) -> Result<Faults, String> {
    list.parse::<Faults>().map_err(|wrong| wrong.sentence.to_string())
}

fn decisions(list: &str) -> Result<Box<[u64]>, String> {
    let numbers = list.split(',').filter(|_| list != "none").map(str::parse);
    numbers.collect::<Result<_, _>>().map_err(|_| "expected numbers with commas, or `none`".into())
}

/// Does the task that the arguments name.
pub fn run(arguments: &Arguments) -> ExitCode {
    let result = if let Some(language) = arguments.starter {
        say_verbatim(language.starter());
        Ok(ExitCode::SUCCESS)
    } else if arguments.list {
        Test::ALL.iter().map(|test| test.name).for_each(say);
        Ok(ExitCode::SUCCESS)
    } else if arguments.serve {
        serve(&arguments.bug)
    } else {
        let run = if arguments.by_hand.is_given() {
            live::run
        } else if arguments.hunt {
            hunt::run
        } else {
            search::run
        };
        launcher(arguments).and_then(|launch| run(arguments, &*launch))
    };
    result.unwrap_or_else(|error| unreadable(&error))
}

/// The maximum length of a line for `--serve`, in bytes. It may hold all that a node has saved.
const INPUT_LINE_MAX: u64 = 64 << 20;

fn serve(bugs: &[BugId]) -> Result<ExitCode, String> {
    let mut witness = Witness::new(BugSet::of(bugs.iter().copied()));
    let (mut input, mut line) = (std::io::stdin().lock(), String::new());
    for number in 1_u64.. {
        line.clear();
        let read = input.by_ref().take(INPUT_LINE_MAX + 1).read_line(&mut line);
        match read.map_err(|error| format!("Line {number}: {error}"))? as u64 {
            0 => break,
            1..=INPUT_LINE_MAX => {}
            _ => return Err(format!("Line {number} is longer than {} MiB.", INPUT_LINE_MAX >> 20)),
        }
        let blame = |failure: kvraft_debugger::node::Failure| failure.with("server", &"The caller");
        let output = witness.step(line.trim_end_matches(['\n', '\r']));
        let output = output.map_err(|failure| format!("Line {number}: {}", blame(failure)))?;
        // `say` would write a long line and its end apart, and so wake the reader twice.
        let _ = std::io::stdout().write_all([&printable(&output), "\n"].concat().as_bytes());
    }
    Ok(ExitCode::SUCCESS)
}

fn launcher(arguments: &Arguments) -> Result<Box<Launcher>, String> {
    let (words, wait) = (arguments.program.clone(), Duration::from_secs(arguments.wait));
    let path = Path::new(&words[0]);
    let name = path.display().to_string();
    if path.extension().is_some_and(|extension| extension == "wasm") {
        let program = module::load(path).map_err(|error| format!("{name}: {error}"))?;
        let words: Vec<String> = words.iter().map(|word| word.display().to_string()).collect();
        return Ok(Box::new(move || match ModuleNode::start(&program, words.clone(), wait) {
            Ok(node) => Ok(Box::new(node)),
            Err(stop) => Err(format!("{name}: {stop}")),
        }));
    }
    Ok(Box::new(move || match ProcessNode::start(&words[0], &words[1..], wait) {
        Ok(node) => Ok(Box::new(node)),
        Err(error) => Err(format!(
            "{name} cannot be started: {error}. Name it as in a shell: `./raft`, or `python3 raft.py`."
        )),
    }))
}
