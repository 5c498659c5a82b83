//! `kvraft-lab schema`: the JSON Schemas of scenario files and challenges.

use super::say_lines;
use std::process::ExitCode;

/// Print the JSON Schema of scenario files, for editors that complete and check them.
#[derive(clap::Args)]
#[command(after_help = "Example:\n  kvraft-lab schema > scenario.schema.json")]
pub struct Arguments {
    /// Print the schema of challenges instead.
    #[arg(long)]
    challenge: bool,
    /// Print it on one line.
    #[arg(long)]
    json: bool,
}

/// Prints the schema.
pub fn run(arguments: &Arguments) -> ExitCode {
    use kvraft_sim::scenario;
    let schema =
        if arguments.challenge { scenario::challenge_schema() } else { scenario::schema() };
    let text = if arguments.json { schema.to_string() } else { format!("{schema:#}") };
    say_lines(text.lines());
    ExitCode::SUCCESS
}
