//! `kvraft-lab node`: starters for nodes, and our Raft as one.

use super::explore::bug_id;
use super::{printable, say_verbatim, unreadable};
use kvraft_debugger::node::Witness;
use kvraft_engine::raft::{BugId, BugSet};
use kvraft_store::output::{has_failed, note};
use std::io::{BufRead, Read, Write};
use std::process::ExitCode;

/// Print a program to start from, for your own Raft in any language.
///
/// Such a program is a node: it reads a line of JSON and prints a line of JSON, and has no threads,
/// clock or network. `kvraft-lab test` and `kvraft-lab hunt` run it in virtual time.
#[derive(clap::Args)]
#[command(group = clap::ArgGroup::new("task").required(true))]
#[command(override_usage = "kvraft-lab node <--starter <LANGUAGE>|--serve>")]
#[command(after_help = "Example:\n  kvraft-lab node --starter python > raft.py\n  \
    kvraft-lab test --test Hello -- python3 raft.py")]
pub struct Arguments {
    /// Print a program to start from.
    #[arg(long, value_name = "LANGUAGE", group = "task")]
    starter: Option<Language>,
    /// Be a node: run our Raft on stdin and stdout.
    #[arg(long, group = "task")]
    serve: bool,
    /// Switch on a bug of the catalogue in the node of `--serve`. May be repeated.
    #[arg(long, value_name = "ID", value_parser = bug_id, conflicts_with = "starter")]
    bug: Vec<BugId>,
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
    /// JavaScript with a method for each event, as in the page's Build.
    Stages,
    /// The same with only the store, on our Raft.
    Store,
}

impl Language {
    fn starter(self) -> &'static str {
        match self {
            Self::Python => include_str!("../../starters/raft.py"),
            Self::Javascript => include_str!("../../starters/raft.mjs"),
            Self::Rust => include_str!("../../starters/raft.rs"),
            Self::Cpp => include_str!("../../starters/raft.cpp"),
            Self::Java => include_str!("../../starters/Raft.java"),
            Self::Go => include_str!("../../starters/raft.go"),
            Self::Stages => concat!(
                include_str!("../../stages/raft.txt"),
                include_str!("../../stages/store.txt"),
                "\n",
                include_str!("../../stages/adapter.js")
            ),
            Self::Store => concat!(
                include_str!("../../stages/store.txt"),
                "\n",
                include_str!("../../stages/adapter.js")
            ),
        }
    }
}

/// Does the task that the arguments name.
pub fn run(arguments: &Arguments) -> ExitCode {
    let result = if let Some(language) = arguments.starter {
        say_verbatim(language.starter());
        Ok(ExitCode::SUCCESS)
    } else {
        serve(&arguments.bug)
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
        note(std::io::stdout().write_all([&printable(&output), "\n"].concat().as_bytes()));
        if has_failed() {
            break;
        }
    }
    Ok(ExitCode::SUCCESS)
}
