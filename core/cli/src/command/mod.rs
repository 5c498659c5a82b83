//! `kvraft-lab`: the lab from the command line.

// Everything is printed by `output`.
#![deny(clippy::print_stdout, clippy::print_stderr)]

mod attempt;
mod catalogue;
mod check;
mod content;
mod digest;
mod exhaust;
mod explain;
mod explore;
mod findings;
mod gallery;
mod help;
mod history;
mod input;
mod lab;
mod live;
mod logs;
mod merge;
mod node;
mod notes;
mod output;
mod own;
mod parts;
mod premises;
mod program;
mod replay;
mod results;
mod review;
mod rows;
mod run;
mod schema;
mod shrink;
mod skip;
mod source;
mod story;
mod tap;
mod tips;
mod trace;
mod warnings;
mod wasi;

use clap::{ColorChoice, Command, CommandFactory, FromArgMatches, Parser, Subcommand};
use output::{Line, complain, printable, say, say_aside, say_lines, say_verbatim, show};
use std::env;
use std::process::ExitCode;

/// Learn Raft, find the bugs in your own, or run a replicated key/value store.
#[derive(Parser)]
#[command(name = "kvraft-lab", version, help_template = help::template(), after_help = page_and_manual())]
#[command(max_term_width = 80)]
struct Arguments {
    #[command(subcommand)]
    command: Subcommands,
    /// When to print in colour. `auto` is on a terminal, unless NO_COLOR is set.
    #[arg(long, global = true, hide = true, value_name = "WHEN", default_value = "auto")]
    color: ColorChoice,
}

#[derive(Subcommand)]
enum Subcommands {
    Hunt(own::hunt::Arguments),
    Test(own::test::Arguments),
    Run(run::Arguments),
    Logs(logs::Arguments),
    Lab(lab::Arguments),
    Node(node::Arguments),
    Explore(explore::Arguments),
    Exhaust(exhaust::Arguments),
    Replay(replay::Arguments),
    Merge(merge::Arguments),
    Shrink(shrink::Arguments),
    Trace(trace::Arguments),
    Check(check::Arguments),
    Explain(catalogue::Arguments),
    Tap(tap::Arguments),
    Digest(digest::Arguments),
    Schema(schema::Arguments),
    Gallery(gallery::Arguments),
    Completions(help::Completions),
    #[command(flatten)]
    Servers(kvraft_store::Commands),
}

impl Arguments {
    fn choose_colours(&self) {
        let choice = match self.color {
            ColorChoice::Auto => anstream::ColorChoice::Auto,
            ColorChoice::Always => anstream::ColorChoice::Always,
            ColorChoice::Never => anstream::ColorChoice::Never,
        };
        choice.write_global();
    }
}

/// Where the page and the manual are. Only a build that was given `KVRAFT_SITE` knows an address.
fn page_and_manual() -> String {
    match option_env!("KVRAFT_SITE").filter(|site| !site.is_empty()) {
        Some(site) => {
            let site = site.trim_end_matches('/');
            format!("The page is at {site}/, and the manual at {site}/docs/.")
        }
        None => "The page and the manual come with the source of this command. In its folder,\n\
                 `npm --prefix www start` serves the page, and the manual is in www/docs."
            .to_owned(),
    }
}

fn command() -> Command {
    help::with_colour_flag(Arguments::command())
}

/// Reads the arguments of the process, and prints the warnings about them.
fn arguments() -> Result<Arguments, clap::Error> {
    let matches = command().try_get_matches()?;
    for words in warnings::of(&matches) {
        say_aside(&format!("warning: {words}"));
    }
    Arguments::from_arg_matches(&matches)
}

/// Runs the command with the arguments of the process.
pub fn run() -> ExitCode {
    kvraft_store::output::finish(run_verb())
}

fn run_verb() -> ExitCode {
    match arguments().inspect(Arguments::choose_colours) {
        Ok(arguments) => match arguments.command {
            Subcommands::Hunt(arguments) => own::hunt::run(&arguments),
            Subcommands::Test(arguments) => own::test::run(&arguments),
            Subcommands::Completions(arguments) => help::complete(&arguments, command()),
            Subcommands::Run(arguments) => run::run(&arguments),
            Subcommands::Logs(arguments) => logs::run(&arguments),
            Subcommands::Lab(arguments) => lab::run(&arguments),
            Subcommands::Node(arguments) => node::run(&arguments),
            Subcommands::Explore(arguments) => explore::run(&arguments),
            Subcommands::Exhaust(arguments) => exhaust::run(&arguments),
            Subcommands::Replay(arguments) => replay::run(&arguments),
            Subcommands::Merge(arguments) => merge::run(&arguments),
            Subcommands::Shrink(arguments) => shrink::run(&arguments),
            Subcommands::Trace(arguments) => trace::run(&arguments),
            Subcommands::Check(arguments) => check::run(&arguments),
            Subcommands::Explain(arguments) => catalogue::run(&arguments),
            Subcommands::Tap(arguments) => tap::run(&arguments),
            Subcommands::Digest(arguments) => digest::run(&arguments),
            Subcommands::Schema(arguments) => schema::run(&arguments),
            Subcommands::Gallery(arguments) => gallery::run(&arguments),
            Subcommands::Servers(command) => command.run(),
        },
        Err(error) if error.use_stderr() => {
            // The message quotes arguments, which may be the names of other people's files.
            let shown = env::args_os().map(|word| printable(&word.to_string_lossy()).into_owned());
            let shown: Vec<_> = shown.collect();
            let error = command().try_get_matches_from(&shown).err().unwrap_or(error);
            let whole = tips::for_client_verb(&shown, &error);
            if let Some(words) = whole.or_else(|| tips::for_go_flag(&command(), &shown, &error)) {
                complain(&words);
                return ExitCode::from(USAGE);
            }
            let message = error.to_string();
            match tips::for_error(command(), &shown, &error) {
                Some(tip) => message.lines().take(1).chain([&*tip]).for_each(say_aside),
                None => message.lines().for_each(say_aside),
            }
            ExitCode::from(USAGE)
        }
        Err(help) => {
            // Help and version are not errors.
            kvraft_store::output::note(help.print());
            ExitCode::SUCCESS
        }
    }
}

/// The exit code if a problem was found.
const FOUND: u8 = 1;
/// The exit code for invalid arguments (`EX_USAGE`). The default of clap, 2, has another meaning
/// here.
const USAGE: u8 = 64;
/// The exit code for a file that cannot be read, written or parsed (`EX_DATAERR`).
const UNREADABLE: u8 = 65;

/// Prints why a file cannot be used, and returns the exit code for it.
fn unreadable(error: &str) -> ExitCode {
    complain(error);
    ExitCode::from(UNREADABLE)
}
