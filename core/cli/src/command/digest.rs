//! `kvraft-lab digest`: numbers for comparing two builds of the simulation.

use super::explore::versioned_seeds;
use super::say;
use kvraft_sim::nemesis::Version;
use serde_json::json;
use std::ops::Range;
use std::process::ExitCode;

/// Print one number for the trace hashes of each group of seeds. The numbers are equal on all
/// platforms.
#[derive(clap::Args)]
#[command(after_help = "Example:\n  kvraft-lab digest --seeds 0..100")]
pub struct Arguments {
    /// The seeds from A to before B: 0..1000, or v1:0..1000 for an earlier version of the search.
    #[arg(long, value_name = "A..B", value_parser = versioned_seeds, default_value = "0..1000")]
    seeds: (Version, Range<u64>),
    /// The number of seeds in each group.
    #[arg(long, value_name = "COUNT", default_value_t = 50, value_parser = clap::value_parser!(u64).range(1..))]
    each: u64,
    /// Print an array instead of lines.
    #[arg(long)]
    json: bool,
}

/// Prints the digests.
pub fn run(arguments: &Arguments) -> ExitCode {
    let (version, Range { mut start, end }) = arguments.seeds;
    let mut all = Vec::new();
    while start < end {
        let next = start.saturating_add(arguments.each).min(end);
        let digest = format!("{:016x}", version.digest(start..next));
        if !arguments.json {
            say(&digest);
        }
        all.push(digest);
        start = next;
    }
    if arguments.json {
        say(&json!(all).to_string());
    }
    ExitCode::SUCCESS
}
